# SPDX-License-Identifier: Apache-2.0
"""Runs the image in a real container engine, podman, with its default confinement and no network."""
import pathlib
import subprocess
import tempfile

from proof import dockerfile, roots
from proof.report import ROOT, Report, groups_of

IMAGE = "localhost/image-cluster-ai"
DOCTOR = "`podman run IMAGE doctor` exits with 0"
CLUSTER = "`podman run IMAGE cluster` groups a mounted folder"


def import_image(podman: list[str], root: roots.Root, stage: dockerfile.Stage) -> None:
    """The root becomes the image's one layer, with the settings of the final stage."""
    settings = [f"ENV {name}={value}" for name, value in {"PATH": roots.PATH, **stage.environment()}.items()]
    settings += [f"{keyword} {stage.last(keyword).text}" for keyword in ("USER", "ENTRYPOINT", "CMD")]
    with subprocess.Popen(["tar", "-c", "--numeric-owner", "--exclude=./dev/*", "--exclude=./sys/*", "-C", root.path, "."],
                          stdout=subprocess.PIPE) as archive:
        roots.call(*podman, "import", *(f"--change={line}" for line in settings), "-", IMAGE, stdin=archive.stdout)


def prove_engine(report: Report, store: roots.Store, stage: dockerfile.Stage, layers: list[pathlib.Path]) -> None:
    # The engine gets folders of its own, so that the machine's images stay untouched.
    with tempfile.TemporaryDirectory(dir=store.folder) as storage, tempfile.TemporaryDirectory() as state:
        podman = ["podman", "--root", storage, "--runroot", state, "--tmpdir", state,
                  "--storage-driver=overlay", "--storage-opt=overlay.skip_mount_home=true"]
        # The default limits exceed what a nested container may ask for.
        run = [*podman, "run", "--rm", "--network=none", "--ulimit=nofile=1024", "--ulimit=nproc=1024"]
        try:
            roots.call(*run, "--rootfs", f"{layers[0]}:O", "/bin/true")  # bare Debian: only the engine can fail
        except (OSError, RuntimeError) as error:
            for check in DOCTOR, CLUSTER:
                report.skip(check, f"podman cannot start a container: {str(error).strip().splitlines()[-1]}")
            return
        with store.mounted(layers, network=False) as root:
            import_image(podman, root, stage)
        doctor = subprocess.run([*run, IMAGE, "doctor"], capture_output=True, text=True, check=False)
        report.check(DOCTOR, doctor.returncode == 0, doctor.stdout + doctor.stderr if doctor.returncode else "")
        images, groups = groups_of(roots.call(*run, f"--volume={ROOT}/samples:/photos:ro", IMAGE, "cluster", "/photos"))
        report.check(CLUSTER, groups > 1, f"{images} images in {groups} groups")

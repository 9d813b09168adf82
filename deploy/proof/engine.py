# SPDX-License-Identifier: Apache-2.0
"""Runs the image in a real container engine, podman, with its default confinement and no network."""
import pathlib
import subprocess
import tempfile

from proof import roots
from proof.report import ROOT, Report, groups_of

DOCTOR = "`podman run IMAGE doctor` exits with 0"
CLUSTER = "`podman run IMAGE cluster` groups a mounted folder"


def prove_engine(report: Report, store: roots.Store, debian: pathlib.Path, archive: pathlib.Path) -> None:
    # The engine gets folders of its own, so that the machine's images stay untouched. Its own clean-up
    # outlives `podman run`, and may write into them while they are being removed.
    with (tempfile.TemporaryDirectory(dir=store.folder, ignore_cleanup_errors=True) as storage,
          tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as state):
        podman = ["podman", "--root", storage, "--runroot", state, "--tmpdir", state,
                  "--storage-driver=overlay", "--storage-opt=overlay.skip_mount_home=true"]
        # The default limits exceed what a nested container may ask for.
        run = [*podman, "run", "--rm", "--pull=never", "--no-healthcheck", "--network=none", "--ulimit=nofile=1024", "--ulimit=nproc=1024"]
        try:
            roots.call(*run, "--rootfs", f"{debian}:O", "/bin/true")  # bare Debian: only the engine can fail
        except (OSError, RuntimeError) as error:
            for check in DOCTOR, CLUSTER:
                report.skip(check, f"podman cannot start a container: {str(error).strip().splitlines()[-1]}")
            return
        loaded = roots.call(*podman, "load", "--quiet", "--input", archive)
        image = loaded.partition("Loaded image")[2].split()[1]
        doctor = subprocess.run([*run, image, "doctor"], capture_output=True, text=True, check=False)
        report.check(DOCTOR, doctor.returncode == 0, doctor.stdout + doctor.stderr if doctor.returncode else "")
        images, groups = groups_of(roots.call(*run, f"--volume={ROOT}/samples:/photos:ro", image, "cluster", "/photos"))
        report.check(CLUSTER, groups > 1, f"{images} images in {groups} groups")

# SPDX-License-Identifier: Apache-2.0
"""Installs the Python package as users do: with pip from a repository, and from the wheel on a machine without a
compiler."""
import os
import pathlib
import shutil
import tempfile

from proof import glibc, roots
from proof.commands import CHECKOUT, DEBIAN, ENVIRONMENT, copy_checkout, lend_micromamba
from proof.packages import only
from proof.report import ROOT, Report, groups_of

COMMIT = "git init -q . && git add . && git -c user.name=proof -c user.email=proof@localhost commit -qm all && git rev-parse HEAD"
USER = 1000
MAX_MB = 120  # the wheel and its dependencies
THREE_LINES = """
import image_cluster_ai as ica
result = ica.cluster("/samples")
print(len(result), len(result.groups))
"""
# The other thread runs only if the native call releases the GIL.
INTERRUPTED = """
import os, signal, threading
import image_cluster_ai as ica, numpy as np
vectors = np.random.default_rng(0).normal(size=(30000, 64))
signal.signal(signal.SIGINT, signal.default_int_handler)  # a process in the background may have got none
threading.Timer(0.5, os.kill, (os.getpid(), signal.SIGINT)).start()
try:
    ica.cluster(vectors, strategy="hdbscan")
except KeyboardInterrupt:
    print("interrupted,", len(ica.cluster(vectors[:20])), "rows afterwards")
"""


def prepare(root: roots.Root, packages: list[str]) -> None:
    """Install what a user would already have: these system packages, and Python in /venv."""
    root.run(["apt-get", "update", "-q"])
    root.run(["apt-get", "install", "-y", "-q", "--no-install-recommends", "ca-certificates", *packages])
    lend_micromamba(root)
    python = (ROOT / ".python-version").read_text(encoding="ascii").strip()
    root.run(["micromamba", "create", "--yes", "--prefix", "/venv", "--channel", "conda-forge", f"python={python}", "pip"],
             ENVIRONMENT)
    shutil.copytree(ROOT / "samples", root.path / "samples")


def use_package(report: Report, root: roots.Root, user: int | None) -> None:
    home = {"HOME": "/tmp"}
    who = "root" if user is None else "a user"
    counts = root.run(["/venv/bin/python", "-c", THREE_LINES], home, user=user).split()
    report.check(f"three lines group a folder as {who}", int(counts[1]) > 1, f"{counts[0]} images in {counts[1]} groups")
    images, groups = groups_of(root.run(["/venv/bin/image-cluster-ai", "cluster", "/samples"], home, user=user))
    report.check(f"and so does the command line as {who}", groups > 1, f"{images} images in {groups} groups")


def use_offline(report: Report, root: roots.Root) -> None:
    with roots.offline():
        use_package(report, root, None)
        use_package(report, root, USER)


def prove_repository(report: Report, store: roots.Store, out: pathlib.Path) -> None:
    """Install on a Debian with only pip and git; the build fetches the rest. The wheels go to `out`."""
    with tempfile.TemporaryDirectory(dir=store.folder) as upper:
        os.chmod(upper, 0o755)
        with store.mounted(store.debian(DEBIAN), upper) as root:
            prepare(root, ["git"])
            copy_checkout(root.path / CHECKOUT.lstrip("/"))
            commit = root.run(["sh", "-c", COMMIT], ENVIRONMENT, folder=CHECKOUT).split()[-1]
            # pip caches the wheel of a commit, so the second command does not rebuild it.
            source = f"git+file://{CHECKOUT}@{commit}#egg=image-cluster-ai"
            report.say(f"pip install {source}")
            root.run(["/venv/bin/pip", "install", source], ENVIRONMENT)
            report.check("pip installs it from a repository", True)
            use_offline(report, root)
            root.run(["/venv/bin/pip", "wheel", "--wheel-dir=/wheels", source], ENVIRONMENT)
            # This wheel is the one to publish, and libdeflate packs it 3 % smaller than Python's zlib.
            root.run(["apt-get", "install", "-y", "-q", "advancecomp"])
            root.run(["sh", "-c", "advzip --recompress --shrink-normal /wheels/image_cluster_ai-*.whl"])
            shutil.copytree(root.path / "wheels", out, dirs_exist_ok=True)


def prove_wheel(report: Report, store: roots.Store, built: pathlib.Path) -> None:
    with tempfile.TemporaryDirectory(dir=store.folder) as upper, tempfile.TemporaryDirectory(dir=store.folder) as out:
        os.chmod(upper, 0o755)
        prove_repository(report, store, pathlib.Path(out))
        wheel = only(pathlib.Path(out), "image_cluster_ai-*.whl")
        shutil.copy(wheel, built)
        glibc.prove_glibc(report, wheel)
        sizes = {path.name: path.stat().st_size / 1e6 for path in pathlib.Path(out).iterdir()}
        report.check(f"the wheels have less than {MAX_MB} MB", sum(sizes.values()) < MAX_MB,
                     ", ".join(f"{name} {size:.0f} MB" for name, size in sizes.items()))
        with store.mounted(store.debian(DEBIAN), upper) as root:
            prepare(root, [])
            shutil.copytree(out, root.path / "wheels")
            root.run(["/venv/bin/pip", "install", "--no-index", "--find-links=/wheels", "image-cluster-ai"])
            report.check("it is installed without a compiler", not (root.path / "usr/bin/cc").exists())
            use_offline(report, root)
            said = root.run(["/venv/bin/python", "-c", INTERRUPTED], {"HOME": "/tmp"}, user=USER).strip()
            report.check("Ctrl-C from another thread ends a run", said.startswith("interrupted"), said)

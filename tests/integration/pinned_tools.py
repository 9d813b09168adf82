# SPDX-License-Identifier: Apache-2.0
"""Python packages that tests need, pinned with hashes and installed below deps/."""

import fcntl
import hashlib
import importlib
import os
import shutil
import subprocess
import sys

import server as support

DEPS = os.path.normpath(os.path.join(support.HERE, "..", "..", "deps"))


def install(requirements, folder):
    """Install a file of requirements once, for this version of Python, into a folder. Returns why
    that failed, or None."""
    os.makedirs(os.path.dirname(folder), exist_ok=True)  # not there with an OpenVINO of one's own
    with open(f"{folder}.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # several tests need the same at the same time
        failure = install_locked(requirements, folder)
    importlib.invalidate_caches()  # Python remembers that a folder on its path did not exist.
    return failure


def install_locked(requirements, folder):
    with open(requirements, "rb") as file:
        pin = hashlib.sha256(file.read() + sys.version.encode()).hexdigest()
    stamp = os.path.join(folder, ".pin")
    if os.path.exists(stamp) and support.read_file(stamp).decode() == pin:
        return None
    scratch = f"{folder}.{os.getpid()}"
    pip = subprocess.run(
        [sys.executable, "-m", "pip", "--disable-pip-version-check", "--no-input", "install",
         "--quiet", "--no-compile", "--retries", "1", "--no-deps", "--only-binary", ":all:", "--require-hashes",
         "--target", scratch, "--requirement", requirements],
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if pip.returncode != 0:
        shutil.rmtree(scratch, ignore_errors=True)
        words = pip.stdout.decode(errors="replace").splitlines() or ["pip failed."]
        return f"{words[-1]} (Python {sys.version.split()[0]})"
    with open(os.path.join(scratch, ".pin"), "w", encoding="ascii") as file:
        file.write(pin)
    shutil.rmtree(folder, ignore_errors=True)
    os.rename(scratch, folder)
    return None

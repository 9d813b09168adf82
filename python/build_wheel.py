# SPDX-License-Identifier: Apache-2.0
"""The PEP 517 build backend: fetches the dependencies, runs scikit-build-core, then bundles the linked libraries into
the wheel."""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
from typing import Any

from auditwheel.elfutils import elf_file_filter
from auditwheel.wheeltools import InWheelCtx
from scikit_build_core import build

ROOT = pathlib.Path(__file__).resolve().parents[1]

build_sdist = build.build_sdist
get_requires_for_build_sdist = build.get_requires_for_build_sdist
get_requires_for_build_wheel = build.get_requires_for_build_wheel
prepare_metadata_for_build_wheel = build.prepare_metadata_for_build_wheel


def rename_expat(wheel: pathlib.Path) -> None:
    """auditwheel expects libexpat.so.1 on every system, but a small one has it only with the distribution's own Python.
    It does bundle the same file under the name that the linker uses."""
    with InWheelCtx(wheel, wheel) as contents:
        for path, _ in list(elf_file_filter(contents.iter_files())):
            subprocess.run(["patchelf", "--replace-needed", "libexpat.so.1", "libexpat.so", path], check=True)


def build_wheel(folder: str, settings: dict[str, Any] | None = None, metadata: str | None = None) -> str:
    subprocess.run([ROOT / "tools/setup.sh", "run"], check=True)
    if (compiler := ROOT / "deps/compiler/bin/cc").exists():  # the machine's own is too old
        os.environ.setdefault("CC", str(compiler))
    with tempfile.TemporaryDirectory() as scratch:
        plain = pathlib.Path(scratch, build.build_wheel(scratch, settings, metadata))
        rename_expat(plain)
        repaired = pathlib.Path(scratch, "repaired")
        subprocess.run([sys.executable, "-m", "auditwheel", "repair", "--wheel-dir", repaired, plain], check=True)
        (wheel,) = repaired.iterdir()
        return shutil.move(wheel, folder) and wheel.name

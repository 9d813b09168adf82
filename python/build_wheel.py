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

from scikit_build_core import build

ROOT = pathlib.Path(__file__).resolve().parents[1]

build_sdist = build.build_sdist
get_requires_for_build_sdist = build.get_requires_for_build_sdist
get_requires_for_build_wheel = build.get_requires_for_build_wheel
prepare_metadata_for_build_wheel = build.prepare_metadata_for_build_wheel


def build_wheel(folder: str, settings: dict[str, Any] | None = None, metadata: str | None = None) -> str:
    subprocess.run([ROOT / "tools/setup.sh", "run"], check=True)
    if (compiler := ROOT / "deps/compiler/bin/cc").exists():  # the machine's own is too old
        os.environ.setdefault("CC", str(compiler))
    with tempfile.TemporaryDirectory() as scratch:
        plain = pathlib.Path(scratch, build.build_wheel(scratch, settings, metadata))
        repaired = pathlib.Path(scratch, "repaired")
        subprocess.run([sys.executable, "-m", "auditwheel", "repair", "--wheel-dir", repaired, plain], check=True)
        (wheel,) = repaired.iterdir()
        return shutil.move(wheel, folder) and wheel.name

# SPDX-License-Identifier: Apache-2.0
"""A small library in which two people are seen often enough to be listed."""

import shutil
from pathlib import Path

from server import HERE, SAMPLES

FACES = Path(HERE).parent / "data" / "faces"
TOGETHER = ["pair.jpg", "turned.jpg"]
HOPPER = ["close-up.jpg", *TOGETHER]
COLLINS = ["pair.jpg", "tight.jpg", "turned.jpg"]
NOBODY = "mug.jpg"


def plant(folder):
    folder.mkdir()
    for name in {*HOPPER, *COLLINS}:
        shutil.copy(FACES / name, folder)
    shutil.copy(Path(SAMPLES, "mug-1.jpg"), folder / NOBODY)
    return folder

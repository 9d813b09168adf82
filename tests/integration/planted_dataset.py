# SPDX-License-Identifier: Apache-2.0
"""A dataset with planted faults, and the readers that its export must satisfy."""
import os
import shutil
import sys

import drawn_pictures
import pinned_tools
import server as support

TORCHVISION_SUFFIXES = (".jpg", ".jpeg", ".png", ".ppm", ".bmp", ".pgm", ".tif", ".tiff", ".webp")
CHANGES = {"train/balloon/balloon-1 (1).jpg": "duplicate", "train/candle/black.png": "excluded",
           "train/clock/mug-1.jpg": "relabelled", "train/mushroom/leak.jpg": "leak"}


def plant(data):
    """Writes the samples into SPLIT/CLASS folders with the faults of CHANGES. Returns the files without faults."""
    clean = {}
    for name, content in support.samples():
        label, _, number = name.removesuffix(".jpg").rpartition("-")
        split = {"4": "val", "5": "test"}.get(number, "train")
        clean[f"{split}/{label}/{name}"] = content
        (data / split / label).mkdir(parents=True, exist_ok=True)
        (data / split / label / name).write_bytes(content)
    shutil.move(data / "train/mug/mug-1.jpg", data / "train/clock")
    shutil.copy(data / "train/balloon/balloon-1.jpg", data / "train/balloon/balloon-1 (1).jpg")
    (data / "train/mushroom/leak.jpg").write_bytes(clean["test/mushroom/mushroom-5.jpg"] + bytes(100))
    (data / "train/candle/black.png").write_bytes(drawn_pictures.encode([[0] * 200] * 200))
    return clean


def files_in(folder):
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def image_folder(root):
    """{file name: class index} by the rules of torchvision's ImageFolder, which is too large to install here."""
    found = {}
    for index, folder in enumerate(sorted(path for path in root.iterdir() if path.is_dir())):
        names = [path.name for path in folder.rglob("*") if path.name.lower().endswith(TORCHVISION_SUFFIXES)]
        if not names:
            raise FileNotFoundError(f"no valid file for the class {folder.name}")
        found.update(dict.fromkeys(names, index))
    return found


def read_coco(path):
    tools = os.path.join(pinned_tools.DEPS, "dataset-readers")
    if tools not in sys.path:
        failure = pinned_tools.install(os.path.join(support.HERE, "dataset-readers.txt"), tools)
        assert failure is None, failure
        sys.path.insert(0, tools)
    from pycocotools.coco import COCO
    return COCO(path)

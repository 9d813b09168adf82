# SPDX-License-Identifier: Apache-2.0
"""The freely licensed photos that the tables are learnt from, and their embeddings."""
import argparse
import json
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from PIL import Image
from vocabulary import Matrix

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench"))
import photo_sets

DEFAULT_MODEL = "efficientnet-lite2"
SIGLIP = "siglip-base-patch16-224"
MODEL_FOLDER = ROOT / "deps/models" / DEFAULT_MODEL
LABELLED = ("concepts", "objects", "clothing")
CROP_SIDE = (0.65, 0.9)  # the range of a crop's side, as a share of the photo's
FILES_PER_RUN = 1000

Photo = photo_sets.Photo
by_label, load_all = photo_sets.by_label, photo_sets.load


class Embedded(NamedTuple):
    rows: Matrix          # one vector per file, of unit length unless raw
    line: dict[str, Any]  # a line of the program's output, for the model's name and hash


def argument_parser(description: str) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--program", default=str(ROOT / "build/release/bin/image-cluster-ai"))
    return parser


def load(*sets: str) -> list[Photo]:
    return [photo for photo in photo_sets.load(*sets) if photo.is_free]


def unit(rows: Matrix) -> Matrix:
    return rows / np.linalg.norm(rows, axis=1, keepdims=True)


def embed_files(program: str, files: Sequence[pathlib.Path], model: str, *, is_raw: bool = False) -> Embedded:
    """The program caches embeddings, so only the first table that needs a photo waits for it."""
    rows: dict[str, Matrix] = {}
    line: dict[str, Any] = {}
    for start in range(0, len(files), FILES_PER_RUN):
        output = subprocess.check_output([program, "embed", "--quiet", "--model", model, "--",
                                          *files[start:start + FILES_PER_RUN]])
        for line in map(json.loads, output.splitlines()):
            rows[line["path"]] = np.array(line["embedding"], np.float32)
    matrix = np.array([rows[str(file)] for file in files])
    return Embedded(matrix if is_raw else unit(matrix), line)


def embed(program: str, photos: list[Photo], model: str = DEFAULT_MODEL) -> Embedded:
    return embed_files(program, [photo.file for photo in photos], model)


def embed_crops(program: str, photos: list[Photo]) -> Matrix:
    """Data augmentation: the default model's embedding of a random, mirrored crop of each photo."""
    rng = np.random.default_rng(1)
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, f"{number}.jpg") for number in range(len(photos))]
        for photo, file in zip(photos, files, strict=True):
            with Image.open(photo.file) as image:
                image.draft("RGB", (400, 400))
                size = np.array(image.size) * rng.uniform(*CROP_SIDE)
                left, top = rng.uniform(0, image.size - size)
                crop = image.convert("RGB").crop((left, top, left + size[0], top + size[1]))
            crop.transpose(Image.Transpose.FLIP_LEFT_RIGHT).save(file, quality=90)
        return embed_files(program, files, DEFAULT_MODEL).rows

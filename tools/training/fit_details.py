#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fit the chance that a detail is true of a group, and write the typical photo that groups are compared with.

usage: fit_details.py BIN [--sheets FOLDER]

BIN has image-cluster-ai and group_embeddings. Each kind of photo is cut in two or four, and the details that the
program proposes for the parts are looked up in true-details.tsv. This prints the weights for
src/domain/description/phrase_fit.c, and how often details are true by their cross-validated chance.
--sheets draws the groups with the proposals that have no verdict yet.
needs: numpy pillow scikit-learn, and SigLIP in $ICA_MODELS_DIR
"""
import argparse
import collections
import importlib
import pathlib
import re
import subprocess
import tempfile
from collections.abc import Iterator
from typing import Any, NamedTuple

import fit_concepts
import numpy as np
import training_data
from PIL import Image, ImageDraw, ImageOps
from training_data import Photo
from vocabulary import TABLES

VERDICTS = pathlib.Path(__file__).with_name("true-details.tsv")
MIN_PHOTOS, MANY_PHOTOS = 8, 22
BINS = (0, 0.1, 0.3, 0.5, 0.7, 0.9)
MIN_SHARE = 0.5  # the program says nothing that fits fewer of the photos
FOLDS = 5
SHOWN, CELL, TEXT, ROWS = 7, 104, 260, 13


class Proposal(NamedTuple):
    group: str  # the hash of its most central photo, and its size
    phrase: str
    is_encoded: bool
    features: list[float]
    photos: list[Photo]


def training_sets() -> list[list[Photo]]:
    """Each kind of photo, and the groceries with one last word: all apples, all peppers."""
    varieties = [photo._replace(labels=[re.split(r"\W", photo.labels[0])[-1]]) for photo in training_data.load("groceries")]
    sets = [*map(training_data.load, training_data.LABELLED), varieties]
    return [kind for photos in sets for kind in training_data.by_label(photos).values() if len(kind) >= MIN_PHOTOS]


def write_typical_photo(programs: pathlib.Path, photos: list[Photo]) -> None:
    rows, line = training_data.embed(str(programs / "image-cluster-ai"), photos, training_data.SIGLIP)
    fit_concepts.write(TABLES / "typical-photo.weights.tsv", ["mean"], rows.mean(axis=0, keepdims=True), np.zeros(1, np.float32),
                       line, f"tools/training/fit_details.py from {len(photos)} photos")


def propose(programs: pathlib.Path, sets: list[list[Photo]], n_groups: int) -> Iterator[Proposal]:
    """The program logs a line per proposal, and one after each set."""
    files = [photo.file for photos in sets for photo in photos]
    rows = np.hstack([training_data.embed_files(str(programs / "image-cluster-ai"), files, model, is_raw=True).rows
                      for model in (training_data.DEFAULT_MODEL, training_data.SIGLIP)])
    with tempfile.TemporaryDirectory() as folder:
        matrices = [f"{folder}/{number}.npy" for number in range(len(sets))]
        for matrix, part in zip(matrices, np.split(rows, np.cumsum([len(photos) for photos in sets])), strict=False):
            np.save(matrix, part)
        done = subprocess.run([programs / "group_embeddings", "cluster", "--clusters", str(n_groups), "--themes", "off",
                               "--log-level", "debug", *matrices], capture_output=True, text=True, check=True)
    groups = collections.defaultdict(list)
    for number, _, _, *members in (line.split("\t") for line in done.stdout.splitlines()):
        groups[int(number)].append([sets[int(number)][int(row)] for row in members])
    for index, log in enumerate(done.stderr.split(" timing: ")):
        for line in log.splitlines():
            if " details: " in line:
                group, phrase, is_encoded, _, share, features = line.partition(" details: ")[2].split(" | ")
                photos = groups[index][int(group)]
                if float(share) > MIN_SHARE:
                    yield Proposal(f"{photos[0].sha256}-{len(photos)}", phrase, is_encoded == "1",
                                   list(map(float, features.split())), photos)


def read_verdicts() -> dict[tuple[str, str], bool]:
    rows = (line.split("\t") for line in VERDICTS.read_text(encoding="utf-8").splitlines() if line[0] != "#")
    return {(group, phrase): verdict == "true" for group, phrase, verdict in rows}


def draw_sheets(proposals: list[Proposal], folder: pathlib.Path) -> None:
    photos = {one.group: one.photos for one in proposals}
    sheets: dict[int, Image.Image] = collections.defaultdict(lambda: Image.new("RGB", (SHOWN * CELL + TEXT, ROWS * CELL), "white"))
    for number, (group, members) in enumerate(photos.items()):
        sheet, top = sheets[number // ROWS], number % ROWS * CELL
        phrases = dict.fromkeys(one.phrase for one in proposals if one.group == group)
        ImageDraw.Draw(sheet).text((SHOWN * CELL, top), "\n".join([group, *phrases]), "black", spacing=0)
        for column, photo in enumerate(members[::-(-len(members) // SHOWN)]):
            with Image.open(photo.file) as image:
                sheet.paste(ImageOps.fit(image.convert("RGB"), (CELL, CELL - 2)), (column * CELL, top))
    folder.mkdir(parents=True, exist_ok=True)
    for number, sheet in sheets.items():
        sheet.save(folder / f"details-{number}.png")


def fit(proposals: list[Proposal], verdicts: list[bool]) -> None:
    linear: Any = importlib.import_module("sklearn.linear_model")
    selection: Any = importlib.import_module("sklearn.model_selection")
    model = linear.LogisticRegression(max_iter=1000)
    features = np.array([one.features for one in proposals])
    chances = selection.cross_val_predict(model, features, verdicts, groups=[one.group for one in proposals],
                                          cv=selection.GroupKFold(FOLDS), method="predict_proba")[:, 1]
    model.fit(features, verdicts)
    print("{" + ", ".join(f"{weight:.2f}" for weight in (*model.coef_[0], *model.intercept_)) + "},")
    bins = [np.array(verdicts)[np.digitize(chances, BINS) == number] for number in range(1, len(BINS) + 1)]
    print(" | ".join(f"from {low}: {part.mean():.2f} of {len(part)}" for low, part in zip(BINS, bins, strict=True) if len(part)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("--sheets", type=pathlib.Path, metavar="FOLDER")
    args = parser.parse_args()
    sets = training_sets()
    write_typical_photo(args.bin, [photo for photos in sets for photo in photos])
    large = [photos for photos in sets if len(photos) >= MANY_PHOTOS]
    proposals = list({one[:3]: one for one in (*propose(args.bin, sets, 2), *propose(args.bin, large, 4))}.values())
    verdicts = read_verdicts()
    if args.sheets:
        draw_sheets([one for one in proposals if (one.group, one.phrase) not in verdicts], args.sheets)
    for is_encoded in False, True:
        judged = [one for one in proposals if one.is_encoded == is_encoded and (one.group, one.phrase) in verdicts]
        fit(judged, [verdicts[one.group, one.phrase] for one in judged])


if __name__ == "__main__":
    main()

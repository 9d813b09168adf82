#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Learn the classes of the everyday world (data/concepts/everyday-classes.tsv) from labelled photos.

usage: fit_concepts.py PROGRAM MODEL CONCEPTS FOLDER ... [--others FOLDER] [--all] [--half] [--out FILE]

CONCEPTS has photos.tsv (file, concept, also_true, source, licence, free, ...); only photos whose `free` is "yes" are learnt
from. Each FOLDER has one folder of freely licensed photos per kind, --others pictures that show none of the classes. The numbers go to
data/concepts/NAME.weights.tsv, or to FILE. To measure, not to ship: --all learns from photos that are not free too, --half leaves out
every second photo of each FOLDER.

PROGRAM embeds the photos, and a mirrored cut of each. The classes compete with those that the model's own classifier knows:
with s the score of a class, its odds against all of the classifier's classes together are exp(s) (src/domain/description/
concepts/everyday_classes.h). The loss is the logarithm of what all classes that are true of a photo get, with a ridge. What the
photos do not show must not be taken for them: the rows of the classifier (in MODEL, the folder of model.xml) make an example of
each of its thousand classes, a step from the mean towards the row, with the scatter of real photos.
Deterministic on one machine. needs: numpy scipy pillow
"""
from __future__ import annotations

import argparse
import base64
import collections
import csv
import json
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any, NamedTuple, TypeAlias

import numpy as np
import numpy.typing as npt
from PIL import Image
from scipy.optimize import minimize

ROOT = pathlib.Path(__file__).resolve().parent.parent
TABLES = ROOT / "data/concepts"
RIDGE = 1e-5
STEPS = 80
CUT_WEIGHT = 0.5     # of the mirrored cut of a photo
OTHER_WEIGHT = 3.0
ROW_SHARE = 0.05     # of all weight, for the examples that the classifier's rows make
ROW_ROUNDS = 2
ROW_STEP = (0.1, 0.45)
CUT_SIDE = (0.65, 0.9)
FIRST_BIAS = -4.0
Matrix: TypeAlias = npt.NDArray[np.float32]


class Class(NamedTuple):
    row: str             # its id
    kinds: list[str]     # of photos


class Photo(NamedTuple):
    path: pathlib.Path
    kinds: list[str]     # the first is the main one; none: it shows no class
    source: str
    weight: float
    is_cut: bool         # a cut of it is an example too


def table(name: str) -> Iterator[list[str]]:
    for line in (TABLES / name).read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            yield line.split("\t")


def read_classes() -> list[Class]:
    return [Class(row[0], row[2].split("|")) for row in table("everyday-classes.tsv")]


def concept_photos(folder: pathlib.Path, with_all: bool) -> Iterator[Photo]:
    with open(folder / "photos.tsv", encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE):
            also = [kind.strip() for kind in (row["also_true"] or "").split(";")]
            if with_all or row["free"] == "yes":
                yield Photo(folder / row["file"], [row["concept"], *filter(None, also)], row["source"], 1.0, True)


def set_photos(folder: pathlib.Path, step: int) -> Iterator[Photo]:
    for kind in sorted(path for path in folder.iterdir() if path.is_dir()):
        for path in sorted(kind.iterdir())[::step]:
            yield Photo(path, [kind.name], folder.name, 1.0, False)


def cut_mirrored(photos: list[Photo], folder: pathlib.Path) -> list[pathlib.Path]:
    """A random part of each photo, mirrored."""
    rng = np.random.default_rng(1)
    paths = []
    for number, photo in enumerate(photos):
        picture = Image.open(photo.path).convert("RGB")
        share = rng.uniform(*CUT_SIDE)
        width, height = (int(side * share) for side in picture.size)
        left, top = (int(rng.integers(0, whole - part + 1)) for whole, part in zip(picture.size, (width, height)))
        picture = picture.crop((left, top, left + width, top + height)).transpose(Image.Transpose.FLIP_LEFT_RIGHT)
        paths.append(folder / f"{number:05}.jpg")
        picture.save(paths[-1], quality=90)
    return paths


def unit(rows: Matrix) -> Matrix:
    return rows / np.linalg.norm(rows, axis=1, keepdims=True)


def embed(program: str, paths: list[pathlib.Path]) -> tuple[Matrix, dict[str, Any]]:
    """One row of length 1 per file, and a line of what the program printed."""
    rows: dict[str, list[float]] = {}
    line: dict[str, Any] = {}
    for start in range(0, len(paths), 1000):
        files = [str(path) for path in paths[start:start + 1000]]
        run = subprocess.run([program, "embed", "-q", "--", *files], stdout=subprocess.PIPE, check=False)
        if run.returncode != 0:
            sys.exit(f"{program} embed failed with status {run.returncode}; its last words are above.")
        for text in run.stdout.splitlines():
            line = json.loads(text)
            rows[line["path"]] = line["embedding"]
    vectors = np.array([rows[str(path)] for path in paths], np.float32)
    return unit(vectors), line


def read_classifier(folder: pathlib.Path) -> Matrix:
    """The last matrix of the graph: a row per class."""
    constants = re.findall(r'shape="(\d+), (\d+)" offset="(\d+)" size="(\d+)"', (folder / "model.xml").read_text(encoding="ascii"))
    rows, columns, offset, size = max((tuple(map(int, constant)) for constant in constants), key=lambda constant: constant[3])
    data = (folder / "model.bin").read_bytes()[offset:offset + size]
    return np.frombuffer(data, np.float32).reshape(rows, columns)


def examples_of_rows(classifier: Matrix, x: Matrix, kinds: npt.NDArray[np.int64]) -> Matrix:
    """Made-up vectors of the classifier's classes; `x` are photos whose kinds are numbered."""
    means = np.array([x[kinds == kind].mean(axis=0) for kind in np.unique(kinds)])
    scatter = x - means[np.searchsorted(np.unique(kinds), kinds)]
    rows = unit(classifier - classifier.mean(axis=0))
    rng = np.random.default_rng(1)
    made = [rows * rng.uniform(*ROW_STEP, (len(rows), 1)) + scatter[rng.integers(0, len(x), len(rows))] for _ in range(ROW_ROUNDS)]
    return unit(np.maximum(means.mean(axis=0) + np.vstack(made), 0).astype(np.float32))


def fit(x: Matrix, true: Matrix, weights: Matrix) -> tuple[Matrix, Matrix]:
    """Weights and biases of the classes. `true` says which of them are right for each row of `x`; where none is, the
    classifier's classes are."""
    mean = x.mean(axis=0)
    spread = np.sqrt(((x - mean) ** 2).sum(axis=1).mean())
    v = (x - mean) / spread
    w = (weights / weights.sum()).astype(np.float32)
    own = (true.sum(axis=1) == 0).astype(np.float32)
    n_classes, dim = true.shape[1], x.shape[1]

    def loss(parameters: npt.NDArray[np.float64]) -> tuple[float, npt.NDArray[np.float64]]:
        p = parameters.astype(np.float32)
        a, c = p[:n_classes * dim].reshape(n_classes, dim), p[n_classes * dim:]
        z = v @ a.T + c
        top = np.maximum(z.max(axis=1), 0)
        odds, rest = np.exp(z - top[:, None]), np.exp(-top)
        total = odds.sum(axis=1) + rest
        right = odds * true
        sum_right = right.sum(axis=1) + own * rest + 1e-20
        slope = w[:, None] * (odds / total[:, None] - right / sum_right[:, None])
        value = -(w * np.log(sum_right / total)).sum() + 0.5 * RIDGE * (a * a).sum()
        return float(value), np.concatenate([(slope.T @ v + RIDGE * a).ravel(), slope.sum(axis=0)]).astype(np.float64)

    start = np.concatenate([np.zeros(n_classes * dim), np.full(n_classes, FIRST_BIAS)])
    found = minimize(loss, start, jac=True, method="L-BFGS-B", options={"maxiter": STEPS, "maxcor": 10}).x
    a = found[:n_classes * dim].reshape(n_classes, dim) / spread
    return a, found[n_classes * dim:] - a @ mean


def fit_beside(classifier: Matrix, x: Matrix, true: Matrix, weights: Matrix, plain: npt.NDArray[np.int64]) -> tuple[Matrix, Matrix]:
    """fit() with made-up examples of the classifier's classes; the rows `plain` of `x` show one class each."""
    made = examples_of_rows(classifier, x[plain], true[plain].argmax(axis=1))
    weights = np.concatenate([weights, np.full(len(made), ROW_SHARE * weights.sum() / len(made), np.float32)])
    return fit(np.vstack([x, made]), np.vstack([true, np.zeros((len(made), true.shape[1]), np.float32)]), weights)


def learn(program: str, classifier: Matrix, classes: list[Class], photos: list[Photo]) -> tuple[Matrix, Matrix, dict[str, Any]]:
    number = {kind: i for i, item in enumerate(classes) for kind in item.kinds}
    true = np.zeros((len(photos), len(classes)), np.float32)
    first = np.array([number[photo.kinds[0]] if photo.kinds else -1 for photo in photos])
    for i, photo in enumerate(photos):
        true[i, [number[kind] for kind in photo.kinds if kind in number]] = 1
    count = np.bincount(first[first >= 0], minlength=len(classes))
    weights = np.array([photo.weight / (np.sqrt(count[k]) if k >= 0 else 1) for photo, k in zip(photos, first)], np.float32)
    cut = [i for i, photo in enumerate(photos) if photo.is_cut]
    with tempfile.TemporaryDirectory() as scratch:
        cuts = cut_mirrored([photos[i] for i in cut], pathlib.Path(scratch))
        vectors, line = embed(program, [photo.path for photo in photos] + cuts)
    single = np.array([i for i, photo in enumerate(photos) if photo.kinds and not photo.is_cut])
    weights = np.concatenate([weights, weights[cut] * CUT_WEIGHT])
    return (*fit_beside(classifier, vectors, np.vstack([true, true[cut]]), weights, single), line)


def write(path: pathlib.Path, names: list[str], weights: Matrix, biases: Matrix, line: dict[str, Any], learnt_by: str) -> None:
    """The table that src/adapters/describers/concepts/weight_table.h reads."""
    name = line["model"].split("@")[0]
    text = [f"# Learnt by {learnt_by}; SOURCES.md has their makers and licences.",
            f"model\t{name}\t{line['weights_sha256']}\t{weights.shape[1]}"]
    for item, row, bias in zip(names, weights, biases):
        scale = float(np.abs(row).max()) / 127 or 1.0
        packed = base64.b64encode(np.round(row / scale).astype(np.int8).tobytes()).decode("ascii")
        text.append(f"{item}\t{bias:.6g}\t{scale:.6g}\t{packed}")
    path.write_text("\n".join(text) + "\n", encoding="utf-8")


def read_rows(path: pathlib.Path) -> tuple[Matrix, Matrix]:
    """Weights and biases that write() wrote."""
    rows = [line.split("\t") for line in path.read_text(encoding="utf-8").splitlines() if not line.startswith(("#", "model\t"))]
    weights = [np.frombuffer(base64.b64decode(packed), np.int8) * float(scale) for _, _, scale, packed in rows]
    return np.array(weights, np.float32), np.array([bias for _, bias, _, _ in rows], np.float32)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("model", type=pathlib.Path)
    parser.add_argument("concepts", type=pathlib.Path)
    parser.add_argument("folders", type=pathlib.Path, nargs="+", metavar="FOLDER")
    parser.add_argument("--others", type=pathlib.Path, metavar="FOLDER")
    parser.add_argument("--all", action="store_true", help="learn from photos that are not free too")
    parser.add_argument("--half", action="store_true", help="leave out every second photo of each FOLDER")
    parser.add_argument("--out", type=pathlib.Path, metavar="FILE")
    args = parser.parse_args()
    classes = read_classes()
    known = {kind for item in classes for kind in item.kinds}
    photos = [photo for photo in concept_photos(args.concepts, args.all) if photo.kinds[0] in known]
    for folder in args.folders:
        photos += [photo for photo in set_photos(folder, 2 if args.half else 1) if photo.kinds[0] in known]
    if args.others:
        photos += [Photo(path, [], args.others.name, OTHER_WEIGHT, False) for path in sorted(args.others.glob("*.jpg"))]
    weights, biases, line = learn(args.program, read_classifier(args.model), classes, photos)
    counts = collections.Counter(photo.source for photo in photos)
    out = args.out or TABLES / f"{line['model'].split('@')[0]}.weights.tsv"
    write(out, [item.row for item in classes], weights, biases, line, f"tools/fit_concepts.py from {len(photos)} photos of {len(counts)} sources")
    print("\n".join(f"{count:5} {source}" for source, count in counts.most_common()))


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Learn the everyday classes (data/concepts/everyday-classes.tsv) from labelled photos.

Writes data/concepts/efficientnet-lite2.weights.tsv.

The classes compete with those of the model's own classifier: a class with the score s has the odds
exp(s) against all of those together. The loss is the negative log-probability of a photo's true
classes, with a ridge penalty. Synthetic negatives keep other subjects from being taken for an
everyday class: for each of the classifier's thousand classes, a step from the mean embedding
towards its row, with the scatter of real photos. The drawings of samples/ are negatives too.
Deterministic on one machine.
"""
import base64
import pathlib
import re
from typing import Any, NamedTuple

import numpy as np
import numpy.typing as npt
import training_data
from scipy.optimize import minimize
from training_data import unit
from vocabulary import TABLES, Matrix, table

RIDGE = 1e-5
STEPS = 80
CROP_WEIGHT = 0.5    # relative to the whole photo
SAMPLE_WEIGHT = 3.0
ROW_SHARE = 0.05     # the synthetic negatives' share of the total weight
ROW_ROUNDS = 2
ROW_STEP = (0.1, 0.45)
FIRST_BIAS = -4.0


class Class(NamedTuple):
    row: str          # the id in everyday-classes.tsv
    kinds: list[str]  # the photo labels that count as this class


def read_classes() -> list[Class]:
    return [Class(row[0], row[2].split("|")) for row in table("everyday-classes.tsv", 3)]


def read_classifier(folder: pathlib.Path = training_data.MODEL_FOLDER) -> Matrix:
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


def learn(program: str, classes: list[Class]) -> None:
    number = {kind: i for i, item in enumerate(classes) for kind in item.kinds}
    scenes, things = ([photo for photo in training_data.load(*sets) if photo.labels[0] in number]
                      for sets in (["concepts"], ["objects", "clothing", "things"]))
    photos = scenes + things
    true = np.zeros((len(photos), len(classes)), np.float32)
    for i, photo in enumerate(photos):
        true[i, [number[label] for label in photo.labels if label in number]] = 1
    main_class = np.array([number[photo.labels[0]] for photo in photos])
    weights = np.bincount(main_class)[main_class] ** -0.5  # rare classes count more per photo

    samples = sorted(training_data.ROOT.glob("samples/*.jpg"))
    negatives, line = training_data.embed_files(program, samples, training_data.DEFAULT_MODEL)
    matrix, biases = fit_beside(
        read_classifier(),
        np.vstack([training_data.embed(program, photos).rows, training_data.embed_crops(program, scenes), negatives]),
        np.vstack([true, true[:len(scenes)], np.zeros((len(samples), len(classes)), np.float32)]),
        np.concatenate([weights, weights[:len(scenes)] * CROP_WEIGHT, np.full(len(samples), SAMPLE_WEIGHT)]),
        np.arange(len(scenes), len(photos)))
    write(TABLES / f"{training_data.DEFAULT_MODEL}.weights.tsv", [item.row for item in classes], matrix, biases, line,
          f"tools/training/fit_concepts.py from {len(photos)} photos")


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


if __name__ == "__main__":
    learn(training_data.argument_parser(__doc__).parse_args().program, read_classes())

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Learn to tell photos of people from other photos, by a logistic regression on SigLIP's embeddings.

Writes data/concepts/people.weights.tsv.
"""
import fit_concepts
import numpy as np
import training_data
from vocabulary import TABLES, Matrix

WITH_PEOPLE = {
    "American football game", "BMX rider", "baby", "baseball game", "basketball game", "child",
    "class or meeting", "concert", "couple", "crowd", "cyclist", "dancer", "diver",
    "elderly person", "fishing", "group of people", "hiker", "horse rider", "martial arts fight",
    "motocross rider", "motorcyclist", "musician", "parade", "paraglider", "people eating",
    "people in the snow", "person in costume", "person on the phone", "person reading",
    "person with a dog", "portrait", "protest", "rock climber", "runner", "skateboarder", "skier",
    "snowboarder", "soccer game", "surfer", "swimmer", "tennis player", "wedding"}
# Some photos of these concepts show people and some do not, so they are left out.
MIXED = {"amusement park ride", "beach", "bicycle", "city street", "desk with a computer", "fireworks", "hands", "kayak",
         "market or shop", "motorcycle", "musical instrument", "painting", "playground", "swimming pool", "swing", "toys",
         "train or subway station", "umbrella"}
RIDGE = 0.1
NEWTON_STEPS = 10


def fit(rows: Matrix, labels: list[bool]) -> Matrix:
    """The weights, then the bias. Both classes count the same."""
    x = np.column_stack([rows, np.ones(len(rows))])
    y = np.array(labels, float)
    balance = 0.5 / np.where(labels, y.mean(), 1 - y.mean())
    ridge = np.diag([RIDGE] * rows.shape[1] + [0])
    weights = np.zeros(x.shape[1])
    for _ in range(NEWTON_STEPS):
        p = 1 / (1 + np.exp(-x @ weights))
        weights -= np.linalg.solve(x.T * (balance * p * (1 - p)) @ x + ridge, x.T @ (balance * (p - y)) + ridge @ weights)
    return weights.astype(np.float32)


def main() -> None:
    program = training_data.argument_parser(__doc__).parse_args().program
    photos = [photo for photo in training_data.load("concepts") if photo.labels[0] not in MIXED]
    rows, line = training_data.embed(program, photos, training_data.SIGLIP)
    weights = fit(rows, [photo.labels[0] in WITH_PEOPLE for photo in photos])
    fit_concepts.write(TABLES / "people.weights.tsv", ["people"], weights[None, :-1], weights[-1:],
                       line, f"tools/training/fit_people.py from {len(photos)} photos")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fit the chance that a name is true of a group, or check it on other sets.

usage: fit_names.py BIN [SET ...]

BIN has image-cluster-ai and weigh_names of the debug build. Without a set, this prints the weights
for src/domain/description/zero_shot/true_names.c. With sets, it prints how often the program's
candidates are true, by their chance. A name is true if it is true of most members: if it is their
label, one that true-names.tsv gives for the label, or broader than those.
needs: numpy pillow scikit-learn
"""
import argparse
import collections
import importlib
import pathlib
import random
import subprocess
import tempfile
from collections.abc import Iterator
from typing import Any, NamedTuple

import numpy as np
import training_data
from training_data import Photo
from vocabulary import Matrix

TRUE_NAMES = pathlib.Path(__file__).with_name("true-names.tsv")
PER_CONCEPT, MAX_MEMBERS = 5, 24
MAJORITY = 0.6
RARITY = 4  # its place among the features
BINS = (0, 0.1, 0.3, 0.5, 0.7, 0.9)


class Name(NamedTuple):
    words: str
    rarity: int
    broader: set[int]  # itself included


class Candidate(NamedTuple):
    label: str
    words: str
    is_true: bool
    chance: float
    features: list[float]


def training_sets() -> Iterator[list[Photo]]:
    concepts = training_data.by_label(training_data.load("concepts")).values()
    yield [photo for kind in concepts for photo in kind[::max(1, len(kind) // PER_CONCEPT)][:PER_CONCEPT]]
    # A pet's file is named after its breed.
    pets = [photo._replace(labels=[photo.file.name.rpartition("_")[0]])
            for photo in training_data.load("things") if "oxford-pets" in photo.path]
    yield [photo for breed in training_data.by_label(pets).values() for photo in breed[:PER_CONCEPT]]
    yield training_data.load("objects67")
    yield training_data.load("groceries")


def embed(programs: pathlib.Path, photos: list[Photo]) -> tuple[Matrix, list[str]]:
    rows = [training_data.embed_files(str(programs / "image-cluster-ai"), [photo.file for photo in photos], model, is_raw=True).rows
            for model in (training_data.DEFAULT_MODEL, training_data.SIGLIP)]
    return np.hstack(rows), [photo.labels[0] for photo in photos]


def draw_groups(rows: Matrix, labels: list[str]) -> Iterator[list[int]]:
    """For each label: one photo, two, all, and as many again of the most similar label."""
    rng = random.Random(0)
    kinds = [[row for row, own in enumerate(labels) if own == label][:MAX_MEMBERS] for label in sorted(set(labels))]
    means = training_data.unit(np.array([rows[kind].mean(axis=0) for kind in kinds]))
    for kind, nearest in zip(kinds, np.argsort(-means @ means.T)[:, 1], strict=True):
        half = min(len(kind), len(kinds[nearest]), MAX_MEMBERS // 2)
        yield from (rng.sample(kind, 1), rng.sample(kind, min(2, len(kind))), kind, kind[:half] + kinds[nearest][:half])


def read_truths(tree: list[Name], labels: set[str]) -> dict[str, list[int]]:
    """The names of each label that the tree knows, its own first."""
    index = {name.words.lower(): number for number, name in enumerate(tree)}
    given = dict(line.lower().split("\t") for line in TRUE_NAMES.read_text().splitlines() if line[0] != "#")
    truths = {}
    for label in labels:
        words = label.lower().replace("_", " ")
        if words in given or words in index:
            truths[label] = [index[name] for name in given.get(words, words).split(", ")]
    return truths


def judge(tree: list[Name], truths: list[int], number: int) -> bool | None:
    """None if the label cannot tell, as "dog" cannot for any breed.

    It then counts against no other rare name either, or rare names would only ever be seen to fail.
    """
    if any(number in tree[truth].broader for truth in truths):
        return True
    return None if truths[0] in tree[number].broader or tree[number].rarity > tree[truths[0]].rarity else False


def weigh(programs: pathlib.Path, effort: str, rows: Matrix, labels: list[str]) -> Iterator[Candidate]:
    groups = list(draw_groups(rows, labels))
    with tempfile.NamedTemporaryFile(suffix=".npy") as file:
        np.save(file.name, rows)
        output = subprocess.check_output([programs / "weigh_names", "cluster", "--effort", effort, file.name], text=True,
                                         input="".join(" ".join(map(str, group)) + "\n" for group in groups))
    lines = collections.defaultdict(list)
    for kind, *fields in (line.split("\t") for line in output.splitlines()):
        lines[kind].append(fields)
    tree = [Name(words, int(rarity), set(map(int, broader))) for words, rarity, *broader in lines["name"]]
    truths = read_truths(tree, set(labels))
    for group, name, chance, *features in lines["candidate"]:
        members = [labels[row] for row in groups[int(group)]]
        verdicts = [judge(tree, truths[label], int(name)) if label in truths else None for label in members]
        if None not in verdicts:
            yield Candidate(" + ".join(sorted(set(members))), tree[int(name)].words,
                            verdicts.count(True) >= MAJORITY * len(members), float(chance), list(map(float, features)))


def fit(candidates: list[Candidate]) -> str:
    linear: Any = importlib.import_module("sklearn.linear_model")
    model = linear.LogisticRegression(fit_intercept=False, max_iter=1000)
    features, verdicts = np.array([one.features for one in candidates]), [one.is_true for one in candidates]
    if model.fit(features, verdicts).coef_[0][RARITY] > 0:  # a name cannot be likelier than its parent
        features[:, RARITY] = 0
        model.fit(features, verdicts)
    return "{" + ", ".join(f"{weight:.2f}" for weight in model.coef_[0]) + "},"


def calibration(candidates: list[Candidate]) -> str:
    bins = collections.defaultdict(list)
    for one in candidates:
        bins[max(low for low in BINS if low <= one.chance)].append(one.is_true)
    return " | ".join(f"from {low}: {np.mean(verdicts):.2f} of {len(verdicts)}" for low, verdicts in sorted(bins.items()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("sets", nargs="*", metavar="SET")
    args = parser.parse_args()
    sets = [embed(args.bin, photos) for photos in (map(training_data.load_all, args.sets) if args.sets else training_sets())]
    for effort in ("best", "quick"):
        candidates = [one for rows, labels in sets for one in weigh(args.bin, effort, rows, labels)]
        print(f"{effort}: {calibration(candidates)}" if args.sets else fit(candidates))


if __name__ == "__main__":
    main()

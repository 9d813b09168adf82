#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Group whole labelled datasets from cached embeddings, beside k-means, Leiden and EVoC.

usage: bench_whole_sets.py BIN FOLDER ... [--scale]

BIN is as for scoreboard.py. An image's class is the name of its folder, and each FOLDER needs a name
of its own. The peers get SigLIP's embeddings, and then both models', joined as in the program.
Seconds are for grouping, and for the program also naming. Memory is that of the whole
process. An ungrouped image counts as a group. --scale instead times 10,000 and 100,000 embeddings,
each a blend of three images of one class.
needs: evoc, and what scoreboard.py needs
"""
from __future__ import annotations

import argparse
import base64
import importlib
import json
import pathlib
import re
import sys
import tempfile
import time
from typing import Any, NamedTuple

import measure
import numpy as np
import photo_sets
import scoreboard
from scoreboard import SIGLIP_DIM, Matrix
from sklearn import cluster, metrics, preprocessing

METRIC = photo_sets.ROOT / "data/concepts/siglip-base-patch16-224.metric.tsv"
DEFAULT_MODEL_WEIGHT = 0.63  # as in joined_features.c
SCALES = (10_000, 100_000)
BLENDED = 3
WARM_UP_ROWS = 2000


class Result(NamedTuple):
    labels: Matrix
    seconds: float
    peak_bytes: int


def features(file: str, which: str) -> Matrix:
    both = np.load(file, mmap_mode="r")
    rows = preprocessing.normalize(both[:, -SIGLIP_DIM:])
    if which == "joined":
        table = [line.split("\t") for line in METRIC.read_text(encoding="utf-8").splitlines()
                 if not line.startswith(("#", "model\t"))]
        weights = np.array([np.frombuffer(base64.b64decode(row[3]), np.int8) * np.float32(row[2]) for row in table])
        rows = np.hstack([preprocessing.normalize(rows @ weights.T + np.array([row[1] for row in table], np.float32)),
                          DEFAULT_MODEL_WEIGHT * preprocessing.normalize(both[:, :-SIGLIP_DIM])])
    rows -= rows.mean(axis=0)
    return np.asarray(preprocessing.normalize(rows, copy=False))


def act_as_peer(peer: str, file: str, which: str, n_classes: str) -> None:
    rows = features(file, which)
    method: Any = scoreboard.leiden
    if peer == "k-means":
        method = cluster.KMeans(int(n_classes), random_state=0).fit_predict
    elif peer == "EVoC":
        method = importlib.import_module("evoc").EVoC(random_state=0).fit_predict
        method(rows[:WARM_UP_ROWS])  # compiles it
    start = time.monotonic()
    print(json.dumps([method(rows).tolist(), time.monotonic() - start]))


def run_peer(peer: str, file: pathlib.Path, which: str, n_classes: int) -> Result:
    run = measure.run([sys.executable, __file__, "--peer", peer, file, which, str(n_classes)],
                      env=measure.clean_environment())
    labels, seconds = json.loads(run.stdout)
    return Result(np.array([label if label >= 0 else -1 - row for row, label in enumerate(labels)]),
                  seconds, run.peak_bytes)


def run_program(programs: pathlib.Path, file: pathlib.Path, *options: str) -> Result:
    run = measure.run([programs / "group_embeddings", "cluster", "--log-level", "info", *options, file])
    labels = {int(row): number for number, line in enumerate(run.stdout.splitlines()) for row in line.split("\t")[3:]}
    return Result(np.array([labels[row] for row in range(len(labels))]),
                  sum(map(float, re.findall(r"(?:grouped|named) in (\S+) s", run.stderr))), run.peak_bytes)


def print_row(name: str, classes: Matrix, result: Result) -> None:
    shared = metrics.cluster.contingency_matrix(classes, result.labels)
    matches = importlib.import_module("scipy.optimize").linear_sum_assignment(shared, maximize=True)
    print(f"| {name} | {(shared.sum(axis=0) > 1).sum()} | {shared[matches].sum() / len(classes):.2f} "
          f"| {metrics.normalized_mutual_info_score(classes, result.labels):.2f} "
          f"| {metrics.adjusted_rand_score(classes, result.labels):.3f} "
          f"| {result.seconds:.1f} | {result.peak_bytes // measure.MB} |", flush=True)


def compare(programs: pathlib.Path, file: pathlib.Path, classes: Matrix) -> None:
    n = len(set(classes))
    print_row(f"{file.stem}: default", classes, run_program(programs, file))
    print_row(f"`--clusters {n}`", classes, run_program(programs, file, "--clusters", str(n)))
    for peer in "k-means", "Leiden", "EVoC":
        for which in "SigLIP", "joined":
            print_row(f"{peer}, {which}", classes, run_peer(peer, file, which, n))


def embed(programs: pathlib.Path, folders: list[pathlib.Path]) -> dict[pathlib.Path, Matrix]:
    """For each folder, the file of its embeddings and their classes."""
    sets = {}
    for folder in folders:
        photos = list(map(pathlib.Path, measure.find_images([folder])))
        file = scoreboard.embed_once(programs, folder, photos, f"whole-{folder.name}")
        sets[file] = np.array([f"{folder.name}/{photo.parent.name}" for photo in photos])
    return sets


def blend(sets: dict[pathlib.Path, Matrix], n: int) -> tuple[Matrix, Matrix]:
    """`n` embeddings and their classes. The weights are random, since identical rows would save time."""
    rng = np.random.default_rng(0)
    rows, classes = np.concatenate([np.load(file) for file in sets]), np.concatenate(list(sets.values()))
    members = {kind: np.flatnonzero(classes == kind) for kind in set(classes)}
    kinds = rng.choice(classes, n)
    weights = rng.dirichlet([2] * BLENDED, n).astype(np.float32)
    return np.array([row @ rows[rng.choice(members[kind], BLENDED)] for row, kind in zip(weights, kinds, strict=True)]), kinds


def time_blends(programs: pathlib.Path, sets: dict[pathlib.Path, Matrix]) -> None:
    for n in SCALES:
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "blends.npy")
            rows, classes = blend(sets, n)
            np.save(file, rows)
            print_row(f"{n:,}", classes, run_program(programs, file, "--effort", "best", "--themes", "off"))
            print_row("EVoC, joined", classes, run_peer("EVoC", file, "joined", 0))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("folders", nargs="+", type=pathlib.Path, metavar="FOLDER")
    parser.add_argument("--scale", action="store_true")
    args = parser.parse_args()
    sets = embed(args.bin, args.folders)
    print(f"{measure.machine()}\n\n| | groups | accuracy | NMI | ARI | seconds | MB |")
    if args.scale:
        time_blends(args.bin, sets)
    else:
        for file, classes in sets.items():
            compare(args.bin, file, classes)


if __name__ == "__main__":
    if sys.argv[1:2] == ["--peer"]:
        act_as_peer(*sys.argv[2:])
    else:
        main()

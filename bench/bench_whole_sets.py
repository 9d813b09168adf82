#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Group whole labelled datasets from cached embeddings, beside k-means, Leiden and EVoC.

usage: bench_whole_sets.py BIN FOLDER ... [--scale]

BIN is as for scoreboard.py. An image's class is the name of its folder, and each FOLDER needs a name
of its own. The peers get both models' embeddings, joined as in the program.
Seconds are for grouping, and for the program also naming. Memory is that of the whole
process. An ungrouped image counts as a group. --scale instead times the grouping alone, of 10,000 and
100,000 embeddings, each a blend of three images of one class.
needs: what scoreboard.py needs
"""
import argparse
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
import scoreboard
from scoreboard import Matrix
from sklearn import cluster, metrics

SCALES = (10_000, 100_000)
BLENDED = 3
WARM_UP_ROWS = 2000


class Result(NamedTuple):
    labels: Matrix
    seconds: float
    peak_bytes: int


def act_as_peer(peer: str, file: str, n_classes: str) -> None:
    rows = scoreboard.peer_rows(np.load(file, mmap_mode="r"))
    method: Any = cluster.KMeans(int(n_classes), random_state=0).fit_predict if peer == "k-means" else scoreboard.PEERS[peer]
    if peer == "EVoC":
        method(rows[:WARM_UP_ROWS])  # compiles it
    start = time.monotonic()
    print(json.dumps([method(rows).tolist(), time.monotonic() - start]))


def run_peer(peer: str, file: pathlib.Path, n_classes: int) -> Result:
    run = measure.run([sys.executable, __file__, "--peer", peer, file, str(n_classes)],
                      env=measure.clean_environment())
    labels, seconds = json.loads(run.stdout)
    return Result(np.array(labels), seconds, run.peak_bytes)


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
        print_row(peer, classes, run_peer(peer, file, n))


def embed(programs: pathlib.Path, folders: list[pathlib.Path]) -> dict[pathlib.Path, Matrix]:
    """For each folder, the file of its records and their classes."""
    sets = {}
    for folder in folders:
        photos = list(map(pathlib.Path, measure.find_images([folder])))
        file = scoreboard.record_once(programs, folder, photos, f"whole-{folder.name}")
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
            print_row(f"{n:,}", classes, run_program(programs, file, "--effort", "best", "--themes", "off", "--describer", "none"))
            print_row("EVoC", classes, run_peer("EVoC", file, 0))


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

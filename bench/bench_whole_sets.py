#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Group whole labelled datasets from cached embeddings, beside k-means, Leiden and EVoC.

usage: bench_whole_sets.py BIN FOLDER ... [--scale]

BIN is as for scoreboard.py. An image's class is the name of its folder, and each FOLDER needs a name
of its own. The peers get both models' embeddings, joined as in the program.
Seconds are for grouping, and for the program also naming. Memory is that of the whole
process. An ungrouped image counts as a group.

--scale instead gives the default model's embeddings of 10,000 and 100,000 of the images to AutoCluster
and to EVoC, in turns. It needs the Python package, and does not use BIN.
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
from replay import DEFAULT_MODEL_DIM
from scoreboard import Matrix
from sklearn import cluster, metrics
from sklearn.preprocessing import normalize

SCALES = (10_000, 100_000)
ROUNDS = 3
WARM_UP_ROWS = 2000


class Result(NamedTuple):
    labels: Matrix
    seconds: float
    peak_bytes: int


def centre(embeddings: Matrix) -> Matrix:
    rows = normalize(embeddings)
    return np.asarray(normalize(rows - rows.mean(axis=0), copy=False))


def act_as_peer(peer: str, file: str, n_classes: str) -> None:
    rows = np.load(file, mmap_mode="r")
    method: Any
    if peer == "AutoCluster":
        rows, method = np.array(rows), importlib.import_module("image_cluster_ai").AutoCluster().fit_predict
    else:
        is_record = rows.shape[1] > DEFAULT_MODEL_DIM
        rows = scoreboard.peer_rows(rows) if is_record else centre(rows)
        method = cluster.KMeans(int(n_classes), random_state=0).fit_predict if peer == "k-means" else scoreboard.PEERS[peer]
    if peer == "EVoC":
        method(rows[:WARM_UP_ROWS])  # compiles it
    start = time.monotonic()
    labels, seconds = method(rows).tolist(), time.monotonic() - start
    # The peak that wait4() reports would include the parent's memory.
    peak_kib = re.findall(r"VmHWM:\s*(\d+)", pathlib.Path("/proc/self/status").read_text(encoding="utf-8"))[0]
    print(json.dumps([labels, seconds, 1024 * int(peak_kib)]))


def run_peer(peer: str, file: pathlib.Path, n_classes: int) -> Result:
    run = measure.run([sys.executable, __file__, "--peer", peer, file, str(n_classes)],
                      env=measure.clean_environment())
    labels, seconds, peak_bytes = json.loads(run.stdout)
    return Result(np.array(labels), seconds, peak_bytes)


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


def time_scales(folders: list[pathlib.Path]) -> None:
    photos = np.array(measure.find_images(folders))
    rows = importlib.import_module("image_cluster_ai").embed(photos.tolist())
    for n in SCALES:
        drawn = np.random.default_rng(0).permutation(len(photos))[:n]
        classes = np.array([str(pathlib.Path(photo).parent) for photo in photos[drawn]])
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "embeddings.npy")
            np.save(file, rows[drawn])
            for name in ROUNDS * ("AutoCluster", "EVoC"):
                print_row(f"{len(drawn):,}: {name}", classes, run_peer(name, file, 0))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("folders", nargs="+", type=pathlib.Path, metavar="FOLDER")
    parser.add_argument("--scale", action="store_true")
    args = parser.parse_args()
    print(f"{measure.machine()}\n\n| | groups | accuracy | NMI | ARI | seconds | MB |")
    if args.scale:
        time_scales(args.folders)
    else:
        for file, classes in embed(args.bin, args.folders).items():
            compare(args.bin, file, classes)


if __name__ == "__main__":
    if sys.argv[1:2] == ["--peer"]:
        act_as_peer(*sys.argv[2:])
    else:
        main()

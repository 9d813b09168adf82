#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well the program groups photos of known kinds: the adjusted Rand index of a whole set.

usage: bench_groups.py PROGRAM CONCEPTS KIND[,KIND...] [--photos N] [--seed N]
       bench_groups.py PROGRAM FOLDER [--photos N] [--seed N]

CONCEPTS has photos.tsv (file, concept, ..., free, ...). Only photos with `free` = "no" are taken: nothing that ships was learnt from them.
FOLDER has one folder of photos per kind. Up to N of each kind are grouped; an image that is in no group counts as a group of its own.
needs: numpy scipy
"""
from __future__ import annotations

import argparse
import csv
import json
import pathlib
import random
import subprocess
import sys

import numpy as np

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
from fit_auto import adjusted_rand


def concept_files(folder: pathlib.Path, kinds: list[str]) -> dict[str, list[str]]:
    files: dict[str, list[str]] = {kind: [] for kind in kinds}
    with open(folder / "photos.tsv", encoding="utf-8", newline="") as table:
        for row in csv.DictReader(table, delimiter="\t", quoting=csv.QUOTE_NONE):
            if row["free"] == "no" and row["concept"] in files:
                files[row["concept"]].append(str(folder / row["file"]))
    return files


def folder_files(folder: pathlib.Path) -> dict[str, list[str]]:
    return {kind.name: [str(path) for path in sorted(kind.iterdir())] for kind in sorted(folder.iterdir()) if kind.is_dir()}


def choose_photos(files: dict[str, list[str]], most: int, seed: int) -> dict[str, str]:
    """The kind of each chosen file."""
    rng = random.Random(seed)
    return {path: kind for kind, paths in files.items() for path in rng.sample(paths, min(most, len(paths)))}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("kinds", nargs="?")
    parser.add_argument("--photos", type=int, default=7, metavar="N")
    parser.add_argument("--seed", type=int, default=1, metavar="N")
    args = parser.parse_args()
    files = concept_files(args.folder, args.kinds.split(",")) if args.kinds else folder_files(args.folder)
    kind_of = choose_photos(files, args.photos, args.seed)
    command = [args.program, "cluster", "-q", "--describer", "none", "--format", "json", "--", *kind_of]
    answer = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)
    kinds = [kind_of[image["id"]] for image in answer["images"]]
    groups = [-1 - number if image["noise"] else image["cluster"] for number, image in enumerate(answer["images"])]
    truth, labels = (np.unique(values, return_inverse=True)[1] for values in (kinds, groups))
    print(f"{len(kinds)} photos of {len(set(kinds))} kinds: {len(set(groups))} groups, adjusted Rand index {adjusted_rand(truth, labels):.3f}")


if __name__ == "__main__":
    main()

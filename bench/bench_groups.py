#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well the program groups photos of known kinds: the adjusted Rand index of a whole set, or the mean of random draws.

usage: bench_groups.py PROGRAM FOLDER [OPTION ...]

FOLDER has one folder of photos per kind. Up to N of each kind are grouped; an image that is in no group counts as a group of its own.
With --pick, each draw takes that many kinds among those that have enough photos. The program's cache embeds each photo once.
needs: scikit-learn
"""
import argparse
import json
import pathlib
import random
import subprocess
import sys

import numpy as np
from sklearn.metrics import adjusted_rand_score


def folder_files(folder: pathlib.Path) -> dict[str, list[str]]:
    return {kind.name: [str(path) for path in sorted(kind.iterdir())] for kind in sorted(folder.iterdir()) if kind.is_dir()}


def choose_photos(files: dict[str, list[str]], most: int, n_kinds: int | None, seed: int) -> dict[str, str]:
    """The kind of each chosen file."""
    rng = random.Random(seed)
    kinds = list(files)
    if n_kinds:
        kinds = [kind for kind in kinds if len(files[kind]) >= most]
        if len(kinds) < n_kinds:
            sys.exit(f"Only {len(kinds)} kinds have {most} photos; lower --pick or --photos.")
        kinds = rng.sample(kinds, n_kinds)
    return {path: kind for kind in kinds for path in rng.sample(files[kind], min(most, len(files[kind])))}


def measure(program: str, options: list[str], kind_of: dict[str, str]) -> tuple[int, int, int, float]:
    """The numbers of photos, kinds and groups, and the adjusted Rand index."""
    command = [program, "cluster", "-q", "--describer", "none", "--format", "json", *options, "--", *kind_of]
    answer = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)
    kinds = [kind_of[image["id"]] for image in answer["images"]]
    groups = [-1 - number if image["noise"] else image["cluster"] for number, image in enumerate(answer["images"])]
    return len(kinds), len(set(kinds)), len(set(groups)), adjusted_rand_score(kinds, groups)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--photos", type=int, default=7, metavar="N", help="photos per kind")
    parser.add_argument("--pick", type=int, metavar="K", help="kinds in a draw; default: all")
    parser.add_argument("--draws", type=int, default=1, metavar="D")
    parser.add_argument("--model", metavar="NAME")
    parser.add_argument("--seed", type=int, default=1, metavar="N")
    parser.add_argument("--effort", metavar="LEVEL", help="as for `cluster`; the default is quick")
    parser.add_argument("--themes", metavar="WHEN", help="as for `cluster`")
    args = parser.parse_args()
    options = [f"--{name}={value}" for name in ("model", "effort", "themes") if (value := getattr(args, name))]
    if min(args.photos, args.draws) < 1:
        parser.error("--photos and --draws must be at least 1")
    files = folder_files(args.folder)
    draws = [choose_photos(files, args.photos, args.pick, args.seed + number) for number in range(args.draws)]
    results = np.array([measure(args.program, options, draw) for draw in draws])
    n_photos, n_kinds, n_groups, index = results.mean(axis=0)
    spread = f" (mean of {args.draws} draws, standard deviation {results[:, -1].std():.3f})" if args.draws > 1 else ""
    print(f"{n_photos:.0f} photos of {n_kinds:.0f} kinds: {n_groups:.0f} groups, adjusted Rand index {index:.3f}{spread}")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Score how a saved classifier sorts a second delivery, without and with --new-groups.

usage: bench_deliveries.py PROGRAM SET ...

The first delivery has two thirds of the images of three quarters of the kinds. The second has the last third of every
kind. A group is clean if it has at least three images, and four fifths of them are of one kind. "Joined" is the share of
the images with a clean group of their kind that join a group of mostly that kind. "Apart" is the share of the images
of new kinds that join no earlier group, and "grouped" the share that get a new one.
needs: what photo_sets.py needs, and SigLIP in $ICA_MODELS_DIR
"""
import collections
import json
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile

import photo_sets

CLEAN_SHARE, CLEAN_SIZE = 0.8, 3
OTHER = "Other photos"


def cluster(program: str, kinds: dict[str, str], *options: str) -> dict[str, list[str]]:
    """The kinds of each group's images, by the group's name."""
    done = subprocess.run([program, "cluster", "-q", "-f", "json", *options, *kinds], stdout=subprocess.PIPE, check=True)
    return {group["description"]: [kinds[image] for image in group["image_ids"]]
            for group in json.loads(done.stdout)["clusters"] if not group["unclustered"]}


def deliveries(name: str) -> tuple[dict[str, str], dict[str, str]]:
    """Each file's kind, for the first and the second delivery."""
    files = collections.defaultdict(list)
    for photo in photo_sets.load(name):
        files[photo.labels[0]].append(str(photo.file))
    chance = random.Random(name)
    late = chance.sample(sorted(files), max(1, len(files) // 4))
    first: dict[str, str] = {}
    second: dict[str, str] = {}
    for kind, paths in files.items():
        chance.shuffle(paths)
        second |= dict.fromkeys(paths[:len(paths) // 3], kind)
        first |= dict.fromkeys([] if kind in late else paths[len(paths) // 3:], kind)
    return first, second


def score(earlier: dict[str, list[str]], later: dict[str, list[str]], known: set[str]) -> tuple[float, float, float]:
    main = {name: statistics.mode(kinds) for name, kinds in earlier.items()}
    clean = {main[name] for name, kinds in earlier.items() if len(kinds) >= CLEAN_SIZE and kinds.count(main[name]) >= CLEAN_SHARE * len(kinds)}
    placed = [(name, kind) for name, kinds in later.items() for kind in kinds]
    new = [name for name, kind in placed if kind not in known]
    return (statistics.mean(main.get(name) == kind for name, kind in placed if kind in clean),
            statistics.mean(name not in earlier for name in new), statistics.mean(name not in (*earlier, OTHER) for name in new))


def main(program: str, *names: str) -> None:
    print("set: joined, apart -> with --new-groups: joined, apart, grouped")
    rows = []
    for name in names:
        first, second = deliveries(name)
        with tempfile.TemporaryDirectory() as folder:
            saved = str(pathlib.Path(folder, "classes.json"))
            earlier = cluster(program, first, "--save-classifier", saved)
            plain, growing = (score(earlier, cluster(program, second, "--like", saved, *flag), set(first.values()))
                              for flag in ((), ("--new-groups",)))
        rows.append((*plain[:2], *growing))
        print("{}: {:.2f} {:.2f} -> {:.2f} {:.2f} {:.2f}".format(name, *rows[-1]), flush=True)
    print("mean: {:.2f} {:.2f} -> {:.2f} {:.2f} {:.2f}".format(*map(statistics.mean, zip(*rows, strict=True))))


if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) > 2 else sys.exit(__doc__)

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well the program names groups of held-out photos of one kind (the set `everyday`).

usage: bench_everyday.py PROGRAM [--describer NAME] [--size N] [--verbose]

Each group of up to N photos is one run. A model-labelled key lists the words that name a kind
itself and those that are true but vague. Any other name is wrong.
"""
import argparse
import collections
import json
import re
import subprocess
from collections.abc import Iterator

import photo_sets

KEY = photo_sets.ROOT / "tests/data/descriptions/strict-key.tsv"
GENERAL = ["unnamed group", "people", "sports"]  # vague for any kind
MIN_GROUP_SIZE = 3


def read_key() -> dict[str, tuple[list[str], list[str]]]:
    """The right words and the vague words of each kind."""
    rows = [line.split("\t") for line in KEY.read_text(encoding="utf-8").splitlines() if line[:1] != "#"]
    return {row[0].replace("_", " "): (row[-2].split("|"), row[-1].split("|") + GENERAL) for row in rows}


def groups(size: int) -> Iterator[tuple[str, list[str]]]:
    for kind, photos in photo_sets.by_label(photo_sets.load("everyday")).items():
        for start in range(0, len(photos) - MIN_GROUP_SIZE + 1, size):
            yield kind, [str(photo.file) for photo in photos[start:start + size]]


def describe(program: str, describer: str, files: list[str]) -> str:
    command = [program, "cluster", "-q", "--strategy", "agglomerative", "--clusters", "1", "--describer", describer,
               "--format", "json", "--", *files]
    answer = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)
    return str(answer["clusters"][0]["description"])


def has_word(text: str, words: list[str]) -> bool:
    return any(re.search(rf"(?<!\w){re.escape(word)}(?!\w)", text, re.IGNORECASE) for word in words if word)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("--describer", default="concepts", metavar="NAME")
    parser.add_argument("--size", type=int, default=7, metavar="N")
    parser.add_argument("--verbose", action="store_true", help="print each group, not only those that are not right")
    args = parser.parse_args()
    key = read_key()
    counts: collections.Counter[str] = collections.Counter()
    for concept, files in groups(args.size):
        if concept not in key:
            continue
        text = describe(args.program, args.describer, files)
        right, vague = key[concept]
        verdict = "right" if has_word(text, right) else "vague" if has_word(text, vague) else "wrong"
        counts[verdict] += 1
        if args.verbose or verdict != "right":
            print(f"{verdict:6} {concept:24} {text}")
    total = counts.total()
    print(f"{total} groups: " + ", ".join(f"{100 * counts[name] / total:.1f} % {name}" for name in ("right", "vague", "wrong")))


if __name__ == "__main__":
    main()

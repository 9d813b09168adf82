#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What int8 costs a model in quality, against float32.

    bench_precision.py PROGRAM STORE PHOTOS MODEL... [--kinds 72] [--photos 7]

PHOTOS has a folder for each kind, named in English. Reports the cosine between the two precisions,
the adjusted Rand index of `auto` (mean over seeded draws of 24 kinds), and for a model with a text
encoder the mean average precision of searching "a photo of KIND".
"""
import argparse
import collections
import json
import math
import pathlib
import random
import shutil
import statistics
import tempfile
from typing import Any

from measure import clean_environment, machine, run

N_DRAWS = 20
KINDS_PER_DRAW = 24


def adjusted_rand_index(pairs: list[tuple[str, int]]) -> float:
    def together(labels: list[Any]) -> int:
        return sum(math.comb(n, 2) for n in collections.Counter(labels).values())

    first, second = together([a for a, _ in pairs]), together([b for _, b in pairs])
    chance = first * second / math.comb(len(pairs), 2)
    return (together(pairs) - chance) / ((first + second) / 2 - chance)


def average_precision(is_hit: list[bool]) -> float:
    ranks = [rank for rank, hit in enumerate(is_hit, 1) if hit]
    return statistics.mean(n / rank for n, rank in enumerate(ranks, 1))


def cosine(a: list[float], b: list[float]) -> float:
    return sum(x * y for x, y in zip(a, b)) / (math.hypot(*a) * math.hypot(*b))


def kind_of(path: str) -> str:
    return pathlib.Path(path).parent.name


class Trial:
    """One model in one precision, with a cache and an index of its own."""

    def __init__(self, arguments: argparse.Namespace, model: str, precision: str, work: pathlib.Path) -> None:
        self.program, self.photos = arguments.program, work / "photos"
        self.own = work / f"{model}-{precision}"
        self.flags = ["--models-dir", arguments.store, "--model", model, "--precision", precision,
                      "--cache-dir", self.own, "--quiet"]
        self.kinds = sorted(self.photos.iterdir())

    def call(self, *command: Any) -> str:
        environment = clean_environment()
        del environment["ICA_NO_CACHE"]  # each photo is embedded once
        return str(run([self.program, *command, *self.flags], env=environment).stdout)

    def embeddings(self) -> list[list[float]]:
        return [json.loads(line)["embedding"] for line in self.call("embed", "-r", self.photos).splitlines()]

    def grouping(self) -> float:
        scores = []
        for seed in range(N_DRAWS):
            kinds = random.Random(seed).sample(self.kinds, min(KINDS_PER_DRAW, len(self.kinds)))
            clusters = json.loads(self.call("cluster", *kinds, "--describer", "none", "-f", "json"))["clusters"]
            scores.append(adjusted_rand_index(
                [(kind_of(image), i) for i, cluster in enumerate(clusters) for image in cluster["image_ids"]]))
        return statistics.mean(scores)

    def search(self) -> float:
        scores = []
        for kind in self.kinds:
            found = self.call("search", "-r", f"a photo of {kind.name.replace('_', ' ')}", self.photos, "-n", "10000",
                              "-f", "paths", "--index", self.own / "index.db")
            scores.append(average_precision([kind_of(path) == kind.name for path in found.splitlines()]))
        return statistics.mean(scores)


def choose_photos(arguments: argparse.Namespace, target: pathlib.Path) -> None:
    numbers = random.Random(1)
    kinds = [kind for kind in sorted(arguments.folder.iterdir()) if len(list(kind.iterdir())) >= arguments.photos]
    for kind in numbers.sample(kinds, min(arguments.kinds, len(kinds))):
        (target / kind.name).mkdir(parents=True)
        for photo in numbers.sample(sorted(kind.iterdir()), arguments.photos):
            shutil.copy2(photo, target / kind.name)


def compare(arguments: argparse.Namespace, model: str, work: pathlib.Path) -> str:
    exact, small = (Trial(arguments, model, precision, work) for precision in ("f32", "int8"))
    cosines = list(map(cosine, exact.embeddings(), small.embeddings()))
    has_text = "text" in json.loads((arguments.store / model / "manifest.json").read_text())
    search = f"{exact.search():.3f} / {small.search():.3f}" if has_text else ""
    return (f"| `{model}` | {statistics.mean(cosines):.4f} | {min(cosines):.4f} "
            f"| {exact.grouping():.3f} / {small.grouping():.3f} | {search} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("store", type=pathlib.Path)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("models", nargs="+")
    parser.add_argument("--kinds", type=int, default=72)
    parser.add_argument("--photos", type=int, default=7)
    arguments = parser.parse_args()
    print(machine())
    print("| model | mean cosine | lowest | ARI, float32 / int8 | search mAP, float32 / int8 |")
    with tempfile.TemporaryDirectory() as work:
        choose_photos(arguments, pathlib.Path(work) / "photos")
        for model in arguments.models:
            print(compare(arguments, model, pathlib.Path(work)), flush=True)


if __name__ == "__main__":
    main()

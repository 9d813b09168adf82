#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well `--into` and `--by` sort labelled photos.

    bench_categories.py PROGRAM SET... [--by ASPECT] [--store STORE] [--unrelated PHOTOS]

A SET has a folder per class, named in English. Without --by, these names are the categories. STORE holds SigLIP, whose plain
zero-shot accuracy is then the baseline. needs: scikit-learn
"""
from __future__ import annotations

import argparse
import importlib
import json
import pathlib
import random
import subprocess
import tempfile
from statistics import fmean
from typing import Any

from measure import find_images

SIGLIP = "siglip-base-patch16-224"
OTHER = "Other photos"


def class_of(path: str) -> str:
    return pathlib.Path(path).parent.name


class Bench:
    def __init__(self, program: str, store: str | None, work: str) -> None:
        self.program, self.store, self.work = program, store, work

    def ask(self, *arguments: str) -> Any:
        return json.loads(subprocess.check_output([self.program, *arguments, "-r", "-q", "-f", "json", "--models-dir", self.store or self.work]))

    def groups(self, *arguments: str) -> dict[str, str]:
        result = self.ask("cluster", *arguments, "--effort", "best" if self.store else "quick")
        return {image: group["description"] for group in result["clusters"] for image in group["image_ids"]}

    def zero_shot(self, folder: str, names: list[str]) -> dict[str, str]:
        """Each image gets the name with the highest cosine."""
        cosines: dict[str, list[tuple[float, str]]] = {}
        for name in names:
            found = self.ask("search", f'"a photo of {name}"', folder, "--model", SIGLIP, "--limit", "10000", "--index", f"{self.work}/index.db")
            for hit in found["results"]:
                cosines.setdefault(hit["image_id"], []).append((hit["score"], name))
        return {image: max(scores)[1] for image, scores in cosines.items()}


def report(title: str, groups: dict[str, str], names: list[str]) -> None:
    right = [group == class_of(image) for image, group in groups.items() if class_of(image) in names]
    rejected = [group == OTHER for image, group in groups.items() if class_of(image) not in names]
    print(f"  {title}: accuracy {fmean(right):.3f}" + (f", {fmean(rejected):.3f} of the rest in {OTHER}" if rejected else ""))


def score_names(bench: Bench, folder: str, unrelated: str | None) -> None:
    images = find_images([folder])
    names = sorted({class_of(image) for image in images})
    if bench.store:
        report("plain zero-shot", bench.zero_shot(folder, names), names)
    report("all names", bench.groups(folder, "--into", ",".join(names)), names)
    fewer = [name for i, name in enumerate(names) if i % 3 != 2]
    report("without every third name", bench.groups(folder, "--into", ",".join(fewer)), fewer)
    if unrelated:
        added = random.Random(1).sample(find_images([unrelated]), len(images) // 2)
        report("a third unrelated", bench.groups(folder, *added, "--into", ",".join(names)), names)


def score_aspect(bench: Bench, folder: str, aspect: str) -> None:
    metrics: Any = importlib.import_module("sklearn.metrics")
    for by in ("subject", aspect):
        groups = bench.groups(folder, "--by", by)
        print(f"  by {by}: ARI {metrics.adjusted_rand_score([class_of(image) for image in groups], list(groups.values())):.2f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("sets", nargs="+")
    for flag in ("--by", "--store", "--unrelated"):
        parser.add_argument(flag)
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        bench = Bench(args.program, args.store, work)
        for folder in args.sets:
            print(folder, flush=True)
            if args.by:
                score_aspect(bench, folder, args.by)
            else:
                score_names(bench, folder, args.unrelated)


if __name__ == "__main__":
    main()

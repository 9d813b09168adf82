#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well `--by` groups labelled photos, beside the default. scoreboard.py measures `--into`.

    bench_categories.py PROGRAM ASPECT SET... [--store STORE]

A SET has a folder per class. STORE holds SigLIP. needs: scikit-learn
"""
import argparse
import importlib
import json
import pathlib
import subprocess
import tempfile
from typing import Any


def class_of(path: str) -> str:
    return pathlib.Path(path).parent.name


def cluster(program: str, store: str | None, *arguments: str) -> dict[str, str]:
    """The description of each image's group."""
    with tempfile.TemporaryDirectory() as empty:
        result = json.loads(subprocess.check_output([program, "cluster", *arguments, "-r", "-q", "-f", "json", "--models-dir",
                                                     store or empty, "--effort", "best" if store else "quick"]))
    return {image: group["description"] for group in result["clusters"] for image in group["image_ids"]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("aspect")
    parser.add_argument("sets", nargs="+")
    parser.add_argument("--store")
    args = parser.parse_args()
    metrics: Any = importlib.import_module("sklearn.metrics")
    for folder in args.sets:
        for by in ("subject", args.aspect):
            groups = cluster(args.program, args.store, folder, "--by", by)
            score = metrics.adjusted_rand_score([class_of(image) for image in groups], list(groups.values()))
            print(f"{folder}, by {by}: ARI {score:.2f}", flush=True)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well `--into` sorts labelled images with a model that has a text encoder, given the true names.

    bench_text_models.py PROGRAM STORE MODEL UNRELATED SET...

A SET has a folder per class. It is sorted together with the photos in UNRELATED, which fit none of them.
"""
import argparse
import json
import pathlib
import statistics
import subprocess

from bench_categories import class_of

OTHER = "Other photos"


def measure(args: argparse.Namespace, folder: pathlib.Path) -> list[float]:
    names = "\n".join(sorted(path.name for path in folder.iterdir() if path.is_dir()))
    result = json.loads(subprocess.check_output([args.program, "cluster", "-r", "-q", "-f", "json", folder, args.unrelated,
                                                 "--models-dir", args.store, "--model", args.model, "--into", names]))
    groups = {image: group["description"] for group in result["clusters"] for image in group["image_ids"]}
    own = {image: name for image, name in groups.items() if pathlib.Path(image).is_relative_to(folder)}
    return [statistics.mean(name == class_of(image) for image, name in own.items()),
            statistics.mean(name == OTHER for name in own.values()),
            statistics.mean(name == OTHER for image, name in groups.items() if image not in own)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("program", "store", "model"):
        parser.add_argument(name)
    parser.add_argument("unrelated", type=pathlib.Path)
    parser.add_argument("sets", nargs="+", type=pathlib.Path)
    args = parser.parse_args()
    print("set", "accuracy", "own images rejected", "unrelated photos rejected", sep="\t")
    rows = []
    for folder in args.sets:
        rows.append(measure(args, folder))
        print(folder.name, *(f"{value:.2f}" for value in rows[-1]), sep="\t", flush=True)
    print("mean", *(f"{statistics.mean(column):.2f}" for column in zip(*rows, strict=True)), sep="\t")


if __name__ == "__main__":
    main()

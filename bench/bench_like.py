#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well `--like` sorts labelled photos from five examples per class, or two of a class of under ten.

    bench_like.py PROGRAM SET... [--store STORE] [--unrelated PHOTOS]

A SET has a folder per class. STORE holds SigLIP. A photo of the set that ends in "Other photos" counts as wrong.
With a STORE, the baseline is a ridge regression on the same embeddings. needs: numpy scikit-learn
"""
import argparse
import importlib
import itertools
import json
import pathlib
import random
import shutil
import subprocess
import tempfile
from statistics import fmean

import numpy as np
from bench_categories import class_of, cluster
from measure import find_images

N_UNRELATED = 100
MODEL_WEIGHTS = {"efficientnet-lite2": 0.4, "siglip-base-patch16-224": 1}  # as in classifier.c


def draw_examples(images: list[str]) -> set[str]:
    rng = random.Random(1)
    classes = [list(members) for _, members in itertools.groupby(sorted(images), class_of)]
    return {image for members in classes for image in rng.sample(members, min(len(members), 5 if len(members) >= 10 else 2))}


def ridge_accuracy(program: str, store: str, images: list[str], examples: set[str]) -> float:
    parts = []
    for model, weight in MODEL_WEIGHTS.items():
        lines = subprocess.check_output([program, "embed", "--models-dir", store, "--model", model, *images]).splitlines()
        found = {row["path"]: row["embedding"] for row in map(json.loads, lines)}
        part = np.array([found[image] for image in images])
        parts.append(weight * part / np.linalg.norm(part, axis=1, keepdims=True))
    rows, classes = np.hstack(parts), np.array([class_of(image) for image in images])
    is_example = np.array([image in examples for image in images])
    ridge = importlib.import_module("sklearn.linear_model").RidgeClassifierCV().fit(rows[is_example], classes[is_example])
    return float(ridge.score(rows[~is_example], classes[~is_example]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("sets", nargs="+")
    parser.add_argument("--store")
    parser.add_argument("--unrelated")
    args = parser.parse_args()
    unrelated = sorted(find_images([args.unrelated]))[:N_UNRELATED] if args.unrelated else []
    for folder in args.sets:
        images = find_images([folder])
        examples = draw_examples(images)
        with tempfile.TemporaryDirectory() as like:
            for image in examples:
                pathlib.Path(like, class_of(image)).mkdir(exist_ok=True)
                shutil.copy(image, pathlib.Path(like, class_of(image)))
            groups = cluster(args.program, args.store, *(set(images) - examples), *unrelated, "--like", like)
        accuracy = fmean(groups[image] == class_of(image) for image in set(images) - examples)
        kept_out = f", {fmean(groups[image] == 'Other photos' for image in unrelated):.3f} kept out" if unrelated else ""
        baseline = f"; plain ridge {ridge_accuracy(args.program, args.store, images, examples):.3f}" if args.store else ""
        print(f"{folder}: accuracy {accuracy:.3f}{kept_out}{baseline}", flush=True)


if __name__ == "__main__":
    main()

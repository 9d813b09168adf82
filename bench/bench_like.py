#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well `--like` sorts labelled photos from five examples per class, or two of a class of under ten.

    bench_like.py PROGRAM SET... [--store STORE] [--unrelated PHOTOS]

A SET has a folder per class. STORE holds SigLIP. A photo of the set that ends in "Other photos" counts as wrong.
"""
import argparse
import itertools
import pathlib
import random
import shutil
import tempfile
from statistics import fmean

from bench_categories import class_of, cluster
from measure import find_images

N_UNRELATED = 100


def draw_examples(images: list[str]) -> set[str]:
    rng = random.Random(1)
    classes = [list(members) for _, members in itertools.groupby(sorted(images), class_of)]
    return {image for members in classes for image in rng.sample(members, min(len(members), 5 if len(members) >= 10 else 2))}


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
        print(f"{folder}: accuracy {accuracy:.3f}{kept_out}", flush=True)


if __name__ == "__main__":
    main()

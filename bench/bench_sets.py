#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well the program finds the classes of labelled datasets, beside a plain baseline.

usage: bench_sets.py PROGRAM [SET ...] [--effort LEVEL ...] [--baseline] [--sheets FOLDER]

The program gets each set's images renamed, in one folder. The score is the adjusted Rand index,
with an ungrouped image as a group of its own. A set `planted-SEED` mixes 15 classes of 15 images
into 592 ordinary photos, and scores the mean F1 of each class's best group.
--baseline adds Leiden's communities of SigLIP's embeddings, as Scanpy and Seurat find them.
--sheets draws each group, on which to judge whether its name is true.
needs: numpy pillow scikit-learn igraph
"""
from __future__ import annotations

import argparse
import collections
import importlib
import json
import pathlib
import random
import subprocess
import tempfile
from typing import Any

import numpy as np
import photo_sets
from PIL import Image, ImageDraw, ImageOps
from sklearn.metrics import adjusted_rand_score

SUITES = {
    "ten": ["pokemon", "cifar10", "seedlings", "medical", "charts", "steel", "jewellery", "sprites",
            "flowers17", "magnetictiles"],
    "development": ["aerial", "handsigns", "bloodcells", "dishes3k", "medical3k"],
    "held-out": ["materials", "rooms", "waste", "scenes3k"],
    "planted": ["planted-1", "planted-2", "planted-3"],
}
PLANTED_CLASSES = {"pokemon": 4, "medical": 2, "steel": 2, "charts": 2, "jewellery": 1,
                   "sprites": 2, "flowers17": 2}
PLANTED_SIZE, LIBRARY_SIZE = 15, 592
NEIGHBOURS = 10
COLUMNS, CELL, TITLE = 8, 64, 16


def load(name: str) -> dict[pathlib.Path, str]:
    """The class of each file; "" for the ordinary photos around planted classes."""
    if not name.startswith("planted-"):
        return {photo.file: photo.labels[0] for photo in photo_sets.load(name)}
    rng = random.Random(name)
    classes = {photo.file: "" for photo in rng.sample(photo_sets.load("flickr8k"), LIBRARY_SIZE)}
    for source, count in PLANTED_CLASSES.items():
        kinds = photo_sets.by_label(photo_sets.load(source)).values()
        for kind in rng.sample([each for each in kinds if len(each) >= PLANTED_SIZE], count):
            classes |= {photo.file: photo.labels[0] for photo in rng.sample(kind, PLANTED_SIZE)}
    return classes


def score(classes: list[str], groups: list[int]) -> float:
    if all(classes):
        return float(adjusted_rand_score(classes, groups))
    shared = collections.Counter(zip(classes, groups, strict=True))
    sizes = collections.Counter(groups)
    return float(np.mean([max(2 * shared[kind, group] / (PLANTED_SIZE + size)
                              for group, size in sizes.items()) for kind in set(classes) - {""}]))


def leiden(program: str, folder: str) -> list[int]:
    igraph: Any = importlib.import_module("igraph")
    output = subprocess.check_output(
        [program, "embed", "--quiet", "--model", "siglip-base-patch16-224", folder])
    lines = sorted(map(json.loads, output.splitlines()), key=lambda line: line["path"])
    rows = np.array([line["embedding"] for line in lines], np.float32)
    rows /= np.linalg.norm(rows, axis=1, keepdims=True)
    rows -= rows.mean(axis=0)
    rows /= np.linalg.norm(rows, axis=1, keepdims=True)
    near = np.zeros((len(rows), len(rows)), np.float32)
    np.put_along_axis(near, np.argsort(-rows @ rows.T, axis=1)[:, :NEIGHBOURS + 1], 1, axis=1)
    shared = near @ near.T
    weights = np.triu(shared / (2 * NEIGHBOURS + 2 - shared) * np.maximum(near, near.T), 1)
    random.seed(0)
    graph = igraph.Graph(len(rows), np.argwhere(weights).tolist())
    return list(graph.community_leiden("modularity", weights[weights > 0].tolist()).membership)


def draw_sheet(result: dict[str, Any], file: pathlib.Path) -> None:
    groups = [group for group in result["clusters"] if len(group["image_ids"]) > 1]
    sheet = Image.new("RGB", (COLUMNS * CELL, len(groups) * (TITLE + CELL)), "white")
    for row, group in enumerate(groups):
        top, ids = row * (TITLE + CELL), group["image_ids"]
        ImageDraw.Draw(sheet).text((2, top), f"{len(ids)} {group['description']}", "black",
                                   font_size=TITLE - 2)
        for column, path in enumerate(random.Random(1).sample(ids, min(COLUMNS, len(ids)))):
            with Image.open(path) as image:
                sheet.paste(ImageOps.fit(image.convert("RGB"), (CELL, CELL)),
                            (column * CELL, top + TITLE))
    file.parent.mkdir(parents=True, exist_ok=True)
    sheet.save(file)


def measure(args: argparse.Namespace, name: str) -> list[float]:
    """Prints and returns a score for each effort, and for the baseline."""
    classes = load(name)
    files = random.Random(1).sample(list(classes), len(classes))
    partitions = []
    with tempfile.TemporaryDirectory() as folder:
        for number, file in enumerate(files):
            pathlib.Path(folder, f"{number:06}{file.suffix}").write_bytes(file.read_bytes())
        for effort in args.effort:
            result = json.loads(subprocess.check_output(
                [args.program, "cluster", "--quiet", "--format=json", f"--effort={effort}", folder]))
            images = sorted(result["images"], key=lambda image: image["id"])
            partitions.append([image["cluster"] for image in images])
            if args.sheets:
                draw_sheet(result, args.sheets / f"{name}-{effort}.png")
        if args.baseline:
            partitions.append(leiden(args.program, folder))
    scores = [score([classes[file] for file in files], groups) for groups in partitions]
    cells = (f"{value:.2f} ({len(set(groups))})"
             for value, groups in zip(scores, partitions, strict=True))
    print(f"| {name} | {' | '.join(cells)} |", flush=True)
    return scores


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("sets", nargs="*", default=list(SUITES), metavar="SET",
                        help=f"a photo set, or one of the suites {', '.join(SUITES)}")
    parser.add_argument("--effort", nargs="+", default=["normal"], metavar="LEVEL")
    parser.add_argument("--baseline", action="store_true")
    parser.add_argument("--sheets", type=pathlib.Path, metavar="FOLDER")
    args = parser.parse_args()
    print(f"| score (groups) | {' | '.join(args.effort + ['Leiden'] * args.baseline)} |")
    for suite in args.sets:
        means = np.mean([measure(args, name) for name in SUITES.get(suite, [suite])], axis=0)
        if suite in SUITES:
            print(f"| mean, {suite} | {' | '.join(f'{mean:.3f}' for mean in means)} |")


if __name__ == "__main__":
    main()

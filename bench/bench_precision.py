#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What fast resizing, int8 and token merging each cost a model in quality, against float32.

    bench_precision.py PROGRAM STORE PHOTOS MODEL... [--kinds 72] [--photos 7] [--prompt "a photo of {}"]

PHOTOS has a folder for each kind, named in English. Each row adds one shortcut to the row above. It has the cosine with
the first row's embeddings, and the adjusted Rand index of `auto` (mean over seeded draws). For a model with a text
encoder, it also has the share of images whose nearest name is right, and the mean average precision of ranking the images
by each name. These need the test tool `embed_texts` beside PROGRAM. For SigLIP in int8, the last column is the index of
the default run, in which SigLIP only assists the default model.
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
from collections.abc import Iterator
from typing import Any

from measure import clean_environment, machine, run

SIGLIP = "siglip-base-patch16-224"
N_DRAWS = 20
KINDS_PER_DRAW = 24
SHARE_PER_DRAW = 0.75  # of the images, if there are too few kinds to draw from

Vectors = dict[str, list[float]]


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


def name_scores(images: Vectors, names: Vectors) -> tuple[float, float]:
    """The accuracy of the nearest name, and the mean average precision."""
    cosines = {path: {kind: cosine(image, name) for kind, name in names.items()} for path, image in images.items()}
    is_right = [max(row, key=row.__getitem__) == kind_of(path) for path, row in cosines.items()]
    precisions = []
    for kind in names:
        ranked = sorted(((row[kind], path) for path, row in cosines.items()), reverse=True)
        precisions.append(average_precision([kind_of(path) == kind for _, path in ranked]))
    return statistics.mean(is_right), statistics.mean(precisions)


class Trial:
    """One way of running a model."""

    def __init__(self, program: pathlib.Path, work: pathlib.Path, folder: pathlib.Path, precision: str, pixels: str) -> None:
        self.program, self.folder, self.precision = program, folder, precision
        self.flags = ["--models-dir", folder.parent, "--precision", precision, "--pixels", pixels,
                      "--cache-dir", work / "cache", "--quiet"]
        self.photos = work / "photos"
        self.kinds = sorted(self.photos.iterdir())

    def call(self, *command: Any) -> str:
        environment = clean_environment()
        del environment["ICA_NO_CACHE"]  # each photo is embedded once
        return str(run([self.program, *command, *self.flags], env=environment).stdout)

    def embeddings(self) -> Vectors:
        lines = self.call("embed", "-r", self.photos, "--model", self.folder.name).splitlines()
        return {row["path"]: row["embedding"] for row in map(json.loads, lines)}

    def names(self, prompt: str) -> Vectors:
        texts = [prompt.format(kind.name.replace("_", " ")) for kind in self.kinds]
        tool = self.program.with_name("embed_texts")
        lines = run([tool, self.folder.parent, self.folder.name, self.precision, *texts]).stdout.splitlines()
        return {kind.name: json.loads(line)["embedding"] for kind, line in zip(self.kinds, lines, strict=True)}

    def draw(self, numbers: random.Random) -> list[pathlib.Path]:
        if len(self.kinds) > KINDS_PER_DRAW:
            return numbers.sample(self.kinds, KINDS_PER_DRAW)
        images = sorted(self.photos.glob("*/*"))
        return numbers.sample(images, round(SHARE_PER_DRAW * len(images)))

    def grouping(self, *flags: str) -> float:
        scores = []
        for seed in range(N_DRAWS):
            found = self.call("cluster", *self.draw(random.Random(seed)), *flags, "-f", "json")
            scores.append(adjusted_rand_index(
                [(kind_of(image), i) for i, cluster in enumerate(json.loads(found)["clusters"]) for image in cluster["image_ids"]]))
        return statistics.mean(scores)


def choose_photos(arguments: argparse.Namespace, target: pathlib.Path) -> None:
    numbers = random.Random(1)
    kinds = [kind for kind in sorted(arguments.folder.iterdir()) if len(list(kind.iterdir())) >= arguments.photos]
    for kind in numbers.sample(kinds, min(arguments.kinds, len(kinds))):
        (target / kind.name).mkdir(parents=True)
        photos = sorted(kind.iterdir())
        for photo in numbers.sample(photos, arguments.photos or len(photos)):
            shutil.copy2(photo, target / kind.name)


def add_unmerged(program: pathlib.Path, folder: pathlib.Path, manifest: dict[str, Any], work: pathlib.Path) -> pathlib.Path:
    """Install the same checkpoint without its manifest, which is what asks for token merging."""
    checkpoint, store = work / folder.name, work / "unmerged"
    checkpoint.mkdir()
    for file in manifest["files"]:
        if "url" in file:
            (checkpoint / file["name"]).symlink_to(folder / file["name"])
    run([program, "models", "add", checkpoint, "--models-dir", store, "--cache-dir", work / "cache"])
    return store / folder.name


def compare(arguments: argparse.Namespace, model: str, work: pathlib.Path) -> Iterator[str]:
    folder = work / "store" / model  # so that nothing is written to the user's store
    folder.parent.mkdir(exist_ok=True)
    folder.symlink_to(arguments.store.resolve() / model)
    manifest = json.loads((folder / "manifest.json").read_text())
    steps = [("float32, exact pixels", folder, "f32", "exact"), ("fast resizing", folder, "f32", "fast")]
    if manifest.get("token_merging"):
        steps += [("int8", add_unmerged(arguments.program, folder, manifest, work), "int8", "fast"),
                  ("token merging", folder, "int8", "fast")]
    else:
        steps += [("int8", folder, "int8", "fast")]
    reference: Vectors = {}
    for title, variant, precision, pixels in steps:
        trial = Trial(arguments.program, work, variant, precision, pixels)
        images = trial.embeddings()
        reference = reference or images
        cosines = [cosine(image, reference[path]) for path, image in images.items()]
        figures = [trial.grouping("--model", model, "--describer", "none")]
        if "text" in manifest:
            figures += name_scores(images, trial.names(arguments.prompt))
        if model == SIGLIP and precision == "int8":
            figures.append(trial.grouping())
        yield (f"| `{model}` | {title} | {statistics.mean(cosines):.4f} | {min(cosines):.4f} | "
               + " | ".join(f"{figure:.3f}" for figure in figures) + " |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=pathlib.Path)
    parser.add_argument("store", type=pathlib.Path)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("models", nargs="+")
    parser.add_argument("--kinds", type=int, default=72)
    parser.add_argument("--photos", type=int, default=7, help="of each kind; 0 for all")
    parser.add_argument("--prompt", default="a photo of {}")
    arguments = parser.parse_args()
    print(machine())
    print("| model | with | mean cosine | lowest | ARI | nearest name | mAP | ARI of the default run |")
    with tempfile.TemporaryDirectory() as work:
        choose_photos(arguments, pathlib.Path(work) / "photos")
        for model in arguments.models:
            for row in compare(arguments, model, pathlib.Path(work)):
                print(row, flush=True)


if __name__ == "__main__":
    main()

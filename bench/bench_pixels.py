#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What decoding fewer pixels costs: groups photos by default and with --pixels exact, and compares.

usage: bench_pixels.py PROGRAM FOLDER [--as heic|jpeg] [--draws N]

The subfolders of FOLDER are the true groups. A name is right if it contains the subfolder's name. A single grouping jumps with any
change of the pixels, so the figures are means over random draws of subfolders, with the standard error of the difference.

With --as, the photos are first converted to camera files, and every third one gets three edited copies, on which near-duplicates are
counted. The JPEGs have 12 megapixels. The HEICs have an iPhone's soft thumbnail of 320 x 240, but a small main image: HEVC is slow to encode.
"""
import argparse
import collections
import concurrent.futures
import itertools
import json
import math
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Hashable, Iterable
from typing import Any

import pillow_heif
from make_photos import enlarge
from measure import find_images
from PIL import Image, ImageEnhance, ImageFilter, ImageOps

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tools/fixtures"))
from make_test_thumbnails import heic, with_thumbnail_of

SMALL_HEIC = (832, 624)
ONE_THREAD = {"preset": "ultrafast", "x265:pools": "none", "x265:frame-threads": "1"}
THUMBNAIL = 320
SOFTNESS = 0.55  # in pixels of the thumbnail: the blur that leaves about as much detail as real iPhones do
COPIED_EVERY = 3
EDITS: dict[str, Callable[[Image.Image], Image.Image]] = {
    "small": lambda image: image.reduce(2),
    "cropped": lambda image: ImageOps.crop(image, image.height // 30),
    "brighter": lambda image: ImageEnhance.Brightness(image).enhance(1.15),
}


def convert(kind: str, out: pathlib.Path, number: int, source: pathlib.Path) -> None:
    with Image.open(source) as file:
        image = ImageOps.fit(file.convert("RGB"), SMALL_HEIC if file.width > file.height else SMALL_HEIC[::-1])
    stem = out / "photos" / source.parent.name / f"{number:05}"
    stem.parent.mkdir(parents=True, exist_ok=True)
    if kind == "heic":
        pillow_heif.register_heif_opener()
        double = ImageOps.contain(image, (2 * THUMBNAIL, 2 * THUMBNAIL)).filter(ImageFilter.GaussianBlur(2 * SOFTNESS))
        sharp, soft = (heic(one, THUMBNAIL, enc_params=ONE_THREAD) for one in (image, double))
        stem.with_suffix(".heic").write_bytes(with_thumbnail_of(sharp, soft))
        plain = out / "plain" / source.parent.name  # without thumbnails, because `search` has no --pixels
        plain.mkdir(parents=True, exist_ok=True)
        (plain / f"{stem.name}.heic").write_bytes(sharp.replace(b"thmb", b"free", 1))
    else:
        enlarge(image, number).save(stem.with_suffix(".jpg"), quality=91)
    if number % COPIED_EVERY == 0:
        for name, edit in EDITS.items():
            edit(image).save(out / "copies" / f"{number:05}.{name}.jpg", quality=75)


def count_pairs(labels: Iterable[Hashable]) -> int:
    return sum(math.comb(n, 2) for n in collections.Counter(labels).values())


def adjusted_rand_index(a: list[Any], b: list[Any]) -> float:
    in_a, in_b = count_pairs(a), count_pairs(b)
    by_chance = in_a * in_b / max(1, math.comb(len(a), 2))
    room = (in_a + in_b) / 2 - by_chance
    return (count_pairs(zip(a, b, strict=True)) - by_chance) / room if room else 1.0


class Run:
    def __init__(self, program: str, folders: list[pathlib.Path], pixels: str, cache: pathlib.Path) -> None:
        command = [program, "cluster", "--recursive", "--quiet", "--format", "json", "--describer", "concepts", "--pixels", pixels]
        environment = {**os.environ, "XDG_CACHE_HOME": str(cache)}
        report = json.loads(subprocess.run([*command, *folders], stdout=subprocess.PIPE, env=environment, check=True).stdout)
        self.images = report["images"]
        self.names = {path: group["description"] or "" for group in report["clusters"] for path in group["image_ids"]}

    def grouping(self) -> float:
        return adjusted_rand_index([image["cluster"] for image in self.images],
                                   [pathlib.Path(image["id"]).parent for image in self.images])

    def naming(self) -> float:
        return statistics.mean(pathlib.Path(image["id"]).parent.name.replace("_", " ").lower() in self.names.get(image["id"], "").lower()
                               for image in self.images)

    def duplicates(self) -> tuple[int, int]:
        """Pairs found within one photo's copies, and between different photos."""
        members = [(image["duplicate_set"], pathlib.Path(image["id"]).name.split(".")[0])
                   for image in self.images if image.get("duplicate_set") is not None]
        right = count_pairs(members)
        return right, count_pairs(number for number, _ in members) - right


def search(program: str, photos: pathlib.Path, cache: pathlib.Path) -> float:
    """Mean average precision of the subfolders' names as queries. Search also matches paths, so it gets the files in one folder."""
    kinds = {path.name: path.parent.name for path in photos.glob("*/*")}
    flat = photos.with_suffix(".flat")
    flat.mkdir()
    for name, kind in kinds.items():
        os.link(photos / kind / name, flat / name)
    precisions = []
    for kind, size in collections.Counter(kinds.values()).items():
        found = subprocess.run([program, "search", "--quiet", "--format", "paths", "--limit", "1000", kind.replace("_", " "), flat],
                               stdout=subprocess.PIPE, text=True, check=False, env={**os.environ, "XDG_CACHE_HOME": str(cache)}).stdout
        ranks = [rank for rank, path in enumerate(found.splitlines(), 1) if kinds[pathlib.Path(path).name] == kind]
        precisions.append(sum(hits / rank for hits, rank in enumerate(ranks, 1)) / size)
    return statistics.mean(precisions)


def compare(program: str, photos: pathlib.Path, n_draws: int, work: pathlib.Path) -> None:
    def run(folders: list[pathlib.Path]) -> list[Run]:
        return [Run(program, folders, pixels, work / "cache") for pixels in ("fast", "exact")]

    print("| | default | exact | difference |\n| --- | --- | --- | --- |")
    if (work / "copies").exists():
        planted = len(os.listdir(work / "copies")) // len(EDITS) * math.comb(len(EDITS) + 1, 2)
        (fast, wrong_fast), (exact, wrong_exact) = (one.duplicates() for one in run([photos, work / "copies"]))
        print(f"| near-duplicate pairs found, of {planted} | {fast} | {exact} | {(fast - exact) / planted:+.3f} |")
        print(f"| other pairs | {wrong_fast} | {wrong_exact} | |")
    if (work / "plain").exists():
        small, whole = (search(program, folder, work / "cache") for folder in (photos, work / "plain"))
        print(f"| text search (mAP) | {small:.3f} | {whole:.3f} | {small - whole:+.3f} |")
    kinds, rng = sorted(path for path in photos.iterdir() if path.is_dir()), random.Random(1)
    draws = [run(rng.sample(kinds, rng.randint(3, min(12, len(kinds))))) for _ in range(n_draws)]
    for title, score in (("grouping (ARI)", Run.grouping), ("images named right", Run.naming)):
        by_default, by_exact = ([score(draw[i]) for draw in draws] for i in range(2))
        gaps = [a - b for a, b in zip(by_default, by_exact, strict=True)]
        print(f"| {title} | {statistics.mean(by_default):.3f} | {statistics.mean(by_exact):.3f} | "
              f"{statistics.mean(gaps):+.3f} ± {statistics.stdev(gaps) / math.sqrt(n_draws):.3f} |")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--as", dest="kind", choices=["heic", "jpeg"])
    parser.add_argument("--draws", type=int, default=100)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        work = pathlib.Path(name)
        if arguments.kind:
            (work / "copies").mkdir()
            with concurrent.futures.ProcessPoolExecutor() as pool:
                list(pool.map(convert, itertools.repeat(arguments.kind), itertools.repeat(work), itertools.count(),
                              map(pathlib.Path, find_images([arguments.folder]))))
        compare(arguments.program, work / "photos" if arguments.kind else arguments.folder, arguments.draws, work)


if __name__ == "__main__":
    main()

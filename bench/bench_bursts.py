#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How many bursts are found whole, how many are false, and how often the sharpest frame is suggested.

usage: bench_bursts.py make PHOTOS... --out FOLDER [--half tune|test] [--bursts N] [--seed N]
       bench_bursts.py score PROGRAM FOLDER [--store FOLDER] [--verbose]

`make` needs Pillow. PHOTOS are folders with a subfolder per kind of subject.
The kinds are split into two halves by their names, so that no subject of `tune` is in `test`.

A burst has 2 to 6 frames of one photo, 0 to 3 s apart, each shifted by up to 6 %, zoomed by up to 4 %, rotated by up to
2 degrees, with noise and a slightly different exposure. All frames but one are blurred, slightly or strongly; one burst
in three has a badly exposed frame, and in one of four a part of the scene moves. Other photos of the same kind are taken
1 to 6 s before and after it. There are also series that must stay apart: different items on one backdrop, receipts on
one table, and time-lapses. A file is called SERIES~FRAME.jpg; the sharpest frame ends in `~sharpest.jpg`.
"""
import argparse
import collections
import datetime
import json
import math
import os
import random
import subprocess
import tempfile
import zlib

import bench_duplicates
from measure import find_images

try:
    from PIL import Image, ImageChops, ImageDraw, ImageEnhance, ImageFilter
except ImportError:
    pass  # scoring needs none

SIDE = 640  # the longer one of a frame
MARGIN = 1.2  # a scene is so much larger than a frame


def photos_by_kind(sources: list[str], half: str) -> list[list[str]]:
    paths = find_images(sources)
    kinds = collections.defaultdict(list)
    for path in sorted(paths):
        kinds[os.path.basename(os.path.dirname(path))].append(path)
    return [found for kind, found in sorted(kinds.items())
            if len(found) >= 3 and zlib.crc32(kind.encode()) % 2 == (half == "test")]


def scene_of(path: str) -> Image.Image:
    photo = Image.open(path).convert("RGB")
    scale = MARGIN * SIDE / max(photo.size)
    return photo.resize((round(photo.width * scale), round(photo.height * scale)), Image.Resampling.LANCZOS)


def handheld(rng: random.Random, scene: Image.Image, shake: float = 1) -> Image.Image:
    """One frame of the scene; `shake` 0 is a tripod."""
    width, height = round(scene.width / MARGIN), round(scene.height / MARGIN)
    angle = math.radians(shake * rng.uniform(-2, 2))
    zoom = 1 + shake * rng.uniform(-0.04, 0.04)
    cos, sin = zoom * math.cos(angle), zoom * math.sin(angle)
    x = scene.width / 2 + shake * rng.uniform(-0.06, 0.06) * width
    y = scene.height / 2 + shake * rng.uniform(-0.06, 0.06) * height
    matrix = (cos, -sin, x - (cos * width - sin * height) / 2, sin, cos, y - (sin * width + cos * height) / 2)
    frame = scene.transform((width, height), Image.Transform.AFFINE, matrix, Image.Resampling.BICUBIC)
    return ImageEnhance.Brightness(frame).enhance(rng.uniform(0.92, 1.08))


def blurred(rng: random.Random, frame: Image.Image) -> Image.Image:
    """Out of focus or shaken; slightly in two cases of three."""
    radius = rng.uniform(0.8, 1.6) if rng.random() < 2 / 3 else rng.uniform(3, 8)
    streak = rng.choice([(1.7 * radius, 0.0), (0.0, 1.7 * radius)])
    return frame.filter(ImageFilter.GaussianBlur(radius) if rng.random() < 0.5 else ImageFilter.BoxBlur(streak))


def with_moved_part(scene: Image.Image, centre: tuple[float, float], step: int) -> Image.Image:
    """An ellipse of two fifths of each side has moved on by 2.5 % of the width for each step."""
    x, y = centre[0] * scene.width, centre[1] * scene.height
    mask = Image.new("L", scene.size)
    ImageDraw.Draw(mask).ellipse((x - scene.width / 5, y - scene.height / 5, x + scene.width / 5, y + scene.height / 5), 255)
    return Image.composite(ImageChops.offset(scene, round(0.025 * step * scene.width), 0), scene,
                           mask.filter(ImageFilter.BoxBlur(6)))


class Camera:
    """Saves frames with sensor noise and the time of its clock."""

    def __init__(self, folder: str, rng: random.Random) -> None:
        self.folder, self.rng = folder, rng
        self.clock = datetime.datetime(2025, 1, 1, 9, tzinfo=datetime.UTC)
        self.count = 0

    def shoot(self, frame: Image.Image, series: str, after_s: int, mark: str = "") -> None:
        self.clock += datetime.timedelta(seconds=after_s)
        self.count += 1
        amplitude = self.rng.randint(2, 8)
        noise = Image.frombytes("L", frame.size, self.rng.randbytes(frame.width * frame.height))
        noise = noise.point([value * (2 * amplitude + 1) // 256 for value in range(256)]).convert("RGB")
        exif = Image.Exif()
        exif[0x010F], exif[0x0110] = "Canon", "Canon EOS 80D"
        exif.get_ifd(0x8769)[0x9003] = self.clock.strftime("%Y:%m:%d %H:%M:%S")
        ImageChops.add(frame, noise, offset=-amplitude).save(
            os.path.join(self.folder, f"{series}~{self.count:05}{mark}.jpg"), quality=90, exif=exif)


def shoot_burst(camera: Camera, name: str, photos: list[str]) -> None:
    rng = camera.rng
    before, subject, after = rng.sample(photos, 3)
    scene = scene_of(subject)
    size = round(scene.width / MARGIN), round(scene.height / MARGIN)
    count = rng.randint(2, 6)
    sharpest, other = rng.sample(range(count), 2)
    badly_exposed = other if rng.random() < 1 / 3 else None
    centre = (rng.uniform(0.35, 0.65), rng.uniform(0.35, 0.65)) if rng.random() < 1 / 4 else None
    camera.shoot(handheld(rng, scene_of(before)).resize(size), f"before{name}", 3600)
    for i in range(count):
        frame = handheld(rng, with_moved_part(scene, centre, i) if centre else scene)
        frame = frame if i == sharpest else blurred(rng, frame)
        if i == badly_exposed:
            frame = ImageEnhance.Brightness(frame).enhance(rng.choice([0.35, 0.5, 1.6, 2]))
        camera.shoot(frame, f"burst{name}", rng.randint(0, 3) if i else rng.randint(1, 6), "~sharpest" * (i == sharpest))
    camera.shoot(handheld(rng, scene_of(after)).resize(size), f"after{name}", rng.randint(1, 6))


def shoot_items(camera: Camera, name: str, items: list[Image.Image], backdrop: Image.Image, share: float) -> None:
    """Each item in the middle of the backdrop, of whose shorter side it takes `share`."""
    for i, item in enumerate(items):
        scene = backdrop.copy()
        scale = share * min(scene.size) / max(item.size)
        placed = item.resize((round(item.width * scale), round(item.height * scale)), Image.Resampling.LANCZOS)
        scene.paste(placed, ((scene.width - placed.width) // 2, (scene.height - placed.height) // 2))
        camera.shoot(handheld(camera.rng, scene, 0.2), f"{name}-{i}", camera.rng.randint(3, 8) if i else 3600)


def make(arguments: argparse.Namespace) -> None:
    rng = random.Random(f"{arguments.half}{arguments.seed}")
    kinds = photos_by_kind(arguments.photos, arguments.half)
    os.makedirs(arguments.out)
    camera = Camera(arguments.out, rng)
    for n in range(arguments.bursts):
        shoot_burst(camera, str(n), rng.choice(kinds))
    for n in range(arguments.bursts // 8):
        backdrop = scene_of(rng.choice(rng.choice(kinds))) if n % 2 else Image.new("RGB", (768, 576), (235, 235, 232))
        photos = rng.choice(kinds)
        shoot_items(camera, f"product{n}", [scene_of(path) for path in rng.sample(photos, min(5, len(photos)))], backdrop, 0.5)
    for n in range(arguments.bursts // 25):
        table = Image.new("RGB", (768, 768), (120, 90, 60))
        shoot_items(camera, f"receipt{n}", [bench_duplicates.receipt(rng) for _ in range(6)], table, 0.75)
    for n in range(arguments.bursts // 50):
        scene, interval = scene_of(rng.choice(rng.choice(kinds))), rng.randint(3, 8)
        for i in range(15):
            camera.shoot(handheld(rng, scene, 0), f"lapse{n}-{i}", interval if i else 3600)
    print(f"{camera.count} files in {arguments.out}")


def find_bursts(program: str, folder: str, store: str) -> list[dict[str, list[str] | str]]:
    command = [program, "collections", "--collections", store, "--quiet"]
    if not os.path.exists(os.path.join(store, "collections.db")):
        subprocess.run([*command, "add", folder, "--describer", "none"], check=True, stdout=subprocess.DEVNULL)
    return list(json.loads(subprocess.check_output([*command, "bursts", folder, "--format", "json"]))["bursts"])


def score(arguments: argparse.Namespace) -> None:
    with tempfile.TemporaryDirectory() as store:
        found = find_bursts(arguments.program, arguments.folder, arguments.store or store)
    series = collections.defaultdict(set)
    for name in os.listdir(arguments.folder):
        series[name.split("~")[0]].add(name)
    missed = {name for name in series if name.startswith("burst")}
    n_bursts, n_sharpest, false = len(missed), 0, []
    for burst in found:
        names = sorted({image.split("~")[0] for image in burst["images"]})
        if len(names) > 1:
            false.append(names)
        elif set(burst["images"]) == series[names[0]]:
            missed.remove(names[0])
            n_sharpest += "~sharpest" in burst["best"]
    n_whole = n_bursts - len(missed)
    print(f"{n_whole} of {n_bursts} bursts found whole; the sharpest frame suggested in {n_sharpest} of these")
    print(f"{len(false)} of {len(found)} reported bursts mix different photos; {len(series) - n_bursts} photos are in no burst")
    if arguments.verbose:
        print("missed:", *sorted(missed), "\nfalse:", *false)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(required=True)
    maker = commands.add_parser("make")
    maker.add_argument("photos", nargs="+")
    maker.add_argument("--out", required=True)
    maker.add_argument("--half", choices=("tune", "test"), default="test")
    maker.add_argument("--bursts", type=int, default=100)
    maker.add_argument("--seed", type=int, default=1)
    maker.set_defaults(run=make)
    scorer = commands.add_parser("score")
    scorer.add_argument("program")
    scorer.add_argument("folder")
    scorer.add_argument("--store", help="keep the collection there, and reuse it")
    scorer.add_argument("--verbose", action="store_true")
    scorer.set_defaults(run=score)
    arguments = parser.parse_args()
    arguments.run(arguments)


if __name__ == "__main__":
    main()

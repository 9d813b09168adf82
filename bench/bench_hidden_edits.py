#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How many edits of hidden photos an update hides, and how many other photos it hides with them.

usage: bench_hidden_edits.py PROGRAM FOLDER... [--hidden N] [--others N] [--verbose]

Needs Pillow. Of each FOLDER, it puts some photos into a collection and hides them. Then it adds simulated edits of
those under new names, and further photos of the FOLDER, which have the same subjects. No file has a capture time.
"""
import argparse
import collections
import json
import pathlib
import random
import tempfile
import time
from collections.abc import Callable
from typing import Any

from bench_collections import Client, serve
from measure import find_images
from PIL import Image, ImageDraw, ImageEnhance, ImageOps

Edit = Callable[[Image.Image, random.Random], Image.Image]
OTHER = "other photos"
POLL_S = 0.2


def crop(photo: Image.Image, rng: random.Random, least: float, most: float) -> Image.Image:
    """Keep a share of each side, at a random place."""
    width, height = (round(side * rng.uniform(least, most)) for side in photo.size)
    left, top = rng.randint(0, photo.width - width), rng.randint(0, photo.height - height)
    return photo.crop((left, top, left + width, top + height))


def brighten(photo: Image.Image, rng: random.Random) -> Image.Image:
    return ImageEnhance.Brightness(photo).enhance(rng.uniform(1.15, 1.5))


def straighten(photo: Image.Image, rng: random.Random) -> Image.Image:
    tilted = photo.rotate(rng.choice((-1, 1)) * rng.uniform(1, 5), Image.Resampling.BICUBIC)
    return ImageOps.crop(tilted, max(photo.size) // 18)


def paint(photo: Image.Image, rng: random.Random) -> Image.Image:
    painted = photo.copy()
    left, top = rng.uniform(0, 0.7) * photo.width, rng.uniform(0, 0.7) * photo.height
    ImageDraw.Draw(painted).ellipse((left, top, left + 0.3 * photo.width, top + 0.3 * photo.height), fill="gold")
    return painted


EDITS: dict[str, Edit] = {
    "halved": lambda photo, _: photo.reduce(2),
    "brighter, cropped to 70-95 %": lambda photo, rng: crop(brighten(photo, rng), rng, 0.7, 0.95),
    "cropped to 40-70 %": lambda photo, rng: crop(photo, rng, 0.4, 0.7),
    "straightened": straighten,
    "black and white": lambda photo, _: ImageOps.autocontrast(photo.convert("L")),
    "turned": lambda photo, _: photo.transpose(Image.Transpose.ROTATE_90),
    "painted on": paint,
}


def post(client: Client, path: str, **body: Any) -> Any:
    """Send a change, and wait for its jobs."""
    answer, _ = client.ask("POST", path, json.dumps(body).encode(), Content_Type="application/json", If_Match="*")
    while any(job["state"] in ("waiting", "running") for job in client.ask("GET", "/v1/jobs")[0]["jobs"]):
        time.sleep(POLL_S)
    return answer


def measure(arguments: argparse.Namespace, source: str, work: pathlib.Path) -> None:
    rng = random.Random(1)
    paths = find_images([source])
    rng.shuffle(paths)
    photos = [Image.open(path).convert("RGB") for path in paths[:arguments.hidden + arguments.others]]
    folder = work / "photos"

    def save(kind: str, number: int, photo: Image.Image) -> None:
        (folder / kind).mkdir(parents=True, exist_ok=True)
        photo.save(folder / kind / f"{number}.jpg", quality=85)

    for number, photo in enumerate(photos[:arguments.hidden]):
        save("hidden", number, photo)
    with serve(arguments.program, str(work / "store")) as server:
        client = Client(server)
        collection = "/v1/collections/" + post(client, "/v1/collections", name="Photos", folder=str(folder))["id"]
        listing = f"{collection}/images?hidden=true&limit=10000"
        post(client, f"{collection}/decisions", kind="hide", images=[one["id"] for one in client.ask("GET", listing)[0]["images"]])
        for number, photo in enumerate(photos):
            if number >= arguments.hidden:
                save(OTHER, number, photo)
                continue
            for kind, edit in EDITS.items():
                save(kind, number, edit(photo, rng))
        before_s = client.processor_s()
        post(client, f"{collection}/update")
        print(f"{source}: the update took {client.processor_s() - before_s:.1f} s of the server's processor time")
        are_hidden = collections.defaultdict(list)
        for image in client.ask("GET", listing)[0]["images"]:
            name = pathlib.PurePath(image["name"])
            are_hidden[name.parent.name].append(image["hidden"])
            if arguments.verbose and image["hidden"] and name.parent.name == OTHER:
                print(f"  hidden: {paths[int(name.stem)]}")
    for kind in (*EDITS, OTHER):
        print(f"  {kind:30} {sum(are_hidden[kind]):4} of {len(are_hidden[kind])} hidden", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("folders", nargs="+")
    parser.add_argument("--hidden", type=int, default=50)
    parser.add_argument("--others", type=int, default=300)
    parser.add_argument("--verbose", action="store_true", help="name the other photos that are hidden")
    arguments = parser.parse_args()
    for source in arguments.folders:
        with tempfile.TemporaryDirectory() as work:
            measure(arguments, source, pathlib.Path(work))


if __name__ == "__main__":
    main()

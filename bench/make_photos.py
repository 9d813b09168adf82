# SPDX-License-Identifier: Apache-2.0
"""Photos to measure with, made of a few: the same ones each time.

usage: make_photos.py web|large COUNT OUT_FOLDER PHOTO_OR_FOLDER...

web: at most 600 pixels a side, as pages show them. large: 12 million pixels as a camera writes them, enlarged and with noise,
without which they would be decoded too fast.
Once all photos were used, further ones are parts of them, half of them mirrored.
"""
import pathlib
import random
import sys

import numpy
from measure import find_images
from PIL import Image, ImageOps

WEB = (600, 600)
LARGE = (4000, 3000)
NOISE = 10


def part(image: Image.Image, rng: random.Random) -> Image.Image:
    width, height = (round(side * rng.uniform(.6, .9)) for side in image.size)
    left, top = rng.randint(0, image.width - width), rng.randint(0, image.height - height)
    cut = image.crop((left, top, left + width, top + height))
    return ImageOps.mirror(cut) if rng.random() < .5 else cut


def enlarge(image: Image.Image, seed: int) -> Image.Image:
    pixels = numpy.asarray(image.resize(LARGE if image.width > image.height else LARGE[::-1]), numpy.int16)
    noise = numpy.random.default_rng(seed).integers(-NOISE, NOISE, pixels.shape, numpy.int16, endpoint=True)
    return Image.fromarray(numpy.clip(pixels + noise, 0, 255).astype(numpy.uint8))


def main() -> None:
    kind, count, out = sys.argv[1], int(sys.argv[2]), pathlib.Path(sys.argv[3])
    sources = find_images(sys.argv[4:])
    random.Random(1).shuffle(sources)
    for i in range(count):
        with Image.open(sources[i % len(sources)]) as file:
            image = file.convert("RGB")
        if i >= len(sources):
            image = part(image, random.Random(i))
        if kind == "web":
            image.thumbnail(WEB)
        else:
            image = enlarge(image, i)
        image.save(out / f"{i:05}.jpg", quality=88 if kind == "web" else 91)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How often near-duplicates are the same picture, and how many of the same pictures are found.

usage: bench_duplicates.py make PHOTOS... --out FOLDER [--photos N] [--documents N] [--kinds KIND,...]
                           [--copies N] [--seed N]
       bench_duplicates.py score PROGRAM FOLDER [--verbose] [-- OPTION...]

`make` needs Pillow. It takes photos from the folders PHOTOS and renders documents: receipts, letters, forms,
chats and memes of one template, and bursts (one scene in which something moves). Of one in N it makes copies: half
as large, as a messenger sends them, saved at low quality, cut, brighter, darker, mirrored. A file's name says
which picture it shows: PICTURE~COPY.jpg.

`score` groups the folder with the program and counts pairs. Two files of one set of near-duplicates that show
the same picture are a right pair. "lost" is how many different pictures would go if one file of each set stayed.
"""
import argparse
import collections
import io
import itertools
import json
import os
import random
import subprocess
from collections.abc import Callable, Iterator

try:
    from PIL import Image, ImageDraw, ImageEnhance, ImageFont, ImageOps
except ImportError:
    pass  # scoring needs none

SYLLABLES = ("ka", "lo", "mi", "ra", "te", "su", "no", "ve", "di", "pa", "gu", "lin", "sor", "bet", "man", "tra", "pel", "do", "ci", "fa")
PAPER, INK = (250, 250, 250), (25, 25, 30)


def word(rng: random.Random) -> str:
    return "".join(rng.choices(SYLLABLES, k=rng.randint(1, 4)))


def words(rng: random.Random, n: int) -> str:
    return " ".join(word(rng) for _ in range(n))


def write(draw: ImageDraw.ImageDraw, x: float, y: float, text: str, size: int,
          colour: tuple[int, int, int] = INK, anchor: str = "la") -> None:
    draw.text((x, y), text, fill=colour, font=ImageFont.load_default(size), anchor=anchor)


def receipt(rng: random.Random) -> Image.Image:
    """One of four shops; as many lines as the others of that shop have, more often than not."""
    shop = rng.randrange(4)
    lines = rng.choice([10 + shop, 10 + shop, 12, 16])
    page = Image.new("RGB", (640, 330 + 42 * lines), PAPER)
    draw = ImageDraw.Draw(page)
    write(draw, 320, 40, ["SUPERMARKET", "MINI MART", "CAFE CENTRAL", "HARDWARE"][shop], 46, anchor="ma")
    write(draw, 320, 110, f"{rng.randint(1, 28):02}/{rng.randint(1, 12):02}/2024  No. {rng.randint(1000, 9999)}",
          24, anchor="ma")
    total = 0
    for i in range(lines):
        cents = rng.randint(50, 5000)
        total += cents
        write(draw, 40, 170 + 42 * i, word(rng).upper(), 27)
        write(draw, 600, 170 + 42 * i, f"{cents / 100:.2f}", 27, anchor="ra")
    write(draw, 40, 200 + 42 * lines, "TOTAL", 38)
    write(draw, 600, 200 + 42 * lines, f"{total / 100:.2f}", 38, anchor="ra")
    return page


def scanned_receipt(rng: random.Random) -> Image.Image:
    """A little askew, on a grey ground, as scanners give them."""
    page = receipt(rng).rotate(rng.uniform(-1, 1), expand=True, fillcolor=(225, 225, 222),
                               resample=Image.Resampling.BICUBIC)
    return ImageOps.expand(page, rng.randint(0, 25), (225, 225, 222))


def letter(rng: random.Random) -> Image.Image:
    page = Image.new("RGB", (1240, 1754), "white")
    draw = ImageDraw.Draw(page)
    write(draw, 100, 80, "Example & Sons Ltd", 44)
    draw.line((100, 145, 1140, 145), INK, 3)
    for i in range(rng.choice([30, 38, 42])):
        write(draw, 100, 300 + 32 * i, words(rng, 14)[:84], 24)
    return page


def form(rng: random.Random) -> Image.Image:
    """The same form, filled in by different people."""
    page = Image.new("RGB", (1000, 1400), "white")
    draw = ImageDraw.Draw(page)
    write(draw, 60, 50, "Application for a permit", 42)
    for i, label in enumerate(("Name", "First name", "Street", "Town", "Born", "Telephone", "Mail", "Purpose",
                               "From", "Until", "Place", "Date")):
        write(draw, 60, 150 + 95 * i, label, 22)
        draw.rectangle((300, 140 + 95 * i, 940, 200 + 95 * i), outline=INK, width=2)
        write(draw, 315, 152 + 95 * i, words(rng, rng.randint(1, 3)).title()[:34], 32, (20, 40, 140))
    return page


def chat(rng: random.Random) -> Image.Image:
    page = Image.new("RGB", (720, 1480), (236, 229, 221))
    draw = ImageDraw.Draw(page)
    draw.rectangle((0, 0, 720, 110), (7, 94, 84))
    write(draw, 100, 35, "Family", 36, (255, 255, 255))
    y = 140
    while y < 1380:
        lines = [words(rng, 6)[:32] for _ in range(rng.randint(1, 3))]
        width = max(int(ImageFont.load_default(28).getlength(line)) for line in lines) + 40
        mine = rng.random() < 0.5
        left = 700 - width if mine else 20
        draw.rounded_rectangle((left, y, left + width, y + 36 * len(lines) + 24), 14,
                               (220, 248, 198) if mine else (255, 255, 255))
        for i, line in enumerate(lines):
            write(draw, left + 20, y + 12 + 36 * i, line, 28)
        y += 36 * len(lines) + 40
    return page


def meme(rng: random.Random, photo: Image.Image) -> Image.Image:
    page = ImageOps.fit(photo, (640, 480))
    draw = ImageDraw.Draw(page)
    for y in (20, 400):
        draw.text((320, y), words(rng, 3).upper()[:22], fill="white", font=ImageFont.load_default(46), anchor="ma",
                  stroke_width=3, stroke_fill="black")
    return page


def burst(rng: random.Random, scene: Image.Image, thing: Image.Image) -> Image.Image:
    """The camera moves by up to a hundredth, the thing in front by a tenth or so."""
    page = ImageOps.fit(scene, (800, 600)).crop(tuple(
        side + rng.randint(-8, 8) for side in (8, 8, 792, 592)))
    mask = Image.new("L", (200, 260), 0)
    ImageDraw.Draw(mask).ellipse((0, 0, 199, 259), fill=255)
    page.paste(ImageOps.fit(thing, (200, 260)), (rng.randint(200, 400), rng.randint(150, 250)), mask)
    return page


def saved(picture: Image.Image, quality: int) -> bytes:
    file = io.BytesIO()
    picture.convert("RGB").save(file, "JPEG", quality=quality)
    return file.getvalue()


def cut(picture: Image.Image, share: float, rng: random.Random) -> Image.Image:
    """Up to `share` of the width and of the height go, anywhere."""
    width, height = picture.size
    x, y = share * width * rng.uniform(0.5, 1), share * height * rng.uniform(0.5, 1)
    left, top = x * rng.random(), y * rng.random()
    return picture.crop((round(left), round(top), round(width - x + left), round(height - y + top)))


def scaled(picture: Image.Image, factor: float) -> Image.Image:
    return picture.resize((max(1, round(picture.width * factor)), max(1, round(picture.height * factor))),
                          Image.Resampling.LANCZOS)


COPIES: dict[str, Callable[[Image.Image, random.Random], bytes]] = {
    "half": lambda p, rng: saved(scaled(p, 0.5), 88),
    "300px": lambda p, rng: saved(scaled(p, 300 / max(p.size)), 88),
    "messenger": lambda p, rng: saved(scaled(p, min(0.8, 1600 / max(p.size))), 70),
    "quality": lambda p, rng: saved(p, 35),
    "cut": lambda p, rng: saved(cut(p, 0.05, rng), 90),
    "brighter": lambda p, rng: saved(ImageEnhance.Brightness(p).enhance(1.2), 90),
    "darker": lambda p, rng: saved(ImageEnhance.Brightness(p).enhance(0.8), 90),
    "mirrored": lambda p, rng: saved(ImageOps.mirror(p), 90),
}

DOCUMENTS: dict[str, Callable[[random.Random], Image.Image]] = {
    "receipt": receipt, "scan": scanned_receipt, "letter": letter, "form": form, "chat": chat}


def photos_below(folders: list[str]) -> list[str]:
    return sorted(os.path.join(root, name) for folder in folders for root, _, names in os.walk(folder)
                  for name in names if name.lower().endswith((".jpg", ".png")))


def pictures(options: argparse.Namespace, rng: random.Random) -> Iterator[tuple[str, Image.Image]]:
    """Name and picture of all that are different."""
    paths = photos_below(options.folders)
    chosen = rng.sample(paths, min(options.photos, len(paths)))
    for path in chosen:
        yield "-".join(path.rsplit(".", 1)[0].split(os.sep)[-2:]), Image.open(path).convert("RGB")
    for kind, render in DOCUMENTS.items():
        for i in range(options.documents if kind in options.kinds else 0):
            yield f"{kind}-{i}", render(rng)
    for i in range(options.documents if "meme" in options.kinds else 0):
        template, thing = (Image.open(chosen[i // 8 * 2 + k]).convert("RGB") for k in (0, 1))
        yield f"meme-{i}", meme(rng, template)
        yield f"burst-{i}", burst(rng, template, thing)


def make(options: argparse.Namespace) -> None:
    """Those pictures that get copies get half of the kinds."""
    rng = random.Random(options.seed)
    os.makedirs(options.out)
    for i, (name, picture) in enumerate(pictures(options, rng)):
        files = {"": saved(picture, 92)}
        if options.copies and i % options.copies == 0:
            files |= {f"~{kind}": COPIES[kind](picture, rng) for kind in rng.sample(sorted(COPIES), 4)}
        for copy, content in files.items():
            with open(os.path.join(options.out, f"{name}{copy}.jpg"), "wb") as file:
                file.write(content)


def shown(path: str) -> tuple[str, str]:
    """The picture that a file shows, and what kind of copy it is."""
    picture, _, copy = os.path.basename(path).rsplit(".", 1)[0].partition("~")
    return picture, copy


def kind_of(picture: str) -> str:
    kind = picture.rsplit("-", 1)[0]
    return kind if kind in DOCUMENTS or kind in ("meme", "burst") else "photo"


def score(options: argparse.Namespace) -> None:
    command = [options.program, "cluster", "--quiet", "--format", "json", *options.options, options.folder]
    answer = json.loads(subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout)
    numbers = {image["id"]: image["duplicate_set"] for image in answer["images"]}
    right, wrong = collections.Counter[str](), collections.Counter[str]()
    lost, different = collections.Counter[str](), collections.Counter[str]()
    for ids in answer["near_duplicates"]:
        for a, b in itertools.combinations(ids, 2):
            same = shown(a)[0] == shown(b)[0]
            (right if same else wrong)[kind_of(shown(a)[0])] += 1
        there = {shown(path)[0] for path in ids}
        lost[kind_of(min(there))] += len(there) - 1
        if options.verbose and len(there) > 1:
            print("different:", *sorted(ids)[:6], f"({len(ids)})")
    found, copies = collections.Counter[str](), collections.Counter[str]()
    for path, number in numbers.items():
        picture, copy = shown(path)
        different[kind_of(picture)] += not copy
        if copy:
            original = numbers[os.path.join(os.path.dirname(path), picture + ".jpg")]
            is_found = number is not None and number == original
            for key in ("all", copy, kind_of(picture)):
                copies[key] += 1
                found[key] += is_found
            if options.verbose and not is_found:
                print("missed:", path)
    print(f"precision {sum(right.values()) / max(1, sum(right.values()) + sum(wrong.values())):.4f} of "
          f"{sum(right.values()) + sum(wrong.values())} pairs, recall {found['all'] / max(1, copies['all']):.4f} of "
          f"{copies['all']} copies")
    print("lost:", ", ".join(f"{kind} {lost[kind]} of {n}" for kind, n in different.items()))
    print("found:", ", ".join(f"{key} {found[key]} of {n}" for key, n in sorted(copies.items())))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(required=True)
    making = commands.add_parser("make")
    making.add_argument("folders", nargs="+")
    making.add_argument("--out", required=True)
    making.add_argument("--photos", type=int, default=400)
    making.add_argument("--documents", type=int, default=80)
    making.add_argument("--kinds", type=lambda text: text.split(","), default=[*DOCUMENTS, "meme"],
                        help="of documents; bursts come with memes")
    making.add_argument("--copies", type=int, default=4, help="one picture in so many has copies; 0: none")
    making.add_argument("--seed", type=int, default=1)
    making.set_defaults(run=make)
    scoring = commands.add_parser("score")
    scoring.add_argument("program")
    scoring.add_argument("folder")
    scoring.add_argument("--verbose", action="store_true")
    scoring.add_argument("options", nargs="*", help="of the program, after --")
    scoring.set_defaults(run=score)
    options = parser.parse_args()
    options.run(options)


if __name__ == "__main__":
    main()

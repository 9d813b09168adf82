#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How often the title of an event names its occasion, and how often it names one that is not there.

usage: bench_titles.py PROGRAM [--describer NAME] [--free] [--verbose]

It uses the photo sets `concepts` and `everyday`. Each event is an afternoon of 12 photos:
six of an occasion and six of people and food, or twelve of people, food and everyday things. The thresholds were chosen
with --free; without it, the photos of the occasions are the other ones. needs: pillow
"""
import argparse
import collections
import datetime
import json
import pathlib
import random
import subprocess
import tempfile

import photo_sets
from PIL import ExifTags, Image

OCCASIONS = {"wedding": "Wedding", "concert": "Concert", "parade": "Parade", "hiker": "Hiking", "skier": "Skiing",
             "snowboarder": "Snowboarding", "surfer": "Surfing", "diver": "Diving", "rock climber": "Climbing",
             "kayak": "Kayaking", "cyclist": "Cycling", "soccer game": "Football", "beach": "Beach",
             "amusement park ride": "Amusement park"}
COMPANY = ("portrait", "group of people", "couple", "child", "people eating", "plate of food", "drink")
EVERYDAY = (*COMPANY, "dog", "cat", "garden", "city street", "kitchen", "cake", "building", "forest", "night", "crowd")
HALF = 6
N_EVERYDAY = 30


def draw_events(is_free: bool) -> list[tuple[str, list[str]]]:
    """The occasion of each event, or "", and its photos."""
    photos = collections.defaultdict(list)
    for photo in photo_sets.load("concepts", "everyday"):
        if photo.is_free == is_free or (not is_free and photo.labels[0] in EVERYDAY):
            photos[photo.labels[0]].append(str(photo.file))
    draw = random.Random(int(is_free))

    def some(kinds: tuple[str, ...], n: int) -> list[str]:
        return draw.sample([photo for kind in kinds for photo in photos[kind]], n)

    events = [(title, photos[kind][first:first + HALF] + some(COMPANY, HALF)) for kind, title in OCCASIONS.items()
              for first in range(0, len(photos[kind]) - HALF // 2, HALF)]
    return events + [("", some(EVERYDAY, 2 * HALF)) for _ in range(N_EVERYDAY)]


def write_roll(events: list[tuple[str, list[str]]], folder: pathlib.Path) -> None:
    for number, (_, photos) in enumerate(events):
        start = datetime.datetime(1990 + number // 4, 3 + number % 4 * 2, 10, 14)
        for index, photo in enumerate(photos):
            exif = Image.Exif()
            exif[ExifTags.Base.Model] = "Camera"
            taken = start + datetime.timedelta(minutes=index * 7 % len(photos) * 5)
            exif[ExifTags.IFD.Exif] = {ExifTags.Base.DateTimeOriginal: taken.strftime("%Y:%m:%d %H:%M:%S")}
            Image.open(photo).convert("RGB").save(folder / f"{number}-{index}.jpg", quality=95, exif=exif)


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("program")
    parser.add_argument("--describer", default="concepts")
    parser.add_argument("--free", action="store_true")
    parser.add_argument("--verbose", action="store_true")
    arguments = parser.parse_args()
    events = draw_events(arguments.free)
    with tempfile.TemporaryDirectory() as folder:
        write_roll(events, pathlib.Path(folder))
        result = json.loads(subprocess.check_output([arguments.program, "cluster", folder, "--strategy", "events",
                                                     "--describer", arguments.describer, "--format", "json", "--quiet"]))
    counts: collections.Counter[tuple[bool, str]] = collections.Counter()
    for group in result["clusters"]:
        occasion = events[int(pathlib.Path(group["medoid"]).name.split("-")[0])][0]
        lead = group["description"].rpartition(", ")[0]
        counts[bool(occasion), "date only" if not lead else "right" if lead == occasion else "other"] += 1
        if arguments.verbose:
            print(f"{occasion or '-':16}{group['description']}")
    for (has_occasion, outcome), count in sorted(counts.items(), reverse=True):
        print(f"{'with' if has_occasion else 'without'} an occasion: {count} {outcome}")


if __name__ == "__main__":
    main()

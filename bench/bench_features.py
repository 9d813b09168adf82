#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Time the features on a small and on a large folder, to find what grows faster than the job needs.

usage: bench_features.py PROGRAM SMALL LARGE

Each folder has a subfolder per class. Both are embedded first, so the times are those of the features alone.
The routes are those that the page calls for a collection; a route's first call computes what later ones reuse.
needs: numpy matplotlib, and SigLIP
"""
import argparse
import contextlib
import importlib
import os
import pathlib
import shlex
import sys
import tempfile
import time
from collections.abc import Callable, Iterator

import measure

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(ROOT / "python"), str(ROOT / "tests/integration")]

CLUSTER_OPTIONS = ("", "--format json", "--describe-images --format csv", "--into shoes,flowers,animals", "--by subject,colour",
                   "--subject things", "--strategy hdbscan", "--strategy events", "--gallery gallery.html", "--gallery sheets.jpg",
                   "--save-classifier kinds.json", "--like kinds.json --new-groups", "--copy-to sorted", "--copy-to sorted --dry-run")
COMMANDS = (*(f"cluster -r PHOTOS {options}" for options in CLUSTER_OPTIONS), "issues -r PHOTOS", "search -r 'a red flower' PHOTOS",
            "collections add PHOTOS --name set", "collections update set", "collections regroup set",
            "collections show set --format json", "collections show set --describe-images --format csv",
            "collections sidecars set sidecars")
ROUTES = ("groups", "themes", "map", "timeline", "duplicates", "bursts", "clean-up", "outliers", "labels", "issues",
          "search?text=a+red+flower", "sheets", "images/1/description")

Timings = Iterator[tuple[str, str]]


def timed(call: Callable[..., object], *arguments: object) -> str:
    start = time.monotonic()
    call(*arguments)
    return f"{time.monotonic() - start:.2f} s"


def time_commands(program: pathlib.Path, photos: pathlib.Path) -> Timings:
    measure.run([program, "cluster", "-r", photos])
    for command in COMMANDS:
        run = measure.run([program, *(photos if word == "PHOTOS" else word for word in shlex.split(command))])
        yield command, f"{run.wall_s:.2f} s, {run.peak_bytes // measure.MB} MB"


def time_routes() -> Timings:
    with importlib.import_module("collection_server").Keeper("--collections", os.environ["ICA_COLLECTIONS"]) as server:
        server.wait()
        path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]

        def get(route: str) -> None:
            answer = server.request("GET", f"{path}/{route}")
            if answer.status != 200:
                sys.exit(f"{route}: {answer.body[:200]}")

        for route in ROUTES:
            yield f"GET {route}", f"{timed(get, route)}, then {timed(get, route)}"


def time_python(photos: pathlib.Path) -> Timings:
    ica = importlib.import_module("image_cluster_ai")
    results = []
    yield "Python: cluster()", timed(lambda: results.append(ica.cluster(measure.find_images([photos]), progress=False)))
    [result] = results
    yield "cut(20)", timed(result.cut, 20)
    yield "plot()", timed(result.plot)
    yield "predict() of 10 images", timed(result.predict, measure.find_images([photos])[:10])


def time_features(program: pathlib.Path, photos: pathlib.Path) -> dict[str, str]:
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        os.environ.update(ICA_COLLECTIONS=f"{folder}/store", ICA_INDEX=f"{folder}/index.db")
        return dict([*time_commands(program, photos), *time_routes()])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in "program", "small", "large":
        parser.add_argument(name, type=lambda text: pathlib.Path(text).resolve())
    args = parser.parse_args()
    os.environ.update(ICA_TEST_PROGRAM=str(args.program), IMAGE_CLUSTER_AI_HOME=str(args.program.parents[1]))
    small, large = (time_features(args.program, photos) for photos in (args.small, args.large))
    small.update(time_python(args.small))  # last, because a child process counts its parent's memory
    large.update(time_python(args.large))
    sizes = [len(measure.find_images([photos])) for photos in (args.small, args.large)]
    print(f"{measure.machine()}\n\n| | {sizes[0]:,} images | {sizes[1]:,} images |\n| --- | --- | --- |")
    for feature, cell in small.items():
        print(f"| `{feature}` | {cell} | {large[feature]} |")


if __name__ == "__main__":
    main()

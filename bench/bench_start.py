#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Start-up time of whole commands with one model: first run, cached run, one new photo, text search.

    bench_start.py PROGRAM STORE MODEL PHOTOS... [--runs 5] [--query TEXT]

STORE is a folder of models (--models-dir). The cache starts empty. Times are median (least-most).
It also counts the images that are embedded again, and touches PROGRAM to imitate a rebuild.
"""
import argparse
import os
import pathlib
import shutil
import subprocess
import tempfile

from measure import MB, Run, clean_environment, find_images, machine, run, spread

ROW = "%-28s %-22s %-22s %s"


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("store")
    parser.add_argument("model")
    parser.add_argument("photos", nargs="+")
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--query", help="also time a search for this text")
    return parser.parse_args()


def report(title: str, runs: list[Run]) -> None:
    print(ROW % (title, spread([each.wall_s for each in runs], "%.2f"),
                 spread([each.worked_s for each in runs], "%.2f"),
                 max(each.peak_bytes for each in runs) // MB), flush=True)


def measure(arguments: argparse.Namespace, folder: pathlib.Path) -> None:
    photos = folder / "photos"
    environment = clean_environment()
    del environment["ICA_NO_CACHE"]
    flags = ["--model", arguments.model, "--models-dir", arguments.store, "--cache-dir", folder / "cache"]

    def command(*words: str | pathlib.Path) -> Run:
        result: Run = run([arguments.program, *words, *flags, "--quiet"], env=environment)
        return result

    def change_photo() -> None:
        with min(photos.iterdir()).open("ab") as file:
            file.write(b"\0")

    def with_new_photo() -> Run:
        change_photo()
        return command("cluster", photos)

    def count_embedded(title: str, *words: str | pathlib.Path) -> None:
        log = subprocess.run([arguments.program, *words, *flags, "--log-level", "debug"], env=environment,
                             capture_output=True, text=True, check=True).stderr
        print(f"images embedded {title}: {log.count('embeds an image')}")

    report("first run", [command("cluster", photos)])
    report("all photos cached", [command("cluster", photos) for _ in range(arguments.runs)])
    report("one new photo", [with_new_photo() for _ in range(arguments.runs)])
    if arguments.query:
        count_embedded("by a search", "search", arguments.query, photos, "--index", folder / "other.db")
        search = ("search", arguments.query, photos, "--index", folder / "index.db")
        report("first text search", [command(*search)])
        report("later text searches", [command(*search) for _ in range(arguments.runs)])
    change_photo()
    count_embedded("after one photo changed", "cluster", photos)
    os.utime(arguments.program)
    count_embedded("after a rebuild", "cluster", photos)
    print(f"cache    {sum(path.stat().st_size for path in (folder / 'cache').rglob('*')) // MB} MB")


def main() -> None:
    arguments = parse_arguments()
    files = find_images(arguments.photos)
    print(f"machine  {machine()}\nimages   {len(files)}")
    print(ROW % ("", "wall, s", "CPU, s", "peak memory, MB"))
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / "photos").mkdir()
        for number, path in enumerate(files):
            shutil.copy2(path, folder / "photos" / f"{number}-{os.path.basename(path)}")
        measure(arguments, folder)


if __name__ == "__main__":
    main()

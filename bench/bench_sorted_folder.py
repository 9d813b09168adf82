#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Keep a folder sorted: deliver labelled photos in four batches, and compare with one run on all of them.

usage: bench_sorted_folder.py PROGRAM SET... [--images N] [--orders N] [--small-starts N] [-- OPTION...]

Each SET has a folder per class. One class first comes with the third batch, and the largest folder is renamed before
it. Prints the adjusted Rand index of the folders against the classes, where each unclustered image counts alone.
It is the mean over several orders of delivery.

With --small-starts, each first run has one or two photos of a class instead. Prints how often their folder then takes
in a photo of another set (of another class, if there is one set), and a photo of their own class. The same is tried
with these photos as the examples of --like.
"""
import argparse
import collections
import json
import pathlib
import random
import shutil
import statistics
import subprocess
import sys
import tempfile

from bench_precision import adjusted_rand_index

N_BATCHES = 4
SUFFIXES = {".jpg", ".jpeg", ".png", ".webp"}


def files_in(folder: pathlib.Path) -> list[pathlib.Path]:
    return sorted(path for path in folder.rglob("*") if path.suffix.lower() in SUFFIXES)


def folders_of(target: pathlib.Path) -> dict[int, str]:
    """Each photo is named after its index."""
    return {int(path.stem): path.stem if path.parent.name == "unclustered" else path.parent.name
            for path in files_in(target)}


def measure(command: list[str], photos: list[pathlib.Path], work: pathlib.Path) -> tuple[float, ...]:
    classes = [path.parent.name for path in photos]
    late = classes[0]
    for i, path in enumerate(photos):
        batch = 2 + i % 2 if classes[i] == late else i % N_BATCHES
        (work / f"in/{batch}").mkdir(parents=True, exist_ok=True)
        (work / f"in/{batch}/{i}{path.suffix}").symlink_to(path.resolve())

    def sort(source: str, target: str) -> dict[int, str]:
        subprocess.run([*command, "-r", source, "--link-to", target], cwd=work, check=True, stdout=subprocess.DEVNULL)
        return folders_of(work / target)

    def score(folders: dict[int, str]) -> float:
        return adjusted_rand_index([(folder, classes.index(classes[i])) for i, folder in folders.items()])

    once = sort("in", "once")
    grown: dict[int, str] = {}
    for batch in range(N_BATCHES):
        if batch == 2:
            (work / "grown" / collections.Counter(grown.values()).most_common(1)[0][0]).rename(work / "grown/mine")
        grown = sort(f"in/{batch}", "grown")
    is_stable = sort("in", "grown") == grown
    counts = [len(list((work / target).glob("[!.]*"))) for target in ("once", "grown")]
    return score(once), score(grown), *counts, not is_stable


def takes_in(command: list[str], first: list[pathlib.Path], later: list[pathlib.Path]) -> list[tuple[bool, bool]]:
    """For each later photo: whether it joins one of the first in a sorted folder, and whether --like gives it their class."""
    with tempfile.TemporaryDirectory() as name:
        work = pathlib.Path(name)
        for i, path in enumerate([*later, *first]):
            folder = work / (f"later/{i}" if i < len(later) else "examples/class")
            folder.mkdir(parents=True, exist_ok=True)
            shutil.copy(path, folder / f"{i}{path.suffix}")

        def run(*arguments: str) -> bytes:
            return subprocess.check_output([*command, *arguments], cwd=work)

        run("examples/class", "--link-to", "start")
        groups = json.loads(run("-r", "later", "--like", "examples", "--format", "json"))["clusters"]
        in_class = {pathlib.Path(path).stem for group in groups if group["description"] == "class" for path in group["image_ids"]}
        outcomes = []
        for i in range(len(later)):
            shutil.copytree(work / "start", work / f"sorted{i}", symlinks=True)
            run(f"later/{i}", "--link-to", f"sorted{i}")
            folders = folders_of(work / f"sorted{i}")
            outcomes.append((folders.pop(i) in folders.values(), str(i) in in_class))
    return outcomes


def start_small(command: list[str], sets: list[pathlib.Path], n_starts: int) -> None:
    rng = random.Random(0)
    classes = {folder: sorted({path.parent for path in files_in(folder)}) for folder in sets}
    strangers, relatives = [], []
    for start in range(n_starts):
        own_set = rng.choice(sets)
        own = rng.choice(classes[own_set])
        other_set = rng.choice([folder for folder in sets if folder != own_set] or sets)
        other = rng.choice([folder for folder in classes[other_set] if folder != own])
        relative, *first = rng.sample(files_in(own), 2 + start % 2)
        of_stranger, of_relative = takes_in(command, first, [rng.choice(files_in(other)), relative])
        strangers.append(of_stranger)
        relatives.append(of_relative)
    print(f"| of {n_starts} starts | sorted folder | --like |")
    for title, outcomes in (("take in a stranger", strangers), ("take in their own kind", relatives)):
        in_folder, in_class = map(sum, zip(*outcomes, strict=True))
        print(f"| {title} | {in_folder} | {in_class} |")


def main() -> None:
    end = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=pathlib.Path)
    parser.add_argument("sets", type=pathlib.Path, nargs="+")
    parser.add_argument("--images", type=int, default=320, help="how many are drawn from each set")
    parser.add_argument("--orders", type=int, default=3, help="how often they are shuffled and delivered")
    parser.add_argument("--small-starts", type=int, metavar="N", help="try so many first runs of one or two photos")
    arguments = parser.parse_args(sys.argv[1:end])
    command = [str(arguments.program.resolve()), "cluster", "--quiet", *sys.argv[end + 1:]]
    if arguments.small_starts:
        start_small(command, arguments.sets, arguments.small_starts)
        return
    print("| set | one run | four batches | folders: one run | four batches | a repeat changes |")
    for folder in arguments.sets:
        photos = files_in(folder)
        random.Random(0).shuffle(photos)
        photos = photos[:arguments.images]
        runs = []
        for order in range(arguments.orders):
            with tempfile.TemporaryDirectory() as work:
                runs.append(measure(command, random.Random(order).sample(photos, len(photos)), pathlib.Path(work)))
        once, grown, n_once, n_grown, changes = map(statistics.mean, zip(*runs, strict=True))
        print(f"| `{folder.name}` | {once:.2f} | {grown:.2f} | {n_once:.0f} | {n_grown:.0f} | "
              f"{'FILES' if changes else 'nothing'} |", flush=True)


if __name__ == "__main__":
    main()

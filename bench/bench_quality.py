#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Precision, recall and speed of the quality flags, on photos that nothing was tuned on.

usage: bench_quality.py make FOLDER [--large PHOTO...]
       bench_quality.py score PROGRAM FOLDER [--peer PYTHON] [--with-embedding]
       bench_quality.py foreign PROGRAM
       bench_quality.py sets PROGRAM SET...

`make` needs numpy, scipy and Pillow. It copies the held-out photos of the photo sets into FOLDER, plants faults
in some (planted_faults.py), and adds faultless lookalikes. Large photos, of which there are few, get a fault of
each kind. A file's path is SIZE/FLAG/KIND/NAME.

`score` runs `issues` on the folder, and cleanvision if PYTHON has it (peers.txt). A flag is right if the file has
that fault. Where cleanvision calls a blank image dark, light or blurry, that is not held against it.

`foreign` puts four unrelated photos into sets of a few classes, and also checks mixed sets, where none is foreign.

`sets` counts the flags in photo sets, with their class folders and in one folder. It then plants a blurred, a dark and
an overexposed image in each class, five times over, and counts those that are found.
"""
import argparse
import collections
import json
import pathlib
import random
import shutil
import tempfile
from typing import Any

import measure
import photo_sets

SMALL, LARGE = "small", "large"
NO_FAULT, UNTOUCHED = "none", "untouched"
PER_FLAG = {"blurred": 360, "dark": 160, "overexposed": 180, "blank": 90, "tiny": 40, "odd_aspect_ratio": 40}
PER_LOOKALIKE = 80
HARD = ("night", "fireworks", "starry_sky", "lightning", "concert", "sunset", "fog", "snow", "people_in_the_snow",
        "sunny_sky", "cloudy_sky", "page_of_text", "receipt", "phone_screenshot", "website_screenshot", "line_drawing")
PEER = """
import json, sys
from cleanvision import Imagelab
names = {"blurry": "blurred", "dark": "dark", "light": "overexposed", "low_information": "blank", "odd_size": "tiny",
         "odd_aspect_ratio": "odd_aspect_ratio"}
lab = Imagelab(data_path=sys.argv[1], verbose=False)
lab.find_issues({name: {} for name in names}, verbose=False)
print(json.dumps({path: [flag for name, flag in names.items() if row[f"is_{name}_issue"]]
                  for path, row in lab.issues.iterrows()}))
"""

Flags = dict[str, list[str]]  # by path


def make(folder: pathlib.Path, large: list[pathlib.Path]) -> None:
    import numpy as np
    import planted_faults as planted
    from PIL import Image

    rng = np.random.default_rng(2)
    held_out = planted.split_photos()[1]

    def place(size: str, flag: str, kind: str, source: pathlib.Path) -> pathlib.Path:
        target = folder / size / flag / kind
        target.mkdir(parents=True, exist_ok=True)
        return target / f"{source.parent.name.replace(' ', '_')}~{len(list(target.iterdir())) if size == LARGE else ''}{source.stem}.jpg"

    def plant(size: str, flag: str, kind: str, change: planted.Change, sources: list[pathlib.Path], n: int) -> None:
        read = planted.open_small if size == SMALL else Image.open
        photos = ((sources[i], read(sources[i]).convert("RGB")) for i in rng.permutation(len(sources)))
        suitable = ((source, photo) for source, photo in photos if planted.can_have(photo, flag))
        for _, (source, photo) in zip(range(n), suitable, strict=False):
            place(size, flag, kind, source).write_bytes(planted.jpeg(change(photo, rng), rng))

    for source in held_out:
        planted.open_small(source).save(place(SMALL, NO_FAULT, UNTOUCHED, source), quality=90)
    for source in large:
        shutil.copy(source, place(LARGE, NO_FAULT, UNTOUCHED, source))
    for size, sources in ((SMALL, held_out), (LARGE, large)):
        for flag, kinds in planted.FAULTS.items():
            for kind, change in kinds.items():
                if size == SMALL or flag in ("blurred", "dark", "overexposed"):
                    plant(size, flag, kind, change, sources, PER_FLAG[flag] // len(kinds) if size == SMALL else 4)
    for kind, change in planted.LOOKALIKES.items():
        plant(SMALL, NO_FAULT, kind, change, held_out, PER_LOOKALIKE)


def share(part: int, whole: int) -> str:
    return f"{part / whole:.3f}" if whole else "    -"


def report(files: list[pathlib.Path], found: Flags) -> None:
    """`files` are relative to the folder, as are the keys of `found`."""
    tally: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for file in files:
        size, fault, kind, name = file.parts
        flags = set(found.get(str(file), []))
        if fault == NO_FAULT:
            rows = [f"{size} {kind}"] + ["night, snow, sky, documents"] * (kind == UNTOUCHED and name.split("~")[0] in HARD)
            for row in rows:
                tally[row].update(files=1, flagged=bool(flags))
        else:
            for row in ("all flags", fault, f"  {size} {kind}"):
                tally[row].update(planted=1, right=fault in flags)
        excused = {"dark", "overexposed", "blurred"} if fault == "blank" else set()
        for flag in flags - {fault} - excused:
            tally[flag].update(wrong=1)
            tally["all flags"].update(wrong=1)
    for row in ["all flags", *PER_FLAG]:
        n = tally[row]
        print(f"  {row:28} precision {share(n['right'], n['right'] + n['wrong'])}  recall {share(n['right'], n['planted'])}")
    print("  recall by kind:" + ",".join(f"{row[1:]} {n['right']}/{n['planted']}" for row, n in sorted(tally.items()) if row[0] == " "))
    for row, n in sorted(tally.items()):
        if n["files"]:
            print(f"  {row:28} false alarms {100 * n['flagged'] / n['files']:.1f} % ({n['flagged']} of {n['files']})")


def timed(label: str, command: list[str]) -> Any:
    """The JSON document that ends the command's output."""
    run = measure.run(command, env=measure.clean_environment())
    print(f"  {label:28} {run.wall_s:.1f} s, {run.worked_s:.1f} s of CPU")
    return json.loads(run.stdout[run.stdout.index("{"):])


def issues(program: str, folder: pathlib.Path, files: list[pathlib.Path], is_flat: bool) -> Flags:
    """`files` and the keys are relative to the folder. Flags depend on an image's folder; `is_flat` puts all in one."""
    with tempfile.TemporaryDirectory() as scratch:
        copies = {pathlib.Path(scratch, "~".join(file.parts) if is_flat else file): file for file in files}
        for copy, file in copies.items():
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(folder / file, copy)
        listed = timed(f"issues, {len(files)} files", [program, "issues", "-q", "-r", "-f", "json", scratch])
        return {str(copies[pathlib.Path(image["path"])]): image["quality"]["flags"] for image in listed["images"]}


def score_set(program: str, name: str) -> None:
    import numpy as np
    import planted_faults as planted

    source = photo_sets.folder(name)
    files = sorted(path.relative_to(source) for path in source.glob("*/*"))
    classes = sorted({file.parent for file in files})
    rng = np.random.default_rng(4)
    n_found: collections.Counter[bool] = collections.Counter()
    n_planted = 0
    with tempfile.TemporaryDirectory() as scratch:
        folder = shutil.copytree(source, pathlib.Path(scratch, name))
        for _ in range(5):
            faulty = [parent / f"{flag}.jpg" for parent in classes for flag in ("blurred", "dark", "overexposed")]
            n_planted += len(faulty)
            for file in faulty:
                members, kinds = sorted((source / file.parent).iterdir()), list(planted.FAULTS[file.stem].values())
                photo = planted.open_small(members[rng.integers(len(members))])
                (folder / file).write_bytes(planted.jpeg(kinds[rng.integers(len(kinds))](photo, rng), rng))
            for is_flat in (False, True):
                found = issues(program, folder, files + faulty, is_flat)
                n_found[is_flat] += sum(file.stem in found.get(str(file), []) for file in faulty)
    for is_flat in (False, True):
        print(f"{name}, {'one folder' if is_flat else 'class folders'}: {len(issues(program, source, files, is_flat))} of "
              f"{len(files)} flagged; {n_found[is_flat]} of {n_planted} planted faults found")


def score(program: str, folder: pathlib.Path, peer: str | None, with_embedding: bool) -> None:
    files = sorted(path.relative_to(folder) for path in folder.glob("*/*/*/*"))
    sizes = sorted({file.parts[0] for file in files})

    def relative(path: str) -> str:
        return str(pathlib.Path(path).relative_to(folder))

    print(f"{len(files)} files; {measure.machine()}\nimage-cluster-ai")
    found: Flags = {}
    for size in sizes:
        found |= issues(program, folder, [file for file in files if file.parts[0] == size], is_flat=True)
        if with_embedding:
            timed(f"cluster, {size} files", [program, "cluster", "-q", "-r", "-f", "json", str(folder / size)])
    report(files, found)
    if peer:
        print("cleanvision")
        found = {}
        for size in sizes:
            listed = timed(f"{size} files", [peer, "-c", PEER, str(folder / size)])
            found |= {relative(path): flags for path, flags in listed.items()}
        report(files, found)


def foreign(program: str) -> None:
    import planted_faults as planted

    rng = random.Random(3)
    everyday = [path for path in planted.split_photos()[1] if path.parts[-3] not in ("objects", "clothing")]
    unrelated = [path for path in everyday if not path.name.startswith(("caltech", "clothing", "pacs"))]
    objects = sorted(photo_sets.folder("objects").glob("*/"))

    def of_classes(n: int) -> list[pathlib.Path]:
        return [path for folder in rng.sample(objects, n) for path in sorted(folder.glob("*.jpg"))]

    sets = {"4 classes": lambda: of_classes(4), "12 classes": lambda: of_classes(12),
            "clothes": lambda: rng.sample(sorted(photo_sets.folder("clothing").glob("*/*.jpg")), 200),
            "mixed": lambda: rng.sample(everyday, 300)}
    with tempfile.TemporaryDirectory() as cache:
        for name, draw in sets.items():
            n: collections.Counter[str] = collections.Counter()
            for _ in range(3 if name == "mixed" else 10):
                members, intruders = draw(), [] if name == "mixed" else [str(path) for path in rng.sample(unrelated, 4)]
                command = [program, "cluster", "-q", "-f", "json", "--describer", "none", "--cache-dir", cache]
                images = json.loads(measure.run([*command, *members, *intruders]).stdout)["images"]
                flagged = {image["id"] for image in images if "foreign" in image["quality"]["flags"]}
                n.update(members=len(members), planted=len(intruders), right=len(flagged & set(intruders)), flagged=len(flagged))
            print(f"{name:12} precision {share(n['right'], n['flagged'])}  recall {share(n['right'], n['planted'])}  "
                  f"false alarms {100 * (n['flagged'] - n['right']) / n['members']:.2f} %")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    making, scoring, finding = (commands.add_parser(name) for name in ("make", "score", "foreign"))
    making.add_argument("folder", type=pathlib.Path)
    making.add_argument("--large", nargs="+", type=pathlib.Path, default=[])
    scoring.add_argument("program")
    scoring.add_argument("folder", type=pathlib.Path)
    scoring.add_argument("--peer")
    scoring.add_argument("--with-embedding", action="store_true")
    finding.add_argument("program")
    judging = commands.add_parser("sets")
    judging.add_argument("program")
    judging.add_argument("sets", nargs="+")
    arguments = parser.parse_args()
    if arguments.command == "make":
        make(arguments.folder, arguments.large)
    elif arguments.command == "score":
        score(arguments.program, arguments.folder.resolve(), arguments.peer, arguments.with_embedding)
    elif arguments.command == "sets":
        for name in arguments.sets:
            score_set(arguments.program, name)
    else:
        foreign(arguments.program)


if __name__ == "__main__":
    main()

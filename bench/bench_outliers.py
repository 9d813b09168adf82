#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Count the misplaced images that `collections outliers` lists at the page's threshold.

An image is misplaced if it is ungrouped, or most of its group has another class. Each set is judged in the
program's groups, in its true classes, and in those with every twentieth label replaced at random.
"""
import argparse
import collections
import json
import pathlib
import random
import shutil
import subprocess
import tempfile

import photo_sets


def measure(program: str, name: str, home: pathlib.Path) -> list[int]:
    def run(*words: str) -> str:
        return subprocess.run([program, "collections", *words, "--collections", "store"], cwd=home, check=True,
                              capture_output=True, text=True).stdout

    def listed(grouping: str) -> dict[str, str]:
        images = json.loads(run("outliers", "photos", "--grouping", grouping, "-n", "10000", "-f", "json"))["images"]
        return {image["path"]: image["nearest_group"] for image in images if image["outlier_score"] >= 0.3}

    def imported(grouping: str, labels: dict[str, str]) -> set[str]:
        (home / "labels.csv").write_text("path,label\n" + "".join(f'{path},"{label}"\n' for path, label in labels.items()))
        run("import", "photos", "labels.csv", "--name", grouping)
        return set(listed(grouping))

    (home / "photos").mkdir()
    truth = {}
    for i, photo in enumerate(photo_sets.load(name)):
        truth[f"{i}{photo.file.suffix}"] = photo.labels[0]
        shutil.copy(photo.file, home / f"photos/{i}{photo.file.suffix}")
    run("add", "photos", "--effort", "best")
    clusters = json.loads(run("show", "photos", "-f", "json"))["clusters"]
    groups = {path: None if group["unclustered"] else group["description"] for group in clusters for path in group["image_ids"]}
    counts = collections.Counter((group, truth[path]) for path, group in groups.items() if group is not None)
    classes = dict(pair for pair, _ in reversed(counts.most_common()))
    misplaced = {path for path, group in groups.items() if classes.get(group) != truth[path]}
    proposals = listed("1")
    found = misplaced & set(proposals)
    planted = {path: random.Random(path).choice(sorted(set(truth.values()) - {truth[path]})) for path in list(truth)[::20]}
    return [len(misplaced), len(proposals), len(found), sum(classes.get(proposals[path]) == truth[path] for path in found),
            len(imported("true", truth)), len(planted), len(imported("planted", truth | planted) & set(planted))]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=pathlib.Path)
    parser.add_argument("sets", nargs="+", metavar="SET")
    args = parser.parse_args()
    print("| set | misplaced | listed | of those misplaced | with the right group | listed in true classes | planted | found |")
    for name in args.sets:
        with tempfile.TemporaryDirectory() as home:
            print(f"| {name} |", *(f"{n} |" for n in measure(str(args.program.resolve()), name, pathlib.Path(home))), flush=True)


if __name__ == "__main__":
    main()

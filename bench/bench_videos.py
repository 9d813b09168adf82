#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Whether real clips, mixed into a library of photos, are grouped with their kind and found.

    bench_videos.py PROGRAM PHOTOS [--store STORE]

PHOTOS has a folder per label, like the sets "everyday" and "concepts"; STORE holds SigLIP. A photo
or clip fits a clip if it has one of the clip's labels. A clip is well grouped if over half of the
others in its group fit it. It is found if its query ranks it among the first N results, where N
items fit it. The files get neutral names, since names take part in searches and titles.
"""
import argparse
import json
import pathlib
import statistics
import subprocess
import tempfile

import photo_sets
from measure import clean_environment

PHOTOS_PER_LABEL = 8
OTHER_LABELS_STEP = 4  # every fourth label that fits no clip


def choose_photos(photos: pathlib.Path, wanted: set[str]) -> dict[pathlib.Path, str]:
    folders = {folder.name.replace("_", " "): folder for folder in photos.iterdir()}
    others = sorted(folders.keys() - wanted)[::OTHER_LABELS_STEP]
    return {file.resolve(): label for label in sorted(wanted & folders.keys()) + others
            for file in sorted(folders[label].iterdir())[:PHOTOS_PER_LABEL]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("photos", type=pathlib.Path)
    parser.add_argument("--store")
    args = parser.parse_args()
    clips = photo_sets.load("clips")
    queries = [row["query"] for row in photo_sets.read_table("clips")]
    labels = {clip.file: clip.labels[0] for clip in clips}
    labels |= choose_photos(args.photos, {label for clip in clips for label in clip.labels})
    items = {f"{number}{file.suffix}": file for number, file in enumerate(labels)}
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        (work / "library").mkdir()
        for name, file in items.items():
            (work / "library" / name).symlink_to(file)
        environment = clean_environment(ICA_COLLECTIONS=str(work / "store"), ICA_MODELS_DIR=args.store or str(work / "none"))

        def collections(*words: str) -> bytes:
            return subprocess.check_output([args.program, "collections", *words], env=environment)

        collections("add", str(work / "library"), "--quiet")
        groups = json.loads(collections("show", "library", "-f", "json"))["clusters"]
        results = {query: json.loads(collections("search", "library", query, "-n", "1000", "--weaker", "-f", "json"))["results"]
                   for query in set(queries)}

    group_of = {name: group for group in groups for name in group["image_ids"]}

    def is_well_grouped(name: str, fitting: set[str]) -> bool:
        others = set(group_of[name]["image_ids"]) - {name}
        return 2 * len(others & fitting) > len(others)

    verdicts = []
    photo_shares = []  # of the photos with each clip's main label, for comparison
    for name, clip, query in zip(items, clips, queries, strict=False):
        fitting = {other for other, file in items.items() if labels[file] in clip.labels}
        rank = next((i for i, hit in enumerate(results[query], 1) if hit["image_id"] == name), len(items))
        is_grouped, is_found = is_well_grouped(name, fitting), rank <= len(fitting)
        verdicts.append((is_grouped, is_found, is_grouped and is_found))
        photo_shares.append(statistics.mean(is_well_grouped(other, fitting) for other in list(items)[len(clips):]
                                            if labels[items[other]] == clip.labels[0]))
        print(f"{clip.file.name:20} {'ok' if is_grouped else '--'} in {group_of[name]['description'] or 'no group':30}"
              f" {'ok' if is_found else '--'} rank {rank:3} of {len(fitting):2} for {query}")
    n_grouped, n_found, n_both = map(sum, zip(*verdicts, strict=True))
    print(f"{len(clips)} clips among {len(items) - len(clips)} photos: {n_grouped} well grouped, {n_found} found, {n_both} both")
    print(f"Photos of the same kinds in their place: {sum(photo_shares):.1f} well grouped")


if __name__ == "__main__":
    main()

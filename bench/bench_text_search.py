#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well `search` finds photos by words: without a download, after SigLIP has re-ranked the first
candidates, and with a complete SigLIP index.

    bench_text_search.py PROGRAM PHOTOS [--store STORE] [--every N] [--each]

PHOTOS has a folder for each kind, whose name is the query; six photos of each are used. STORE holds
SigLIP; without it only the first figure is measured. Reports the mean average precision (mAP), and
mean precision and recall at the program's own cut-off. The last lines compare each query with
SigLIP's plain cosine, which uses none of the program's tables. The photos are copied under
meaningless names, because file names match too.
"""
import argparse
import hashlib
import json
import pathlib
import shutil
import statistics
import tempfile
from typing import NamedTuple

from measure import clean_environment, find_images, run

SIGLIP = "siglip-base-patch16-224"
PER_KIND = 6
EVERYTHING = ["--no-update", "--limit", "10000"]
CLEARLY_WORSE = 0.1  # in average precision


class Outcome(NamedTuple):
    average_precision: float
    precision: float | None  # None if nothing passes the cut-off
    recall: float


class Trial:
    def __init__(self, program: str, photos: pathlib.Path, kinds: list[str], work: pathlib.Path) -> None:
        self.program, self.work, self.folder = program, work, work / "photos"
        self.folder.mkdir()
        self.kind_of: dict[str, str] = {}
        for kind in kinds:
            for path in map(pathlib.Path, find_images([str(photos / kind)])[:PER_KIND]):
                number = int(hashlib.sha256(f"{kind}/{path.name}".encode()).hexdigest()[:12], 16)
                link = self.folder / f"{number}{path.suffix}"
                shutil.copyfile(path, link)
                self.kind_of[str(link)] = kind

    def call(self, store: pathlib.Path, index: str, *command: str) -> str:
        flags = ["--quiet", "--models-dir", store, "--index", self.work / index, "--cache-dir", self.work / "cache"]
        return str(run([self.program, *command, self.folder, *flags], env=clean_environment()).stdout)

    def hits(self, store: pathlib.Path, index: str, kind: str, query: str, *flags: str) -> list[bool]:
        found = json.loads(self.call(store, index, "search", "--format", "json", *flags, query))
        return [self.kind_of[result["image_id"]] == kind for result in found["results"]]

    def measure(self, store: pathlib.Path, index: str, kind: str, query: str, *flags: str) -> Outcome:
        n_wanted = sum(other == kind for other in self.kind_of.values())
        ranking = self.hits(store, index, kind, query, *EVERYTHING, *flags, "--threshold", "0")
        ranks = [rank for rank, hit in enumerate(ranking, 1) if hit]
        kept = self.hits(store, index, kind, query, *EVERYTHING, *flags)
        return Outcome(sum(n / rank for n, rank in enumerate(ranks, 1)) / n_wanted,
                       sum(kept) / len(kept) if kept else None, sum(kept) / n_wanted)

    def measure_first_search(self, store: pathlib.Path, kind: str, query: str) -> Outcome:
        """On a copy of the default model's index, so that no query gains from an earlier one."""
        shutil.copyfile(self.work / "default.db", self.work / "first.db")
        self.hits(store, "first.db", kind, query, "--limit", "1")  # with this limit SigLIP stops at 50
        return self.measure(store, "first.db", kind, query)


def report(title: str, outcomes: dict[str, Outcome], *, lists_each: bool) -> None:
    precisions = [one.precision for one in outcomes.values() if one.precision is not None]
    print(f"{title:16} mAP {statistics.mean(one.average_precision for one in outcomes.values()):.3f}  "
          f"precision {statistics.mean(precisions or [0]):.2f}  "
          f"recall {statistics.mean(one.recall for one in outcomes.values()):.2f}  "
          f"no result for {len(outcomes) - len(precisions)} of {len(outcomes)}", flush=True)
    for query, one in sorted(outcomes.items(), key=lambda item: item[1].average_precision) if lists_each else []:
        print(f"    {one.average_precision:.2f}  {query}")


def compare(ours: dict[str, Outcome], plain: dict[str, Outcome]) -> None:
    losses = {query: plain[query].average_precision - one.average_precision for query, one in ours.items()}
    worse = sorted((query for query in losses if losses[query] > CLEARLY_WORSE), key=lambda query: -losses[query])
    print(f"{'plain cosine':16} mAP {statistics.mean(one.average_precision for one in plain.values()):.3f}  "
          f"better by more than {CLEARLY_WORSE} for {len(worse)} of {len(ours)}")
    for query in worse:
        print(f"    {losses[query]:.2f}  {query}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("photos", type=pathlib.Path)
    parser.add_argument("--store", type=pathlib.Path)
    parser.add_argument("--every", type=int, default=1, metavar="N", help="search for every Nth kind only")
    parser.add_argument("--each", action="store_true", help="list each query's average precision")
    args = parser.parse_args()
    key = [(kind.name, kind.name.replace("_", " ")) for kind in sorted(args.photos.iterdir())
           if len(find_images([str(kind)])) >= PER_KIND]
    queries = key[::args.every]
    with tempfile.TemporaryDirectory() as work:
        trial = Trial(args.program, args.photos, [kind for kind, _ in key], pathlib.Path(work))
        empty = trial.work / "no-models"
        print(f"{len(trial.kind_of)} photos of {len(key)} kinds")
        trial.call(empty, "default.db", "index", "update")
        report("no download", {query: trial.measure(empty, "default.db", kind, query) for kind, query in queries},
               lists_each=args.each)
        if not args.store:
            return
        report("50 candidates", {query: trial.measure_first_search(args.store, kind, query) for kind, query in queries},
               lists_each=args.each)
        trial.call(args.store, "default.db", "index", "update", "--model", SIGLIP)
        complete = {query: trial.measure(args.store, "default.db", kind, query) for kind, query in queries}
        report("complete", complete, lists_each=args.each)
        compare(complete, {query: trial.measure(args.store, "default.db", kind, query, "--model", SIGLIP)
                           for kind, query in queries})


if __name__ == "__main__":
    main()

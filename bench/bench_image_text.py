#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How often two words of a receipt or a screenshot find it, and what their text costs searches by caption.

    bench_image_text.py PROGRAM RECEIPTS SCREENSHOTS PHOTOS CAPTIONS [--store STORE] [--work DIR]
                        [--seed N] [--n-captions N]

RECEIPTS is a clone of github.com/zzzDavid/ICDAR-2019-SROIE, whose words people transcribed. SCREENSHOTS is
one of github.com/Kqramazov/fdroid_utg, whose words Android reported. PHOTOS and CAPTIONS are as for
bench_caption_search.py. All images form one collection. STORE holds SigLIP. --work keeps the embeddings.
"""
import argparse
import concurrent.futures
import csv
import json
import pathlib
import random
import re
import shutil
import subprocess
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from measure import clean_environment

N_IMAGES = 100  # of each kind
N_QUERIES = 2  # per image
Truth = dict[str, set[str]]


def words_of(text: str) -> set[str]:
    return set(re.findall(r"\b[a-z]{4,}\b", text.lower()))


def receipts(folder: pathlib.Path) -> Iterator[tuple[pathlib.Path, set[str]]]:
    for boxes in sorted(folder.glob("data/box/*.csv")):
        yield folder / f"data/img/{boxes.stem}.jpg", words_of(boxes.read_text(errors="replace"))


def screenshots(folder: pathlib.Path) -> Iterator[tuple[pathlib.Path, set[str]]]:
    """Without web pages, for which Android also reports the text beyond the screen."""
    for state in sorted(folder.glob("output/*/states/state_*.json")):
        views = json.loads(state.read_text())["views"]
        if not any("WebView" in (view["class"] or "") or "mozilla" in (view["package"] or "") for view in views):
            yield (state.with_name(state.stem.replace("state", "screen") + ".jpg"),
                   words_of(" ".join(view["text"] or "" for view in views if view["visible"])))


def choose(found: Iterator[tuple[pathlib.Path, set[str]]], kind: str, into: pathlib.Path, chance: random.Random) -> Truth:
    """Copies a sample without repeated screens, under names that give nothing away."""
    candidates = list(found)
    chance.shuffle(candidates)
    truth: Truth = {}
    for path, words in candidates:
        is_new = all(len(words & other) < 0.8 * len(words) for other in truth.values())
        if len(truth) < N_IMAGES and len(words) >= 4 and is_new and path.exists():
            truth[pathlib.Path(shutil.copy2(path, into / f"{kind}{len(truth)}.jpg")).name] = words
    return truth


class Collection:
    def __init__(self, url: str, folder: pathlib.Path) -> None:
        self.url = f"{url.rstrip('/')}/v1/collections"
        known = self.call("")["collections"]
        self.url += "/" + (known[0] if known else self.call("", "POST", name="bench", folder=str(folder)))["id"]

    def call(self, path: str, method: str = "GET", **body: str) -> Any:
        request = urllib.request.Request(self.url + path, json.dumps(body).encode() if body else None,
                                         {"Content-Type": "application/json"}, method=method)
        with urllib.request.urlopen(request) as response:
            return json.load(response)

    def search(self, text: str) -> list[str]:
        query = urllib.parse.urlencode({"text": text, "weaker": "true", "limit": 10})
        return [image["name"] for image in self.call(f"/search?{query}")["images"]]

    def search_all(self, texts: Iterable[str]) -> list[list[str]]:
        with concurrent.futures.ThreadPoolExecutor(2) as threads:
            return list(threads.map(self.search, texts))


def wait_for(progress: Callable[[], dict[str, int]], total: int) -> None:
    while progress()["done"] < total:
        time.sleep(1)


def report_captions(collection: Collection, captions: dict[str, str], title: str) -> None:
    found = dict(zip(captions, collection.search_all(captions.values()), strict=True))
    first, ten = (sum(image in hits[:n] for image, hits in found.items()) / len(found) for n in (1, 10))
    print(f"captions, text {title}: first {first:.3f}, first ten {ten:.3f}", flush=True)


def report_words(collection: Collection, kinds: dict[str, Truth], chance: random.Random) -> None:
    """A pair that more than three images have, such as "total cash", cannot single out one of them."""
    everything = [words for truth in kinds.values() for words in truth.values()]
    numbers = {image["name"]: image["id"] for image in collection.call("/images?limit=10000")["images"]}
    read = {name for name, number in numbers.items() if collection.call(f"/images/{number}/text")["lines"]}
    print(f"photos with text: {len(read.difference(*kinds.values()))}")
    for kind, truth in kinds.items():
        trials = [(name, chance.sample(sorted(words), 2)) for name, words in truth.items() for _ in range(N_QUERIES)]
        results = [(name in hits[:3], sum(words.issuperset(pair) for words in everything) <= 3) for (name, pair), hits
                   in zip(trials, collection.search_all(" ".join(pair) for _, pair in trials), strict=True)]
        telling = [is_found for is_found, is_telling in results if is_telling]
        print(f"{kind}: text in {len(read & set(truth))} of {len(truth)}; in the first three for "
              f"{sum(telling) / len(telling):.3f} of {len(telling)} pairs that at most three images have, "
              f"{sum(is_found for is_found, _ in results) / len(results):.3f} of all {len(results)}", flush=True)


def measure(args: argparse.Namespace, work: pathlib.Path) -> None:
    images = work / "images"
    shutil.copytree(args.photos, images, dirs_exist_ok=True)
    chance = random.Random(args.seed)
    kinds = {"receipts": choose(receipts(args.receipts), "r", images, chance),
             "screenshots": choose(screenshots(args.screenshots), "s", images, chance)}
    with args.captions.open(encoding="utf-8", newline="") as file:
        captions = {row["image"]: row["caption"] for row in reversed(list(csv.DictReader(file)))
                    if (images / row["image"]).exists()}
    captions = dict(sorted(captions.items())[:args.n_captions])
    total = len(list(images.iterdir()))
    command = [args.program, "serve", "--port", "0", "--web-port", "0", "--collections", work / "store", "--log-level", "error",
               "--default-text", "off", "--models-dir", args.store or work / "no-models"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=clean_environment()) as server:
        try:
            assert server.stdout
            collection = Collection(next(word for line in server.stdout for word in line.split() if word.startswith("http://")), images)
            collection.call("/text", "PATCH", mode="off")
            wait_for(lambda: {"done": collection.call("")["images"]}, total)
            if args.store:
                wait_for(lambda: collection.call("")["background"], total)
            report_captions(collection, captions, "off")
            collection.call("/text", "PATCH", mode="auto")
            wait_for(lambda: collection.call("/text"), total)
            report_words(collection, kinds, chance)
            report_captions(collection, captions, "auto")
        finally:
            server.terminate()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("program", "receipts", "screenshots", "photos", "captions", "--store", "--work"):
        parser.add_argument(name, type=pathlib.Path)
    parser.add_argument("--seed", type=int, default=1, help="chooses the images and the words")
    parser.add_argument("--n-captions", type=int, default=1000)
    args = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        measure(args, (args.work or pathlib.Path(temporary)).resolve())


if __name__ == "__main__":
    main()

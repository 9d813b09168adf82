#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How often a sentence that a person wrote about a photo finds it: first, and among the first ten.

    bench_caption_search.py PROGRAM PHOTOS CAPTIONS [--store STORE]

CAPTIONS is a CSV file with the columns `image` and `caption`, as Flickr8k has; the first caption of
each photo is its query. STORE holds SigLIP.
"""
import argparse
import csv
import json
import pathlib
import subprocess
import tempfile
import time
import urllib.parse
import urllib.request
from typing import Any

from measure import clean_environment

SIGLIP = "siglip-base-patch16-224"
REFINED = 50  # candidates that a first search embeds at least

Rankings = dict[str, list[str]]


def rank(program: str, photos: str, captions: dict[str, str], flags: list[str], *, refines: bool = False) -> Rankings:
    """For each photo, the results for its caption, weaker matches included."""
    command = [program, "serve", "--port", "0", "--web-port", "0", "--library", photos, "--follow-links-to", "/",
               "--log-level", "error", *([] if refines else ["--no-background-embedding"]), *flags]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=clean_environment()) as server:
        try:
            assert server.stdout
            url = next(word for line in server.stdout for word in line.split() if word.startswith("http://"))

            def get(route: str, **query: object) -> Any:
                with urllib.request.urlopen(f"{url.rstrip('/')}/v1/{route}?{urllib.parse.urlencode(query)}") as response:
                    return json.load(response)

            while (status := get("library"))["state"] == "updating" or (refines and status["refined"] < status["images"]):
                time.sleep(1)
            return {image: [hit["image_id"] for hit in get("search", text=caption, weaker="true", limit=250)["results"]]
                    for image, caption in captions.items()}
        finally:
            server.terminate()


def report(title: str, rankings: Rankings) -> None:
    first, ten = (sum(image in found[:n] for image, found in rankings.items()) / len(rankings) for n in (1, 10))
    print(f"{title:16} first {first:.3f}  first ten {ten:.3f}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("program", "photos", "captions", "--store"):
        parser.add_argument(name)
    args = parser.parse_args()
    with pathlib.Path(args.captions).open(encoding="utf-8", newline="") as file:
        captions = {row["image"]: row["caption"] for row in reversed(list(csv.DictReader(file)))
                    if pathlib.Path(args.photos, row["image"]).exists()}
    with tempfile.TemporaryDirectory() as work:

        def search(models: str, *flags: str, refines: bool = False) -> Rankings:
            return rank(args.program, args.photos, captions, ["--collections", f"{work}/collections", "--models-dir", models, *flags],
                        refines=refines)

        report("no download", search(f"{work}/no-models"))
        if not args.store:
            return
        estimated = search(args.store)
        complete = search(args.store, refines=True)
        report("complete", complete)
        report("plain cosine", search(args.store, "--model", SIGLIP))
        # Re-embedding for each caption would take hours, so the top candidates are re-ranked by stored scores.
        report("50 candidates", {image: [one for one in complete[image] if one in found[:REFINED]]
                                 for image, found in estimated.items()})


if __name__ == "__main__":
    main()

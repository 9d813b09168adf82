#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How often a sentence that a person wrote about a photo finds it: first, and among the first ten.

    bench_caption_search.py PROGRAM PHOTOS CAPTIONS [--store STORE] [--index FILE]

CAPTIONS is a CSV file with the columns `image` and `caption`, as Flickr8k has; the first caption of
each photo is its query. STORE holds SigLIP. --index keeps the embeddings for the next run.
"""
import argparse
import csv
import json
import pathlib
import shutil
import subprocess
import tempfile
import urllib.parse
import urllib.request

from measure import clean_environment, run

SIGLIP = "siglip-base-patch16-224"
REFINED = 50  # candidates that a first search embeds at least

Rankings = dict[str, list[str]]


def rank(program: str, photos: str, captions: dict[str, str], flags: list[str]) -> Rankings:
    """For each photo, the results for its caption, weaker matches included."""
    command = [program, "serve", "--port", "0", "--web-port", "0", "--library", photos,
               "--no-background-embedding", "--log-level", "error", *flags]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=clean_environment()) as server:
        try:
            assert server.stdout
            url = next(word for line in server.stdout for word in line.split() if word.startswith("http://"))
            rankings = {}
            for image, caption in captions.items():
                query = urllib.parse.urlencode({"text": caption, "weaker": "true", "limit": 250})
                with urllib.request.urlopen(f"{url.rstrip('/')}/v1/search?{query}") as response:
                    rankings[image] = [hit["image_id"] for hit in json.load(response)["results"]]
            return rankings
        finally:
            server.terminate()


def report(title: str, rankings: Rankings) -> None:
    first, ten = (sum(image in found[:n] for image, found in rankings.items()) / len(rankings) for n in (1, 10))
    print(f"{title:16} first {first:.3f}  first ten {ten:.3f}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("program", "photos", "captions", "--store", "--index"):
        parser.add_argument(name)
    args = parser.parse_args()
    with pathlib.Path(args.captions).open(encoding="utf-8", newline="") as file:
        captions = {row["image"]: row["caption"] for row in reversed(list(csv.DictReader(file)))
                    if pathlib.Path(args.photos, row["image"]).exists()}
    with tempfile.TemporaryDirectory() as work:
        index = args.index or f"{work}/index.db"

        def change_index(verb: str, *flags: str) -> None:
            run([args.program, "index", verb, args.photos, "--quiet", *flags], env=clean_environment())

        def search(*flags: str) -> Rankings:
            return rank(args.program, args.photos, captions, list(flags))

        plain = ["--index", index, "--models-dir", f"{work}/no-models"]
        change_index("update", *plain)
        report("no download", search(*plain))
        if not args.store:
            return
        full = ["--index", index, "--models-dir", args.store]
        change_index("update", "--model", SIGLIP, *full)
        complete = search(*full)
        report("complete", complete)
        report("plain cosine", search(*full, "--model", SIGLIP))

        # Re-embedding for each caption would take hours, so the top candidates are re-ranked by stored scores.
        bare = ["--index", shutil.copyfile(index, f"{work}/bare.db"), "--models-dir", args.store]
        change_index("remove", "--model", SIGLIP, *bare)
        report("50 candidates", {image: [one for one in complete[image] if one in found[:REFINED]]
                                 for image, found in search(*bare).items()})


if __name__ == "__main__":
    main()

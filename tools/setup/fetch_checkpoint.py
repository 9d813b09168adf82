#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Download a model's files into a Hugging Face cache, before the program is built.

    tools/setup/fetch_checkpoint.py MANIFEST CACHE

`models pull` with HF_HUB_CACHE=CACHE then checks their hashes and downloads only what is missing or
wrong, so a failure here is only reported. HF_ENDPOINT is honoured.
"""
import http.client
import json
import os
import pathlib
import shutil
import sys
import urllib.request

HUB = "https://huggingface.co"
SILENCE_S = 15


def fetch(url: str, cache: pathlib.Path) -> None:
    path = url.removeprefix(HUB + "/")
    owner, name, _, commit, file = path.split("/", 4)
    target = cache / f"models--{owner}--{name}" / "snapshots" / commit / file
    target.parent.mkdir(parents=True, exist_ok=True)
    endpoint = (os.environ.get("HF_ENDPOINT") or HUB).rstrip("/")
    with urllib.request.urlopen(f"{endpoint}/{path}", timeout=SILENCE_S) as answer, target.open("wb") as out:
        shutil.copyfileobj(answer, out)


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    manifest, cache = map(pathlib.Path, sys.argv[1:])
    files = json.loads(manifest.read_text(encoding="utf-8"))["files"]
    try:
        for file in files:
            fetch(file["url"], cache)
    except (OSError, http.client.HTTPException) as error:
        print(f"{manifest.stem} was not downloaded: {error}", file=sys.stderr)


if __name__ == "__main__":
    main()

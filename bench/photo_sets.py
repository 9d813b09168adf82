#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fetch the photo sets that data/photo-sets lists, and check each file against its hash.

usage: photo_sets.py [SET ...] [--clones FOLDER]

Without a SET, it fetches all of them. They go to $ICA_TEST_PHOTOS, by default deps/photos. Files
that are already there are checked and never replaced. The others are downloaded from GitHub, or,
with --clones, read from the git clones FOLDER/OWNER/REPOSITORY.
"""
import argparse
import concurrent.futures
import csv
import functools
import hashlib
import http.client
import os
import pathlib
import posixpath
import subprocess
import sys
import urllib.parse
import urllib.request
from typing import NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[1]
MANIFESTS = ROOT / "data/photo-sets"
PHOTOS = pathlib.Path(os.environ.get("ICA_TEST_PHOTOS") or ROOT / "deps/photos").absolute()
GITHUB = "https://raw.githubusercontent.com"
HASH_DIGITS = 16  # enough to detect a wrong file, since the revision already pins the content
DOWNLOADS = 4


class Photo(NamedTuple):
    file: pathlib.Path
    labels: list[str]  # the main label first; empty in an unlabelled set
    is_free: bool      # only freely licensed photos may be used for training
    repository: str
    revision: str
    path: str          # relative to the repository
    sha256: str


class FetchError(Exception):
    pass


def set_names() -> list[str]:
    return sorted(path.stem for path in MANIFESTS.glob("*.tsv") if path.stem != "sources")


def folder(name: str) -> pathlib.Path:
    return PHOTOS / ("concepts/photos" if name == "concepts" else f"data/{name}")


def read_table(name: str) -> list[dict[str, str]]:
    with (MANIFESTS / f"{name}.tsv").open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE, restval=""))


def manifest(name: str) -> list[Photo]:
    sources = {row["source"]: row for row in read_table("sources")}
    photos = []
    for row in read_table(name):
        source = sources[row["source"]]
        file = folder(name) / row["label"] / (row["name"] or posixpath.basename(row["path"]))
        labels = [label.strip() for label in (row["label"], *row["also_true"].split(";")) if label]
        photos.append(Photo(file, labels, source["free"] == "yes", source["repository"],
                            source["revision"], posixpath.join(source["folder"], row["path"]),
                            row["sha256"]))
    return photos


def load(*names: str) -> list[Photo]:
    """The photos of these sets. Exits with the command that fetches them if any is missing."""
    photos = [photo for name in names for photo in manifest(name)]
    for photo in photos:
        if not photo.file.exists():
            sys.exit(f"{photo.file} is missing. Run: bench/photo_sets.py {' '.join(names)}")
    return photos


def by_label(photos: list[Photo]) -> dict[str, list[Photo]]:
    groups: dict[str, list[Photo]] = {}
    for photo in photos:
        groups.setdefault(photo.labels[0], []).append(photo)
    return groups


def download(photo: Photo) -> bytes:
    url = f"{GITHUB}/{photo.repository}/{photo.revision}/{urllib.parse.quote(photo.path)}"
    try:
        with urllib.request.urlopen(url, timeout=60) as response:
            return bytes(response.read())
    except (OSError, http.client.HTTPException) as error:
        raise FetchError(f"Cannot download {url}: {error}. Run this again to resume.") from error


def read_clone(photo: Photo, clone: pathlib.Path) -> bytes:
    git = subprocess.run(["git", "-C", clone, "cat-file", "blob", f"{photo.revision}:{photo.path}"],
                         capture_output=True, check=False)
    if git.returncode != 0:
        reason = git.stderr.decode(errors="replace").strip()
        raise FetchError(f"Cannot read {photo.path} from {clone}: {reason}")
    return git.stdout


def matches(photo: Photo, content: bytes) -> bool:
    return hashlib.sha256(content).hexdigest()[:HASH_DIGITS] == photo.sha256


def fetch_photo(photo: Photo, clones: pathlib.Path | None) -> None:
    if photo.file.exists():
        if not matches(photo, photo.file.read_bytes()):
            raise FetchError(f"{photo.file} does not match its hash. Move it away and try again.")
        return
    content = read_clone(photo, clones / photo.repository) if clones else download(photo)
    if not matches(photo, content):
        raise FetchError(f"{photo.path} of {photo.repository} does not match its hash.")
    photo.file.parent.mkdir(parents=True, exist_ok=True)
    partial = photo.file.with_name(f".{photo.file.name}.part")
    partial.write_bytes(content)
    partial.replace(photo.file)


def fetch(name: str, clones: pathlib.Path | None = None) -> None:
    """Stops at the first failure: map() cancels the downloads that have not begun."""
    with concurrent.futures.ThreadPoolExecutor(DOWNLOADS) as pool:
        list(pool.map(functools.partial(fetch_photo, clones=clones), manifest(name)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sets", nargs="*", metavar="SET", help=", ".join(set_names()))
    parser.add_argument("--clones", type=pathlib.Path, metavar="FOLDER")
    args = parser.parse_args()
    if unknown := sorted(set(args.sets) - set(set_names())):
        parser.error(f"unknown set {unknown[0]}; expected one of: {', '.join(set_names())}")
    for name in args.sets or set_names():
        try:
            fetch(name, args.clones)
        except (FetchError, OSError) as error:
            sys.exit(str(error))
        print(f"{name}: {len(manifest(name))} files in {folder(name)}", flush=True)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Group one set of photos through every interface, with the default effort.

usage: bench_interfaces.py PROGRAM PHOTOS [INTERFACE ...]

PHOTOS has a folder per class, and should have more than 640 images. SigLIP must be installed, and NumPy. Prints the
adjusted Rand index against the classes and against the first interface, and how many images SigLIP saw and skipped.
"""
import argparse
import contextlib
import dataclasses
import importlib
import json
import os
import pathlib
import sqlite3
import subprocess
import sys
from collections.abc import Iterable, Iterator
from typing import Any

from bench_precision import adjusted_rand_index

ROOT = pathlib.Path(__file__).resolve().parents[1]
INTERFACES = ("command", "page", "request", "collection", "paths", "stream")
sys.path += [str(ROOT / "python"), str(ROOT / "tests/integration")]


@dataclasses.dataclass
class Outcome:
    labels: list[int]  # per file; an ungrouped image has its own
    n_seen: int
    n_skipped: int = 0

    def agreement(self, labels: Iterable[object]) -> float:
        return adjusted_rand_index(list(zip(map(str, labels), self.labels, strict=True)))


def outcome_of(document: dict[str, Any]) -> Outcome:
    cluster_of = {image: n for n, cluster in enumerate(document["clusters"]) for image in cluster["image_ids"]}
    labels = [~n if image["noise"] else cluster_of[image["id"]] for n, image in enumerate(document["images"])]
    return Outcome(labels, document["siglip"]["seen"], document["siglip"]["skipped"])


def through_collection(server: Any, uploads: list[tuple[str, bytes]]) -> Outcome:
    path = server.create("photos")
    server.send(path, uploads)
    server.wait()
    images = server.get(path + "/images?limit=10000")["images"]
    with contextlib.closing(sqlite3.connect(pathlib.Path(server.data.name, "collections.db"))) as store:
        [(n_seen,)] = store.execute("SELECT count(*) FROM vectors JOIN models ON models.id = model WHERE name LIKE 'siglip-%'")
    return Outcome([~image["id"] if image["group"] is None else image["group"]
                    for image in sorted(images, key=lambda image: image["name"])], n_seen)


def compare(program: pathlib.Path, files: list[pathlib.Path], interfaces: Iterable[str] = INTERFACES,
            **options: pathlib.Path) -> Iterator[tuple[str, Outcome]]:
    """`options` are those of an engine, such as models_dir."""
    os.environ.update(ICA_TEST_PROGRAM=str(program), IMAGE_CLUSTER_AI_HOME=str(program.parents[1]))
    ica, servers = map(importlib.import_module, ("image_cluster_ai", "collection_server"))  # they read these variables
    vars(servers)["PATIENCE_S"] = vars(servers.support)["ANSWER_TIMEOUT_S"] = 86400  # the real SigLIP is slow
    flags = [f"--{name.replace('_', '-')}={value}" for name, value in options.items()]
    uploads = [(f"{n:05}{file.suffix}", file.read_bytes()) for n, file in enumerate(files)]
    body, kind = servers.form(uploads)
    engine = ica.Engine(**options)
    with servers.Keeper(*flags, "--no-background-embedding") as server:
        def post(accept: str) -> Any:
            answer = server.request("POST", "/v1/cluster", body, {"Content-Type": kind, "Accept": accept})
            return json.loads(answer.body.rpartition(b"event: result\ndata: ")[2])

        documents = {
            "command": lambda: json.loads(subprocess.check_output([program, "cluster", "--quiet", "--format=json", *flags, *files])),
            "page": lambda: post("text/event-stream"),
            "request": lambda: post("application/json"),
            "paths": lambda: engine.cluster(files, progress=False).document,
            "stream": lambda: engine.cluster((file.read_bytes() for file in files), progress=False).document,
        }
        for name in interfaces:
            yield name, through_collection(server, uploads) if name == "collection" else outcome_of(documents[name]())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=pathlib.Path)
    parser.add_argument("photos", type=pathlib.Path)
    parser.add_argument("interfaces", nargs="*", default=INTERFACES, help=", ".join(INTERFACES))
    args = parser.parse_args()
    files = sorted(args.photos.glob("*/*"))
    first = None
    print("| interface | ARI | against the first | SigLIP saw | skipped |\n| --- | --- | --- | --- | --- |")
    for name, outcome in compare(args.program.resolve(), files, args.interfaces):
        first = first or outcome
        print(f"| {name} | {outcome.agreement(file.parent for file in files):.3f} | {outcome.agreement(first.labels):.3f} "
              f"| {outcome.n_seen} | {outcome.n_skipped} |", flush=True)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The time and memory that a server needs to regroup a large collection.

Both models' embeddings are blends of real ones; bench_whole_sets.py explains BIN and FOLDER.
They are written straight into a store. SigLIP must be installed in --models-dir, and the
server has used it before it regroups. For a real cap, give --cgroup the folder of a cgroup with a
memory limit, which this process may join. Own memory leaves out mapped files, which the system can
reclaim.
"""
import argparse
import contextlib
import itertools
import json
import os
import pathlib
import re
import sqlite3
import tempfile
import time

import bench_collections
import bench_whole_sets
import measure
import numpy as np
from bench_collections import SIGLIP_DIM, Client
from bench_http import BOUNDARY, Server, form_data
from replay import DEFAULT_MODEL_DIM
from scoreboard import Matrix

BLENDED = 3  # images of one class in each embedding


def blend(sets: dict[pathlib.Path, Matrix], n: int) -> Matrix:
    """`n` embeddings. The weights are random, since identical rows would save time."""
    rng = np.random.default_rng(0)
    rows, classes = np.concatenate([np.load(file) for file in sets]), np.concatenate(list(sets.values()))
    members = {kind: np.flatnonzero(classes == kind) for kind in set(classes)}
    kinds = rng.choice(classes, n)
    weights = rng.dirichlet([2] * BLENDED, n).astype(np.float32)
    return np.array([row @ rows[rng.choice(members[kind], BLENDED)] for row, kind in zip(weights, kinds, strict=True)])


def write_embeddings(folder: str, rows: Matrix, is_first: bool) -> None:
    with contextlib.closing(sqlite3.connect(f"{folder}/collections.db")) as database, database:
        database.executemany("UPDATE vectors SET vector = ? WHERE image = ?",
                             ((row[:DEFAULT_MODEL_DIM].tobytes(), image) for image, row in enumerate(rows, 1)))
        queued = database.execute("SELECT image, model FROM embedding_queue").fetchall()
        assert len(queued) == len(rows)
        database.executemany("INSERT INTO vectors (image, model, n_numbers, vector) VALUES (?, ?, ?, ?)",
                             ((image, model, SIGLIP_DIM, rows[image - 1, -SIGLIP_DIM:].tobytes()) for image, model in queued))
        database.execute("UPDATE groupings SET is_due = 1")  # or a review would come first
        if is_first:
            database.execute("DELETE FROM maps")


def join(cgroup: pathlib.Path, *folders: str) -> None:
    """Cached files count for the cgroup that read them first, so those in the folders are dropped."""
    os.sync()
    for path in filter(pathlib.Path.is_file, itertools.chain(*(pathlib.Path(folder).rglob("*") for folder in folders))):
        with path.open("rb") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
    (cgroup / "cgroup.procs").write_text(str(os.getpid()))


def regroup(client: Client, path: str, is_first: bool) -> None:
    collection, etag = client.ask("GET", path)
    change = {"settings": {"duplicate_threshold": "0.02" if is_first else "0"}}  # By default most blends are duplicates.
    job = client.ask("PATCH", f"{path}/groupings/{collection['groupings'][0]['id']}", json.dumps(change).encode(),
                     If_Match=etag, Content_Type="application/json")[0]["job"]
    start_s, stage, peak = time.monotonic(), None, 0
    while job["state"] in ("waiting", "running"):
        time.sleep(0.1)
        job = client.ask("GET", f"/v1/jobs/{job['id']}")[0]
        status = pathlib.Path(f"/proc/{client.pid}/status").read_text(encoding="ascii")
        peak = max(peak, 1024 * int(re.findall(r"RssAnon:\s+(\d+)", status)[0]))
        if stage != (stage := job["stage"] if job["state"] == "running" else job["state"]):
            print(f"{time.monotonic() - start_s:6.1f} s, own memory up to {peak // measure.MB} MB: {stage}", flush=True)
    print(job["message"] or "", client.ask("GET", path)[0]["groupings"][0])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("folders", nargs="+", type=pathlib.Path, metavar="FOLDER")
    parser.add_argument("--models-dir", required=True)
    parser.add_argument("--images", type=int, default=100_000)
    parser.add_argument("--cgroup", type=pathlib.Path)
    parser.add_argument("--first", action="store_true", help="also find duplicates and draw the map, as an import does once")
    args = parser.parse_args()
    program, photos = str(args.bin / "image-cluster-ai"), measure.find_images(args.folders)[:8]
    print(measure.machine())
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        flags = ["--collections", folder, "--models-dir", args.models_dir, "--default-text", "off"]
        collection = bench_collections.make_store(program, folder, photos[0])
        path = f"/v1/collections/{collection}"
        bench_collections.fill_store(folder, collection, args.images - 1, 0)
        with Server(program, folder, *flags, "--no-jobs") as server:
            Client(server).ask("GET", path + "/search?text=dog")  # queues the images for SigLIP
        write_embeddings(folder, blend(bench_whole_sets.embed(args.bin, args.folders), args.images), args.first)
        if args.cgroup:
            join(args.cgroup, folder, args.models_dir)
        with Server(program, folder, *flags) as server:
            client = Client(server)
            client.ask("POST", "/v1/cluster", form_data(photos), Content_Type=f"multipart/form-data; boundary={BOUNDARY}")
            client.ask("GET", path + "/search?text=dog")
            regroup(client, path, args.first)


if __name__ == "__main__":
    main()

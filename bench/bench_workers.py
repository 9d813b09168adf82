#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How much faster two workers of one thread embed a collection than one.

A server that runs no jobs creates a collection of FOLDER, and idle workers take its job. "Embedding" lasts from the
job's start until its last image is stored; "the whole job" also has the steps that only its owner does, such as
grouping. The collections are removed afterwards. With PostgreSQL, name an empty database.
"""

import argparse
import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

from bench_collections import Client
from bench_http import Server
from measure import clean_environment, find_images, machine, spread, warm_files

POLL_S = 0.1


@contextlib.contextmanager
def worker(program: str, flags: list[str], cache: str) -> Iterator[None]:
    command = [program, "worker", "--threads", "1", "--library-interval", "86400", *flags]
    with subprocess.Popen(command, stdout=subprocess.PIPE, env=clean_environment(ICA_CACHE_DIR=cache)) as process:
        try:
            if not (process.stdout and process.stdout.readline()):
                sys.exit("a worker did not start")
            yield
        finally:
            process.terminate()


def run_job(client: Client, folder: str) -> tuple[float, float]:
    """Images per second while they are embedded, and over the whole job."""
    made, _ = client.ask("POST", "/v1/collections", json.dumps({"name": "bench", "folder": folder}).encode(),
                         Content_Type="application/json")
    path = f"/v1/collections/{made['id']}"
    state, n_images, start, embedded = "waiting", 0, 0.0, 0.0
    while state in ("waiting", "running"):
        if state == "waiting":
            start = time.monotonic()
        time.sleep(POLL_S)
        state = client.ask("GET", f"/v1/jobs?collection={made['id']}")[0]["jobs"][-1]["state"]
        collection, etag = client.ask("GET", path)
        if collection["images"] > n_images:
            n_images, embedded = collection["images"], time.monotonic()
    end = time.monotonic()
    client.connection.request("DELETE", path, headers={"If-Match": etag})
    client.connection.getresponse().read()
    if state != "done" or not n_images:
        sys.exit(f"the job is {state}, with {n_images} images")
    return n_images / (embedded - start), n_images / (end - start)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("folder", help="a few thousand photos, for example of make_photos.py")
    parser.add_argument("--collections", help="a postgres:// URL; the default is SQLite in a temporary folder")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    print(machine(), file=sys.stderr)
    warm_files(find_images([options.folder]))
    rates: dict[int, list[tuple[float, float]]] = {1: [], 2: []}
    with tempfile.TemporaryDirectory() as scratch:
        flags = ["--collections", options.collections or os.path.join(scratch, "store"),
                 "--blobs", os.path.join(scratch, "blobs"), "--models-dir", os.path.join(scratch, "no-models")]
        with Server(options.program, scratch, "--no-jobs", *flags) as server:
            for _ in range(options.rounds):
                for n_workers, runs in rates.items():
                    with contextlib.ExitStack() as workers:
                        for _ in range(n_workers):
                            workers.enter_context(worker(options.program, flags, scratch))
                        runs.append(run_job(Client(server), os.path.abspath(options.folder)))
    for part, name in enumerate(("embedding", "the whole job")):
        one, two = ([run[part] for run in runs] for runs in rates.values())
        print(f"{name}: one worker {spread(one, '%.1f')} images/s, two {spread(two, '%.1f')}: "
              f"{statistics.median(two) / statistics.median(one):.2f} x")


if __name__ == "__main__":
    main()

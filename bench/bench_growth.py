#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Score the groups and names of a labelled set on Ray, in a single run, and in collections that grow.

usage: bench_growth.py [SET] [--step N] [--ways WAY ...]

The photos are shuffled and renamed. `folder` fills a collection from the command line, N photos at a
time, and `server` by uploads. `single` and `folder` share a cache. The scores are scoreboard.py's.
needs: the package with the extra `ray`, SigLIP, and what scoreboard.py needs
"""
import argparse
import collections
import os
import pathlib
import random
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable

import image_cluster_ai as ica
import numpy as np
import photo_sets
import pyarrow.parquet as pq
import scoreboard
from image_cluster_ai.client import Client
from image_cluster_ai.home import HOME

Batches = list[list[pathlib.Path]]
Groups = list[tuple[str, list[str]]]  # name and files


def listed(groups: Iterable[ica.Group]) -> Groups:
    return [(group.description, list(group.images)) for group in groups]


def on_ray(work: pathlib.Path, _: Batches) -> Groups:
    subprocess.run([sys.executable, "-m", "image_cluster_ai.distributed", work / "photos", work / "ray",
                    "--address", "local", "--cache-dir", work / "ray-cache"], check=True)
    members = collections.defaultdict(list)
    for row in pq.read_table(work / "ray/images").to_pylist():
        members[row["cluster"]].append(row["path"])
    return [(row["description"], members[row["cluster"]]) for row in pq.read_table(work / "ray/clusters").to_pylist()]


def at_once(work: pathlib.Path, _: Batches) -> Groups:
    return listed(ica.cluster(work / "photos", progress=False).groups)


def in_folder(work: pathlib.Path, batches: Batches) -> Groups:
    (work / "growing").mkdir()
    for batch in batches:
        for file in batch:
            shutil.copy(file, work / "growing")
        collection = ica.open_collection(work / "growing", collections=work / "store")
        collection.update()
    return listed(collection.groups)


def on_server(work: pathlib.Path, batches: Batches) -> Groups:
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with subprocess.Popen([HOME / "bin/image-cluster-ai", "serve", "--port", str(port), "--collections", work / "served",
                           "--web-port", "0", "--log-level", "warning"]) as server:
        try:
            with socket.socket() as probe:
                while server.poll() is None and probe.connect_ex(("127.0.0.1", port)):
                    time.sleep(1)
            collection = Client(f"http://127.0.0.1:{port}").open_collection("uploads")
            for batch in batches:
                collection.add(batch)
            while (progress := collection.background) and progress["done"] < progress["total"]:
                time.sleep(1)
            collection.update()  # waits for the last review
            return listed(collection.groups)
        finally:
            server.terminate()


WAYS = {"ray": on_ray, "single": at_once, "folder": in_folder, "server": on_server}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("set", nargs="?", default="flowers102")
    parser.add_argument("--step", type=int, default=100)
    parser.add_argument("--ways", nargs="+", choices=WAYS, default=list(WAYS))
    args = parser.parse_args()
    items = [scoreboard.Item(photo.file, photo.labels[0], np.empty(0)) for photo in photo_sets.load(args.set)]
    random.Random(0).shuffle(items)
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        os.environ.setdefault("ICA_CACHE_DIR", str(work / "cache"))
        (work / "photos").mkdir()
        files = [shutil.copyfile(item.file, work / f"photos/{row:06}{item.file.suffix}") for row, item in enumerate(items)]
        print("| way | ARI | groups | named |")
        for way in args.ways:
            found = WAYS[way](work, [files[start:start + args.step] for start in range(0, len(files), args.step)])
            groups = [scoreboard.Group(name, [int(pathlib.Path(file).stem) for file in members]) for name, members in found]
            groups.append(scoreboard.Group("", list(set(range(len(items))).difference(*(group.rows for group in groups)))))
            print(f"| {way} | {scoreboard.score(items, groups):.3f} | {len(found)} | {scoreboard.named_share(items, groups):.1%} |", flush=True)


if __name__ == "__main__":
    main()

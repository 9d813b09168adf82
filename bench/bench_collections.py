#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How quickly a large collection answers.

--images images with vectors of the default model are written straight into a store, in groups of
100, and a server is started on it. Processor time is that of the server, which other work on the
machine hardly changes; waits are those of one client.
"""

import argparse
import array
import http.client
import json
import os
import random
import sqlite3
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import Any

from bench_http import BOUNDARY, Server, form_data
from measure import MB, machine, percentile

GROUP = 20  # images
TICKS_PER_S = os.sysconf("SC_CLK_TCK")


class Client:
    """Requests to a server's collections on one connection."""

    def __init__(self, server: Server) -> None:
        self.pid = server.process.pid
        self.connection = http.client.HTTPConnection(server.address, timeout=600)

    def ask(self, method: str, path: str, body: bytes | None = None, **headers: str) -> Any:
        names = {name.replace("_", "-"): value for name, value in headers.items()}
        self.connection.request(method, path, body, names)
        answer = self.connection.getresponse()
        content = json.loads(answer.read())
        if answer.status >= 300:
            raise RuntimeError(f"{method} {path}: {answer.status} {content}")
        return content, str(answer.headers["ETag"])

    def processor_s(self) -> float:
        with open(f"/proc/{self.pid}/stat", encoding="ascii") as stat:
            fields = stat.read().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / TICKS_PER_S

    def memory(self) -> int:
        with open(f"/proc/{self.pid}/status", encoding="ascii") as status:
            return next(int(line.split()[1]) * 1024 for line in status if line.startswith("VmRSS"))


def make_store(program: str, folder: str, photo: str) -> str:
    """A collection of one image, which shows how the program keeps it; its id."""
    with Server(program, folder, "--collections", folder) as server:
        client = Client(server)
        made, _ = client.ask("POST", "/v1/collections", b'{"name": "Large"}',
                             Content_Type="application/json")
        path = f"/v1/collections/{made['id']}"
        client.ask("POST", path + "/images", form_data([photo]),
                   Content_Type=f"multipart/form-data; boundary={BOUNDARY}")
        while client.ask("GET", "/v1/jobs")[0]["jobs"][0]["state"] != "done":
            time.sleep(0.1)
        return str(made["id"])


def vectors(n: int, dim: int) -> Iterator[bytes]:
    """Vectors that lie together in groups: each is a piece of one long row of random numbers."""
    noise = array.array("f", (random.gauss(0, 1) for _ in range(200_000))).tobytes()
    for i in range(n):
        start = 4 * (i // GROUP * 61 % (200_000 - dim - GROUP))
        own = 4 * (i % GROUP)
        yield noise[start:start + 4 * dim - own] + noise[own:2 * own]


def fill_store(folder: str, collection: str, n: int) -> int:
    """Have `n` images more, like the one that is there; returns the bytes of a vector."""
    database = sqlite3.connect(os.path.join(folder, "collections.db"))
    [(row, size, n_numbers)] = database.execute("SELECT image, length(vector), n_numbers FROM vectors").fetchall()
    columns = [name for _, name, *_ in database.execute("PRAGMA table_info(images)")
               if name not in ("id", "number")]
    database.execute("CREATE TEMP TABLE wanted AS WITH RECURSIVE new (n) AS"
                     f" (SELECT 2 UNION ALL SELECT n + 1 FROM new WHERE n <= {n}) SELECT n FROM new")
    names = ", ".join(columns)
    database.execute(f"INSERT INTO images (id, number, {names})"
                     f" SELECT n, n, {names} FROM wanted, images WHERE id = ?", (row,))
    database.execute("INSERT INTO looks SELECT n, model, classes, colours FROM wanted, looks WHERE image = ?",
                     (row,))
    [(model,)] = database.execute("SELECT id FROM models").fetchall()
    database.executemany("INSERT INTO vectors (image, model, n_numbers, vector) VALUES (?, ?, ?, ?)",
                         ((i + 2, model, n_numbers, vector) for i, vector in enumerate(vectors(n, size // 4))))
    places = array.array("q", (part for i in range(1, n + 2)
                               for part in (i, i // GROUP, i % GROUP)))
    database.execute("UPDATE groupings SET places = ?, is_due = 0", (places.tobytes(),))
    database.execute("UPDATE collections SET next_image = ?, next_group = ?, n_images = ? WHERE id = ?",
                     (n + 2, n // GROUP + 1, n + 1, collection))
    centres = [(random.uniform(-0.9, 0.9), random.uniform(-0.9, 0.9)) for _ in range(n // GROUP + 2)]
    points = (struct.pack("qdd", i, *(random.gauss(at, 0.005) for at in centres[i // GROUP])) for i in range(1, n + 2))
    database.execute("INSERT OR REPLACE INTO maps VALUES (?, ?)", (collection, b"".join(points)))
    database.commit()
    database.close()
    return int(size)


def time_requests(client: Client, n: int, request: Callable[[int], object]) -> str:
    """'median; 99th percentile; processor time' of `n` requests, in ms."""
    waits = []
    before = client.processor_s()
    for i in range(n):
        begun = time.perf_counter()
        request(i)
        waits.append(1e3 * (time.perf_counter() - begun))
    used = 1e3 * (client.processor_s() - before) / n
    return f"{statistics.median(waits):.1f}; {percentile(waits, 0.99):.1f}; {used:.1f} ms"


def measure(client: Client, path: str, n: int) -> None:
    used = client.processor_s()
    begun = time.perf_counter()
    groups, _ = client.ask("GET", path + "/groups")
    print(f"open: {time.perf_counter() - begun:.2f} s, {client.processor_s() - used:.2f} s of work")
    numbers = [group["id"] for group in groups["groups"]]
    print("a page of groups:", time_requests(
        client, 300, lambda _: client.ask("GET", path + "/groups")))
    used = client.processor_s()
    client.ask("GET", path + "/search?images=2")
    print(f"the first search: {client.processor_s() - used:.2f} s of work")
    print("neighbours of one image:", time_requests(
        client, 100, lambda i: client.ask("GET", f"{path}/search?images={i * 97 % n + 1}")))

    def decide(i: int) -> None:
        """Until the new name is in the list."""
        _, etag = client.ask("GET", path + "/groups?limit=1")
        body = {"kind": "name", "group": numbers[i], "text": f"name {i}"}
        client.ask("POST", path + "/decisions", json.dumps(body).encode(), If_Match=etag,
                   Content_Type="application/json")
        shown, _ = client.ask("GET", path + "/groups")
        if f"name {i}" not in [group["name"] for group in shown["groups"]]:
            raise RuntimeError("the decision is not visible")

    print("a decision, until it is visible:", time_requests(client, 20, decide))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("photo")
    parser.add_argument("--images", type=int, default=100_000)
    parser.add_argument("--folder", help="where the store is made, 1.1 GB")
    parser.add_argument("--page", action="store_true", help="then measure the web page with it")
    options = parser.parse_args()
    print(machine(), file=sys.stderr)
    with tempfile.TemporaryDirectory(dir=options.folder) as folder:
        collection = make_store(options.program, folder, options.photo)
        size = fill_store(folder, collection, options.images)
        with Server(options.program, folder, "--collections", folder) as server:
            client = Client(server)
            time.sleep(3)  # what it does at the start
            first = client.memory()
            measure(client, f"/v1/collections/{collection}", options.images)
            print(f"memory: {client.memory() / MB:.0f} MB, {first / MB:.0f} MB before,"
                  f" {options.images * size / MB:.0f} MB are vectors", flush=True)
        if options.page:
            here = os.path.dirname(os.path.abspath(__file__))
            subprocess.run([f"{here}/../tests/browser/run.sh", "browser", f"{here}/bench_collection_page.mjs"], check=True,
                           env={**os.environ, "ICA_TEST_PROGRAM": options.program, "ICA_BENCH_STORE": folder})


if __name__ == "__main__":
    main()

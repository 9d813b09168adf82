#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How quickly a large collection answers.

--images images with vectors of the default model are written straight into a store, in groups of
20, and a server is started on it. Processor time is that of the server, which other work on the
machine hardly changes; waits are those of one client. With --postgres, the store is migrated to
that database and measured there.
"""

import argparse
import array
import contextlib
import functools
import http.client
import json
import os
import random
import resource
import sqlite3
import statistics
import struct
import subprocess
import sys
import tempfile
import time
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any

from bench_http import BOUNDARY, Server, form_data
from measure import MB, machine, percentile

GROUP = 20  # images
MAIN_DIRECTIONS = 30
WITH_PREVIEW = 2000  # images at each end, where the covers and the timeline begin
COLD_REQUESTS = {
    "a page of groups": "/groups",
    "a filtered page": "/images?tag=scene+7&taken_from=2010",
    "a page with all facets": "/images?facets=true",
    "the timeline with all images": "/timeline?members=1000000",
    "a preview": "/images/1/preview",
    "stored duplicates": "/duplicates",
}
TEXT_QUERIES = {"one word": "dog", "a sentence": "a puppy running on the beach", "a tag of all images": "outdoors"}
SIGLIP_DIM = 768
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
        content = answer.read()
        if "json" in answer.headers["Content-Type"]:
            content = json.loads(content)
        if answer.status >= 300:
            raise RuntimeError(f"{method} {path}: {answer.status} {content!r}")
        return content, str(answer.headers["ETag"])

    def processor_s(self) -> float:
        with open(f"/proc/{self.pid}/stat", encoding="ascii") as stat:
            fields = stat.read().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / TICKS_PER_S

    def memory(self, field: str = "VmRSS") -> int:
        """Resident bytes now, or with VmHWM at their peak."""
        with open(f"/proc/{self.pid}/status", encoding="ascii") as status:
            return next(int(line.split()[1]) * 1024 for line in status if line.startswith(field))


def serve(program: str, folder: str, url: str | None = None) -> Server:
    """Without SigLIP and Tesseract, whose background passes would disturb the measurements."""
    store = ["--collections", url, "--blobs", os.path.join(folder, "blobs")] if url else ["--collections", folder]
    return Server(program, folder, *store, "--models-dir", os.path.join(folder, "no-models"), "--default-text", "off")


def make_store(program: str, folder: str, photo: str) -> str:
    """A collection of one image, which shows how the program keeps it; its id."""
    with serve(program, folder) as server:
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
    """Pieces of one long row of random numbers. As in real embeddings, a few directions have most of
    the variance: these are the group's, the rest is the image's own. Every hundredth is a duplicate."""
    size = 2_000_000
    noise = array.array("f", (random.gauss(0, 1) for _ in range(size)))
    weak, strong = noise.tobytes(), array.array("f", (8 * x for x in noise)).tobytes()
    for number in range(2, n + 2):
        group = 4 * (number // GROUP * 61 % (size - dim))
        own = 4 * ((number - (number % 100 == 50)) * 7919 % (size - dim))
        yield strong[group:group + 4 * MAIN_DIRECTIONS] + weak[own:own + 4 * (dim - MAIN_DIRECTIONS)]


def fill_images(database: sqlite3.Connection, n: int) -> int:
    """Add `n` images like the one that is there; returns the bytes of a vector."""
    [(row, model, n_numbers, size)] = database.execute("SELECT image, model, n_numbers, length(vector) FROM vectors")
    varied = {"id": "n", "number": "n", "path": "CAST(printf('%d/IMG_%06d.jpg', 2000 + n % 25, n) AS BLOB)",
              "sha256": "printf('%064d', n)", "camera": "'Camera ' || (n % 7)",
              "taken_at": f"strftime('%Y:%m:%d %H:%M:%S', '2000-01-01', (n / {GROUP} * 9131 / {n // GROUP + 1}) || ' days',"
                          f" (n % {GROUP}) || ' hours')",
              "tags": "printf('thing %d, scene %d, outdoors', n % 500, n % 30)"}
    columns = [name for _, name, *_ in database.execute("PRAGMA table_info(images)")]
    database.execute("CREATE TEMP TABLE wanted AS WITH RECURSIVE new (n) AS"
                     f" (SELECT 2 UNION ALL SELECT n + 1 FROM new WHERE n <= {n}) SELECT n FROM new")
    database.execute(f"INSERT INTO images SELECT {', '.join(varied.get(name, name) for name in columns)}"
                     " FROM wanted, images WHERE id = ?", (row,))
    database.executemany("INSERT INTO vectors (image, model, n_numbers, vector) VALUES (?, ?, ?, ?)",
                         ((i + 2, model, n_numbers, vector) for i, vector in enumerate(vectors(n, size // 4))))
    database.execute("INSERT INTO looks SELECT n, model, classes, colours FROM wanted, looks WHERE image = ?", (row,))
    database.execute("INSERT INTO previews SELECT n, jpeg FROM wanted, previews WHERE image = ? AND n NOT BETWEEN ? AND ?",
                     (row, WITH_PREVIEW, n - WITH_PREVIEW))
    return int(size)


def fill_decisions(database: sqlite3.Connection, collection: str, n_groups: int, n: int) -> None:
    """`n` names for groups, the last one undone."""
    def decision(number: int) -> tuple[object, ...]:
        group = 1 + number % (n_groups - 1)
        members = array.array("q", range(group * GROUP, (group + 1) * GROUP)).tobytes()
        return collection, number, int(number == n), group, n_groups * GROUP, GROUP, members, f"album {number}"

    columns = ", ".join(name for _, name, *_ in database.execute("PRAGMA table_info(decisions)").fetchall()[:11])  # later ones have defaults
    database.executemany(f"INSERT INTO decisions ({columns}) VALUES (?, ?, 'name', ?, 0, ?, ?, ?, ?, x'', ?)",
                         map(decision, range(1, n + 1)))


def fill_store(folder: str, collection: str, n: int, n_decisions: int) -> int:
    """Write what updates and users would have; returns the bytes of a vector."""
    database = sqlite3.connect(os.path.join(folder, "collections.db"))
    size = fill_images(database, n)
    fill_decisions(database, collection, n // GROUP, n_decisions)
    places = array.array("q", (part for i in range(1, n + 2) for part in (i, i // GROUP, i % GROUP)))
    database.execute("UPDATE groupings SET places = ?, is_due = 0", (places.tobytes(),))
    database.execute("UPDATE collections SET next_image = ?, next_group = ?, n_images = ?, revision = revision + 1,"
                     " images_revision = revision + 1 WHERE id = ?", (n + 2, (n + 1) // GROUP + 1, n + 1, collection))
    database.execute("UPDATE collection_models SET revision = revision + 1")
    centres = [(random.uniform(-0.9, 0.9), random.uniform(-0.9, 0.9)) for _ in range(n // GROUP + 2)]
    points = (struct.pack("qdd", i, *(random.gauss(at, 0.005) for at in centres[i // GROUP])) for i in range(1, n + 2))
    database.execute("INSERT OR REPLACE INTO maps VALUES (?, ?)", (collection, b"".join(points)))
    database.commit()
    database.close()
    return size


def migrate(program: str, folder: str, url: str) -> None:
    """The generated images have no files, so the command fails after it has copied everything else."""
    done = subprocess.run([program, "collections", "migrate", "--to-blobs", os.path.join(folder, "blobs"), folder, url],
                          stderr=subprocess.PIPE, text=True, check=False)
    if "Migrated and verified" not in done.stderr:
        sys.exit(done.stderr[-1000:])


def timed(work: Callable[[], object]) -> float:
    begun = time.perf_counter()
    work()
    return time.perf_counter() - begun


def upload(client: Client, path: str, photos: list[str]) -> None:
    """Send photos, and wait until the collection is up to date."""
    answer, _ = client.ask("POST", path + "/images", form_data(photos),
                           Content_Type=f"multipart/form-data; boundary={BOUNDARY}")
    while (state := client.ask("GET", f"/v1/jobs/{answer['job']['id']}")[0]["state"]) != "done":
        if state not in ("waiting", "running"):
            raise RuntimeError(f"the job is {state}")
        time.sleep(0.02)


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


def measure_cold(program: str, folder: str, url: str | None, path: str) -> None:
    """Each request is the first one of a new server; the system has the file in its cache."""
    for name, rest in COLD_REQUESTS.items():
        waits = []
        for _ in range(5):
            with serve(program, folder, url) as server:
                waits.append(timed(functools.partial(Client(server).ask, "GET", path + rest)))
        print(f"{name}, cold: {1e3 * statistics.median(waits):.1f} ms", flush=True)


def measure_warm(client: Client, path: str, n: int) -> None:
    numbers = [group["id"] for group in client.ask("GET", path + "/groups")[0]["groups"]]
    etag = client.ask("GET", path)[1]

    def change(rest: str, body: dict[str, object]) -> None:
        nonlocal etag
        _, etag = client.ask("POST", path + rest, json.dumps(body).encode(), If_Match=etag,
                             Content_Type="application/json")

    for name, rest in COLD_REQUESTS.items():
        print(f"{name}:", time_requests(client, 20, functools.partial(lambda to, _: client.ask("GET", to), path + rest)))
    print("naming a group:", time_requests(
        client, 20, lambda i: change("/decisions", {"kind": "name", "group": numbers[i], "text": f"name {i}"})))
    print("merging two groups:", time_requests(
        client, 20, lambda i: change("/decisions", {"kind": "gather", "group": numbers[i], "groups": [numbers[i + 20]]})))
    print("adding 1,000 images to a new album:", time_requests(client, 5, lambda i: change(
        "/decisions", {"kind": "album-add", "text": f"album {i}", "images": random.sample(range(1, n + 1), 1000)})))
    album = client.ask("GET", path + "/albums")[0]["albums"][0]["id"]
    print("opening it, with all its images:", time_requests(
        client, 5, lambda _: [client.ask("GET", path + rest) for rest in (f"/albums/{album}", f"/images?album={album}&limit=1000")]))
    print("undo:", time_requests(client, 5, lambda _: change("/undo", {})))
    print(f"memory before any search: {client.memory() / MB:.0f} MB")
    print(f"duplicates after a change: {timed(lambda: client.ask('GET', path + '/duplicates')):.2f} s")
    print(f"the first search: {timed(lambda: client.ask('GET', path + '/search?images=2')):.2f} s")
    print("neighbours of one image:", time_requests(
        client, 50, lambda i: client.ask("GET", f"{path}/search?images={i * 97 % n + 1}")))


def measure_text(client: Client, path: str, state: str) -> None:
    def search(text: str, _: int = 0) -> None:
        client.ask("GET", f"{path}/search?limit=200&text={urllib.parse.quote(text)}")

    first_s = timed(lambda: search(TEXT_QUERIES["a sentence"]))
    print(f"text search {state}, the first one: {first_s:.2f} s")
    for name, text in TEXT_QUERIES.items():
        print(f"text search {state}, {name}:", time_requests(client, 20, functools.partial(search, text)), flush=True)


def fill_siglip(folder: str, n: int) -> None:
    """Give up to `n` queued images an embedding, as the background pass does."""
    with contextlib.closing(sqlite3.connect(os.path.join(folder, "collections.db"), timeout=60)) as database, database:
        queued = database.execute("SELECT image, model FROM embedding_queue ORDER BY random() LIMIT ?", (n,)).fetchall()
        database.executemany("INSERT INTO vectors (image, model, n_numbers, vector) VALUES (?, ?, ?, ?)",
                             ((*row, SIGLIP_DIM, vector)
                              for row, vector in zip(queued, vectors(len(queued), SIGLIP_DIM), strict=True)))


def measure_text_with_siglip(program: str, folder: str, path: str, models_dir: str, n: int) -> None:
    """The server runs no jobs: the images have no files, so fill_siglip() stands in for the pass."""
    with Server(program, folder, "--collections", folder, "--models-dir", models_dir, "--no-jobs") as server:
        client = Client(server)
        measure_text(client, path, "with SigLIP, 0 % embedded")
        fill_siglip(folder, n * 9 // 10)
        measure_text(client, path, "with SigLIP, 90 % embedded")
        waits = []
        for _ in range(20):
            fill_siglip(folder, 8)
            waits.append(timed(lambda: client.ask("GET", f"{path}/search?limit=200&text=dog")))
        print(f"text search with SigLIP, one word, after each batch of the pass: {1e3 * statistics.median(waits):.1f} ms")
        fill_siglip(folder, n)
        measure_text(client, path, "with SigLIP, 100 % embedded")
        print(f"memory with both models' embeddings: {client.memory() / MB:.0f} MB")


def measure_adding(client: Client, path: str, photos: list[str]) -> None:
    """The embedding's share is what a one-off run takes for the same photos."""
    def embed() -> None:
        client.ask("POST", "/v1/embed", form_data(photos), Content_Type=f"multipart/form-data; boundary={BOUNDARY}")

    embed()
    embedding_s = timed(embed)
    total_s = timed(lambda: upload(client, path, photos))
    print(f"adding {len(photos)} photos: {total_s - embedding_s:.2f} s beside {embedding_s:.2f} s of embedding")


def measure_regrouping(client: Client, path: str) -> None:
    for settings in ({"by": "setting"}, {"by": "colour"}, {"into": "receipts, pets, whiteboards"}):
        start_s, before_s = time.monotonic(), client.processor_s()
        client.ask("POST", path + "/groupings", json.dumps({"settings": settings}).encode(), Content_Type="application/json")
        while any(grouping["due"] for grouping in client.ask("GET", path)[0]["groupings"]):
            time.sleep(0.1)
        print(f"grouping {settings}: {time.monotonic() - start_s:.1f} s, {client.processor_s() - before_s:.1f} s of processor time", flush=True)
        while any(job["state"] in ("queued", "running") for job in client.ask("GET", "/v1/jobs")[0]["jobs"]):
            time.sleep(0.1)


def measure_exports(program: str, folder: str, collection: str) -> None:
    """The first export after the groups have changed computes the scores, and later ones read them."""
    command = [program, "collections", "show", collection, "--format", "csv", "--quiet", "--collections", folder]
    for name in ("the first", "the second", "the third"):
        before_s = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        wait_s = timed(lambda: subprocess.run(command, stdout=subprocess.DEVNULL, check=True))
        used_s = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before_s
        print(f"CSV export, {name}: {wait_s:.2f} s, {used_s:.2f} s of processor time", flush=True)
    with serve(program, folder) as server:
        wait_s = timed(lambda: Client(server).ask("GET", f"/v1/collections/{collection}/files"))
        print(f"the list of an archive's files, cold: {wait_s:.2f} s")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("photo", nargs="+", help="the first is the pattern of all images; the others are added last")
    parser.add_argument("--images", type=int, default=100_000)
    parser.add_argument("--decisions", type=int, default=10_000)
    parser.add_argument("--folder", help="where the store is made, 1.1 GB")
    parser.add_argument("--page", action="store_true", help="then measure the web page with it")
    parser.add_argument("--exports", action="store_true", help="measure only the exports")
    parser.add_argument("--siglip", metavar="MODELS_DIR", help="a store of models with SigLIP, to measure text search with it")
    parser.add_argument("--postgres", metavar="URL", help="an empty PostgreSQL database")
    options = parser.parse_args()
    if options.postgres and (options.page or options.siglip or options.exports):
        parser.error("--page, --exports and --siglip only work with SQLite")
    print(machine(), file=sys.stderr)
    os.environ["ICA_NO_CACHE"] = "1"
    with tempfile.TemporaryDirectory(dir=options.folder) as folder:
        collection = make_store(options.program, folder, options.photo[0])
        path = f"/v1/collections/{collection}"
        size = fill_store(folder, collection, options.images, options.decisions)
        with serve(options.program, folder) as server:
            client = Client(server)
            client.ask("POST", path + "/redo", If_Match=client.ask("GET", path)[1])  # derives the assignments
            print(f"duplicates of all images, once: {timed(lambda: client.ask('GET', path + '/duplicates')):.1f} s")
        if options.exports:
            measure_exports(options.program, folder, collection)
            return
        if options.postgres:
            migrate(options.program, folder, options.postgres)
        measure_cold(options.program, folder, options.postgres, path)
        with serve(options.program, folder, options.postgres) as server:
            client = Client(server)
            measure_warm(client, path, options.images)
            print(f"memory: {client.memory() / MB:.0f} MB, of which {options.images * size / MB:.0f} MB are vectors",
                  flush=True)
            measure_text(client, path, "without SigLIP")
            if options.photo[1:]:
                measure_adding(client, path, options.photo[1:])
            measure_regrouping(client, path)
        if options.siglip:
            measure_text_with_siglip(options.program, folder, path, options.siglip, options.images)
        if options.page:
            here = os.path.dirname(os.path.abspath(__file__))
            subprocess.run([f"{here}/../tests/browser/run.sh", "browser", f"{here}/bench_collection_page.mjs"], check=True,
                           env={**os.environ, "ICA_TEST_PROGRAM": options.program, "ICA_BENCH_STORE": folder})


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Milliseconds of a text search in a server's library.

    bench_library_search.py PROGRAM PHOTOS [--images 100000] [--store STORE]

The library is made of links to PHOTOS, and its index of copies of their rows. With STORE, which holds
SigLIP, the index has SigLIP's embeddings of all images too. --images is at least 10,000.
"""
import argparse
import datetime
import json
import os
import pathlib
import sqlite3
import subprocess
import tempfile
import time
import urllib.parse
import urllib.request

from measure import clean_environment, find_images, machine, run, spread

SIGLIP = "siglip-base-patch16-224"
QUERIES = ["dog", "animals", "puppy on the beach", "crianças brincando na neve", "a man repairing his old bicycle",
           "Lisbon", "last summer", "beach in Portugal 2024"]
TOWNS = [(52.52, 13.40), (38.72, -9.14), (41.90, 12.50), (-22.91, -43.20), (40.71, -74.01)]
ROUNDS = 7
IDLE_MS = 20


def date_and_position(number: int) -> tuple[str, float, float]:
    """A photo every two hours, each at another position, and another town every 250 photos."""
    latitude, longitude = TOWNS[number // 250 % len(TOWNS)]
    taken = datetime.datetime(2026, 12, 1, tzinfo=datetime.timezone.utc) - datetime.timedelta(hours=2 * number)
    return taken.strftime("%Y:%m:%d %H:%M:%S"), latitude + number % 97 / 5000, longitude + number % 89 / 5000


def multiply(index: pathlib.Path, library: pathlib.Path, n_images: int) -> None:
    database = sqlite3.connect(index)
    rows = database.execute("SELECT id, path FROM files WHERE reason IS NULL ORDER BY generation, path").fetchall()
    n_photos = len({path for _, path in rows})
    with database:
        for number in range(n_photos, n_images):
            path = library / f"{2000 + number // 5000}/holiday {number // 250}/IMG_{number}.jpg"
            copied = rows[number % n_photos::n_photos]
            path.parent.mkdir(parents=True, exist_ok=True)
            path.symlink_to((library / copied[0][1].decode()).resolve())
            for row, _ in copied:
                added = database.execute(
                    "INSERT INTO files (generation, path, size, mtime_ns, reading, facts_stamp, date_kind, taken_at, latitude, longitude) "
                    "SELECT generation, ?, size, mtime_ns, reading, 0, 3, ?, ?, ? FROM files WHERE id = ?",
                    (bytes(path.relative_to(library)), *date_and_position(number), row)).lastrowid
                database.execute("INSERT INTO vectors SELECT ?, vector FROM vectors WHERE file = ?", (added, row))
    database.close()


def milliseconds(url: str, text: str) -> float:
    start = time.monotonic()
    with urllib.request.urlopen(f"{url}/v1/search?{urllib.parse.urlencode({'text': text})}") as answer:
        json.load(answer)
    return 1000 * (time.monotonic() - start)


def processor_ms(pid: int) -> float:
    user, system = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
    return 1000 * (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def is_busy(pid: int) -> bool:
    before = processor_ms(pid)
    time.sleep(1)
    return processor_ms(pid) - before > IDLE_MS


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("photos")
    parser.add_argument("--images", type=int, default=100000)
    parser.add_argument("--store")
    args = parser.parse_args()
    print(machine())
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        library, index = work / "library", work / "index.db"
        library.mkdir()
        for number, photo in enumerate(find_images([args.photos])):
            (library / f"{number}.jpg").symlink_to(pathlib.Path(photo).resolve())
        flags = ["--index", str(index), "--models-dir", args.store or str(work / "no-models")]
        for model in [[], *([["--model", SIGLIP]] if args.store else [])]:
            run([args.program, "index", "update", library, *flags, *model], env=clean_environment())
        multiply(index, library, args.images)
        serve = [args.program, "serve", "--port", "0", "--web-port", "0", "--library", str(library), *flags,
                 "--follow-links-to", "/",
                 "--collections", str(work / "collections"), "--keys", str(work / "keys.json"), "--log-level", "info"]
        with (work / "log").open("w") as log, \
                subprocess.Popen(serve, stdout=subprocess.PIPE, stderr=log, text=True, env=clean_environment()) as server:
            try:
                url = next(iter(server.stdout or [])).split()[-1]
                while "embeddings of efficientnet-lite2 are in memory" not in (work / "log").read_text() and server.poll() is None:
                    time.sleep(0.2)
                while is_busy(server.pid):  # it compares the folder with SigLIP's embeddings too
                    pass
                for text in QUERIES:
                    milliseconds(url, text)
                    before = processor_ms(server.pid)
                    times = [milliseconds(url, text) for _ in range(ROUNDS)]
                    worked = (processor_ms(server.pid) - before) / ROUNDS
                    print(f"{spread(times, '%.0f')} ms, {worked:.0f} ms of processor time: {text}", flush=True)
            finally:
                server.terminate()


if __name__ == "__main__":
    main()

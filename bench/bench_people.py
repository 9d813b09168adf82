# SPDX-License-Identifier: Apache-2.0
"""How well and how fast faces are grouped, through a server with the face models installed.

    bench_people.py PROGRAM lfw|families|children|children-dated|children-staggered FOLDER [--tuning]
    bench_people.py PROGRAM scale
    bench_people.py PROGRAM edits PHOTOS

FOLDER is LFW, the families of FIW, or FG-NET. Half of the identities chose the thresholds; the score
is that of the other half unless --tuning is given. A face that is not found counts as a group of one.
"""
import argparse
import collections
import contextlib
import json
import re
import socket
import sqlite3
import subprocess
import tempfile
import time
import urllib.request
import zlib
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import numpy as np
from PIL import Image

Photo = list[tuple[Path, str]]  # portraits that stand side by side, each with its identity
Library = dict[str, Photo]  # by file name
Edit = Callable[[Image.Image], Image.Image]


class Server:
    def __init__(self, program: str, store: Path) -> None:
        with socket.create_server(("127.0.0.1", 0)) as api, socket.create_server(("127.0.0.1", 0)) as web:
            self.port, web_port = api.getsockname()[1], web.getsockname()[1]
        self.process = subprocess.Popen([program, "serve", "--collections", store, f"--port={self.port}", f"--web-port={web_port}",
                                         "--no-background-embedding"], stdout=subprocess.DEVNULL)
        while self.process.poll() is None:
            with contextlib.suppress(OSError):
                self.ask("")
                break
            time.sleep(0.1)

    def ask(self, path: str, method: str = "GET", root: str = "collections", **body: object) -> Any:
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}/v1/{root}{path}", method=method,
                                         data=json.dumps(body).encode() if body else None, headers={"Content-Type": "application/json"})
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)

    def add(self, folder: Path) -> str:
        settings = {"strategy": "events", "describer": "none"}
        url = f"/{self.ask('', 'POST', name=folder.name, folder=str(folder), settings=settings)['id']}"
        self.ask(url + "/people", "PATCH", enabled=True)
        return url

    def wait_for_jobs(self) -> None:
        while any(job["state"] in ("waiting", "running") for job in self.ask("", root="jobs")["jobs"]):
            time.sleep(0.2)

    def wait(self, url: str, n_images: int) -> None:
        while (state := self.ask(url + "/people"))["working"] or state["total"] < n_images:
            time.sleep(1)


def libraries(kind: str, folder: Path, tuning: bool) -> Iterator[Library]:
    def is_chosen(identity: str) -> bool:
        return (zlib.crc32(identity.encode()) % 2 == 0) == tuning

    folders = [one for one in sorted(folder.iterdir()) if is_chosen(one.name)]
    if kind == "lfw":
        people = [sorted(person.iterdir()) for person in folders]
        chosen = [paths[:20] for paths in people if len(paths) >= 10][:80] + [paths for paths in people if len(paths) == 1][:500]
        yield {path.name: [(path, path.parent.name)] for paths in chosen for path in paths}
    elif kind == "families":
        for family in folders[:60]:
            photos: Library = {}
            for path in sorted(family.glob("*/*.jpg")):
                photos.setdefault(path.name.split("_")[0] + ".jpg", []).append((path, path.parent.name))
            yield photos
    else:
        def name(path: Path) -> str:
            born = 2001 + (zlib.crc32(b"b" + path.name[:3].encode()) % 12 if kind == "children-staggered" else 0)
            return path.name if kind == "children" else f"IMG_{born + int(path.name[4:6])}0701_120000 {path.name}"

        yield {name(path): [(path, path.name[:3])] for path in folder.iterdir() if is_chosen(path.name[:3]) and int(path.name[4:6]) <= 12}


def write(library: Library, folder: Path) -> None:
    folder.mkdir()
    for name, photo in library.items():
        portraits = [Image.open(path) for path, _ in photo]
        width, height = portraits[0].size
        sheet = Image.new("RGB", (width * len(portraits), height))
        for i, portrait in enumerate(portraits):
            sheet.paste(portrait, (i * width, 0))
        sheet.save(folder / name, quality=95)


def pairs_of(server: Server, url: str, library: Library) -> Iterator[tuple[str, str]]:
    """Identity and found person of each portrait."""
    for image in server.ask(url + "/images?limit=10000")["images"]:
        photo = library[image["name"]]
        faces = server.ask(f"{url}/faces?images={image['id']}")["faces"]
        for i, (path, identity) in enumerate(photo):
            covering = [face["person"] for face in faces for x, y, width, height in [face["box"]]
                        if x < (i + 0.5) / len(photo) < x + width and y < 0.5 < y + height]
            yield url + identity, f"{url} {covering[0]}" if covering else f"missed {path}"


def score(server: Server, work: Path, sets: list[Library]) -> None:
    urls = []
    for i, library in enumerate(sets):
        write(library, work / str(i))
        urls.append(server.add(work / str(i)))
    pairs: list[tuple[str, str]] = []
    for url, library in zip(urls, sets, strict=True):
        server.wait(url, len(library))
        pairs += pairs_of(server, url, library)
    both = collections.Counter(pairs)
    identities, people = (collections.Counter(side) for side in zip(*pairs, strict=True))
    precision = sum(both[pair] / people[pair[1]] for pair in pairs) / len(pairs)
    recall = sum(both[pair] / identities[pair[0]] for pair in pairs) / len(pairs)
    print(f"{len(pairs)} faces of {len(identities)} people, {sum(name.startswith('missed') for name in people)} not found: "
          f"BCubed precision {precision:.3f}, recall {recall:.3f}, F {2 * precision * recall / (precision + recall):.3f}")


def scale(server: Server, work: Path) -> None:
    """Put synthetic faces straight into the store: 2,000 people of Zipf's sizes, and a quarter strangers."""
    (work / "empty").mkdir()
    url = server.add(work / "empty")
    random = np.random.default_rng(1)
    people = random.normal(size=(2000, 256))
    shares = 1 / np.arange(1, 2001)
    box = np.full(4, 0.2, "<f4").tobytes()
    store = sqlite3.connect(work / "store/collections.db", timeout=60)
    (model,) = store.execute("SELECT id FROM models WHERE name = 'faces'").fetchone()
    blanks = [name for _, name, _, is_required, default, _ in store.execute("PRAGMA table_info(images)").fetchall()[3:] if is_required and not default]
    for numbers in (range(1, 100_001), range(100_001, 100_101)):
        with store:
            for number in numbers:
                store.execute(f"INSERT INTO images (id, collection, number, {', '.join(blanks)}) VALUES (?, ?, ?{', 0' * len(blanks)})", (number, url[1:], number))
                store.execute("INSERT INTO vectors VALUES (NULL, ?, ?, 0, x'')", (number, model))
                for cell, person in enumerate(random.choice(2000, 2, replace=False, p=shares / shares.sum())):
                    face = people[person] * (random.random() > 0.25) + 0.85 * random.normal(size=256)
                    store.execute("INSERT INTO annotations VALUES (?, ?, ?, 0, ?, 0, '', 1, ?, '')",
                                  (number, model, cell, box, (face / np.linalg.norm(face)).astype("<f4").tobytes()))
        start = time.monotonic()
        while store.execute("SELECT 1 FROM annotations WHERE cluster = 0 LIMIT 1").fetchall():
            time.sleep(0.1)
        grouped = time.monotonic()
        n_people = len(server.ask(url + "/people")["people"])
        peak_kb = re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{server.process.pid}/status").read_text())[0]
        print(f"{2 * len(numbers)} new faces: {grouped - start:.1f} s, peak {int(peak_kb) // 1000} MB; "
              f"{n_people} people listed in {time.monotonic() - grouped:.2f} s")


def crop(left: float, top: float, right: float, bottom: float) -> Edit:
    return lambda image: image.crop((int(left * image.width), int(top * image.height), int(right * image.width), int(bottom * image.height)))


EDITS: dict[str, Edit] = {
    "saved again": lambda image: image,
    "resized to 70 %": lambda image: image.resize((image.width * 7 // 10, image.height * 7 // 10),
                                                  Image.Resampling.NEAREST if image.mode == "I" else Image.Resampling.LANCZOS),
    "cropped by 15 % and 10 %": crop(0, 0, 0.85, 0.9),
    "cropped by 40 % and 10 %": crop(0.4, 0.1, 1, 1),
    "mirrored": lambda image: image.transpose(Image.Transpose.FLIP_LEFT_RIGHT),
    "tilted by 3 degrees": lambda image: crop(0.05, 0.05, 0.95, 0.95)(image.rotate(3)),
    "turned sideways": lambda image: image.transpose(Image.Transpose.ROTATE_90),
    "turned upside down": lambda image: image.transpose(Image.Transpose.ROTATE_180),
}


def edits(server: Server, work: Path, folder: Path) -> None:
    """Count the faces that keep their ids, and so their corrections. The truth is a map of the ids that is edited like the photo."""
    photos = {path.name: Image.open(path).convert("RGB") for path in folder.glob("*.jpg")}
    (work / "photos").mkdir()
    url = server.add(work / "photos")
    server.wait_for_jobs()

    def faces_after(edit: Edit, quality: int) -> list[tuple[str, int, list[float]]]:
        for name, photo in photos.items():
            edit(photo).save(work / "photos" / name, quality=quality)
        server.ask(url + "/update", "POST")
        server.wait_for_jobs()
        server.wait(url, len(photos))
        return [(image["name"], face["id"], face["box"]) for image in server.ask(url + "/images?limit=10000")["images"]
                for face in server.ask(f"{url}/faces?images={image['id']}")["faces"]]

    maps = {name: Image.new("I", photo.size) for name, photo in photos.items()}
    ids = set()
    for name, face, (x, y, width, height) in faces_after(Image.Image.copy, 95):
        across, down = maps[name].size
        maps[name].paste(face, (int(x * across), int(y * down), int((x + width) * across), int((y + height) * down)))
        ids.add(face)
    print(f"{len(ids)} faces in {len(photos)} photos")
    for title, one in EDITS.items():
        for step, edit, quality in ((title, one, 70), ("  and restored", Image.Image.copy, 95)):
            counts: collections.Counter[str] = collections.Counter()
            for name, face, (x, y, width, height) in faces_after(edit, quality):
                truth = np.asarray(edit(maps[name]))
                wanted = truth[int((y + height / 2) * truth.shape[0]), int((x + width / 2) * truth.shape[1])]
                counts["kept" if face == wanted else "another's id" if face in ids else "new id" if wanted else "not found before"] += 1
            print(f"{step}: {dict(counts)}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("kind", choices=["lfw", "families", "children", "children-dated", "children-staggered", "scale", "edits"])
    parser.add_argument("folder", type=Path, nargs="?")
    parser.add_argument("--tuning", action="store_true")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        server = Server(options.program, Path(work, "store"))
        try:
            if options.kind == "scale":
                scale(server, Path(work))
            elif options.kind == "edits":
                edits(server, Path(work), options.folder)
            else:
                score(server, Path(work), list(libraries(options.kind, options.folder, options.tuning)))
        finally:
            server.process.terminate()
            server.process.wait()


if __name__ == "__main__":
    main()

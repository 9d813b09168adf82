# SPDX-License-Identifier: Apache-2.0
"""Dates and places in text search: in folders, in a library and in collections."""
import contextlib
import datetime
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess
import time
import urllib.parse

import server as support
from camera_roll import PHONE, PLACES, with_exif
from collection_server import PATIENCE_S, CollectionTest, Keeper
from test_clean_up_safety import face, listed, xmp

INDEXES = pathlib.Path(support.HERE, "..", "data", "indexes")
RIO = (-22.9068, -43.1729)
TAKEOUT = {"title": "takeout.jpg", "photoTakenTime": {"timestamp": "1726833600"},  # 20 September 2024
           "geoData": {"latitude": PLACES["Rome"][0], "longitude": PLACES["Rome"][1]}}
# name: (sample, local time, position)
ROLL = {
    "z-first.jpg": ("mug-1", "2025-07-12 10:00", PLACES["Lisbon"]),
    "second-camera.jpg": ("clock-1", "2025-07-12 13:00", None),
    "a-last.jpg": ("mushroom-1", "2025-07-12 17:00", PLACES["Lisbon"]),
    "home.jpg": ("mushroom-2", "2025-12-24 18:00", PLACES["Berlin"]),
    "south.jpg": ("mushroom-3", "2024-01-20 12:00", RIO),
    "Lisboa/scan.jpg": ("mug-2", None, None),
    "IMG_2025.jpg": ("clock-2", None, None),
    "garden 2025.jpg": ("clock-4", None, None),
    "IMG-20240704-WA0001.jpg": ("clock-3", None, None),
    "takeout.jpg": ("mug-3", None, None),
}
LISTS = {
    "Lisbon": ["z-first.jpg", "second-camera.jpg", "a-last.jpg", "Lisboa/scan.jpg"],
    "2025": ["z-first.jpg", "second-camera.jpg", "a-last.jpg", "home.jpg", "garden 2025.jpg"],
    "Natal 2025": ["home.jpg"],
    "summer 2024": ["south.jpg", "IMG-20240704-WA0001.jpg"],
    "fotos de Roma en septiembre de 2024": ["takeout.jpg"],
    "in Japan": [],
}


def photo(sample, taken, position):
    content = pathlib.Path(support.SAMPLES, f"{sample}.jpg").read_bytes()
    return with_exif(content, datetime.datetime.fromisoformat(taken), PHONE, position) if taken else content


class SearchFilters(CollectionTest):
    def setUp(self):
        super().setUp()
        self.index = self.folder / "index.db"
        self.model = support.SMALL_MODEL[:4]  # it has no text search

    def write_roll(self):
        self.write([(name, photo(*facts)) for name, facts in ROLL.items()])
        self.write([("takeout.jpg.json", json.dumps(TAKEOUT).encode())])

    def run_program(self, *arguments):
        done = subprocess.run([support.PROGRAM, *map(str, arguments), *self.model], stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def run_search(self, text, *flags):
        return self.run_program("search", text, "-r", self.photos, "--index", self.index, *flags)

    def in_folder(self, text, *flags):
        results = json.loads(self.run_search(text, "-f", "json", *flags).stdout)["results"]
        return [os.path.relpath(hit["image_id"], self.photos) for hit in results]

    @contextlib.contextmanager
    def serve_both(self):
        """Gives the server, and a function that asks its library and its collection, which must agree."""
        self.run_program("collections", "add", self.photos, "--collections", self.store, "--describer", "none")
        with Keeper("--collections", str(self.store), "--library", str(self.photos),
                    "--describer", "none", *self.model) as server:
            deadline = time.monotonic() + PATIENCE_S
            while not server.get("/v1/library")["model"]:
                self.assertLess(time.monotonic(), deadline)
                time.sleep(0.05)
            collection = server.get("/v1/collections")["collections"][0]["id"]

            def ask(text, **parameters):
                query = urllib.parse.urlencode({"text": text, **parameters})
                library = server.get(f"/v1/search?{query}")
                kept = server.get(f"/v1/collections/{collection}/search?{query}")
                names = [image["name"] for image in kept["images"]]
                self.assertEqual([hit["image_id"] for hit in library["results"]], names, text)
                for member in ("filters", "content", "matching"):
                    self.assertEqual(library.get(member), kept.get(member), text)
                return names, kept
            yield server, ask

    def missed_places(self, places):
        """The names that do not find the photo taken at their position."""
        self.write((f"{i}.jpg", photo("mug-1", "2025-07-12 10:00", at)) for i, at in enumerate(places.values()))

        def found(name):
            return subprocess.run([support.PROGRAM, "search", name, "-r", self.photos, "--index", self.index,
                                   "-f", "paths", *self.model], capture_output=True, text=True, check=False).stdout
        return [name for i, name in enumerate(places) if f"/{i}.jpg" not in found(name)]

    def test_districts_islands_parks_and_short_names(self):
        self.assertEqual(self.missed_places({
            "Brooklyn": (40.7033, -73.9881), "Hollywood": (34.1016, -118.3267), "Santa Monica": (34.0094, -118.4973),
            "Rio": (-22.9711, -43.1822), "Santorini": (36.4618, 25.3753), "Yosemite": (37.7456, -119.5936),
            "Machu Picchu": (-13.1631, -72.545), "Vegas": (36.1126, -115.1767), "Jerusalem": (31.7767, 35.2345),
            "Los Angeles": (34.1016, -118.3267), "Oia, Santorini": (36.4618, 25.3753)}), [])

    def test_famous_destinations(self):
        rows = [line.split("\t") for line in (INDEXES.parent / "destinations.tsv").read_text().splitlines()[1:]]
        missed = self.missed_places({name: (float(north), float(east)) for name, north, east in rows})
        self.assertEqual(missed, [])

    def test_dates_and_places_alone_list_by_date_with_any_model(self):
        self.write_roll()
        with self.serve_both() as (server, ask):
            for text, names in LISTS.items():
                self.assertEqual(ask(text)[0], names, text)
            names, answer = ask("Lisbon in jul 2025", language="pt", limit=2)
            self.assertEqual((names, answer["content"], answer["matching"]), (LISTS["Lisbon"][:2], "", 3))
            self.assertEqual(answer["filters"], [
                {"kind": "place", "text": "Lisbon", "label": "Lisboa", "images": 4, "text_without": "in jul 2025"},
                {"kind": "date", "text": "in jul 2025", "label": "julho de 2025", "images": 3, "text_without": "Lisbon"}])
            search = ("collections", "search", "photos", "Lisbon in Japan", "--format", "json")
            local = self.run_program(*search, "--collections", self.store)
            remote = self.run_program(*search, "--server", f"http://127.0.0.1:{server.port}")
            self.assertEqual((remote.stdout, remote.stderr), (local.stdout, local.stderr))
            self.assertIn("Place filter: Japan (0 images)", local.stderr)
        self.assertEqual(self.in_folder("Lisbon"), LISTS["Lisbon"])
        done = self.run_search("2025", "--limit", 2)
        self.assertIn("2 of 5 matching images, by date.", done.stdout)
        self.assertIn("Date filter: 2025 (5 images)", done.stderr)

    def test_faces_captions_and_keywords_are_found_and_excluded(self):
        self.model = ()
        self.write([(f"{i}.jpg", photo(f"mug-{i}", None, None)) for i in range(1, 5)])
        self.write([("1.jpg.xmp", xmp(face("rs:Name='Zoltan' rs:Type='Face'"))),
                    ("2.jpg.xmp", xmp(listed("dc:description", "Tea with Quirino"))),
                    ("3.jpg.xmp", xmp(listed("dc:subject", "京都旅行"))),
                    ("4.jpg.json", json.dumps({**TAKEOUT, "title": "4.jpg", "people": [{"name": "Zacarias"}]}).encode())])
        with self.serve_both() as (_, ask):
            for i, word in enumerate(("Zoltan", "Quirino", "京都", "Zacarias"), 1):
                self.assertEqual(ask(word)[0], [f"{i}.jpg"])
                self.assertCountEqual(ask(f"mug -{word}", weaker="true")[0], [f"{k}.jpg" for k in range(1, 5) if k != i])
            self.assertEqual(ask("mug -0", weaker="true")[0], ask("mug -7", weaker="true")[0])  # not their boxes

    def test_a_search_by_image_or_embedding_takes_a_filter(self):
        self.write_roll()
        with self.serve_both() as (server, _):
            collection = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            number = next(number for number, name in server.names(collection).items() if name == "home.jpg")
            vector = server.embed((self.photos / "home.jpg").read_bytes())
            search = f"{collection}/search?images={number}"
            ranking = [image["name"] for image in server.get(search)["images"]]
            for text, names in LISTS.items():
                by_image = server.get(f"{search}&limit=2&filter={urllib.parse.quote(text)}")
                by_vector = server.send_json("POST", collection + "/search", {"vector": vector, "limit": 2, "filter": text})
                for answer in (by_image, by_vector.json):
                    self.assertEqual([image["name"] for image in answer["images"]],
                                     [name for name in ranking if name in names][:2], text)
                    self.assertEqual(answer["matching"], len(names))
            for text in ("mushrooms", "mushrooms+2025", "+"):
                refusal = server.request("GET", f"{search}&filter={text}")
                self.assertEqual(refusal.status, 400)
                self.assertIn("only dates and places", refusal.json["detail"])
            self.assertEqual(server.request("GET", collection + "/search?text=Lisbon&filter=2025").status, 422)

    def test_content_is_ranked_among_the_images_that_pass(self):
        self.model = ("--models-dir", str(self.folder / "models"))
        self.write_roll()
        with self.serve_both() as (_, ask):
            names, answer = ask("mushrooms")
            self.assertEqual((sorted(names), "filters" in answer), (["a-last.jpg", "home.jpg", "south.jpg"], False))
            for text, name in (("mushrooms in Portugal 2025", "a-last.jpg"), ("cogumelos no Brasil", "south.jpg"),
                               ("mushroom at Christmas", "home.jpg")):
                names, answer = ask(text, limit=1)
                self.assertEqual((names, answer["unknown_words"]), ([name], []), text)
            self.assertEqual(ask("mushrooms in 2019")[0], [])
            self.assertEqual(ask('"Lisboa"')[0], ["Lisboa/scan.jpg"])

    def test_relative_dates_count_from_today(self):
        days_ago = [datetime.datetime.now().astimezone() - datetime.timedelta(days=n) for n in (3, 30)]
        self.write([(f"{n}.jpg", photo("mug-1", taken.strftime("%Y-%m-%d %H:%M"), None)) for n, taken in enumerate(days_ago)])
        self.assertEqual(self.in_folder("last 10 days"), ["0.jpg"])

    def vectors(self):
        with contextlib.closing(sqlite3.connect(self.index)) as database:
            return database.execute("SELECT file, vector FROM vectors").fetchall()

    def test_a_new_or_removed_sidecar_changes_the_facts_but_not_the_vector(self):
        self.write([("takeout.jpg", photo("mug-3", None, None))])
        self.assertEqual(self.in_folder("September 2024"), [])
        vectors = self.vectors()
        self.write([("takeout.jpg.json", json.dumps(TAKEOUT).encode())])
        self.assertEqual(self.in_folder("Rome, September 2024"), ["takeout.jpg"])
        (self.photos / "takeout.jpg.json").unlink()
        self.assertEqual(self.in_folder("September 2024"), [])
        self.assertEqual(self.vectors(), vectors)

    def write_stored_photos(self):
        self.write([(name, photo(*ROLL[name])) for name in ("home.jpg", "IMG-20240704-WA0001.jpg")])
        shutil.copy(pathlib.Path(support.TEST_IMAGES, "photo.jpg"), self.photos)  # has the keyword "Vierecke"
        for path in self.photos.iterdir():
            os.utime(path, ns=(1_700_000_000 * 10**9,) * 2)

    def test_stored_indexes_keep_their_keywords_and_hashed_vectors(self):
        self.model = support.ONNX_MODEL[:4]
        self.write_stored_photos()
        for version, before_update in ((3, []), (4, ["home.jpg"]), (5, ["home.jpg"])):
            self.index = self.folder / f"index-{version}.db"
            with contextlib.closing(sqlite3.connect(self.index)) as database, database:
                database.executescript((INDEXES / f"index-{version}.sql").read_text())
                database.execute("UPDATE folders SET path = ?", (os.fsencode(self.photos.resolve()),))
                notes = database.execute("SELECT path, notes FROM files").fetchall()
            vectors = self.vectors()
            self.assertEqual(self.in_folder("December 2025", "--no-update"), before_update)
            self.assertEqual(self.in_folder("Berlin, December 2025"), ["home.jpg"])
            self.assertEqual(self.in_folder("4 July 2024"), ["IMG-20240704-WA0001.jpg"])
            if version == 5:  # without a hash, a file is embedded again
                self.assertEqual(self.vectors(), vectors)
            with contextlib.closing(sqlite3.connect(self.index)) as database:
                self.assertCountEqual(database.execute("SELECT path, notes FROM files").fetchall(), notes)
            self.assertIn("Vierecke", str(notes))


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""The folder that a server keeps indexed, and searches of it."""
import base64
import os
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.parse

import server as support
from server import SMALL_MODEL, Server

ROOT = pathlib.Path(__file__).resolve().parents[2]
SAMPLES = ROOT / "samples"
MODEL = "efficientnet-lite2"
PATIENCE_S = 240
LOOKED = "images unchanged"  # in the line that each look at the folder logs


class LibraryTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-library-"))
        self.addCleanup(shutil.rmtree, self.folder)
        self.photos = self.folder / "photos"
        (self.photos / "deep").mkdir(parents=True)
        for path in SAMPLES.glob("*.jpg"):
            kind = path.name.split("-")[0]
            if kind in ("mug", "candle"):
                shutil.copy2(path, self.photos / "deep" if kind == "mug" else self.photos)

    def serve(self, *flags, model=SMALL_MODEL):
        return Server("--library", str(self.photos), "--index", str(self.folder / "index.db"),
                      "--follow-links-to", str(SAMPLES), *model, *flags)

    def wait(self, server, condition):
        """The library's status as soon as it fulfils the condition."""
        end = time.monotonic() + PATIENCE_S
        while True:
            answer = server.request("GET", "/v1/library")
            self.assertEqual(answer.status, 200, answer.body)
            if condition(answer.json):
                return answer.json
            self.assertLess(time.monotonic(), end, answer.json)
            time.sleep(0.05)

    def wait_until_idle(self, server):
        return self.wait(server, lambda status: status["state"] == "idle" and status["model"])

    def search(self, server, status=200, **parameters):
        path = "/v1/search?" if "text" in parameters else "/v1/similar?"
        answer = server.request("GET", path + urllib.parse.urlencode(parameters))
        self.assertEqual(answer.status, status, answer.body)
        return answer.json

    def names(self, server, **parameters):
        return [r["image_id"] for r in self.search(server, **parameters)["results"]]

    def test_searches(self):
        with self.serve(model=()) as server:
            status = self.wait_until_idle(server)
            self.assertEqual(status["folder"], str(self.photos))
            self.assertEqual(status["model"]["id"], f"{MODEL}@1")
            self.assertEqual((status["images"], status["failed"]), (10, 0))
            self.assertEqual((status["next_model"], status["error"]), (None, None))
            document = self.search(server, image_id="deep/mug-1.jpg", limit=5)
            self.assertEqual(document["query"], {"text": None, "image": "deep/mug-1.jpg"})
            self.assertEqual(document["model"], status["model"])
            self.assertEqual(document["searched"], 10)
            self.assertEqual({r["image_id"][:8] for r in document["results"]}, {"deep/mug"})
            self.assertEqual(self.names(server, image_id="candle-1.jpg", threshold="0.99"),
                             ["candle-1.jpg"])
            self.assertIn("Image nobody.jpg not found", self.search(server, 404, image_id="nobody.jpg")["detail"])
            for field, parameters in (("image_id", {}), ("limit", {"image_id": "a", "limit": "0"}),
                                      ("threshold", {"image_id": "a", "threshold": "2"}),
                                      ("text", {"text": ""}), ("text", {"text": "\0a"}),
                                      ("colour", {"colour": "red"}),
                                      ("image_id", {"text": "a", "image_id": "b"})):
                self.assertEqual(self.search(server, 422, **parameters)["field"], field)
            twice = server.request("GET", "/v1/similar?image_id=a&image_id=b")
            self.assertEqual((twice.status, twice.json["field"]), (422, "image_id"))

    @support.no_new_threads
    def test_names_that_are_no_utf8(self):
        name = b"caf\xe9.jpg"
        shutil.copy(SAMPLES / "mug-1.jpg", os.path.join(os.fsencode(self.photos), name))
        with self.serve() as server:
            self.wait_until_idle(server)
            self.assertIn("does not support text search", self.search(server, 400, text="a mug")["detail"])
            found = self.search(server, image_id="deep/mug-1.jpg", limit=2)["results"]
            self.assertEqual([r["image_id"] for r in found], ["caf\ufffd.jpg", "deep/mug-1.jpg"])
            self.assertEqual(base64.b64decode(found[0]["path_bytes"]), name)
            self.assertNotIn("path_bytes", found[1])
            answer = server.request("GET", "/v1/similar?limit=1&image_id=caf%E9.jpg")
            self.assertEqual((answer.status, answer.json["query"]["image"]), (200, "caf\ufffd.jpg"))
            missing = server.request("GET", "/v1/similar?image_id=%E9.jpg")
            self.assertEqual((missing.status, missing.json["status"]), (404, 404))

    def test_words(self):
        tiny = ROOT / "tests" / "data" / "models" / "clip-tiny"
        store = ("--models-dir", str(self.folder / "store"))
        subprocess.run([support.PROGRAM, "models", "add", tiny / "model.onnx", "--text",
                        tiny / "text.onnx", "--tokenizer",
                        ROOT / "tests" / "data" / "tokenizers" / "clip.json", *store],
                       check=True, capture_output=True)
        with self.serve(*store, model=("--model", "clip-tiny")) as server:
            self.wait_until_idle(server)
            document = self.search(server, text="a mug", limit=3)
            self.assertEqual(document["query"], {"text": "a mug", "image": None})
            self.assertEqual((len(document["results"]), document["searched"]), (3, 10))
            self.assertEqual(self.search(server, text="a mug", limit=3), document)
            self.assertIn("query is empty", self.search(server, 400, text=" ")["detail"])
        # Another model: until its vectors are complete, the words of the old one are answered.
        self.many_photos(200)
        with self.serve(*store, model=("--model", MODEL)) as server:
            self.wait(server, lambda status: status["done"] > 0)
            self.assertEqual(self.search(server, text="a mug", limit=3), document)
            status = self.wait_until_idle(server)
            self.assertEqual(status["model"]["name"], MODEL)
            self.assertEqual(self.search(server, image_id="candle-1.jpg")["model"]["name"], MODEL)

    def test_updates(self):
        with self.serve() as server:
            self.wait_until_idle(server)
            (self.photos / "candle-1.jpg").unlink()
            shutil.copy(SAMPLES / "mug-1.jpg", self.photos / "new.jpg")
            (self.photos / "bad.jpg").write_bytes(b"no image")
            self.assertEqual(server.request("POST", "/v1/library/update").status, 200)
            self.wait(server, lambda s: (s["images"], s["failed"]) == (10, 1))
            self.assertEqual(self.names(server, image_id="new.jpg", limit=2),
                             ["deep/mug-1.jpg", "new.jpg"])
            self.search(server, 404, image_id="candle-1.jpg")

    def test_what_is_missing_is_forgotten_on_demand(self):
        kept = self.photos / "candle-1.jpg"

        def update(path="", body=None, content_type="application/json"):
            headers = {"Content-Type": content_type} if body else {}
            return server.request("POST", "/v1/library/update" + path, body, headers)

        with self.serve() as server:
            self.wait_until_idle(server)
            for photo in self.photos.rglob("*.jpg"):
                if photo != kept:
                    photo.unlink()
            for wrong in (update("?forget_missing=1"), update(body=b'{"forget_missing": 1}'),
                          update(body=b'{"forget": true}')):
                self.assertEqual((wrong.status, wrong.json["field"][:6]), (422, "forget"))
            self.assertEqual(update(body=b'{"forget_missing": true').status, 400)
            # As before there was a body to read: other types, and other parameters, are none.
            self.assertEqual(update("?now=1", b"forget_missing=true", "text/plain").status, 200)
            self.wait(server, lambda status: status["missing"] == 9 and status["state"] == "idle")
            self.assertEqual(update(body=b'{"forget_missing": true}').status, 200)
            self.wait(server, lambda status: (status["images"], status["missing"]) == (1, 0))

    def test_looks_from_time_to_time(self):
        with self.serve("--library-interval", "1") as server:
            self.wait_until_idle(server)
            shutil.copy(SAMPLES / "clock-1.jpg", self.photos)
            self.wait(server, lambda status: status["images"] == 11)
            kept = self.folder / "kept"
            self.photos.rename(kept)
            status = self.wait(server, lambda status: status["error"])
            self.assertEqual(status["images"], 11)  # a folder that is away is not empty
            kept.rename(self.photos)
            self.assertEqual(self.wait(server, lambda s: not s["error"])["images"], 11)

    @support.no_new_threads
    def test_a_disk_that_is_not_mounted(self):
        """Nearly everything is gone at once: it is kept, and said, until told to forget."""
        with self.serve("--library-interval", "1", "--log-level", "info") as server:
            self.wait_until_idle(server)
            away = self.folder / "away"
            self.photos.rename(away)
            self.photos.mkdir()
            status = self.wait(server, lambda status: status["missing"])
            self.assertEqual((status["missing"], status["images"]), (10, 10))
            self.assertIn("10 of the 10 files", status["error"])
            self.assertIn("update it with forget_missing", status["error"])
            self.assertEqual(self.names(server, image_id="candle-1.jpg", limit=1), ["candle-1.jpg"])
            self.assertRegex(server.read_log(), "warning library: 10 of the 10 files")
            looks = server.read_log().count(LOOKED)
            self.wait(server, lambda _: server.read_log().count(LOOKED) >= looks + 3)  # so two more have ended
            self.assertEqual(server.read_log().count("10 of the 10 files"), 1)
            shutil.copy(SAMPLES / "clock-1.jpg", self.photos)  # what is new is embedded all the same
            self.assertEqual(self.wait(server, lambda s: s["images"] == 11)["missing"], 10)
            (self.photos / "clock-1.jpg").unlink()
            self.photos.rmdir()
            away.rename(self.photos)
            status = self.wait(server, lambda status: not status["missing"] and not status["error"])
            self.assertEqual((status["images"], status["total"]), (10, 0))  # nothing was embedded
            for path in self.photos.glob("**/*.jpg"):
                path.unlink()
            self.wait(server, lambda status: status["missing"] == 10)
            wrong = server.request("POST", "/v1/library/update?forget_missing=maybe")
            self.assertEqual((wrong.status, wrong.json["field"]), (422, "forget_missing"))
            asked = server.request("POST", "/v1/library/update?forget_missing=true")
            self.assertEqual(asked.status, 200)
            self.wait(server, lambda s: (s["images"], s["missing"], s["error"]) == (0, 0, None))

    def damage(self, offset, size):
        with open(self.folder / "index.db", "r+b") as index:
            index.seek(offset)
            index.write(bytes(range(1, 256)) * (size // 255 + 1))

    def rows(self):
        """{path: id} of the index's files."""
        database = sqlite3.connect(self.folder / "index.db")
        try:
            return {os.fsdecode(path): number
                    for path, number in database.execute("SELECT path, id FROM files")}
        finally:
            database.close()

    def test_a_damaged_head_stops_nothing(self):
        with self.serve() as server:
            self.wait_until_idle(server)
        rows = self.rows()
        self.damage(0, 100)
        damaged = (self.folder / "index.db").read_bytes()
        with self.serve() as server:
            self.assertEqual(self.wait_until_idle(server)["images"], 10)
            self.assertIn("index.db.damaged", server.read_log())
        self.assertEqual(set(self.rows()), set(rows))
        self.assertEqual((self.folder / "index.db.damaged").read_bytes(), damaged)

    def test_damaged_pages_are_rebuilt_while_serving(self):
        with self.serve() as server:
            self.wait_until_idle(server)
            rows = self.rows()
            path = self.folder / "index.db"
            database = sqlite3.connect(path)
            database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
            database.execute("UPDATE folders SET path = path")  # the server reads the pages again
            database.commit()
            self.damage(path.stat().st_size - 16384, 1000)
            database.close()
            problem = self.search(server, 500, image_id="candle-1.jpg")
            self.assertRegex(problem["request_id"], "^[0-9a-f]{16}$")
            self.assertNotIn(str(self.folder), str(problem))
            self.assertRegex(server.read_log(), f"error http: GET /v1/similar: .*{path}.*"
                                                rf"\(request {problem['request_id']}\)\n")
            files = [(f"{i}.jpg", (SAMPLES / f"mug-{i}.jpg").read_bytes()) for i in (1, 2)]
            self.assertEqual(server.cluster(files).status, 200)
            self.wait(server, lambda s: s["state"] == "idle" and s["images"] == 10)
            self.assertEqual(len(self.names(server, image_id="candle-1.jpg")), 10)
        after = self.rows()
        self.assertEqual(set(after), set(rows))
        self.assertTrue((self.folder / "index.db.damaged").exists())

    def many_photos(self, count):
        samples = sorted(SAMPLES.glob("*.jpg"))
        for i in range(count):
            (self.photos / f"many{i:04}.jpg").symlink_to(samples[i % len(samples)])

    def test_a_new_model_is_swapped_in_when_its_vectors_are_complete(self):
        with self.serve(model=()) as server:
            old = self.wait_until_idle(server)["model"]
        data = self.folder / "share"
        shutil.copytree(ROOT / "models", data / "models")
        (data / "concepts").symlink_to(ROOT / "data" / "concepts")
        (data / "weights").symlink_to(ROOT / "deps" / "models")
        path = data / "models" / f"{MODEL}.json"
        path.write_text(path.read_text().replace('"version": "1"', '"version": "2"'))
        self.many_photos(200)
        with self.serve("--data-dir", str(data), model=()) as server:
            status = self.wait(server, lambda status: status["done"] > 0)
            self.assertEqual(status["model"], old)
            self.assertEqual(status["images"], 10)
            self.assertEqual(status["next_model"]["id"], f"{MODEL}@2")
            document = self.search(server, image_id="deep/mug-1.jpg", limit=1)
            self.assertEqual((document["model"], document["searched"]), (old, 10))
            status = self.wait(server, lambda status: not status["next_model"])
            self.assertEqual((status["model"]["id"], status["images"]), (f"{MODEL}@2", 210))
            document = self.search(server, image_id="deep/mug-1.jpg", limit=1)
            self.assertEqual((document["model"], document["searched"]), (status["model"], 210))

    def test_stops_in_the_middle_and_goes_on(self):
        self.many_photos(3000)
        with self.serve() as server:
            self.wait(server, lambda status: status["done"] >= 130)
            self.search(server, 503, image_id="deep/mug-1.jpg")
            self.assertEqual(server.stop(), 0)
        for path in self.photos.glob("many*.jpg"):
            if path.name > "many0150":
                path.unlink()
        with self.serve() as server:
            status = self.wait_until_idle(server)
            self.assertLess(status["total"], 160)  # what was done was kept
            self.assertEqual(status["images"], 160)

    @support.no_new_threads
    def test_server_without_a_library(self):
        with Server() as server:
            self.assertEqual(server.request("GET", "/v1/library").json["state"], "off")
            self.assertIn("--library", self.search(server, 409, image_id="a.jpg")["detail"])
            self.assertEqual(server.request("POST", "/v1/library/update").status, 409)

    @support.no_new_threads
    def test_folder_that_is_none(self):
        for path in (self.folder / "gone", self.photos / "candle-1.jpg"):
            with self.assertRaisesRegex(RuntimeError, f"--library: .*{path}"):
                Server("--library", str(path), "--index", str(self.folder / "index.db"))


if __name__ == "__main__":
    if not (ROOT / "deps" / "models" / MODEL).is_dir():
        print(f"skipped: the model {MODEL} is not installed")
        sys.exit(77)
    unittest.main()

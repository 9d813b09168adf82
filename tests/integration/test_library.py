# SPDX-License-Identifier: Apache-2.0
"""A server's library: the collection of a folder, and the four routes that search it."""
import base64
import os
import pathlib
import shutil
import subprocess
import sys
import time
import unittest
import urllib.parse

import server as support
from collection_server import PATIENCE_S, CollectionTest, Keeper, local_store_only
from server import SMALL_MODEL, Server

ROOT = pathlib.Path(__file__).resolve().parents[2]
SAMPLES = ROOT / "samples"
MODEL = "efficientnet-lite2"


class LibraryTest(CollectionTest):
    def setUp(self):
        super().setUp()
        (self.photos / "deep").mkdir()
        for path in SAMPLES.glob("*.jpg"):
            kind = path.name.split("-")[0]
            if kind in ("mug", "candle"):
                shutil.copy2(path, self.photos / "deep" if kind == "mug" else self.photos)

    def serve(self, *flags, model=SMALL_MODEL):
        return Keeper("--library", str(self.photos), "--collections", str(self.store), *model, *flags)

    def collection(self, server):
        """The address of the only collection."""
        (only,) = server.get("/v1/collections")["collections"]
        return f"/v1/collections/{only['id']}"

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
        # Another model: until its embeddings are complete, those of the old one answer.
        with self.serve(*store, "--no-jobs", model=("--model", MODEL)) as server:
            status = server.get("/v1/library")
            self.assertEqual((status["model"], status["next_model"]["name"], status["images"]), (document["model"], MODEL, 10))
            self.assertEqual(self.search(server, text="a mug", limit=3), document)
            self.assertEqual(self.search(server, image_id="candle-1.jpg")["model"], document["model"])
        with self.serve(*store, model=("--model", MODEL)) as server:
            status = self.wait_until_idle(server)
            self.assertEqual((status["model"]["name"], status["next_model"]), (MODEL, None))
            self.assertEqual(self.search(server, image_id="candle-1.jpg")["model"]["name"], MODEL)

    def test_updates(self):
        with self.serve() as server:
            self.wait_until_idle(server)
            (self.photos / "candle-1.jpg").unlink()
            shutil.copy(SAMPLES / "mug-1.jpg", self.photos / "new.jpg")
            (self.photos / "bad.jpg").write_bytes(b"no image")
            self.assertEqual(server.request("POST", "/v1/library/update").status, 200)
            status = self.wait_until_idle(server)
            self.assertEqual([status[count] for count in ("images", "failed", "done", "total")], [10, 1, 2, 2])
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
            for wrong in (update("?forget_missing=true"), update(body=b'{"forget_missing": 1}'),
                          update(body=b'{"forget": true}')):
                self.assertEqual((wrong.status, wrong.json["field"][:6]), (422, "forget"))
            self.assertEqual(update(body=b'{"forget_missing": true').status, 400)
            self.assertEqual(update("", b"forget_missing=true", "text/plain").status, 200)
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
        with self.serve("--library-interval", "1") as server:
            self.wait_until_idle(server)
            away = self.folder / "away"
            self.photos.rename(away)
            self.photos.mkdir()
            status = self.wait(server, lambda status: status["missing"])
            self.assertEqual((status["missing"], status["images"]), (10, 10))
            self.assertIn("Nearly all images (10) are missing", status["error"])
            self.assertIn("update it with forget_missing", status["error"])
            self.assertEqual(self.names(server, image_id="candle-1.jpg", limit=1), ["candle-1.jpg"])
            shutil.copy(SAMPLES / "clock-1.jpg", self.photos)  # what is new is embedded all the same
            self.assertEqual(self.wait(server, lambda s: s["images"] == 11)["missing"], 10)
            (self.photos / "clock-1.jpg").unlink()
            self.photos.rmdir()
            away.rename(self.photos)
            status = self.wait(server, lambda status: not status["missing"] and not status["error"])
            self.assertEqual(status["images"], 10)

    @support.no_new_threads
    def test_nothing_hidden_or_added_is_revealed(self):
        with self.serve(model=()) as server:
            self.wait_until_idle(server)
            url = self.collection(server)
            numbers = {name: number for number, name in server.names(url).items()}
            self.assertEqual(server.decide(url, kind="hide", images=[numbers["deep/mug-1.jpg"]]).status, 200)
            group = server.group_of(url, "candle-1.jpg")
            self.assertEqual(server.decide(url, kind="name", group=group, text="Zyxwv").status, 200)
            self.assertTrue(server.get(url + "/search?text=Zyxwv")["images"])
            self.assertEqual(self.names(server, text="Zyxwv"), [])
            self.assertEqual(server.get("/v1/library")["images"], 9)
            for query in ({"text": "mug", "threshold": 0}, {"image_id": "deep/mug-2.jpg"}):
                document = self.search(server, **query)
                self.assertEqual((document["searched"], len(document["results"])), (9, 9))
                self.assertNotIn("deep/mug-1.jpg", str(document))
            hidden, absent = (self.search(server, 404, image_id=f"deep/mug-{n}.jpg")["detail"] for n in (1, 9))
            self.assertEqual(hidden.replace("-1", "-9"), absent)
        with self.serve("--exclude", "deep", model=()) as server:  # the collection keeps these images
            self.assertEqual(self.wait_until_idle(server)["images"], 5)
            for query in ({"text": "mug", "threshold": 0}, {"image_id": "candle-1.jpg"}):
                self.assertEqual({name[:6] for name in self.names(server, **query)}, {"candle"})
            self.search(server, 404, image_id="deep/mug-2.jpg")

    @support.no_new_threads
    def test_only_admins_get_the_collection(self):
        keys = ("--keys", str(self.folder / "keys.json"))
        with self.serve() as server:
            url = self.collection(server)
        for rights, update_status in (("read", 403), ("write", 200)):
            key = subprocess.check_output([support.PROGRAM, "keys", "create", rights, "--rights", rights, *keys,
                                           "--collections", self.store], text=True).strip()
            with self.serve("--require-key", "--share-collections", *keys) as server:
                def ask(method, path, key=key):
                    return server.request(method, path, headers={"Authorization": f"Bearer {key}"})

                self.assertEqual(server.request("GET", "/v1/library").status, 401)
                self.wait_for(lambda: ask("GET", "/v1/similar?image_id=candle-1.jpg").status == 200)
                self.assertEqual(ask("POST", "/v1/library/update").status, update_status)
                self.assertEqual(ask("GET", "/v1/collections").json["collections"], [])
                self.assertEqual(ask("GET", url + "/images").status, 404)

    def test_a_folder_has_one_collection(self):
        with self.serve() as first, self.serve() as second:
            self.assertEqual(self.wait_until_idle(second)["images"], 10)
            url = self.collection(first)
            self.assertEqual(first.get(url)["name"], "photos (library)")
            elsewhere = self.folder / "elsewhere"
            shutil.copytree(self.photos, elsewhere)
            self.assertEqual(first.send_json("PATCH", url, {"folder": str(elsewhere)}, first.etag(url)).status, 200)
            self.assertIn("relocated", self.search(second, 409, image_id="candle-1.jpg")["detail"])
            self.assertEqual(second.request("POST", "/v1/library/update").status, 409)
            status = second.get("/v1/library")
            self.assertEqual((status["state"], "relocated" in status["error"]), ("off", True))
            self.assertEqual(first.request("DELETE", url).status, 204)
            url = first.create("Mine", folder=str(self.photos))
        with self.serve() as server:
            self.assertEqual(self.wait_until_idle(server)["images"], 10)
            self.assertEqual(self.collection(server), url)

    @support.no_new_threads
    def test_searches_wait_for_the_first_update(self):
        with self.serve("--no-jobs") as server:
            status = server.get("/v1/library")
            self.assertEqual((status["state"], status["model"], status["images"]), ("updating", None, 0))
            self.search(server, 503, image_id="deep/mug-1.jpg")
        shutil.rmtree(self.photos)
        self.photos.mkdir()
        with self.serve() as server:  # an empty folder is complete too
            self.assertEqual(self.wait_until_idle(server)["images"], 0)

    @local_store_only
    @support.no_new_threads
    def test_no_place_for_the_collection(self):
        with self.assertRaisesRegex(RuntimeError, "--library needs a store"):
            Server("--library", str(self.photos), *SMALL_MODEL, environment={"XDG_DATA_HOME": str(self.photos / "candle-1.jpg")})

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
                Server("--library", str(path))


if __name__ == "__main__":
    if not (ROOT / "deps" / "models" / MODEL).is_dir():
        print(f"skipped: the model {MODEL} is not installed")
        sys.exit(77)
    unittest.main()

# SPDX-License-Identifier: Apache-2.0
"""A collection holds the embeddings of several models."""
import contextlib
import json
import shutil
import sqlite3
import subprocess

import server as support
from collection_server import CollectionTest, Keeper, local_store_only, photo, photos

OTHER_MODEL = (*support.ONNX_MODEL[:2], "--model", "clip-tiny", "--describer", "none")


class Models(CollectionTest):
    model_flags = support.ONNX_MODEL

    def embeddings(self):
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database:
            return set(database.execute("SELECT vectors.id, CAST(path AS TEXT) FROM vectors"
                                        " JOIN images ON images.id = image"))

    def update(self, server, address):
        self.assertEqual(server.send_json("POST", address + "/update", {}).status, 202)
        server.wait()

    @local_store_only
    def test_the_default_describer_stands_in_for_a_retired_one(self):
        self.model_flags = ()
        self.write(photos(("red", 2), ("blue", 2)))
        self.command("add", self.photos)
        expected = json.loads(self.command("show", "photos", "-f", "json"))
        for describer in ("florence", "blip"):
            with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database, database:
                database.execute("UPDATE groupings SET settings = ?, is_due = 1", (f"describer={describer}",))
            self.command("update", "photos")
            shown = json.loads(self.command("show", "photos", "-f", "json"))
            self.assertEqual((shown["describer"], shown["clusters"]), ("concepts", expected["clusters"]))

    def test_servers_with_different_models_keep_each_others_embeddings(self):
        self.write(photos(("red", 2), ("blue", 2)))
        self.command("add", self.photos)
        first = self.embeddings()
        with Keeper("--collections", str(self.store), *OTHER_MODEL) as server:
            address = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            self.update(server, address)
            self.assertEqual([model["name"] for model in server.get(address)["models"]],
                             ["clip-tiny", "dinov2-tiny"])
            both = self.embeddings()
            self.assertEqual((len(both), both & first), (8, first))
            self.assertEqual(len(server.get(address + "/search?images=1")["images"]), 4)
        self.command("update", "photos")
        self.assertEqual(self.embeddings(), both)
        self.assertEqual(len(self.command("search", "photos", "red-0.png").splitlines()), 4)

        self.write([("red-0.png", photo("red", 20))])
        self.command("update", "photos")
        self.assertEqual([name for _, name in both - self.embeddings()], ["red-0.png"] * 2)

    def test_a_damaged_model_stops_only_what_embeds(self):
        self.write(photos(("red", 2), ("blue", 2)))
        self.command("add", self.photos)
        shown, first = self.command("show", "photos"), self.embeddings()
        graph = shutil.copytree(support.ONNX_MODEL[1], self.folder / "models") / "dinov2-tiny/model.onnx"
        graph.write_bytes(graph.read_bytes()[::-1])

        def run(*arguments):
            return subprocess.run([support.PROGRAM, "collections", *arguments, "--collections", self.store,
                                   "--models-dir", graph.parents[1], *support.ONNX_MODEL[2:],
                                   "--cache-dir", self.folder / "cache"], capture_output=True, text=True, check=False)

        self.assertEqual(run("show", "photos").stdout, shown)
        self.write(photos(("green", 2)))
        for arguments in ("update", "photos"), ("add", self.photos, "--name", "other"):
            done = run(*arguments)
            self.assertEqual(done.returncode, 9, done.stderr)
            self.assertIn("model.onnx", done.stderr)
        self.assertNotIn("other", self.command("list"))
        self.assertEqual(self.embeddings(), first)
        self.command("update", "photos")
        self.assertEqual(len(self.embeddings()), 6)

    def test_a_move_under_another_model_keeps_the_first_models_embeddings(self):
        self.write(photos(("red", 2), ("blue", 2)))
        self.command("add", self.photos)
        first = {number for number, _ in self.embeddings()}
        (self.photos / "red-0.png").rename(self.photos / "moved.png")
        (self.photos / "blue-0.png").unlink()
        with Keeper("--collections", str(self.store), *OTHER_MODEL) as server:
            self.update(server, "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"])
        self.assertLess(first, {number for number, _ in self.embeddings()})


if __name__ == "__main__":
    support.main()

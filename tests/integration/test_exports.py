# SPDX-License-Identifier: Apache-2.0
"""Exports of a collection: its list of files, its stored scores, and groups that a client has found."""
import contextlib
import hashlib
import json
import os
import sqlite3

import server as support
from collection_server import CollectionTest, local_store_only, photo, photos


class Exports(CollectionTest):
    def assert_listed_as_copied(self, server, collection, name):
        target = self.folder / "missing" / "parent"
        self.command("show", name, "--copy-to", target)
        files = server.get(collection + "/files")["files"]
        self.assertEqual({file["target"]: server.request("GET", file["url"]).body for file in files},
                         {str(path.relative_to(target)): path.read_bytes() for path in target.rglob("*") if path.is_file()})
        return files

    def test_a_folder_offers_its_videos_and_related_files_and_nothing_else(self):
        files = {"a/one.png": photo("red", 0), "b/one.png": photo("red", 1), "b/one.xmp": b"<x/>", "b/one.MOV": b"live",
                 os.fsdecode(b"caf\xe9.mp4"): b"\0\0\0\x18ftypmp42" * 200_000, "notes.json": b"private", ".trash/old.mp4": b"private"}
        self.write(files.items())
        self.command("add", self.photos, "--name", "Roll", "--strategy", "events")
        with self.serve() as server:
            collection = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            listed = self.assert_listed_as_copied(server, collection, "Roll")
            self.assertEqual(sorted(file["kind"] for file in listed), ["image", "image", "related", "related", "video"])
            (self.photos / "a/one.json").symlink_to(self.photos / "notes.json")
            os.mkfifo(self.photos / "a/one.wav")
            for name in ("notes.json", ".trash/old.mp4", "a/one.json", "a/one.wav", "b/one.xmp"):
                key = hashlib.sha256(bytes(self.photos.resolve() / name)).hexdigest()
                statuses = {server.request("GET", f"{collection}/files/content?image={image}&key={key}").status for image in range(6)}
                self.assertEqual(statuses, {200, 404} if name == "b/one.xmp" else {404}, name)
            self.assertEqual(server.request("GET", collection + "/files?grouping=9").status, 404)

    def test_found_groups_are_stored_and_exported_without_the_hidden_ones(self):
        with self.serve() as server:
            collection = server.create("Shop")
            self.assertEqual(server.get(collection + "/files"), {"files": []})
            server.send(collection, photos(("red", 2), ("blue", 2)))
            server.wait(collection)

            def store(*groups, **settings):
                body = {"settings": settings, "groups": groups}
                return server.send_json("PATCH", collection + "/groupings/1", body, server.etag(collection)).status

            good = {"name": "odd", "theme": "Numbers", "images": [3, 1]}
            for wrong in ({"images": []}, {"score": 2}, {"name": "n" * 320}, {"theme": 1}, {"label_key": "k" * 144}, {"colour": "red"}):
                self.assertEqual(store(good | wrong), 400, wrong)
            self.assertEqual((store(good | {"images": [9]}), store(good, strategy="none")), (404, 400))
            self.assertEqual(store(good, good | {"name": "even", "images": [2]}), 202)
            server.wait(collection)
            server.decide(collection, kind="hide", group=1, on=True)
            self.assertEqual([file["image"] for file in self.assert_listed_as_copied(server, collection, "Shop")], [1, 3, 4])
            listed = server.get(collection + "/files?all=true&theme_folders=true")["files"]
            self.assertEqual([os.path.dirname(file["target"]) for file in listed],
                             ["Numbers/00 odd", "Numbers/00 odd", "Numbers/01 even", "unclustered"])

    def report(self):
        return json.loads(self.command("show", "Shop", "--format", "json")) | {"timings": None}

    def sql(self, statement):
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database, database:
            self.assertGreater(database.execute(statement).rowcount, 0)

    @local_store_only
    def test_scores_are_reused_until_the_groups_change(self):
        self.write([*photos(("red", 4), ("blue", 4)), ("copy.png", photo("red", 0))])
        self.command("add", self.photos, "--name", "Shop", "--strategy", "kmeans", "--clusters", "2")
        first = self.report()
        self.assertTrue(first["near_duplicates"])
        self.assertEqual(self.report(), first)
        self.sql("UPDATE derived_results SET content = substr(content, 9) WHERE name LIKE '%scores/%'")
        self.assertEqual(self.report(), first)
        self.command("merge", "Shop", "0", "1")
        merged = self.report()
        self.assertEqual(len(merged["clusters"]), 1)
        self.command("rename", "Shop", "0", "All")
        self.sql("UPDATE vectors SET vector = (SELECT max(vector) FROM vectors)")  # reading them would change the scores
        renamed = self.report()
        self.assertEqual((renamed["clusters"][0]["description"], renamed["images"]), ("All", merged["images"]))


if __name__ == "__main__":
    support.main()

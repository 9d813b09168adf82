# SPDX-License-Identifier: Apache-2.0
"""Collections of uploads and of folders: edits, and recovery after the server is killed."""
import os
import pathlib
import re
import shutil
import sqlite3

import server as support
from collection_server import (
    ADD_THEME,
    CollectionTest,
    Keeper,
    local_store_only,
    photo,
    photos,
)

FORMATS = pathlib.Path(__file__).resolve().parents[1] / "data" / "collections"
TWO_GROUPS = {"strategy": "kmeans", "clusters": 2}
RED = ("red-0.png", "red-1.png", "red-2.png")
BLUE = ("blue-0.png", "blue-1.png")


class Collections(CollectionTest):
    def test_sent_images_and_decisions(self):
        with self.serve() as server:
            shop = server.create("Shop", settings=TWO_GROUPS)
            sent = server.send(shop, photos(("red", 3), ("blue", 2)))
            self.assertEqual((sent.status, len(sent.json["images"])), (202, 5), sent.body)
            self.assertTrue(sent.headers["Location"].startswith("/v1/jobs/"))
            server.wait()
            self.assertEqual(server.groups(shop), {RED: RED, BLUE: BLUE})
            seen = server.etag(shop)
            red = server.group_of(shop, "red-0")
            blue = server.group_of(shop, "blue-0")
            named = server.decide(shop, seen, kind="name", group=red, text="Roses")
            self.assertEqual(named.status, 200, named.body)
            # Edits with an outdated revision, or with none, are refused.
            late = server.decide(shop, seen, kind="name", group=red, text="Tulips")
            self.assertEqual(late.status, 412, late.body)
            blind = server.send_json("POST", shop + "/decisions",
                                     {"kind": "name", "group": red, "text": "Tulips"})
            self.assertEqual(blind.status, 428, blind.body)
            self.assertEqual(
                server.decide(shop, kind="gather", group=red, groups=[blue]).status, 200)
            self.assertEqual(server.groups(shop), {"Roses": tuple(sorted(RED + BLUE))})
            server.kill()
        with self.serve() as server:
            self.assertEqual(server.groups(shop), {"Roses": tuple(sorted(RED + BLUE))})
            self.assertEqual(
                server.send_json("POST", shop + "/undo", etag=server.etag(shop)).status, 200)
            self.assertEqual(server.groups(shop), {"Roses": RED, BLUE: BLUE})
            decided = server.get(shop + "/decisions")["decisions"]
            self.assertEqual([(one["kind"], one["undone"], one["redoable"]) for one in decided],
                             [("name", False, False), ("gather", True, True)])
            for members, expected in (("", [3, 2]), ("?members=1", [1, 1]), ("?members=0", [0, 0])):
                groups = server.get(shop + "/groups" + members)["groups"]
                self.assertEqual([len(group["members"]) for group in groups], expected)
            server.kill()
        with self.serve() as server:
            self.assertEqual(
                server.send_json("POST", shop + "/redo", etag=server.etag(shop)).status, 200)
            self.assertEqual(server.groups(shop), {"Roses": tuple(sorted(RED + BLUE))})
            self.assertEqual(server.send_json("POST", shop + "/redo", etag=server.etag(shop)).status, 400)
            apart = server.decide(shop, kind="gather", into="none", images=[1])
            self.assertEqual(apart.status, 200, apart.body)
            self.assertEqual(server.get(shop + "/groups")["ungrouped"], [1])
            self.assertEqual(server.get(shop + "/groups?members=0")["ungrouped"], [])
            original = server.request("GET", f"{shop}/images/1/original")
            self.assertEqual(original.body, photo("red", 0))
            self.assertEqual(server.request("GET", f"{shop}/images/1/preview").body[:2], b"\xff\xd8")

    @support.no_new_threads
    def test_a_step_of_several_decisions(self):
        with self.serve() as server:
            shop = server.create("Shop", settings=TWO_GROUPS)
            server.send(shop, photos(("red", 3), ("blue", 2)))
            server.wait()
            red, blue = server.group_of(shop, "red-0"), server.group_of(shop, "blue-0")

            def turn(direction):
                self.assertEqual(server.send_json("POST", f"{shop}/{direction}", etag=server.etag(shop)).status, 200)
                return server.groups(shop), server.get(shop + "/images/1")["taken_at"]

            self.assertEqual(server.decide(shop, kind="pin", group=red, continues=True).status, 400)
            seen = server.decide(shop, kind="name", group=blue, text="Sea").headers["ETag"]
            server.decide(shop, kind="name", group=red, text="Roses", note="Tidied up")
            self.assertEqual(server.decide(shop, seen, kind="pin", group=blue, continues=True).status, 412)
            server.decide(shop, kind="date", images=[1], text="1979-06-15 14:30", continues=True)
            server.decide(shop, kind="gather", group=red, groups=[blue], continues=True)
            server.decide(shop, kind="name", group=red, text="All")
            self.assertEqual([(one["continues"], one.get("note")) for one in server.get(shop + "/decisions")["decisions"]],
                             [(False, None), (False, "Tidied up"), (True, None), (True, None), (False, None)])
            merged = ({"Roses": tuple(sorted(RED + BLUE))}, "1979-06-15T14:30:00")
            self.assertEqual(turn("undo"), merged)
            self.assertEqual(turn("undo"), ({"Sea": BLUE, RED: RED}, None))
            self.assertEqual(server.decide(shop, kind="pin", group=red, continues=True).status, 400)
            self.assertEqual(turn("redo"), merged)

    def test_decisions_made_on_other_groups(self):
        with self.serve() as server:
            shop = server.create("Shop", settings=TWO_GROUPS)
            server.send(shop, photos(("red", 3), ("blue", 2)))
            server.wait()
            red = server.group_of(shop, "red-0")

            def decide(**members):
                return server.decide(shop, **{"last_image": 5, **members}).status

            self.assertEqual(decide(kind="name", witnesses=[4], group_size=1, text="Sea"), 200)
            self.assertEqual(decide(kind="name", witnesses=[1], group_size=1, text="Too few"), 200)
            self.assertEqual(decide(kind="theme", theme="Unknown", text="Pets"), 200)
            self.assertEqual(server.groups(shop), {"Sea": BLUE, RED: RED})
            self.assertEqual(decide(kind="gather", witnesses=[2, 1], group_size=2, images=[1, 2, 5], groups=[]), 200)
            self.assertEqual(server.group_of(shop, "blue-1"), red)
            self.assertEqual([one["holds"] for one in server.get(shop + "/decisions")["decisions"]], [True, False, False, True])

            for unknown in ({"last_image": 6}, {"witnesses": [6]}, {"group": 1000}):
                self.assertEqual(decide(kind="name", group_size=1, **unknown), 404, unknown)
            for wrong in ({"kind": "name"}, {"kind": "name", "into": "new"}, {"kind": "pin", "group": red},
                          {"kind": "name", "group_size": 1, "witnesses": [1] * 257}):
                self.assertEqual(decide(**wrong), 422, wrong)

    def test_sidecars(self):
        """An XMP file belongs to the image after it."""
        xmp = (pathlib.Path(__file__).resolve().parents[1] / "data/xmp/camera-raw.xmp").read_bytes()
        with self.serve() as server:
            shop = server.create("Shop")
            body, content_type = support.form([("plain.png", photo("red", 0)), ("a.png.xmp", xmp), ("a.png", photo("red", 1))])
            body = body.replace(b'name="files"; filename="a.png.xmp"', b'name="sidecars"; filename="a.png.xmp"')
            sent = server.request("POST", shop + "/images", body, {"Content-Type": content_type})
            self.assertEqual((sent.status, sent.json["images"], sent.json["errors"]), (202, [1, 2], []))
            server.wait()
            plain, image = server.get(shop + "/images")["images"]
            self.assertEqual((plain["sidecar"], image["sidecar"]), (None, "a.png.xmp"))
            self.assertEqual(plain["keywords"], [])
            self.assertTrue(image["keywords"])
            self.assertEqual(server.request("GET", f"{shop}/images/2/sidecar").body, xmp)
            self.assertEqual(server.request("GET", f"{shop}/images/1/sidecar").status, 404)

    def test_views(self):
        """Other strategies, searches, duplicates, labels and the map."""
        self.write([(f"{name.split('-')[0]}/{name}", content)
                    for name, content in photos(("red", 4), ("blue", 4))])
        self.write([("blue/stray.png", photo("red", 6)), ("red/copy.png", photo("red", 0))])
        with self.serve() as server:
            family = server.create("Family", folder=str(self.photos), settings=TWO_GROUPS)
            server.wait()
            before = server.groups(family)
            made = server.send_json("POST", family + "/groupings",
                                    {"name": "fine", "settings": {"strategy": "kmeans", "clusters": 4}})
            self.assertEqual(made.status, 202, made.body)
            server.wait()
            self.assertGreater(len(server.groups(family, made.json["id"])), 2)
            self.assertEqual(server.groups(family), before)
            compared = server.get(f"{family}/comparison?before=1&after={made.json['id']}")
            self.assertEqual(compared["agreement"]["recall"], 1)  # No finer group spans two coarser ones.
            names = server.names(family)
            number = {name: image for image, name in names.items()}
            like = server.get(f"{family}/search?images={number['blue/blue-1.png']}&limit=4")["images"]
            self.assertEqual({image["name"][:10] for image in like}, {"blue/blue-"})
            self.assertEqual(server.get(f"{family}/outliers?threshold=0.3")["images"], [])  # The stray is in the right group.
            fits = server.get(f"{family}/outliers?images={number['blue/blue-1.png']}")["images"][0]
            self.assertEqual(fits["nearest"], server.group_of(family, "red/red-0"))
            vector = server.embed(photo("blue", 1))
            [hit] = server.send_json("POST", family + "/search", {"vector": vector, "limit": 1}).json["images"]
            self.assertEqual((hit["name"], round(hit["score"], 3)), ("blue/blue-1.png", 1))
            refused = server.send_json("POST", family + "/search", {"vector": vector[1:]})
            self.assertEqual(refused.status, 400, refused.body)
            blue = server.get(f"{family}/images?colour=blue&facets=true")
            self.assertEqual({image["name"][:10] for image in blue["images"]}, {"blue/blue-"})
            self.assertEqual(blue["facets"]["colours"], [{"name": "blue", "images": 4}])
            covers = [group["cover"] for group in server.get(family + "/groups")["groups"]]
            self.assertEqual(server.get("/v1/collections?covers=4")["collections"][0]["covers"], covers)
            copies = [{names[i] for i in found["images"]}
                      for found in server.get(family + "/duplicates")["sets"]]
            self.assertTrue(any({"red/copy.png", "red/red-0.png"} <= found for found in copies), copies)
            labels = server.get(family + "/labels")
            self.assertEqual(labels["labels"], 2)
            self.assertEqual([names[doubt["image"]] for doubt in labels["doubts"]], ["blue/stray.png"])
            places = server.get(family + "/map")["places"]
            self.assertEqual({place[0] for place in places}, set(names))

    @support.no_new_threads
    def test_folder(self):
        """Photos are added, moved and deleted between scans, and the disk goes missing."""
        self.write(photos(("red", 3), ("blue", 3)))
        self.command("add", self.photos, "--name", "family", "--strategy", "kmeans", "--clusters", "2")
        with self.serve("--library-interval", "1000000") as server:
            [family] = [f"/v1/collections/{one['id']}" for one in server.get("/v1/collections")["collections"]]
            red = server.group_of(family, "red-0")
            self.assertEqual(server.decide(family, kind="name", group=red, text="Roses").status, 200)
            self.write([("red-9.png", photo("red", 9))])
            (self.photos / "red-1.png").rename(self.photos / "moved.png")
            (self.photos / "blue-2.png").unlink()
            before = server.names(family)
            server.kill()
        table = self.command("update", "family")
        self.assertRegex(table, rf"{red}\s+4\s+Roses ")
        away = self.folder / "away"
        self.photos.rename(away)
        with self.serve("--library-interval", "1000000") as server:
            names = server.names(family)
            self.assertEqual({name for image, name in names.items() if image not in before}, {"red-9.png"})
            self.assertEqual(names[next(i for i, name in before.items() if name == "red-1.png")], "moved.png")
            self.assertNotIn("blue-2.png", names.values())
            for there in ("no folder at all", "a folder where the disk was"):
                self.assertEqual(server.send_json("POST", family + "/update").status, 202)
                newest = server.wait()[0]
                self.assertEqual(server.names(family), names, there)
                self.assertTrue(newest["message"], there)
                self.photos.mkdir(exist_ok=True)
            self.photos.rmdir()
            away.rename(self.photos)
            self.assertEqual(server.send_json("POST", family + "/update").status, 202)
            self.assertEqual((server.wait()[0]["state"], server.wait()[0]["message"]), ("done", None))
            self.assertEqual(server.groups(family)["Roses"],
                             ("moved.png", "red-0.png", "red-2.png", "red-9.png"))

    @support.no_new_threads
    def test_who_may(self):
        with self.serve() as server:
            for headers in ({"Origin": "http://elsewhere.example"}, {"Host": "elsewhere.example"}):
                answer = server.request("GET", "/v1/collections", headers=headers)
                self.assertEqual(answer.status, 403, headers)
                self.assertNotIn("Access-Control-Allow-Origin", answer.headers)
        with self.serve("--listen", "0.0.0.0") as server:
            answer = server.request("GET", "/v1/collections")
            self.assertEqual(answer.status, 403)
            self.assertIn("--share-collections", answer.json["detail"])
        with self.serve("--listen", "0.0.0.0", "--share-collections") as server:
            self.assertEqual(server.get("/v1/collections"), {"collections": []})
            answer = server.send_json("POST", "/v1/collections", {"name": "a", "folder": "/tmp"})
            self.assertEqual(answer.status, 403)

    # ---- Copies and older formats --------------------------------------------------------------

    @local_store_only
    def test_backup(self):
        """A copy that is made while the server works is a store of its own."""
        copy = self.folder / "copy"
        with self.serve() as server:
            shop = server.create("Shop", settings=TWO_GROUPS)
            server.send(shop, photos(("red", 3), ("blue", 2)))
            server.wait()
            server.decide(shop, kind="name", group=server.group_of(shop, "red-0"), text="Roses")
            groups = server.groups(shop)
            server.send(shop, photos(("green", 3)))
            self.assertEqual(self.command("backup", copy), "")
            again = self.run_command("backup", copy)
            self.assertIn("collections.db already", again.stderr)
            server.wait()
        shutil.rmtree(self.store)
        with self.serve(store=copy) as server:
            server.wait()
            self.assertEqual(server.groups(shop)["Roses"], groups["Roses"])
            self.assertEqual(server.request("GET", f"{shop}/images/1/original").body, photo("red", 0))
            self.assertEqual(len(server.names(shop)), 8)

    def dump(self):
        """The store as SQL, which is small and can be read."""
        database = sqlite3.connect(self.store / "collections.db")
        database.execute("UPDATE collections SET folder = CAST('/photos' AS BLOB)")
        database.execute("UPDATE jobs SET owner = 'host 1 1'")
        marks = [f"PRAGMA {name} = {database.execute('PRAGMA ' + name).fetchone()[0]};"
                 for name in ("application_id", "user_version")]
        version = database.execute("PRAGMA user_version").fetchone()[0]
        # iterdump() cannot restore a virtual table. This one is empty, and creates its own tables.
        index = database.execute("SELECT sql || ';' FROM sqlite_master WHERE name = 'word_index'").fetchone()
        rest = [line for line in database.iterdump()
                if line.startswith("CREATE TRIGGER") or not re.search("word_index|writable_schema", line)]
        text = "\n".join([*marks, *index, *rest]) + "\n"
        database.close()
        return FORMATS / f"store-{version}.sql", text

    @support.no_new_threads
    def test_new_photos_join_merged_groups(self):
        kinds = ("balloon", "clock", "mushroom")
        samples = support.samples()
        late = [(name, content) for name, content in samples if name.startswith(kinds) and name[-5] in "45"]
        with Keeper("--collections", str(self.store)) as server:
            shop = server.create("Shop")
            server.send(shop, [one for one in samples if one not in late])
            server.wait()
            first, *others = (server.group_of(shop, f"{kind}-1") for kind in kinds)
            server.decide(shop, kind="gather", group=first, groups=others)
            server.send(shop, late)
            server.wait()
            self.assertEqual({server.group_of(shop, name[:-4]) for name, _ in late}, {first})

    def test_a_grown_collection_is_reviewed_and_keeps_its_corrections(self):
        early = [(name, content) for name, content in support.samples() if name[-5] in "123"]
        late = [one for one in support.samples() if one not in early]
        with Keeper("--collections", str(self.store)) as server:
            shop = server.create("Shop")

            def add(images):
                """Returns the grouping's reason, which tells growth from regrouping."""
                server.send(shop, images)
                server.wait()
                return server.get(shop)["groupings"][0]["reason"]

            add(early)
            clocks, balloons, mushrooms = (server.group_of(shop, f"{kind}-1") for kind in ("clock", "balloon", "mushroom"))
            server.decide(shop, kind="name", group=mushrooms, text="Fungi")
            server.decide(shop, kind="gather", group=clocks, groups=[balloons])
            self.assertIn("now has 30 images", add(late))
            self.assertNotIn("now has", add(photos(("red", 24))))  # 36 images have come since
            self.assertEqual({server.group_of(shop, f"{kind}-{n}") for kind in ("clock", "balloon") for n in range(1, 6)}, {clocks})
            self.assertEqual(server.group_of(shop, "mushroom-5"), mushrooms)
            self.assertEqual(server.get(f"{shop}/groups/{mushrooms}")["name"], "Fungi")

    @support.no_new_threads
    @local_store_only
    def test_formats(self):
        """Stores of every earlier format open without loss."""
        self.model_flags = support.ONNX_MODEL
        if "ICA_TEST_UPDATE" in os.environ:
            self.write([*photos(("red", 2), ("blue", 2)), ("bad.png", b"no image")])
            self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2")
            self.favourites(add="red-1.png")
            self.record_classes()
            database = sqlite3.connect(self.store / "collections.db")
            database.executescript(ADD_THEME)
            database.close()
            table = self.command("show", "photos")
            red = re.search(r"(\d+) .* red-0", table).group(1)
            blue = re.search(r"(\d+) .* blue-0", table).group(1)
            for edit in (("albums", "photos", "add", "Gift", "red-0.png", "blue-1.png"), ("albums", "photos", "order", "Gift", "blue-1.png"),
                         ("set-theme", "photos", blue, "Water"), ("rename-theme", "photos", "Water", "Holidays"),
                         ("rename", "photos", blue, "Sea"), ("rename", "photos", red, "Anna's birthday"),
                         ("merge", "photos", red, blue), ("undo", "photos")):
                self.command(*edit)
            database = sqlite3.connect(self.store / "collections.db")
            database.executescript("UPDATE decisions SET continues = 1 WHERE text LIKE 'Anna%'")
            database.close()
            path, text = self.dump()
            path.write_text(text)
            shutil.rmtree(self.store)
        self.assertTrue(list(FORMATS.glob("store-*.sql")))
        for path in FORMATS.glob("store-*.sql"):
            with self.subTest(path.name):
                self.store.mkdir()
                database = sqlite3.connect(self.store / "collections.db")
                database.executescript(path.read_text())
                database.close()
                table = self.command("show", "photos")
                self.assertRegex(table, r" 2  Sea +blue-\d.png, blue-\d.png\n")
                self.assertRegex(table, r" 2  Anna's birthday +red-\d.png, red-\d.png\n")
                self.assertIn("4 images in 2 groups, 0 ungrouped; 1 file cannot be read", table)
                self.assertEqual(len(self.command("search", "photos", re.search(r"red-\d.png", table)[0])
                                     .splitlines()), 4)
                self.assertRegex(self.command("redo", "photos"), r" 4  (Sea|Anna's birthday) ")
                version = int(path.stem.split("-")[1])
                self.assertEqual("Holidays" in self.command("undo", "photos"), version >= 11)
                self.assertRegex(self.command(), r"photos +5 ")
                if version >= 16:
                    self.assertEqual(self.favourites(), ["red-1.png"])
                if version >= 17:
                    self.assertEqual(self.command("albums", "photos", "show", "Gift"), "blue-1.png\nred-0.png\n")
                if version >= 18:
                    self.assert_recorded_classes()
                if version >= 21:  # From format 22 on, the two names are one step.
                    self.command("undo", "photos")
                    self.assertEqual("Sea" in self.command("show", "photos"), version < 22)
                shutil.rmtree(self.store)


if __name__ == "__main__":
    support.main()

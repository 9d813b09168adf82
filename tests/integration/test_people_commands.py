# SPDX-License-Identifier: Apache-2.0
"""People on the command line: `cluster --by person`, `--faces`, `collections people` and sidecars."""

import csv
import io
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import face_models
import server as support
from planted_people import COLLINS, HOPPER, NOBODY, TOGETHER, plant

ODD_NAME = '=../<b>Zoë, "Z"'


def exiftool(*arguments):
    return subprocess.run(["exiftool", "-quiet", *arguments], capture_output=True, check=True).stdout


class CommandTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.photos = plant(self.folder / "photos")
        self.stores = {"ICA_MODELS_DIR": str(self.folder / "models"), "ICA_COLLECTIONS": str(self.folder / "store")}

    def run_program(self, *arguments):
        return subprocess.run([support.PROGRAM, *map(str, arguments)], cwd=self.folder, env={**os.environ, **self.stores},
                              capture_output=True, text=True, check=False)

    def output(self, *arguments):
        done = self.run_program(*arguments)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def refused(self, message, *arguments):
        done = self.run_program(*arguments)
        self.assertGreater(done.returncode, 0)
        self.assertIn(message, done.stderr)

    def folders(self, name):
        return {folder.name: sorted(file.name for file in folder.iterdir()) for folder in (self.folder / name).iterdir()}

    def people(self, *arguments):
        return json.loads(self.output("collections", "people", "photos", *arguments, "-f", "json"))["people"]


class WithoutModels(CommandTest):
    def test_cluster_says_what_is_wrong(self):
        for message, *flags in (("models pull faces",), ("--move-to", "--move-to", "out"), ("Supported: table", "-f", "coco"),
                                ("cannot be used", "--by", "person,colour"), ("cannot be used", "--strategy", "events")):
            self.refused(message, "cluster", "photos", "--by", "person", *flags)

    def test_collections_point_to_faces(self):
        self.refused("--faces on", "collections", "add", "photos", "--by", "person")
        self.output("collections", "add", "photos")
        self.refused("--faces on", "collections", "regroup", "photos", "--by", "person")
        self.refused("--faces on", "collections", "people", "photos", "--copy-to", "out")
        self.assertIn("--faces on", self.output("collections", "people", "photos"))
        self.assertIn("--faces is ignored", self.run_program("collections", "people", "photos", "--faces", "on").stderr)

    def test_a_server_does_not_offer_it(self):
        with support.Server() as server:
            offered = server.request("GET", "/v1/info").json["options"]["by"]["x-choices"]
            self.assertEqual(offered, ["subject", "colour", "setting", "activity", "style", "time-of-day"])
            for words in (["people"], ["update", "--faces", "off"], ["add", "--faces", "off"]):
                self.refused("does not work with --server", "collections", *words, "photos",
                             "--server", f"http://127.0.0.1:{server.port}")

    def test_turning_faces_on_downloads_the_models(self):
        with face_models.mirror(self.photos) as broken:
            self.refused("models pull faces", "collections", "add", "photos", "--faces", "on", *broken)
        with face_models.mirror() as flags:
            self.output("collections", "add", "photos", "--faces", "on", *flags)
        self.assertEqual(len(self.people()), 2)


class Cluster(CommandTest):
    def setUp(self):
        super().setUp()
        self.stores["ICA_MODELS_DIR"] = face_models.shared_store()

    def groups(self, *arguments):
        clusters = json.loads(self.output("cluster", "--by", "person", "-f", "json", *arguments))["clusters"]
        return {None if one["unclustered"] else one["description"]: sorted(Path(path).name for path in one["image_ids"])
                for one in clusters}

    def test_a_photo_is_with_each_of_its_people(self):
        name = ODD_NAME.replace(",", "|,")
        exiftool("-overwrite_original", self.photos / "close-up.jpg",
                 f"-RegionInfo={{RegionList=[{{Type=Face,Name={name},Area={{X=0.5,Y=0.5,W=0.8,H=0.9,Unit=normalized}}}}]}}")
        self.assertEqual(self.groups("photos", "--copy-to", "copies", "--gallery", "people.html"),
                         {ODD_NAME: HOPPER, "person 1": COLLINS, None: [NOBODY]})
        self.assertCountEqual(self.folders("copies").values(), [HOPPER, COLLINS, [NOBODY]])
        self.assertIn("&lt;b&gt;Zoë", (self.folder / "people.html").read_text(encoding="utf-8"))
        rows = list(csv.DictReader(io.StringIO(self.output("cluster", "photos", "--by", "person", "-f", "csv"))))
        self.assertEqual(len(rows), len(HOPPER) + len(COLLINS) + 1)
        self.assertEqual([row["description"] for row in rows if row["path"] == "photos/pair.jpg"], ["'" + ODD_NAME, "person 1"])
        self.assertIn("5 images in 2 groups, 1 ungrouped", self.output("cluster", "photos", "--by", "person", "--link-to", "links"))
        self.assertEqual(self.folders("links"), self.folders("copies"))

    def test_order_and_unreadable_files_do_not_matter(self):
        expected = self.groups("photos")
        (self.photos / "zero.jpg").write_bytes(b"\xff\xd8\xff")
        self.assertEqual(self.groups(*sorted(self.photos.iterdir(), reverse=True)), expected)

    def test_strangers_are_not_listed(self):
        for name in ("pair.jpg", NOBODY):
            self.assertEqual(self.groups(self.photos / name), {None: [name]})


class Collection(CommandTest):
    def setUp(self):
        super().setUp()
        self.stores["ICA_MODELS_DIR"] = face_models.shared_store()
        self.output("collections", "add", "photos", "--faces", "on")
        self.hopper, self.collins = sorted((person["id"] for person in self.people()), key=self.images)

    def images(self, person):
        return sorted(self.output("collections", "people", "photos", "images", person).splitlines())

    def regions(self, name):
        self.output("collections", "sidecars", "photos", "xmp")
        [found] = json.loads(exiftool("-json", "-struct", "-XMP:all", self.folder / "xmp" / f"{name}.xmp"))
        regions = {one["Name"]: round(one["Area"]["X"], 1) for one in found.get("RegionInfo", {}).get("RegionList", [])}
        self.assertCountEqual(found.get("PersonInImage", []), regions)
        return regions

    def test_corrections(self):
        self.people("name", self.collins, "Eileen")
        for cover in TOGETHER:
            self.assertEqual(self.people("cover", "Eileen", cover)[0],
                             {"id": self.collins, "name": "Eileen", "images": 3, "hidden": False, "cover": cover})
        self.assertEqual([person["images"] for person in self.people("merge", "Eileen", self.hopper)], [4])
        self.assertEqual(self.images("Eileen"), sorted({*HOPPER, *COLLINS}))
        self.assertRegex(self.output("collections", "undo", "photos"), r" 3  Eileen")
        told = self.run_program("collections", "people", "photos", "remove", "Eileen", "tight.jpg").stderr
        self.output("collections", "update", "photos")
        self.assertEqual(self.images("Eileen"), TOGETHER)
        self.people("merge", "Eileen", told.split("now person ")[1].split(",")[0])
        self.assertEqual(self.images("Eileen"), COLLINS)
        self.assertTrue(self.people("hide", "Eileen")[0]["hidden"])
        self.assertFalse(self.people("unhide", "Eileen")[0]["hidden"])
        self.output("collections", "update", "photos", "--faces", "off")
        self.assertEqual(self.people(), [])
        self.output("collections", "update", "photos", "--faces", "on")
        self.assertEqual([person["name"] for person in self.people()], [None, None])

    def test_mistakes(self):
        for person in (self.hopper, self.collins):
            self.people("name", person, "Ana")
        for message, *words in (("ambiguous", "hide", "Ana"), ("not found", "hide", "Rui"), ("Unknown action", "Ana"),
                                ("takes two people", "merge", "Ana"), ("not found", "remove", self.collins, NOBODY),
                                ("other person", "merge", self.collins, self.collins), ("--copy-to", "--move-to", "out"),
                                ("collection's folder", "--copy-to", "photos/out")):
            self.refused(message, "collections", "people", "photos", *words)

    def test_exports(self):
        self.people("name", self.hopper, ODD_NAME)
        rows = csv.DictReader(io.StringIO(self.output("collections", "people", "photos", "-f", "csv", "--copy-to", "all")))
        self.assertEqual([row["name"] for row in rows], ["'" + ODD_NAME, ""])
        self.assertCountEqual(self.folders("all").values(), [HOPPER, COLLINS])
        self.people("hide", ODD_NAME)
        self.output("collections", "exclude", "photos", "tight.jpg")
        self.people("--link-to", "some")
        self.assertEqual(self.folders("some"), {f"00 person {self.collins}": TOGETHER})

    def test_sidecars_follow_the_corrections(self):
        self.people("name", self.hopper, "Grace")
        self.assertEqual(self.regions("pair.jpg"), {"Grace": 0.8})
        self.people("name", self.hopper, ODD_NAME)
        self.people("name", self.collins, "Eileen")
        self.assertEqual(self.regions("pair.jpg"), {ODD_NAME: 0.8, "Eileen": 0.2})
        self.people("hide", self.hopper)
        self.assertEqual(self.regions("pair.jpg"), {"Eileen": 0.2})

    def test_through_a_server(self):
        self.people("name", self.collins, "Eileen")
        with support.Server("--collections", self.stores["ICA_COLLECTIONS"]) as server:
            remote = ("--server", f"http://127.0.0.1:{server.port}")
            self.assertIn("people are not written", self.run_program("collections", "sidecars", "photos", "xmp", *remote).stderr)
            self.assertIn("people was undone", self.run_program("collections", "undo", "photos", *remote).stderr)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Quality flags in the commands, the reports and the API; covers; collections of older formats."""
import contextlib
import csv
import io
import json
import math
import os
import pathlib
import shutil
import sqlite3
import subprocess
import tempfile
import unittest

import server as support
from api import png
from camera_roll import HERE, SAMPLES
from collection_server import CollectionTest

OBJECTS = pathlib.Path(os.environ.get("ICA_TEST_PHOTOS", HERE.parents[1] / "deps/photos")) / "data/objects"
FLAGS = {"blurred.jpg": ["blurred"], "dark.jpg": ["dark"], "=black.png": ["blank"], "tiny.jpg": ["tiny"]}
ONE_GROUP = ("--strategy", "kmeans", "--clusters", "1")


def flags_of(images, name):
    return {image[name].removeprefix("./"): image["quality"]["flags"] for image in images if image["quality"]["flags"]}


def page_of_text():
    """Rows of grey pixels. The letters are strokes, of which every fourth rises above the others, and the lines are ragged."""
    rows = [bytes([255] * 600)] * 60
    for line in range(40):
        end = 540 - line * 37 % 300
        rows += [bytes(0 if 60 <= x < end and x % period == 0 else 255 for x in range(600)) for period in [12] * 3 + [3] * 5]
        rows += [rows[0]] * 8
    return rows + [rows[0]] * 100


class Quality(CollectionTest):
    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory() as scratch:
            reframe = pathlib.Path(scratch, "reframe")
            subprocess.run(["cc", "-O1", HERE / "reframe.c", "-o", reframe, "-ljpeg", "-lm"], check=True)

            def render(sample, size=(640, 480), blur=0, gain=1):
                return subprocess.run([reframe, *map(str, (*size, 1, 0, 0, 0, blur, gain, -1))], check=True,
                                      input=(SAMPLES / sample).read_bytes(), stdout=subprocess.PIPE).stdout

            cls.files = {"sharp.jpg": render("clock-1.jpg"), "blurred.jpg": render("clock-1.jpg", blur=4),
                         "dark.jpg": render("clock-2.jpg", gain=0.15), "tiny.jpg": render("clock-3.jpg", (96, 72)),
                         "mug.jpg": render("mug-1.jpg"), "=black.png": png(640, 480, (0, 0, 0))}
            samples = sorted(path.name for path in SAMPLES.glob("*.jpg") if "candle" not in path.name)[:14]
            cls.classes = [(f"{folder}/{name}", render(name, size, gain=gain)) for name in samples for folder, size, gain
                           in (("icons", (64, 64), 1), ("dim", (320, 240), 0.15), ("plain", (320, 240), 1))]

    def setUp(self):
        super().setUp()
        self.write(self.files.items())

    def run_program(self, *arguments, check=True):
        return subprocess.run([support.PROGRAM, *arguments], cwd=self.photos, capture_output=True, text=True, check=check)

    def cluster(self, *flags, model=support.SMALL_MODEL):
        return self.run_program("cluster", ".", *model, *ONE_GROUP, *flags).stdout

    def test_issues_of_a_folder(self):
        self.write([("broken.jpg", b"\xff\xd8\xff")])
        done = self.run_program("issues", ".")
        self.assertRegex(done.stdout, r"^blank 1\.00 +\S*=black\.png\n")
        self.assertIn("broken.jpg", done.stderr)
        self.assertIn("4 of 6 images flagged: 1 blurred, 1 dark, 1 blank, 1 tiny", done.stderr)
        listed = json.loads(self.run_program("issues", ".", "-f", "json", "--sandbox", "auto").stdout)["images"]
        self.assertEqual(flags_of(listed, "path"), FLAGS)
        self.assertEqual(json.loads(self.run_program("issues", "mug.jpg", "-f", "json").stdout), {"images": []})
        for wrong, message in ((("--flag", "shiny"), "--flag must be"), (("-f", "html"), "json"), (("--flag", "foreign"), "embeddings")):
            refused = self.run_program("issues", ".", *wrong, check=False)
            self.assertEqual((refused.returncode, refused.stdout), (2, ""))
            self.assertIn(message, refused.stderr)

    def test_a_blank_image_is_named_as_such(self):
        for language, name in (("en", "blank black picture"), ("es", "foto negra vacía")):
            done = self.run_program("cluster", "=black.png", "-f", "json", "--language", language)
            self.assertEqual(json.loads(done.stdout)["clusters"][0]["description"], name)

    def test_blank_pages_get_no_word_from_their_files(self):
        self.write([(f"back-{n}.png", png(640, 480, (255 - n,) * 3)) for n in range(3)])
        done = self.run_program("cluster", "back-0.png", "back-1.png", "back-2.png", "mug.jpg", "-f", "json")
        self.assertEqual(json.loads(done.stdout)["clusters"][0]["description"], "blank white pictures")

    def test_models_see_a_turned_page_upright(self):
        rows = page_of_text()
        for turn in range(4):
            self.write([(f"{turn}.pgm", b"P5 %d %d 255\n" % (len(rows[0]), len(rows)) + b"".join(rows))])
            rows = [bytes(column) for column in zip(*reversed(rows), strict=True)]

        def cosines(*flags):
            lines = self.run_program("embed", *(f"{turn}.pgm" for turn in range(4)), *flags).stdout.splitlines()
            found = {row["path"]: row["embedding"] for row in map(json.loads, lines)}
            upright, *turned = ([x / math.hypot(*vector) for x in vector] for _, vector in sorted(found.items()))
            return [sum(x * y for x, y in zip(upright, vector, strict=True)) for vector in turned]

        self.assertGreater(min(cosines()), 0.98)
        self.assertLess(cosines("--pixels", "exact")[0], 0.9)

    def test_the_samples_have_no_faults(self):
        self.assertEqual(self.run_program("issues", SAMPLES).stdout, "")

    def test_reports(self):
        result = json.loads(self.cluster("-f", "json", model=()))
        self.assertEqual(flags_of(result["images"], "id"), FLAGS)
        group, = result["clusters"]
        self.assertCountEqual([name.removeprefix("./") for name in group["image_ids"][2:]], FLAGS)
        self.assertLessEqual({group["medoid"], *group["representatives"]}, set(group["image_ids"][:2]))
        self.assertEqual([image["outlier_score"] for image in result["images"] if "black" in image["id"]], [1])
        best, = result["best_copies"]
        self.assertEqual((best["id"].removeprefix("./"), best["because"]), ("sharp.jpg", ["sharpness"]))

        rows = {row["path"].removeprefix("./"): row for row in csv.DictReader(io.StringIO(self.cluster("-f", "csv")))}
        self.assertEqual((rows["dark.jpg"]["flags"], rows["mug.jpg"]["flags"]), ("dark", ""))
        self.assertGreater(float(rows["dark.jpg"]["dark"]), float(rows["mug.jpg"]["dark"]))
        attributes = json.loads(self.cluster("-f", "fiftyone"))["attributes"]
        self.assertEqual((attributes["dark"]["quality"]["flags"], attributes.get("mug")), (["dark"], None))
        gallery = self.cluster("-f", "html")
        self.assertIn('class="cover n2"', gallery)
        self.assertRegex(gallery, r"dark\.jpg</bdi><br><b>dark [01]\.\d\d</b>")

    def test_collection(self):
        self.command("add", self.photos, *ONE_GROUP)
        with self.serve() as server:
            collection = f"/v1/collections/{server.get('/v1/collections')['collections'][0]['id']}"
            issues = server.get(f"{collection}/issues")
            self.assertEqual(flags_of(issues["images"], "name"), FLAGS)
            self.assertEqual((issues["found"], issues["unmeasured"], issues["counts"]["dark"], issues["counts"]["foreign"]), (4, 0, 1, 0))
            page = server.get(f"{collection}/issues?limit=3")
            self.assertEqual(page["images"] + server.get(f"{collection}/issues?cursor={page['next']}")["images"], issues["images"])
            self.assertCountEqual(flags_of(server.get(f"{collection}/images?flag=dark,tiny")["images"], "name"), ["dark.jpg", "tiny.jpg"])
            refused = server.request("GET", f"{collection}/images?flag=dark,")
            self.assertEqual((refused.status, refused.json["field"]), (422, "flag"))

            for where in ((), ("--server", f"http://127.0.0.1:{server.port}")):
                self.assertEqual(flags_of(json.loads(self.command("issues", "photos", "-f", "json", *where))["images"], "path"), FLAGS)
                self.assertEqual(len(self.command("issues", "photos", "--limit", "3", *where).splitlines()), 3)
                row, = csv.DictReader(io.StringIO(self.command("issues", "photos", "-f", "csv", "--flag", "blank", *where)))
                self.assertEqual((row["path"], row["flags"], row["blank"]), ("'=black.png", "blank", "1.00"))
                self.assertRegex(self.command("outliers", "photos", *where), r"^1\.000  =black\.png  in .* \(blank 1\.00\)\n")
                outliers = list(csv.DictReader(io.StringIO(self.command("outliers", "photos", "-f", "csv", "-n", "2", *where))))
                self.assertEqual((len(outliers), outliers[0]["outlier_score"]), (2, "1"))
            self.assertEqual(flags_of(json.loads(self.command("show", "photos", "-f", "json"))["images"], "id"), FLAGS)

    def test_the_traits_of_a_class_are_no_faults(self):
        self.model_flags = support.ONNX_MODEL  # to it, no icon looks foreign
        shutil.rmtree(self.photos)
        self.photos.mkdir()
        planted = {"plain/dark.jpg": ["dark"], "plain/tiny.jpg": ["tiny"], "dim/=black.png": ["blank"],
                   "icons/blurred.jpg": ["blurred"]}
        self.write(self.classes + [(path, self.files[path.split("/")[1]]) for path in planted])
        self.assertEqual(flags_of(json.loads(self.run_program("issues", "-r", ".", "-f", "json").stdout)["images"], "path"), planted)
        self.assertEqual(flags_of(json.loads(self.cluster("-r", "-f", "json", model=self.model_flags))["images"], "id"), planted)
        self.command("add", self.photos, *ONE_GROUP)
        with self.serve() as server:
            collection = f"/v1/collections/{server.get('/v1/collections')['collections'][0]['id']}"
            self.assertCountEqual([image["name"] for image in server.get(f"{collection}/images?flag=any")["images"]], planted)
            for where in ((), ("--server", f"http://127.0.0.1:{server.port}")):
                self.assertEqual(flags_of(json.loads(self.command("issues", "photos", "-f", "json", *where))["images"], "path"), planted)
        self.assertRegex(self.command("clean-up", "photos"), r"(?i)\b3 +bad shots|bad shots +3\b")

        last, *others = (path for path, _ in self.classes if path.startswith("icons/"))
        for path in others:
            (self.photos / path).unlink()
        self.command("update", "photos")
        self.assertIn(last, self.command("issues", "photos", "--flag", "tiny"))

    def test_covers_of_a_collection(self):
        self.command("add", self.photos, *ONE_GROUP)
        with self.serve() as server:
            collection = f"/v1/collections/{server.get('/v1/collections')['collections'][0]['id']}"
            number = {image["name"]: image["id"] for image in server.get(f"{collection}/images")["images"]}

            def group_with(name):
                groups = server.get(f"{collection}/groups?members=10")["groups"]
                return next(group for group in groups if number[name] in group["members"])

            server.decide(collection, kind="gather", into="new", images=[number["blurred.jpg"], number["dark.jpg"]])
            bad = group_with("dark.jpg")
            self.assertEqual((bad["cover"], bad["flagged"]), (bad["members"][0], 2))
            server.decide(collection, kind="gather", group=bad["id"], images=[number["mug.jpg"]])
            self.assertEqual((group_with("dark.jpg")["cover"], group_with("dark.jpg")["flagged"]), (number["mug.jpg"], 2))
            server.decide(collection, kind="cover", group=bad["id"], images=[number["dark.jpg"]])
            self.assertEqual(group_with("dark.jpg")["cover"], number["dark.jpg"])

    def test_older_images_are_measured_without_embedding(self):
        self.command("add", self.photos, *ONE_GROUP)
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database:
            database.executescript("UPDATE images SET quality = NULL, flags = 0")  # the state after the migration
            embeddings = database.execute("SELECT id FROM vectors").fetchall()
            before = self.run_command("issues", "photos")
            self.assertEqual(before.stdout, "")
            self.assertIn("6 images have not been checked yet", before.stderr)
            self.assertIsNone(json.loads(self.command("show", "photos", "-f", "json"))["images"][0]["quality"])
            self.command("update", "photos")
            self.assertEqual(flags_of(json.loads(self.command("issues", "photos", "-f", "json"))["images"], "path"), FLAGS)
            self.assertEqual(database.execute("SELECT id FROM vectors").fetchall(), embeddings)

    @unittest.skipUnless(OBJECTS.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_foreign(self):
        shutil.rmtree(self.photos)
        for folder in sorted(OBJECTS.iterdir())[:3]:
            shutil.copytree(folder, self.photos / folder.name)
        store = ("--collections", self.store)
        self.run_program("collections", "add", self.photos, *store)
        shutil.copy(OBJECTS.parents[1] / "concepts/photos/pizza/feedme-002.jpg", self.photos / "pizza.jpg")
        self.run_program("collections", "update", "photos", *store)
        self.assertRegex(self.run_program("collections", "outliers", "photos", *store).stdout,
                         r"^1\.000  pizza\.jpg  in .* \(foreign [01]\.\d\d\)\n")
        images = json.loads(self.cluster("-r", "-f", "json", model=()))["images"]
        self.assertEqual([name for name, flags in flags_of(images, "id").items() if "foreign" in flags], ["pizza.jpg"])


if __name__ == "__main__":
    support.main()

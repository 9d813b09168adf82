# SPDX-License-Identifier: Apache-2.0
"""Groups with the published SigLIP: kinds without names, and collections that grow."""
import collections
import contextlib
import json
import os
import pathlib
import random
import shutil
import sqlite3
import subprocess
import tempfile
import unittest

import hub
import server as support

SIGLIP = "siglip-base-patch16-224"
CONCEPTS = pathlib.Path(os.environ["ICA_TEST_PHOTOS"]) / "concepts/photos"
JOSHUA_TREES = pathlib.Path(os.environ["ICA_TEST_PHOTOS"]) / "data/objects/joshua_tree"
SIDE = 96


def texture(kind, number, side=SIDE):
    """A grey BMP of noise in cells, whose shape depends on the kind."""
    width, height = ((1, 1), (SIDE, 2), (2, SIDE), (16, 16))[kind]
    rng = random.Random(f"{kind} {number}")
    cells = collections.defaultdict(lambda: bytes([rng.randrange(70, 190)] * 3))
    pixels = b"".join(cells[x // width, y // height] for y in range(side) for x in range(side))
    fields = (54 + len(pixels), 0, 54, 40, side, side, 24 << 16 | 1, 0, 0, 0, 0, 0, 0)
    return b"BM" + b"".join(field.to_bytes(4, "little") for field in fields) + pixels


def groups_of(result):
    return sorted(sorted(pathlib.Path(image).stem for image in group["image_ids"])
                  for group in result["clusters"])


class Grouping(unittest.TestCase):
    def setUp(self):
        self.models = hub.pull(SIGLIP)
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.photos = self.folder / "photos"
        self.photos.mkdir()

    def run_program(self, *arguments):
        return subprocess.check_output(
            [support.PROGRAM, *arguments, "--quiet", "--models-dir", self.models], text=True)

    def collections(self, *arguments):
        return self.run_program("collections", *arguments, "--collections", self.folder / "store")

    def shown(self):
        return json.loads(self.collections("show", "photos", "--format", "json"))

    def sql(self, query):
        with contextlib.closing(sqlite3.connect(self.folder / "store/collections.db")) as database:
            return database.execute(query).fetchall()

    def add_textures(self, kind, numbers):
        for number in numbers:
            (self.photos / f"{kind}{number}.bmp").write_bytes(texture(kind, number))
        return [f"{kind}{number}" for number in numbers]

    def test_kinds_without_names_stay_apart(self):
        kinds = [self.add_textures(kind, range(10)) for kind in range(4)]
        for themes in ("auto", "on"):
            result = self.run_program("cluster", self.photos, "--themes", themes, "--format", "json")
            self.assertEqual(groups_of(json.loads(result)), kinds)
        self.assertRegex(self.run_program("cluster", self.photos), r"\n40 images in 4 groups \(.*\)\. SigLIP saw 40 of 40\.\n$")

    def add_samples(self, folder, *names):
        folder.mkdir(parents=True, exist_ok=True)
        for name in names:
            shutil.copy(f"{support.SAMPLES}/{name}.jpg", folder)

    def test_a_folder_that_starts_small_takes_no_strangers(self):
        target = self.folder / "sorted"
        for delivery in (["mug-1", "mug-2"], ["clock-1"], ["balloon-1"], ["mushroom-1"], ["mug-3"]):
            self.add_samples(self.photos, *delivery)
            self.run_program("cluster", self.photos, "--move-to", target)
        self.assertEqual([sorted(path.stem for path in folder.iterdir()) for folder in sorted(target.glob("[!.]*"))],
                         [["mug-1", "mug-2", "mug-3"], ["balloon-1", "clock-1", "mushroom-1"]])

    def test_one_example_a_class_takes_no_strangers(self):
        examples, saved = self.folder / "examples", self.folder / "saved.json"
        self.add_samples(examples / "Mugs", "mug-1")
        self.add_samples(examples / "Clocks", "clock-1")
        self.add_samples(self.photos, "mug-3", "clock-3", "balloon-1", "mushroom-1", "candle-1")
        for like in ((examples, "--save-classifier", saved), (saved,)):
            result = json.loads(self.run_program("cluster", self.photos, "--format", "json", "--like", *like))
            self.assertEqual(groups_of(result), [["balloon-1", "candle-1", "mushroom-1"], ["clock-3"], ["mug-3"]])

    def count_reads(self, *arguments):
        """How often the program reads a texture, which it does for each decoding, and its output."""
        if subprocess.run(["strace", "-o", os.devnull, "true"], capture_output=True, check=False).returncode:
            self.skipTest("processes cannot be traced here")
        trace = self.folder / "trace"
        only_photos = [f"--trace-path={photo}" for photo in self.photos.iterdir()]
        output = subprocess.check_output(
            ["strace", "-f", "-o", trace, "-e", "trace=read", *only_photos, support.PROGRAM, *arguments, "--quiet",
             "--models-dir", self.models], text=True)
        return trace.read_text().count('"BM'), output

    def test_both_models_share_one_decoding(self):
        for kind in range(4):  # so large that SigLIP by itself would shrink them further than the default model
            (self.photos / f"{kind}.bmp").write_bytes(texture(kind, 0, 900))
        cluster = ("cluster", self.photos, "--format", "json", "--no-cache", "--clusters", "2")
        n_shared, shared = self.count_reads(*cluster)
        self.assertEqual(n_shared, 4)
        manifest = json.loads((self.models / SIGLIP / "manifest.json").read_text())
        room_for_one = max(file.get("memory", 0) for file in manifest["files"] if file["name"] == manifest["int8_graph"])
        n_apart, apart = self.count_reads(*cluster, "--model-memory", str(room_for_one))
        self.assertEqual(n_apart, 8)
        self.assertEqual(json.loads(shared)["clusters"], json.loads(apart)["clusters"])

    def test_a_new_collection_decodes_each_file_once(self):
        for kind in range(4):
            self.add_textures(kind, [0])
        self.assertEqual(self.count_reads("collections", "add", self.photos, "--collections", self.folder / "store")[0], 4)

    def test_a_collection_stores_what_siglip_saw(self):
        self.add_textures(0, range(6))
        self.collections("add", self.photos)
        self.assertEqual(self.sql("SELECT count(*) FROM vectors GROUP BY model"), [(6,), (6,)])

    @unittest.skipUnless(JOSHUA_TREES.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_a_single_photo_with_a_specific_name_is_under_its_theme(self):
        for photo in sorted(JOSHUA_TREES.iterdir())[:4]:
            shutil.copy(photo, self.photos)
        self.add_samples(self.photos, "clock-1", "balloon-1")
        self.collections("add", self.photos, "--themes", "on", "--clusters", "4")
        trees = [group for group in self.shown()["clusters"] if "Joshua tree" in group["description"]]
        self.assertEqual([(group["unclustered"], group["theme"]) for group in trees],
                         [(False, "Trees and forests"), (True, "Trees and forests")])

    @unittest.skipUnless(CONCEPTS.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_a_subject_that_arrives_in_pairs_gets_its_group(self):
        for kind in sorted(CONCEPTS.iterdir()):
            if kind.name != "giraffe":
                shutil.copy(min(kind.iterdir()), self.photos / f"{kind.name}.jpg")
        textures = self.add_textures(0, range(8))
        self.collections("add", self.photos, "--language", "es")
        # Labels are in English, whatever the language. Food has several groups, so it has one on every processor.
        self.assertTrue(self.sql("SELECT label FROM group_texts WHERE label LIKE 'food and drink/%'"))
        textures += self.add_textures(0, [8])
        for number, photo in enumerate(sorted((CONCEPTS / "giraffe").iterdir())[:6]):
            shutil.copy(photo, self.photos / f"new{number}.jpg")
            if number % 2:
                self.collections("update", "photos")
        groups = groups_of(self.shown())
        self.assertIn([f"new{number}" for number in range(6)], groups)
        self.assertIn(textures, groups)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""HEIC files of phones: supported and refused kinds, and when blur is judged."""
import contextlib
import json
import os
import pathlib
import sqlite3
import subprocess
import unittest

import server as support
from collection_server import CollectionTest, local_store_only

PHOTOS = os.environ.get("ICA_TEST_PHOTOS") or pathlib.Path(__file__).resolve().parents[2] / "deps/photos"
CAMERA = pathlib.Path(PHOTOS, "data/camera")
DEFERRED = 0.49


def blur(report):
    return report["images"][0]["quality"]["scores"]["blurred"]


class Heic(CollectionTest):
    def report(self, *arguments):
        """With a cache of this test's own."""
        environment = {**os.environ, "ICA_NO_CACHE": "0", "ICA_CACHE_DIR": str(self.photos.parent / "cache")}
        return json.loads(subprocess.run([support.PROGRAM, *arguments, "-f", "json"], env=environment,
                                         stdout=subprocess.PIPE, check=True).stdout)

    def test_unsupported_is_not_damaged(self):
        good = support.test_image("colour.heic")
        self.write([("good.heic", good), ("cut.heic", good[:-40]), ("future-codec.heic", good.replace(b"hvc1", b"hvc9")),
                    ("future-property.heic", good.replace(b"clap", b"zzzz")),
                    ("future-tiles.heic", support.test_image("thumbnail-grid.heic").replace(b"hvc1", b"hvc9"))])
        errors = self.report("cluster", self.photos, *support.SMALL_MODEL)["errors"]
        self.assertEqual(len(errors), 4)
        for error in errors:
            self.assertIn("damaged" if error["file"].endswith("cut.heic") else "unsupported", error["reason"], error["file"])

    def test_a_soft_thumbnail_does_not_make_a_photo_blurred(self):
        self.write([("a.heic", support.test_image("thumbnail-soft.heic"))])
        self.assertEqual(blur(self.report("cluster", self.photos, *support.SMALL_MODEL)), DEFERRED)
        self.assertEqual(self.report("issues", self.photos)["images"], [])
        self.command("add", self.photos)
        self.assertLess(blur(json.loads(self.command("show", "photos", "-f", "json"))), DEFERRED)

    def test_issues_finds_the_blur_that_grouping_deferred(self):
        self.write([("a.heic", support.test_image("thumbnail-blurred.heic"))])
        os.utime(self.photos / "a.heic", (1e9, 1e9))
        self.assertEqual(blur(self.report("cluster", self.photos)), DEFERRED)
        self.assertGreater(blur(self.report("issues", self.photos)), DEFERRED)

    @local_store_only
    def test_what_the_old_library_refused_is_tried_again(self):
        self.write([("a.heic", support.test_image("two-owners.heic"))])
        self.command("add", self.photos)
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database:
            database.executescript("DELETE FROM vectors; UPDATE images SET seen_by = NULL,"
                                   " problem = 'The HEIC or AVIF data is damaged or truncated.'")
            self.command("update", "photos")
            self.assertEqual(database.execute("SELECT problem FROM images").fetchall(), [(None,)])

    @unittest.skipUnless((CAMERA / "heic").is_dir(), "no camera files at ICA_TEST_PHOTOS")
    def test_real_phones(self):
        files = list(CAMERA.glob("*heic/*"))
        report = self.report("cluster", *files, *support.SMALL_MODEL)
        self.assertEqual((len(report["images"]), report["errors"]), (len(files), []))


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""The manifests of data/photo-sets, and the script that fetches what they list."""
import functools
import hashlib
import http.server
import pathlib
import subprocess
import sys
import tempfile
import threading
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "bench"))
import photo_sets

TRAINING_SETS = {"activities", "mixed", "concepts", "objects", "clothing", "things", "unlabelled"}


class Manifests(unittest.TestCase):
    def test_each_source_is_pinned_and_credited(self):
        for source in photo_sets.read_table("sources"):
            self.assertRegex(source["revision"], "^[0-9a-f]{40}$")
            self.assertTrue(source["licence"] and source["credit"], source)

    def test_each_photo_has_a_hash_and_a_file_of_its_own(self):
        for name in photo_sets.set_names():
            photos = photo_sets.manifest(name)
            self.assertEqual(len({photo.file for photo in photos}), len(photos), name)
            for photo in photos:
                self.assertRegex(photo.sha256, "^[0-9a-f]{16}$")
                self.assertNotIn("..", photo.file.relative_to(photo_sets.folder(name)).parts)

    def test_training_photos_are_free_and_in_no_other_set(self):
        training = [photo for name in TRAINING_SETS for photo in photo_sets.manifest(name)]
        self.assertEqual([photo.path for photo in training if not photo.is_free], [])
        hashes = {photo.sha256 for photo in training}
        for name in set(photo_sets.set_names()) - TRAINING_SETS:
            seen = [photo.path for photo in photo_sets.manifest(name) if photo.sha256 in hashes]
            self.assertEqual(seen, [], name)


class Fetching(unittest.TestCase):
    NAME = "praia #1 é.jpg"

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = pathlib.Path(folder.name)
        self.file = self.root / "photos/data/trip/beach" / self.NAME
        self.original = self.root / "hub/owner/repository/v1/images" / self.NAME
        self.original.parent.mkdir(parents=True)
        self.original.write_bytes(b"photo")
        (self.root / "sources.tsv").write_text(
            "source\trepository\trevision\tfolder\tfree\none\towner/repository\tv1\timages\tyes\n")
        (self.root / "trip.tsv").write_text(
            "source\tpath\tsha256\tlabel\tname\talso_true\n"
            f"one\t{self.NAME}\t{hashlib.sha256(b'photo').hexdigest()[:16]}\tbeach\n", "utf-8")

        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=self.root / "hub")
        server = http.server.HTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        for patch in (mock.patch.dict("os.environ", no_proxy="127.0.0.1"),
                      mock.patch.multiple(photo_sets, MANIFESTS=self.root, PHOTOS=self.root / "photos",
                                          GITHUB=f"http://127.0.0.1:{server.server_port}")):
            patch.start()
            self.addCleanup(patch.stop)

    def test_a_photo_is_downloaded_once(self):
        with self.assertRaisesRegex(SystemExit, "photo_sets.py trip"):
            photo_sets.load("trip")
        photo_sets.fetch("trip")
        self.original.unlink()
        photo_sets.fetch("trip")
        self.assertEqual([(photo.file.read_bytes(), photo.labels) for photo in photo_sets.load("trip")],
                         [(b"photo", ["beach"])])

    def test_a_wrong_or_missing_download_leaves_no_file(self):
        self.original.write_bytes(b"other")
        self.assertRaisesRegex(photo_sets.FetchError, "does not match", photo_sets.fetch, "trip")
        self.original.unlink()
        self.assertRaisesRegex(photo_sets.FetchError, "Cannot download .*404", photo_sets.fetch, "trip")
        self.assertFalse(self.file.parent.exists())

    def test_a_different_file_is_not_replaced(self):
        self.file.parent.mkdir(parents=True)
        self.file.write_bytes(b"mine")
        self.assertRaisesRegex(photo_sets.FetchError, "Move it away", photo_sets.fetch, "trip")
        self.assertEqual(self.file.read_bytes(), b"mine")

    def test_a_clone_is_read_at_the_listed_revision(self):
        clone = self.root / "clones/owner/repository"
        clone.parent.mkdir(parents=True)
        self.original.parents[1].rename(clone)
        script = "git init && git add . && git tag v1 $(git write-tree) && rm -r images"
        subprocess.run(["sh", "-c", script], cwd=clone, check=True, capture_output=True)
        photo_sets.fetch("trip", self.root / "clones")
        self.assertEqual(self.file.read_bytes(), b"photo")


if __name__ == "__main__":
    unittest.main()

# SPDX-License-Identifier: Apache-2.0
"""The text in images in Python, on a local and on a served collection."""
import pathlib
import shutil
import sys
import tempfile
import unittest

from test_package import PACKAGES, missing

sys.path[:0] = PACKAGES
import server as support


class ImageText(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.photos = self.folder / "photos"
        self.photos.mkdir()
        shutil.copy(pathlib.Path(support.HERE, "../data/text/note.png"), self.photos)

    def find(self, notes):
        notes.set_text("auto")
        self.assertEqual([(hit.image, hit.line) for hit in notes.search("zumbrota")], [("note.png", "Opening hours of Zumbrota")])

    def test_local(self):
        self.find(ica.open_collection(self.photos, collections=self.folder / "store"))

    def test_served(self):
        with support.Server() as server:
            notes = Client(f"http://127.0.0.1:{server.port}").open_collection("notes", folder=str(self.photos))
            notes.update()
            self.find(notes)


if __name__ == "__main__":
    if REASON := missing():
        print(f"skipped: {REASON}")
        sys.exit(77)
    import image_cluster_ai as ica
    from image_cluster_ai.client import Client
    unittest.main(verbosity=2)

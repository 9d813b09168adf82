# SPDX-License-Identifier: Apache-2.0
"""Albums in Python, on a local and on a served collection."""
import pathlib
import sys
import tempfile
import unittest

from test_package import PACKAGES, missing

sys.path[:0] = PACKAGES
import server as support


class Albums(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.photos = self.folder / "photos"
        self.photos.mkdir()
        for name, content in support.samples():
            if name.startswith(("clock", "mug")):
                (self.photos / name).write_bytes(content)

    def edit(self, family):
        family.add_to_album("--Mugs", "mug-3.jpg", ["mug-1.jpg", "clock-1.jpg"])
        family.add_to_album("--Mugs", "mug-2.jpg", "mug-1.jpg")
        family.order_album("--Mugs", "mug-2.jpg", "mug-1.jpg")
        family.remove_from_album("--Mugs", "clock-1.jpg")
        (album,) = family.albums()
        self.assertEqual(album, ica.Album(album.id, "--Mugs", 3))
        self.assertEqual(family.album_images(album.id), ["mug-2.jpg", "mug-1.jpg", "mug-3.jpg"])
        self.assertEqual({hit.image for hit in family.album_suggestions("--Mugs", limit=2)}, {"mug-4.jpg", "mug-5.jpg"})
        family.rename_album("--Mugs", "Gift")
        family.delete_album("Gift")
        self.assertRaisesRegex(ica.Error, "not found", family.album_images, "Gift")
        family.undo()
        self.assertRaisesRegex(ica.Error, "none.jpg", family.add_to_album, "Gift", "none.jpg")

    def test_local(self):
        family = ica.open_collection(self.photos, collections=self.folder / "store")
        self.edit(family)
        family.export_album("Gift", copy_to=self.folder / "out")
        self.assertEqual(len(list(self.folder.glob("out/* Gift/mug-*.jpg"))), 3)
        (self.photos / "mug-1.jpg").write_bytes((self.photos / "clock-1.jpg").read_bytes())
        with self.assertWarnsRegex(UserWarning, r"leaves out:\s+mug-1.jpg"):
            family.export_album("Gift", copy_to=self.folder / "now", numbered=True)
        self.assertEqual(sorted(path.name for path in self.folder.glob("now/*/*")), ["001 mug-2.jpg", "002 mug-3.jpg"])

    def test_served(self):
        with support.Server() as server:
            family = Client(f"http://127.0.0.1:{server.port}").open_collection("family", folder=str(self.photos))
            family.update()
            self.edit(family)


if __name__ == "__main__":
    if REASON := missing():
        print(f"skipped: {REASON}")
        sys.exit(77)
    import image_cluster_ai as ica
    from image_cluster_ai.client import Client
    unittest.main(verbosity=2)

# SPDX-License-Identifier: Apache-2.0
"""Contact sheets of results and collections, local and served."""
import contextlib
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from test_package import PACKAGES, PROGRAM, SAMPLES, missing

sys.path[:0] = PACKAGES
import server as support

PHOTOS = [path for path in SAMPLES if path.name.startswith(("clock", "mug"))]
JPEG = b"\xff\xd8\xff"


class Sheets(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.photos, self.file = self.folder / "photos", self.folder / "sheets.JPG"
        self.photos.mkdir()
        for path in PHOTOS:
            shutil.copy(path, self.photos)

    def test_a_result_has_the_sheets_of_the_command_line(self) -> None:
        expected = self.folder / "expected.jpg"
        subprocess.run([PROGRAM, "cluster", self.photos, "--gallery", expected], check=True, capture_output=True)
        with contextlib.chdir(self.folder):
            result = ica.cluster("photos", progress=False)
        result.save(self.file)
        self.assertEqual(self.file.read_bytes(), expected.read_bytes())
        with self.assertRaisesRegex(ica.InvalidInputError, "is not replaced"):
            result.save(self.photos / PHOTOS[0].name)

    def test_images_without_a_path_need_thumbnails(self) -> None:
        images = [b"no image", *(path.read_bytes() for path in PHOTOS)]
        for given in (images, np.eye(3)):
            with self.assertRaisesRegex(ica.InvalidInputError, "thumbnails"):
                ica.cluster(given, progress=False).save(self.file)
        self.assertFalse(self.file.exists())
        sheets = ica.cluster(images, thumbnails=True, progress=False).sheets()
        self.assertEqual(sheets[:3], JPEG)
        self.assertGreater(len(sheets), 100_000, "empty cells take far less")

    def test_a_server_gives_what_a_local_collection_does(self) -> None:
        store = self.folder / "store"
        ica.open_collection(self.photos, collections=store).save_sheets(self.file)
        self.assertEqual(self.file.read_bytes()[:3], JPEG)
        with support.Server("--collections", str(store)) as server:
            served = client.Client(f"http://127.0.0.1:{server.port}")
            served.open_collection("photos").save_sheets(self.folder / "served.jpg")
            self.assertEqual((self.folder / "served.jpg").read_bytes(), self.file.read_bytes())

            served.cluster(PHOTOS, sheets=True, progress=False).save(self.folder / "result.jpg")
            self.assertEqual((self.folder / "result.jpg").read_bytes(), ica.cluster(PHOTOS, progress=False).sheets())
            with self.assertRaisesRegex(ica.InvalidInputError, "sheets=True"):
                served.cluster(PHOTOS[:2], progress=False).sheets()


if __name__ == "__main__":
    REASON = missing()
    if REASON:
        print(f"skipped: {REASON}")
        sys.exit(77)
    import image_cluster_ai as ica
    import numpy as np
    from image_cluster_ai import client
    unittest.main(verbosity=2)

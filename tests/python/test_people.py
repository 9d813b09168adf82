# SPDX-License-Identifier: Apache-2.0
"""People in Python, on a local and on a served collection."""
import pathlib
import sys
import tempfile
import unittest

from test_package import PACKAGES, missing

sys.path[:0] = PACKAGES
import face_models
import server as support
from planted_people import COLLINS, HOPPER, NOBODY, TOGETHER, plant


class People(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.photos = plant(self.folder / "photos")

    def review(self, family):
        self.assertEqual(family.people(), [])
        self.assertRaisesRegex(ica.Error, "set_faces", family.regroup, by="person")
        family.set_faces(True)
        hopper, collins = sorted((person.id for person in family.people()), key=family.person_images)
        self.assertEqual(family.person_images(hopper), HOPPER)
        family.name_person(collins, "--Eileen")
        self.assertEqual(family.people(), [ica.Person(collins, "--Eileen", 3, False), ica.Person(hopper, None, 3, False)])
        family.merge_people("--Eileen", hopper)
        self.assertEqual(list(family.people().to_pandas()["n_images"]), [4])
        family.undo()
        family.set_person_cover("--Eileen", "pair.jpg")
        family.hide_person("--Eileen")
        self.assertEqual((len(family.people()), len(family.people(hidden=True))), (1, 2))
        self.assertEqual(family.person_images("--Eileen"), COLLINS)
        family.hide_person("--Eileen", False)
        family.remove_from_person("--Eileen", "tight.jpg")
        self.assertEqual(family.person_images(collins), TOGETHER)
        self.assertRaises(ica.Error, family.remove_from_person, collins, "pair.jpg", NOBODY)
        for unknown in ("Rui", 0, 999):
            self.assertRaisesRegex(ica.Error, "not found", family.person_images, unknown)
        family.name_person(hopper, "--Eileen")
        self.assertRaisesRegex(ica.InvalidInputError, "ambiguous", family.hide_person, "--Eileen")
        family.set_faces(False)
        self.assertEqual(family.people(), [])

    def test_local(self):
        face_models.install(self.folder / "models")
        self.review(ica.open_collection(self.photos, collections=self.folder / "store", models_dir=self.folder / "models"))

    def test_served(self):
        with support.Server(*face_models.install(self.folder / "models")) as server:
            family = Client(f"http://127.0.0.1:{server.port}").open_collection("family", folder=str(self.photos))
            family.update()
            self.review(family)

    def test_runs_point_to_collections(self):
        with support.Server() as server:
            for cluster in (ica.cluster, Client(f"http://127.0.0.1:{server.port}").cluster):
                self.assertRaisesRegex(ica.Error, "set_faces", cluster, [self.photos / NOBODY], by="person")


if __name__ == "__main__":
    if REASON := missing():
        print(f"skipped: {REASON}")
        sys.exit(77)
    import image_cluster_ai as ica
    from image_cluster_ai.client import Client
    unittest.main(verbosity=2)

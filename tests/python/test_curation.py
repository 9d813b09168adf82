# SPDX-License-Identifier: Apache-2.0
"""The dataset guide in Python, on a local and on a served collection."""
import json
import pathlib
import sys
import tempfile
import unittest
import warnings

from test_package import PACKAGES, missing

sys.path[:0] = PACKAGES
import server as support
from planted_dataset import CHANGES, files_in, plant

DROP = {"drop_leaks": True, "drop_duplicates": True}


class Curation(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.data, self.store, self.out = (pathlib.Path(folder.name, name) for name in ("data", "store", "new/out"))
        self.clean = plant(self.data)

    def review(self, dataset):
        error = dataset.label_errors()[0]
        self.assertEqual((error.path, error.label, error.likely), ("train/clock/mug-1.jpg", "clock", "mug"))
        [blank] = dataset.outliers(limit=1)
        self.assertIn("blank", blank.flags)
        self.assertEqual(dataset.duplicates.to_pandas()["set"].tolist(), [0, 0, 1, 1])
        self.assertEqual(dataset.leaks().to_pandas()["split"].tolist(), ["test", "train"])
        self.assertIn("blank", {issue.path: issue.flags for issue in dataset.issues()}[blank.path])
        table = dataset.to_pandas().set_index("image")
        self.assertEqual(set(table.index), set(files_in(self.data)))
        self.assertEqual(table["label"][error.path], table["label"]["train/mug/mug-2.jpg"])
        with self.assertWarnsRegex(ica.NewClassWarning, '"mgu" is a new class'):
            dataset.relabel("mgu", [error.path])
        with warnings.catch_warnings():
            warnings.simplefilter("error", ica.NewClassWarning)
            dataset.relabel(error.likely, error.path)
        dataset.exclude([blank.path], pathlib.Path(error.path))
        dataset.include(error.path)
        dataset.exclude()
        for correct, text in (dataset.set_date, "1979-06"), (dataset.set_place, "-33.9,151.2"):
            self.assertRaises(ica.Error, correct, "Xyzzy", error.path)
            correct(text, error.path)
            dataset.undo()
        with self.assertRaisesRegex(ica.Error, "not found"):
            dataset.exclude("nowhere.jpg")
        self.assertEqual(dataset.label_errors().to_pandas()["likely"].tolist(), [])
        self.assertNotIn(blank, dataset.outliers())
        self.assertEqual({change.path: change.status for change in dataset.changes(**DROP)}, CHANGES)

    def teach(self, dataset, sorter):
        mug, clock = "train/mug/mug-2.jpg", next(path for path in files_in(self.data) if path.startswith("train/clock/clock"))
        dataset.rename(next(group.description for group in dataset.groups if mug in group.images), "4711")
        classes = dataset.use_as_classes()
        [question] = dataset.review(limit=1).questions
        self.assertLessEqual(set(question.likely), {one.name for one in classes.review().classes})
        classes.answer("4711", mug)
        before = {path: group.description for group in classes.groups for path in group.images}
        with self.assertWarns(ica.NewClassWarning):
            followers = dataset.answer("time", clock)
        after = {path: group.description for group in classes.groups for path in group.images}
        self.assertEqual(followers | {clock: "time"}, {path: after.get(path) for path in before | after if before.get(path) != after.get(path)})
        classes.answer(None, clock)
        self.assertEqual({one.name: one.confirmed for one in classes.review().classes if one.confirmed}, {"4711": 1})
        saved = self.data.parent / "classes.json"
        classes.save_classifier(saved)
        for result in sorter.cluster([self.data / mug], like=dataset), ica.cluster([self.data / mug], like=saved):
            self.assertEqual(result.groups[0].description, "4711")

    def compare(self, dataset):
        dataset.regroup("coarse", strategy="kmeans", clusters=2)
        self.assertEqual((dataset.compare(1, 1).rand_index, dataset.compare(1, 1).moved), (1, []))
        comparison = dataset.compare(1, "coarse")
        self.assertLess(comparison.rand_index, 1)
        self.assertTrue(comparison.groups.to_pandas()["merged_into"].notna().any())
        self.assertLess(set(comparison.moved), set(files_in(self.data)))

    def export(self, dataset):
        with self.assertRaisesRegex(ica.InvalidInputError, "an image"):
            dataset.export(next(self.data.rglob("*.jpg")), "csv")
        dataset.export(self.out / "all.csv", **DROP)
        self.assertEqual(pd.read_csv(self.out / "all.csv").set_index("target")["label"].to_dict(),
                         {path: path.split("/")[1] for path in self.clean})
        for kind, member in (("coco", "annotations"), ("fiftyone", "labels")):
            dataset.export(self.out / "train.json", kind, split="train", **DROP)
            self.assertEqual(len(json.loads((self.out / "train.json").read_bytes())[member]), 18)
        dataset.export(self.out / "copies", **DROP)
        self.assertEqual(files_in(self.out / "copies"), self.clean)
        for path in (self.out / "copies", self.out / "all.xls", self.data / "inside"):
            self.assertRaises(ica.InvalidInputError, dataset.export, path)

    def test_local(self):
        dataset = ica.open_collection(self.data, collections=self.store)
        self.review(dataset)
        self.export(dataset)
        self.compare(dataset)
        dataset.export(self.out / "links", "links")
        self.assertTrue((self.out / "links/train/mug/mug-1.jpg").samefile(self.data / "train/clock/mug-1.jpg"))
        self.teach(dataset, ica)

    def test_served(self):
        with support.Server("--collections", str(self.store)) as server:
            client = Client(f"http://127.0.0.1:{server.port}")
            dataset = client.open_collection("dataset", folder=str(self.data))
            dataset.update()
            self.review(dataset)
            self.export(dataset)
            self.compare(dataset)
            self.assertRaises(ica.InvalidInputError, dataset.export, self.out / "links", "links")
            self.teach(dataset, client)


if __name__ == "__main__":
    if REASON := missing():
        print(f"skipped: {REASON}")
        sys.exit(77)
    import image_cluster_ai as ica
    import pandas as pd
    from image_cluster_ai.client import Client
    unittest.main(verbosity=2)

# SPDX-License-Identifier: Apache-2.0
"""Exports for training load in their readers: in pycocotools, and by the rules of FiftyOne 1.22's
FiftyOneImageClassificationDatasetImporter, which is too large to install here."""
import json
import os
import subprocess

import server as support
from collection_server import CollectionTest, photo
from planted_dataset import read_coco

NAMES = ("turned.jpg", "a.png", "a.webp", "tagged.png", "sub/v1.2.png", "sub/b.png")
UPRIGHT = (48, 32)  # size of orientation-6.jpg


def fiftyone_files(labels, data_path):
    """The files that FiftyOne loads for the keys."""
    by_stem = {}
    for path in data_path.rglob("*"):
        if path.is_file():
            by_stem.setdefault(os.path.splitext(path.relative_to(data_path))[0], []).append(path)
    files = []
    for key in labels:
        [file] = [key] if os.path.isabs(key) else by_stem[key]
        files.append(os.path.relpath(file, data_path))
    return sorted(files)


class Datasets(CollectionTest):
    def setUp(self):
        super().setUp()
        self.write([(name, photo("red", i)) for i, name in enumerate(NAMES)])
        self.write([("turned.jpg", support.test_image("orientation-6.jpg")), ("tagged.xmp", b"<x/>")])
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2")

    def exports(self, kind):
        yield self.command("show", "photos", "--format", kind)
        for folder in ("photos", "./photos/", self.photos):
            yield subprocess.run([support.PROGRAM, "cluster", "-r", folder, "--format", kind, *support.SMALL_MODEL],
                                 cwd=self.folder, capture_output=True, text=True, check=True).stdout

    def test_each_key_of_fiftyone_leads_to_one_file(self):
        listed = self.folder / "some.csv"
        listed.write_text("a.png,one\ntagged.png,two\n")
        self.command("import", "photos", listed)
        with_ungrouped = self.command("show", "photos", "--grouping", "2", "--format", "fiftyone")
        self.assertEqual(list(json.loads(with_ungrouped)["labels"].values()).count(None), 4)
        for text in (with_ungrouped, self.command("export", "photos", "--format", "fiftyone"), *self.exports("fiftyone")):
            self.assertEqual(fiftyone_files(json.loads(text)["labels"], self.photos), sorted(NAMES))

    def test_pycocotools(self):
        for text in self.exports("coco"):
            (self.folder / "set.json").write_text(text, encoding="utf-8")
            coco = read_coco(self.folder / "set.json")
            coco.info()
            self.assertEqual(coco.getCatIds(supNms=["group"]), coco.getCatIds())
            images = {image["file_name"]: image for image in coco.imgs.values()}
            self.assertEqual(sorted(images), sorted(NAMES))
            self.assertEqual((images["turned.jpg"]["width"], images["turned.jpg"]["height"]), UPRIGHT)
            for annotation in coco.anns.values():
                image = coco.imgs[annotation["image_id"]]
                self.assertEqual(annotation["bbox"], [0, 0, image["width"], image["height"]])
            self.assertEqual(len(coco.loadRes([{**one, "score": 1} for one in coco.anns.values()]).anns), len(coco.anns))


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Datasets as they are downloaded: labels in tables, odd folders, annotations and augmented copies."""
import csv
import io
import json
import os
import pathlib
import shutil
import struct
import subprocess
import tempfile
import unittest

import server as support


def bitmap(rows):
    """A BMP file of rows of (red, green, blue), whose length is a multiple of four."""
    pixels = b"".join(bytes(pixel[::-1]) for row in rows[::-1] for pixel in row)
    return b"BM" + struct.pack("<IIIIiiHH6I", 54 + len(pixels), 0, 54, 40, len(rows[0]), len(rows), 1, 24, 0, 0, 0, 0, 0, 0) + pixels


def picture(seed, tint=40):
    return [[(v + tint, v, v) for x in range(96) for v in [(x // 12 * 37 + y // 8 * seed + x // 12 * (y // 8) * 11) % 200]]
            for y in range(64)]


class Datasets(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)

    def write(self, path, content):
        (self.home / path).parent.mkdir(parents=True, exist_ok=True)
        (self.home / path).write_bytes(content if isinstance(content, bytes) else content.encode())

    def put(self, path, sample):
        self.write(path, support.read_file(f"{support.SAMPLES}/{sample}.jpg"))

    def program(self, line):
        variables = {"ICA_MODELS_DIR": str(self.home / ".models"), "ICA_COLLECTIONS": str(self.home / ".store")}
        done = subprocess.run([support.PROGRAM, *line.split()], cwd=self.home, capture_output=True, encoding="utf-8",
                              env={**os.environ, **variables}, check=False, timeout=support.ANSWER_TIMEOUT_S)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.messages = done.stderr
        return done.stdout

    def column(self, line, title):
        return {row["path"]: row[title] for row in csv.DictReader(io.StringIO(self.program(f"{line} -f csv")))}

    def test_a_table_of_ids_serves_as_labels(self):
        labels = {f"{kind}{n}": kind for kind in ("mug", "clock") for n in (1, 2, 3, 4)}
        for name, kind in labels.items():
            self.put(f"data/train/{name}.jpg", f"{kind}-{name[-1]}")
        self.put("data/train/wrong.jpg", "clock-5")
        self.put("data/test/last.jpg", "mug-5")
        self.write("data/labels.csv", "id,label\n" + "".join(f"{name},{kind}\n" for name, kind in labels.items()) + "wrong,mug\n")
        self.write("data/sample_submission.csv", "id,label\nlast,clock\n")
        self.assertEqual(self.column("cluster data/test --like data", "description"), {"data/test/last.jpg": "mug"})

        self.program("collections add data")
        self.program("collections import data data/labels.csv")
        self.assertEqual(self.column("collections labels data", "likely"), {"train/wrong.jpg": "clock"})
        self.program("collections relabel data clock train/wrong.jpg")
        self.assertNotIn("new class", self.messages)
        self.put("data/train/later.jpg", "candle-1")
        shutil.copy(self.home / "data/train/mug1.jpg", self.home / "data/train/guess.jpg")
        self.program("collections update data")
        self.program("collections export data --grouping labels --copy-to out")
        self.assertEqual({str(path.relative_to(self.home / "out")) for path in (self.home / "out").rglob("*.jpg")},
                         {*(f"train/{kind}/{name}.jpg" for name, kind in labels.items()),
                          "train/clock/wrong.jpg", "test/last.jpg", "train/later.jpg", "train/guess.jpg"})

    def test_names_are_relative_to_their_table(self):
        expected = {"train/1.jpg": "mug", "train/2.jpg": "clock", "test/1.jpg": "clock", "test/2.jpg": "mug"}
        for n, (path, kind) in enumerate(expected.items(), 1):
            self.put(f"data/{path}", f"{kind}-{n}")
        for split in ("train", "test"):
            rows = "".join(f"{path[-5:]},{kind}\n" for path, kind in expected.items() if path.startswith(split))
            self.write(f"data/{split}/metadata.csv", "file_name,label\n" + rows)
            self.write(f"data/{split}.csv", "id,label\n" + rows.replace(".jpg", ""))
        self.program("collections add data")
        for tables in ("data/train/metadata.csv data/test/metadata.csv", "data/train.csv data/test.csv"):
            self.program(f"collections import data {tables}")
            self.assertEqual(self.column("collections export data", "label"), expected)

    def test_other_tables(self):
        self.put("data/000123.jpg", "mug-1")
        self.program("collections add data")
        task = {"data": {"photo": "/data/upload/1/0a1b2c3d-000123.jpg"}, "annotations": [{"result": [{"value": {"choices": ["studio"]}}]}]}
        for label, table in (("header", "id_code,diagnosis\n000123,header\n"), ("zeros", "id,label\n123,zeros\n"),
                             ("list", '[{"file_name": "000123.jpg", "labels": ["list"]}]'), ("studio", json.dumps([task]))):
            self.write(label, table)
            self.program(f"collections import data {label}")
            self.assertNotIn("not in the collection", self.messages)
            self.assertEqual(self.column("collections export data", "label"), {"000123.jpg": label})

    def test_odd_folders_are_no_classes(self):
        for kind in ("mug", "clock"):
            for n in (1, 2):
                for folder in ("a/set_train/{}", "b/{}/images", "c/{}", "c/c/{}"):
                    self.put(f"{folder.format(kind)}/{n}.jpg", f"{kind}-{n}")
            self.put(f"a/set_test/{kind}/3.jpg", f"{kind}-3")
            self.put(f"new/{kind}.jpg", f"{kind}-5")
        self.put("a/set_pred/1.jpg", "candle-1")
        self.put("new/candle.jpg", "candle-2")
        for examples in "abc":
            self.assertEqual(self.column(f"cluster new --like {examples}", "description"),
                             {"new/candle.jpg": "Other photos", "new/clock.jpg": "clock", "new/mug.jpg": "mug"})

    def test_annotations_that_stay_are_counted(self):
        for path in ("train/mug-1", "train/clock-1", "val/mug-2"):
            self.put(f"data/images/{path}.jpg", path.partition("/")[2])
        self.write("data/labels/train/mug-1.txt", "0 0.5 0.5 0.4 0.4\n")
        self.write("data/images/val/mug-2.caption", "a mug")
        self.program("collections add data")
        self.program("collections export data --copy-to out")
        self.assertIn("of 2 images are in files that stay", self.messages)
        self.program("cluster -r data --copy-to sorted")  # takes the caption along
        self.assertIn("of 1 image are in files that stay", self.messages)

    def test_turned_flipped_and_grey_copies_are_leaks(self):
        changes = {"turned": lambda rows: list(zip(*rows[::-1], strict=True)), "flipped": lambda rows: rows[::-1],
                   "half": lambda rows: [row[::-1] for row in rows[::-1]],
                   "grey": lambda rows: [[(g + 12,) * 3 for _, g, _ in row] for row in rows]}
        for seed, (name, change) in zip((23, 53, 71, 89), changes.items(), strict=True):
            self.write(f"data/val/a/{name}.bmp", bitmap(picture(seed)))
            self.write(f"data/train/a/{name}.bmp", bitmap(change(picture(seed))))
            self.write(f"data/train/b/other-{name}.bmp", bitmap(change(picture(seed + 4))))
        self.write("data/train/b/blue.bmp", bitmap([[(g + 8, g + 8, g + 44) for _, g, _ in row] for row in picture(23)[::-1]]))
        self.program("collections add data")
        for _ in range(2):  # the second answer is a stored one
            self.assertEqual(self.column("collections changes data --drop-leaks", "status"),
                             {f"train/a/{name}.bmp": "leak" for name in changes})
        self.assertIn("train/a/turned.bmp\nval/a/turned.bmp\n", self.program("collections leaks data"))


if __name__ == "__main__":
    support.main()

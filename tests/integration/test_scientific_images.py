# SPDX-License-Identifier: Apache-2.0
"""Images whose values hide in a narrow band of 16 bits, and masks of class numbers."""
import contextlib
import csv
import json
import sqlite3
import struct
import subprocess
import zlib

import server as support
from collection_server import CollectionTest
from drawn_pictures import SIDE, draw, encode

BANDS = {"ten bits": (0, 4), "thermal": (7400, 2), "CT": (32608, 1), "fourteen bits": (0, 64)}  # lowest value, and step


def picture(seed):
    """It spans 0 to 255, so that stretching restores it exactly."""
    rows = draw(seed)
    rows[0][:2] = 0, 255
    return rows


def png(rows, colour_type=0):
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    def pixel(value):
        return struct.pack(">H", value) * (3 if colour_type & 2 else 1) + (b"\xff\xff" if colour_type & 4 else b"")

    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", SIDE, SIDE, 16, colour_type, 0, 0, 0))
            + chunk(b"IDAT", zlib.compress(b"".join(b"\0" + b"".join(map(pixel, row)) for row in rows))) + chunk(b"IEND", b""))


def pgm(rows):
    return f"P5 {SIDE} {SIDE} 65535\n".encode() + b"".join(struct.pack(f">{SIDE}H", *row) for row in rows)


def tiff(rows):
    tags = {256: SIDE, 257: SIDE, 258: 16, 262: 1, 273: 8, 279: 2 * SIDE * SIDE}
    return (b"MM\0*" + struct.pack(">I", 8 + tags[279]) + b"".join(struct.pack(f">{SIDE}H", *row) for row in rows)
            + struct.pack(">H", len(tags)) + b"".join(struct.pack(">HHIHH", tag, 3, 1, value, 0) for tag, value in tags.items()) + bytes(4))


def in_band(rows, lowest, step):
    return [[lowest + step * grey for grey in row] for row in rows]


class SixteenBits(CollectionTest):
    def embeddings(self):
        lines = subprocess.check_output([support.PROGRAM, "embed", self.photos, *support.SMALL_MODEL[:4]], text=True).splitlines()
        return [row["embedding"] for row in map(json.loads, lines)]

    def test_a_narrow_band_is_stretched_in_every_format(self):
        self.write([("plain.png", encode(picture(1)))])
        for name, band in BANDS.items():
            rows = in_band(picture(1), *band)
            self.write([(f"{name}.pgm", pgm(rows)), (f"{name}.tif", tiff(rows)), *((f"{name} {kind}.png", png(rows, kind)) for kind in (0, 2, 4, 6))])
        first, *others = self.embeddings()
        self.assertEqual(others, [first] * 6 * len(BANDS))

    def test_a_wide_range_stays_as_it_is(self):
        rows = in_band(draw(1), 0, 257)
        self.write([("plain.png", encode(draw(1))), ("a.png", png(rows)), ("a.pgm", pgm(rows)), ("a.tif", tiff(rows))])
        first, *others = self.embeddings()
        self.assertEqual(others, [first] * 3)

    def test_only_their_stored_embeddings_are_renewed(self):
        self.write([("narrow.png", png(in_band(picture(1), *BANDS["CT"]))), ("wide.png", png(in_band(picture(2), 0, 257))),
                    ("plain.png", encode(picture(3)))])
        self.command("add", self.photos)
        query = "SELECT path, vector FROM images JOIN vectors ON image = images.id"
        with contextlib.closing(sqlite3.connect(self.store / "collections.db", isolation_level=None)) as database:
            right = dict(database.execute(query))
            database.execute("UPDATE images SET facts_stamp = -1, traits = 0")
            database.execute("UPDATE vectors SET vector = ?", (right[b"plain.png"],))
            self.command("update", "photos")
            self.assertEqual(dict(database.execute(query)), {**right, b"wide.png": right[b"plain.png"]})


class Masks(CollectionTest):
    def mask(self, seed):
        return encode([[grey > 128 for grey in row] for row in draw(seed)])

    def export(self, *flags):
        return {row["path"]: row for row in csv.DictReader(self.command("export", "photos", "-f", "csv", *flags).splitlines())}

    def test_different_files_are_no_duplicates_for_looking_flat(self):
        self.write([*((f"{n}.png", self.mask(n)) for n in range(4)), ("copy.png", self.mask(0)),
                    *((f"black {side}.png", encode([[0] * side] * side)) for side in (200, 300))])
        self.command("add", self.photos)
        run = subprocess.check_output([support.PROGRAM, "cluster", ".", "-f", "json", *support.SMALL_MODEL], cwd=self.photos)
        for report in run, self.command("show", "photos", "-f", "json"):
            self.assertEqual([image["id"].removeprefix("./") for image in json.loads(report)["images"] if image["duplicate_set"] is not None],
                             ["0.png", "copy.png"])

    def test_they_are_no_class_and_stay_with_their_photos(self):
        empty = encode([[0] * SIDE] * SIDE)
        for photo, mask in ("{}/images/{}.png", "{}/masks/{}.png"), ("images/{}/{}.png", "annotations/{}/{}.png"), ("{}/{}.png", "{}/{}_mask.png"):
            with self.subTest(mask):
                self.photos = self.folder / mask.replace("/", " ") / "photos"
                for split, name, seed in ("train", "leak", 1), ("train", "a", 2), ("train", "b", 3), ("val", "c", 1):
                    self.write([(photo.format(split, name), encode(draw(seed))), (mask.format(split, name), empty)])
                self.command("add", self.photos)
                rows = self.export("--drop-leaks")
                self.assertEqual({row["label"] for row in rows.values()}, {""})
                self.assertEqual(sorted(row["target"] for row in rows.values()),
                                 [f"{folder}{name}.png" for folder in ("masks/", "") for name in ("train/a", "train/b", "val/c")])
                self.assertNotIn(mask.format("train", "b"), self.command("clean-up", "photos", "--accept", "all"))
                self.assertLessEqual({mask.format("train", name) for name in "ab"}, set(self.export()))
                self.command("remove", "photos")

    def test_mask_can_be_a_class(self):
        self.write((f"{name}/{n}.png", encode(draw(f"{name}{n}"))) for name in ("mask", "no_mask") for n in range(2))
        self.command("add", self.photos)
        self.assertEqual({row["label"] for row in self.export().values()}, {"mask", "no_mask"})


if __name__ == "__main__":
    support.main()

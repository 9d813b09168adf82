# SPDX-License-Identifier: Apache-2.0
"""A copy is spare only if the kept file has all of it, and other programs' libraries are read-only."""
import contextlib
import datetime
import json
import math
import os
import pathlib
import sqlite3
import struct
import zlib

import server as support
from camera_roll import PHONE, with_exif
from collection_server import CollectionTest, local_store_only
from planted_dataset import files_in

SAMPLES = [content for _, content in support.samples()]
IMAGES = pathlib.Path(__file__).parent.parent / "data/images"
STARS = (b'<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">'
         b'<rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmp:Rating="3"/></rdf:RDF>')
SIDE = 128
RED, GREEN = (170, 100, 120), (90, 140, 120)  # equally bright


def rows(gem=RED, step=1):
    def pixel(x, y):
        light = round(120 + 45 * math.sin(x / 9 + y * y / 1800) + 35 * math.cos(y / 11))
        return bytes(gem if math.hypot(x - 50, y - 60) < 9 else (light + 14, light, light - 14))
    return [b"".join(pixel(x, y) for x in range(SIDE)[::step]) for y in range(SIDE)]


def png(lines, *more):
    chunks = [b"IHDR" + struct.pack(">IIBBBBB", SIDE, SIDE, 8, 2, 0, 0, 0), *more,
              b"IDAT" + zlib.compress(b"".join(b"\0" + line for line in lines), 0), b"IEND"]
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(one) - 4) + one + struct.pack(">I", zlib.crc32(one)) for one in chunks)


def tiff(*pages):
    out = b"II*\0"
    for page in map(b"".join, pages):
        tags = {256: SIDE, 257: SIDE, 258: 8, 262: 2, 273: len(out) + 4, 277: 3, 279: len(page)}
        out += struct.pack("<I", len(out) + 4 + len(page)) + page + struct.pack("<H", len(tags))
        out += b"".join(struct.pack("<HHII", tag, 4, 1, value) for tag, value in tags.items())
    return out + bytes(4)


class SpareCopies(CollectionTest):
    def put(self, files):
        for name in files:
            (self.photos / name).parent.mkdir(parents=True, exist_ok=True)
        self.write(files.items())

    def add(self, files):
        self.out = self.folder / "out"
        self.put(files)
        self.command("add", self.photos)

    def paths(self, verb, *options):
        return {row["path"] for row in json.loads(self.command(verb, "photos", *options, "-f", "json"))["images"]}

    def assert_only_spare(self, *spare):
        self.assertEqual(self.paths("duplicates", "--rest"), set(spare))
        self.assertEqual(self.paths("changes", "--drop-duplicates"), set(spare))
        self.command("clean-up", "photos", "--accept", "duplicates", "--include-uncertain")
        self.command("clean-up", "photos", "--move-to", self.out)
        self.assertEqual(set(files_in(self.out)) - {".image-cluster-ai.moves"}, set(spare))

    def paint(self, name):
        """Edit a file so that neither its size nor its date shows it."""
        before = (self.photos / name).stat()
        self.put({name: png(rows(GREEN))})
        os.utime(self.photos / name, ns=(before.st_atime_ns, before.st_mtime_ns))
        self.command("update", "photos")

    def add_old_copies(self, files):
        self.out = self.folder / "out"
        self.put(files)
        for name in files:
            os.utime(self.photos / name, (1, 1))
        self.command("add", self.photos)

    def decide(self, kind, **lists):
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.wait()
            ids = {name: number for number, name in server.names(path).items()}
            members = {member: [ids[name] for name in names] for member, names in lists.items()}
            self.assertEqual(server.decide(path, kind=kind, **members).status, 200)

    def assert_stays(self, name, reason):
        self.assertIn(name, self.paths("duplicates"))
        self.assertNotIn(name, self.paths("duplicates", "--rest"))
        self.assertIn(reason, self.run_command("clean-up", "photos", "--move-to", self.out).stderr)
        self.assertTrue((self.photos / name).exists())

    def check_edit_after_accepting(self, name, reason):
        """A new date alone changes nothing. After an edit, each copy is a picture of its own."""
        self.add_old_copies({"a.png": png(rows(), b"tEXtComment\0larger"), "a (1).png": png(rows())})
        self.command("clean-up", "photos", "--accept", "all")
        (self.photos / name).touch()
        self.command("update", "photos")
        self.assertEqual(self.paths("duplicates", "--rest"), {"a (1).png"})
        os.utime(self.photos / name, (1, 1))
        self.paint(name)
        self.assert_stays("a (1).png", reason)

    def test_a_copy_that_was_edited_after_it_was_set_aside_is_not_spare(self):
        self.check_edit_after_accepting("a (1).png", "It was modified after it was set aside")

    def test_a_copy_is_not_spare_after_an_edit_of_the_kept_one(self):
        self.check_edit_after_accepting("a.png", "a.png, which is kept in its place, has been modified since")

    def test_a_copy_that_was_edited_after_another_was_chosen_is_not_spare(self):
        self.add_old_copies({"a.png": png(rows(), b"tEXtComment\0larger"), "b.png": png(rows())})
        self.decide("keep", images=["b.png"])
        self.assertEqual(self.paths("duplicates", "--rest"), {"a.png"})
        self.paint("a.png")
        self.assertEqual(self.paths("duplicates"), {"a.png", "b.png"})
        self.assertEqual(self.paths("duplicates", "--rest"), set())

    def test_an_edit_counts_although_the_kept_copy_was_replaced_later(self):
        self.add_old_copies({"a.png": png(rows()), "b.png": png(rows()), "c.png": png(rows(GREEN), b"tEXtComment\0green")})
        self.decide("cull", images=["a.png", "b.png"], instead=["b.png", "b.png"])
        self.paint("b.png")
        self.decide("cull", images=["b.png", "c.png"], instead=["c.png", "c.png"])
        self.assert_stays("a.png", "b.png, which is kept in its place, has been modified since")
        self.assertTrue((self.out / "b.png").exists())

    @local_store_only
    def test_a_decision_without_contents_holds_for_untouched_files(self):
        self.add_old_copies({"a.png": png(rows()), "a (1).png": png(rows()), "b.jpg": SAMPLES[0] + bytes(9), "c.jpg": SAMPLES[0]})
        self.command("clean-up", "photos", "--accept", "all")
        decided = int((self.photos / "c.jpg").stat().st_ctime) + 1
        with contextlib.closing(sqlite3.connect(self.store / "collections.db", isolation_level=None)) as database:
            database.execute("UPDATE decisions SET contents = x'', decided = ?", (decided,))
        self.wait_for(lambda: self.folder.touch() or self.folder.stat().st_ctime >= decided)
        self.paint("a.png")
        self.assert_stays("a (1).png", "has been modified since")
        self.assertTrue((self.out / "c.jpg").exists())

    def test_the_difference_between_two_kept_copies_is_named(self):
        self.add({name: with_exif(SAMPLES[0], datetime.datetime(2024, 5, day, 12), PHONE, None) for name, day in (("a.jpg", 1), ("b.jpg", 2))})
        self.assertIn("keep  b.jpg (its own capture date)\n", self.command("duplicates", "photos"))
        rows = json.loads(self.command("duplicates", "photos", "-f", "json"))["images"]
        self.assertEqual({row["path"]: row["differences"] for row in rows}, {"a.jpg": [], "b.jpg": ["date"]})
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.wait()
            for _ in ("computed", "stored"):
                shots = server.get(path + "/clean-up/review")["questions"][0]["shots"]
                self.assertEqual(sorted((shot["keep"], shot["differences"]) for shot in shots), [(True, []), (True, ["date"])])

    def test_later_pages(self):
        self.add({"a.tif": tiff(rows(), rows(step=-1)), "b.tif": tiff(rows(), rows()[::-1]), "first.tif": tiff(rows())})
        self.assert_only_spare("first.tif")

    def test_later_frames(self):
        webp = (IMAGES / "animated.webp").read_bytes()
        self.add({"a.webp": webp, "b.webp": webp + bytes(2), "moving.png": png(rows(), b"acTL" + struct.pack(">II", 2, 0)),
                  "still.png": png(rows()) + bytes(99)})
        self.assert_only_spare()

    def test_gain_maps_and_depth(self):
        photo = SAMPLES[0]
        depth = b"http://ns.adobe.com/xmp/extension/\0" + bytes(9000)
        self.add({"export.jpg": photo + bytes(500_000), "plain.jpg": photo,
                  "hdr.jpg": photo + SAMPLES[5], "hdr (1).jpg": photo + SAMPLES[5],
                  "depth.jpg": photo[:2] + struct.pack(">HH", 0xFFE1, len(depth) + 2) + depth + photo[2:]})
        self.assert_only_spare("plain.jpg", "hdr (1).jpg")

    def test_a_second_picture_in_a_heic(self):
        plain = (IMAGES / "thumbnail-photo.heic").read_bytes()
        self.add({"larger.heic": plain + b"\0\0\0\x08free", "plain.heic": plain, "two.heic": plain.replace(b"thmb", b"base")})
        self.assert_only_spare("plain.heic")

    def test_annotated_copies(self):
        layouts = {"yolo [1]/images/train": "yolo [1]/labels/train/b.txt", "voc/JPEGImages": "voc/Annotations/b.xml",
                   "beside": "beside/b.txt", "coco/images": "coco/annotations/instances.json"}
        self.put(dict.fromkeys(layouts.values(), b'"b.jpg"'))
        self.add({f"{folder}/{name}.jpg": SAMPLES[5 * n] for n, folder in enumerate(layouts) for name in "ab"})
        self.assert_only_spare(*(f"{folder}/a.jpg" for folder in layouts))

    def test_colour_variants(self):
        self.add({"red.tif": tiff(rows()), "red (1).tif": tiff(rows()), "green.tif": tiff(rows(GREEN))})
        self.assert_only_spare("red (1).tif")

    def test_leaks_leave_the_training_split_and_are_listed(self):
        self.add({"val/x/red.png": png(rows()), "train/x/red.png": png(rows()),
                  "train/x/mirrored.png": png(rows(step=-1)), "train/x/green.png": png(rows(GREEN))})
        self.assertEqual(self.paths("export", "--drop-leaks"), {"val/x/red.png", "train/x/green.png"})
        self.assertEqual(self.paths("duplicates", "--rest"), {"train/x/red.png"})
        self.assertIn("left out (leak): train/x/red.png", self.run_command("export", "photos", "--drop-leaks").stderr)

    def test_a_mark_after_accepting_stops_the_move(self):
        self.add({f"{name}.jpg": SAMPLES[0] for name in "abcd"})
        self.command("clean-up", "photos", "--accept", "all")
        self.put({"b.xmp": STARS, "c.txt": b"0 0.5 0.5 0.3 0.3"})
        os.utime(self.photos / "b.xmp", (1, 1))
        for verb, flag in ("clean-up", "--move-to"), ("duplicates", "--move-rest"):
            self.assertIn("after it was set aside", self.run_command(verb, "photos", flag, self.out).stderr)
            self.assertEqual([path.name for path in self.out.glob("*.jpg")], ["d.jpg"])

    def test_caches_of_libraries_are_not_photos(self):
        own = {"A.photoslibrary/originals/0/a.jpg", "B.aplibrary/Masters/a.jpg", "me/files/a.jpg", "resources/Cache/a.jpg"}
        caches = ["A.photoslibrary/resources/derivatives", "B.aplibrary/Previews", "C.cocatalog/Cache", "CaptureOne/Cache",
                  "D Previews.lrdata/3", "appdata_oc1a2b/preview", "me/files_versions", "me/files_trashbin/files"]
        self.add(dict.fromkeys([*own, *(f"{folder}/a.jpg" for folder in caches)], SAMPLES[0]))
        self.assertEqual(self.paths("export"), own)

    def test_nothing_leaves_a_library(self):
        self.put({"cloud/.ocdata": b""})
        self.add(dict.fromkeys(["A/a.jpg", "A/b.jpg", "P.photoslibrary/originals/a.jpg", "cloud/me/files/a.jpg"], SAMPLES[0]))
        self.assert_only_spare("A/b.jpg")

    def test_a_library_behind_a_link_is_read_only(self):
        library = self.folder / "P.photoslibrary"
        (library / "originals").mkdir(parents=True)
        (self.folder / "link").symlink_to(library)
        self.photos = self.folder / "link/originals/photos"
        self.add({"a.jpg": SAMPLES[0], "b.jpg": SAMPLES[0]})
        before = set(library.rglob("*"))
        self.command("exclude", "photos", "b.jpg")
        inside = self.folder / "link/new/out"
        for verb, *options in (("clean-up", "--move-to", self.out), ("sidecars", inside), ("export", "--copy-to", inside),
                               ("show", "--link-to", inside), ("show", "--gallery", inside), ("duplicates", "--move-rest", inside)):
            self.assertIn("another program's library", self.run_command(verb, "photos", *options).stderr)
        self.assertEqual(set(library.rglob("*")), before)


if __name__ == "__main__":
    support.main()

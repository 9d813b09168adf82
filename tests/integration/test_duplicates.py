# SPDX-License-Identifier: Apache-2.0
"""Which copies can go, moving them out, and moving them back."""
import json
import math
import os
import pathlib
import shutil
import struct
import subprocess
import zlib

import server as support
from collection_server import CollectionTest, local_store_only

JOURNAL = ".image-cluster-ai.moves"
DATA = pathlib.Path(__file__).parent.parent / "data"
SAMPLES = [content for _, content in support.samples()[::5]]


def picture(side=128, zoom=1.0, edit=lambda rgb: rgb, spot=0.0):
    """A PNG of coloured waves."""
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    def pixel(x, y):
        x, y = (((value + 0.5) / side - 0.5) / zoom for value in (x, y))
        light = 120 + 45 * math.sin(14 * x + 9 * y * y) + 35 * math.cos(11 * y + 7 * x * y)
        light += 25 * (math.hypot(x, y) < spot)
        return bytes(round(value) for value in edit((light + 14, light, light - 14)))

    rows = b"".join(b"\0" + b"".join(pixel(x, y) for x in range(side)) for y in range(side))
    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", struct.pack(">IIBBBBB", side, side, 8, 2, 0, 0, 0))
            + chunk(b"IDAT", zlib.compress(rows, 0)) + chunk(b"IEND", b""))


def tree(folder):
    return {str(path.relative_to(folder)): path.read_bytes()
            for path in folder.rglob("*") if path.is_file() and path.name != JOURNAL}


class Duplicates(CollectionTest):
    def add(self, files):
        self.out = self.folder / "out"
        self.write(files.items())
        self.command("add", self.photos)

    def duplicates(self, *options):
        return self.run_command("duplicates", "photos", *options)

    def test_files_are_checked_first(self):
        self.add({f"{folder}/{n}.jpg": SAMPLES[n] for folder in "az" for n in range(6)})
        with self.serve("--library-interval", "1000000") as server:
            server.wait()
            address = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            names = server.names(address)
            known = {"If-None-Match": server.etag(address)}
            self.assertEqual(server.request("GET", address + "/duplicates", None, known).status, 304)
            (self.photos / "a/0.jpg").unlink()
            (self.photos / "z/1.jpg").write_bytes(SAMPLES[0][:-1])
            same_size = self.photos / "a/2.jpg"
            before = same_size.stat()
            same_size.write_bytes(SAMPLES[2][::-1])
            os.utime(same_size, ns=(before.st_atime_ns, before.st_mtime_ns))
            for name, link in (("3.jpg", os.symlink), ("4.jpg", os.link)):
                (self.photos / "a" / name).unlink()
                link(self.photos / "z" / name, self.photos / "a" / name)
            sets = server.request("GET", address + "/duplicates", None, known).json["sets"]
        self.assertEqual([names[image] for one in sets for image in one["images"]
                          if image not in one["suggested"]], ["z/5.jpg"])
        self.assertCountEqual([names[image] for one in sets for image in one["changed"]],
                              ["a/0.jpg", "z/1.jpg", "a/2.jpg"])
        report = json.loads(self.command("show", "photos", "--format", "json"))
        self.assertEqual(sum("also_keep" not in best for best in report["best_copies"]), 1)
        self.assertEqual(self.duplicates("--rest").stdout, "z/5.jpg\n")
        done = self.duplicates("--move-rest", self.out)
        self.assertEqual(list(tree(self.out)), ["z/5.jpg"])
        for name in ("z/0.jpg", "z/1.jpg", "z/2.jpg", "a/3.jpg", "z/4.jpg"):
            self.assertIn(name, done.stderr)

    def test_versions_stay(self):
        self.write({"b.png": picture(), "small.png": picture(96),
                    "a grey.png": picture(edit=lambda rgb: [rgb[1]] * 3),
                    "a light.png": picture(edit=lambda rgb: [value + 15 for value in rgb]),
                    "a tight.png": picture(zoom=1.04), "a spot.png": picture(spot=0.03)}.items())
        done = subprocess.run([support.PROGRAM, "cluster", self.photos, "-f", "json", "--no-cache",
                               "--duplicate-threshold", "0.5", *support.SMALL_MODEL],
                              capture_output=True, check=True)
        best, = json.loads(done.stdout)["best_copies"]
        self.assertIn("colour", best["because"])
        self.assertCountEqual([os.path.basename(path) for path in (best["id"], *best["also_keep"])],
                              ["b.png", "a grey.png", "a light.png", "a tight.png", "a spot.png"])

    def test_thumbnails_do_not_decide_what_goes(self):
        """The JPEG shows what both thumbnails show, but one of the main images was edited."""
        copy = (DATA / "images/thumbnail-photo.jpg").read_bytes()
        self.add({"b.jpg": copy})
        for name, n_kept in (("thumbnail-photo.heic", 1), ("thumbnail-photo-stale.heic", 2)):
            files = {"a.heic": (DATA / "images" / name).read_bytes(), "b.jpg": copy}
            self.write(files.items())
            self.command("update", "photos")
            done = subprocess.run([support.PROGRAM, "cluster", self.photos, "-f", "json", "--no-cache",
                                   *support.SMALL_MODEL], capture_output=True, check=True)
            body, content_type = support.form(files.items())
            with support.Server(*support.SMALL_MODEL) as server:
                uploaded = server.request("POST", "/v1/cluster", body, {"Content-Type": content_type}).json
            for report in (json.loads(done.stdout), uploaded):
                best, = report["best_copies"]
                self.assertEqual(1 + len(best.get("also_keep", [])), n_kept, name)
            for _ in ("decoded", "remembered"):
                self.assertEqual(self.duplicates("--rest").stdout, "b.jpg\n" if n_kept == 1 else "")

    def test_related_files_count(self):
        self.add({"a/0.jpg": SAMPLES[0], "z/0.jpg": SAMPLES[0], "z/0.MOV": b"film",
                  "a/1.jpg": SAMPLES[1], "a/1.aae": b"one", "z/1.jpg": SAMPLES[1], "z/1.aae": b"two",
                  "2 (1).jpg": SAMPLES[2], "2.jpg": SAMPLES[2],
                  "a/3.jpg": SAMPLES[3], "a/3.jpg.pp3": b"own", "a/3.aae": b"shared",
                  "z/3.jpg": SAMPLES[3], "z/3.jpg.pp3": b"own", "z/3.aae": b"shared",
                  "z/3.jpeg": SAMPLES[4],
                  "5.jpg": SAMPLES[5], "5.MP.jpg": SAMPLES[5], "5.MP": b"film of both"})
        self.duplicates("--move-rest", self.out)
        self.assertCountEqual(tree(self.out), ["a/0.jpg", "2 (1).jpg", "z/3.jpg", "z/3.jpg.pp3",
                                               "5.jpg"])

    @local_store_only
    def test_moves_are_undone(self):
        files = {f"{folder}/{n}{suffix}": content for folder in "az" for n in range(3)
                 for suffix, content in ((".jpg", SAMPLES[n]), (".aae", b"edits"))}
        self.add(files)
        self.command("split", "photos", "z/0.jpg", "a/0.jpg", "a/1.jpg")
        before = self.command("show", "photos", "--format", "csv")
        for inside in (self.photos / "new/../copies", self.store / "copies"):
            self.assertEqual(self.duplicates("--move-rest", inside).returncode, 2)
        (self.out / "z").mkdir(parents=True)
        (self.out / "z/0.jpg").write_bytes(b"earlier")
        self.assertEqual(self.duplicates("--move-rest", self.out).returncode, 0)
        self.assertCountEqual(tree(self.out), ["z/0.jpg", "z/0 (2).jpg", "z/0 (2).aae", "z/1.jpg",
                                               "z/1.aae", "z/2.jpg", "z/2.aae"])
        (self.photos / "z/1.jpg").write_bytes(b"newer")
        done = self.duplicates("--move-back", self.out)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("z/1.jpg was not moved", done.stderr)
        self.assertEqual((self.photos / "z/1.jpg").read_bytes(), b"newer")
        self.assertCountEqual(tree(self.out), ["z/0.jpg", "z/1.jpg", "z/1.aae"])
        (self.photos / "z/1.jpg").unlink()
        self.assertEqual(self.duplicates("--move-back", self.out).returncode, 0)
        self.assertEqual((tree(self.photos), tree(self.out)), (files, {"z/0.jpg": b"earlier"}))
        self.assertCountEqual(
            [line.split(",")[:3] for line in self.command("show", "photos", "-f", "csv").splitlines()],
            [line.split(",")[:3] for line in before.splitlines()])

    def assert_refused_without(self, disk, *options, updates=False, stray=None):
        """Unmounting leaves another, empty folder in the disk's place."""
        away = disk.rename(self.folder / "unmounted")
        disk.mkdir()
        if stray:
            (disk / stray).touch()
        if updates:
            self.command("update", "photos")
        before = set(disk.rglob("*")), tree(self.photos), [path.read_bytes() for path in self.folder.rglob(JOURNAL)]
        done = self.duplicates(*options)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("mounted", done.stderr)
        self.assertEqual((set(disk.rglob("*")), tree(self.photos), [path.read_bytes() for path in self.folder.rglob(JOURNAL)]), before)
        shutil.rmtree(disk)
        away.rename(disk)

    def test_nothing_is_moved_onto_an_absent_disk(self):
        files = {"usb/a.jpg": SAMPLES[0], "usb/a (1).jpg": SAMPLES[0], "b.jpg": SAMPLES[1], "z/b.jpg": SAMPLES[1]}
        self.add(files)
        out = self.out / "aside"
        self.out.mkdir()
        self.command("duplicates", "photos", "--move-rest", out)
        self.assert_refused_without(self.photos, "--move-back", out)
        self.assert_refused_without(self.photos, "--move-back", out, stray="not mounted.txt")
        self.assert_refused_without(self.photos / "usb", "--move-back", out)
        self.assert_refused_without(self.photos / "usb", "--move-back", out, updates=True)
        self.command("duplicates", "photos", "--move-back", out)  # z/ is empty too, but only through the move
        self.assertEqual(tree(self.photos), files)
        self.assert_refused_without(self.out, "--move-rest", out)
        shutil.rmtree(out)
        self.command("duplicates", "photos", "--move-rest", out)
        self.assertCountEqual(tree(out), ["usb/a (1).jpg", "z/b.jpg"])

    def test_journal_of_format_1_from_a_killed_run(self):
        self.add({"z/never.png": picture(8)})
        (self.out / "z").mkdir(parents=True)
        for name in ("z/100%\n (2).png", "z/a.xmp", "z/cut.png"):
            (self.out / name).write_bytes(b"moved")
        text = (DATA / "collections/moves-1.txt").read_text().replace("FOLDER", str(self.photos.resolve()))
        (self.out / JOURNAL).write_text(text.replace("moves 1", "moves 2"))
        self.assertIn("newer version", self.duplicates("--move-back", self.out).stderr)
        (self.out / JOURNAL).write_text(text.replace("\tz/a.xmp\tz", "\t../a.xmp\tz"))
        self.assertIn("points outside the folder", self.duplicates("--move-back", self.out).stderr)
        (self.out / JOURNAL).write_text(text)
        self.assertEqual(self.duplicates("--move-back", self.out).returncode, 0)
        self.assertCountEqual(tree(self.photos), ["z/never.png", "z/100%\n.png", "z/a.xmp"])
        self.assertFalse((self.out / JOURNAL).exists())


if __name__ == "__main__":
    support.main()

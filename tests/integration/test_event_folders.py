# SPDX-License-Identifier: Apache-2.0
"""`--copy-to` with `--strategy events`: folders that sort by date, and the videos that come along."""
import datetime
import os
import pathlib
import struct
import subprocess

import server as support
from camera_roll import PHONE, SAMPLES, mp4, with_exif
from collection_server import CollectionTest

LISBON, AUCKLAND = (38.7139, -9.1394), (-36.8485, 174.7633)
SHOTS = {"IMG_1.jpg": ("2025-07-12T10:05+01:00", LISBON), "IMG_2.jpg": ("2025-07-12T10:20+01:00", LISBON),
         "IMG_3.jpg": ("2025-07-12T10:40+01:00", LISBON), "IMG_4.jpg": ("2025-12-03T09:00+13:00", AUCKLAND),
         "IMG_5.jpg": ("2025-12-03T09:10+13:00", AUCKLAND)}
APPLE_MOV = pathlib.Path(__file__).parents[1] / "fuzz/mp4_date/apple.mov"  # filmed in Lisbon, exported in 2026
DOWNLOADED = datetime.datetime(2026, 1, 10, tzinfo=datetime.UTC).timestamp()


def filmed(time):
    return mp4(datetime.datetime.fromisoformat(time), duration_s=3)


def tree(folder):
    return {inner.name: sorted(file.name for file in inner.iterdir()) for inner in folder.iterdir()}


class EventFolders(CollectionTest):
    def setUp(self):
        super().setUp()
        self.out = self.folder / "out"
        samples = sorted(SAMPLES.glob("*.jpg"))
        self.write((name, with_exif(sample.read_bytes(), datetime.datetime.fromisoformat(time), PHONE, position))
                   for (name, (time, position)), sample in zip(SHOTS.items(), samples, strict=False))
        huge_box = struct.pack(">I4sQ", 1, b"mdat", 2 ** 63)
        self.write([("scan.jpg", samples[-1].read_bytes()),
                    ("IMG_1.MOV", filmed("2025-07-12T10:05+01:00")),  # a Live Photo's
                    ("apple.mov", APPLE_MOV.read_bytes()), ("apple.mov.xmp", b""),
                    ("clips/utc.mp4", filmed("2025-12-02T20:30+00:00")),
                    ("VID-20250712-WA0001.mp4", filmed("1904-01-01T00:00+00:00")),
                    ("modified.avi", b"RIFF"), ("damaged.mp4", huge_box),
                    ("lonely.mp4", filmed("2025-09-01T12:00+00:00"))])
        for file in self.photos.rglob("*"):
            os.utime(file, (DOWNLOADED, DOWNLOADED))
        modified = datetime.datetime.fromisoformat("2025-12-03T10:00+13:00").timestamp()
        os.utime(self.photos / "modified.avi", (modified, modified))

    def expected(self, lisbon="Lisbon"):
        return {f"2025-07-12 {lisbon}": ["IMG_1.MOV", "IMG_1.jpg", "IMG_2.jpg", "IMG_3.jpg", "VID-20250712-WA0001.mp4",
                                         "apple.mov", "apple.mov.xmp"],
                "2025-12-03 Auckland": ["IMG_4.jpg", "IMG_5.jpg", "modified.avi", "utc.mp4"],
                "undated": ["scan.jpg"], "other videos": ["damaged.mp4", "lonely.mp4"]}

    def cluster(self, *flags):
        return subprocess.run([support.PROGRAM, "cluster", "-r", self.photos, *support.ONNX_MODEL[:4], *flags],
                              capture_output=True, text=True, check=True).stderr

    def test_cluster_and_the_same_command_again(self):
        messages = self.cluster("--strategy", "events", "--copy-to", self.out)
        self.assertEqual(tree(self.out), self.expected())
        self.assertIn("4 videos went with their events", messages)
        self.assertNotIn("skipped", messages)
        self.assertRegex(messages, r'2 videos match no event and are in "other videos":\n.*damaged.mp4\n.*lonely.mp4')
        self.assertIn("14 of 14 files were already in", self.cluster("--strategy", "events", "--copy-to", self.out))
        self.assertEqual(tree(self.out), self.expected())

    def test_videos_that_are_not_copied_are_reported_as_skipped(self):
        self.assertRegex(self.cluster("--strategy", "events"), r"7 files skipped: .*MP4")
        without_ffmpeg = self.run_command("add", self.photos, variables={"PATH": "/nowhere"})
        self.assertRegex(without_ffmpeg.stderr, r"7 files skipped: .*MP4")

    def test_a_date_from_a_reset_clock_counts_as_none(self):
        reset = datetime.datetime.fromisoformat("2000-01-01T00:10+00:00")
        self.write([("reset.jpg", with_exif((SAMPLES / "mug-1.jpg").read_bytes(), reset, PHONE, None))])
        self.cluster("--strategy", "events", "--link-to", self.out)
        self.assertEqual(tree(self.out)["undated"], ["reset.jpg", "scan.jpg"])

    def test_other_strategies_leave_videos_alone(self):
        self.cluster("--strategy", "kmeans", "--clusters", "1", "--describer", "none", "--link-to", self.out)
        self.assertEqual(tree(self.out), {"00": ["IMG_1.MOV", *SHOTS, "scan.jpg"]})

    def test_collection_with_own_names_and_a_hidden_event(self):
        self.command("add", self.photos, "--strategy", "events")
        self.command("rename", "photos", "0", "Ana: 40")
        self.command("rename", "photos", "1", "Auckland, 3 December 2025")
        self.command("show", "photos", "--link-to", self.out)
        self.assertEqual(tree(self.out), self.expected("Ana_ 40"))

        with self.serve() as server:
            collection = f"/v1/collections/{server.get('/v1/collections')['collections'][0]['id']}"
            self.assertLess(server.decide(collection, kind="hide", group=0).status, 300)
        done = self.run_command("show", "photos", "--link-to", self.folder / "shown")
        self.assertEqual(sorted(tree(self.folder / "shown")), ["2025-12-03 Auckland", "undated"])
        self.assertIn("apple.mov", done.stderr)

    def test_videos_of_hidden_or_set_aside_photos_are_not_copied(self):
        party = datetime.datetime.fromisoformat("2025-07-12T10:30+01:00")  # between two photos that stay visible
        self.write([("party.jpg", with_exif((SAMPLES / "mug-1.jpg").read_bytes(), party, PHONE, LISBON)),
                    ("dance.mp4", filmed("2025-07-12T10:31+01:00")), ("IMG_5.MOV", filmed("2025-12-03T09:10+13:00"))])
        self.command("add", self.photos, "--strategy", "events")
        with self.serve() as server:
            collection = f"/v1/collections/{server.get('/v1/collections')['collections'][0]['id']}"
            ids = {image["name"]: image["id"] for image in server.get(f"{collection}/images")["images"]}
            self.assertLess(server.decide(collection, kind="gather", into="new", images=[ids["party.jpg"]]).status, 300)
            group = server.get(f"{collection}/images/{ids['party.jpg']}")["group"]
            self.assertLess(server.decide(collection, kind="hide", group=group).status, 300)
            self.assertLess(server.decide(collection, kind="cull", images=[ids["IMG_5.jpg"]]).status, 300)
        self.command("show", "photos", "--link-to", self.out)
        copied = {name for names in tree(self.out).values() for name in names}
        self.assertEqual(copied & {"dance.mp4", "IMG_5.MOV", "IMG_1.MOV", "utc.mp4"}, {"IMG_1.MOV", "utc.mp4"})


if __name__ == "__main__":
    support.main()

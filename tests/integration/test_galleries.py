# SPDX-License-Identifier: Apache-2.0
"""Galleries to send, their clips, and the screenshots that stray into an export."""
import base64
import html
import json
import pathlib
import re
import shutil
import signal
import struct
import subprocess
import tempfile
import time

import server as support
import trip_folder
from api import png
from collection_server import CollectionTest
from trip_folder import SHAPES, STRAY

HOSTILE = '</title><script>alert(1)</script> & "{{body}}"'
METADATA = rb"Exif|secret|38\.72|loci|\xa9xyz"
SCREENSHOTS = [name for name in SHAPES if "Screenshot" in name]
SENT = [shape for name, shape in SHAPES.items() if name not in SCREENSHOTS]


def shapes_in(page):
    return [(int(width), int(height)) for width, height in re.findall(r"--r:(\d+)/(\d+)", page)]


def pictures_in(page):
    return [base64.b64decode(text) for text in re.findall(r"data:image/jpeg;base64,([^\"]+)", page)]


def size_of(jpeg):
    """(width, height), from the frame header."""
    at = 2
    while jpeg[at + 1] not in (0xc0, 0xc2):
        at += 2 + int.from_bytes(jpeg[at + 2:at + 4], "big")
    return struct.unpack_from(">HH", jpeg, at + 5)[::-1]


def probe(content):
    return json.loads(subprocess.run(["ffprobe", "-v", "error", "-of", "json", "-show_streams", "-"], input=content,
                                     stdout=subprocess.PIPE, check=True).stdout)["streams"][0]


class Galleries(CollectionTest):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.trip = pathlib.Path(folder.name)
        trip_folder.write(cls.trip)

    def setUp(self):
        super().setUp()
        shutil.copytree(self.trip, self.photos, dirs_exist_ok=True)
        self.command("add", self.photos, "--name", "Roll", "--strategy", "events")
        self.page = self.folder / "page.html"

    def told(self, *arguments):
        done = self.run_command(*arguments)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def test_events_are_one_file_of_large_photos_by_date_without_metadata(self):
        self.assertIn(f"warning: the gallery leaves out 2 screenshots or documents:\nimage-cluster-ai:   {STRAY}\n",
                      self.told("show", "Roll", "--gallery", self.page, "--quiet"))
        page = self.page.read_text()
        self.assertIn("<title>Roll</title>", page)
        self.assertEqual(shapes_in(page), SENT)
        self.assertNotRegex(page, r"secret|Screenshot|VID_|\.mp4")
        pictures = pictures_in(page)
        self.assertEqual(list(map(size_of, pictures)), [(1600, 1067), *SENT[1:]])
        self.assertRegex((self.photos / "Lisbon/secret-a.jpg").read_bytes(), METADATA)
        self.assertNotRegex(b"".join(pictures), METADATA)
        self.assertIn("secret-a.jpg", self.command("show", "Roll", "--format", "html"))

    def test_an_album_is_a_folder_in_its_order_without_its_hidden_photos(self):
        names = ["Lisbon/VID_20250712_140000.mp4", "Lisbon/secret-b.jpg", STRAY, "Lisbon/secret-a.jpg", "Lisbon/secret-c.jpg"]
        site = self.folder / "site"
        self.command("albums", "Roll", "add", HOSTILE, *names)
        with self.serve() as server:
            url = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            ids = {image["name"]: image["id"] for image in server.get(url + "/images")["images"]}
            server.decide(url, kind="hide", images=[ids[names[3]]], on=True)
            served = server.request("GET", f"{url}/images/{ids[names[0]]}/clip").body
            self.assertEqual(server.request("GET", f"{url}/images/{ids[names[1]]}/clip").status, 404)
            server.decide(url, kind="hide", images=[ids[names[0]]], on=True)
            self.assertEqual(server.request("GET", f"{url}/images/{ids[names[0]]}/clip").status, 404)
        self.command("undo", "Roll")
        self.assertIn(STRAY, self.told("albums", "Roll", "show", HOSTILE, "--gallery", f"{site}/"))
        page = (site / "index.html").read_text()
        self.assertEqual(shapes_in(page), [SHAPES[names[i]] for i in (0, 1, 4)])
        self.assertEqual([html.unescape(text) for text in re.findall("<(?:title|h1)>([^<]*)<", page)], [HOSTILE] * 2)
        self.assertEqual(sorted(path.name for path in (site / "media").iterdir()), ["0001.jpg", "0001.mp4", "0002.jpg", "0003.jpg"])
        self.assertRegex((self.photos / names[0]).read_bytes(), b"loci")
        for clip in (served, (site / "media/0001.mp4").read_bytes()):
            self.assertEqual(probe(clip)["codec_name"], "h264")
            self.assertNotRegex(clip, METADATA)
        self.assertIn("not empty", self.run_command("show", "Roll", "--gallery", f"{site}/").stderr)
        self.assertEqual(self.run_command("show", "Roll", "--gallery", f"{self.photos}/site/").returncode, 2)
        self.assertFalse((self.photos / "site").exists())

    def test_a_stopped_folder_is_finished_by_the_same_command(self):
        for n in range(3):
            (self.photos / f"{n}.mp4").write_bytes((self.photos / "Lisbon/VID_20250712_140000.mp4").read_bytes() + bytes(n + 1))
        self.command("regroup", "Roll", "--strategy", "events", "--duplicate-threshold", "0")
        self.command("albums", "Roll", "add", "Clips", "0.mp4", "1.mp4", "2.mp4")
        self.command("albums", "Roll", "add", "One", "Lisbon/secret-a.jpg")
        site = self.folder / "site"
        for stop, picture in ((signal.SIGINT, "0001.jpg"), (signal.SIGKILL, "0002.jpg")):
            with subprocess.Popen([support.PROGRAM, "collections", "albums", "Roll", "show", "Clips", "--gallery", f"{site}/",
                                   "--collections", self.store, *self.model_flags], stderr=subprocess.DEVNULL) as process:
                while process.poll() is None and not (site / "media" / picture).exists():
                    time.sleep(0.005)
                process.send_signal(stop)
            self.assertTrue((site / "media" / picture).exists())
            self.assertFalse((site / "media/0003.mp4").exists())
        again = ("albums", "Roll", "show", "One", "--gallery", f"{site}/")
        (site / "media/mine.jpg").touch()
        self.assertIn("not empty", self.run_command(*again).stderr)
        (site / "media/mine.jpg").rename(site / "media/0002.mp4.3fa90c")
        self.command(*again)
        self.assertEqual(sorted(path.name for path in site.rglob("*")), ["0001.jpg", "index.html", "media"])

    def test_a_panorama_gets_as_many_pixels_as_other_photos(self):
        self.write([("wide.png", png(4000, 600, (9, 9, 200))), ("long.png", png(600, 4000, (200, 9, 9)))])
        self.command("update", "Roll")
        self.command("albums", "Roll", "add", "Views", "wide.png", "long.png")
        self.command("albums", "Roll", "show", "Views", "--gallery", self.page)
        self.assertEqual(list(map(size_of, pictures_in(self.page.read_text()))), [(3577, 537), (537, 3577)])

    def test_an_album_of_screenshots_can_be_sent(self):
        self.command("albums", "Roll", "add", "Chats", *SCREENSHOTS)
        self.assertNotIn("leaves out", self.told("albums", "Roll", "show", "Chats", "--gallery", self.page))
        self.assertEqual(shapes_in(self.page.read_text()), [SHAPES[name] for name in SCREENSHOTS])

    def test_a_screenshot_that_is_an_event_of_its_own_is_a_stray(self):
        (self.photos / STRAY).rename(self.photos / "Screenshots/Screenshot_20210101-120000.png")
        self.command("update", "Roll")
        links = self.folder / "links"
        report = self.command("show", "Roll", "--gallery", self.page, "--link-to", links, "--format", "html", "--skip-screenshots")
        self.assertEqual(len(pictures_in(self.page.read_text())), 4)
        self.assertNotIn("Screenshot_2021", report)
        self.assertEqual([path.name[:4] for path in links.iterdir()], ["2025"])

    def test_detailed_photos_shrink_until_they_fit_one_file(self):
        noise = self.folder / "noise"
        noise.mkdir()
        subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "color=gray:s=1600x1600,noise=alls=100:allf=t",
                        "-frames:v", "14", "-q:v", "5", noise / "%d.jpg"], check=True)
        self.command("add", noise, "--strategy", "events")
        self.command("show", "noise", "--gallery", self.page)
        self.assertTrue(15e6 < self.page.stat().st_size < 20e6, self.page.stat().st_size)
        self.assertLess(size_of(pictures_in(self.page.read_text())[0])[0], 1600)

    def test_released_exports_keep_the_stray_and_warn_until_told_to_skip_it(self):
        def cluster(*flags):
            return subprocess.run([support.PROGRAM, "cluster", "-r", self.photos, "--strategy", "events", "--videos",
                                   *support.SMALL_MODEL, *flags], capture_output=True, text=True, check=True).stderr

        for name, run in (("show", lambda *flags: self.told("show", "Roll", *flags)), ("cluster", cluster)):
            for flags, words, n in (((), "the export includes 2 screenshots", 6), (("--skip-screenshots",), "left out 2 screenshots", 4)):
                with self.subTest(command=name, flags=flags):
                    links = self.folder / f"{name}{n}"
                    self.assertEqual(run("--link-to", links, "--gallery", self.page, *flags).count(words), 1)
                    linked = [path.name for path in links.glob("*/*")]
                    self.assertEqual((len(linked), STRAY.split("/")[1] in linked), (n, n == 6))
                    self.assertEqual(len(pictures_in(self.page.read_text())), 4 if name == "show" else n)
        self.assertIn("<h1>4 images in 1 group</h1>", self.page.read_text())
        self.assertEqual(max(size_of(picture)[0] for picture in pictures_in(self.page.read_text())), 1600)
        with self.serve() as server:
            url = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            whole, rest = server.get(url + "/files"), server.get(url + "/files?skip_screenshots=true")
        self.assertCountEqual([file["name"] for file in whole["files"] if file["image"] in whole["screenshots"]], SCREENSHOTS)
        self.assertIn("skip_screenshots=true", whole["warning"])
        self.assertEqual(rest, {"files": [file for file in whole["files"] if file["name"] not in SCREENSHOTS], "screenshots": whole["screenshots"]})


if __name__ == "__main__":
    support.main()

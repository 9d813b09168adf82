# SPDX-License-Identifier: Apache-2.0
"""Every export has the photos as they are now, and warns of hidden photos' other files."""
import base64
import functools
import re
import shutil
import subprocess

import server as support
from api import png
from collection_server import CollectionTest
from trip_folder import SAMPLES

ALBUM = ("albums", "photos", "show", "Trip")
SHOW = ("show", "photos")
EXPORTS = [(*ALBUM, "--gallery", "out/"), (*ALBUM, "--gallery", "out/page.html"), (*ALBUM, "--copy-to", "out"),
           (*SHOW, "--gallery", "out/"), (*SHOW, "--gallery", "out/page.html"), (*SHOW, "--format", "html"),
           (*SHOW, "--link-to", "out"), ("export", "photos", "--copy-to", "out")]


@functools.cache
def ffmpeg(content, *options):
    return subprocess.run(["ffmpeg", "-v", "error", "-i", "-", *options, "-"], input=content, stdout=subprocess.PIPE, check=True).stdout


def marked(sample, mark, width=640):
    """A photo with a grey patch, whose brightness identifies it in any export."""
    return ffmpeg((SAMPLES / f"{sample}.jpg").read_bytes(), "-q:v", "3", "-f", "mjpeg", "-vf",
                  f"drawbox=iw/2-140:ih/2-40:280:80:0x{f'{40 * mark:02x}' * 3}:fill,scale={width}:-1")


def mark_of(jpeg):
    return round((ffmpeg(jpeg, "-vf", "crop=2:2", "-pix_fmt", "gray", "-f", "rawvideo")[0] - 16) / 34.4)


class ExportContents(CollectionTest):
    def start(self, files, hidden=()):
        self.write((f"day/{name}", content) for name, content in files.items())
        self.command("add", self.photos)
        self.command("albums", "photos", "add", "Trip", "day")
        if hidden:
            with self.serve() as server:
                self.url = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
                self.ids = {name.removeprefix("day/"): number for number, name in server.names(self.url).items()}
                server.wait()
                self.assertEqual(server.decide(self.url, kind="hide", images=[self.ids[name] for name in hidden]).status, 200)

    def export(self, arguments):
        """The marks of its pictures, and its messages."""
        out = self.folder / "out"
        shutil.rmtree(out, ignore_errors=True)
        done = self.run_command(*arguments, cwd=self.folder)
        self.assertEqual(done.returncode, 0, done.stderr)
        pages = done.stdout + "".join(page.read_text() for page in out.glob("*.html"))
        pictures = [base64.b64decode(text) for text in set(re.findall(r"jpeg;base64,([^\"]+)", pages))]
        return sorted(map(mark_of, pictures + [path.read_bytes() for path in out.rglob("*.jpg")])), done.stderr

    def test_no_export_has_an_older_deleted_or_swapped_picture(self):
        files = {"plate.jpg": marked("mug-1", 6), "gone.jpg": marked("clock-1", 2), "swapped.jpg": marked("candle-1", 3),
                 "private.jpg": marked("balloon-1", 4), "same.jpg": marked("clock-4", 5)}
        painted = marked("mug-1", 0)
        self.start(files, hidden=["private.jpg"])
        for arguments in EXPORTS:
            with self.subTest(arguments):
                self.write((f"day/{name}", content) for name, content in files.items())
                self.command("update", "photos")
                self.write([("day/plate.jpg", painted), ("day/swapped.jpg", files["private.jpg"])])
                (self.photos / "day/gone.jpg").unlink()
                marks, told = self.export(arguments)
                self.assertEqual(marks, [0, 5], told)
                self.assertIn("day/gone.jpg", told)
        (self.photos / "day/plate.jpg").write_bytes(b"damaged")
        self.assertEqual(self.export(EXPORTS[0])[0], [5])

    def test_previews_stand_in_for_an_absent_disk_and_no_export_removes_an_image(self):
        self.write([("clock.jpg", marked("clock-1", 2)), ("candle.jpg", marked("candle-1", 3)), ("balloon.jpg", marked("balloon-1", 4))])
        self.start({"mug.jpg": marked("mug-1", 1)})
        galleries = [(*SHOW, "--format", "html"), (*SHOW, "--gallery", "out/page.html"), (*SHOW, "--gallery", "out/")]
        self.photos.rename(self.folder / "disk")
        for has_mount_point in False, True:
            if has_mount_point:
                self.photos.mkdir()
            for arguments in galleries:
                marks, told = self.export((*arguments, "--quiet"))
                self.assertEqual((marks, "stored previews stand in" in told), ([1, 2, 3, 4], True), arguments)
            self.assertEqual(self.run_command(*SHOW, "--copy-to", self.folder / "copies").returncode, 5)
        (self.folder / "disk").replace(self.photos)
        shutil.rmtree(self.photos / "day")
        (self.photos / "clock.jpg").unlink()
        self.write([("candle.jpg", marked("mushroom-1", 5))])
        self.assertEqual(self.export(galleries[0])[0], [1, 4])
        self.assertEqual(self.export((*ALBUM, "--gallery", "out/"))[0], [1])
        self.assertEqual(self.export((*SHOW, "--copy-to", "out"))[0], [4])
        with self.serve("--library-interval", "86400", "--no-jobs") as server:
            self.assertEqual(server.get("/v1/collections")["collections"][0]["images"], 4)
        self.assertEqual(self.command(*ALBUM), "day/mug.jpg\n")

    def test_its_update_adds_no_excluded_photo_and_drops_none(self):
        self.write((f"{name}.jpg", marked(f"{name}-1", mark)) for mark, name in enumerate(("mug", "clock", "candle", "balloon")))
        self.command("add", self.photos, "--exclude", "mug.jpg")
        (self.photos / "clock.jpg").unlink()
        self.export((*SHOW, "--gallery", "out/", "--exclude", "candle.jpg"))
        self.assertEqual(self.export((*SHOW, "--gallery", "out/"))[0], [2, 3])

    def test_the_copy_of_a_deleted_hidden_photo_stays_out(self):
        private = marked("mug-1", 1)
        self.start({"private.jpg": private, "copy.jpg": private, "other.jpg": marked("clock-1", 2)}, hidden=["private.jpg"])
        (self.photos / "day/private.jpg").unlink()
        self.assertEqual(self.export(EXPORTS[0])[0], [2])

    def test_the_api_tells_hidden_photos_and_their_copies_apart(self):
        private = marked("mug-1", 1)
        self.start({"private.jpg": private, "copy.jpg": private, "other.jpg": marked("clock-1", 2)}, hidden=["private.jpg"])
        with self.serve() as server:
            server.wait()

            def listed(query):
                return sorted((image.get("name") or image["path"])[4:-4] for image in server.get(f"{self.url}/{query}")["images"])

            self.assertEqual(listed(f"images?images={self.ids['copy.jpg']}&identical=true"), ["copy", "private"])
            self.assertEqual(listed("images?album=1"), ["copy", "other"])
            self.assertEqual(listed("images?album=1&hidden=true"), ["copy", "other", "private"])
            self.assertEqual([listed("dataset"), listed("dataset?rows=changes")], [["copy", "other"], ["private"]])
            self.assertEqual([listed("dataset?drop_hidden=true"), listed("dataset?drop_hidden=true&rows=changes")], [["other"], []])
            [collection] = server.get("/v1/collections?covers=1")["collections"]
            self.assertEqual((collection["images"], collection["shown_images"]), (3, 2))

    def test_every_export_warns_of_a_hidden_photos_copies(self):
        private = marked("mug-1", 1)
        self.start({"private.jpg": private, "copy.jpg": private, "other.jpg": marked("clock-1", 2)}, hidden=["private.jpg"])
        for arguments in EXPORTS:
            with self.subTest(arguments):
                self.assertRegex(self.export((*arguments, "--quiet"))[1], r"have hidden:\n.* day/copy.jpg\n$")
        self.command("albums", "photos", "remove", "Trip", "day/copy.jpg")
        self.assertEqual(self.export(EXPORTS[0]), ([2], ""))
        copy, other = self.ids["copy.jpg"], self.ids["other.jpg"]
        with self.serve() as server:
            server.wait()
            self.assertEqual(server.get(self.url + "/shots"), {"shots": [[copy, self.ids["private.jpg"]]], "hidden_twins": [copy]})
            self.assertEqual(server.get(self.url + "/files")["hidden_twins"], [copy])
            self.assertEqual(mark_of(server.request("GET", f"{self.url}/images/{other}/picture").body), 2)
            self.write([("day/other.jpg", private)])
            self.assertEqual(server.get(self.url + "/outdated"), {"images": [other]})
            for image in (other, self.ids["private.jpg"]):
                self.assertEqual(server.request("GET", f"{self.url}/images/{image}/picture").status, 404)
            uploads = server.create("uploads")
            server.send(uploads, [("cut.jpg", private[:40])])
            server.wait()
            self.assertEqual(server.names(uploads), {1: "cut.jpg"})
            self.assertEqual(server.request("GET", f"{uploads}/images/1/picture").status, 404)

    def test_a_gallery_has_each_shot_once_and_copies_have_every_file(self):
        mug = marked("mug-1", 1)
        self.start({"a.jpg": mug, "album/b.jpg": mug, "chat.jpg": marked("mug-1", 1, width=480), "d.jpg": marked("clock-1", 2)})
        self.assertEqual(self.export((*ALBUM, "--gallery", "out/"))[0], [1, 2])
        self.assertEqual(self.export((*ALBUM, "--copy-to", "out"))[0], [1, 1, 1, 2])

    def test_an_album_takes_a_folder_by_number_and_numbers_its_copies(self):
        self.start({f"Scan {n}.png": png(8, 8, (n, 0, 0)) for n in (1, 2, 10)} | {"Scan 2.xmp": b"<x/>"})
        self.assertEqual(self.command(*ALBUM).splitlines(), [f"day/Scan {n}.png" for n in (1, 2, 10)])
        self.command("albums", "photos", "order", "Trip", "day/Scan 2.png", "day/Scan 10.png")
        for _ in range(2):
            self.command(*ALBUM, "--copy-to", self.folder / "out", "--numbered")
            self.assertEqual(sorted(path.name for path in self.folder.glob("out/*/*")),
                             ["001 Scan 2.png", "001 Scan 2.xmp", "002 Scan 10.png", "003 Scan 1.png"])

    def test_a_folder_is_suggested_for_very_many_photos(self):
        self.write((f"{n}.png", png(2, 2, (n % 256, n // 256, 0))) for n in range(1050))
        self.command("add", self.photos, "--strategy", "events", "--duplicate-threshold", "0")
        self.assertIn("--gallery DIR/", self.run_command(*SHOW, "--gallery", self.folder / "page.html").stderr)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Facts from names, sidecars and Takeout's JSON: the same in `cluster`, collections and uploads."""
import json
import os
import pathlib
import re
import shutil
import struct
import subprocess

import server as support
from collection_server import CollectionTest
from drawn_pictures import draw, encode, exif

LONG = "a_very_long_name_that_google_takeout_cuts_short"
NAMES = {
    "IMG-20220121-WA0004.png": "2022-01-21T00:00:00",
    "Screenshot_20240501-102231.png": "2024-05-01T10:22:31",
    "WhatsApp Image 2023-08-31 at 15.41.14.png": "2023-08-31T15:41:14",
    "Screenshot 2023-08-31 at 3.41.14\u202fPM.png": "2023-08-31T15:41:14",
    "signal-2021-03-04-101112.png": "2021-03-04T10:11:12",
    "IMG20190101123456.png": "2019-01-01T12:34:56",
    "FB_IMG_1500000000123.png": "2017-07-14T02:40:00",
    "000020190101.png": None,
    "3fa20190101b.png": None,
    "IMG_20230231.png": None,
}
TAKEOUT = {
    "a.png": "a.png.json",
    "b.png": "b.png.supplemental-metadata.json",
    "b-edited.png": "b.png.supplemental-metadata.json",
    "c(1).png": "c.png.supplemental-metadata(1).json",
    "d (2).png": "d (2).png.suppl.json",
    "e.png": "e.json",
    f"{LONG}.png": f"{LONG[:46]}.json",
}


def takeout(title):
    return json.dumps({"title": title, "description": "In the wood", "photoTakenTime": {"timestamp": "1500000000"},
                       "geoData": {"latitude": 0, "longitude": 0},
                       "geoDataExif": {"latitude": 46.5, "longitude": 6.6}}).encode()


def xmp(date):
    return ("<rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'><rdf:Description "
            f"xmlns:exif='http://ns.adobe.com/exif/1.0/' exif:DateTimeOriginal='{date}'/></rdf:RDF>").encode()


def turning(orientation, more=""):
    return xmp("").replace(b"/>", f" xmlns:t='http://ns.adobe.com/tiff/1.0/' t:Orientation='{orientation}' {more}/>".encode())


def is_tall(jpeg):
    height, width = struct.unpack(">HH", re.search(rb"\xff[\xc0\xc2]\0\x11\x08(.{4})", jpeg, re.DOTALL)[1])
    return height > width


def facts_of(report):
    return {image["id"].rsplit("/", 1)[-1]: tuple(image.get(key) for key in ("taken_at", "latitude", "camera"))
            for image in json.loads(report)["images"]}


class OutsideFacts(CollectionTest):
    def facts(self):
        """The collection's metadata after an update, which must equal that of `cluster`."""
        self.command("update", "photos")
        kept = facts_of(self.command("show", "photos", "-f", "json"))
        report = subprocess.run([support.PROGRAM, "cluster", "-f", "json", self.photos, *support.SMALL_MODEL],
                                capture_output=True, check=True).stdout
        self.assertEqual(facts_of(report), kept)
        return kept

    def test_names_and_takeout(self):
        stranger = f"{LONG[:46]}X.png"
        names = [*NAMES, *TAKEOUT, "c.png", stranger, "IMG_20170714_044000.png"]
        self.write((name, encode(draw(name))) for name in names)
        self.write([("utf8.png", encode(draw(0), exif_block=exif("1970:01:01 00:00:00", "Kämera 1".encode(), 129)))])
        self.command("add", self.photos)
        self.write((file, takeout(name)) for name, file in TAKEOUT.items())
        self.write([("IMG_20170714_044000.png.json", takeout("")), ("c.png.json", b'{"photoTakenTime": ')])
        self.assertEqual(self.facts(), {
            **{name: (date, None, None) for name, date in NAMES.items()},
            **dict.fromkeys(TAKEOUT, ("2017-07-14T02:40:00", 46.5, None)),
            **dict.fromkeys(("c.png", stranger), (None, None, None)),
            "IMG_20170714_044000.png": ("2017-07-14T04:40:00", 46.5, None),
            "utf8.png": (None, None, "Kämera 1")})

    def test_copies_keep_what_takeout_says(self):
        stranger = f"{LONG[:46]}X.png"
        self.write((name, encode(draw(name))) for name in (*TAKEOUT, stranger))
        self.write((file, takeout(name)) for name, file in TAKEOUT.items())
        copies = self.folder / "copies"
        cluster = [support.PROGRAM, "cluster", "-r", "-f", "json", *support.SMALL_MODEL]
        subprocess.run([*cluster, self.photos, "--exclude", "b.png", "--copy-to", copies], capture_output=True, check=True)
        report = subprocess.run([*cluster, copies], capture_output=True, check=True).stdout
        self.assertEqual(facts_of(report), {
            **dict.fromkeys(set(TAKEOUT) - {"b.png"}, ("2017-07-14T02:40:00", 46.5, None)), stranger: (None, None, None)})

    def test_sidecar_added_changed_and_removed(self):
        self.write([("a.png", encode(draw(1), exif_block=exif("2021:06:12 22:30:00")))])
        self.command("add", self.photos)
        for date, expected in (("2001-02-03T04:05:06", "2001-02-03T04:05:06"),
                               ("2002-02-03T04:05:06", "2002-02-03T04:05:06"),
                               ("2021-06-13T05:30:00Z", "2021-06-12T22:30:00")):
            self.write([("a.XMP", xmp(date))])
            self.assertEqual(self.facts()["a.png"][0], expected)
        self.write([("a.png.xmp", xmp("2003-02-03T04:05:06"))])
        self.assertEqual(self.facts()["a.png"][0], "2003-02-03T04:05:06")
        (self.photos / "a.png").rename(self.photos / "b.png")
        self.assertEqual(self.facts()["b.png"][0], "2021-06-12T22:30:00")

    def test_a_sidecar_turns_its_photo_once(self):
        data = pathlib.Path(support.HERE, "..", "data", "images")
        self.write((f"{name}.png", encode(draw(seed)[:24])) for seed, name in enumerate(("turned", "later", "old", "reshaped")))
        self.write((f"own.{suffix}", (data / f"orientation-6.{suffix}").read_bytes()) for suffix in ("jpg", "heic"))
        self.write([("turned.png.xmp", turning(6)), ("old.xmp", turning(6)), ("own.xmp", turning(6)),
                    ("reshaped.xmp", turning(6, "t:ImageWidth='24' t:ImageLength='48'"))])
        os.utime(self.photos / "old.xmp", (0, 0))
        with self.serve() as server:
            url = server.create("Roll", folder=str(self.photos))

            def fetch(part):
                server.wait()
                return {image["name"]: server.request("GET", f"{url}/images/{image['id']}/{part}")
                        for image in server.get(url + "/images")["images"]}

            def assert_turned(name):
                for part in "preview", "preview?size=640":
                    self.assertEqual([each for each, answer in fetch(part).items() if is_tall(answer.body)], [name])
                self.assertTrue(is_tall(fetch("original?upright=true")[name].body))
                self.assertEqual(fetch("original")[name].body, (self.photos / name).read_bytes())

            assert_turned("turned.png")
            etag = fetch("preview")["later.png"].headers["ETag"]
            (self.photos / "turned.png.xmp").rename(self.photos / "later.XMP")
            server.send_json("POST", url + "/update", {})
            assert_turned("later.png")
            self.assertNotEqual(fetch("preview")["later.png"].headers["ETag"], etag)

    def test_raw_photo_without_a_date(self):
        raw = (pathlib.Path(__file__).parents[1] / "data/images/sensor.dng").read_bytes()
        self.write([("a.dng", re.sub(rb"\d{4}:\d\d:\d\d \d\d:\d\d:\d\d", bytes(19), raw))])
        self.command("add", self.photos)
        self.assertIsNone(self.facts()["a.dng"][0])

    def test_uploads(self):
        """Uploads are dated by their names and stored once, and a refusal lists the accepted files."""
        files = [(name, encode(draw(name))) for name in list(NAMES)[:3]]
        keys = ("--keys", str(self.folder / "keys.json"))
        key = subprocess.run([support.PROGRAM, "keys", "create", "shop", "--quota", "7", *keys],
                             capture_output=True, text=True, check=True).stdout.strip()
        with self.serve("--require-key", *keys) as server:
            ask = server.request
            server.request = lambda method, path, body=None, headers=None: ask(
                method, path, body, {"Authorization": f"Bearer {key}", **(headers or {})})
            shop = server.create("Shop")
            self.assertEqual(server.send(shop, [files[0], files[1], files[0]]).json["images"], [1, 2, 1])
            self.assertEqual(server.send(shop, [files[1], ("copy.png", files[1][1])]).json["images"], [2, 3])
            refused = server.send(shop, files[::-1])
            self.assertEqual(refused.status, 429, refused.body)
            self.assertEqual(refused.json["taken"], [{"id": 4, "name": files[2][0]}, {"id": 2, "name": files[1][0]}])
            server.wait()
            self.assertEqual([image["taken_at"] for image in server.get(shop + "/images")["images"]],
                             [NAMES[files[0][0]], NAMES[files[1][0]], None, NAMES[files[2][0]]])


class LockedAndBinned(CollectionTest):
    TOLD = "2 photos that Google Takeout marks as locked or binned"
    FLAGS = (("2023/kept.png", "archived"), ("Gesperrter Ordner/locked.png", "inLockedFolder"), ("Lixo/binned.png", "trashed"))

    def setUp(self):
        super().setUp()
        self.write((name, encode(draw(name))) for name, _ in self.FLAGS)

    def add_flags(self):
        self.write((f"{name}.supplemental-metadata.json", json.dumps({"trashed": False, flag: True}).encode()) for name, flag in self.FLAGS)

    def shown(self):
        return set(facts_of(self.command("show", "photos", "-f", "json")))

    def test_they_are_hidden_until_a_user_shows_them(self):
        self.add_flags()
        self.assertIn(self.TOLD, self.run_command("add", self.photos).stderr)
        self.assertEqual(self.shown(), {"kept.png"})
        (self.photos / "Lixo/binned.png").rename(self.photos / "moved.png")
        self.write([("copy.png", (self.photos / self.FLAGS[1][0]).read_bytes())])
        self.assertNotIn("Takeout", self.run_command("update", "photos").stderr)
        (self.photos / self.FLAGS[1][0]).unlink()
        self.command("update", "photos")
        self.assertEqual(self.shown(), {"kept.png"})
        with self.serve() as server:
            collection = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.decide(collection, "*", kind="hide", images=list(server.names(collection)), on=False)
        self.add_flags()
        self.command("update", "photos")
        self.assertEqual(self.shown(), {"kept.png", "moved.png", "copy.png"})

    def test_a_server_hides_them_in_an_existing_collection(self):
        with self.serve("--library-interval", "86400") as server:
            collection = server.create("photos", folder=str(self.photos))
            server.wait()
            self.add_flags()
            server.send_json("POST", collection + "/update", {})
            self.assertIn(self.TOLD, str(server.wait()))
            self.assertEqual([image["name"] for image in server.get(collection + "/images")["images"]], ["2023/kept.png"])

    def test_an_export_does_not_wait_for_an_update(self):
        self.command("add", self.photos)
        self.add_flags()
        self.assertRegex(self.run_command("show", "photos", "--copy-to", self.folder / "out").stderr,
                         f"(?s)hid {self.TOLD}.*skipped {self.TOLD}")
        self.assertEqual([path.name for path in (self.folder / "out").rglob("*.png")], ["kept.png"])

    def test_they_stay_private_in_an_export_of_several_parts(self):
        locked, public = json.dumps({"inLockedFolder": True}).encode(), takeout("")
        shutil.rmtree(self.photos)
        for first, second in ("takeout-001/Takeout", "takeout-002/Takeout"), ("Takeout", "Takeout 2"):
            one, two = (f"{part}/Google Kuvat" for part in (first, second))
            private = ["Lukittu/split.png", "Lukittu/no-json.png", "Trash/alone.png", "Album/IMG_1.png", "Album/IMG_1-muokattu.png"]
            self.write((f"{one}/{name}", encode(draw(name))) for name in [*private, "Album/dated.png", "Album/plain.png"])
            self.write([(f"{two}/Lukittu/split.png.json", locked), (f"{two}/Lukittu/metadata.json", b'{"title": "Lukittu"}'),
                        (f"{two}/Album/IMG_1.png.supplemental-metadata.json", locked), (f"{two}/Album/dated.png.json", public)])
            for folder in self.photos, self.photos / first, self.photos / one:
                self.assertIn("hid 5 photos", self.run_command("add", folder, "--name", "photos").stderr)
                done = subprocess.run([support.PROGRAM, "cluster", folder, "-r", "-f", "json", *support.SMALL_MODEL],
                                      capture_output=True, text=True, check=True)
                self.assertIn("skipped 5 photos", done.stderr)
                for report in done.stdout, self.command("show", "photos", "-f", "json"):
                    self.assertEqual({name: facts[1] for name, facts in facts_of(report).items()}, {"dated.png": 46.5, "plain.png": None})
                self.assertLessEqual(self.search_like(self.photos / one / "Album/dated.png", folder), {"dated.png", "plain.png"})
                self.command("remove", "photos")
            shutil.rmtree(self.photos)

    def search_like(self, image, folder):
        found = subprocess.check_output([support.PROGRAM, "search", "--image", image, folder, "-r", "-q", "-f", "paths",
                                         "--index", self.folder / "index.db", *support.SMALL_MODEL[:4]], text=True)
        return {pathlib.Path(path).name for path in found.splitlines()}

    def test_a_part_that_arrives_later_hides_them_and_another_users_export_tells_nothing_else(self):
        part = self.photos / "anna/Takeout"
        self.write((f"anna/Takeout/Album/{name}", encode(draw(name))) for name in ("locked.png", "dated.png"))
        self.command("add", part, "--name", "photos")
        self.assertIn("locked.png", self.search_like(part / "Album/dated.png", part))
        self.write([("anna/Takeout 2/Album/locked.png.json", b'{"inLockedFolder": true}'), ("ben/Takeout/Album/dated.png.json", takeout(""))])
        self.assertIn("hid 1 photo", self.run_command("update", "photos").stderr)
        self.assertNotIn("locked.png", self.search_like(part / "Album/dated.png", part))
        shown = facts_of(self.command("show", "photos", "-f", "json"))
        self.assertEqual({name: facts[1] for name, facts in shown.items()}, {"dated.png": None})

    def test_one_binned_photo_hides_no_folder_of_ones_own(self):
        self.write([("2023/binned.png", encode(draw(1))), ("2023/binned.png.json", b'{"trashed": true}')])
        self.command("add", self.photos)
        self.assertEqual(len(self.shown()), len(self.FLAGS))

    def test_cluster_and_search_skip_them(self):
        self.add_flags()
        kept, locked = (self.photos / name for name, _ in self.FLAGS[:2])

        def run(*arguments):
            return subprocess.run([support.PROGRAM, *arguments, "-r", "-f", "json", *support.SMALL_MODEL[:4]],
                                  capture_output=True, text=True, check=True)

        for done in run("cluster", self.photos, "--describer", "none"), run("search", "--image", kept, self.photos, "--index", self.folder / "index.db"):
            self.assertIn(self.TOLD, done.stderr)
            self.assertNotRegex(done.stdout, "locked|binned")
        self.assertEqual(set(facts_of(run("cluster", locked, "--describer", "none").stdout)), {"locked.png"})


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""`clean-up --accept all` takes only certain suggestions, and never a photo that a user has marked."""
import datetime
import json
import math
import pathlib
import random
import sqlite3
import struct
import subprocess
import tempfile

import camera_roll
import server as support
from collection_server import CollectionTest

START = datetime.datetime.fromisoformat("2025-03-01 11:00")
NAMESPACES = {"xmp": "http://ns.adobe.com/xap/1.0/", "dc": "http://purl.org/dc/elements/1.1/",
              "digiKam": "http://www.digikam.org/ns/1.0/", "crs": "http://ns.adobe.com/camera-raw-settings/1.0/",
              "darktable": "http://darktable.sf.net/", "rs": "http://www.metadataworkinggroup.com/schemas/regions/",
              "GCamera": "http://ns.google.com/photos/1.0/camera/", "ica": "urn:image-cluster-ai:xmp/1.0/",
              "rdf": "http://www.w3.org/1999/02/22-rdf-syntax-ns#"}


def xmp(properties):
    declared = " ".join(f'xmlns:{prefix}="{url}"' for prefix, url in NAMESPACES.items())
    return f"<rdf:RDF {declared}><rdf:Description>{properties}</rdf:Description></rdf:RDF>".encode()


def listed(name, item):
    return f"<{name}><rdf:Bag><rdf:li>{item}</rdf:li></rdf:Bag></{name}>"


def face(fields):
    return f"<rs:Regions rdf:parseType='Resource'>{listed('rs:RegionList', f'<rdf:Description {fields}/>')}</rs:Regions>"


def segment(marker, data):
    return struct.pack(">BBH", 0xff, marker, len(data) + 2) + data


def embedded(properties):
    return {"inside": segment(0xe1, b"http://ns.adobe.com/xap/1.0/\0" + xmp(properties))}


def iptc(dataset):
    data = struct.pack(">BBBH", 0x1c, 2, dataset, 5) + b"party"
    return {"inside": segment(0xed, b"Photoshop 3.0\08BIM\4\4\0\0" + struct.pack(">I", len(data)) + data)}


def takeout(**members):
    content = json.dumps({"photoTakenTime": {"timestamp": "1740826802"}, **members})
    return {"beside": ("{}.jpg.supplemental-metadata.json", content.encode())}


PROPERTIES = ["<xmp:Rating>4</xmp:Rating>", "<xmp:Label>Green</xmp:Label>", "<digiKam:PickLabel>3</digiKam:PickLabel>",
              listed("dc:title", "For the album"), listed("dc:description", "At home"), listed("dc:subject", "print"),
              face("rs:Type='Face' rs:Name='Grandma'"), "<crs:Exposure2012>+0.65</crs:Exposure2012>",
              listed("darktable:history", "<rdf:Description darktable:operation='crop'/>")]
MARKS = [*map(embedded, PROPERTIES), *({"beside": ("{}.xmp", xmp(one))} for one in PROPERTIES), *map(iptc, (5, 25, 120)),
         takeout(favorited=True), takeout(description="At home"), takeout(people=[{"name": "Grandma"}]),
         {"tags": {0x10e: "At home"}}, {"ending": "-edited"}, {"ending": "~2"},
         *({"beside": (name, b"settings")} for name in (
             "{}.AAE", "{}.jpg.pp3", "{}.jpg.dop", "NKSC_PARAM/{}.jpg.nksc", "CaptureOne/Settings153/{}.jpg.cos"))]
# Default metadata of cameras and programs, which is not a user's mark.
NO_MARKS = [{}, takeout(favorited=False, description=""), {"tags": {0x10e: "OLYMPUS DIGITAL CAMERA  "}},
            embedded(face("rs:Type='Face'") + "<xmp:Rating>0</xmp:Rating><digiKam:PickLabel>0</digiKam:PickLabel>"),
            {"beside": ("{}.xmp", xmp(listed("dc:subject", "mugs") + listed("ica:AddedKeywords", "mugs")))}]


def page(seed, lines=24):
    """Grey pixels of a sheet with lines of words."""
    chance = random.Random(seed)
    rows = [bytes([225]) * 640] * 480
    for line in range(lines):
        text = "  ".join("x" * chance.randint(6, 30) for _ in range(40))[:270].center(320)
        for row in range(40 + 17 * line, 48 + 17 * line, 2):
            rows[row] = rows[row + 1] = b"".join(bytes([40 if c == "x" and chance.random() < 0.4 else 225]) * 2 for c in text)
    return b"".join(rows)


def clip(second, duration_s=3, identifier=None):
    return camera_roll.mp4(START.replace(tzinfo=datetime.UTC) + datetime.timedelta(seconds=second), duration_s, identifier)


class Safety(CollectionTest):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.roll = camera_roll.Roll(pathlib.Path(folder.name), camera_roll.build_reframe(folder.name))

    def picture(self, kind="mushroom", number=2, **changes):
        return self.roll.render((kind, number, {}), **changes)

    def shoot(self, stem, second, picture, inside=b"", beside=None, tags=None, ending=""):
        taken = START + datetime.timedelta(seconds=second)
        name = f"{stem}{ending}.jpg"
        files = [(name, camera_roll.with_exif(picture[:2] + inside + picture[2:], taken, camera_roll.PHONE, tags=tags))]
        for path, content in files + ([(beside[0].format(stem), beside[1])] if beside else []):
            (self.photos / path).parent.mkdir(parents=True, exist_ok=True)
            (self.photos / path).write_bytes(content)
        return name

    def add(self):
        self.command("add", self.photos, "--describer", "none")

    def moved(self, sections=""):
        """What moves after accepting the certain suggestions, or every one in `sections`."""
        self.command("clean-up", "photos", "--accept", sections or "all", *(["--include-uncertain"] if sections else []))
        self.command("clean-up", "photos", "--move-to", self.folder / "aside")
        return {path.name for path in (self.folder / "aside").rglob("*.jpg")}

    def assert_nothing_is_suggested(self):
        self.add()
        self.assertEqual(self.moved("duplicates,bursts,bad_shots"), set())

    def test_random_rolls_lose_no_marked_photo_and_no_scene(self):
        chance = random.Random(44)
        marks = chance.sample(MARKS, len(MARKS))
        scenes, marked, second = [], set(), 0
        while marks:
            scene = self.roll.scene()
            gain = chance.choice((1, 1, 1, 0.07))
            scenes.append(set())
            for frame in range(chance.randint(1, 4)):
                second += chance.randint(0, 2)  # the next scene follows just as quickly
                mark = marks.pop() if marks and chance.random() < 0.4 else None
                picture = self.roll.render(scene, gain=gain, blur=chance.choice((0, 1, 2, 6)))
                stem = f"IMG_{len(scenes):03}{frame}"
                names = {self.shoot(stem, second, picture, **(mark or chance.choice(NO_MARKS)))}
                marked |= names if mark else set()
                if chance.random() < 0.2:
                    names.add(self.shoot(f"backup/{stem} (1)", second, picture).removeprefix("backup/"))
                scenes[-1] |= names
            second += 3600 * (len(scenes) % 3 == 0)
        self.add()
        self.moved()
        moved = self.moved()  # a second round must be just as safe
        self.assertEqual(moved & marked, set())
        self.assertEqual([names for names in scenes if names <= moved], [])
        self.assertGreater(len(moved), 10)

    def test_every_mark_protects_a_burst_frame_and_a_bad_shot(self):
        sharp, soft, blurred = self.picture(), self.picture(blur=1, shift=6), self.picture("clock", blur=7)
        frames, bad_shots = set(), set()
        for hour, mark in enumerate(MARKS + NO_MARKS):
            self.shoot(f"A{hour}0", 3600 * hour, sharp, **embedded("<xmp:Rating>5</xmp:Rating>"))
            frame = self.shoot(f"A{hour}1", 3600 * hour + 1, soft, **mark)
            if mark in NO_MARKS:
                frames.add(frame)
        self.shoot("favourite", -100, blurred, **takeout(favorited=True))
        self.shoot("titled", -200, self.picture("mug", blur=7), **embedded(listed("dc:title", "The old mug")))
        self.shoot("IMG_1-edited", -300, self.picture("balloon", blur=7))
        bad_shots.add(self.shoot("plain", -400, self.picture("candle", blur=7)))
        self.add()
        self.assertEqual(self.moved(), frames)
        self.assertEqual(self.moved("bursts,bad_shots"), frames | bad_shots)

    def test_marks_count_before_the_next_update(self):
        self.shoot("IMG_0", 0, self.picture())
        for second, mark in enumerate(({}, embedded(PROPERTIES[1]), {}), 1):
            self.shoot(f"IMG_{second}", second, self.picture(blur=1), **mark)
        self.add()
        self.write([("IMG_1.xmp", xmp(PROPERTIES[1]))])
        database = sqlite3.connect(self.store / "collections.db", isolation_level=None)
        self.addCleanup(database.close)
        database.executescript("ALTER TABLE decisions DROP COLUMN continues; ALTER TABLE decisions DROP COLUMN note")
        database.executescript("ALTER TABLE decisions DROP COLUMN contents; ALTER TABLE decisions DROP COLUMN heirs")
        database.execute("ALTER TABLE collections DROP COLUMN chosen_grouping")
        database.executescript("DROP TRIGGER image_redrawn; ALTER TABLE decisions DROP COLUMN tells_merges; ALTER TABLE jobs DROP COLUMN is_known_only")
        columns = [name for _, name, *_ in database.execute("PRAGMA table_info(images)")]
        for newer in columns[columns.index("traits"):]:
            database.execute(f"ALTER TABLE images DROP COLUMN {newer}")
        database.executescript("DROP TABLE hidden_images; DROP TABLE annotations; ALTER TABLE embedding_passes DROP COLUMN is_shared")
        database.executescript("DROP TABLE word_index; ALTER TABLE embedding_passes DROP COLUMN is_selective;"
                               "ALTER TABLE collections DROP COLUMN has_videos; ALTER TABLE grants DROP COLUMN is_view_only")
        database.executescript("ALTER TABLE groupings DROP COLUMN drafts; ALTER TABLE groupings DROP COLUMN answers_stamp;"
                               "ALTER TABLE decisions DROP COLUMN group_ids; DROP TABLE job_attempts")
        for newer in ("label", "is_broad"):
            database.execute(f"ALTER TABLE group_texts DROP COLUMN {newer}")
        database.executescript("ALTER TABLE decisions RENAME COLUMN scope TO is_by_event; PRAGMA user_version = 11")
        self.assertEqual(self.moved(), {"IMG_3.jpg"})
        self.command("update", "photos")
        self.assertEqual(database.execute("SELECT count(*) FROM images WHERE traits > 0").fetchone(), (2,))

    def test_brackets_with_and_without_exif(self):
        for frame, gain in enumerate((0.5, 0.25, 1, 0.06)):
            self.shoot(f"DSC_1{frame}", frame // 3, self.picture("clock", gain=gain), tags={0xa402: 2})
        for frame, gain in enumerate((0.7, 0.5, 1)):
            self.shoot(f"DSC_2{frame}", 100, self.picture(gain=gain))
        self.assert_nothing_is_suggested()

    def test_focus_stack(self):
        for frame in range(6):
            self.shoot(f"P{frame}", frame // 5, self.picture(blur=3, sharp_row=70 * frame))
        self.assert_nothing_is_suggested()

    def test_panorama_frames(self):
        for frame in range(6):
            self.shoot(f"DSC_{frame}", frame, self.picture(number=4, width=320, shift=48 * frame - 120))
        self.assert_nothing_is_suggested()

    def test_finished_and_unprocessed_files_of_a_pixel(self):
        self.shoot("PXL_20250301_110000000.PORTRAIT-01.COVER", 0, self.picture(blur=4, sharp_row=180))
        self.shoot("PXL_20250301_110000000.PORTRAIT-02.ORIGINAL", 0, self.picture())
        self.assert_nothing_is_suggested()

    def test_time_lapse_with_jitter(self):
        picture = self.picture()
        for frame in range(20):
            self.shoot(f"G{frame:03}", 2 * frame + (frame % 4 == 1) + 2 * (frame > 10), picture)
        self.assert_nothing_is_suggested()

    def test_document_pages(self):
        for number in range(5):
            self.shoot(f"IMG_{number}", 2 * number, self.picture(grey=page(number)))
        self.assert_nothing_is_suggested()

    def test_a_form_with_one_more_word_is_not_certain(self):
        filled = bytearray(page(1, lines=20))
        for row in range(420, 423):
            filled[640 * row + 300:640 * row + 318] = bytes([120, 225, 225]) * 6
        self.shoot("form", 0, self.picture(grey=page(1, lines=20)) + bytes(5000))
        self.shoot("signed", 0, self.picture(grey=filled))
        self.add()
        self.assertEqual(self.moved(), set())
        self.assertEqual(self.command("duplicates", "photos", "--rest"), "")
        self.assertIn("2  (total)", self.command("export", "photos", "--drop-duplicates"))
        self.assertEqual(self.moved("duplicates"), {"signed.jpg"})  # its miniature does not show the word

    def test_scanner_versions(self):
        self.shoot("1974_0001", 0, self.picture(gain=0.93))
        self.shoot("1974_0001_a", 0, self.picture())
        for number in 1, 2:
            self.shoot(f"1974_000{number}_b", number - 1, self.picture(grey=page(number, lines=1)))
        self.add()
        self.assertEqual(self.moved(), set())

    def test_two_crops_are_not_a_burst(self):
        self.shoot("forest", 0, self.picture())
        self.shoot("forest-header", 0, self.picture(width=600, height=440))
        self.assert_nothing_is_suggested()

    def test_videos_are_not_lost(self):
        self.shoot("MVIMG_1", 0, self.picture() + b"video", **embedded("<GCamera:MicroVideo>1</GCamera:MicroVideo>"))
        self.shoot("export", 0, self.picture() + bytes(5000))
        self.shoot("IMG_1", 100, self.picture("clock"))
        self.shoot("IMG_2", 101, self.picture("clock", blur=1), beside=("{}.MOV", clip(101)))
        self.shoot("IMG_3", 200, self.picture("mug"))
        self.shoot("IMG_4", 201, self.picture("mug", blur=1) + b"MotionPhoto_Data video SEFT")
        self.add()
        self.assertEqual((self.command("duplicates", "photos", "--rest"), self.moved()), ("", set()))

    def test_a_video_goes_with_a_photo_only_on_evidence(self):
        own, other = b"E905E6C6-0000-4805-942F-9904A0281F02", b"E905E6C6-1111-4805-942F-9904A0281F02"
        live = {"moment": clip(-1), "zone": clip(-7201), "identifier": clip(10 ** 7, 9, own)}
        strangers = {"long": clip(0, 90), "later": clip(60), "years": clip(-2000 * 86400), "other": clip(0, 3, other),
                     "unreadable": b"video"}
        picture, note = self.picture(), segment(0xfe, b"Apple iOS\0" + own)
        photos = [self.shoot(stem, 0, picture, note, ("{}.MOV", video)) for stem, video in (live | strangers).items()]
        self.add()
        self.command("exclude", "photos", *photos)
        self.command("clean-up", "photos", "--move-to", self.folder / "aside")
        self.assertEqual({path.stem for path in self.photos.iterdir()}, set(strangers))
        self.command("clean-up", "photos", "--move-back", self.folder / "aside")
        for stem in strangers:  # under these names, the collection does not know them
            (self.photos / f"{stem}.MOV").rename(self.photos / f"{stem}.MP4")
        self.command("clean-up", "photos", "--move-to", self.folder / "aside")
        self.assertEqual({path.stem for path in self.photos.iterdir()}, set(strangers))

    def write_smaller_copies(self):
        def halved(grey):
            corners = (640 * y + x for y in range(0, 480, 2) for x in range(0, 640, 2))
            return self.picture(grey=bytes(sum(grey[at + step] for step in (0, 1, 640, 641)) // 4 for at in corners),
                                width=320, height=240)

        def dotted(column):
            grey = bytearray(round(170 + 30 * math.sin(x / 45 + y * y / 45000) + 25 * math.cos(y / 55))
                             for y in range(480) for x in range(640))
            for row in range(420, 424):
                grey[640 * row + column:640 * row + column + 4] = bytes(4)
            return grey
        self.write([("large.jpg", self.picture(grey=dotted(300))), ("reduced.jpg", halved(dotted(300))),
                    ("dotted.jpg", halved(dotted(304)))])

    def test_a_smaller_copy_is_compared_up_close(self):
        self.write_smaller_copies()
        self.add()
        self.assertEqual(self.command("duplicates", "photos", "--rest"), "reduced.jpg\n")
        self.assertEqual(self.moved(), {"reduced.jpg"})
        self.assertEqual(self.moved("duplicates"), {"reduced.jpg", "dotted.jpg"})

    def test_copies_in_albums_are_only_worth_a_look(self):
        sets = {"mug": ["2021/a.jpg", "Albums/Wedding book/book.jpg", "Albums/Wedding book/book (1).jpg", "Favourites/star.jpg"],
                "clock": ["Albums/To print/b.jpg", "Pictures/2021/source.jpg"],
                "candle": ["Backup/Lisbon/saved.jpg", "Lisbon/c.jpg"],
                "balloon": ["d.jpg", "grouped.jpg", "loose.jpg"]}
        self.write((path, self.picture(kind)) for kind, paths in sets.items() for path in paths)
        self.add()
        self.command("split", "photos", "grouped.jpg")
        certain = {"book (1).jpg", "saved.jpg", "loose.jpg"}
        self.assertEqual({pathlib.Path(path).name for path in self.command("duplicates", "photos", "--rest").splitlines()}, certain)
        self.assertEqual(self.moved(), certain)
        with self.serve() as server:
            server.wait()
            url = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            review = server.get(url + "/clean-up/review")
            copies = server.get(url + "/duplicates")["sets"]
        self.assertEqual(sum(len(one["suggested"]) for one in copies), 7)
        report = json.loads(subprocess.check_output([support.PROGRAM, "cluster", "-r", self.photos, "-f", "json", *support.SMALL_MODEL]))
        self.assertEqual(sum(len(best.get("also_keep", [])) for best in report["best_copies"]), 3)
        self.assertEqual(sum(shot["album"] for question in review["questions"] for shot in question["shots"]), 4)
        self.assertEqual(self.moved("duplicates") - certain, {"book.jpg", "star.jpg", "source.jpg", "grouped.jpg"})

    def test_a_folder_is_an_album_only_with_evidence(self):
        spare = [("cats/batch_a", "cats/scraped"), ("Exported", "Originals"),  # steps of work
                 ("Laptop", "Tower"),  # mirrors
                 ("Acme", "Bolt")]  # each has a photo of its own too
        albums = [("2021", "Festival", "Friends"), ("For grandma", "Lisbon")]
        alone = [("Originals",), ("Acme",), ("Bolt",), ("Lisbon",)]
        self.write((f"{folder}/{name}", content) for (name, content), folders in zip(support.samples()[::2], spare + albums + alone)
                   for folder in folders)
        self.add()
        done = self.run_command("duplicates", "photos", "--rest")
        self.assertCountEqual([path.rpartition("/")[0] for path in done.stdout.splitlines()], [pair[1] for pair in spare])
        self.assertRegex(done.stderr, "3 copies stay: in an album.*--include-albums")
        self.assertEqual(len(self.command("duplicates", "photos", "--rest", "--include-albums").splitlines()), 7)
        report = json.loads(subprocess.check_output([support.PROGRAM, "cluster", "-r", self.photos, "-f", "json", *support.SMALL_MODEL]))
        self.assertEqual(sum(len(best.get("also_keep", [])) for best in report["best_copies"]), 3)
        self.assertEqual(len(self.moved()), len(spare))

    def test_move_rest_puts_the_better_copy_into_the_album(self):
        self.write_smaller_copies()
        self.add()
        self.command("albums", "photos", "add", "Trip", "reduced.jpg", "dotted.jpg")
        rows = json.loads(self.command("duplicates", "photos", "-f", "json"))["images"]
        number = next(row["set"] for row in rows if row["path"] == "reduced.jpg")
        best = next(row["path"] for row in rows if (row["set"], row["verdict"]) == (number, "best"))
        self.command("duplicates", "photos", "--move-rest", self.folder / "out")
        self.assertTrue((self.folder / "out/reduced.jpg").exists())
        self.assertEqual(self.command("albums", "photos", "show", "Trip").splitlines(), [best, "dotted.jpg"])

    def test_what_version_0_4_accepted_is_checked_again(self):
        self.write_smaller_copies()
        self.write((path, self.picture("mug")) for path in ("2021/a.jpg", "Wedding/a.jpg"))
        self.add()
        self.command("clean-up", "photos", "--accept", "duplicates", "--include-uncertain")
        database = sqlite3.connect(self.store / "collections.db", isolation_level=None)
        self.addCleanup(database.close)
        database.execute("UPDATE decisions SET text = 'suggested'")
        self.assertEqual(self.command("duplicates", "photos", "--rest"), "reduced.jpg\n")
        done = self.run_command("clean-up", "photos", "--move-to", self.folder / "aside")
        self.assertEqual(done.stderr.count("An earlier version set it aside"), 2)
        self.assertEqual([path.name for path in (self.folder / "aside").rglob("*.jpg")], ["reduced.jpg"])

    def test_stars_are_not_blank(self):
        sky = bytearray([14]) * (640 * 480)
        self.shoot("lens cap", 0, self.picture(grey=sky))
        for star in random.Random(1).sample(range(len(sky)), 200):
            sky[star] = 70
        self.shoot("stars", 100, self.picture(grey=sky))
        self.add()
        flagged = json.loads(self.command("issues", "photos", "-f", "json"))["images"]
        self.assertEqual([pathlib.Path(image["path"]).stem for image in flagged], ["lens cap"])


if __name__ == "__main__":
    support.main()

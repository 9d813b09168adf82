# SPDX-License-Identifier: Apache-2.0
"""Bursts, setting photos aside, and moving them out of the folder."""
import csv
import datetime
import io
import json
import os
import pathlib
import shutil
import struct
import subprocess
import tempfile
import unittest
import urllib.parse
from unittest import mock

import camera_roll
import server as support
from collection_server import CollectionTest

STARS = ('<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">'
         '<rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmp:Rating="3"/></rdf:RDF></x:xmpmeta>')
BURST = ["IMG_1001.jpg", "IMG_1002.jpg", "IMG_1003.jpg"]
SHARP, COPY, OTHER, BLACK = BURST[1], "IMG_1002 (1).jpg", "IMG_1004.jpg", "IMG_1005.jpg"


class CleanUp(CollectionTest):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.roll = pathlib.Path(folder.name, "roll")
        cls.roll.mkdir()
        roll = camera_roll.Roll(cls.roll, camera_roll.build_reframe(folder.name))
        scene = roll.scene("mushroom")
        for second, changes in enumerate(({"blur": 4, "shift": -30}, {}, {"blur": 2, "shift": 30, "degrees": 1.5})):
            roll.shoot(f"2025-07-13 16:20:0{second}", "", None, camera_roll.PHONE, scene, **changes)
        roll.shoot("2025-07-13 16:20:04", "", None, camera_roll.PHONE)
        roll.shoot("2025-07-13 18:00:00", "", None, camera_roll.PHONE, gain=0)
        shutil.copy(cls.roll / SHARP, cls.roll / COPY)
        cls.dark = roll.render(roll.scene(None), gain=0.08)

    def setUp(self):
        super().setUp()
        shutil.copytree(self.roll, self.photos, dirs_exist_ok=True)
        self.aside = self.folder / "aside"

    def start(self):
        self.command("add", self.photos)
        self.server = self.serve("--library-interval", "86400")
        self.addCleanup(self.server.__exit__)
        self.path = "/v1/collections/" + self.server.get("/v1/collections")["collections"][0]["id"]
        self.server.wait()
        self.ids = {name: number for number, name in self.server.names(self.path).items()}

    def cull(self, fates):
        """{image: the one that is kept in its place, or None}"""
        answer = self.server.decide(self.path, kind="cull", images=[self.ids[name] for name in fates],
                                    instead=[self.ids.get(name, 0) for name in fates.values()])
        self.assertEqual(answer.status, 200, answer.body)

    def cull_burst(self):
        self.cull({BURST[2]: SHARP, SHARP: SHARP, BURST[0]: SHARP})

    def ask(self, *arguments):
        return json.loads(self.command(*arguments, "photos", "--format", "json"))

    def exported(self):
        return {image["id"] for image in self.ask("show")["images"]}

    def moved(self):
        return {path.name for path in self.aside.glob("IMG*")}

    def move(self, place, **more):
        answer = self.server.send_json("POST", self.path + "/clean-up/moves", {"place": str(place), **more}, "*")
        self.server.wait()
        return answer

    def test_the_api_moves_with_the_checks_of_the_command_line(self):
        self.start()
        self.cull({BURST[0]: SHARP, SHARP: SHARP, BLACK: None})
        (self.photos / SHARP).write_bytes(self.dark)
        for place, status in ((self.photos / "aside", 409), ("aside", 422), (self.photos / OTHER / ".." / "aside", 409),
                              (self.roll / OTHER / "below a file", 409)):
            self.assertEqual(self.move(place).status, status, place)
        self.assertEqual(self.move(self.aside, back=True).json["detail"], f"No file of this collection was moved to {self.aside}.")
        self.assertEqual(self.server.send_json("POST", self.path + "/clean-up/moves", {"place": str(self.aside)}).status, 428)

        outcome = self.move(self.aside).json
        self.assertEqual((outcome["photos"], outcome["failed"], outcome["failures"][0]["path"]), (1, 1, BURST[0]))
        self.assertIn(f"{SHARP}, which is kept in its place", outcome["failures"][0]["reason"])
        self.assertEqual(self.moved(), {BLACK})
        self.assertNotIn(BLACK, self.server.names(self.path).values())
        self.assertEqual(self.server.get(f"{self.path}/clean-up/moves?folder={self.aside}")["in_folder"], 1)

        self.assertEqual(self.move(self.aside, back=True).json["photos"], 1)
        self.assertEqual((self.photos / BLACK).read_bytes(), (self.roll / BLACK).read_bytes())
        self.assertEqual(self.server.get(self.path + "/clean-up")["aside"]["images"], 2)

    def test_the_api_uses_the_bin_only_where_there_is_one(self):
        trash = self.folder / "data" / "Trash"
        self.photos = self.photos.rename(self.folder / "100% f\u00e9rias")
        with mock.patch.dict(os.environ, XDG_DATA_HOME=str(trash.parent)):
            os.environ.pop("XDG_CURRENT_DESKTOP", None)
            self.start()
        self.cull_burst()
        self.assertEqual(self.server.get(self.path + "/clean-up/moves"), {"in_folder": None, "in_bin": None})
        self.assertEqual(self.move("bin").status, 409)

        trash.mkdir(parents=True)
        self.assertEqual(self.move("bin").json["photos"], 2)
        [entry] = (trash / "files").iterdir()
        self.assertEqual({path.name for path in entry.glob("IMG*")}, {BURST[0], BURST[2]})
        lines = (trash / "info" / f"{entry.name}.trashinfo").read_text().splitlines()
        self.assertEqual(lines[:2], ["[Trash Info]", "Path=" + urllib.parse.quote(f"{self.photos.resolve()}/Set aside")])
        self.assertRegex(lines[2], r"^DeletionDate=\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d$")
        self.assertEqual(self.server.get(self.path + "/clean-up/moves")["in_bin"], 2)

        self.assertEqual(self.move("bin", back=True).json["photos"], 2)
        self.assertEqual({path.name for path in self.photos.iterdir()}, {path.name for path in self.roll.iterdir()})
        self.assertEqual({path.name for path in trash.rglob("*")}, {"files", "info"})

    def start_with_a_bin(self):
        """The server, the commands and trash-cli share a data folder of their own."""
        self.trash = self.folder / "data" / "Trash"
        desktop = mock.patch.dict(os.environ, XDG_DATA_HOME=str(self.trash.parent), XDG_CURRENT_DESKTOP="GNOME")
        desktop.start()
        self.addCleanup(desktop.stop)
        self.start()

    def undo(self):
        answer = self.server.send_json("POST", self.path + "/undo", None, "*")
        self.assertEqual(answer.status, 200, answer.body)
        self.server.wait()
        return answer.json.get("files")

    def present(self):
        names = {path.name for path in self.photos.iterdir()}
        self.assertEqual(set(self.server.names(self.path).values()), names)
        return names

    def test_undo_returns_the_files_of_its_own_step_from_wherever_they_are(self):
        self.start_with_a_bin()
        everything = self.present()
        self.cull({BLACK: None})
        self.assertEqual(self.move(self.aside).json["photos"], 1)
        self.assertEqual(self.server.wait()[0]["message"], "Removed 1 image that the folder no longer has.")
        self.cull({BURST[0]: SHARP, SHARP: SHARP})
        self.move(self.aside)
        self.cull({BURST[2]: SHARP, SHARP: SHARP})
        self.move("bin")

        self.assertEqual(self.undo()["photos"], 1)
        self.assertEqual(self.present(), everything - {BLACK, BURST[0]})
        self.assertEqual({path.name for path in self.trash.rglob("*")}, {"files", "info"})
        self.assertEqual(self.undo()["photos"], 1)
        self.assertEqual((self.present(), self.moved()), (everything - {BLACK}, {BLACK}))
        self.assertIn("moved 1 photo back", self.run_command("undo", "photos").stderr)
        self.assertEqual(self.present(), everything)
        self.assertEqual((self.photos / BLACK).read_bytes(), (self.roll / BLACK).read_bytes())
        self.command("clean-up", "photos", "--move-back", self.aside)  # A script may still do both.

        self.cull_burst()
        self.assertIsNone(self.undo(), "no file was away")

    def test_undo_names_the_files_that_cannot_return(self):
        self.start_with_a_bin()
        self.cull({BURST[0]: SHARP, SHARP: SHARP, BURST[2]: SHARP, BLACK: None})
        self.move(self.aside)
        (self.aside / BURST[0]).unlink()
        (self.photos / BLACK).write_bytes(self.dark)
        files = self.undo()
        self.assertEqual((files["photos"], files["failed"]), (1, 2))
        self.assertCountEqual([failure["path"] for failure in files["failures"]], [BURST[0], BLACK])
        self.assertEqual(((self.photos / BLACK).read_bytes(), self.moved()), (self.dark, {BLACK}))

        self.cull({OTHER: None})
        self.move("bin")
        shutil.rmtree(self.trash)
        self.assertEqual(self.undo()["failures"], [{"path": OTHER, "reason": "It was deleted, or is in a place that is not known."}])

    @unittest.skipUnless(shutil.which("trash-list"), "no trash-cli")
    def test_a_desktop_tool_lists_and_restores_what_is_in_the_bin(self):
        def tool(name, typed=""):
            return subprocess.run([name], input=typed, cwd=self.photos, capture_output=True, text=True, check=True).stdout

        self.start_with_a_bin()
        everything, entry = self.present(), f" {self.photos.resolve()}/Set aside\n"
        self.cull_burst()
        self.move("bin")
        self.assertIn(entry, tool("trash-list"))
        self.assertEqual(self.undo()["photos"], 2)
        self.assertNotIn(entry, tool("trash-list"))
        self.assertEqual(self.present(), everything)

        self.cull_burst()
        self.move("bin")
        tool("trash-restore", "0\n")
        self.assertEqual({path.name for path in (self.photos / "Set aside").glob("IMG*")}, {BURST[0], BURST[2]})
        self.assertEqual(self.server.get(self.path + "/clean-up/moves")["in_bin"], 0)

    def test_bursts_are_listed_everywhere(self):
        self.start()
        burst = {"images": [BURST[0], SHARP, COPY, BURST[2]], "shots": [[BURST[0]], [SHARP, COPY], [BURST[2]]],
                 "best": SHARP, "because": ["sharpness"], "suggested": [SHARP, COPY], "kept": []}
        self.assertEqual(self.ask("bursts"), {"bursts": [burst]})
        self.assertIn(f"keep   {SHARP} (sharpest)\n       keep   + {COPY}\n", self.command("bursts", "photos"))
        self.cull_burst()
        (served,) = self.server.get(self.path + "/bursts")["bursts"]
        self.assertEqual((served["best"], served["kept"]), (self.ids[SHARP], [self.ids[SHARP], self.ids[COPY]]))
        for form in ("table", "json", "csv"):
            here = self.command("bursts", "photos", "-f", form)
            self.assertEqual(self.command("bursts", "photos", "-f", form, "--server", f"http://127.0.0.1:{self.server.port}"), here)
        self.assertEqual([(row["shot"], row["decision"]) for row in csv.DictReader(io.StringIO(here))],
                         [("1", "aside"), ("2", "kept"), ("2", "kept"), ("3", "aside")])
        self.assertEqual(self.run_command("bursts", "photos", "-f", "coco").returncode, 2)

    def test_frames_are_never_spare_copies(self):
        frame = (self.photos / OTHER).read_bytes()
        bare = frame[:2] + frame[4 + int.from_bytes(frame[4:6], "big"):]
        for number, second in ((1, 0), (2, 0), (3, 1)):  # a tripod: the same picture, twice in one second
            taken = datetime.datetime.fromisoformat(f"2025-08-01 10:00:0{second}")
            self.write([(f"DSCF{number}.jpg", camera_roll.with_exif(bare, taken, camera_roll.CAMERA) + bytes(number))])
        self.command("add", self.photos)
        self.assertEqual(self.command("duplicates", "photos", "--rest"), f"{COPY}\n")
        self.assertIn(["DSCF1.jpg", "DSCF2.jpg", "DSCF3.jpg"], [burst["images"] for burst in self.ask("bursts")["bursts"]])

    def test_starred_shots_are_not_suggested_for_removal(self):
        self.write([(BURST[0] + ".xmp", STARS.encode()), (BLACK + ".xmp", STARS.encode())])
        self.command("add", self.photos)
        (burst,) = self.ask("bursts")["bursts"]
        self.assertEqual((burst["best"], burst["because"]), (BURST[0], ["rating"]))
        self.assertEqual(self.ask("clean-up")["suggested"]["bad_shots"]["images"], 0)

    def test_favourites_are_found_and_protected(self):
        self.start()

        def mark(*names, **members):
            answer = self.server.decide(self.path, kind="favourite", images=[self.ids[name] for name in names], **members)
            self.assertEqual(answer.status, 200, answer.body)

        def favourites(route="/images?"):
            return {image["name"] for image in self.server.get(f"{self.path}{route}favourite=true")["images"]}

        self.assertEqual(favourites(), set())
        self.cull({BLACK: None})
        mark(BURST[0], COPY, BLACK, OTHER)
        mark(OTHER, on=False)
        self.command("regroup", "photos")
        self.assertEqual(favourites(), {BURST[0], COPY, BLACK})
        self.assertEqual(favourites(f"/search?images={self.ids[OTHER]}&") - {BLACK}, {BURST[0], COPY})
        self.command("undo", "photos")
        self.assertEqual(favourites(), {BURST[0], COPY, BLACK, OTHER})
        self.assertEqual(self.command("duplicates", "photos", "--rest"), f"{SHARP}\n")
        self.assertIn(BURST[0], self.ask("bursts")["bursts"][0]["suggested"])
        for section in ("bursts", "duplicates", "bad_shots"):
            self.command("clean-up", "photos", "--accept", section, "--include-uncertain")
        self.assertEqual(self.exported(), {BURST[0], COPY, BLACK, OTHER})
        self.assertEqual(self.server.decide(self.path, kind="favourite").status, 400)

    def test_identical_favourites_both_stay(self):
        plain = "IMG_1002 (2).jpg"
        shutil.copy(self.photos / SHARP, self.photos / plain)
        self.start()
        self.assertEqual(self.server.decide(self.path, kind="favourite", images=[self.ids[SHARP], self.ids[COPY]]).status, 200)
        self.assertEqual(self.command("duplicates", "photos", "--rest"), f"{plain}\n")
        self.assertEqual({row["path"]: row["verdict"] for row in self.ask("duplicates")["images"] if "1002" in row["path"]},
                         {SHARP: "best", COPY: "chosen", plain: "spare"})
        self.assertEqual([row["path"] for row in self.ask("changes", "--drop-duplicates")["images"]], [plain])
        self.command("duplicates", "photos", "--move-rest", self.aside)
        self.assertEqual(self.moved(), {plain})

    def test_a_larger_preview_is_made_from_the_file(self):
        self.start()
        path = f"{self.path}/images/{self.ids[OTHER]}/preview"
        stored, larger = (self.server.request("GET", path + query) for query in ("", "?size=480"))
        self.assertGreater(len(larger.body), len(stored.body))
        for known, status in ((larger, 304), (stored, 200)):
            self.assertEqual(self.server.request("GET", path + "?size=480", None, {"If-None-Match": known.headers["ETag"]}).status, status)
        self.assertEqual(self.server.request("GET", path + "?size=2049").status, 422)
        (self.photos / OTHER).write_bytes((self.photos / SHARP).read_bytes())
        changed = self.server.request("GET", path + "?size=480")
        self.assertEqual((changed.body, changed.headers["ETag"]), (stored.body, stored.headers["ETag"]))

    def test_only_what_was_set_aside_is_moved(self):
        self.write([("IMG_1001.AAE", b"edits")])
        self.start()
        everything = self.exported()
        self.command("clean-up", "photos", "--move-to", self.aside)
        self.assertEqual(self.moved(), set())
        self.cull_burst()
        self.cull({BLACK: None})
        gone = {BURST[0], BURST[2], BLACK}
        self.assertEqual(self.exported(), everything - gone)
        summary = self.ask("clean-up")
        self.assertEqual(summary["aside"], {"images": 3, "size_bytes": sum((self.photos / name).stat().st_size for name in gone)})
        self.assertEqual({name: tally["images"] for name, tally in summary["suggested"].items()},
                         {"duplicates": 1, "bursts": 0, "bad_shots": 0})
        self.assertEqual(self.command("duplicates", "photos", "--rest"), f"{COPY}\n")
        self.command("clean-up", "photos", "--move-to", self.aside)
        self.assertEqual(self.moved(), gone | {"IMG_1001.AAE"})
        self.command("clean-up", "photos", "--move-back", self.aside)
        self.assertEqual((self.moved(), self.exported()), (set(), everything - gone))
        self.command("undo", "photos")
        self.command("undo", "photos")
        self.assertEqual(self.exported(), everything)

    def test_the_copy_that_a_cull_kept_is_not_moved_as_spare(self):
        shutil.copy(self.photos / OTHER, self.photos / "Copy of it.jpg")
        self.start()
        self.cull({OTHER: "Copy of it.jpg", "Copy of it.jpg": "Copy of it.jpg"})
        self.cull({SHARP: None})  # its set is still open
        self.assertEqual(self.command("duplicates", "photos", "--rest"), f"{OTHER}\n")

    def test_frames_stay_unless_the_kept_shot_is_on_the_disk(self):
        self.start()
        self.cull_burst()
        (self.photos / COPY).unlink()
        (self.photos / SHARP).write_bytes(b"damaged")
        self.assertIn(self.ids[SHARP], self.server.get(self.path + "/bursts")["bursts"][0]["changed"])
        for reason in ("has changed since the last update", "is damaged", "has left the collection"):
            done = self.run_command("clean-up", "photos", "--move-to", self.aside)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn(reason, done.stderr)
            self.assertEqual(self.moved(), set())
            if reason == "is damaged":
                (self.photos / SHARP).unlink()
            self.command("update", "photos")

    def test_a_photo_that_was_edited_after_it_was_set_aside_stays(self):
        self.start()
        self.cull({OTHER: None, BLACK: None})
        (self.photos / BLACK).touch()
        self.write([(OTHER, (self.roll / OTHER).read_bytes() + b"edited")])
        self.command("update", "photos")
        done = self.run_command("clean-up", "photos", "--move-to", self.aside)
        self.assertIn("modified after it was set aside", done.stderr)
        self.assertEqual((done.returncode != 0, self.moved()), (True, {BLACK}))

    def test_the_frame_that_a_user_picked_may_be_edited(self):
        self.start()
        self.cull_burst()
        self.write([(SHARP, (self.roll / SHARP).read_bytes() + b"edited")])
        self.command("update", "photos")
        self.command("clean-up", "photos", "--move-to", self.aside)
        self.assertEqual(self.moved(), {BURST[0], BURST[2]})

    def test_shared_files_go_with_the_last_photo_that_has_them(self):
        twin, shared = "IMG_1004.jpeg", {"IMG_1004.AAE", "IMG_1004.MOV"}
        live = camera_roll.mp4(datetime.datetime.fromisoformat("2025-07-13 16:20:04+00:00"), duration_s=3)
        self.write([(twin, (self.roll / OTHER).read_bytes()), *((name, live) for name in shared)])
        self.start()
        self.cull({OTHER: None})
        self.command("clean-up", "photos", "--move-to", self.aside)
        self.assertEqual(self.moved(), {OTHER})
        self.command("clean-up", "photos", "--move-back", self.aside)
        self.cull({twin: None})
        self.command("clean-up", "photos", "--move-to", self.aside)
        self.assertEqual(self.moved(), {OTHER, twin} | shared)
        self.command("clean-up", "photos", "--move-back", self.aside)
        self.assertEqual((self.moved(), {path.name for path in self.photos.glob("IMG_1004.*")}), (set(), {OTHER, twin} | shared))

    def test_suggestions_are_accepted_by_section_and_undone(self):
        def accept(*flags):
            summary = self.ask("clean-up", "--accept", *flags)
            return summary["aside"]["images"], [tally["images"] for tally in summary["suggested"].values()]

        self.command("add", self.photos)
        everything = self.exported()
        self.assertEqual(accept("bad_shots"), (0, [1, 2, 1]))  # no bad shot is certain
        self.assertEqual(accept("duplicates"), (1, [0, 2, 1]))  # the copy's burst stays open
        self.assertEqual(accept("bursts,bad_shots", "--include-uncertain"), (4, [0, 0, 0]))
        self.assertEqual(self.exported(), {SHARP, OTHER})
        self.command("undo", "photos")
        self.command("undo", "photos")
        self.assertEqual(self.exported(), everything)
        (self.photos / SHARP).unlink()
        self.assertEqual(accept("bursts", "--include-uncertain")[0], 0)

    def test_the_api_and_the_command_line_agree(self):
        self.start()
        summary = self.ask("clean-up")
        self.assertEqual(self.server.get(self.path + "/clean-up"), summary)
        self.assertEqual((summary["certain"]["duplicates"]["images"], summary["certain"]["bad_shots"]["images"]), (1, 0))
        review = self.server.get(self.path + "/clean-up/review")
        self.assertEqual([question["section"] for question in review["questions"]], ["bursts", "bad_shots"])
        self.assertEqual(len(review["suggested"]), sum(tally["images"] for tally in summary["suggested"].values()))
        self.cull_burst()
        review = self.server.get(self.path + "/clean-up/review")
        self.assertEqual([question["decided"] for question in review["questions"]], [False, True, False])
        self.assertEqual([row["instead"] for row in review["removable"]], [self.ids[SHARP]] * 2)
        (self.photos / SHARP).write_bytes(b"damaged")
        self.assertEqual(self.server.get(self.path + "/clean-up/review")["removable"], [])

    def test_a_dark_raw_file_is_flagged_but_not_suggested(self):
        self.write([("DSCF1.RAF", b"FUJIFILMCCD-RAW 0201".ljust(84, b"\0") + struct.pack(">II", 92, len(self.dark)) + self.dark)])
        self.command("add", self.photos)
        self.assertEqual({image["path"]: image["quality"]["flags"] for image in self.ask("issues")["images"]}["DSCF1.RAF"], ["dark"])
        self.command("clean-up", "photos", "--accept", "bad_shots", "--include-uncertain")
        self.assertEqual(self.exported(), {*BURST, COPY, OTHER, "DSCF1.RAF"})

    def test_earlier_choices_stand_when_a_burst_grows(self):
        self.start()
        self.cull({BURST[0]: BURST[0], SHARP: BURST[0], COPY: BURST[0]})
        self.command("clean-up", "photos", "--accept", "bursts", "--include-uncertain")
        self.assertEqual(self.exported(), {BURST[0], OTHER, BLACK})

    def test_dismissed_flags_and_set_aside_photos_leave_the_lists(self):
        self.start()
        black = self.ids[BLACK]
        self.assertIn(black, [image["id"] for image in self.server.get(self.path + "/issues")["images"]])
        self.cull({BLACK: None})
        self.assertEqual(self.server.get(self.path + "/timeline")["total"], len(self.ids) - 1)
        self.assertEqual(self.server.decide(self.path, kind="fine", images=[black]).status, 200)
        self.assertEqual(self.server.get(self.path + "/timeline")["total"], len(self.ids))
        issues = self.server.get(self.path + "/issues")
        self.assertNotIn(black, [image["id"] for image in issues["images"]])
        self.assertEqual(issues["counts"]["blank"], 0)
        self.assertNotIn(BLACK, self.command("issues", "photos"))

    def test_invalid_requests_are_refused(self):
        self.start()
        wrong = ({"images": [1, 2], "instead": [1]}, {"images": [1, 2], "instead": [2, 1]},
                 {"images": [1], "instead": [2]}, {"images": [1, 1]}, {})
        self.assertEqual([self.server.decide(self.path, kind="cull", **members).status for members in wrong], [422, 400, 400, 400, 400])
        self.assertEqual(self.server.get(self.path + "/decisions")["decisions"], [])
        for flags in (("--move-to", self.photos / "aside"), ("--move-to", self.aside, "--move-back", self.aside), ("--rest",),
                      ("--accept", "bursts,"), ("--include-uncertain",), ("--accept", "all", "--move-to", self.aside)):
            self.assertEqual(self.run_command("clean-up", "photos", *flags).returncode, 2, flags)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""The themes of a collection: listed, renamed, merged and kept, over HTTP and on the command line."""
import csv
import io
import json
import os
import pathlib
import subprocess
import unittest
import urllib.parse
from typing import Any

import server as support
from collection_server import CollectionTest, Keeper

PHOTOS = pathlib.Path(os.environ.get("ICA_TEST_PHOTOS", pathlib.Path(__file__).parents[2] / "deps/photos")) / "data"
THEMES = {"themes": "on"}


class Case(CollectionTest):
    def start(self, settings: dict[str, str], kinds: tuple[str, ...] = ("",)) -> None:
        self.server = Keeper("--collections", str(self.store))
        self.addCleanup(self.server.__exit__)
        self.path = self.server.create("Things", settings={"describer": "concepts", **settings})
        self.server.send(self.path, [(name, content) for name, content in support.samples() if name.startswith(kinds)])
        self.server.wait()

    def get(self, path: str, **query: object) -> Any:
        return self.server.get(f"{self.path}/{path}?{urllib.parse.urlencode(query)}")

    def themes(self) -> dict[int, str]:
        return {group["id"]: group["theme"] for group in self.get("groups", hidden="true")["groups"]}

    def change(self, path: str, body: Any = None, method: str = "POST") -> Any:
        answer = self.server.send_json(method, f"{self.path}/{path}", body, "*")
        self.assertLess(answer.status, 300, answer.body)
        self.server.wait()
        return answer.json

    def decide(self, kind: str, **members: Any) -> Any:
        return self.change("decisions", {"kind": kind, **members})["group"]

    def save(self, *groups: dict[str, Any]) -> None:
        self.change("groupings/1", {"settings": {"describer": "concepts"}, "groups": groups}, "PATCH")


class WithThemes(Case):
    def setUp(self) -> None:
        super().setUp()
        self.start(THEMES)
        self.first = self.themes()
        self.clocks = self.server.group_of(self.path, "clock-1")

    def renamed(self, names: dict[str, str]) -> dict[int, str]:
        return {group: names.get(theme, theme) for group, theme in self.first.items()}

    def test_lists_and_filters_agree(self) -> None:
        self.decide("theme", group=self.clocks, text="Time & <tide>")
        hidden = next(group for group in self.first if group != self.clocks)
        self.decide("hide", group=hidden)
        themes = self.get("themes")["themes"]
        self.assertCountEqual([group for theme in themes for group in theme["groups"]], self.first.keys() - {hidden})
        order = [(theme["description"] == "Other photos", -theme["n_images"]) for theme in themes]
        self.assertEqual(order, sorted(order))
        for theme in themes:
            groups = self.get("groups", theme=theme["description"])["groups"]
            self.assertEqual([group["id"] for group in groups], theme["groups"])
            self.assertEqual(sum(group["images"] for group in groups), theme["n_images"])
        self.assertEqual({image["group"] for image in self.get("images", theme="Time & <tide>")["images"]}, {self.clocks})
        self.assertEqual(self.get("groups", theme="None such")["groups"], [])

    def test_rename_merge_and_undo(self) -> None:
        one, other = (theme["description"] for theme in self.get("themes")["themes"][:2])
        self.decide("theme", theme=one, text="Ours")
        self.decide("theme", theme=other, text="Ours")
        self.assertEqual(self.themes(), self.renamed({one: "Ours", other: "Ours"}))
        self.assertEqual([(decision["theme"], decision["text"], decision["holds"]) for decision in self.get("decisions")["decisions"]],
                         [(one, "Ours", True), (other, "Ours", True)])
        for direction, names in (("undo", {one: "Ours"}), ("undo", {}), ("redo", {one: "Ours"})):
            self.change(direction)
            self.assertEqual(self.themes(), self.renamed(names))

    def test_decisions_survive_regrouping(self) -> None:
        self.decide("theme", group=self.clocks, text="Time")
        self.decide("theme", theme="Time", text="Hours")
        decided = self.themes()
        self.assertEqual(decided, {**self.first, self.clocks: "Hours"})
        self.change("groupings/1", {"settings": {"describer": "none"}}, "PATCH")
        self.assertEqual(set(self.themes().values()), {None})
        self.assertEqual([decision["holds"] for decision in self.get("decisions")["decisions"]], [False, False])
        self.change("groupings/1", {"settings": {"describer": "concepts", **THEMES}}, "PATCH")
        self.assertEqual(self.themes()[self.server.group_of(self.path, "clock-1")], "Hours")

    def test_edited_groups_keep_their_themes(self) -> None:
        other = next(group for group, theme in self.first.items() if theme != self.first[self.clocks])
        members = self.get(f"groups/{other}")["members"]
        new = self.decide("gather", into="new", images=[*members[:2], self.get(f"groups/{self.clocks}")["cover"]])
        self.assertEqual(self.themes()[new], self.first[other])
        self.decide("gather", group=self.clocks, groups=[other, new])
        self.assertEqual(self.themes()[self.clocks], self.first[self.clocks])
        self.decide("gather", into="none", images=members)
        new = self.decide("gather", into="new", images=members)
        self.assertEqual(self.themes()[new], "Other photos")

    def test_bad_decisions_are_refused(self) -> None:
        known = self.first[self.clocks]
        for members, status, text in (({"theme": "None such", "text": "a"}, 404, "None such"),
                                      ({"group": 999, "text": "a"}, 404, "999"),
                                      ({"theme": known}, 400, "1 to 127 bytes"),
                                      ({"theme": known, "text": " "}, 400, "1 to 127 bytes"),
                                      ({"group": self.clocks, "text": "é" * 64}, 400, "1 to 127 bytes"),
                                      ({"theme": known, "group": self.clocks, "text": "a"}, 422, "group"),
                                      ({"text": "a"}, 422, "group")):
            with self.subTest(members):
                answer = self.server.decide(self.path, kind="theme", **members)
                self.assertEqual((answer.status, text in answer.json["detail"]), (status, True), answer.body)
        self.assertEqual(self.get("decisions")["decisions"], [])

    def test_commands_and_exports(self) -> None:
        for where in ((), ("--server", f"http://127.0.0.1:{self.server.port}")):
            with self.subTest(where):
                self.assertRegex(self.command("set-theme", "Things", self.clocks, "Time", *where), rf"\nTime\n +{self.clocks} ")
                self.assertRegex(self.command("rename-theme", "Things", "Time", "Hours", *where), rf"\nHours\n +{self.clocks} ")
                self.assertRegex(self.command("themes", "Things", *where), r" 1  Hours\n")
                self.assertEqual(json.loads(self.command("themes", "Things", "-f", "json", *where)), self.get("themes"))
                rows = csv.DictReader(io.StringIO(self.command("themes", "Things", "-f", "csv", *where)))
                self.assertEqual({row["description"]: row["groups"] for row in rows}["Hours"], str(self.clocks))
                self.assertIn('Theme "Time" not found', self.run_command("rename-theme", "Things", "Time", "a", *where).stderr)
        self.decide("gather", into="none", images=[self.get(f"groups/{self.clocks}")["cover"]])
        shown = subprocess.check_output([support.PROGRAM, "collections", "show", "Things", "-f", "json", "--collections", self.store])
        clusters = json.loads(shown)["clusters"]
        self.assertEqual({cluster["group_id"]: cluster["theme"] for cluster in clusters}, {**self.themes(), None: "Other photos"})


class SavedResult(Case):
    @support.no_new_threads
    def test_a_single_photo_is_under_its_theme(self) -> None:
        def singles() -> dict[int, str | None]:
            return {image["id"]: image["theme"] for image in self.get("ungrouped")["images"]}

        self.start({}, ("clock",))
        self.save({"name": "ours", "theme": "Objects", "images": [2, 3]}, {"name": "theirs", "theme": "Dogs", "images": [4, 5]})
        self.assertEqual(singles(), {1: "Objects"})
        self.decide("theme", theme="Objects", text="Time")
        self.decide("gather", into="none", images=[4])
        self.assertEqual(singles(), {1: "Time", 4: None})
        show = [support.PROGRAM, "collections", "show", "Things", "--collections", self.store]
        self.assertRegex(subprocess.check_output(show, text=True), r"\nTime\n.*\n.*clock-1.jpg\n\nDogs\n.*\n\nOther photos\n.*clock-4.jpg\n")
        clusters = json.loads(subprocess.check_output([*show, "-f", "json"]))["clusters"]
        self.assertEqual({cluster["medoid"]: cluster["theme"] for cluster in clusters if cluster["unclustered"]},
                         {"clock-1.jpg": "Time", "clock-4.jpg": "Other photos"})
        self.decide("hide", images=[2, 3])
        self.assertEqual(singles(), {1: None, 4: None})

    @support.no_new_threads
    def test_a_group_grows_by_subject_only_with_its_label(self) -> None:
        self.start({}, ("mug",))
        for name, label in (("clock-1", {}), ("clock-2", {"label_key": "/clock/"})):
            self.save({"name": "clocks", "images": [1, 2, 3, 4, 5], **label})  # No clock looks like these mugs.
            self.server.send(self.path, [sample for sample in support.samples() if sample[0].startswith(name)])
            self.server.wait()
            self.assertEqual(self.get("groups/0")["images"], 6 if label else 5)


class WithoutThemes(Case):
    @unittest.skipUnless((PHOTOS / "clothing").is_dir() and (PHOTOS / "objects").is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_a_review_keeps_the_users_groups_and_brings_none(self) -> None:
        def photos(pattern: str, part: slice) -> list[tuple[str, bytes]]:
            return [(str(path.relative_to(PHOTOS)), path.read_bytes())
                    for folder in sorted(PHOTOS.glob(pattern)) for path in sorted(folder.glob("*.jpg"))[part]]

        self.start({}, ("mug",))
        self.server.send(self.path, photos("clothing/*", slice(4)))
        self.server.wait()
        filled, merged, *named = self.themes()
        for group in named:
            self.decide("name", group=group, text=f"Class {group}")
        unmerged = self.get(f"groups/{merged}")["members"]
        self.decide("gather", group=filled, groups=[merged])
        before = {image["id"]: image["group"] for image in self.get("images")["images"] if image["group"] is not None}
        self.server.send(self.path, photos("clothing/*", slice(4, 7)) + photos("objects/*", slice(3)) + support.samples())
        self.server.wait()
        after = {image["id"]: image["group"] for image in self.get("images", limit=1000)["images"]}
        with self.subTest("members"):
            self.assertEqual({image: after[image] for image in before}, before)
        self.assertTrue(any(after[image] in before.values() for image in after.keys() - before.keys()))
        self.assertEqual(set(self.themes().values()), {None})
        self.change("undo")
        self.assertCountEqual(self.get(f"groups/{merged}")["members"], unmerged)

    def test_no_edit_brings_one(self) -> None:
        self.start({}, ("clock", "mug"))
        new = self.decide("gather", into="new", images=[1, 2])
        self.assertEqual((set(self.themes().values()), self.get("themes")), ({None}, {"themes": []}))
        answer = self.server.decide(self.path, kind="theme", group=new, text="Ours")
        self.assertEqual((answer.status, "has no themes" in answer.json["detail"]), (400, True))
        self.assertIn("no themes", self.command("themes", "Things"))


if __name__ == "__main__":
    support.main()

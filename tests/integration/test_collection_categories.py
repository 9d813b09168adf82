# SPDX-License-Identifier: Apache-2.0
"""Groupings by an aspect or into the user's own categories, in a collection."""
import contextlib
import json
import sqlite3
from typing import Any

import server as support
from collection_server import CollectionTest, Keeper, local_store_only

NAMES = ["Clocks", "mugs"]
OTHER = "Other photos"


def shots(kind: str, count: int = 5) -> set[str]:
    return {f"{kind}-{n + 1}.jpg" for n in range(count)}


class Categories(CollectionTest):
    def setUp(self) -> None:
        super().setUp()
        self.server = Keeper("--collections", str(self.store))
        self.addCleanup(self.server.__exit__)
        self.path = self.server.create("Shop")
        self.send(shots("clock", 4) | shots("mug") | shots("balloon") | shots("mushroom"))
        self.own = self.add(into=NAMES)

    def send(self, names: set[str]) -> None:
        self.server.send(self.path, [one for one in support.samples() if one[0] in names])
        self.server.wait()

    def change(self, path: str, body: Any = None, method: str = "POST", etag: str = "*") -> Any:
        answer = self.server.send_json(method, f"{self.path}/{path}", body, etag)
        self.assertLess(answer.status, 300, answer.body)
        self.assertEqual({job["state"] for job in self.server.wait()}, {"done"})
        return answer.json

    def add(self, **settings: Any) -> Any:
        return self.change("groupings", {"settings": settings})["id"]

    def listed(self, grouping: int) -> Any:
        return self.server.get(f"{self.path}/groups?grouping={grouping}&members=100")["groups"]

    def ids(self, grouping: int) -> dict[str, int]:
        return {group["name"]: group["id"] for group in self.listed(grouping)}

    def groups(self, grouping: int) -> dict[str, set[str]]:
        names = self.server.names(self.path)
        return {group["name"]: {names[image] for image in group["members"]} for group in self.listed(grouping)}

    def move(self, names: set[str], category: str | None, etag: str = "*") -> Any:
        images = [number for number, name in self.server.names(self.path).items() if name in names]
        target = {"group": self.ids(self.own)[category]} if category else {"into": "new"}
        return self.change("decisions", {"kind": "gather", "grouping": self.own, "images": images, **target}, etag=etag)

    def test_moved_photos_are_examples_until_undone(self) -> None:
        self.change("decisions", {"kind": "name", "grouping": self.own, "group": self.ids(self.own)["Clocks"], "text": "Time"})
        before, ids = self.groups(self.own), self.ids(self.own)
        self.assertEqual(before, {"Time": shots("clock", 4), "mugs": shots("mug"), OTHER: shots("balloon") | shots("mushroom")})
        revision = self.move(shots("balloon", 3), "Time")["revision"]
        self.assertEqual(self.groups(self.own)["Time"], shots("clock", 4) | shots("balloon"))
        self.move(shots("mug"), OTHER, etag=f'"{revision:016x}"')  # sorting again is no conflict
        self.assertNotIn("mugs", self.groups(self.own))
        self.change("undo")
        self.change("undo")
        self.assertEqual((self.groups(self.own), self.ids(self.own)), (before, ids))

    def test_new_photos_join_and_an_idle_update_changes_nothing(self) -> None:
        self.move(shots("balloon"), None)
        ids = self.ids(self.own)
        self.assertRegex(" ".join(ids), "balloons")
        self.send({"clock-5.jpg"})
        self.assertEqual((self.groups(self.own)["Clocks"], self.ids(self.own)), (shots("clock"), ids))
        etag = self.server.etag(self.path)
        self.change("update")
        self.assertEqual(self.server.etag(self.path), etag)

    def test_a_filled_category_keeps_its_members_when_photos_arrive(self) -> None:
        self.write([one for one in support.samples() if one[0] != "clock-5.jpg"])
        self.model_flags = ()
        self.command("add", self.photos, "--into", ",".join(NAMES))
        self.command("move", "photos", "Clocks", *shots("balloon", 3))
        for example in shots("balloon", 3):  # the other two have followed them
            (self.photos / example).unlink()
        self.write([one for one in support.samples() if one[0] == "clock-5.jpg"])
        self.command("update", "photos")
        groups = json.loads(self.command("show", "photos", "--format", "json"))["clusters"]
        self.assertEqual([len(group["image_ids"]) for group in groups if group["description"] == "Clocks"], [7])

    def test_editing_the_names_keeps_the_corrections_that_still_apply(self) -> None:
        self.move({"mushroom-1.jpg"}, "Clocks")
        self.move({"balloon-1.jpg"}, "mugs")
        clocks = self.ids(self.own)["Clocks"]
        remote = ("regroup", "Shop", "--grouping", self.own, "--server", f"http://127.0.0.1:{self.server.port}")
        self.command(*remote, "--into", "hot-air balloons, Clocks")
        self.command(*remote, "--effort", "quick")
        groups = self.groups(self.own)
        self.assertEqual(groups.keys(), {"Clocks", "hot-air balloons", OTHER})
        self.assertEqual((groups["hot-air balloons"], self.ids(self.own)["Clocks"]), (shots("balloon"), clocks))
        self.assertIn("mushroom-1.jpg", groups["Clocks"])

    @local_store_only
    def test_colours_of_subjects_that_were_stored_with_other_names_grow_and_keep_their_ids(self) -> None:
        nested = self.add(by="subject,colour")
        ids = self.ids(nested)
        name = next(name for name in ids if name.endswith(" mugs"))
        self.change("decisions", {"kind": "name", "grouping": nested, "group": ids[name], "text": "Ours"})
        ours = self.groups(nested)["Ours"]
        self.server.stop()  # it would remember the texts
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database, database:
            renamed = database.execute("UPDATE group_texts SET text = 'as in 0.6.0, ' || text WHERE grouping = ?", (nested,))
            self.assertEqual(renamed.rowcount, len(ids))
        with Keeper("--collections", str(self.store)) as self.server:
            self.send({"clock-5.jpg"})
            groups = self.groups(nested)
            self.assertEqual((groups["Ours"], self.ids(nested)["Ours"]), (ours, ids[name]))
            self.assertEqual([name for name in groups if "0.6.0" in name], [])
            self.assertIn("clock-5.jpg", set().union(*groups.values()))

    def test_a_merge_stays_in_its_grouping(self) -> None:
        groupings = {1, self.own, self.add(by="colour"), self.add(by="subject,colour"), self.add(into="mushrooms")}
        for merged in groupings:
            with self.subTest(merged):
                before = {other: self.groups(other) for other in groupings - {merged}}
                first, second, *_ = self.ids(merged).values()
                self.change("decisions", {"kind": "gather", "grouping": merged, "group": first, "groups": [second]})
                self.change("undo")
                self.change("redo")
                self.assertNotIn(second, self.ids(merged).values())
                self.assertEqual({other: self.groups(other) for other in before}, before)

    def test_bad_names_are_refused_before_they_are_stored(self) -> None:
        for settings, status, text in (({"into": "mugs, clokcs"}, 400, "clokcs"),
                                       ({"into": ["zzq&by=%26, é"]}, 400, 'word "zzq'),
                                       ({"into": "é" * 2048}, 400, "4096"),
                                       ({"into": ["mugs"] * 1000}, 422, "4096"),
                                       ({"into": ["mugs", 1]}, 422, "list of names"),
                                       ({"into": "mugs", "strategy": "events"}, 400, "strategy"),
                                       ({"by": "smell"}, 400, "colour")):
            with self.subTest(json.dumps(settings)[:60]):
                answer = self.server.send_json("POST", f"{self.path}/groupings", {"settings": settings})
                self.assertEqual((answer.status, text in answer.json["detail"]), (status, True), answer.body)
        self.assertEqual([one["settings"] for one in self.server.get(self.path)["groupings"]], [{}, {"into": "Clocks\nmugs\n"}])


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""The names of a collection's groups follow their members, and better names arrive later."""
import contextlib
import json
import pathlib
import sqlite3
import subprocess
from typing import Any

import server as support
from collection_server import PATIENCE_S, CollectionTest, Keeper, Stream
from slow_describer import SlowDescriber

SAMPLES = pathlib.Path(__file__).resolve().parents[2] / "samples"


def samples(*kinds: str) -> list[tuple[str, bytes]]:
    return [(name, content) for name, content in support.samples() if name.startswith(kinds)]


class Case(CollectionTest):
    def start(self, *flags: str, **settings: str) -> None:
        self.server = Keeper("--collections", str(self.store), *flags)
        self.addCleanup(self.server.__exit__)
        self.path = self.server.create("Things", settings=settings)
        self.server.send(self.path, samples("clock", "traffic", "mug"))

    def names(self) -> dict[int, str]:
        return {group["id"]: group["name"] for group in self.server.get(self.path + "/groups")["groups"]}

    def group_of(self, image: str) -> int:
        return int(self.server.group_of(self.path, image))

    def images(self, *names: str) -> list[int]:
        return [number for number, name in self.server.names(self.path).items() if name.startswith(names)]

    def decide(self, **decision: Any) -> Any:
        answer = self.server.decide(self.path, **decision)
        self.assertEqual(answer.status, 200, answer.body)
        return answer.json["group"]

    def turn(self, direction: str) -> None:
        answer = self.server.send_json("POST", f"{self.path}/{direction}", etag=self.server.etag(self.path))
        self.assertEqual(answer.status, 200, answer.body)


class QuickNames(Case):
    def setUp(self) -> None:
        super().setUp()
        self.start()
        self.server.wait()
        self.first = self.names()
        self.clocks, self.lights = self.group_of("clock-1"), self.group_of("traffic-light-1")

    def test_suggestions_differ_from_the_name(self) -> None:
        group = self.group_of("mug-1.jpg")
        path = f"{self.path}/groups/{group}/suggestions"
        offered = self.server.get(path)["suggestions"]
        self.assertNotIn(self.first[group], offered)
        self.decide(kind="name", group=group, text=offered[0].upper())
        self.assertNotIn(offered[0], self.server.get(path)["suggestions"])
        self.assertRegex(self.server.get(path)["suggestions"][0], "mug|cup")
        self.assertEqual(self.server.request("GET", f"{self.path}/groups/99/suggestions").status, 404)

    @support.no_new_threads
    def test_ungrouped_images_are_described_unless_hidden(self) -> None:
        self.assertEqual(self.server.get(self.path + "/ungrouped"), {"images": []})
        self.decide(kind="gather", into="none", images=self.images("clock-1", "mug-1"))
        self.decide(kind="hide", images=self.images("mug-1"))
        [image] = self.server.get(self.path + "/ungrouped")["images"]
        self.assertEqual([image["id"]], self.images("clock-1"))
        self.assertIn("clock", image["description"])
        table = subprocess.check_output([support.PROGRAM, "collections", "show", "Things", "--collections", self.store], text=True)
        self.assertRegex(table, rf"\nOther photos\n +1  {image['description']} +clock-1.jpg\n15 images")

    @support.no_new_threads
    def test_an_unusable_vocabulary_is_refused(self) -> None:
        file = self.folder / "names.txt"
        for names, reason in ((["mug", "MUG"] * 15000, "needs SigLIP"), (["mug", "x" * 64], "63 bytes"),
                              ([f"kind {n}x" for n in range(20001)], "limit is 20000")):
            file.write_text("\n".join(names))
            body, kind = support.form_of_parts([support.part(b'name="vocabulary"; filename="a.txt"', file.read_bytes())])
            for status, answer in ((400, self.server.send_json("POST", self.path + "/groupings", {"settings": {"vocabulary": names}})),
                                   (422, self.server.request("POST", "/v1/cluster", body, {"Content-Type": kind}))):
                self.assertEqual(answer.status, status, answer.body)
                self.assertIn(reason, answer.json["detail"])
            done = subprocess.run([support.PROGRAM, "cluster", SAMPLES, "--vocabulary", file], capture_output=True, text=True, check=False)
            self.assertIn(reason, done.stderr)
        answer = self.server.send_json("POST", self.path + "/groupings", {"settings": {"vocabulary": str(file)}})
        self.assertIn("not a list", answer.json["detail"])

    def test_merge_split_undo_and_redo(self) -> None:
        self.assertIn("clock", self.first[self.clocks])
        self.decide(kind="gather", group=self.clocks, groups=[self.lights])
        merged = self.names()
        self.assertNotIn(merged[self.clocks], ["", *self.first.values()])
        new = self.decide(kind="gather", into="new", images=self.images("traffic"))
        self.assertIn("traffic light", self.names()[new])
        self.assertIn("clock", self.names()[self.clocks])
        for direction, names in (("undo", merged), ("undo", self.first), ("redo", merged), ("undo", self.first)):
            self.turn(direction)
            self.assertEqual(self.names(), names)

    @support.no_new_threads
    def test_a_small_change_keeps_the_name_and_several_do_not(self) -> None:
        self.decide(kind="gather", group=self.clocks, images=self.images("mug-1"))
        self.assertEqual(self.names(), self.first)
        for image in ("mug-2", "mug-3", "mug-4", "mug-5"):
            self.decide(kind="gather", group=self.clocks, images=self.images(image))
        self.assertNotEqual(self.names()[self.clocks], self.first[self.clocks])

    @support.no_new_threads
    def test_a_later_grouping_keeps_its_names_when_another_groups_edit_is_undone(self) -> None:
        new = self.decide(kind="gather", into="new", images=self.images("mug-1", "mug-2"))
        self.decide(kind="gather", group=self.clocks, images=self.images("traffic-light-1"))
        later = self.server.send_json("POST", self.path + "/groupings", {"settings": {"granularity": "-0.1"}}, "*").json["id"]
        self.server.wait()
        self.turn("undo")
        self.assertIn("mug", self.server.get(f"{self.path}/groups/{new}?grouping={later}")["name"] or "")

    @support.no_new_threads
    def test_an_edit_examines_only_the_groups_that_it_touches(self) -> None:
        mugs = self.group_of("mug-1")
        with contextlib.closing(sqlite3.connect(self.store / "collections.db", timeout=PATIENCE_S)) as store, store:
            store.execute("DELETE FROM group_texts WHERE group_id = ?", (mugs,))
        self.decide(kind="gather", group=self.clocks, groups=[self.lights])
        self.assertNotEqual(self.names()[self.clocks], self.first[self.clocks])
        self.turn("undo")
        self.assertFalse(self.names()[mugs])
        self.server.send_json("POST", self.path + "/update", {})
        self.server.wait()
        self.assertEqual(self.names(), self.first)

    @support.no_new_threads
    def test_the_users_name_stays(self) -> None:
        self.decide(kind="name", group=self.clocks, text="Time")
        self.decide(kind="gather", group=self.clocks, groups=[self.lights])
        self.assertEqual(self.names()[self.clocks], "Time")

    @support.no_new_threads
    def test_two_parts_of_one_kind_differ(self) -> None:
        self.decide(kind="gather", into="new", images=self.images("clock-1"))
        names = list(self.names().values())
        self.assertEqual(len(set(names) - {""}), len(self.first) + 1, names)
        self.turn("undo")
        self.assertEqual(self.names(), self.first)

    @support.no_new_threads
    def test_a_merged_group_keeps_its_name_when_the_collection_changes(self) -> None:
        self.decide(kind="gather", group=self.clocks, groups=[self.lights])
        merged = self.names()[self.clocks]
        self.server.send(self.path, samples("mushroom"))
        self.server.wait()
        self.assertIn("mushroom", self.names()[self.group_of("mushroom-1")])
        self.assertEqual(self.names()[self.clocks], merged)
        regrouped = self.server.send_json("PATCH", self.path + "/groupings/1", {"settings": {"granularity": "0.01"}},
                                          self.server.etag(self.path))
        self.assertLess(regrouped.status, 300, regrouped.body)
        self.server.wait()
        self.assertEqual(self.names()[self.group_of("clock-1")], merged)


class LaterNames(Case):
    def test_groups_come_first_and_edits_are_kept(self) -> None:
        slow = SlowDescriber(self)
        self.start(*slow.flags, describer="openai")
        self.assertTrue(slow.is_asked.wait(PATIENCE_S))
        clocks, lights, mugs = map(self.group_of, ("clock-1", "traffic-light-1", "mug-1"))
        self.assertIn("clock", self.names()[clocks])
        self.decide(kind="name", group=mugs, text="Kitchen")
        etag = self.server.etag(self.path)
        events = Stream(self, self.server, self.path)

        slow.answers.set()
        while events.next()[0] != "changed" or not self.names()[clocks].startswith(slow.PREFIX):
            pass
        self.server.wait()
        refined = self.names()
        self.assertEqual(refined[mugs], "Kitchen")

        slow.answers.clear()
        self.assertNotEqual(self.server.etag(self.path), etag)
        self.decide(etag=etag, kind="gather", group=clocks, groups=[lights])  # new names are no conflict
        self.assertEqual(self.server.decide(self.path, etag, kind="pin", group=clocks).status, 412)
        self.assertNotIn(slow.PREFIX, self.names()[clocks])
        slow.answers.set()
        self.server.wait()
        self.assertTrue(self.names()[clocks].startswith(slow.PREFIX))
        self.assertNotIn(self.names()[clocks], refined.values())

        n_requests = len(slow.server.requests)
        self.turn("undo")
        self.assertEqual(self.names(), refined)
        self.server.wait()
        self.assertEqual(len(slow.server.requests), n_requests)

    def test_hidden_images_are_never_sent(self) -> None:
        slow = SlowDescriber(self)
        slow.answers.set()
        self.start(*slow.flags)
        self.server.wait()
        self.decide(kind="hide", images=self.images("mug"))
        self.decide(kind="hide", group=self.group_of("clock-1"))
        made = self.server.send_json("POST", f"{self.path}/groupings",
                                     {"settings": {"describer": "openai", "clusters": "3"}}, "*")
        self.assertLess(made.status, 300, made.body)
        self.server.wait()
        (request,) = slow.server.requests
        self.assertIn(b"has 2 strips", request)  # the traffic lights, and the control number

    @support.no_new_threads
    def test_final_names_outlast_rivals_and_exports(self) -> None:
        slow = SlowDescriber(self)
        slow.answers.set()
        self.start(*slow.flags, describer="openai")
        self.server.wait()
        names, n_requests = self.names(), len(slow.server.requests)
        shown = subprocess.run([support.PROGRAM, "collections", "show", "Things", "-f", "json", "--no-cache",
                                "--collections", self.store, *slow.flags], capture_output=True, check=True, timeout=PATIENCE_S)
        self.assertEqual({cluster["group_id"]: cluster["description"] for cluster in json.loads(shown.stdout)["clusters"]}, names)
        self.assertEqual(len(slow.server.requests), n_requests)

        clocks = self.group_of("clock-1")
        with contextlib.closing(sqlite3.connect(self.store / "collections.db", timeout=PATIENCE_S)) as store, store:
            store.execute("UPDATE group_texts SET text = ? WHERE group_id = ?", ("mugs", clocks))
        self.decide(kind="gather", into="new", images=self.images("mug"))
        self.assertEqual(self.names()[clocks], "mugs")


class CommandLine(CollectionTest):
    def run_collections(self, *arguments: str | pathlib.Path) -> str:
        return subprocess.run([support.PROGRAM, "collections", *arguments, "--collections", self.store],
                              capture_output=True, text=True, check=True, timeout=PATIENCE_S).stdout

    def test_a_split_is_named_at_once(self) -> None:
        self.write(samples("clock", "traffic"))
        self.run_collections("add", self.photos, "--strategy", "kmeans", "--clusters", "1")
        printed = self.run_collections("split", "photos", *(name for name, _ in samples("clock")))
        self.assertRegex(printed, r" 5  [a-z ]*clocks ")
        self.assertRegex(printed, r" 5  [a-z ]*traffic lights ")
        shown = json.loads(self.run_collections("show", "photos", "-f", "json"))
        self.assertTrue(all(cluster["description"] for cluster in shown["clusters"]))


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Answers count wherever the classes are used, and nothing else counts as an answer."""
import contextlib
import json
import shutil
import sqlite3
import subprocess

import server as support
from api import png
from collection_server import CollectionTest

KINDS = ("clock", "mug", "mushroom")
OTHER = "Other photos"


def shots(kind):
    return [f"{kind}-{n}.jpg" for n in range(1, 6)]


class Answers(CollectionTest):
    model_flags = ()

    def setUp(self):
        super().setUp()
        for name in (name for kind in KINDS for name in shots(kind)):
            shutil.copy(f"{support.SAMPLES}/{name}", self.photos)
        self.command("add", self.photos)

    def sql(self, statement):
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as store, store:
            store.execute(statement)

    def review(self):
        return json.loads(self.command("review", "photos", "-f", "json"))

    def like(self, examples, names):
        result = json.loads(subprocess.check_output([support.PROGRAM, "cluster", *names, "--like", examples, "-f", "json",
                                                     "--collections", self.store], cwd=self.photos))
        return [result["clusters"][image["cluster"]]["description"] for image in result["images"]]

    def outliers(self, *flags):
        return json.loads(self.command("outliers", "photos", "-n", "100", "-f", "json", *flags))["images"]

    def test_none_of_these_teaches_the_classifier_and_outlasts_a_second_set_up(self):
        self.command("regroup", "photos", "--classes-from", "auto")
        self.command("answer", "photos", "mushrooms", "mushroom-1.jpg")
        self.command("answer", "photos", "", *shots("mushroom")[1:])
        self.assertIn("keep their answers", self.run_command("regroup", "photos", "--classes-from", "auto").stderr)
        self.assertEqual(self.review()["confirmed"], 5)
        saved = self.folder / "classes.json"
        saved.write_text(self.command("classifier", "photos", "--grouping", "classes"), encoding="utf-8-sig")
        for examples in "photos", saved:
            self.assertEqual(self.like(examples, ["clock-1.jpg", *shots("mushroom")]), ["clocks", "mushrooms", *[OTHER] * 4])
        saved.write_text(saved.read_text(encoding="utf-8-sig").replace('"format": 1', '"format": 2'))
        refused = subprocess.run([support.PROGRAM, "cluster", self.photos, "--like", saved], capture_output=True, text=True, check=False)
        self.assertRegex(refused.stderr, "classes.json: This file was written by a newer version")

    def test_new_classes_keep_the_confirmed_images_whatever_they_start_from(self):
        for kind in KINDS:
            (self.photos / kind).mkdir()
            for name in shots(kind):
                (self.photos / name).rename(self.photos / kind / name)
        self.command("update", "photos")
        self.command("regroup", "photos", "--classes-from", "auto")
        self.command("answer", "photos", "mine", "mug/mug-1.jpg")
        self.command("answer", "photos", "", "mug/mug-2.jpg")
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]

            def add(**settings):
                grouping = server.send_json("POST", path + "/groupings", {"settings": settings}, "*").json["id"]
                server.wait()
                return grouping

            def labels(grouping):
                rows = server.get(f"{path}/dataset?grouping={grouping}")["images"]
                return {row["path"].split("/")[1]: row["label"] or None for row in rows}

            # Each start, and what it calls the clocks and the mushrooms.
            for draft, clocks, mushrooms in (("labels", "clock", "mushroom"), (1, "clocks", "mushrooms"),
                                             (add(into="Clocks, fungi"), "Clocks", "fungi")):
                grouping = add(classes_from=2, draft=draft)
                found = labels(grouping)
                self.assertEqual([found[name] for name in ("mug-1.jpg", "mug-2.jpg", "clock-3.jpg", "mushroom-3.jpg")],
                                 ["mine", None, clocks, mushrooms], draft)
                self.assertEqual(server.get(f"{path}/review?grouping={grouping}")["confirmed"], 2)
            # The name "mushrooms" alone would draw no clock, but a class that lives on keeps its images.
            server.decide(path, "*", kind="name", grouping=2, text="candles",
                          group=next(one["id"] for one in server.get(path + "/review?grouping=2")["classes"] if one["name"] == "clocks"))
            self.assertEqual(labels(add(classes_from=2, draft=add(into="candles, mushrooms")))["clock-3.jpg"], "candles")
            for settings, status in ({"draft": 1}, 400), ({"classes_from": 1, "draft": "x"}, 400), ({"classes_from": 1, "draft": 99}, 404):
                self.assertEqual(server.send_json("POST", path + "/groupings", {"settings": settings}, "*").status, status)
            self.assertEqual(server.request("GET", path + "/dataset?grouping=99").status, 404)
            server.send_json("PATCH", path, {"chosen_grouping": 4}, "*")
        self.assertIn("add --grouping 4", self.run_command("export", "photos").stderr)
        self.assertRegex(self.command("changes", "photos", "--grouping", "4"), r"mug-1\.jpg.* mine")
        self.assertRegex(self.command("groupings", "photos"), r"(?m)^ +4 +\d+ +classes$")

    def test_new_class_folders_become_new_classes(self):
        def file(kind, folder, names):
            (self.photos / folder).mkdir(exist_ok=True)
            for name in names:
                (self.photos / name).unlink(missing_ok=True)
                shutil.copy(f"{support.SAMPLES}/{name}", self.photos / folder)
            return {f"{folder}/{name}": kind for name in names}

        expected = file("clocks", "clock", shots("clock")) | file("mug", "mug", shots("mug"))
        expected |= file("mushroom", "mushroom", shots("mushroom"))
        (self.photos / "clock/clock-5.jpg").unlink()
        self.command("update", "photos")
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.send_json("POST", path + "/groupings", {"settings": {"classes_from": 1, "draft": "labels"}}, "*")
            server.wait()
            ids = {one["name"]: one["id"] for one in server.get(path + "/review?grouping=2")["classes"]}
            server.decide(path, "*", kind="name", grouping=2, group=ids["clock"], text="clocks")
            server.decide(path, "*", kind="gather", grouping=2, group=ids["mug"],
                          images=[number for number, name in server.names(path).items() if name.endswith("mug-1.jpg")])
            expected |= file("clocks", "clock", ["clock-5.jpg"]) | file("candle", "candle", shots("candle"))
            expected |= file("balloon", "balloon", shots("balloon")[:1])
            server.send_json("POST", path + "/update", {})
            server.wait()
            self.assertEqual({row["path"]: row["label"] for row in server.get(path + "/dataset?grouping=2")["images"]}, expected)

    def test_a_blank_image_that_was_answered_is_not_listed_again(self):
        (self.photos / "blank.png").write_bytes(png(256, 256, (255, 255, 255)))
        self.command("update", "photos")
        self.command("regroup", "photos", "--classes-from", "auto")
        self.assertIn("blank.png", json.dumps(self.outliers("--grouping", "2")))
        self.command("answer", "photos", "clocks", "blank.png")
        self.assertNotIn("blank.png", json.dumps(self.outliers("--grouping", "2")))

    def test_the_chosen_grouping_is_stored_and_changes_no_default(self):
        self.command("regroup", "photos", "--classes-from", "auto")
        with self.serve() as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            etag, groups = server.etag(path), server.get(path + "/groups")["groups"]
            self.assertIsNone(server.get(path)["chosen_grouping"])
            self.assertEqual(server.send_json("PATCH", path, {"chosen_grouping": 9}, "*").status, 404)
            self.assertEqual(server.send_json("PATCH", path, {"chosen_grouping": 2}, "*").json["chosen_grouping"], 2)
            self.assertEqual(server.get(path + "/groups")["groups"], groups)
            edit = server.decide(path, etag, kind="favourite", images=[1], on=True)
            self.assertLess(edit.status, 300, "a choice conflicts with no edit")
        with self.serve() as server:
            self.assertEqual(server.get(path)["chosen_grouping"], 2)
            server.request("DELETE", path + "/groupings/2", None, {"If-Match": "*"})
            self.assertIsNone(server.get(path)["chosen_grouping"])

    def test_one_rule_for_names(self):
        self.command("regroup", "photos", "--classes-from", "auto")
        self.command("answer", "photos", "clocks\r", "clock-1.jpg")
        self.command("answer", "photos", "tea\tcups\r", *shots("mug"))
        self.assertIn("1 to 255 bytes", self.run_command("answer", "photos", "ก" * 90, "mug-1.jpg").stderr)
        self.assertEqual({one["name"] for one in self.review()["classes"] if one["size"]}, {"clocks", "tea cups", "mushrooms"})
        self.sql(f"UPDATE groups SET name = iif(name IS NULL, 'clocks' || char(13), '{'ก' * 90}') WHERE grouping = 2")  # as 0.6.0 let them be
        with self.serve("--no-jobs") as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            review = server.get(path + "/review")
            self.assertEqual(review["grouping"], 2)
            for refused in {"kind": "gather", "into": "new", "images": [1]}, {"kind": "name", "group": review["classes"][0]["id"]}:
                self.assertEqual(server.decide(path, grouping=2, text="ก" * 90, **refused).status, 400)
            result = server.send(path, [(name, (self.photos / name).read_bytes()) for name in ("clock-1.jpg", "mug-1.jpg")], "/classify").json
            self.assertEqual({cluster["description"] for cluster in result["clusters"]}, {"clocks", "ก" * 85})

    def test_a_merge_of_an_old_version_confirms_nothing(self):
        with self.serve("--library-interval", "86400") as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.wait()
            numbers = {name: number for number, name in server.names(path).items()}
            clocks = server.group_of(path, "clock-1")
            server.decide(path, "*", kind="gather", group=clocks, images=[numbers[name] for name in shots("mushroom")[:2]])
            server.decide(path, "*", kind="gather", group=clocks, groups=[server.group_of(path, "mug-1")])
        self.sql("UPDATE decisions SET group_ids = x''")  # as if its images had been moved one by one
        self.command("regroup", "photos", "--classes-from", "auto", "--name", "made by 0.6.0")
        self.assertEqual(self.review()["confirmed"], 7)
        self.sql("UPDATE decisions SET tells_merges = 0")
        self.assertEqual(self.review()["confirmed"], 2)
        self.command("regroup", "photos", "--classes-from", "auto")
        self.assertEqual(self.review()["confirmed"], 2)
        self.assertEqual({row["path"] for row in self.outliers()}, {*shots("clock"), *shots("mug"), *shots("mushroom")[2:]})

    def test_a_threshold_applies_to_the_score_of_an_outlier_and_not_its_atypicality(self):
        shown = {image["id"]: image["outlier_score"] for image in json.loads(self.command("show", "photos", "-f", "json"))["images"]}
        every = self.outliers()
        for row in every:
            self.assertAlmostEqual(row["atypicality"], shown[row["path"]], places=4)
        reaching = [row for row in every if row["outlier_score"] >= 0.05]
        self.assertTrue(any(row["outlier_score"] < 0.05 <= row["atypicality"] for row in every), every)
        self.assertEqual(self.outliers("--threshold", "0.05"), reaching)

    def test_being_atypical_makes_an_outlier_only_in_groups_that_people_made(self):
        for path in self.photos.iterdir():
            if not path.name.startswith("mug"):
                path.unlink()
        shutil.copy(f"{support.SAMPLES}/balloon-1.jpg", self.photos)
        self.command("update", "photos")
        self.command("regroup", "photos", "--strategy", "kmeans", "--clusters", "1")
        (self.folder / "labels.csv").write_text("path,label\n" + "".join(f"{path.name},mugs\n" for path in self.photos.iterdir()))
        self.command("import", "photos", self.folder / "labels.csv", "--name", "given")
        found, given = ({row["path"]: row for row in self.outliers("--grouping", grouping)} for grouping in ("1", "given"))
        self.assertGreater(found["balloon-1.jpg"]["atypicality"], 0.5)
        self.assertEqual(found["balloon-1.jpg"]["outlier_score"], 0)
        self.assertEqual([path for path, row in given.items() if row["outlier_score"] >= 0.3], ["balloon-1.jpg"])


if __name__ == "__main__":
    support.main()

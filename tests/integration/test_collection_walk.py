# SPDX-License-Identifier: Apache-2.0
"""A seeded random walk through what people do with a collection. After each step all views of it agree.

ICA_TEST_WALKS=30 takes so many walks, each with another seed.
"""
import hashlib
import json
import os
import random

import server as support
from collection_server import HUES, CollectionTest, photo

WALKS = int(os.environ.get("ICA_TEST_WALKS", "30" if support.LONG else "1"))
ROUNDS = 3 if WALKS > 1 else 2  # each has every kind of step once, and then an export
SETTINGS = ({"strategy": "kmeans", "clusters": 3}, {"strategy": "auto"}, {"strategy": "agglomerative"},
            {"strategy": "hdbscan", "noise": "assign"}, {"strategy": "hdbscan", "noise": "group"},
            {"strategy": "kmeans", "clusters": 4, "describer": "concepts", "themes": "on"})


class User:
    """Changes a folder and its collection at random."""

    def __init__(self, server, folder, seed):
        self.server, self.folder, self.random = server, folder, random.Random(seed)
        for hue in HUES:
            (folder / hue).mkdir(parents=True)
        self.write_photos(9)
        self.collection = server.create(folder.name, folder=str(folder), settings=self.random.choice(SETTINGS))
        server.wait()

    def steps(self):
        steps = [self.add, self.delete, self.move, self.damage, self.overwrite, self.regroup, self.gather,
                 self.merge, self.take_out, self.hide, self.mark, self.judge, self.undo, self.edit_themes]
        return self.random.sample(steps, len(steps))

    def get(self, path):
        return self.server.get(self.collection + path)

    def change(self, path, body=None, method="POST"):
        answer = self.server.send_json(method, self.collection + path, body, "*")
        assert answer.status in (200, 202), (body, answer.body)
        assert {job["state"] for job in self.server.wait(self.collection)} == {"done"}

    def new_path(self):
        return self.folder / self.random.choice(HUES) / f"{self.random.getrandbits(32)}.png"

    def any_photo(self):
        return photo(self.random.choice(HUES), self.random.randrange(8))  # so few that some are copies

    def any_file(self):
        return self.random.choice(sorted(self.folder.glob("*/*")))

    def any_images(self, count):
        return self.random.sample(sorted(self.server.names(self.collection)), count)

    def any_group(self):
        if not self.get("/groups?hidden=true")["groups"]:
            self.decide("gather", into="new", images=self.any_images(2))
        return self.random.choice(self.get("/groups?hidden=true")["groups"])["id"]

    def write_photos(self, count):
        for _ in range(count):
            self.new_path().write_bytes(self.any_photo())

    def decide(self, kind, **members):
        self.change("/decisions", {"kind": kind, **members})

    def add(self):
        self.write_photos(4)
        self.change("/update")

    def delete(self):
        self.any_file().unlink()
        self.change("/update")

    def move(self):
        self.any_file().rename(self.new_path())
        self.change("/update")

    def damage(self):
        self.any_file().write_bytes(self.any_photo()[:20])
        self.change("/update")

    def overwrite(self):
        self.any_file().write_bytes(self.any_photo())
        self.change("/update")

    def regroup(self):
        self.change("/groupings/1", {"settings": self.random.choice(SETTINGS)}, "PATCH")

    def gather(self):
        self.decide("gather", group=self.any_group(), images=self.any_images(2))

    def merge(self):
        self.decide("gather", group=self.any_group(), groups=[self.any_group()])

    def take_out(self):
        for place in ("new", "none"):
            self.decide("gather", into=place, images=self.any_images(self.random.randint(1, 3)))

    def hide(self):
        self.decide("hide", group=self.any_group())

    def mark(self):
        self.decide(self.random.choice(("name", "describe", "pin", "cover", "fits")), group=self.any_group(),
                    images=self.any_images(1), text="Ours")

    def edit_themes(self):
        if not self.get("/themes")["themes"]:
            self.change("/groupings/1", {"settings": SETTINGS[-1]}, "PATCH")
        names = [theme["description"] for theme in self.get("/themes")["themes"]]
        if names:
            self.decide("theme", theme=self.random.choice(names), text=self.random.choice([*names, "Ours"]))
            self.decide("theme", group=self.any_group(), text=self.random.choice([*names, "Theirs"]))

    def judge(self):
        self.decide(self.random.choice(("keep", "distinct", "label")), images=self.any_images(3), text="wrong")

    def undo(self):
        before = self.get("/groups?hidden=true&members=100")["groups"]
        self.decide("gather", into="new", images=self.any_images(3))
        for path in ("/undo", "/redo", "/undo"):
            self.change(path)
        assert self.get("/groups?hidden=true&members=100")["groups"] == before


class View:
    """A collection's state, as the server lists it."""

    def __init__(self, user):
        self.images = {image["id"]: image for image in user.get("/images?limit=1000&hidden=true")["images"]}
        self.groups = user.get("/groups?hidden=true&members=100")["groups"]
        self.readable = {number for number, image in self.images.items() if not image["problem"]}
        self.visible = {number for number, image in self.images.items() if not image["hidden"]}
        self.shown = self.readable & self.visible

    def names(self, numbers):
        return sorted(self.images[number]["name"] for number in self.shown.intersection(numbers))


class CollectionWalk(CollectionTest):
    maxDiff = None

    def assert_lists(self, user, view):
        self.assertCountEqual([user.folder / image["name"] for image in view.images.values()],
                              user.folder.glob("*/*"))
        for image in map(view.images.get, view.readable):
            self.assertEqual(image["sha256"], hashlib.sha256((user.folder / image["name"]).read_bytes()).hexdigest())
        self.assertCountEqual([(number, group["id"]) for group in view.groups for number in group["members"]],
                              [(number, image["group"]) for number, image in view.images.items()
                               if image["group"] is not None])
        for group in view.groups:
            self.assertIn(group["cover"], group["members"])
            self.assertFalse(group["hidden"] and view.visible & set(group["members"]))
        self.assertLessEqual(len({group["theme"] is None for group in view.groups}), 1)
        self.assertEqual({group: theme["description"] for theme in user.get("/themes")["themes"] for group in theme["groups"]},
                         {group["id"]: group["theme"] for group in view.groups if group["theme"] and view.visible & set(group["members"])})
        self.assertCountEqual([image["id"] for image in user.get("/images?theme=Theirs&limit=1000&hidden=true")["images"]],
                              [number for group in view.groups if group["theme"] == "Theirs" for number in group["members"]])

    def assert_insights(self, user, view):
        for copies in user.get("/duplicates")["sets"]:
            self.assertGreater(len(copies["images"]), 1)
            self.assertLessEqual(set(copies["images"]), view.shown)
            self.assertIn(copies["best"], copies["images"])
        listed = {image["id"] for image in user.get("/outliers?threshold=0&limit=100")["images"]}
        done = [one for one in user.get("/decisions")["decisions"] if not one["undone"]]
        moved = {number for one in done if one["kind"] == "gather" for number in one["images"]}
        kept = {number for one in done if one["kind"] == "fits" for number in view.shown & set(one["images"])
                if view.images[number]["group"] == one["group"]}
        self.assertLessEqual(listed, set(view.shown) - kept)
        self.assertLessEqual({number for number in view.shown if view.images[number]["group"] is not None} - moved - kept, listed)
        found = user.get(f"/search?images={min(view.readable)}&limit=100")["images"]
        self.assertCountEqual([image["id"] for image in found], view.shown)
        placed = {place[0] for place in user.get("/map")["places"]}  # a damaged file keeps its place
        self.assertTrue(view.shown <= placed <= view.visible, placed)
        self.assertLessEqual({doubt["image"] for doubt in user.get("/labels")["doubts"]}, view.readable)
        self.assertEqual(user.get("/comparison")["moved"], [])

    def assert_export(self, user, view):
        if not view.shown:
            self.assertIn("hidden", self.run_command("show", user.folder, "--format", "json").stderr)
            return
        result = json.loads(self.command("show", user.folder, "--format", "json"))
        groups = [(view.names(group["members"]), group["name"]) for group in view.groups]
        written = {tuple(sorted(cluster["image_ids"])): cluster["description"]
                   for cluster in result["clusters"] if not cluster["unclustered"]}
        self.assertCountEqual(written, [tuple(names) for names, _ in groups if names])
        for names, name in groups:
            if names and name:
                self.assertEqual(written[tuple(names)], name)
        self.assertEqual({image["id"]: image["sha256"] for image in result["images"]},
                         {view.images[number]["name"]: view.images[number]["sha256"] for number in view.shown})

    def walk(self, user):
        for _ in range(ROUNDS):
            for step in user.steps():
                step()
                view = View(user)
                self.assert_lists(user, view)
                self.assert_insights(user, view)
            self.assert_export(user, view)

    def test_views_agree(self):
        for seed in range(WALKS):
            with self.subTest(seed=seed), self.serve("--library-interval", "1000000") as server:
                self.walk(User(server, self.photos / f"walk-{seed}", seed))


if __name__ == "__main__":
    support.main()

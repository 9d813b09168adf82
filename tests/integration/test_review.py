# SPDX-License-Identifier: Apache-2.0
"""Groups that become classes, learn from answers, and ask questions."""
import server as support
from collection_server import CollectionTest, Keeper


def shots(kind, count=5):
    return {f"{kind}-{n + 1}.jpg" for n in range(count)}


class Review(CollectionTest):
    def begin(self, **groups):
        """Make classes from a grouping with these groups."""
        self.server = Keeper("--collections", str(self.store))
        self.addCleanup(self.server.__exit__)
        self.path = self.server.create("Shop")
        self.send(set().union(*groups.values()))
        listed = [{"name": name, "images": self.numbers(files)} for name, files in groups.items()]
        self.add(classes_from=self.post("groupings", name="Draft", groups=listed)["id"])
        self.assertEqual(self.classes(), groups)

    def add(self, **settings):
        self.grouping = self.post("groupings", settings=settings)["id"]
        self.assertEqual({job["state"] for job in self.server.wait()}, {"done"})

    def send(self, files):
        self.server.send(self.path, [one for one in support.samples() if one[0] in files])
        self.server.wait()
        self.names = self.server.names(self.path)

    def numbers(self, files):
        return [number for number, name in self.names.items() if name in files]

    def files(self, numbers):
        return {self.names[number] for number in numbers}

    def post(self, path, status=None, **body):
        self.server.wait()
        answer = self.server.send_json("POST", f"{self.path}/{path}", body or None, "*")
        self.assertIn(answer.status, [status] if status else [200, 202], answer.body)
        return answer.json

    def decide(self, kind, files=(), **body):
        """Returns the files that followed."""
        reply = self.post("decisions", kind=kind, grouping=self.grouping, images=self.numbers(files), **body)
        return self.files(one["image"] for one in reply.get("followers", []))

    def review(self, query="", path="review"):
        return self.server.get(f"{self.path}/{path}?grouping={self.grouping}{query}")

    def id(self, name):
        return next(one["id"] for one in self.review()["classes"] if one["name"] == name)

    def classes(self):
        return {group["name"]: self.files(group["members"]) for group in self.review("&members=100", "groups")["groups"]}

    def asked(self, query=""):
        return self.files(question["image"] for question in self.review(query)["questions"])

    def test_doubted_images_come_first_and_set_aside_ones_are_not_asked(self):
        self.begin(clocks=shots("clock"), mugs=shots("mug"))
        last = self.files([self.review()["questions"][-1]["image"]])
        self.decide("doubt", last)
        first, second = self.review("&limit=2")["questions"]
        self.assertEqual((self.files([first["image"]]), first["doubted"], second["doubted"]), (last, True, False))
        self.assertEqual(self.asked(f"&group={self.id('clocks')}") | self.asked(f"&group={self.id('mugs')}"),
                         (shots("clock") | shots("mug")) - last)
        self.decide("gather", last, group=self.id("mugs"))
        aside = self.files([self.review()["questions"][0]["image"]])
        self.decide("cull", aside)
        self.assertEqual(self.asked(), (shots("clock") | shots("mug")) - last - aside)

    def test_similar_images_follow_an_answer_unless_confirmed_or_hidden(self):
        self.begin(mixed=shots("clock") | shots("balloon") | shots("mushroom"), mugs=shots("mug"))
        before = self.classes()
        self.assertEqual(self.decide("gather", shots("balloon", 2), into="new", text="SKU 4711"), shots("balloon") - shots("balloon", 2))
        self.assertEqual(self.classes()["SKU 4711"], shots("balloon"))
        self.post("undo")
        self.assertEqual((self.classes(), len(self.review()["classes"])), (before, 2))

        self.decide("gather", {"balloon-5.jpg"}, group=self.id("mixed"))
        self.decide("hide", {"balloon-4.jpg"})
        self.assertEqual(self.decide("gather", shots("balloon", 3), into="new", text="no entry"), set())
        self.assertEqual(self.classes()["no entry"], shots("balloon", 3))
        self.assertEqual(self.asked(), shots("clock") | shots("mushroom") | shots("mug"))
        self.assertEqual([self.review()[field] for field in ("images", "confirmed", "errors_left")], [19, 4, None])

        self.add(classes_from=self.grouping)  # the corrections come along
        self.assertEqual(self.review()["confirmed"], 4)

    def test_a_draft_that_answers_agree_with_is_kept(self):
        """Without the draft, these images would follow the confirmed ones that look like them."""
        self.begin(sold=shots("clock") | shots("mug", 3), new=shots("balloon") | shots("mug") - shots("mug", 3))
        for name, file in (("sold", "clock-1.jpg"), ("new", "balloon-1.jpg"), ("sold", "mug-1.jpg")):
            self.assertEqual(self.decide("gather", {file}, group=self.id(name)), set())

    def test_no_image_returns_to_a_hidden_class(self):
        self.begin(mixed=shots("clock") | shots("balloon") | shots("mushroom"), mugs=shots("mug"))
        self.decide("gather", shots("balloon", 2), into="new", text="balloons")
        self.decide("hide", group=self.id("mixed"))
        self.decide("gather", shots("mug", 1), group=self.id("mugs"))
        self.assertEqual({one["name"]: one["size"] for one in self.review()["classes"]}, {"balloons": 5, "mugs": 5})

    def test_new_files_are_sorted_and_strangers_offered_as_a_class(self):
        self.begin(clocks=shots("clock", 4), mugs=shots("mug", 4))
        self.send({"clock-5.jpg", "mug-5.jpg"} | shots("balloon") | shots("mushroom"))
        self.assertEqual((self.classes(), self.review()["unsorted"]), ({"clocks": shots("clock"), "mugs": shots("mug")}, 10))
        self.assertCountEqual([self.files(part["images"]) for part in self.review(path="review/parts")["parts"]],
                              [shots("balloon"), shots("mushroom")])
        etag = self.server.etag(self.path)
        self.post("update")
        self.server.wait()
        self.assertEqual(self.server.etag(self.path), etag)
        self.decide("split", shots("balloon"), text="balloons")
        self.assertEqual((self.classes()["balloons"], self.review()["confirmed"]), (shots("balloon"), 0))

    def test_twins_are_merged_and_a_mixed_class_is_split(self):
        self.begin(mugs=shots("mug", 3), cups=shots("mug") - shots("mug", 3), mixed=shots("clock") | shots("balloon"))
        mugs, cups, mixed = map(self.id, ("mugs", "cups", "mixed"))
        self.assertEqual([question["group"] for question in self.review("&limit=3")["questions"]], [mixed, mugs, cups])
        self.assertEqual(self.review()["pairs"], [[mugs, cups]])
        self.decide("differ", group=cups, groups=[mugs])
        self.assertEqual(self.review()["pairs"], [])
        self.decide("gather", {"mug-5.jpg"}, group=cups)
        self.decide("gather", group=mugs, groups=[cups])
        self.assertEqual(self.asked(f"&group={mugs}"), shots("mug", 4))  # a merge confirms nothing
        self.decide("gather", {"mug-1.jpg"}, group=cups, status=404)

        self.decide("gather", {"clock-1.jpg"}, group=mixed)
        parts = [self.files(part["images"]) for part in self.review(f"&group={mixed}", "review/parts")["parts"]]
        self.assertEqual(parts, [shots("clock"), shots("balloon")])
        self.decide("split", parts[1], text="balloons")
        self.assertEqual(self.classes(), {"mugs": shots("mug"), "mixed": shots("clock"), "balloons": shots("balloon")})
        for name, files in self.classes().items():
            self.decide("gather", files, group=self.id(name))
        self.assertEqual((self.asked(), self.review()["errors_left"]), (set(), 0))

    def test_an_empty_category_takes_examples_and_an_update_catches_up(self):
        self.begin(all=shots("clock") | shots("balloon") | shots("mug") | shots("mushroom"))
        self.add(into="clocks, giraffes")
        self.assertNotIn("giraffes", self.classes())
        self.decide("gather", shots("balloon", 2), group=self.id("giraffes"), follow=False)
        self.assertEqual(self.classes()["giraffes"], shots("balloon", 2))
        self.post("update")
        self.server.wait()
        self.assertEqual(self.classes()["giraffes"], shots("balloon"))

    def test_one_image_bad_requests_and_starting_again(self):
        self.begin(mugs=shots("mug", 1))
        mugs, path = self.id("mugs"), f"{self.path}/groupings/{self.grouping}"
        self.assertEqual(self.review()["questions"][0]["likely"], [{"group": mugs, "chance": 1}])
        self.assertEqual(self.review(f"&group={mugs}", "review/parts"), {"parts": []})
        self.decide("split", shots("mug"), status=400)
        self.post("decisions", 400, kind="split", text="cups", images=[1])
        for source, status in ((99, 404), ("first", 400), (0, 400)):
            self.post("groupings", status, settings={"classes_from": source})
        self.post("groupings", 400, settings={"classes_from": 1, "clusters": 3})
        for query, status in (("1", 400), ("99", 404), (f"{self.grouping}&group=999", 404)):
            self.assertEqual(self.server.request("GET", f"{self.path}/review?grouping={query}").status, status)
        self.assertEqual(self.server.send_json("PATCH", path, {"settings": {"clusters": 2}}, "*").status, 400)

        self.decide("gather", shots("mug"), into="none")
        self.assertEqual(self.classes(), {})
        self.assertEqual(self.server.request("DELETE", path).status, 204)
        self.add(classes_from=2)
        self.assertEqual(self.classes(), {"mugs": shots("mug", 1)})


if __name__ == "__main__":
    support.main()

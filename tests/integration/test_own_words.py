# SPDX-License-Identifier: Apache-2.0
"""Saying what matters: `--by` with any words, the ways that a server suggests, and `--subject`."""
import itertools
import json
import shutil

import server as support
from collection_server import Keeper
from test_contact_sheets import SAMPLES, Case, cluster, content_of, flags, run, serving
from test_openai import WAYS, completion, stand_in

BY = ("--by", "kind of person in charge")  # it contains an aspect's name


def address(server):
    return flags(server)[2:]


def sizes(groups):
    return {group["description"]: len(group["image_ids"]) for group in groups}


class OwnWords(Case):
    def many(self, *kinds):
        """More images than one sheet holds."""
        photos = self.folder / "photos"
        photos.mkdir()
        paths = [path for kind in kinds for path in sorted(SAMPLES.glob(f"{kind}-*"))]
        for number, path in zip(range(60), itertools.cycle(paths)):
            shutil.copy(path, photos / f"{number}-{path.name}")
        return photos

    def sort(self, photos, server):
        return json.loads(run("cluster", photos, "-f", "json", *BY, *address(server)).stdout)

    def test_the_model_sorts_a_small_set_from_one_sheet(self):
        with serving(["zorbles", "Zorbles", "quinks"] * 10) as server:
            result = self.sort(SAMPLES, server)
        self.assertEqual(sizes(result["clusters"]), {"zorbles": 20, "quinks": 10})
        self.assertEqual((server.problems, len(server.requests)), ([], 1))
        self.assertIn(BY[1], content_of(server.requests[0])[0])

    def test_one_sheet_shows_a_rare_kind_and_suffices_if_the_names_sort_like_the_model(self):
        photos = self.many("mug")
        shutil.copy(SAMPLES / "clock-1.jpg", photos)
        with serving(["mugs"] * 5 + ["clocks"]) as server:
            self.assertEqual(sizes(self.sort(photos, server)["clusters"]), {"mugs": 60, "clocks": 1})
        self.assertEqual(len(server.requests), 1)
        self.assertIn("has 7 strips", content_of(server.requests[0])[0])  # no copies, and the control

    def test_the_model_assigns_small_groups_where_the_names_do_not_work(self):
        photos = self.many("mug", "clock")
        for names in ["zorbles", "quinks"], ["mugs", "clocks"]:  # unknown words, and known ones that disagree
            with self.subTest(names), serving(itertools.cycle(names)) as server:
                self.assertEqual(sizes(self.sort(photos, server)["clusters"]).keys(), set(names))
                self.assertIn("\n".join(names), content_of(server.requests[1])[0])

    def test_groups_that_the_model_does_not_assign_are_other_photos(self):
        with serving(itertools.islice(itertools.cycle(["zorbles", "quinks"]), 10)) as server:
            result = self.sort(self.many("mug", "clock"), server)
        self.assertEqual(sizes(result["clusters"])["Other photos"], 50)
        self.assertIn("gave no name", result["reason"])

    def test_all_steps_share_the_budget(self):
        with serving(itertools.cycle(["zorbles", "quinks"])) as server:
            done = run("cluster", self.many("mug", "clock"), "-f", "json", *BY, *address(server), "--openai-budget", "1")
        self.assertEqual(len(server.requests), 1)
        self.assertIn("The limit of 1 request", json.loads(done.stdout)["reason"])

    def test_errors_say_what_to_do(self):
        self.assertRegex(run("cluster", SAMPLES, *BY, check=False).stderr, r"(?s)--openai-url.*--into")
        with stand_in(reply=lambda _: (200, completion("Sorry."))) as server:
            self.assertIn("cannot be used", run("cluster", SAMPLES, *BY, "--into", "a", *address(server), check=False).stderr)
            self.assertEqual(server.requests, [])
            done = run("cluster", SAMPLES, *BY, *address(server), "--move-to", self.folder / "out", "--dry-run", check=False)
        self.assertIn("No categories were proposed. The captioning server", done.stderr)

    def test_a_collection_asks_once_and_sorts_later_images_itself(self):
        photos, store = shutil.copytree(SAMPLES, self.folder / "photos"), ("--collections", self.folder / "store")
        late = (photos / "mug-5.jpg").rename(self.folder / "mug-5.jpg")

        def groups():
            return json.loads(run("collections", "show", "photos", "-f", "json", *store).stdout)["clusters"]

        with serving(itertools.cycle(["zorbles", "quinks"])) as server:
            run("collections", "add", photos, *BY, *address(server), *store)
            before = {image: group["description"] for group in groups() for image in group["image_ids"]}
            late.rename(photos / late.name)
            run("collections", "update", "photos", *store)
        after = {image: group["description"] for group in groups() for image in group["image_ids"]}
        self.assertEqual(len(server.requests), 1)
        self.assertEqual(set(before.values()), {"zorbles", "quinks"})
        self.assertEqual({image: after[image] for image in before}, before)
        self.assertIn(late.name, after)


class Suggestions(Case):
    def test_a_result_has_them_and_the_table_lists_them(self):
        with stand_in() as server:
            self.assertEqual(json.loads(run("cluster", SAMPLES, "-f", "json", *flags(server)).stdout)["suggested_by"], WAYS)
            self.assertIn("--by:\n  kind of object\n  size\n", run("cluster", SAMPLES, *flags(server)).stdout)

    def test_they_count_towards_the_budget(self):
        with stand_in() as server:
            run("cluster", SAMPLES, *flags(server), "--openai-budget", "1")
        self.assertEqual((len(server.requests), server.asked_for_ways), (1, []))

    def test_a_model_that_cannot_name_the_groups_is_not_asked(self):
        with stand_in(reply=lambda _: (200, completion("mugs"))) as server:
            self.assertNotIn("suggested_by", json.loads(run("cluster", SAMPLES, "-f", "json", *flags(server)).stdout))
        self.assertEqual(server.asked_for_ways, [])

    def test_a_collection_asks_once_and_never_with_hidden_images(self):
        store = ("--collections", str(self.folder / "store"))
        with serving(itertools.cycle(["zorbles", "quinks"])) as captions, Keeper(*store, *address(captions)) as server:
            path = server.create("Things")
            server.send(path, support.samples())
            server.wait()
            mugs = [number for number, name in server.names(path).items() if name.startswith("mug")]
            self.assertEqual(server.decide(path, kind="hide", images=mugs).status, 200)
            self.assertEqual(server.get(path + "/suggested-by"), {"suggested_by": WAYS})
            self.assertEqual(run("collections", "suggest", "Things", *store).stdout.splitlines(), WAYS)
            self.assertEqual(run("collections", "suggest", "Things", "-f", "csv", *store).stdout.splitlines(), ["by", *WAYS])
            self.assertEqual(json.loads(run("collections", "suggest", "Things", "-f", "json", *store).stdout),
                             {"suggestions": [{"by": way} for way in WAYS]})
            server.send_json("POST", path + "/groupings", {"settings": {"by": WAYS[0]}}, "*")
            server.wait()
        (suggesting,), (sorting,) = captions.asked_for_ways, captions.requests
        for request in suggesting, sorting:
            self.assertIn(b"has 26 strips", request)  # 25 images, and the control number


class Subject(Case):
    def names(self, subject, *more):
        return [group["description"] for group in cluster("--subject", subject, *more)]

    def test_every_name_fits_it_without_a_server(self):
        names = self.names("plankton")
        self.assertEqual(len(set(names)), 6)
        for name in names:
            self.assertRegex(name, r"^(\w+ )?plankton\b")

    def test_kinds_of_a_known_subject_keep_their_names(self):
        names = self.names("kitchenware")
        self.assertEqual(sum("mugs" in name for name in names), 1)
        self.assertEqual(sum("kitchenware" in name for name in names), 5)

    def test_the_server_is_told(self):
        with stand_in() as server:
            self.names("spare parts", *flags(server))
        for request in server.requests + server.asked_for_ways:
            self.assertIn("all of them show: spare parts.", content_of(request)[0])


if __name__ == "__main__":
    support.main()

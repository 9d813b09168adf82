# SPDX-License-Identifier: Apache-2.0
"""`--describe-images`: in each report, with a captioning server, and for a collection."""
import csv
import io
import json
import unittest

from collection_server import Keeper
from test_contact_sheets import SAMPLES, Case, content_of, flags, run, serving, summary
from test_openai import completion, stand_in
from test_sidecars import exiftool, tags

PHOTOS = [SAMPLES / f"{kind}-{n}.jpg" for kind in ("clock", "mug") for n in (1, 2, 3)]
BROKEN = SAMPLES / "README.md"


def report(kind, *more):
    return run("cluster", *PHOTOS, "--describe-images", "-f", kind, *more).stdout


class Offline(Case):
    def test_the_groups_stay_and_each_report_has_the_descriptions(self):
        plain, described = json.loads(run("cluster", *PHOTOS, "-f", "json").stdout), json.loads(report("json"))
        self.assertEqual(summary(described["clusters"]), summary(plain["clusters"]))
        self.assertNotIn("description", plain["images"][0])
        texts = [image["description"] for image in described["images"]]
        self.assertIn("clock", texts[0])
        self.assertIn(described["images"][0]["kind"], texts[0])

        rows = list(csv.DictReader(io.StringIO(report("csv", BROKEN))))
        self.assertEqual([row["image_description"] for row in rows], [*texts, ""])
        self.assertEqual(rows[0]["kind"], described["images"][0]["kind"])
        line = json.loads(report("ndjson").splitlines()[0])
        self.assertEqual((line["image_description"], line["description"]), (texts[0], rows[0]["description"]))
        self.assertEqual(json.loads(report("fiftyone"))["attributes"]["clock-1"]["description"], texts[0])
        self.assertIn(f"clock-1.jpg: {texts[0]}\n", report("table"))

    def test_a_collection_exports_them_and_a_photos_own_caption_stays(self):
        photos, store = self.folder / "photos", ("--collections", self.folder / "store")
        photos.mkdir()
        for photo in PHOTOS:
            photo.copy_into(photos)
        exiftool("-overwrite_original", "-XMP-dc:Description=Mine", photos / "mug-1.jpg")
        run("collections", "add", photos, *store)
        shown = json.loads(run("collections", "show", "photos", "--describe-images", "-f", "json", *store).stdout)
        text = next(image["description"] for image in shown["images"] if image["id"] == "clock-1.jpg")
        self.assertIn("clock", text)
        for _ in range(2):
            run("collections", "sidecars", "photos", self.folder / "out", "--describe-images", *store)
        self.assertEqual([tags(self.folder / f"out/{name}.jpg.xmp")["Description"] for name in ("clock-1", "mug-1")], [text, "Mine"])
        self.assertEqual((self.folder / "out/clock-1.jpg.xmp").read_text(encoding="utf-8").count("<dc:description>"), 1)


class WithServer(Case):
    def test_it_writes_them_from_one_sheet(self):
        titles = [f"=brass item {letter}x" for letter in "abcdef"]
        with serving(["clocks", "mugs", *titles]) as server:
            described = self.ask(server)
        self.assertEqual(sorted(image["description"] for image in described["images"]), titles)
        self.assertFalse(any("kind" in image for image in described["images"]))  # "clock" would contradict it
        prompt = content_of(server.requests[-1])[0]
        self.assertIn("7 strips", prompt)
        self.assertIn("Say nothing about any person", prompt)

    def test_nonsense_leaves_the_built_in_ones(self):
        with stand_in(reply=lambda _: (200, completion("I cannot see."))) as server:
            described = self.ask(server)
        self.assertIn("clock", described["images"][0]["description"])
        self.assertIn("6 of 6 images keep their built-in description", self.warnings)

    def test_it_writes_a_collections_but_never_for_one_image_of_the_api(self):
        photos, store = self.folder / "photos", ("--collections", self.folder / "store")
        photos.mkdir()
        for photo in PHOTOS:
            photo.copy_into(photos)
        titles = [f"brass item {letter}x" for letter in "abcdef"]
        with serving(["clocks", "mugs", *titles]) as server:
            run("collections", "add", photos, "--clusters", "2", *store, *flags(server))
            n_requests = len(server.requests)
            show = ("collections", "show", "photos", "--describe-images", "-f", "json", *store)
            offline = json.loads(run(*show).stdout)["images"]
            with Keeper(*map(str, store), *flags(server)) as keeper:
                path = "/v1/collections/" + keeper.get("/v1/collections")["collections"][0]["id"]
                asked = {name: keeper.get(f"{path}/images/{number}/description") for number, name in keeper.names(path).items()}
                self.assertEqual(keeper.request("GET", path + "/images/99/description").status, 404)
            fields = ("description", "kind", "colour", "material", "pattern")
            self.assertEqual(asked, {image["id"]: {key: image[key] for key in fields if key in image} for image in offline})
            self.assertEqual(len(server.requests), n_requests)
            shown = json.loads(run(*show, *flags(server)).stdout)
            self.assertEqual(len(server.requests), n_requests + 1)
        self.assertEqual(sorted(image["description"] for image in shown["images"]), titles)

    def ask(self, server):
        done = run("cluster", *PHOTOS, "--describe-images", "-f", "json", "--clusters", "2", *flags(server))
        self.warnings = done.stderr
        return json.loads(done.stdout)


if __name__ == "__main__":
    unittest.main()

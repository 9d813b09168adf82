# SPDX-License-Identifier: Apache-2.0
"""What answers change beyond the groups: `confirmed` in exports, class folders, and the list of outliers."""
import csv
import io
import json
import subprocess

import server as support
from collection_server import CollectionTest, photo, photos


class Answers(CollectionTest):
    def start(self, server):
        self.server = server
        self.path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
        server.wait()
        self.numbers = {name: number for number, name in server.names(self.path).items()}

    def decide(self, *names, **decision):
        images = {"images": [self.numbers[name] for name in names]} if names else {}
        answer = self.server.decide(self.path, **images, **decision)
        self.assertEqual(answer.status, 200, answer.body)
        self.server.wait()

    def images(self, route, member):
        return {image["name"]: image.get(member) for image in self.server.get(self.path + route)["images"]}

    def test_exports_of_classes(self):
        self.write([*photos(("red", 3), ("green", 3), ("blue", 3)), ("copy.png", photo("red", 0))])
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "3")
        with self.serve("--library-interval", "86400") as server:
            self.start(server)
            for hue, name in (("red", "10 cents"), ("blue", "../up")):
                self.decide(kind="name", group=server.group_of(self.path, hue), text=name)
            self.decide("red-0.png", kind="gather", group=server.group_of(self.path, "red"))
            server.add_classes(self.path)
            blue = self.images("/images?grouping=2", "group")["blue-0.png"]
            self.decide("blue-0.png", kind="gather", grouping=2, group=blue)
            self.decide("green-0.png", "green-1.png", "green-2.png", kind="gather", grouping=2, into="none")
            expected = {name: name.startswith(("red-0", "blue-0", "green")) for name in self.numbers}
            self.assertEqual(self.images("/images?grouping=2", "confirmed"), expected)
            self.assertEqual(set(self.images("/images?grouping=1", "confirmed").values()), {None})

        def show(*options):
            return self.command("show", "photos", "--grouping", "2", *options)

        self.assertEqual({row["path"]: row["confirmed"] == "1" for row in csv.DictReader(io.StringIO(show("-f", "csv")))}, expected)
        self.assertEqual(sum(one["confirmed"] for one in json.loads(show("-f", "coco"))["annotations"]), 2)
        self.assertEqual({f"{key}.png": one["confirmed"] for key, one in json.loads(show("-f", "fiftyone"))["attributes"].items()}, expected)
        self.assertEqual(show("-f", "ndjson").count('"confirmed":true'), 5)
        self.assertNotIn("confirmed", self.command("show", "photos", "--grouping", "1", "-f", "csv"))

        out = self.folder / "out"
        for _ in range(2):  # an export can be repeated
            show("--copy-to", out)
        self.assertEqual({path.name for path in out.iterdir()}, {"10 cents", "_.._up", "unclustered"})
        subprocess.run([support.PROGRAM, "cluster", self.photos, "--like", out, "--save-classifier", self.folder / "saved",
                        *self.model_flags], check=True, capture_output=True)
        self.assertEqual([one["name"] for one in json.loads((self.folder / "saved").read_text())["classes"]], ["10 cents", "_.._up"])

        (self.photos / "red-0.png").unlink()  # its copy inherits the confirmation
        self.command("update", "photos")
        expected["copy.png"] = expected.pop("red-0.png")
        self.assertEqual({image["id"]: image["confirmed"] for image in json.loads(show("-f", "json"))["images"]}, expected)

    def test_outliers_are_the_misplaced_images_until_they_are_answered(self):
        files = photos(("red", 12), ("green", 12), ("blue", 12))
        self.write(files)
        labels = {name: name.split("-")[0] for name, _ in files} | {"red-5.png": "blue", "blue-5.png": "green"}
        del labels["green-5.png"]
        (self.folder / "labels.csv").write_text("path,label\n" + "".join(f"{name},{label}\n" for name, label in labels.items()))
        self.command("add", self.photos)
        self.command("import", "photos", self.folder / "labels.csv")
        with self.serve("--library-interval", "86400") as server:
            self.start(server)
            route = "/outliers?grouping=2&threshold=0.3"
            groups = self.images("/images?grouping=2", "group")
            expected = {f"{hue}-5.png": groups[f"{hue}-0.png"] for hue in ("red", "green", "blue")}
            for name, decision in (("red-5.png", {"kind": "gather", "group": groups["green-0.png"]}),
                                   ("blue-5.png", {"kind": "fits", "group": groups["blue-5.png"]}),
                                   ("green-5.png", {"kind": "gather", "into": "none"})):
                self.assertEqual(self.images(route, "nearest"), expected)
                self.decide(name, grouping=2, **decision)
                del expected[name]
            self.assertEqual(self.images(route, "nearest"), {})
            self.command("undo", "photos")
            self.assertEqual(list(self.images(route, "nearest")), ["green-5.png"])


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Label decisions, and the exports that they reach. test_guides.py has the usual course."""
import csv
import io
import json

import server as support
from collection_server import CollectionTest, photo, photos
from planted_dataset import files_in

SAMPLES = [content for _, content in support.samples()]


class Labels(CollectionTest):
    def add_colours(self):
        self.write([(name.replace("-", "/"), content) for name, content in photos(("red", 6), ("blue", 4))])
        self.write([("red/astray.png", photo("blue", 5))])
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2")

    def column(self, name, *arguments):
        return {row["path"]: row[name] for row in csv.DictReader(io.StringIO(self.command(*arguments, "-f", "csv")))}

    def test_the_api_and_the_command_line_agree(self):
        self.add_colours()
        with self.serve() as server:
            server.wait()
            collection = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            images = [doubt["image"] for doubt in server.get(collection + "/labels")["doubts"]]
            names = server.names(collection)
            examples = {one["label"]: [names[image] for image in one["images"]] for one in server.get(collection + "/labels")["examples"]}
            self.assertEqual({label: [name.split("/")[0] for name in found] for label, found in examples.items()},
                             {"blue": ["blue"] * 4, "red": ["red"] * 5})
            self.assertNotIn("red/astray.png", examples["red"])
            for text in ("blue", "class:", "class: ", "class:" + "x" * 256):
                self.assertEqual(server.decide(collection, kind="label", images=images, text=text).status, 400, text)
            for text, label in (("class:green", "green"), ("right", "red"), ("wrong", "blue")):
                server.decide(collection, kind="label", images=images, text=text)
                self.assertEqual(server.get(collection + "/labels")["doubts"][0]["decided"], label)
                self.assertEqual(self.column("label", "export", "photos")["red/astray.png"], label)
            self.command("exclude", "photos", "blue/0.png", "--server", f"http://127.0.0.1:{server.port}")
            for kind in ("json", "coco", "fiftyone"):
                text = self.command("export", "photos", "-f", kind)
                self.assertEqual(server.get(f"{collection}/dataset?format={kind}"), json.loads(text))
                self.assertNotIn("blue/0", text)
            self.assertEqual(server.request("GET", collection + "/dataset?split=train").status, 404)
        self.command("undo", "photos")
        self.assertEqual(self.column("status", "changes", "photos"), {"red/astray.png": "relabelled"})

    def test_the_terminal_explains_itself(self):
        self.add_colours()
        self.assertRegex(self.command("labels", "photos"), r"\nchance  image\n 0\.\d+  red/astray.png  looks like blue")
        self.command("relabel", "photos", "blue", "red/astray.png")
        done = self.run_command("undo", "photos")
        self.assertEqual(done.stdout, "")
        self.assertIn("labelling 1 image was undone", done.stderr)

    def test_imported_folders_follow_decisions(self):
        self.add_colours()
        self.command("import", "photos", "--name", "before")
        self.command("relabel", "photos", "blue", "red/astray.png")
        self.assertIn("new class", self.run_command("relabel", "photos", "pink", "red/1.png").stderr)
        self.command("exclude", "photos", "red/0.png")
        self.command("import", "photos", "--name", "after")
        for grouping, pink in (("before", None), ("after", "pink")):
            shown = json.loads(self.command("show", "photos", "--grouping", grouping, "-f", "fiftyone"))
            labels = {key: None if index is None else shown["classes"][index] for key, index in shown["labels"].items()}
            self.assertEqual((labels["red/astray"], labels["red/1"]), ("blue", pink))
            self.assertNotIn("red/0", labels)

    def test_names_stay_text_and_never_clash(self):
        self.add_colours()
        targets = {"blue": "blue/0 (2).png", "../../up": "_.._.._up/1.png", "..": "_/2.png", "=1+1": "=1+1/3.png",
                   "a/b": "a_b/4.png", "a_b": "a_b (2)/5.png"}
        for number, label in enumerate(targets):
            self.command("relabel", "photos", label, f"red/{number}.png")
        out = self.folder / "new/parents/out"
        self.command("export", "photos", "--link-to", out)
        for number, target in enumerate(targets.values()):
            self.assertTrue((out / target).samefile(self.photos / f"red/{number}.png"), target)
        self.assertEqual(len(files_in(out)), 11)
        self.assertEqual(self.column("label", "changes", "photos")["red/3.png"], "'=1+1")
        for folder, reason in ((out, "not empty"), (self.photos / "out", "in the collection's folder")):
            self.assertIn(reason, self.run_command("export", "photos", "--copy-to", folder).stderr)
        self.command("show", "photos", "--copy-to", self.folder / "a/b", "--gallery", self.folder / "c/d.html")

    def test_folders_of_groups_keep_the_splits_apart(self):
        names = [f"{split}/{colour}/{split}-{colour}.png" for split in ("train", "test") for colour in ("red", "blue")]
        self.write([(name, photo(name.split("/")[1], i)) for i, name in enumerate(names)] + [("preview.png", photo("red", 9))])
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2")
        out = self.folder / "out"
        for _ in range(2):
            self.command("show", "photos", "--copy-to", out)
        copies = {path.stem: path.relative_to(out).parts[:-1] for path in out.rglob("*.png")}
        [red], [_, blue] = copies["preview"], copies["test-blue"]
        self.assertEqual(copies, {"preview": (red,)} | {f"{split}-{colour}": (split, group) for split in ("train", "test")
                                                        for colour, group in (("red", red), ("blue", blue))})
        with self.serve() as server:
            files = server.get("/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"] + "/files")["files"]
        self.assertCountEqual([file["target"] for file in files], [str(path.relative_to(out)) for path in out.rglob("*.png")])

    def test_train_can_be_a_class(self):
        self.write([("train/1.jpg", SAMPLES[0]), ("test tube/1.jpg", SAMPLES[0]), ("bus/1.jpg", SAMPLES[5])])
        self.command("add", self.photos)
        self.assertEqual(list(self.column("label", "export", "photos", "--drop-leaks", "--drop-duplicates").values()),
                         ["bus", "test tube", "train"])
        self.assertIn("no splits found", self.run_command("leaks", "photos").stderr)
        self.photos.rename(self.folder / "gone")
        self.assertNotEqual(self.run_command("leaks", "photos").returncode, 0)

    def test_only_training_copies_of_uploads_are_dropped(self):
        files = {"Train/a/1.jpg": SAMPLES[0], "val2017/b/1.jpg": SAMPLES[0], "val2017/a/2.jpg": SAMPLES[5],
                 "test_set/2.jpg": SAMPLES[5], "Train/a/3.jpg": SAMPLES[10]}
        with self.serve() as server:
            server.send(server.create("sent"), [(f"upload/{name}", content) for name, content in files.items()])
            server.wait()
        self.assertEqual(len(self.column("split", "leaks", "sent")), 4)
        self.assertRegex(self.run_command("export", "sent", "--split", "val").stderr, r'The splits are ("\w+"(, |\.)){3}')
        self.assertIn("lacks a class", self.command("export", "sent", "--drop-leaks", "--copy-to", self.folder / "out"))
        del files["Train/a/1.jpg"]
        self.assertEqual(files_in(self.folder / "out"), files)
        self.command("exclude", "sent", "upload/val2017/b/1.jpg")
        self.assertEqual(self.column("status", "changes", "sent", "--drop-leaks"), {"upload/val2017/b/1.jpg": "excluded"})


if __name__ == "__main__":
    support.main()

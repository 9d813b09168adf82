# SPDX-License-Identifier: Apache-2.0
"""Importing groups from lists and folders, and moving duplicates out."""
import csv
import json
import subprocess

import server as support
from collection_server import CollectionTest, photo, photos


class CollectionLists(CollectionTest):
    def setUp(self):
        super().setUp()
        self.write([(f"{name[:3]}/{name}", content)
                    for name, content in photos(("red", 3), ("blue", 2))])
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "1")

    def write_list(self, name, text):
        path = self.folder / name
        path.write_text(text, encoding="utf-8")
        return path

    def test_import(self):
        colours = self.write_list("colours.csv", "File;Label\n/elsewhere/red/red-0.png;Röses\n"
                                  "red\\red-1.png;Röses\nblu/blue-1;Seas\nblu/green.png;Trees\n")
        done = self.run_command("import", "photos", colours)
        self.assertIn("1 image of the list is not in the collection", done.stderr)
        self.assertRegex(done.stdout,
                         r" 2  Röses (.|\n)* 1  Seas (.|\n)*5 images in 2 groups, 2 ungrouped")
        self.assertIn("5 images in 2 groups, 0 ungrouped", self.command("import", "photos"))
        # Each export can be imported as a new grouping with the same groups.
        for kind in ("json", "ndjson", "csv", "coco", "fiftyone"):
            with self.subTest(kind):
                written = self.command("show", "photos", "--grouping", "2", "--format", kind)
                again = self.command("import", "photos", self.write_list("again." + kind, written))
                self.assertRegex(again, r" 2  Röses (.|\n)* 1  Seas (.|\n)* 2 ungrouped")

    def test_names_as_people_write_them(self):
        self.write([("red/cafe\u0301.png", photo("red", 7)), ("red/twice.png", photo("red", 8)),
                    ("blu/twice.png", photo("blue", 8)), ("red/a.png", photo("red", 9)), ("red/A.png", photo("red", 10))])
        self.command("update", "photos")
        listed = self.folder / "labels.csv"
        listed.write_bytes("Exported on Monday\r\nDatei;Art\r\nred-0.png;Röses\r\nRED/RED-1.PNG;Röses\r\n"
                           "café.png;Röses\r\ntwice.png;Seas\r\nblue-0;Trees\r\nblue-0.png;Seas\r\nA.png;Seas\r\n"
                           "other/red-2.png;Seas\r\n".encode("cp1252"))
        done = self.run_command("import", "photos", listed, "--path-column", "datei", "--label-column", "Art")
        for words in ("twice.png matches several", 'as "Trees" and as "Seas"', "other/red-2.png is not in"):
            self.assertIn(words, done.stderr)
        exported = json.loads(self.command("show", "photos", "--grouping", "2", "--format", "fiftyone"))
        self.assertEqual({key: exported["classes"][label] for key, label in exported["labels"].items() if label is not None},
                         {"red/red-0": "Röses", "red/red-1": "Röses", "red/cafe\u0301": "Röses", "blu/blue-0": "Seas",
                          "red/A": "Seas"})
        self.command("split", "photos", "red/caf\xe9.png", "RED/red-0.png")
        embedded = subprocess.run([support.PROGRAM, "embed", self.photos / "red", "--exclude", "caf\xe9.*",
                                   *support.SMALL_MODEL[:4]], capture_output=True, text=True, check=True).stdout
        self.assertEqual(embedded.count("\n"), 6)

    def test_names_from_label_studio(self):
        self.write([("red/my rose (1).png", photo("red", 7)), ("blu/deep sea.png", photo("blue", 8))])
        self.command("update", "photos")
        listed = self.write_list("a.csv", "image,choice\n/data/upload/3/1a2b3c4d-my_rose_1.png,Roses\n"
                                 "/data/local-files/?d=blu/deep%20sea.png,Seas\nhttps://example.org/blu/blue-0.png?key=a/b,Seas\n")
        self.assertRegex(self.command("import", "photos", listed), r"(?s) 2  Seas .* 1  Roses ")

    def test_all_spaces_in_labels_are_alike(self):
        labels = {"red-0": "red rose", "red-1": "red\u00a0rose", "red-2": "\u3000red\u202f rose\u200b", "blue-0": "\u2003"}
        for name, text in (("a.csv", "path,label\n" + "".join(f"{path},{label}\n" for path, label in labels.items())),
                           ("a.json", json.dumps([{"path": path, "label": label} for path, label in labels.items()]))):
            done = self.run_command("import", "photos", self.write_list(name, text))
            self.assertRegex(done.stdout, r"(?s) 3  red rose .* 1 group, 2 ungrouped")
            self.assertNotIn("spelling", done.stderr)

    def test_columns_without_a_header(self):
        listed = self.write_list("a.csv", "red-0.png,train,Roses\n")
        self.assertIn("column 2 is taken as the label", self.run_command("import", "photos", listed).stderr)
        self.assertIn(" 1  Roses ", self.command("import", "photos", listed, "--label-column", "3", "--name", "third"))

    def test_descriptions_of_images_do_not_name_numbered_groups(self):
        listed = self.write_list("a.csv", "path,label,description\nred-0.png,7,in the hall\nred-1.png,7,a gift\n")
        self.assertRegex(self.command("import", "photos", listed), r" 2  7 ")

    def test_import_refused(self):
        for text, words in (("a.jpg,dogs\n", "None of its 1 images"), ("{}", "No clusters"),
                            ("dogs", "Expected a table"), ("path,label\nred-0.png,\n", "has a label")):
            with self.subTest(text):
                done = self.run_command("import", "photos", self.write_list("bad.csv", text))
                self.assertEqual(done.returncode, 2)
                self.assertIn("bad.csv: ", done.stderr)
                self.assertIn(words, done.stderr)

    def test_known_groups_over_http(self):
        with self.serve() as server:
            address = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            first, second = list(server.names(address))[:2]
            pair = {"name": "Pair", "images": [first, second]}
            made = server.send_json("POST", address + "/groupings",
                                    {"name": "mine", "groups": [pair]})
            self.assertEqual(made.status, 202, made.body)
            server.wait()
            groups = server.get(f"{address}/groups?grouping={made.json['id']}")["groups"]
            self.assertEqual([(group["name"], group["images"]) for group in groups], [("Pair", 2)])
            for wrong, status in (([{"name": "x", "images": [10 ** 9]}], 404), ([{"name": 3}], 400),
                                  ({}, 422)):
                bad = server.send_json("POST", address + "/groupings",
                                       {"name": "mine", "groups": wrong})
                self.assertEqual(bad.status, status, bad.body)

    def test_odd_names_over_http(self):
        with self.serve() as server:
            shop = server.create("Shop")
            body = b"--x\r\nContent-Disposition: form-data; name=files\r\n\r\n%s\r\n--x--\r\n"
            headers = {"Content-Type": "multipart/form-data; boundary=x"}
            for content in (photo("red", 0), b"no picture"):
                sent = server.request("POST", shop + "/images", body % content, headers)
                self.assertEqual(sent.status, 202, sent.body)
            self.assertEqual(server.send(shop, [("n" * 5000 + ".png", photo("red", 1))]).status, 202)
            server.wait()
            names = server.names(shop)
            self.assertEqual(names[1], "image")
            self.assertEqual(set(names[3]), {"n"})
            deep = server.send_json("POST", "/v1/collections", {"name": "x", "folder": "/x" * 2000})
            self.assertEqual(deep.status, 404, deep.body)

    def test_the_chosen_copies_stay(self):
        (self.photos / "red" / "copy.png").write_bytes(photo("red", 0))
        self.command("update", "photos")
        with self.serve() as server:
            server.wait()
            shop = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            names = server.names(shop)

            def copies():
                return next(one for one in server.get(shop + "/duplicates")["sets"]
                            if "red/copy.png" in map(names.get, one["images"]))

            first = copies()
            self.assertEqual(first["kept"], [])
            other = next(image for image in first["images"] if image != first["best"])
            for choice in (first["images"], [other]):  # the last one counts
                self.assertEqual(server.decide(shop, kind="keep", images=choice).status, 200)
                self.assertEqual(copies()["kept"], choice)
            self.assertIn(f"keep  {names[other]} (your choice)\n", self.command("duplicates", "photos"))
            rest = self.command("duplicates", "photos", "--rest").splitlines()
            self.assertEqual((names[first["best"]] in rest, names[other] in rest), (True, False))
            self.command("undo", "photos")
            self.assertEqual(copies()["kept"], first["images"])
            (self.photos / "red" / "later.png").write_bytes(photo("red", 0))
            self.command("update", "photos")
            self.assertEqual(copies()["kept"], [], "nobody has seen the new copy")
            for bad in ({"kind": "keep"}, {"kind": "label", "images": [other], "text": "maybe"}):
                self.assertEqual(server.decide(shop, **bad).status, 400)

    def test_copies_are_moved(self):
        copy = self.photos / "red" / "copy.png"
        copy.write_bytes(photo("red", 0))
        (self.photos / "red" / "copy.xmp").write_text("<x/>", encoding="utf-8")
        self.command("update", "photos")
        rest = self.command("duplicates", "photos", "--rest").split("\n")[:-1]
        self.assertIn(len(rest), range(1, 6))
        moved = self.command("duplicates", "photos", "--move-rest", self.folder / "out")
        self.assertRegex(moved, f"^{len(rest)} photos? (is|are) now in {self.folder}/out$")
        for path in rest:
            self.assertTrue((self.folder / "out" / path).is_file(), path)
            self.assertFalse((self.photos / path).exists(), path)
        left = json.loads(self.command("show", "photos", "--format", "json"))["images"]
        self.assertEqual(len(left), 6 - len(rest))

    def test_no_table_is_misread_in_silence(self):
        def told(text, *flags):
            return self.run_command("import", "photos", self.write_list("labels.csv", text), *flags).stderr

        messages = told("image,label,noise\nred-0.png,1,0\nred-1.png,-1,0\nred-2.png,-1,0\nblue-0.png,1,1\nblue-1.png,,0\n,1,0\n,,\n", "--name", "given")
        for words in ('from the column "label"', "2 rows with the label -1", "1 row marked as noise", "1 row with an empty label", "1 row naming no image"):
            self.assertIn(words, messages)
        self.assertIn("from the column 2", told("red-0.png,a\nred-1.png,b\n"))
        own = "path,cluster,description,noise,label\nred-0.png,0,roses,0,7\nblue-0.png,1,sea,1,8\n"
        self.assertIn('from the column "cluster", not from "label"', told(own, "--quiet"))
        self.assertEqual(told(own, "--quiet", "--label-column", "label", "--name", "added").count("no label"), 0)
        self.assertRegex(self.command("show", "photos", "--grouping", "added"), r" 1  7 +red/red-0.png\n.* 1  8 +blu/blue-0.png")

    def test_no_guess_stands_among_the_labels(self):
        self.model_flags = ()
        self.command("add", support.SAMPLES, "--exclude", "*-[2-5].jpg")
        self.command("import", "samples", self.write_list("labels.csv", "image,label\nmug-1.jpg,cup\n"))
        rows = csv.DictReader(self.command("show", "samples", "--grouping", "labels", "-f", "csv").splitlines())
        self.assertEqual({row["description"] for row in rows}, {"cup", ""})


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""The `collections` subcommands that search, compare, correct and export."""
import csv
import json
import os
import pathlib
import tempfile
from xml.etree import ElementTree

import server as support
from collection_server import CollectionTest, photo, photos

OTHER_DISK = "/dev/shm"


def keywords(sidecar):
    return {item.text for item in ElementTree.parse(sidecar).findall(".//{*}subject//{*}li")}


class CollectionCommands(CollectionTest):
    def setUp(self):
        super().setUp()
        self.write([(name.replace("-", "/"), content) for name, content in photos(("red", 6), ("blue", 4))])
        self.write([("red/astray.png", photo("blue", 0)), ("bad.png", photo("red", 0)[:20])])
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", "2")  # 0 is red, 1 blue

    def assert_refused(self, status, words, *arguments):
        done = self.run_command(*arguments)
        self.assertEqual((done.returncode, words in done.stderr), (status, True), done.stderr)

    def test_search(self):
        for path in ("blue/0.png", "./photos/blue/0.png"):
            self.assertEqual(self.command("search", "photos", path, "-n", 2, cwd=self.folder),
                             " 1.000  blue/0.png\n 1.000  red/astray.png\n")
        self.assert_refused(2, "does not support text search", "search", "photos", "sea")
        self.assert_refused(5, "bad.png: ", "search", "photos", "bad.png")

    def test_labels(self):
        self.assertRegex(self.command("labels", "photos"),
                         r"(?s)^2 folders as labels.* purity 0.909. 1 image .*  red/astray.png  looks like blue\n$")
        self.command("add", self.photos / "blue")
        self.assertIn("there are no labels", self.command("labels", "blue"))

    def test_corrections_hold_in_another_grouping(self):
        self.assertRegex(self.command("move", "photos", 0, "red/astray.png"), r"\n +0 +7  .*\n +1 +4  ")
        self.command("split", "photos", "blue/1.png")
        self.command("regroup", "photos", "--name", "one", "--strategy", "kmeans", "--clusters", 1)
        compared = self.command("compare", "photos", 1, 2)
        self.assertRegex(compared, r" 7  .+ \(7\)  ->  .+ \(10\)\n")
        self.assertIn(" 1  (no name yet) (1)  ->  (no name yet) (1)\n", compared)
        self.assert_refused(5, 'Grouping "9" not found', "compare", "photos", 1, 9)

    def test_identical_files_are_marked(self):
        self.write([("blue/0 (1).png", photo("blue", 0))])
        self.command("update", "photos")
        lines = self.command("duplicates", "photos").splitlines()
        self.assertEqual([line for line in lines if "(identical file)" in line],
                         ["      red/astray.png (identical file)", "      blue/0 (1).png (identical file)"])

    def test_groupings_by_name(self):
        done = self.run_command("regroup", "photos", "--name", "one", "--strategy", "kmeans", "--clusters", 1)
        self.assertIn('grouping 2, "one"', done.stderr)
        self.assertRegex(self.command("groupings", "photos"), r"\n +1 +2  kmeans\n +2 +1  one\n$")
        self.assertEqual(self.command("compare", "photos", "kmeans", "one"), self.command("compare", "photos", 1, 2))
        for verb in ("show", "update"):
            self.assertIn("in 1 group,", self.command(verb, "photos", "--grouping", "one"))
        self.assert_refused(5, 'Grouping "two" not found', "show", "photos", "--grouping", "two")

    def test_merges_are_reported_as_merges(self):
        self.command("regroup", "photos", "--name", "one", "--strategy", "kmeans", "--clusters", 1)
        self.assertRegex(self.command("compare", "photos", 1, "one"),
                         r"(?s)2 groups merged; 0 of \d+ images moved.* 6  .+ \(6\)  merged into  .+ \(11\)\n"
                         r" +5  .+ \(5\)  merged into  .+ \(11\)\n")
        compared = json.loads(self.command("compare", "photos", 1, "one", "-f", "json"))
        with self.serve() as server:
            collection = server.get("/v1/collections")["collections"][0]["id"]
            response = server.get(f"/v1/collections/{collection}/comparison?before=1&after=2")
        for found in (compared, response):
            kept, merged = found["groups"]
            self.assertEqual((kept["merged_into"], kept["merged_images"]), (kept["after"], 6))
            self.assertEqual((merged["before"], merged["after"], merged["merged_into"], merged["merged_images"]),
                             (1, None, kept["after"], 5))
            self.assertEqual((found["merged"], len(found["moved"])), (found["moved"], 5))

    def test_group_numbers_are_the_same_in_every_output(self):
        self.command("split", "photos", *(f"red/{n}.png" for n in range(6)))  # now the largest group is 2
        self.command("rename", "photos", 2, "Roses")
        self.command("rename", "photos", 1, "Seas")
        self.assertRegex(self.command("show", "photos"), r"\n +2 +6  Roses")
        self.assertRegex(self.command("show", "photos", "--link-to", self.folder / "out"), r"\n +2 +6  Roses")
        self.assertEqual(sorted(os.listdir(self.folder / "out")), ["01 Seas", "02 Roses"])
        document = json.loads(self.command("show", "photos", "-f", "json"))
        self.assertEqual([(one["name"], one["group_id"]) for one in document["clusters"]], [(0, 2), (1, 1)])
        self.assertEqual({(one["cluster"], one["group_id"]) for one in document["images"]}, {(0, 2), (1, 1)})
        rows = csv.DictReader(self.command("show", "photos", "-f", "csv").splitlines())
        self.assertEqual({(row["cluster"], row["group_id"]) for row in rows}, {("0", "2"), ("1", "1")})

    def test_connection_strings_are_refused_without_being_printed(self):
        for text in ("host=db password=hunter2", " password = 'hunter2'", "connect_timeout=3 password=hunter2"):
            for done in (self.run_command("list", store=text, cwd=self.folder),
                         self.run_command("migrate", self.store, text, cwd=self.folder),
                         self.run_command("migrate", text, "new", cwd=self.folder)):
                self.assertEqual(done.returncode, 2)
                self.assertIn("postgres://USER@HOST/DATABASE", done.stderr)
                self.assertNotIn("hunter2", done.stdout + done.stderr)
            self.assertFalse((self.folder / text).exists())

    def test_names_are_handed_on(self):
        out = self.folder / "keywords"
        self.command("rename", "photos", 1, "Seas")
        for name in ("Roses", "Ann & <Bo>"):  # the second replaces the first
            self.command("rename", "photos", 0, name)
            self.assertIn("11 sidecars", self.command("sidecars", "photos", out))
            self.assertEqual([keywords(path) for path in out.glob("red/0.*")], [{name}])
        self.assert_refused(2, "read-only", "sidecars", "photos", self.photos / "red")
        self.command("show", "photos", "--gallery", self.folder / "page.html")
        page = (self.folder / "page.html").read_text(encoding="utf-8")
        self.assertIn("Ann &amp; &lt;Bo&gt;", page)
        self.assertGreaterEqual(page.count("data:image/jpeg"), 11)

    def test_copies_are_moved_to_another_disk(self):
        if not os.access(OTHER_DISK, os.W_OK) or os.stat(OTHER_DISK).st_dev == self.photos.stat().st_dev:
            self.skipTest(f"{OTHER_DISK} is no other disk to write to")
        self.write([("blue/0 (1).png", photo("blue", 0))])
        self.command("update", "photos")
        rest = self.command("duplicates", "photos", "--rest").splitlines()
        contents = {path: (self.photos / path).read_bytes() for path in rest}
        self.assertTrue(rest)
        with tempfile.TemporaryDirectory(dir=OTHER_DISK) as out:
            self.command("duplicates", "photos", "--move-rest", out)
            self.assertEqual({path: pathlib.Path(out, path).read_bytes() for path in rest}, contents)
        self.assertEqual([path for path in rest if (self.photos / path).exists()], [])


if __name__ == "__main__":
    support.main()

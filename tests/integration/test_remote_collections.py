# SPDX-License-Identifier: Apache-2.0
"""`collections --server` behaves on a server's collections as it does on local ones."""
import re

import server as support
from collection_server import CollectionTest, photos


class RemoteCollections(CollectionTest):
    def setUp(self):
        super().setUp()
        self.write(photos(("red", 4), ("blue", 3)))
        self.server = self.serve()
        self.addCleanup(self.server.__exit__)
        self.url = f"http://127.0.0.1:{self.server.port}"

    def ask(self, *arguments):
        return self.command(*arguments, "--server", self.url, store=self.folder / "none")

    def test_as_if_here(self):
        self.assertIn("There are no collections yet", self.ask())
        added = self.ask("add", self.photos, "--strategy", "kmeans", "--clusters", "2")
        self.assertIn("7 images in 2 groups", added)
        groups = re.findall(r"^ +(\d+) +(\d+) ", added, re.MULTILINE)
        self.assertEqual([size for _, size in groups], ["4", "3"])
        self.assertRegex(self.ask("list"), rf"\nphotos +7  [0-9a-f]+  {self.photos}\n$")
        red, blue = (number for number, _ in groups)
        self.assertRegex(self.ask("rename", "photos", red, "Rosés"), rf"\n +{red} +4  Rosés ")
        self.assertIn("7 images in 1 group,", self.ask("merge", "photos", "Rosés", blue))
        self.assertIn("7 images in 2 groups", self.ask("undo", "photos"))
        self.assertIn("7 images in 1 group,", self.ask("redo", "photos"))
        self.ask("undo", "photos")
        for path in (self.photos / "red-0.png", "red-0.png"):  # the groups that change, and no others
            self.assertRegex(self.ask("split", "photos", path), r"examples\n +\d+ +3  .*\n +\d+ +1  .*\n7 ")
            self.ask("undo", "photos")
        # The output matches the server's, and nothing is stored locally.
        self.assertEqual(self.ask("show", "photos"), self.command("show", "photos"))
        self.assertFalse((self.folder / "none").exists())
        self.ask("remove", "photos")
        self.assertEqual(self.server.get("/v1/collections")["collections"], [])

    def test_groupings(self):
        self.ask("add", self.photos, "--strategy", "kmeans", "--clusters", "1")
        self.assertIn("in 2 groups", self.ask("regroup", "photos", "--strategy", "kmeans", "--clusters", "2"))
        self.ask("regroup", "photos", "--name", "one", "--strategy", "kmeans", "--clusters", "1")
        self.assertIn("2 groups merged; 0 of 7 images moved", self.ask("compare", "photos", 1, 2))
        split = self.ask("split", "photos", "red-0.png", "--grouping", 2)
        only = re.search(r"(\d+) +6 ", split).group(1)
        self.assertRegex(self.ask("rename", "photos", only, "Rest", "--grouping", 2), r" 6  Rest ")

    def test_refused(self):
        for arguments, wanted, words in (
                (("show", "cats", "--server", self.url), 5, 'Collection "cats" not found'),
                (("add", "/no/such/folder", "--server", self.url), 5, "/no/such/folder"),
                (("labels", "cats", "--server", self.url), 2, "does not work with --server"),
                (("list", "--server", "nas:8001"), 2, "http://nas:8001")):
            with self.subTest(arguments):
                done = self.run_command(*arguments)
                self.assertEqual((done.returncode, words in done.stderr), (wanted, True),
                                 done.stderr)


if __name__ == "__main__":
    support.main()

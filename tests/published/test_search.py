# SPDX-License-Identifier: Apache-2.0
"""Text search with the published SigLIP, for words that the program's vocabulary misreads."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import hub
import server as support

SIGLIP = "siglip-base-patch16-224"
GROCERIES = pathlib.Path(os.environ["ICA_TEST_PHOTOS"]) / "data/groceries"
KINDS = ("nectarine", "peach", "bravo apple juice")


@unittest.skipUnless(GROCERIES.is_dir(), "no reference data at ICA_TEST_PHOTOS")
class TypedWords(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        folder = pathlib.Path(tempfile.mkdtemp())
        cls.addClassCleanup(shutil.rmtree, folder)
        cls.photos = folder / "photos"
        cls.photos.mkdir()
        cls.flags = ["--models-dir", hub.pull(SIGLIP), "--index", folder / "index.db", "--quiet"]
        cls.originals = [path for kind in KINDS for path in sorted((GROCERIES / kind).iterdir())]
        for number, path in enumerate(cls.originals):  # a file's name would match too
            shutil.copyfile(path, cls.photos / f"{number}.jpg")

    def search(self, words: str) -> list[str]:
        """The kinds of the confident matches, best first."""
        found = subprocess.check_output([support.PROGRAM, "search", words, self.photos, *self.flags,
                                         "--limit", "50", "--format", "json"])
        return [self.originals[int(pathlib.Path(hit["image_id"]).stem)].parent.name
                for hit in json.loads(found)["results"]]

    def test_a_synonym_comes_before_the_name_that_it_stands_for(self) -> None:
        self.assertEqual(self.search("nectarine")[:5], ["nectarine"] * 5)

    def test_a_word_keeps_what_its_entry_rejects(self) -> None:
        """The vocabulary's juice is in a glass, and these are cartons."""
        found = self.search("juice")
        self.assertEqual(set(found), {"bravo apple juice"})
        self.assertGreaterEqual(len(found), 7)

    def test_each_alternative_is_read_as_typed(self) -> None:
        found = self.search("juice or nectarine")
        self.assertGreaterEqual(found.count("bravo apple juice"), 5)
        self.assertGreaterEqual(found.count("nectarine"), 7)


if __name__ == "__main__":
    support.main()

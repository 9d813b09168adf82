# SPDX-License-Identifier: Apache-2.0
"""The scoreboard replays recorded photos (bench/replay.py). That must give what `cluster` gives."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import hub
import server as support

sys.path.insert(0, str(hub.ROOT / "bench"))
import replay

PROGRAMS = pathlib.Path(support.REAL_PROGRAM).parent
CONCEPTS = pathlib.Path(os.environ["ICA_TEST_PHOTOS"]) / "concepts/photos"


@unittest.skipUnless(CONCEPTS.is_dir(), "no reference data at ICA_TEST_PHOTOS")
class Replay(unittest.TestCase):
    def test_it_gives_the_groups_and_names_of_the_command(self):
        """One photo of each subject forms no clear groups, so the smallest difference in the evidence shows."""
        work = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, work)
        folder, records = work / "1", work / "records.npy"
        folder.mkdir()
        photos = [pathlib.Path(shutil.copy(min(kind.iterdir()), folder / f"{row}.jpg"))
                  for row, kind in enumerate(sorted(CONCEPTS.iterdir())[::2])]
        options = ("--quiet", "--models-dir", hub.pull(replay.SIGLIP), "--cache-dir", work / "cache")
        # The commands go first: they reuse stored outputs of the models, and leave them in the cache for the record.
        command = (support.PROGRAM, "cluster", folder, "--format", "json", *options, "--effort")
        results = {effort: json.loads(subprocess.check_output([*command, effort])) for effort in ("auto", "quick")}
        replay.record(PROGRAMS, folder, photos, records, *options)
        for effort, result in results.items():
            with self.subTest(effort):
                found = [(group["description"], sorted(int(pathlib.Path(image).stem) for image in group["image_ids"]))
                         for group in result["clusters"]]
                replayed, = replay.cluster(PROGRAMS, [records], "--effort", effort, *options)
                self.assertGreater(len(found), 10)
                self.assertEqual([(group.name, sorted(group.rows)) for group in replayed], found)


if __name__ == "__main__":
    support.main()

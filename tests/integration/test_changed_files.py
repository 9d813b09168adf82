# SPDX-License-Identifier: Apache-2.0
"""Whatever happens to the files, the cache, the index and a collection give what a first look would."""
import hashlib
import json
import os
import random
import shutil
import subprocess

import server as support
from collection_server import CollectionTest
from drawn_pictures import draw, encode, exif

SEED = int(os.environ.get("ICA_TEST_SEED", "1"))
N_ROUNDS = 40 if support.LONG else 1
ARCHIVE_DATE = (1_600_000_000, 1_600_000_000)


class ChangedFiles(CollectionTest):
    """All files have one size and one date, as uncompressed images from an archive do."""

    def put(self, path):
        path.write_bytes(encode(draw(self.chance.random()), exif_block=exif(f"{self.chance.randint(2000, 2020)}:01:02 03:04:05")))
        os.utime(path, ARCHIVE_DATE)

    def pick(self):
        return self.chance.choice(sorted(self.photos.rglob("*.png")))

    def exchange(self, first, second):
        spare = self.folder / "spare"
        for source, target in (first, spare), (second, first), (spare, second):
            source.rename(target)

    def swap_folders(self):
        self.exchange(self.photos / "a", self.photos / "b")

    def swap_files(self):
        self.exchange(*self.chance.sample(sorted(self.photos.rglob("*.png")), 2))

    def rename(self):
        path = self.pick()
        path.replace(path.with_stem(str(self.chance.randrange(5))))

    def edit(self):
        self.put(self.pick())

    def unpack_again(self):
        self.photos.rename(self.folder / "old")
        shutil.copytree(self.folder / "old", self.photos)
        shutil.rmtree(self.folder / "old")
        self.edit()

    def run_program(self, *arguments):
        environment = {name: value for name, value in os.environ.items() if name != "ICA_NO_CACHE"}
        return json.loads(subprocess.check_output(
            [support.PROGRAM, *arguments, "-r", "photos", "-q", "-f", "json", "--cache-dir", "cache", *support.SMALL_MODEL[:4]],
            cwd=self.folder, env=environment))

    def assert_as_at_first(self):
        cached, fresh = ({**self.run_program("cluster", "--describer", "none", *flags), "timings": None} for flags in ([], ["--no-cache"]))
        self.assertEqual(cached, fresh)
        (self.folder / "fresh.db").unlink(missing_ok=True)
        indexed, fresh = (self.run_program("search", "--image", "query.png", "--index", *flags)["results"]
                          for flags in (["index.db"], ["fresh.db", "--no-cache"]))
        self.assertEqual(indexed, fresh)
        self.command("update", "photos")
        stored = json.loads(self.command("show", "photos", "-f", "json"))["images"]
        self.assertEqual({image["id"]: image["sha256"] for image in stored},
                         {str(path.relative_to(self.photos)): hashlib.sha256(path.read_bytes()).hexdigest() for path in self.photos.rglob("*.png")})

    def test_random_steps(self):
        self.chance = random.Random(SEED)
        self.write((f"{folder}/{n}.png", b"") for folder in "ab" for n in range(4))
        for path in [*sorted(self.photos.rglob("*.png")), self.folder / "query.png"]:
            self.put(path)
        for n in range(4):  # namesakes get one change time, if the clock's tick allows
            for folder in "ab":
                os.utime(self.photos / f"{folder}/{n}.png", ARCHIVE_DATE)
        self.command("add", self.photos)
        self.assert_as_at_first()
        steps = [self.swap_folders, self.swap_files, self.rename, self.edit, self.unpack_again] * N_ROUNDS
        for number, step in enumerate([self.swap_folders, *self.chance.sample(steps, len(steps))]):
            step()
            with self.subTest(seed=SEED, number=number, step=step.__name__):
                self.assert_as_at_first()


if __name__ == "__main__":
    support.main()

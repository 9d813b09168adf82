# SPDX-License-Identifier: Apache-2.0
"""Runs every command of docs/guides/ on a small set of images, and checks what the guides promise."""
import csv
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import camera_roll
import drawn_pictures
import server as support
from collection_server import Keeper
from planted_dataset import CHANGES, files_in, image_folder, plant, read_coco

GUIDES = pathlib.Path(support.HERE).parents[1] / "docs" / "guides"
BLACK = drawn_pictures.encode([[0] * 200] * 200)


class Guides(unittest.TestCase):
    def open_guide(self, name):
        """Reads the guide's code blocks, and prepares an empty home folder to run them in."""
        text = (GUIDES / name).read_text(encoding="utf-8")
        self.blocks = re.findall(r"^```sh\n(.*?)^```$", text, re.MULTILINE | re.DOTALL)
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)
        self.environment = {"HOME": folder.name, "XDG_DATA_HOME": f"{folder.name}/.local/share",
                            "ICA_COLLECTIONS": f"{folder.name}/.collections", "ICA_KEYS": f"{folder.name}/.keys.json",
                            "ICA_MODELS_DIR": f"{folder.name}/.models",
                            "PATH": os.path.dirname(support.PROGRAM) + os.pathsep + os.environ["PATH"]}
        self.server = None
        self.variables = ""

    def shell(self, script):
        if self.server:
            script = script.replace("localhost:8001", f"localhost:{self.server.port}")
        done = subprocess.run(["bash", "-euo", "pipefail", "-c", script], cwd=self.home, text=True, check=False,
                              env={**os.environ, **self.environment}, capture_output=True,
                              stdin=subprocess.DEVNULL, timeout=support.ANSWER_TIMEOUT_S)
        self.assertEqual(done.returncode, 0, f"{script}\n{done.stdout}\n{done.stderr}")
        return done.stdout

    def next_block(self, containing):
        block = self.blocks.pop(0)
        self.assertIn(containing, block)
        return block

    def step(self, containing):
        """Runs the next block, and returns its output."""
        return self.shell(self.variables + self.next_block(containing))

    def serve(self):
        """Runs the next block, which must be `serve`, on free ports."""
        self.assertEqual(self.next_block("serve"), "image-cluster-ai serve\n")
        self.server = Keeper(environment=self.environment)
        self.addCleanup(self.server.__exit__)
        self.server.wait()

    def groups(self, collection):
        document = json.loads(self.shell(f"image-cluster-ai collections show {collection} --format json"))
        return {group["description"]: sorted(map(os.path.basename, group["image_ids"]))
                for group in document["clusters"]}

    def table(self, name):
        with open(self.home / name, encoding="utf-8-sig", newline="") as file:
            return list(csv.DictReader(file))

    def test_family(self):
        self.open_guide("family.md")
        pictures = self.home / "Pictures"
        pictures.mkdir()
        roll = camera_roll.Roll(pictures, camera_roll.build_reframe(self.home))
        truth = camera_roll.fill(roll)
        originals = files_in(pictures)

        self.serve()
        self.assertIn("Lisbon, 12-16 July 2025", self.step("collections add"))
        before = self.groups("family")
        self.step("rename")
        after = self.groups("family")
        self.assertIn("Anna's birthday", after)
        self.assertEqual(sorted(after.values()), sorted(before.values()))
        found = re.findall(r"\w+\.jpg", self.step("search"))
        self.assertEqual(roll.photos[found[0]]["kind"], "candle")
        self.assertEqual(roll.photos[found[-1]]["kind"], "balloon")
        self.assertIn(roll.photos[found[-1]]["event"], ("lisbon", "sintra"))
        self.assertEqual([one["name"] for one in self.server.get("/v1/collections")["collections"]], ["family"])

        self.step("--move-to")
        self.assertLessEqual({truth["copy"], truth["burst_blurred"]},
                             files_in(self.home / "set-aside").keys())
        self.assertTrue(all((pictures / truth[kept]).exists() for kept in ("original", "black", "blurred")))
        self.step("--move-back")
        self.assertEqual(files_in(pictures), originals)

        self.step("--copy-to")
        self.assertTrue(list((self.home / "Albums/2025-07-12 Lisbon").glob("*.jpg")))
        self.assertIn("Lisbon", (self.home / "family.html").read_text(encoding="utf-8"))

        roll.shoot("2025-07-14 16:00", "lisbon", "Lisbon")
        (new,) = files_in(pictures).keys() - originals.keys()
        self.step("update")
        groups = self.groups("family --collections family-backup")
        self.assertIn("Anna's birthday", groups)
        self.assertIn(new, next(names for title, names in groups.items() if "Lisbon" in title))
        self.assertEqual(self.blocks, [])

    def test_shop(self):
        self.open_guide("shop.md")
        products = self.home / "products"
        products.mkdir()
        for name, content in support.samples():
            (products / name).write_bytes(content)
        late = (products / "candle-5.jpg").rename(self.home / "candle-5.jpg")
        shutil.copy(products / "balloon-1.jpg", products / "balloon-1 - Copy.jpg")
        (products / "placeholder.png").write_bytes(BLACK)

        self.assertIn("coffee mugs", self.step("cluster"))
        self.assertIn("coffee mugs", (self.home / "preview.html").read_text(encoding="utf-8"))
        self.step("--describe-images")
        self.assertIn("clock", next(row["image_description"] for row in self.table("titles.csv") if "clock-1" in row["path"]))
        self.step("collections add")
        self.assertIn("mug-1.jpg", self.groups("shop")["Gifts"])
        kinds = self.groups("shop")
        self.step("--by colour")
        colours = self.groups("shop --grouping colours")
        self.assertLessEqual({"red", "blue"}, {name.lower() for name in colours})
        aisles = self.groups("shop --grouping aisles")
        self.assertEqual(aisles["Gifts"], kinds["Gifts"])
        self.step("answer")
        self.assertEqual(self.groups("shop --grouping aisles")["Aisle 7"], [f"mug-{n}.jpg" for n in range(1, 6)])
        self.assertEqual((self.groups("shop"), self.groups("shop --grouping colours")), (kinds, colours))
        found = self.step("duplicates")
        self.assertIn("balloon-1 - Copy.jpg", found)
        self.assertIn("placeholder.png", found)
        self.step("--copy-to")
        self.assertEqual(len(self.table("categories.csv")), 31)
        self.assertEqual(len(list((self.home / "categories").glob("*Gifts/mug-1.jpg"))), 1)
        self.assertEqual({row["description"] for row in self.table("colours.csv")}, colours.keys())
        self.assertEqual(len(list((self.home / "aisles").glob("Aisle 7/*.jpg"))), 5)

        self.serve()
        self.variables = self.next_block("api=")
        self.assertRegex(self.step("text="), r"\A(clock-\d\.jpg\n){3}\Z")
        self.assertRegex(self.step("images="), r"\A(mug-[1345]\.jpg\n){3}\Z")
        self.step("If-Match")

        shutil.move(late, products)
        self.step("update")
        groups = self.groups("shop")
        self.assertIn("mug-1.jpg", groups["Gift ideas"])
        self.assertIn("candle-1.jpg", next(names for names in self.groups("shop --grouping aisles").values() if "candle-5.jpg" in names))
        self.assertIn("candle-1.jpg", next(names for names in groups.values() if "candle-5.jpg" in names))
        (self.home / "delivery").mkdir()
        shutil.copy(products / "mug-2.jpg", self.home / "delivery")
        self.step("--like")
        self.assertEqual(len(list(self.home.glob("delivery-sorted/Aisle 7/mug-2.jpg"))), 1)
        self.assertIn("clock", self.step("save_classifier"))
        self.assertRegex(self.step("new_groups"), r"mug-2.jpg\tMugs\t")
        self.assertEqual(self.blocks, [])

    def test_dataset(self):
        self.open_guide("dataset.md")
        data = self.home / "data"
        clean = plant(data)
        originals = files_in(data)

        (self.home / "unsorted").mkdir()
        for name, content in support.samples():
            (self.home / "unsorted" / name).write_bytes(content)
        self.step("--classes-from")
        self.step("answer")
        self.assertEqual(len(files_in(self.home / "labelled/mug")), 5)
        self.assertEqual([row["description"] for row in self.table("labels.csv") if row["confirmed"] == "1"], ["mug"] * 2)

        groups = self.step("collections add")
        self.assertNotIn("balloon-1 (1).jpg", groups)
        self.assertIn("clock/mug-1.jpg", self.step("labels"))
        self.assertRegex(self.shell("image-cluster-ai collections labels dataset 2>&1"),
                         r"blank or unlike all others: see `collections outliers dataset`")
        self.assertIn("train/clock/mug-1.jpg", self.table("mislabelled.csv")[0].values())
        self.assertEqual(re.findall(r"\S+\.(?:jpg|png)", self.step("outliers"))[0], "train/candle/black.png")
        self.assertIn("train/candle/black.png", self.table("issues.csv")[0].values())
        self.assertIn("0 images are probably mislabelled", self.step("relabel"))
        self.assertIn("test/mushroom/mushroom-5.jpg\ntrain/mushroom/leak.jpg\n\n1 set ", self.step("leaks"))
        self.assertIn("merged", self.step("compare"))

        self.step("coco")
        out = self.home / "out"
        self.assertEqual(files_in(data), originals)
        self.assertEqual(files_in(out / "clean"), clean)
        self.assertEqual({row["path"]: row["status"] for row in self.table("out/changes.csv")}, CHANGES)
        coco = read_coco(out / "train.json")
        labels = {coco.imgs[one["image_id"]]["file_name"]: one["category_id"] for one in coco.anns.values()}
        self.assertLessEqual(labels.keys(), originals.keys())
        self.assertEqual({os.path.basename(path): label - 1 for path, label in labels.items()}, image_folder(out / "clean/train"))
        for split in ("train", "val", "test"):
            for name, index in image_folder(out / "clean" / split).items():
                self.assertEqual(coco.cats[index + 1]["name"], name.rpartition("-")[0])
        self.assertEqual(len((out / "embeddings.ndjson").read_text(encoding="utf-8").splitlines()), len(clean))
        shutil.copytree(data / "test/mushroom", self.home / "new")
        self.step("--like")
        self.assertEqual({row["description"] for row in self.table("out/new.csv")}, {"mushroom"})
        self.assertEqual(self.blocks, [])


if __name__ == "__main__":
    support.main()

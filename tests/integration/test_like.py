# SPDX-License-Identifier: Apache-2.0
"""`cluster --like`: sorting by a folder of examples, a saved classifier or a collection."""
import base64
import hashlib
import json
import os
import pathlib
import shutil
import struct
import subprocess
import tempfile
import unittest

import server as support

STORED = pathlib.Path(support.HERE).parent / "data/classifiers/format-1.json"
CLASSES = {"SKU 4711": "clock", "balões, no entry": "balloon"}


class Like(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)
        for name, kind in CLASSES.items():
            self.put(f"sorted/{name}", *(f"{kind}-{n}" for n in (1, 2, 3)))
            self.put("new", f"{kind}-1")
        self.expected = {name: [f"{kind}-1"] for name, kind in CLASSES.items()}

    def put(self, folder, *samples):
        (self.home / folder).mkdir(parents=True, exist_ok=True)
        for name in samples:
            shutil.copy(f"{support.SAMPLES}/{name}.jpg", self.home / folder)

    def program(self, line, *more):
        variables = {"ICA_MODELS_DIR": str(self.home / ".models"), "ICA_COLLECTIONS": str(self.home / ".store")}
        return subprocess.run([support.PROGRAM, *line.split(), *more], cwd=self.home, capture_output=True, encoding="utf-8",
                              env={**os.environ, **variables}, check=False, timeout=support.ANSWER_TIMEOUT_S)

    def groups(self, line, *more):
        done = self.program(f"{line} --format json", *more)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.warnings, self.clusters = done.stderr, json.loads(done.stdout)["clusters"]
        return {group["description"]: sorted(pathlib.Path(path).stem for path in group["image_ids"]) for group in self.clusters}

    def assert_refused(self, options, reason):
        with self.subTest(options, reason=reason):
            done = self.program(f"cluster new {options}", *support.ONNX_MODEL)
            self.assertEqual((done.returncode > 0, done.stdout), (True, ""))
            self.assertRegex(done.stderr, reason)
            self.assertNotIn("Sanitizer", done.stderr)

    def test_a_folder_and_its_saved_classifier_sort_alike(self):
        self.put("new", "mushroom-1", "balloon-5", "clock-5")
        groups = self.groups("cluster new --like sorted/ --save-classifier saved --copy-to out")
        self.assertEqual(groups, {name: [f"{kind}-1", f"{kind}-5"] for name, kind in CLASSES.items()} | {"Other photos": ["mushroom-1"]})
        self.assertEqual(len(list(self.home.glob("out/SKU 4711/clock-1.jpg"))), 1)
        learnt = self.clusters
        shutil.rmtree(self.home / "sorted")
        self.groups("cluster new --like saved")
        self.assertEqual(self.clusters, learnt)
        self.assert_refused("--like saved", "needs the model efficientnet-lite2")

    def test_any_run_sorts_the_next_delivery_and_new_kinds_get_groups(self):
        self.groups("cluster -r sorted --save-classifier first")
        saved = json.loads((self.home / "first").read_bytes())
        for one in saved["classes"]:
            one["name"] = "Time" if "clock" in one["name"] else "mushrooms"
        (self.home / "first").write_text(json.dumps(saved), encoding="utf-8")
        fungi = [f"mushroom-{n}" for n in (1, 2, 3, 4)]
        self.put("new", *fungi)
        known = {"Time": ["clock-1"], "mushrooms": ["balloon-1"]}
        self.assertEqual(self.groups("cluster new --like first"), known | {"Other photos": fungi})
        self.assertEqual(self.groups("cluster new --like first --new-groups --save-classifier second"), known | {"mushrooms (2)": fungi})
        self.put("last", "mushroom-5", "clock-5")
        self.assertEqual(self.groups("cluster last --like second"), {"Time": ["clock-5"], "mushrooms (2)": ["mushroom-5"]})

    def test_a_sorted_folder_is_saved_whole_with_the_users_names(self):
        self.groups("cluster -r sorted --copy-to out")
        next(self.home.glob("out/*clock*")).rename(self.home / "out/07 Time")
        self.put("more", "balloon-4")
        self.groups("cluster more --copy-to out --save-classifier saved")
        self.assertEqual(self.groups("cluster new --like saved")["Time"], ["clock-1"])

    def test_a_dry_run_tells_of_a_mixed_folder_and_its_advice_splits_it(self):
        self.groups("cluster -r sorted --copy-to out")
        self.put("out/05 things", *(f"{kind}-{n}" for kind in ("mushroom", "traffic-light") for n in (1, 2, 3, 4)))
        self.put("more", "balloon-4")
        advice = self.program("cluster more --move-to out --dry-run").stderr
        self.assertEqual(advice.count("holds several kinds"), 1)
        self.assertRegex(advice, '"05 things" holds.*(mushrooms.*traffic|traffic.*mushrooms)')
        (self.home / "out/05 things").rename(self.home / "things")
        self.assertEqual([len(names) for names in self.groups("cluster things --move-to out").values()], [4, 4])

    def test_unusable_examples_are_named_and_no_example_is_sorted(self):
        self.put("sorted/empty")
        self.put("sorted", "mug-1")
        self.put("sorted/twice", "clock-3")
        (self.home / "sorted/twice/broken.jpg").write_text("lost")
        self.assertEqual(self.groups("cluster -r . --like sorted"), self.expected)
        for warning in ('"empty"', "sorted/mug-1.jpg", "twice/broken.jpg", "sorted/SKU 4711/clock-3.jpg and sorted/twice/clock-3.jpg"):
            self.assertIn(warning, self.warnings)

    def test_one_example_beside_the_new_images(self):
        shutil.rmtree(self.home / "sorted")
        self.put("clocks", "clock-1")
        self.assertEqual(self.groups("cluster new --like ."), {"clocks": ["clock-1"], "Other photos": ["balloon-1"]})

    def test_a_new_kind_gets_its_folder_alone_or_among_strangers(self):
        self.put("first", "mug-1", "clock-1")
        self.put("alone", *(f"balloon-{n}" for n in (1, 2, 3)))
        self.put("among", *(f"mushroom-{n}" for n in (1, 2, 3)), "candle-1", "traffic-light-1")
        for delivery in ("first", "alone", "among"):
            self.program(f"cluster {delivery} --copy-to out").check_returncode()
        kinds = [sorted(path.stem[:-2] for path in folder.iterdir()) for folder in sorted(self.home.glob("out/[!.]*"))]
        self.assertEqual(kinds, [["balloon"] * 3, ["mushroom"] * 3, ["candle", "clock", "mug", "traffic-light"]])

    def test_a_collection_teaches_its_corrections_but_no_excluded_image(self):
        self.program("collections add sorted --name shop --into clocks,balloons").check_returncode()
        self.program("collections rename shop clocks Gifts").check_returncode()
        self.program("collections exclude shop", *self.home.glob("sorted/*/balloon-*")).check_returncode()
        shutil.rmtree(self.home / "sorted/SKU 4711")  # the stored embeddings are enough
        self.assertEqual(self.groups("cluster new --like shop"), {"Gifts": ["clock-1"], "Other photos": ["balloon-1"]})

    def test_what_cannot_work_is_refused(self):
        for option in ("--into mugs", "--by person", "--strategy kmeans", "--clusters 2"):
            self.assert_refused(f"--like sorted {option}", f"cannot be used with.* {option.split()[0]}")
        self.assert_refused("--new-groups", "needs --like")
        self.assertIn("the result has no groups", self.program("cluster new --save-classifier saved").stderr)
        self.assert_refused("--like sorted --copy-to new", "empty")
        self.assert_refused("--like new", "read as a folder.* subfolder")
        self.assert_refused("--like missing", "No such file or folder")
        for n in range(2001):
            self.put(f"many/{n}")
            (self.home / f"many/{n}/a.jpg").touch()
        self.assert_refused("--like many", "2000 classes")

    def test_the_stored_format_is_read_and_checked(self):
        self.assertEqual(self.groups("cluster new", "--like", STORED, *support.ONNX_MODEL), self.expected)
        stored = json.loads(STORED.read_bytes())
        changes = [({"format": 2}, "newer"), ({"classes": stored["classes"][1:]}, "damaged"), ({"dimensions": 1}, "numbers"),
                   ({"models": stored["models"] * 2}, "needs SigLIP")]
        for value, dim, reason in (("nan", 1, "numbers"), ("1e30", 1, "numbers"), ("0", 1, "its models have")):
            numbers = base64.b64encode(struct.pack(">f", float(value)) * (2 * dim + 2))
            changes.append(({"classes": [{"name": "a", "numbers": numbers.decode()}], "dimensions": dim,
                             "sha256": hashlib.sha256(numbers).hexdigest()}, reason))
        for change, reason in changes:
            (self.home / "saved").write_text(json.dumps(stored | change))
            self.assert_refused("--like saved", f"--like saved: .*{reason}")
        self.assert_refused("--like new/clock-1.jpg", "not a saved classifier")


if __name__ == "__main__":
    support.main()

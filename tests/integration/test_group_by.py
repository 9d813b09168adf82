# SPDX-License-Identifier: Apache-2.0
"""`--by` and `--into` in a single run, without SigLIP."""
import collections
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

import server as support
import tiny_checkpoint

OTHER = "Other photos"
FILES = sorted(str(path) for path in pathlib.Path(support.SAMPLES).glob("*.jpg"))
CONCEPTS = pathlib.Path(os.environ.get("ICA_TEST_PHOTOS") or pathlib.Path(support.HERE, "../../deps/photos")) / "concepts/photos"


def setUpModule():
    """Nearly every run has the same photos, so they share a cache of embeddings."""
    cache = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(cache.cleanup)
    os.environ.update(ICA_NO_CACHE="0", ICA_CACHE_DIR=cache.name)


def run(*flags, files=FILES):
    return subprocess.run([support.PROGRAM, "cluster", "-q", "-f", "json", *flags, *files], capture_output=True, text=True, check=False)


def groups_of(document):
    return {group["description"]: {pathlib.Path(image).stem for image in group["image_ids"]} for group in document["clusters"]}


def shots(*kinds):
    return {f"{kind}-{n + 1}" for kind in kinds for n in range(5)}


class GroupBy(unittest.TestCase):
    def result(self, *flags, files=FILES):
        done = run(*flags, files=files)
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(done.stdout)

    def groups(self, *flags, files=FILES):
        return groups_of(self.result(*flags, files=files))

    def test_a_path_gives_its_last_part_unless_another_has_it_too(self):
        groups = self.groups("--into", "Kitchen > Mugs\nWall > Clocks\nTower > Clocks\n")
        self.assertEqual(groups["Mugs"], shots("mug"))
        self.assertNotIn("Clocks", groups)

    def test_a_pasted_tree_gives_nested_folders(self):
        tree = ".\n├── Home\n│   └── Kitchen\n│       └── Mugs\n├── ..\n│   └── Candles\n└── Clocks\n\n7 directories\n"
        with tempfile.TemporaryDirectory() as folder:
            names, target = pathlib.Path(folder, "tree.txt"), pathlib.Path(folder, "sorted")
            names.write_text(tree, encoding="utf-8")
            self.result("--into", names, "--copy-to", target, files=[path for path in FILES if "mug" not in path])
            self.result("--into", names, "--copy-to", target)
            found = collections.defaultdict(set)
            for file in target.rglob("*.jpg"):
                found[re.sub(r"\d\d ", "", str(file.parent.relative_to(target)))].add(file.stem)
        self.assertEqual(set(found), {"Home/Kitchen/Mugs", "_/Candles", "Clocks", OTHER})
        self.assertEqual(found["Home/Kitchen/Mugs"], shots("mug"))

    def test_a_collection_is_exported_to_the_same_nested_folders_twice(self):
        with tempfile.TemporaryDirectory() as folder:
            target = pathlib.Path(folder, "sorted")
            show = ["show", support.SAMPLES, "--copy-to", target]
            for command in ["add", support.SAMPLES, "--into", "Home/Kitchen/Mugs, Home/Clocks, Home/Kitchen/Candles"], show, show:
                subprocess.run([support.PROGRAM, "collections", *command, "-q"], env=os.environ | {"XDG_DATA_HOME": folder},
                               stdout=subprocess.DEVNULL, check=True)
            self.assertEqual({file.stem for file in target.glob("Home/Kitchen/* Mugs/*.jpg")}, shots("mug"))

    def test_a_name_that_descriptions_never_use_gets_its_images(self):
        self.assertEqual(self.groups("--into", "analogue clocks, mugs")["analogue clocks"], shots("clock"))

    def test_groups_are_called_as_typed_and_the_rest_is_other(self):
        self.assertEqual(self.groups("--into", " CLOCKS,canecas ,, clocks, Other photos, receipts"),
                         {"CLOCKS": shots("clock"), "canecas": shots("mug"),
                          OTHER: shots("balloon", "candle", "mushroom", "traffic-light")})

    def test_a_few_photos_that_fit_no_name_are_not_forced_into_one(self):
        files = [path for path in FILES if pathlib.Path(path).stem in shots("mug", "clock", "mushroom", "balloon")]
        self.assertEqual(self.groups("--into", "Mugs, Clocks, Mushrooms", files=files)[OTHER], shots("balloon"))

    def test_empty_categories_are_reported(self):
        self.assertIn("No image fits: receipts, zebras.", self.result("--into", "receipts, clocks, zebras")["reason"])
        self.assertNotIn("No image", self.result("--into", "clocks, mugs")["reason"])

    def test_doubts_are_a_notice_where_the_output_has_no_place_for_them(self):
        def notices(names, *flags):
            return subprocess.run([support.PROGRAM, "cluster", "--into", names, *flags, *FILES], capture_output=True, text=True, check=True).stderr

        self.assertIn(": No image fits: zebras.\n", notices("clocks, zebras", "-f", "csv"))
        self.assertNotIn("No image", notices("clocks, mugs", "-f", "csv"))
        self.assertNotIn("No image", notices("clocks, zebras"))
        self.assertEqual(notices("clocks, zebras", "-f", "csv", "-q"), "")

    def test_names_that_do_not_tell_the_images_apart_are_called_poor(self):
        self.assertIn("The names fit these images poorly", self.result("--into", "lamps, toys, tools, bottles")["reason"])
        self.assertNotIn("poorly", self.result("--into", "mugs, clocks, zebras")["reason"])

    def test_a_name_may_have_alternatives(self):
        self.assertEqual(self.groups("--into", "clocks or mugs")["clocks or mugs"], shots("clock", "mug"))

    def test_a_single_image_is_sorted_too(self):
        mug = [f"{support.SAMPLES}/mug-1.jpg"]
        self.assertEqual(self.groups("--into", "clocks, mugs", files=mug), {"mugs": {"mug-1"}})
        self.assertEqual(self.groups("--into", "dogs", files=mug), {OTHER: {"mug-1"}})

    def test_a_file_of_names_as_people_save_it(self):
        expected = self.groups("--into", "relógios, mugs")
        for text, encoding in (("relógios\r\n\r\nmugs\r\n", "utf-16"), ("relógios,mugs\n", "utf-8-sig"), ("relógios,\rmugs,", "cp1252")):
            with self.subTest(encoding), tempfile.NamedTemporaryFile(suffix=".TXT") as file:
                pathlib.Path(file.name).write_bytes(text.encode(encoding))
                self.assertEqual(self.groups("--into", file.name), expected)

    def test_other_separators_and_tables(self):
        files = [f"{support.SAMPLES}/mug-1.jpg", f"{support.SAMPLES}/clock-1.jpg"]
        with tempfile.NamedTemporaryFile(suffix=".labels") as file:
            pathlib.Path(file.name).write_text("id,name\n0,mugs\n1,clocks\n", encoding="utf-8")
            for names in ("mugs; clocks", file.name):
                self.assertEqual(self.groups("--into", names, files=files), {"mugs": {"mug-1"}, "clocks": {"clock-1"}})

    def test_every_aspect_ignores_the_order_of_the_images(self):
        for aspect in ("colour", "setting", "style", "time-of-day", "subject,colour"):
            with self.subTest(aspect):
                self.assertEqual(self.groups("--by", aspect), self.groups("--by", aspect, files=FILES[::-1]))

    @unittest.skipUnless(CONCEPTS.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_most_real_photos_get_their_value(self):
        for aspect, values in (("setting", {"beach": "on the beach", "snowboarder": "in the snow", "kitchen": "in the kitchen", "receipt": OTHER}),
                               ("style", {"cat": "photos", "receipt": "documents", "line?drawing": "drawings"}),
                               ("time-of-day", {"snowboarder": "by day", "sunset": "at sunrise or sunset", "night": "at night", "kitchen": OTHER})):
            files = {kind: sorted(map(str, CONCEPTS.glob(f"{kind}/*")))[:8] for kind in values}
            result = self.result("--by", aspect, files=[path for paths in files.values() for path in paths])
            found = {image: group["description"] for group in result["clusters"] for image in group["image_ids"]}
            for kind, value in values.items():
                with self.subTest(aspect, kind=kind):
                    counts = collections.Counter(found[path] for path in files[kind])
                    self.assertGreater(counts[value], len(files[kind]) / 2, counts)

    def test_things_have_no_activity(self):
        self.assertEqual(list(self.groups("--by", "activity")), [OTHER])

    def test_colours_as_an_aspect_as_names_and_nested(self):
        colours = self.groups("--by", "colour")
        self.assertEqual(self.groups("--by", "colour", "--language", "es")["rojo"], colours["red"])
        self.assertEqual(self.groups("--into", "Red")["Red"], colours["red"])
        nested = self.result("--into", "mugs", "--by", "colour")
        self.assertEqual([theme["description"] for theme in nested["themes"]], ["mugs", OTHER])
        for colour, images in colours.items():
            self.assertEqual(groups_of(nested).get(f"mugs, {colour}", set()), images & shots("mug"))

    def test_an_aspect_divides_the_groups_of_the_default(self):
        default = self.groups()
        for aspects in "subject,colour", "colour,subject", "subject,style":
            for name, images in self.groups("--by", aspects).items():
                self.assertTrue(name.endswith(OTHER) or any(images <= whole for whole in default.values()), name)
        self.assertEqual(self.groups("--by", "subject,style")["mushrooms, photos"], default["mushrooms"])

    def test_a_colour_agrees_with_its_noun(self):
        red = self.groups("--by", "colour")["red"] & shots("mushroom", "candle")
        self.assertTrue(red)
        for language, names in (("en", ("red mushrooms", "red candles")), ("pt", ("cogumelos vermelhos", "velas vermelhas")),
                                ("es", ("hongos rojos", "velas rojas"))):
            groups = self.groups("--by", "subject,colour", "--language", language)
            self.assertEqual(set().union(*(groups.get(name, ()) for name in names)), red, groups)
        for aspects, theme in ("subject,colour", "Mushrooms"), ("colour,subject", "Red"):
            self.assertIn(theme, [one["description"] for one in self.result("--by", aspects)["themes"]])

    def test_errors_name_their_cause(self):
        for flags, message in ((["--into", "mugs, recepts"], 'Unknown word "recepts"; did you mean "receipts"'),
                               (["--into", ",,"], "at least one name"),
                               (["--into", "?!"], "does not say what"),
                               (["--into", "é" * 64], "127 bytes"),
                               (["--into", ",".join(map(str, range(501)))], "500 names"),
                               (["--into", "mugs," * 1000], "4096 bytes"),
                               (["--into", "missing.txt"], "missing.txt"),
                               (["--by", "smell"], "one of subject, colour"),
                               (["--by", "colour,colour"], "two different aspects"),
                               (["--by", "colour,style", "--into", "mugs"], "two different aspects"),
                               (["--by", "colour", "--clusters", "3"], "cannot be used with"),
                               (["--by", "colour", *support.SMALL_MODEL], "or one with a text encoder")):
            with self.subTest(message):
                done = run(*flags)
                self.assertEqual(done.returncode, 5 if message == "missing.txt" else 2)
                self.assertIn(message, done.stderr)


class OtherModel(unittest.TestCase):
    """A tiny model with a text encoder. Its weights are random, so published/embeddings tests what it sorts where."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.store = ("--models-dir", self.folder / "models")
        self.command("models", "add", tiny_checkpoint.write("siglip", self.folder / "checkpoint"), "--name", "tiny")

    def command(self, *arguments):
        done = subprocess.run([support.PROGRAM, *arguments, *self.store], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def groups(self, *flags, files=FILES):
        return groups_of(json.loads(self.command("cluster", "-f", "json", "--model", "tiny", *flags, *files)))

    def test_any_words_are_categories_in_runs_and_collections(self):
        names = ["zorbing gear", "quokkas", "things to drink from"]
        groups = self.groups("--into", ", ".join(names))
        self.assertLessEqual(set(groups), {*names, OTHER})
        self.assertTrue(set(groups) & set(names))
        self.assertEqual(self.groups("--into", ", ".join(names[::-1]), files=FILES[::-1]), groups)

        store = ("--collections", self.folder / "collections")
        self.command("collections", "add", support.SAMPLES, "--name", "all", *store)
        self.command("collections", "regroup", "all", "--name", "mine", "--model", "tiny", "--into", ", ".join(names), *store)
        self.assertEqual(groups_of(json.loads(self.command("collections", "show", "all", "--grouping", "mine", "-f", "json", *store))), groups)

    def test_an_aspect_divides_the_models_own_groups(self):
        table = pathlib.Path(support.HERE, "../../data/concepts/aspects.tsv").read_text(encoding="utf-8")
        colours = self.groups("--by", "colour")
        self.assertLessEqual(set(colours), {OTHER, *re.findall(r"^(\w+)\t.*\tcolour\t", table, re.MULTILINE)})
        subjects = self.groups()
        for images in self.groups("--by", "colour,subject").values():
            self.assertTrue(any(images <= others for others in colours.values()))
            self.assertLessEqual(sum(len(others) > 1 and bool(images & others) for others in subjects.values()), 1)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""The whole main job, from the stored embeddings of real photos to named groups."""
import array
import collections
import functools
import math
import os
import pathlib
import random
import re
import struct
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench"))
import photo_sets

TOOL = pathlib.Path(os.environ["ICA_TEST_PROGRAM"]).with_name("group_embeddings")
DIM = 2048
Group = collections.namedtuple("Group", "theme name kinds rows")


def load(name):
    levels = (ROOT / f"tests/data/main-job/{name}.i8").read_bytes()
    return tuple((photo.labels[0], levels[row * DIM:(row + 1) * DIM])
                 for row, photo in enumerate(photo_sets.manifest(name)))


GROCERIES, OBJECTS, MIXED = load("groceries"), load("objects67"), load("mixed")
ACTIVITIES, CLOTHING = load("activities"), load("clothing")
ALL = GROCERIES + OBJECTS


@functools.cache
def cluster(photos, *options):
    header = f"{{'descr': '<f4', 'fortran_order': False, 'shape': ({len(photos)}, {DIM}), }}\n".encode()
    numbers = array.array("f", array.array("b", b"".join(levels for _, levels in photos)))
    with tempfile.NamedTemporaryFile() as file:
        file.write(b"\x93NUMPY\1\0" + struct.pack("<H", len(header)) + header + numbers.tobytes())
        file.flush()
        output = subprocess.check_output([TOOL, "cluster", *options, file.name], text=True)
    return [Group(theme, name, [photos[int(row)][0] for row in rows], set(rows))
            for _, theme, name, *rows in (line.split("\t") for line in output.splitlines())]


def adjusted_rand_index(groups):
    members = [(number, kind) for number, group in enumerate(groups) for kind in group.kinds]
    both, found, true = (sum(math.comb(n, 2) for n in collections.Counter(labels).values())
                         for labels in (members, *zip(*members, strict=True)))
    chance = found * true / math.comb(len(members), 2)
    return (both - chance) / ((found + true) / 2 - chance)


class MainJob(unittest.TestCase):
    def test_most_kinds_get_their_own_group_at_any_effort(self):
        for options, floor in ((), 0.66), (("--effort", "normal"), 0.55), (("--effort", "quick"), 0.45):
            with self.subTest(options):
                self.assertGreater(adjusted_rand_index(cluster(ALL, *options)), floor)

    def test_siglip_sees_every_image_by_default(self):
        self.assertTrue(cluster(ALL) == cluster(ALL, "--effort", "best"))

    def test_the_order_of_the_images_does_not_matter(self):
        self.assertTrue([group[:3] for group in cluster(ALL)]
                        == [group[:3] for group in cluster(ALL[::-1], "--threads", "1")])

    def test_shirts_of_many_styles_are_not_named_after_one(self):
        for photos in CLOTHING, CLOTHING[::3]:
            self.assertEqual(max(cluster(photos), key=lambda group: group.kinds.count("shirt")).name, "shirts")

    def test_a_few_kinds_stay_whole(self):
        self.assertGreater(adjusted_rand_index(cluster(OBJECTS[:80])), 0.85)

    def test_a_set_of_pairs_keeps_them(self):
        draws = [OBJECTS[start:start + 80:8] + OBJECTS[start + 1:start + 81:8] for start in range(0, 480, 120)]
        self.assertGreater(sum(adjusted_rand_index(cluster(photos)) for photos in draws) / len(draws), 0.85)

    def test_by_looks_twenty_photos_find_their_pairs_and_leave_the_rest_alone(self):
        draws = [OBJECTS[start:start + 120:8] + OBJECTS[start + 1:start + 41:8] for start in range(0, 480, 120)]
        self.assertGreater(sum(adjusted_rand_index(cluster(photos, "--themes", "off")) for photos in draws) / len(draws), 0.72)

    def test_the_parts_of_a_long_theme_are_coarser_groups(self):
        groups = [group for group in cluster(GROCERIES, "--clusters", "150") if ": " in group.theme]
        n_straddling = 0
        for count in "4", "12":
            for coarse in cluster(GROCERIES, "--clusters", count):
                inside = {group.theme for group in groups if group.rows <= coarse.rows}
                outside = {group.theme for group in groups if not group.rows <= coarse.rows}
                for theme in inside & outside:  # then the coarser group lies within this part
                    self.assertEqual([theme], [t for t in inside if t.startswith(theme.split(":")[0])])
                    n_straddling += 1
        self.assertGreater(n_straddling, 0)

    def test_names_say_the_kind(self):
        n_named = sum(kind.split()[-1] in group.name for group in cluster(ALL) for kind in group.kinds)
        self.assertGreater(n_named / len(ALL), 0.62)

    def test_few_images_have_an_empty_name(self):
        empty = [group for group in cluster(ALL) if re.search(r"\d\)$|^(other|more|unnamed) |picture", group.name)]
        self.assertLess(sum(len(group.kinds) for group in empty) / len(ALL), 0.1)

    def test_rare_kinds_have_their_own_words(self):
        self.assertLessEqual({"okapis", "ibises", "stegosauruses"}, {group.name for group in cluster(ALL)})

    def test_varieties_are_told_apart(self):
        self.assertLessEqual({"green apples", "red apples"}, {group.name for group in cluster(ALL)})

    def test_a_group_with_weak_evidence_has_the_theme_of_its_name(self):
        groups = [group for group in cluster(ALL, "--effort", "quick") if len(group.kinds) > 1]
        self.assertIn("pandas", [group.name for group in groups])
        self.assertEqual({"unnamed group"}, {group.name for group in groups if group.theme == "Other photos"
                                             and "(" not in group.name})

    def test_a_narrow_theme_stays(self):
        themes = {group.name: group.theme for group in cluster(ALL)}
        self.assertEqual(["Furniture", "Objects"], [themes["chairs"], themes["wheelchairs"]])
        self.assertEqual(["Musical instruments"] * 2, [themes["accordions"], themes["mandolins"]])

    def test_a_long_theme_is_divided(self):
        groups = [group for group in cluster(GROCERIES, "--clusters", "150") if len(group.kinds) > 1]
        sizes = collections.Counter(group.theme for group in groups)
        self.assertLessEqual(max(sizes.values()), 30)
        self.assertTrue([theme for theme in sizes if theme.startswith("Fruit") and ": " in theme], sizes)


class PlainBaselines(unittest.TestCase):
    def test_sorting_by_names_loses_little_to_the_tree_alone(self):
        for photos in ACTIVITIES, ACTIVITIES[::2], CLOTHING, GROCERIES:
            self.assertGreater(adjusted_rand_index(cluster(photos)), adjusted_rand_index(cluster(photos, "--themes", "off")) - 0.03)

    def test_another_number_of_groups_is_another_cut_of_the_same_ones(self):
        coarse, default, fine = (cluster(ACTIVITIES, *options) for options in (("--clusters", "8"), (), ("--granularity", "0.5")))
        for parts, wholes in (default, coarse), (fine, default):
            self.assertGreater(len(parts), len(wholes))
            self.assertTrue(all(any(part.rows <= whole.rows for whole in wholes) for part in parts))
        self.assertGreater(adjusted_rand_index(coarse), 0.45)

    def test_colours_divide_the_groups_of_the_default(self):
        """The colours are model-labelled."""
        lines = (ROOT / "tests/data/descriptions/clothing-colours.tsv").read_text(encoding="utf-8").splitlines()
        colours = dict(line.split("\t") for line in lines if not line.startswith("#"))
        files = [f"{photo.file.parent.name}/{photo.file.name}" for photo in photo_sets.manifest("clothing")]
        groups = cluster(CLOTHING, "--by", "subject,colour")
        self.assertTrue(all(any(group.rows <= whole.rows for whole in cluster(CLOTHING)) for group in groups))
        self.assertLessEqual({"black shoes", "blue dresses", "blue T-shirts"}, {group.name for group in groups})
        n_right = sum(group.name.split()[0] in colours.get(files[int(row)], "").split("|") for group in groups for row in group.rows)
        self.assertGreater(n_right / len(colours), 0.78)

    def test_names_sort_very_unequal_classes_and_keep_out_unrelated_photos(self):
        """Among the T-shirts, the nearest name is right for 0.76."""
        names = ["dress", "hat", "pants", "shirt", "shoes", "shorts", "skirt", "t-shirt"]
        for largest in "t-shirt", "shoes", "dress":
            photos = tuple(photo for row, photo in enumerate(CLOTHING) if photo[0] == largest or (row % 20 == 0 and photo[0] in names))
            for unrelated in (), MIXED[::4]:
                with self.subTest(largest, unrelated=len(unrelated)):
                    pairs = [(kind, group.name) for group in cluster(photos + unrelated, "--into", ",".join(names)) for kind in group.kinds]
                    self.assertGreater(sum(kind == name for kind, name in pairs) / len(photos), 0.8 if largest == "t-shirt" else 0.88)
                    self.assertLess(sum(kind not in names and name in names for kind, name in pairs), 3)

    def test_images_that_look_alike_stay_although_every_name_is_weak(self):
        """Each garment is blended with the same other photo, as faint defects are with the part that has them."""
        def blend(levels):
            pairs = zip(array.array("b", levels), array.array("b", GROCERIES[0][1]), strict=True)
            return array.array("b", [round(0.4 * own + 0.6 * shared) for own, shared in pairs]).tobytes()

        names = ["dress", "hat", "pants", "shoes"]
        photos = tuple((kind, blend(levels)) for kind, levels in CLOTHING if kind in names)
        n_right = sum(group.kinds.count(group.name) for group in cluster(photos, "--into", ",".join(names)))
        self.assertGreater(n_right / len(photos), 0.9)


class MixedPhotos(unittest.TestCase):
    def draws(self, size, count):
        return [tuple(random.Random(f"{size} {seed}").sample(MIXED, size)) for seed in range(count)]

    def test_most_find_company_of_their_broad_kind(self):
        for size, count, options, floor in (25, 8, (), 0.6), (60, 3, (), 0.75), (60, 3, ("--effort", "quick"), 0.7):
            with self.subTest(size=size, options=options):
                parts = [(n, len(group.kinds)) for photos in self.draws(size, count) for group in cluster(photos, *options)
                         for n in collections.Counter(group.kinds).values()]
                self.assertGreater(sum(n for n, total in parts if n >= 3 and 2 * n > total) / size / count, floor)
                self.assertLess(sum(n for n, total in parts if 2 * n <= total) / size / count, 0.2)

    def test_a_library_has_few_strays_and_no_twins(self):
        groups = cluster(MIXED)
        self.assertLess(sum(len(group.rows) for group in groups if len(group.rows) < 3) / len(MIXED), 0.13)
        self.assertEqual([group.name for group in groups if re.search(r"\d\)$|^unnamed", group.name)], [])

    def test_neither_order_nor_language_matters(self):
        self.assertEqual([group.kinds for group in cluster(MIXED)],
                         [group.kinds for group in cluster(MIXED[::-1], "--language", "pt", "--threads", "1")])

    def test_copies_stay_together_and_are_no_company(self):
        groups = cluster(2 * self.draws(25, 1)[0])
        self.assertLess(len(groups), 12)
        for group in groups:
            self.assertEqual({str((int(row) + 25) % 50) for row in group.rows}, group.rows)

    def test_coarser_groups_are_broader_and_have_names(self):
        coarse = cluster(MIXED, "--clusters", "8")
        self.assertGreater(adjusted_rand_index(coarse), 0.55)
        self.assertLessEqual({"animals", "food and drink"}, {group.name for group in coarse})
        for group in coarse + cluster(MIXED, "--granularity", "-0.5"):
            self.assertNotIn("unnamed", group.name)
        for group in cluster(MIXED):
            self.assertTrue(any(group.rows <= whole.rows for whole in coarse), group.name)

    def test_without_themes_only_looks_count(self):
        self.assertGreater(len(cluster(self.draws(25, 1)[0], "--themes", "off")), 15)

    def test_products_that_share_a_name_stay_apart_among_them(self):
        apples = tuple(photo for photo in GROCERIES if "apple" in photo[0].split())
        self.assertGreaterEqual(sum("apple" in group.kinds[0] for group in cluster(apples + MIXED)), 2)


if __name__ == "__main__":
    unittest.main()

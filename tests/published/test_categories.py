# SPDX-License-Identifier: Apache-2.0
"""`--by` and `--into` with the published SigLIP."""
import collections
import json
import math
import os
import pathlib
import random
import shutil
import subprocess
import tempfile
import unittest

import hub
import server as support

SIGLIP = "siglip-base-patch16-224"
CONCEPTS = pathlib.Path(os.environ["ICA_TEST_PHOTOS"]) / "concepts/photos"
WHITE, BLACK = (255, 255, 255), (0, 0, 0)
PALETTE = ((31, 119, 180), (255, 127, 14), (44, 160, 44), (214, 39, 40), (148, 103, 189))
SIDE = 128
SHOTS = 6


def bitmap(side, colour_at):
    """A square BMP, with y pointing up. `side` is a multiple of 4, so rows need no padding."""
    pixels = b"".join(bytes(colour_at(x, y)[::-1]) for y in range(side) for x in range(side))
    fields = (54 + len(pixels), 0, 54, 40, side, side, 24 << 16 | 1, 0, 0, 0, 0, 0, 0)
    return b"BM" + b"".join(field.to_bytes(4, "little") for field in fields) + pixels


def bars(rng, is_horizontal):
    lengths = [rng.randrange(30, 120) for _ in PALETTE]

    def colour_at(x, y):
        across, along = (y, x) if is_horizontal else (x, y)
        bar, offset = divmod(across - 16, 21)
        if min(x, y) == 10 or (min(x, y) in (7, 8, 9) and max(x, y) % 21 == 2):
            return BLACK
        return PALETTE[bar] if 0 <= bar < len(PALETTE) and offset < 15 and 10 < along < lengths[bar] else WHITE
    return bitmap(SIDE, colour_at)


def pie(rng):
    cuts = [rng.uniform(-math.pi, math.pi) for _ in PALETTE[1:]]

    def colour_at(x, y):
        x, y = x - SIDE / 2, y - SIDE / 2
        return PALETTE[sum(math.atan2(y, x) > cut for cut in cuts)] if math.hypot(x, y) < 50 else WHITE
    return bitmap(SIDE, colour_at)


def sprite(rng):
    """A symmetric creature of 8 x 8 blocks."""
    colours = (WHITE, BLACK, rng.choice(PALETTE))
    blocks = collections.defaultdict(lambda: rng.choices(colours, (3, 1, 4))[0])
    return bitmap(40, lambda x, y: blocks[min(x, 39 - x) // 4, y // 4] if 4 <= min(x, y) and max(x, y) < 36 else WHITE)


def cell(rng):
    """Grey grains between dark bars, like an inspector's shot of a solar cell."""
    grains = collections.defaultdict(lambda: rng.randrange(90, 130))

    def colour_at(x, y):
        is_dark = y % 43 in (20, 21, 22) or min(x, y, SIDE - 1 - x, SIDE - 1 - y) < 3
        return (30 if is_dark else grains[x // 6, y // 6],) * 3
    return bitmap(SIDE, colour_at)


class Categories(unittest.TestCase):
    def setUp(self):
        self.models = hub.pull(SIGLIP)
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def draw(self, kind, make):
        (self.folder / kind).mkdir()
        for number in range(SHOTS):
            (self.folder / kind / f"{number}.bmp").write_bytes(make(random.Random(number)))

    def copy(self, kind, pattern, limit=SHOTS):
        (self.folder / kind).mkdir()
        for photo in sorted(CONCEPTS.glob(pattern))[:limit]:
            shutil.copy(photo, self.folder / kind)

    def sort(self, *flags):
        """For each kind, how many of its images each group has."""
        result = json.loads(subprocess.check_output(
            [support.PROGRAM, "cluster", "-r", self.folder, *flags, "-q", "-f", "json", "--models-dir", self.models]))
        counts = collections.defaultdict(collections.Counter)
        for group in result["clusters"]:
            for image in group["image_ids"]:
                counts[pathlib.Path(image).parent.name][group["description"]] += 1
        return counts

    def assert_mostly(self, counts, values):
        for kind, value in values.items():
            self.assertGreater(counts[kind][value], counts[kind].total() / 2, counts)

    def test_class_names_may_leave_out_the_subject(self):
        self.draw("horizontal_bar", lambda rng: bars(rng, is_horizontal=True))
        self.draw("vertical_bar", lambda rng: bars(rng, is_horizontal=False))
        self.draw("pie", pie)
        kinds = ("horizontal_bar", "vertical_bar", "pie")
        self.assert_mostly(self.sort("--into", ",".join(kinds)), {kind: kind for kind in kinds})
        for counts in self.sort("--into", "cats, zebras").values():
            self.assertEqual(list(counts), ["Other photos"])

    def test_a_few_images_of_one_kind_are_placed_although_every_name_is_weak(self):
        self.draw("cell", cell)
        self.assertNotIn("Other photos", self.sort("--into", "good cells, bad cells")["cell"])
        self.assertEqual(list(self.sort("--into", "cats, zebras")["cell"]), ["Other photos"])

    @unittest.skipUnless(CONCEPTS.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_names_are_read_as_typed_and_keep_their_kinds(self):
        for kind in "watch", "lime", "cat":
            self.copy(kind, f"{kind}/*")
        self.assert_mostly(self.sort("--into", "clocks and watches, laptops or limes, pets"),
                           {"watch": "clocks and watches", "lime": "laptops or limes", "cat": "pets"})

    def test_sprites_are_not_photos(self):
        self.draw("sprite", sprite)
        self.draw("pie", pie)
        self.assert_mostly(self.sort("--by", "style"), {"sprite": "pixel art", "pie": "charts and maps"})

    @unittest.skipUnless(CONCEPTS.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_people_who_pose_are_not_at_work(self):
        self.copy("group", "group?of?people/open[is]*")
        self.copy("portrait", "portrait/*")
        self.copy("meeting", "class?or?meeting/open[is]*")
        counts = self.sort("--by", "setting")
        self.assert_mostly(counts, {"meeting": "at work or school"})
        self.assertLessEqual((counts["group"] + counts["portrait"])["at work or school"], 1, counts)

    @unittest.skipUnless(CONCEPTS.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_metal_is_gold_or_silver_and_fruit_is_not(self):
        self.copy("watch", "watch/*", limit=20)
        self.copy("lime", "lime/*")
        self.copy("mandarin", "mandarin/*")
        counts = self.sort("--by", "colour")
        self.assertGreaterEqual(min(counts["watch"]["gold"], counts["watch"]["silver"]), 2, counts)
        self.assert_mostly(counts, {"lime": "green", "mandarin": "orange"})


if __name__ == "__main__":
    support.main()

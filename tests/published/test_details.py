# SPDX-License-Identifier: Apache-2.0
"""Details with SigLIP's published text encoder, on the stored embeddings of real photos."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import hub
import server as support
import test_main_job as job

job.TOOL = pathlib.Path(support.REAL_PROGRAM).with_name("group_embeddings")
SIGLIP = "siglip-base-patch16-224"
SAMPLES = pathlib.Path(__file__).resolve().parents[2] / "samples"
FRUIT = pathlib.Path(os.environ["ICA_TEST_PHOTOS"]) / "data/fruit-freshness"
PEPPERS = tuple(photo for photo in job.GROCERIES if "pepper" in photo[0] and ("green" in photo[0] or "red" in photo[0]))
ORANGES = tuple(photo for photo in job.GROCERIES if photo[0].split()[-1] == "orange")

CABBAGES = tuple(photo for photo in job.GROCERIES if "cabbage" in photo[0])


class Details(unittest.TestCase):
    def setUp(self):
        self.models = hub.pull(SIGLIP)
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)

    def names(self, photos, *options, models=None):
        options += ("--themes", "off", "--models-dir", models or self.models)
        return {group.name for group in job.cluster(photos, *options)}

    def test_namesakes_differ_by_colour_and_setting(self):
        self.assertEqual(self.names(PEPPERS, "--clusters", "2"), {"green peppers", "red peppers"})
        self.assertIn("citrus fruit in a hand", self.names(ORANGES, "--clusters", "2"))
        self.assertIn("frutas cítricas na mão", self.names(ORANGES, "--clusters", "2", "--language", "pt"))

    def test_a_damaged_text_encoder_loses_no_name(self):
        damaged = self.folder / SIGLIP
        damaged.mkdir()
        for path in (self.models / SIGLIP).iterdir():
            if path.name.startswith("text."):
                (damaged / path.name).write_bytes(b"damaged")
            else:
                (damaged / path.name).symlink_to(path)
        names = self.names(PEPPERS, "--clusters", "2", "--cache-dir", self.folder / "cache", models=self.folder)
        self.assertEqual(names, {"green peppers", "red peppers"})

    def test_an_unlikely_detail_is_not_said(self):
        self.assertEqual(self.names(CABBAGES), {"cabbages"})  # not "blemished cabbages"

    def log_of_samples(self, n, *options):
        return subprocess.run([support.PROGRAM, "cluster", *sorted(SAMPLES.glob("*.jpg"))[:n], "--no-cache", "--log-level",
                               "debug", "--threads", "1", "--models-dir", self.models, *options],
                              check=True, capture_output=True, text=True).stderr

    def test_the_text_encoder_is_loaded_among_the_images_or_not_at_all(self):
        loading = f" loading {SIGLIP}"
        for options in ((), ("--strategy", "kmeans", "--clusters", "2")):  # SigLIP in the first pass, and in a later one
            _, _, after_text_encoder = self.log_of_samples(3, *options).split(loading)
            self.assertIn(f"{SIGLIP} embeds an image", after_text_encoder)
        self.assertEqual(self.log_of_samples(1).count(loading), 1)
        self.assertEqual(self.log_of_samples(3, "--describer", "none", "--effort", "best").count(loading), 1)

    def collections(self, *arguments):
        return subprocess.check_output([support.PROGRAM, "collections", *arguments, "--quiet", "--models-dir", self.models,
                                        "--collections", self.folder / "store"], text=True)

    def shown(self):
        groups = json.loads(self.collections("show", FRUIT, "--format", "json"))["clusters"]
        return {group["description"]: group["image_ids"] for group in groups}

    @unittest.skipUnless(FRUIT.is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_a_collection_and_a_group_that_the_user_made_get_their_state(self):
        self.collections("add", FRUIT)
        mouldy = self.shown()["mouldy citrus fruit"]
        self.collections("split", FRUIT, *mouldy[:12])
        self.collections("update", FRUIT)
        name, = (name for name, images in self.shown().items() if set(images) == set(mouldy[:12]))
        self.assertRegex(name, "^(rotten|bruised|mouldy) .*(citrus fruit|oranges)")


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Counts inferences, with the default model and a tiny SigLIP: no image and no name is embedded twice."""
import collections
import contextlib
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import tempfile
import unittest

import server as support
from collection_server import Keeper
from tiny_siglip import ROOT, SIGLIP, install_stand_in

DEFAULT = "efficientnet-lite2"
PHOTOS = support.samples()[:4]
NAMES = [f"article {n}x" for n in range(40)]


def inferences(log):
    """{model: images, "text": texts}"""
    return collections.Counter(model if what == "image" else what for model, what in re.findall(r"(\S+) embeds an? (image|text)", log))


class EmbedOnce(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.home = pathlib.Path(tempfile.mkdtemp(prefix="ica-embed-once-"))
        cls.addClassCleanup(shutil.rmtree, cls.home)
        options = install_stand_in(cls.home / "data", "siglip")
        cls.flags = ["--models-dir", options["models_dir"], "--data-dir", options["data_dir"],
                     "--cache-dir", cls.home / "cache", "--log-level", "debug"]

    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=self.home))
        self.photos = self.folder / "photos"
        self.photos.mkdir()
        for name, content in PHOTOS:
            (self.photos / name).write_bytes(content)
        self.environment = {"ICA_NO_CACHE": "0", "XDG_DATA_HOME": str(self.folder), "ICA_COLLECTIONS": str(self.folder / "store")}
        self.empty_cache()

    def empty_cache(self):
        for path in self.home.glob("cache/images.db*"):
            path.unlink()

    def log_of(self, *arguments, program=support.PROGRAM):
        done = subprocess.run([program, *arguments, *self.flags], env={**os.environ, **self.environment},
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def count(self, *arguments, program=support.PROGRAM):
        return inferences(self.log_of(*arguments, self.photos, program=program))

    def serve(self, *flags):
        return Keeper(*self.flags, *flags, environment=self.environment)

    def rebuild(self):
        """A copy of the program with another date."""
        for name in ("lib", "libexec", "share"):
            (self.folder / name).symlink_to(pathlib.Path(support.PROGRAM).resolve().parents[1] / name)
        (self.folder / "bin").mkdir()
        return shutil.copy(support.PROGRAM, self.folder / "bin")

    def test_only_content_model_and_settings_matter(self):
        cluster = ("cluster", "--vocabulary", ",".join(NAMES))
        self.assertEqual(self.count(*cluster), {DEFAULT: 4, SIGLIP: 4, "text": len(NAMES)})
        self.assertNotIn("embeds an image", self.log_of("search", "clock", self.photos))
        self.assertEqual(self.count("embed", "--model", SIGLIP), {})
        self.assertEqual(self.count("collections", "add", "--vocabulary", ",".join([*NAMES, "one more"])), {"text": 1})
        self.log_of("models", "add", ROOT / "tests/data/models/clip-tiny/model.onnx", "--preset", "clip", "--name", "other")
        (self.photos / PHOTOS[0][0]).rename(self.photos / "renamed.jpg")
        self.assertEqual(self.count(*cluster, program=self.rebuild()), {})
        (self.photos / "renamed.jpg").write_bytes(PHOTOS[0][1] + b"\0")
        for options, n in (((), 1), (("--pixels", "exact"), 4), (("--precision", "f32"), 4)):
            self.assertEqual(self.count("embed", "--model", SIGLIP, *options), {SIGLIP: n}, options)

    def test_a_search_serves_a_later_grouping(self):
        self.assertEqual(self.count("search", "clock")[SIGLIP], 4)
        cluster = ("cluster", "--into", "zorbs,quuxes")
        self.assertEqual(list(self.count(*cluster)), ["text"])
        self.assertEqual(self.count(*cluster), {})

    def test_a_server_caches_folders_but_no_uploads(self):
        uploads = support.samples()[4:8]
        with self.serve() as server:
            self.assertEqual(server.send("/v1", uploads[:2], "/cluster").status, 200)
            server.send(server.create("Uploads"), uploads[2:])
            server.wait()
            self.assertEqual(inferences(server.read_log()), {DEFAULT: 4, SIGLIP: 4})
            server.wait(server.create("Folder", folder=str(self.photos)))
        self.assertEqual(self.count("cluster"), {})
        with contextlib.closing(sqlite3.connect(self.home / "cache/images.db")) as database:
            n_rows = database.execute("SELECT count(*) FROM entries").fetchone()[0]
        self.assertEqual(n_rows, 3 * len(PHOTOS))  # facts and two embeddings

    def test_the_update_embeds_a_vocabulary_and_no_read_does(self):
        self.count("collections", "add")
        with self.serve("--no-jobs") as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            answer = server.send_json("PATCH", path + "/groupings/1", {"settings": {"vocabulary": NAMES}}, "*")
            self.assertEqual(answer.status, 202, answer.body)
            group = server.get(path + "/groups")["groups"][0]["id"]
            self.assertIn("suggestions", server.get(f"{path}/groups/{group}/suggestions"))
            server.get(path + "/ungrouped")
            self.assertEqual(inferences(server.read_log()), {})
        self.assertEqual(inferences(self.log_of("collections", "update", "photos")), {"text": len(NAMES)})
        self.empty_cache()  # as on another machine
        without_details = ("--describer", "concepts", "--effort", "normal")  # whose phrases new groups would embed
        self.assertEqual(inferences(self.log_of("collections", "regroup", "photos", "--clusters", "2", *without_details)), {})


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""The feature cache: an image that one command has embedded is not embedded by the next."""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess
import tempfile
import time
import unittest

import server as support
from collection_server import Keeper
from drawn_pictures import draw, encode

SAMPLES = sorted((pathlib.Path(__file__).resolve().parents[2] / "samples").glob("*.jpg"))[:8]


class Cache(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.photos = self.folder / "photos"
        self.photos.mkdir()
        for path in SAMPLES:
            shutil.copy2(path, self.photos)
        self.database = self.folder / "cache/images.db"

    def attempt(self, *arguments, program=support.PROGRAM):
        environment = {name: value for name, value in os.environ.items() if name != "ICA_NO_CACHE"}
        return subprocess.run([program, *map(str, arguments), "--cache-dir", self.folder / "cache"],
                              cwd=self.folder, env=environment, capture_output=True, text=True, timeout=300, check=False)

    def run_program(self, *arguments, **options):
        done = self.attempt(*arguments, **options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def cluster(self, *arguments):
        answer = json.loads(self.run_program("cluster", "photos", "--format", "json", *arguments))
        del answer["timings"]
        return answer

    def cached_cluster(self):
        """An image that has to be decoded would load the network."""
        self.assertEqual(self.loads("cluster", "photos"), 0)
        return self.cluster()

    def test_the_answer_is_the_same(self):
        first = self.cluster()
        self.assertEqual(self.cached_cluster(), first)
        path = self.photos / SAMPLES[0].name
        facts = path.stat()
        path.write_bytes(b"x" * facts.st_size)
        os.utime(path, ns=(facts.st_atime_ns, facts.st_mtime_ns))
        answer = self.cluster()
        self.assertEqual([error["file"] for error in answer["errors"]], [f"photos/{SAMPLES[0].name}"])
        self.assertEqual(len(answer["images"]), len(SAMPLES) - 1)

    def test_commands_share_it(self):
        self.run_program("index", "update", "photos", "--index", "index.db")
        self.assertEqual(len(self.cached_cluster()["images"]), len(SAMPLES))
        self.assertEqual(self.loads("index", "update", "photos", "--index", "other.db"), 0)
        found = self.run_program("search", "--image", SAMPLES[0], "photos", "--index", "other.db", "--format", "paths")
        self.assertIn(SAMPLES[0].name, found.splitlines()[0])

    def test_touched_files_are_only_hashed_again(self):
        shutil.copy2(SAMPLES[0], self.photos / "copy.jpg")
        first = self.cluster()
        self.run_program("index", "update", "photos", "--index", "index.db")
        n_embedded = self.count_embedded()
        self.photos.rename(self.folder / "old")
        shutil.copytree(self.folder / "old", self.photos, copy_function=shutil.copy)
        self.assertEqual(self.cached_cluster(), first)
        self.assertEqual(self.loads("index", "update", "photos", "--index", "index.db", "--no-cache"), 0)
        self.assertEqual(self.count_embedded(), n_embedded)

    def test_facts_of_photos(self):
        """Embedded metadata is cached; sidecars are read each time."""
        data = pathlib.Path(__file__).resolve().parents[1] / "data"
        shutil.copy2(data / "images/photo.jpg", self.photos)
        first = self.cluster()
        photo = next(image for image in first["images"] if image["id"] == "photos/photo.jpg")
        self.assertEqual((photo["camera"], photo["latitude"], photo["longitude"], photo["title"], photo["keywords"]),
                         ("Canon EOS 80D", 47.37, -8.54, "Two & two", ["colours", "Vierecke <4>"]))
        self.assertEqual(self.cached_cluster(), first)
        shutil.copy2(data / "xmp/camera-raw.xmp", self.photos / "photo.xmp")
        shutil.copy2(data / "xmp/exiftool.xmp", self.photos / "photo.jpg.xmp")
        photo = next(image for image in self.cluster()["images"] if image["id"] == "photos/photo.jpg")
        self.assertEqual((photo["camera"], photo["longitude"], photo["keywords"], photo["taken_at"]),
                         ("NIKON Z 6", 8.54, ["Zürich", "Anna & Ben"], "2023-07-01T18:30:00"))

    def test_thumbnails_are_of_the_file(self):
        first = self.cluster("--gallery", "first.html")
        self.assertEqual(self.cluster("--gallery", "second.html"), first)
        self.assertEqual((self.folder / "second.html").read_bytes(), (self.folder / "first.html").read_bytes())

    def test_quantized_graph_that_comes_later(self):
        share = pathlib.Path(support.PROGRAM).resolve().parents[1] / "share/image-cluster-ai"
        model = share / "weights/efficientnet-lite2"
        if not (model / "int8.xml").exists():
            self.skipTest("the default model has no quantized graph here: tools/setup.sh makes it")
        weights = self.folder / "data/weights/efficientnet-lite2"
        weights.mkdir(parents=True)
        for name in ("concepts", "models"):
            (self.folder / "data" / name).symlink_to(share / name)
        answers = []
        for names in (("model.xml", "model.bin"), ("int8.xml", "int8.bin")):
            for name in names:
                (weights / name).symlink_to(model / name)
            answers.append(self.run_program("embed", "photos", "--data-dir", "data", "--precision", "int8"))
        self.assertNotEqual(*answers)

    def loads(self, *arguments):
        """How many networks the command loads."""
        done = self.attempt(*arguments, "--log-level", "info")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr.count("models: loading ")

    def test_cached_images_need_no_network(self):
        self.assertEqual(self.loads("cluster", "photos"), 1)
        self.assertEqual(self.loads("cluster", "photos"), 0)
        self.assertEqual(self.loads("cluster", "photos", "--gallery", "page.html"), 0)
        self.assertEqual(self.loads("embed", "photos"), 0)
        self.assertEqual(self.loads("index", "update", "photos", "--index", "index.db"), 0)
        (self.photos / "new.png").write_bytes(encode(draw(1)))
        self.assertEqual(self.loads("cluster", "photos"), 1)

    def count_embedded(self):
        """Each embedding inserts a row beside that of its file, and row ids are never reused."""
        with contextlib.closing(sqlite3.connect(self.database)) as database:
            return database.execute("SELECT seq FROM sqlite_sequence").fetchone()[0] / 2

    def test_an_image_is_embedded_once_whichever_command_is_first(self):
        commands = [("cluster", "photos"), ("collections", "add", "photos", "--collections", "store"),
                    ("index", "update", "photos", "--index", "index.db")]
        previews = set()
        for first in range(len(commands)):
            self.run_program(*commands[first])
            for command in commands[first + 1:] + commands[:first]:
                loads = self.loads(*command)
                if command[0] != "collections":  # `collections` always loads its model.
                    self.assertEqual(loads, 0, command)
                self.assertEqual(self.count_embedded(), len(SAMPLES), command)
            with contextlib.closing(sqlite3.connect(self.folder / "store/collections.db")) as database:
                previews.add(tuple(database.execute(
                    "SELECT jpeg, samples, sharpness, tags FROM images JOIN previews ON previews.image = id"
                    " JOIN miniatures ON miniatures.image = id ORDER BY number")))
            shutil.rmtree(self.folder / "store")
            for path in [*self.folder.glob("index.db*"), *self.folder.glob("cache/images.db*")]:
                path.unlink()
        self.assertEqual([len(rows) for rows in previews], [len(SAMPLES)])

    def test_a_running_server_shares_its_embeddings(self):
        environment = {"ICA_COLLECTIONS": str(self.folder / "store"), "ICA_NO_CACHE": "0",
                       "ICA_KEYS": str(self.folder / "keys.json")}
        with Keeper("--cache-dir", str(self.folder / "cache"), environment=environment) as server:
            server.wait(server.create("photos", folder=str(self.photos)))
            self.assertEqual((self.loads("cluster", "photos"), self.count_embedded()), (0, len(SAMPLES)))

    def test_a_collection_notices_other_bytes_behind_the_same_size_and_time(self):
        path = self.photos / "drawn.png"
        path.write_bytes(encode(draw(1)))
        self.cluster()
        facts = path.stat()
        path.write_bytes(encode(draw(2)))
        os.utime(path, ns=(facts.st_atime_ns, facts.st_mtime_ns))
        self.assertEqual(path.stat().st_size, facts.st_size)
        self.run_program("collections", "add", "photos", "--collections", "store")
        self.assertEqual(self.count_embedded(), len(SAMPLES) + 2)

    def test_a_model_that_cannot_be_loaded_is_one_error(self):
        for command in ("cluster", "embed"):
            for option, value, code in (("--model-memory", "1M", 4), ("--device", "gpu.9", 2)):
                done = self.attempt(command, "photos", option, value)
                self.assertEqual((done.returncode, done.stdout), (code, ""), done.stderr)
                self.assertEqual(done.stderr.count("efficientnet-lite2"), 1, done.stderr)
                self.assertNotIn("--max-images", done.stderr)

    def test_thread_counts_share_one_compiled_graph(self):
        answers = [self.run_program("embed", "photos", "--no-cache", "--precision", "f32", "--threads", n,
                                    program=support.REAL_PROGRAM) for n in (1, 3, 2)]
        self.assertEqual(answers, [answers[0]] * 3)
        self.assertEqual(len(list(self.folder.glob("cache/graph-*/*.blob"))), 1)

    def test_can_be_left_out(self):
        self.cluster("--no-cache")
        self.assertFalse(self.database.exists())

    def test_first_starts_at_once(self):
        """One compiles the model, the others wait for it instead of reading half a file."""
        command = [support.REAL_PROGRAM, "embed", "--quiet", "--cache-dir", str(self.folder / "cache"), str(SAMPLES[0])]
        processes = []
        for _ in range(4 if support.SANITIZED else 12):
            processes.append(subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE))
            time.sleep(0.1)
        answers = [(process.communicate(), process.returncode) for process in processes]
        self.assertEqual(answers, [answers[0]] * len(answers))
        self.assertEqual(answers[0][1], 0, answers[0])

    def test_runs_that_create_it_together_all_fill_it(self):
        for _ in range(3):
            with concurrent.futures.ThreadPoolExecutor(4) as threads:
                runs = list(threads.map(lambda pair: self.attempt("embed", "--quiet", *support.SMALL_MODEL[:4], *pair),
                                        zip(SAMPLES[::2], SAMPLES[1::2], strict=True)))
            self.assertEqual([(done.returncode, done.stderr) for done in runs], [(0, "")] * 4)
            self.assertEqual(self.count_embedded(), len(SAMPLES))
            for path in self.folder.glob("cache/images.db*"):
                path.unlink()

    def test_it_opens_while_another_process_writes(self):
        self.cluster()
        self.cluster()  # marks the entries as used today
        with contextlib.closing(sqlite3.connect(self.database, isolation_level=None)) as database:
            database.execute("BEGIN IMMEDIATE")
            self.assertEqual(self.loads("cluster", "photos"), 0)

    def test_a_run_without_it_says_so(self):
        self.database.mkdir(parents=True)
        self.assertIn("Running without the cache", self.attempt("embed", SAMPLES[0]).stderr)

    def test_a_folder_that_cannot_be_made_is_reported_only_if_the_user_named_it(self):
        (self.folder / "cache").touch()
        self.assertIn("Running without the cache", self.attempt("embed", SAMPLES[0]).stderr)
        environment = {name: value for name, value in os.environ.items() if name not in ("ICA_NO_CACHE", "ICA_CACHE_DIR")}
        done = subprocess.run([support.PROGRAM, "embed", SAMPLES[0]], capture_output=True, text=True, check=True,
                              env=environment | {"XDG_CACHE_HOME": str(self.folder / "cache")})
        self.assertEqual(done.stderr, "")

    def test_damage(self):
        first = self.cluster()
        with sqlite3.connect(self.database) as database:
            database.execute("UPDATE entries SET content = zeroblob(length(content))")
        database.close()
        self.assertEqual(self.cluster(), first)
        self.database.write_bytes(b"no database" * 1000)
        self.assertEqual(self.cluster(), first)
        self.assertEqual(self.cached_cluster(), first)


if __name__ == "__main__":
    unittest.main()

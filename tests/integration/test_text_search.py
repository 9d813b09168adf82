# SPDX-License-Identifier: Apache-2.0
"""Text search with the default model, and its re-ranking, from the command line and in a library."""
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
import urllib.parse

import server as support
from server import Server

ROOT = pathlib.Path(__file__).resolve().parents[2]
SAMPLES = ROOT / "samples"
DATA = ROOT / "tests" / "data"
PHOTO_SETS = pathlib.Path(os.environ.get("ICA_TEST_PHOTOS", ROOT / "deps/photos"))
SIGLIP = "siglip-base-patch16-224"


class TextSearch(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-text-search-"))
        self.addCleanup(shutil.rmtree, self.folder)
        self.photos = self.folder / "photos"
        self.photos.mkdir()
        self.index = self.folder / "index.db"
        self.store = ("--models-dir", str(self.folder / "models"))
        self.kinds = {}

    def add(self, kind, paths):
        """Add photos under names that do not reveal their subject."""
        for path in paths:
            name = f"{len(self.kinds):03}.jpg"
            self.kinds[name] = kind
            shutil.copy(path, self.photos / name)

    def add_samples(self, *kinds):
        for kind in kinds:
            self.add(kind, sorted(SAMPLES.glob(f"{kind}-*.jpg")))

    def run_program(self, *arguments):
        done = subprocess.run([support.PROGRAM, *map(os.fspath, arguments), *self.store], capture_output=True,
                              text=True, timeout=support.ANSWER_TIMEOUT_S, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done

    def run_search(self, *arguments):
        return self.run_program("search", "--index", self.index, "-r", *arguments, self.photos)

    def search(self, *arguments):
        return json.loads(self.run_search("-f", "json", *arguments).stdout)

    def found(self, *arguments):
        """The kind of each result, or its name if it has none."""
        names = (os.path.relpath(hit["image_id"], self.photos) for hit in self.search(*arguments)["results"])
        return [self.kinds.get(name, name) for name in names]

    def serve(self, *flags):
        return Server("--library", str(self.photos), "--describer", "none", *self.store, *flags)

    def wait(self, server, condition):
        end = time.monotonic() + support.ANSWER_TIMEOUT_S
        while not condition(status := server.request("GET", "/v1/library").json):
            self.assertLess(time.monotonic(), end, status)
            time.sleep(0.05)
        return status

    def ask(self, server, **parameters):
        answer = server.request("GET", "/v1/search?" + urllib.parse.urlencode(parameters))
        self.assertEqual(answer.status, 200, answer.body)
        return answer.json

    def assert_same_results(self, first, second):
        self.assertEqual(*([(pathlib.Path(hit["image_id"]).name, hit["score"]) for hit in document["results"]]
                           for document in (first, second)))


class WithoutDownload(TextSearch):
    def test_a_short_table_goes_on_with_weaker_matches(self):
        self.add("mug", sorted(SAMPLES.glob("mug-*.jpg"))[:2])
        self.add_samples("mushroom")
        self.assertEqual(self.run_search("mug").stdout.splitlines()[2], "Weaker matches:")
        self.assertEqual(self.found("mug"), ["mug"] * 2)

    def test_an_excluded_phrase_needs_all_its_words(self):
        for i, name in enumerate(("Mia Smith", "Tom Smith", "Mia Jones", "Red team"), 1):
            shutil.copy(SAMPLES / f"clock-{i}.jpg", self.photos / f"{name}.jpg")
        for words, gone in (('-"Mia Smith"', "Mia Smith"), ("without Mia Smith", "Mia Smith"), ('-"Red team"', "Red team")):
            self.assertCountEqual([*self.found(f"clock {words}"), f"{gone}.jpg"], os.listdir(self.photos), words)

    def test_an_occasion_ranks_by_content_before_its_days(self):
        for name, sample in (("IMG-20241225-WA0001", "mushroom-1"), ("IMG-20241226-WA0001 Christmas tree", "candle-1"),
                             ("IMG-20241201-WA0001 Santa Claus", "candle-2"), ("IMG-20240704-WA0001", "mushroom-2")):
            shutil.copy(SAMPLES / f"{sample}.jpg", self.photos / f"{name}.jpg")
        days = [name[8:12] for name in self.found("Christmas")]
        self.assertEqual((sorted(days[:2]), days[2:]), (["1201", "1226"], ["1225"]))
        self.assertEqual([name[8:12] for name in self.found("Christmas 2024")], ["1226", "1225"])

    def test_only_what_matches_is_found(self):
        self.add_samples("mug", "mushroom")
        for words in ("mug", "Photos of MUGS", "canecas"):
            self.assertEqual(self.found(words), ["mug"] * 5, words)
        self.assertEqual(self.found("champiñones", "--weaker")[:5], ["mushroom"] * 5)
        self.assertEqual(sorted(self.found("mugs or mushrooms")), ["mug"] * 5 + ["mushroom"] * 5)
        self.assertEqual(self.found("giraffe"), [])
        self.assertIn("No confident match. The closest images:\n", self.run_search("giraffe").stdout)
        self.assertIn("--weaker adds weaker matches", self.run_search("mug").stdout)
        self.assertEqual(self.run_search("mug", "--weaker").stdout.splitlines()[5], "Weaker matches:")
        self.assertEqual(self.run_search("giraffe", "-f", "paths").stdout, "")
        self.run_search("giraffe", "--copy-to", str(self.photos.parent / "copies"))
        self.assertEqual(list(self.photos.parent.glob("copies/*")), [])
        self.assertEqual(self.found("photos -mug"), ["mushroom"] * 5)
        self.assertEqual(len(self.found("giraffe", "--threshold", "0")), 10)
        self.assertEqual(self.found("mug", "--threshold", "1"), [])

    def test_words_that_are_not_understood_are_reported(self):
        self.add_samples("mug")
        done = self.run_search("-f", "json", "mug of Zoë")
        document = json.loads(done.stdout)
        self.assertIn('Unknown words, spell-corrected or matched against names and keywords: "Zoë"', done.stderr)
        self.assertEqual((document["unknown_words"], document["refiner"], len(document["results"])), (["Zoë"], None, 5))
        self.assertEqual(self.run_search("-q", "Zoë", "-f", "paths").stderr, "")
        self.assertEqual(self.found("?!"), [])
        self.assertIn('keywords: "xxx', self.run_search("x" * 5000).stderr)

    def test_a_typo_is_corrected_and_reported(self):
        self.add_samples("mug", "mushroom")
        self.assertEqual(self.found("mushrom"), ["mushroom"] * 5)
        self.assertEqual(self.search("mushrom")["unknown_words"], ["mushrom"])

    def test_translation(self):
        self.add_samples("mug")
        for words, language, english in (("cachorro", "en", "dog"), ("cachorro", "es", "puppy"),
                                         ("cachorro en la playa", "pt", "puppy on the beach"),
                                         ("gatos pretos na praia", "en", "black cat on the beach"),
                                         ("kids in jeans", "pt", "kids in jeans")):
            document = self.search(words, "--language", language)
            self.assertEqual((document["english"], document["unknown_words"]), (english, []))

    def test_a_file_name_finds_that_file_first(self):
        self.add_samples("mug")
        for name in ("mug_6.jpg", "IMG_20250712.jpg"):
            shutil.copy(SAMPLES / "candle-1.jpg", self.photos / name)
            self.assertEqual(self.found(name.upper())[0], name)

    def test_names_and_keywords_match(self):
        self.add_samples("mug")
        (self.photos / "São João 2019").mkdir()
        for name in ("São João 2019/a.jpg", "Children_3.jpg", "poodle.jpg", "dogma.jpg"):
            shutil.copy(SAMPLES / "candle-1.jpg", self.photos / name)
        shutil.copy(DATA / "images" / "photo.jpg", self.photos / "b.jpg")
        for words, name in (("sao joao", "São João 2019/a.jpg"), ("kids", "Children_3.jpg"), ("cachorro", "poodle.jpg"),
                            ("animals", "poodle.jpg"), ("vierecke", "b.jpg")):
            self.assertEqual(self.found(words), [name], words)

    def test_an_index_from_before_keywords_is_upgraded(self):
        self.add_samples("mug")
        before = self.search("mug")
        database = sqlite3.connect(self.index)
        for column in ("notes", "taken_at", "date_kind", "latitude", "longitude", "facts_stamp", "ctime_ns", "inode", "content_hash"):
            database.execute(f"ALTER TABLE files DROP COLUMN {column}")
        database.execute("PRAGMA user_version = 2")
        database.close()
        self.assertEqual(self.search("mug", "--no-update"), before)

    def test_the_library_answers_like_the_command_line(self):
        self.add_samples("mug", "mushroom")
        with self.serve() as server:
            self.wait(server, lambda status: status["model"])
            self.assert_same_results(self.ask(server, text="white mug"), self.search("white mug"))
            self.assertEqual(len(self.ask(server, text="giraffe", threshold=0)["results"]), 10)
            document = self.ask(server, text="cachorro Zé", language="es")
            self.assertEqual((document["english"], document["unknown_words"], document["results"]), ("puppy Zé", ["Zé"], []))
            self.assertEqual(server.request("GET", "/v1/search?text=a&language=de").status, 422)

    @unittest.skipUnless((PHOTO_SETS / "concepts").is_dir(), "no reference data at ICA_TEST_PHOTOS")
    def test_real_photos(self):
        for kind in ("child", "dog", "waterfall", "pizza", "car"):
            self.add(kind, sorted((PHOTO_SETS / "concepts" / "photos" / kind).iterdir())[:6])
        self.add("trousers", sorted((PHOTO_SETS / "data" / "clothing" / "pants").iterdir())[:6])
        for words, kind in (("kids", "child"), ("jeans", "trousers"), ("cachorro", "dog"), ("animals", "dog"), ("cascadas", "waterfall")):
            self.assertEqual(self.found(words)[:3], [kind] * 3, words)


class Reranking(TextSearch):
    """A tiny model of random weights stands in for SigLIP; tests/published has the real one."""

    def setUp(self):
        super().setUp()
        tiny = DATA / "models" / "siglip-tiny"
        self.run_program("models", "add", tiny / "model.onnx", "--text", tiny / "text.onnx", "--tokenizer",
                         DATA / "tokenizers" / "siglip.json", "--name", SIGLIP)
        self.add_samples("mug")
        self.add("mushroom", [SAMPLES / "mushroom-1.jpg"] * 60)

    def remove_photos(self):
        for path in self.photos.iterdir():
            path.unlink()

    def refined(self):
        """The row of each image that SigLIP has embedded."""
        database = sqlite3.connect(self.index)
        self.addCleanup(database.close)
        return {path.decode(): row for path, row in database.execute(
            "SELECT path, files.id FROM files JOIN generations ON generation = generations.id WHERE model = ?",
            (SIGLIP.encode(),))}

    def test_the_best_candidates_are_embedded_once(self):
        first = self.search("mug", "--limit", "1", "--threshold", "0")
        self.assertEqual((first["model"]["name"], first["refiner"]["name"], first["pending"]), ("efficientnet-lite2", SIGLIP, 0))
        rows = self.refined()
        self.assertEqual(sorted(self.kinds[name] for name in rows), ["mug"] * 5 + ["mushroom"] * 45)
        self.assertEqual((self.search("mug", "--limit", "1", "--threshold", "0"), self.refined()), (first, rows))

        shutil.copy(SAMPLES / "mug-2.jpg", self.photos / "000.jpg")
        self.search("mug", "--limit", "1")
        self.assertEqual({name for name, row in self.refined().items() if rows[name] != row}, {"000.jpg"})

        rows = self.refined()
        self.run_program("index", "update", "--index", self.index, "--model", SIGLIP, self.photos)
        self.assertEqual(len(self.refined()), 65)
        self.assertLessEqual(rows.items(), self.refined().items())

    def test_entries_without_a_hash_are_checked_once(self):
        """0.6.0 stored neither hash nor change time. 0.7.0 added the change time on trust."""
        size = max(path.stat().st_size for path in SAMPLES.glob("*.jpg"))

        def put(sample):
            (self.photos / "000.jpg").write_bytes((SAMPLES / sample).read_bytes().ljust(size, b"\0"))
            os.utime(self.photos / "000.jpg", (1e9, 1e9))

        for times in "ctime_ns = 0, inode = 0", "ctime_ns = iif(path = CAST('000.jpg' AS BLOB), :ctime, ctime_ns)":
            put("mug-1.jpg")
            self.search("mug", "--limit", "1")
            rows = self.refined()
            put("candle-1.jpg")
            with contextlib.closing(sqlite3.connect(self.index, isolation_level=None)) as database:
                database.execute(f"UPDATE files SET content_hash = 0, reading = 2, {times}",
                                 {"ctime": (self.photos / "000.jpg").stat().st_ctime_ns})
                self.assertEqual(len(self.found("--image", SAMPLES / "candle-1.jpg", "--threshold", "0.99")), 1)
                self.assertEqual(database.execute("SELECT count(*) FROM files WHERE content_hash = 0").fetchone(), (0,))
            del rows["000.jpg"]
            self.search("mug", "--limit", "1")
            self.assertLessEqual(rows.items(), self.refined().items())  # SigLIP embeds no unchanged file again

    def test_estimates_do_not_replace_rejected_images(self):
        self.remove_photos()
        self.add("light", [SAMPLES / "traffic-light-1.jpg"] * 55)
        self.assertEqual(self.found("traffic light"), [])  # the random model rejects this photo
        self.assertEqual(len(self.refined()), 55)

    def test_siglip_as_the_default_model_searches_by_itself(self):
        self.run_program("index", "update", "--index", self.index, self.photos)
        self.run_program("models", "default", SIGLIP)
        document = self.search("mug")
        self.assertEqual((document["model"]["name"], document["refiner"]), (SIGLIP, None))

    def test_other_weights_do_not_make_the_cascade_the_default(self):
        done = self.run_program("cluster", "-f", "json", *SAMPLES.glob("mug-*.jpg"))
        self.assertEqual(json.loads(done.stdout)["describer"], "concepts")
        self.assertNotIn("do not match the vocabulary", done.stdout + done.stderr)

    def test_nothing_is_pending_in_a_library_that_does_not_embed(self):
        with self.serve("--no-background-embedding") as server:
            self.wait(server, lambda status: status["model"])
            document = self.ask(server, text="mug")
            self.assertEqual((document["pending"], len(document["results"])), (0, 5))

    def test_a_file_name_with_another_number_counts_against_an_image(self):
        self.remove_photos()
        for name in ("IMG_1038.jpg", "IMG_1046.jpg", "unrelated.jpg"):
            shutil.copy(SAMPLES / "mug-1.jpg", self.photos / name)
        self.assertEqual(self.found("IMG_1038", "--threshold", "0"), ["IMG_1038.jpg", "unrelated.jpg", "IMG_1046.jpg"])

    def test_no_update_embeds_nothing(self):
        self.run_program("index", "update", "--index", self.index, self.photos)
        self.assertEqual(self.found("mug", "--no-update"), ["mug"] * 5)
        self.assertEqual((self.search("mug", "--no-update")["pending"], self.refined()), (50, {}))

    def test_the_library_is_completed_in_the_background(self):
        with self.serve() as server:
            status = self.wait(server, lambda status: status["refined"] == 65)
            self.assertEqual((status["refiner"]["name"], status["model"]["name"]), (SIGLIP, "efficientnet-lite2"))
            document = self.ask(server, text="a mug on a table", threshold=0)
            self.assertEqual(document["pending"], 0)
            for model in ("efficientnet-lite2", SIGLIP):
                self.run_program("index", "update", "--index", self.index, "--model", model, self.photos)
            self.assert_same_results(document, self.search("a mug on a table", "--threshold", "0", "--no-update"))


if __name__ == "__main__":
    support.main()

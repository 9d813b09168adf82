# SPDX-License-Identifier: Apache-2.0
"""Searching from the command line: the real program, model and index on real files."""
import json
import os
import pathlib
import pty
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest

PROGRAM = os.environ.get("ICA_TEST_PROGRAM", "")
ROOT = pathlib.Path(__file__).resolve().parents[2]
SAMPLES = ROOT / "samples"
DATA = ROOT / "tests" / "data"
TIMEOUT_S = 240
MODEL = "efficientnet-lite2"

OK, INVALID, NO_IMAGE, NOT_FOUND, CANCELLED, UNAVAILABLE = 0, 2, 3, 5, 8, 9


class SearchTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-search-"))
        self.addCleanup(shutil.rmtree, self.folder)
        self.model = {}
        self.photos = self.folder / "photos"
        self.photos.mkdir()
        for path in SAMPLES.glob("*.jpg"):
            if path.name.split("-")[0] in ("mug", "candle"):
                shutil.copy2(path, self.photos)

    def environment(self, **extra):
        kept = {k: v for k, v in os.environ.items() if not k.startswith("ICA_")}
        return {**kept, "COLUMNS": "100", "XDG_DATA_HOME": str(self.folder / "data"), **self.model, **extra}

    def use_small_model(self):
        """For what does not depend on how well the images are compared."""
        self.model = {"ICA_MODELS_DIR": str(DATA / "models"), "ICA_MODEL": "dinov2-tiny"}

    def run_program(self, *arguments, **environment):
        return subprocess.run([PROGRAM, *map(os.fspath, arguments)], capture_output=True,
                              cwd=self.folder, timeout=TIMEOUT_S, check=False,
                              env=self.environment(**environment))

    def works(self, *arguments, **environment):
        done = self.run_program(*arguments, **environment)
        self.assertEqual(done.returncode, OK, done.stderr)
        return done.stdout

    def fails(self, expected, message, *arguments, **environment):
        done = self.run_program(*arguments, **environment)
        self.assertEqual(done.returncode, expected, done.stderr)
        self.assertEqual(done.stdout, b"")
        self.assertIn(message, done.stderr.decode())

    def search(self, *arguments):
        return json.loads(self.works("search", "-f", "json", *arguments))

    def names(self, *arguments):
        return [r["image_id"] for r in self.search(*arguments)["results"]]

    # What it finds

    def test_what_looks_alike_comes_first(self):
        document = self.search("--image", SAMPLES / "mug-1.jpg", "photos")
        self.assertEqual(list(document), ["query", "model", "searched", "results"])
        self.assertEqual(document["query"], {"text": None, "image": str(SAMPLES / "mug-1.jpg")})
        self.assertEqual(document["model"]["id"], f"{MODEL}@1")
        self.assertEqual(len(document["model"]["weights_sha256"]), 64)
        self.assertEqual(document["searched"], 10)
        scores = [r["score"] for r in document["results"]]
        self.assertEqual(scores, sorted(scores, reverse=True))
        found = [r["image_id"] for r in document["results"]]
        self.assertEqual(found[0], "photos/mug-1.jpg")
        self.assertAlmostEqual(scores[0], 1, places=5)
        self.assertEqual({n.split("-")[0] for n in found[:5]}, {"photos/mug"})
        self.assertEqual(len(found), 10)
        again = self.search("--image", SAMPLES / "mug-1.jpg", "photos", "--threads", "1")
        self.assertEqual(again["results"], document["results"])

    def test_limit_threshold_and_several_folders(self):
        other = self.folder / "other"
        other.mkdir()
        shutil.copy(SAMPLES / "mug-1.jpg", other / "copy.jpg")
        query = ("--image", SAMPLES / "mug-1.jpg", "photos", "other/", "photos/../photos")
        self.assertEqual(self.names(*query, "--limit", "2"), ["photos/mug-1.jpg", "other/copy.jpg"])
        self.assertEqual(self.names(*query, "--threshold", "0.99"),
                         ["photos/mug-1.jpg", "other/copy.jpg"])
        self.assertEqual(self.search(*query)["searched"], 11)

    def test_formats(self):
        query = ("search", "--image", SAMPLES / "mug-2.jpg", "photos", "-n", "2")
        table = self.works(*query).decode()
        self.assertRegex(table, r"^ 1\.000  photos/mug-2\.jpg\n")
        self.assertIn(f"Top 2 of 10 images, ranked by {MODEL}@1.", table)
        lines = [json.loads(l) for l in self.works(*query, "-f", "ndjson").splitlines()]
        self.assertEqual(lines[0]["image_id"], "photos/mug-2.jpg")
        self.assertEqual(len(lines), 2)
        paths = self.works(*query, "-f", "paths").decode().splitlines()
        self.assertEqual(paths, [l["image_id"] for l in lines])
        self.assertEqual(self.works(*query, "-f", "paths", "-0").decode(), "\0".join(paths) + "\0")
        self.fails(INVALID, "is not one of table, paths, csv, html, ndjson, json.", *query, "-f", "coco")
        self.fails(INVALID, "--format paths", *query, "-0")

    def test_names_that_are_no_text(self):
        self.use_small_model()
        odd = [b"new\nline.jpg", b"\xff\xfe.jpg", b"<b>&.jpg", b"\x1b[31mred.jpg"]
        folder = self.folder / "odd"
        folder.mkdir()
        for name in odd:
            shutil.copy(SAMPLES / "clock-1.jpg", os.fsencode(folder) + b"/" + name)
        query = ("search", "--image", SAMPLES / "clock-1.jpg", "odd")
        paths = self.works(*query, "-f", "paths", "-0").split(b"\0")[:-1]
        self.assertEqual(sorted(paths), sorted(b"odd/" + name for name in odd))
        self.assertIn("odd/\ufffd\ufffd.jpg", self.names(*query[1:]))
        self.assertNotIn(b"\x1b", self.works(*query))
        self.works(*query, "-g", "page.html", "--copy-to", "out")
        self.assertNotIn("<b>&", (self.folder / "page.html").read_text())
        self.assertEqual(len(list((self.folder / "out").iterdir())), len(odd))

    def test_gallery_and_folders(self):
        query = ("search", "--image", SAMPLES / "mug-1.jpg", "photos", "-n", "3")
        self.works(*query, "--gallery", "page.html", "--link-to", "links")
        page = (self.folder / "page.html").read_text()
        self.assertEqual(page.count("data:image/jpeg;base64,/9j/"), 3)
        self.assertEqual(self.works(*query, "-f", "html").decode(), page)
        links = sorted((self.folder / "links").iterdir())
        self.assertEqual(len(links), 3)
        self.assertTrue(all(path.is_symlink() and path.exists() for path in links))
        (self.folder / "links" / "notes").touch()
        done = self.run_program(*query, "--link-to", "links")  # what was found is told all the same
        self.assertEqual(done.returncode, INVALID)
        self.assertIn(b"not empty", done.stderr)
        self.fails(INVALID, "--gallery photos: It is a folder.", *query, "--gallery", "photos")

    # What it keeps

    def rows(self):
        """(path, id) of all files of all current generations."""
        database = sqlite3.connect(self.folder / "data" / "image-cluster-ai" / "index.db")
        try:
            return {os.fsdecode(path): number for path, number in database.execute(
                "SELECT path, files.id FROM files JOIN generations ON generation = generations.id"
                " WHERE is_current")}
        finally:
            database.close()

    def test_only_what_changed_is_embedded(self):
        query = ("--image", SAMPLES / "mug-1.jpg", "photos", "-n", "1")
        self.search(*query)
        first = self.rows()
        self.search(*query)
        self.assertEqual(self.rows(), first)
        shutil.copy(SAMPLES / "clock-1.jpg", self.photos / "candle-1.jpg")
        (self.photos / "candle-2.jpg").unlink()
        shutil.copy(SAMPLES / "clock-2.jpg", self.photos / "new.jpg")
        self.assertEqual(self.names("--no-update", "--image", SAMPLES / "candle-2.jpg", "photos",
                                    "-n", "1"), ["photos/candle-2.jpg"])
        self.assertEqual(self.rows(), first)
        self.assertEqual(self.names("--image", SAMPLES / "clock-1.jpg", "photos", "-n", "2"),
                         ["photos/candle-1.jpg", "photos/new.jpg"])
        second = self.rows()
        self.assertEqual(set(first) - set(second), {"candle-2.jpg"})
        changed = {path for path in second if second[path] != first.get(path)}
        self.assertEqual(changed, {"candle-1.jpg", "new.jpg"})

    def test_bad_files_are_told_once(self):
        self.use_small_model()
        (self.photos / "cut.jpg").write_bytes((SAMPLES / "mug-1.jpg").read_bytes()[:400])
        (self.photos / "notes.txt").write_text("no image, and its name does not say so")
        (self.photos / "gone.jpg").symlink_to("nowhere")
        query = ("search", "--image", SAMPLES / "mug-1.jpg", "photos")
        first = self.run_program(*query)
        self.assertEqual(first.returncode, OK)
        self.assertIn(b"2 files in photos could not be read", first.stderr)
        self.assertIn(b"photos/cut.jpg: ", first.stderr)
        self.assertNotIn(b"notes.txt", first.stderr)
        second = self.run_program(*query)
        self.assertEqual(second.stdout, first.stdout)
        self.assertIn(b"1 file in photos could not be read", second.stderr)
        self.assertEqual(self.run_program(*query, "-q").stderr, b"")
        shutil.copy(SAMPLES / "mug-1.jpg", self.photos / "cut.jpg")
        self.assertIn("photos/cut.jpg", self.names(*query[1:]))

    def test_recursion(self):
        self.use_small_model()
        (self.photos / "deeper").mkdir()
        shutil.copy(SAMPLES / "clock-1.jpg", self.photos / "deeper")
        query = ("--image", SAMPLES / "clock-1.jpg", "photos", "-n", "1")
        self.assertEqual(self.names("-r", *query), ["photos/deeper/clock-1.jpg"])
        rows = self.rows()
        self.assertNotEqual(self.names(*query), ["photos/deeper/clock-1.jpg"])
        self.assertEqual(self.rows(), rows)
        shutil.rmtree(self.photos / "deeper")
        self.names("-r", *query)
        self.assertEqual(len(self.rows()), 10)

    def test_a_disk_that_is_not_mounted(self):
        self.works("index", "update", "photos")
        rows = self.rows()
        away = self.folder / "away"
        self.photos.rename(away)
        self.photos.mkdir()
        for command in (("index", "update"), ("search", "--image", SAMPLES / "mug-1.jpg")):
            done = self.run_program(*command, "photos")
            self.assertEqual(done.returncode, OK, done.stderr)
            self.assertIn(b"10 of the 10 files in photos are missing", done.stderr)
            self.assertIn(b"--forget-missing", done.stderr)
        self.assertEqual(self.rows(), rows)
        # Another version of the model would begin with nothing.
        data = self.newer_model()
        self.fails(NOT_FOUND, "10 of the 10 files", "index", "update", "photos", "--data-dir", data)
        self.photos.rmdir()
        away.rename(self.photos)
        self.assertEqual(self.run_program("index", "update", "photos").stderr, b"")
        self.assertEqual(self.rows(), rows)
        (self.photos / "new").mkdir()
        for path in self.photos.glob("*.jpg"):  # moved is not gone
            path.rename(self.photos / "new" / path.name)
        self.works("index", "update", "-r", "photos")
        self.assertEqual({path.split("/")[0] for path in self.rows()}, {"new"})
        shutil.rmtree(self.photos / "new")
        self.works("index", "update", "-r", "photos", "--forget-missing")
        self.assertEqual(self.rows(), {})

    def test_a_damaged_index_is_mended(self):
        query = ("--image", SAMPLES / "mug-1.jpg", "photos")
        document = self.search(*query)
        path = self.folder / "data" / "image-cluster-ai" / "index.db"
        whole = path.read_bytes()
        for page in range(len(whole) // 16384):
            with self.subTest(page=page):
                start = page * 16384
                path.write_bytes(whole[:start] + b"\xa5" * 16384 + whole[start + 16384:])
                self.assertEqual(self.search(*query), document)
        # Numbers that are no vector any more, on a page that is one all the same.
        (vector,) = sqlite3.connect(path).execute("SELECT vector FROM vectors LIMIT 1").fetchone()
        whole = path.read_bytes()
        path.write_bytes(whole.replace(vector[400:800], bytes(200) + b"\x42" * 200))
        done = self.run_program("index", "update", "photos")
        self.assertIn(b"was damaged", done.stderr)
        self.assertEqual(self.search(*query), document)

    def test_damage_in_a_later_folder_loses_no_earlier_one(self):
        self.use_small_model()
        (self.folder / "other").mkdir()
        shutil.copy(SAMPLES / "clock-1.jpg", self.folder / "other")
        query = ("--image", SAMPLES / "mug-1.jpg", "photos", "other")
        document = self.search(*query)
        database = sqlite3.connect(self.folder / "data" / "image-cluster-ai" / "index.db")
        last, size = database.execute("SELECT max(file), length(vector) FROM vectors").fetchone()
        database.execute("UPDATE vectors SET vector = ? WHERE file = ?", (b"\x42" * size, last))
        database.commit()
        database.close()
        done = self.run_program("index", "update", "--quiet", "photos", "other")
        self.assertEqual(done.returncode, OK, done.stderr)
        self.assertIn(b"index.db.damaged. The new index is empty", done.stderr)
        self.assertEqual(self.search(*query, "--no-update"), document)

    def protect(self, index):
        """Nobody may write the index or beside it. Returns how to run the program as one of them."""
        unprivileged = ["setpriv", "--bounding-set=-dac_override"] if os.geteuid() == 0 else []
        index.chmod(0o444)
        index.parent.chmod(0o555)
        self.addCleanup(index.parent.chmod, 0o755)

        def run(*arguments):
            return subprocess.run([*unprivileged, PROGRAM, *map(os.fspath, arguments)], capture_output=True,
                                  cwd=self.folder, timeout=TIMEOUT_S, check=False, env=self.environment())
        return run

    def test_an_index_that_cannot_be_written_is_searched(self):
        self.use_small_model()
        query = ("search", "-f", "json", "--image", SAMPLES / "mug-1.jpg", "photos", "--index")
        (self.folder / "kept").mkdir()
        index = self.folder / "kept" / "a ?#%41.db"
        document = self.works(*query, index)
        run = self.protect(index)
        done = run(*query, index)
        self.assertEqual((done.returncode, done.stdout, done.stderr), (OK, document, b""))
        shutil.copy(SAMPLES / "clock-1.jpg", self.photos)
        done = run(*query, index)
        self.assertEqual((done.returncode, done.stdout), (OK, document))
        self.assertEqual(done.stderr.count(b"is read-only"), 1, done.stderr)
        self.assertEqual(run("index", "update", "photos", "--index", index).returncode, NOT_FOUND)

    def test_index_command(self):
        self.assertIn(b"Nothing is indexed yet", self.works("index"))
        self.works("index", "update", "photos")
        self.assertEqual(len(self.rows()), 10)
        listed = self.works("index", "list").decode()
        self.assertRegex(listed, rf"{MODEL}@1 +10 +0 .*{self.photos}\n")
        self.fails(NOT_FOUND, "with model other", "index", "remove", "photos", "--model", "other")
        shutil.rmtree(self.photos)
        self.works("index", "remove", self.photos)
        self.assertIn(b"Nothing is indexed yet", self.works("index", "list"))
        self.fails(NOT_FOUND, "is not in the index", "index", "remove", self.photos)
        self.fails(INVALID, "index takes list", "index", "forget")
        self.fails(INVALID, "index takes list", "index", "remove")

    def newer_model(self):
        """A data folder whose model is another version of the same."""
        data = self.folder / "share"
        shutil.copytree(ROOT / "models", data / "models")
        (data / "concepts").symlink_to(ROOT / "data" / "concepts")
        (data / "weights").symlink_to(ROOT / "deps" / "models")
        path = data / "models" / f"{MODEL}.json"
        path.write_text(path.read_text().replace('"version": "1"', '"version": "2"'))
        return data

    def test_another_version_replaces_the_old_one_when_complete(self):
        query = ("--image", SAMPLES / "mug-1.jpg", "photos")
        before = self.search(*query)
        newer = ("--data-dir", self.newer_model())
        self.fails(INVALID, f"{MODEL}@1", "search", *query, "--no-update", *newer)
        rows = self.rows()
        after = self.search(*query, *newer)
        self.assertEqual(after["model"]["id"], f"{MODEL}@2")
        self.assertEqual(after["results"], before["results"])
        self.assertEqual(set(self.rows()), set(rows))
        self.assertFalse(set(self.rows().values()) & set(rows.values()))
        self.assertNotIn(f"{MODEL}@1", self.works("index", "list", *newer).decode())

    # What an older version has left

    def restore_index(self, version=1):
        """The stored index of a folder, and the files that it was made of."""
        images = DATA / "images"
        cut = (images / "long.jpg").read_bytes()[:-200]
        contents = {name: (images / name).read_bytes()
                    for name in ("colour.jpg", "panorama.jpg", "white-art.png")}
        old = self.folder / "old"
        old.mkdir()
        for name, content in {**contents, "cut.jpg": cut, "notes": b"no image"}.items():
            (old / name).write_bytes(content)
            os.utime(old / name, ns=(1_700_000_000 * 10**9,) * 2)
        index = self.folder / "data" / "image-cluster-ai" / "index.db"
        database = sqlite3.connect(index)
        database.executescript((DATA / "indexes" / f"index-{version}.sql").read_text())
        database.execute("UPDATE folders SET path = ?", (os.fsencode(old.resolve()),))
        database.commit()
        database.close()

    def vectors(self):
        database = sqlite3.connect(self.folder / "data" / "image-cluster-ai" / "index.db")
        try:
            return {os.fsdecode(path): vector for path, vector in database.execute(
                "SELECT path, vector FROM files JOIN vectors ON file = id")}
        finally:
            database.close()

    def test_an_index_of_the_first_format(self):
        self.add_words_model()
        self.restore_index()
        rows, vectors = self.rows(), self.vectors()
        query = ("--image", SAMPLES / "mug-1.jpg", "--model", "clip-tiny", "old")
        self.assertEqual(len(self.names("--no-update", *query)), 3)
        self.assertEqual((self.rows(), self.vectors()), (rows, vectors))
        found = self.names(*query)  # what could not be read is read now, but for its end
        self.assertEqual(set(found), {f"old/{name}" for name in (*vectors, "cut.jpg")})
        renewed = self.vectors()
        self.assertNotEqual(renewed["panorama.jpg"], vectors["panorama.jpg"])
        rows = self.rows()
        self.assertEqual(self.names(*query), found)
        self.assertEqual(self.rows(), rows)  # once is enough

    def test_an_index_of_the_first_format_that_cannot_be_written(self):
        self.add_words_model()
        self.restore_index()
        self.search_protected_index(n_images=3)

    def test_an_index_of_the_second_format(self):
        self.add_words_model()
        self.restore_index(2)
        vectors = self.vectors()
        found = self.names("--image", SAMPLES / "mug-1.jpg", "--model", "clip-tiny", "old")
        self.assertEqual(set(found), {f"old/{name}" for name in vectors})

    def test_only_what_came_from_a_doubtful_preview_is_embedded_again(self):
        self.add_words_model()
        (self.folder / "old").mkdir()
        for name in "thumbnail-untiled.heic", "thumbnail-grid.heic", "colour.jpg":
            shutil.copy(DATA / "images" / name, self.folder / "old")
        query = ("--image", SAMPLES / "mug-1.jpg", "--model", "clip-tiny", "old")
        self.names(*query)
        right = self.vectors()
        database = sqlite3.connect(self.folder / "data" / "image-cluster-ai" / "index.db", isolation_level=None)
        self.addCleanup(database.close)
        database.execute("UPDATE files SET reading = 3")
        database.execute("UPDATE vectors SET vector = ?", (right["colour.jpg"],))
        self.names(*query)
        self.assertEqual(self.vectors(), {**right, "thumbnail-grid.heic": right["colour.jpg"]})

    def test_an_index_of_the_second_format_that_cannot_be_written(self):
        self.add_words_model()
        self.restore_index(2)
        self.search_protected_index(n_images=4)

    def search_protected_index(self, n_images):
        kept = self.folder / "kept"
        kept.mkdir()
        index = shutil.copy(self.folder / "data" / "image-cluster-ai" / "index.db", kept / "old.db")
        content = index.read_bytes()
        done = self.protect(index)("search", "-f", "json", "--image", SAMPLES / "mug-1.jpg",
                                   "--model", "clip-tiny", "old", "--index", index)
        self.assertEqual((done.returncode, done.stderr), (OK, b""))
        self.assertEqual(len(json.loads(done.stdout)["results"]), n_images)
        self.assertEqual(index.read_bytes(), content)

    def test_another_build_tries_again_what_could_not_be_read(self):
        (self.photos / "cut.jpg").write_bytes((SAMPLES / "mug-1.jpg").read_bytes()[:200])
        self.assertIn(b"cut.jpg", self.run_program("index", "update", "photos").stderr)
        rows = self.rows()
        self.assertNotIn(b"cut.jpg", self.run_program("index", "update", "photos").stderr)
        database = sqlite3.connect(self.folder / "data" / "image-cluster-ai" / "index.db")
        with database:
            database.execute("UPDATE files SET reading = 7 WHERE reason IS NOT NULL")
        database.close()
        self.assertIn(b"cut.jpg", self.run_program("index", "update", "photos").stderr)
        renewed = self.rows()
        self.assertEqual({path for path in rows if rows[path] != renewed[path]}, {"cut.jpg"})

    def many_photos(self, count):
        folder = self.folder / "many"
        folder.mkdir()
        samples = sorted(SAMPLES.glob("*.jpg"))
        for i in range(count):
            (folder / f"{i:04}.jpg").symlink_to(samples[i % len(samples)])

    def start_and_stop(self, how):
        """Begin to embed a large folder, and stop it when some of it is done."""
        self.many_photos(3000)
        index = self.folder / "data" / "image-cluster-ai" / "index.db"
        child = subprocess.Popen([PROGRAM, "index", "update", "many"], cwd=self.folder,
                                 stderr=subprocess.PIPE, env=self.environment())
        done = 0
        while done < 128 and child.poll() is None:
            time.sleep(0.05)
            if index.exists():
                database = sqlite3.connect(index, timeout=10)
                try:
                    done = database.execute("SELECT count(*) FROM vectors").fetchone()[0]
                except sqlite3.OperationalError:  # the tables are not there yet
                    pass
                database.close()
        child.send_signal(how)
        _, messages = child.communicate(timeout=TIMEOUT_S)
        for path in sorted((self.folder / "many").iterdir())[200:]:
            path.unlink()
        return child.returncode, messages, done

    def assert_goes_on(self, done):
        self.assertGreaterEqual(done, 128)
        before = sqlite3.connect(self.folder / "data" / "image-cluster-ai" / "index.db")
        kept = {n for (n,) in before.execute("SELECT file FROM vectors JOIN files ON file = id"
                                             " WHERE path < x'30323030'")}
        before.close()
        self.works("index", "update", "many")
        rows = self.rows()
        self.assertEqual(len(rows), 200)
        self.assertLessEqual(kept, set(rows.values()))

    def test_interrupted_update_goes_on(self):
        self.use_small_model()
        code, messages, done = self.start_and_stop(signal.SIGINT)
        self.assertEqual(code, CANCELLED, messages)
        self.assertIn(b"cancelled", messages)
        self.assert_goes_on(done)

    def test_killed_update_goes_on(self):
        self.use_small_model()
        code, _, done = self.start_and_stop(signal.SIGKILL)
        self.assertEqual(code, -signal.SIGKILL)
        self.assert_goes_on(done)

    def test_progress_on_a_terminal(self):
        self.use_small_model()
        self.many_photos(60)
        terminal, side = pty.openpty()
        with subprocess.Popen([PROGRAM, "index", "update", "many"], cwd=self.folder, stderr=side,
                              env=self.environment(TERM="xterm")) as child:
            os.close(side)
            shown = b""
            while True:
                try:
                    shown += os.read(terminal, 4096)
                except OSError:  # the other side is closed
                    break
        os.close(terminal)
        self.assertEqual(child.returncode, OK)
        self.assertIn(b"of 60", shown)
        self.assertTrue(shown.endswith(b"\r\x1b[K"), shown[-80:])

    # How it fails

    def test_arguments(self):
        self.fails(INVALID, 'search takes a text and the folders', "search", "red shoes")
        self.fails(INVALID, "search --image takes the folders", "search", "-i", "a.jpg")
        self.fails(NOT_FOUND, "put them in quotes", "search", "red", "shoes", "photos")
        self.fails(NOT_FOUND, "Folder gone: ", "search", "red shoes", "gone")
        self.fails(INVALID, "is not a folder", "search", "mug", "photos/mug-1.jpg")
        self.fails(NOT_FOUND, "--image gone.jpg: ", "search", "-i", "gone.jpg", "photos")
        self.fails(NO_IMAGE, "test_search.py: ", "search", "-i", __file__, "photos")
        self.fails(INVALID, "not found. `image-cluster-ai models`", "search", "-i", SAMPLES / "mug-1.jpg", "photos",
                   "--model", "nobody")
        self.fails(NOT_FOUND, "without --no-update", "search", "-i", SAMPLES / "mug-1.jpg",
                   "photos", "--no-update")
        empty = self.folder / "empty"
        (empty / "deeper").mkdir(parents=True)
        self.fails(INVALID, "No images found in empty. Use --recursive", "search", "-i",
                   SAMPLES / "mug-1.jpg", "empty")

    # Words

    def add_words_model(self):
        """A model with a text tower, small and of random weights."""
        tiny = ROOT / "tests" / "data" / "models" / "clip-tiny"
        self.works("models", "add", tiny / "model.onnx", "--text", tiny / "text.onnx",
                   "--tokenizer", ROOT / "tests" / "data" / "tokenizers" / "clip.json")

    def test_words(self):
        self.add_words_model()
        document = self.search("a mug", "photos")
        self.assertEqual(document["query"], {"text": "a mug", "image": None})
        self.assertEqual(document["model"]["id"], "clip-tiny@1")
        scores = [r["score"] for r in document["results"]]
        self.assertEqual((len(scores), document["searched"]), (10, 10))
        self.assertEqual(scores, sorted(scores, reverse=True))
        self.assertTrue(all(-1 <= score <= 1 for score in scores))
        self.assertEqual(self.search("a mug", "photos", "--no-update"), document)
        self.assertNotEqual([r["score"] for r in self.search("candles", "photos")["results"]],
                            scores)
        self.fails(INVALID, "query is empty", "search", " ", "photos")

    def test_letters_as_the_family_wants_them(self):
        """SigLIP 2 was trained on lower case, and its tokenizer's file does not say so; neither do
        manifests that were written before they had a member for it."""
        tiny = ROOT / "tests" / "data" / "models" / "siglip-tiny"
        tokenizer = json.loads(
            (ROOT / "tests" / "data" / "tokenizers" / "siglip.json").read_text("utf-8"))
        tokenizer["normalizer"]["normalizers"].remove({"type": "Lowercase"})
        path = self.folder / "tokenizer.json"
        path.write_text(json.dumps(tokenizer), "utf-8")
        self.works("models", "add", tiny / "model.onnx", "--text", tiny / "text.onnx",
                   "--tokenizer", path, "--preset", "siglip2")
        scores = [r["score"] for r in self.search("red shoes", "photos")["results"]]
        self.assertEqual([r["score"] for r in self.search("Red Shoes", "photos")["results"]],
                         scores)
        (manifest,) = self.folder.glob("data/**/siglip-tiny/manifest.json")
        known = json.loads(manifest.read_text())
        self.assertEqual((known.pop("format"), known["text"].pop("letters"),
                          known["text"].pop("padding")), (1, "lower-case", "tokenizer"))
        manifest.write_text(json.dumps(known))
        self.assertEqual([r["score"] for r in self.search("RED shoes", "photos")["results"]],
                         scores)

    def test_two_models_are_side_by_side(self):
        self.add_words_model()
        words = self.search("a mug", "photos")
        query = ("--image", SAMPLES / "mug-1.jpg", "photos", "--threshold", "0.99")
        alike = self.search(*query)
        self.assertEqual(alike["model"]["id"], "clip-tiny@1")  # the folder has its vectors
        alike = self.search(*query, "--model", MODEL)
        self.assertEqual(alike["model"]["id"], f"{MODEL}@1")
        self.assertEqual(self.search(*query, "--no-update"), alike)
        self.assertEqual(self.search("a mug", "photos", "--no-update"), words)
        self.assertEqual(self.works("index", "list").count(b"@1 "), 2)
        self.works("index", "remove", "--model", MODEL, "photos")
        self.assertEqual(self.search("a mug", "photos", "--no-update"), words)

    def test_words_need_a_model_that_reads_them(self):
        self.use_small_model()
        self.fails(INVALID, "does not support text search", "search", "mug", "photos")

    def test_index_that_cannot_be_used(self):
        query = ("search", "-i", SAMPLES / "mug-1.jpg", "photos", "--index", "my.db")
        (self.folder / "my.db").write_bytes(b"This is no database at all, but a text of some length.")
        self.fails(NO_IMAGE, "my.db is damaged or is not a valid index", *query)
        (self.folder / "my.db").unlink()
        self.works(*query)
        database = sqlite3.connect(self.folder / "my.db")
        database.execute("PRAGMA user_version = 7")
        database.close()
        self.fails(UNAVAILABLE, "newer version", *query)
        self.fails(INVALID, "Use --index FILE", *query[:-2], XDG_DATA_HOME="", HOME="")


if __name__ == "__main__":
    if not (ROOT / "deps" / "models" / MODEL).is_dir():
        print(f"skipped: the model {MODEL} is not installed")
        sys.exit(77)
    unittest.main()

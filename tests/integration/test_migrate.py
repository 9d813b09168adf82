# SPDX-License-Identifier: Apache-2.0
"""`collections migrate` copies everything, harms neither store, and continues after a crash."""
import contextlib
import hashlib
import os
import pathlib
import sqlite3
import subprocess
import time
from unittest import mock

import server as support
from collection_server import PATIENCE_S, CollectionTest, photo, photos
from postgres_server import Postgres
from s3_server import S3Server

INVALID, CORRUPT, NOT_FOUND = 2, 3, 5
STORES = pathlib.Path(__file__).resolve().parents[1] / "data/collections"
QUIET = ("--no-background-embedding",)
NOT_COPIED = {"jobs", "job_attempts", "job_batches", "locks", "events", "embedding_queue", "sqlite_sequence", "blob_store"}


def rows(store):
    """{table: its rows} of a store in a folder. A new table is compared unless it is listed above."""
    with contextlib.closing(sqlite3.connect(store / "collections.db")) as database:
        database.text_factory = lambda text: text.decode(errors="replace")
        tables = {name for (name,) in database.execute("SELECT name FROM sqlite_master WHERE type = 'table'")}
        return {table: set(database.execute(f'SELECT * FROM "{table}"')) for table in tables - NOT_COPIED}


def files(store):
    return {path.name: path.read_bytes() for path in store.glob("files/*/*")}


class MigrationTest(CollectionTest):
    @classmethod
    def setUpClass(cls):
        cls.postgres = Postgres()
        cls.addClassCleanup(cls.postgres.close)

    def setUp(self):
        super().setUp()
        self.url = self.postgres.new_database()
        self.blobs = ("--blobs", str(self.folder / "blobs"))
        self.back = self.folder / "back"

    def fill(self):
        with self.serve(*QUIET) as server:
            self.shop = server.create("Shop")
            self.assertEqual(server.send(self.shop, photos(("red", 3), ("blue", 3))).status, 202)
            server.wait()
            self.assertLess(server.decide(self.shop, kind="name", group=server.group_of(self.shop, "red-0.png"),
                                          text="Rot und größer").status, 300)
            server.wait()

    def migration(self, source, target, *flags, keys="keys.json"):
        return [support.PROGRAM, "collections", "migrate", source, target, *self.blobs, "--keys", self.folder / keys, *flags]

    def migrate(self, source, target, *flags, status=0, **options):
        done = subprocess.run(self.migration(source, target, *flags, **options), capture_output=True, text=True,
                              errors="replace", check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertNotIn(self.postgres.password, done.stderr)
        return done.stderr

    def keys(self, *arguments):
        return subprocess.run([support.PROGRAM, "keys", *arguments], capture_output=True, text=True, check=True).stdout

    def assert_comes_back_whole(self):
        self.migrate(self.url, self.back, keys="back.json")
        self.assertEqual(rows(self.back), rows(self.store))
        self.assertEqual(files(self.back), files(self.store))


class RoundTrips(MigrationTest):
    def test_to_postgres_and_back(self):
        self.fill()
        self.write([(os.fsdecode(b"caf\xe9.png"), photo("green", 1)), ("b.png", photo("green", 2)), ("broken.png", b"?")])
        self.run_command("add", self.photos, "--name", "Folder")
        self.keys("create", "robot", "--keys", self.folder / "keys.json")
        before = hashlib.sha256((self.store / "collections.db").read_bytes()).digest()

        self.assertRegex(self.migrate(self.store, self.url), r"verified 2 collections with 9 images, 6 files \(.*\) and 1 key\.")
        self.assertEqual(hashlib.sha256((self.store / "collections.db").read_bytes()).digest(), before)
        self.assert_comes_back_whole()
        listed = self.keys("list", "--keys", self.folder / "keys.json")
        self.assertEqual(self.keys("list", "--collections", self.url), listed)
        self.assertEqual(self.keys("list", "--keys", self.folder / "back.json"), listed)

    def test_through_s3_and_both_copies_stay_usable(self):
        s3 = S3Server()
        self.addCleanup(s3.close)
        self.fill()
        self.blobs = ("--blobs", s3.url + "/store")

        def use(store, *flags, hue):
            with self.serve(*QUIET, *flags, store=store) as server:
                seen = [server.request("GET", f"{self.shop}/images/1/{part}") for part in ("original", "preview")]
                self.assertEqual([answer.status for answer in seen], [200, 200])
                self.assertIn("Rot und größer", server.groups(self.shop))
                self.assertEqual(server.send(self.shop, [(f"new-{hue}.png", photo(hue, 9))]).status, 202)
                self.assertEqual({job["state"] for job in server.wait()}, {"done"})
                return [answer.body for answer in seen], len(server.names(self.shop))

        with mock.patch.dict(os.environ, s3.environment):
            self.migrate(self.store, self.url)
            self.assertEqual(self.postgres.sql("SELECT DISTINCT length(jpeg) FROM previews", self.url), [("64",)])
            contents, _ = use(self.store, hue="red")
            self.assertEqual(use(self.url, *self.blobs, hue="green"), (contents, 7))
            self.migrate(self.url, self.back)
        unused = self.back / "files/ff" / ("f" * 64)  # the last file that clean-up looks at
        unused.parent.mkdir(exist_ok=True)
        unused.touch()
        for path in self.back.glob("files/*/*"):
            os.utime(path, (0, 0))
        with self.serve(*QUIET, store=self.back):
            end = time.monotonic() + PATIENCE_S
            while unused.exists():
                self.assertLess(time.monotonic(), end)
                time.sleep(0.05)
        self.assertEqual(use(self.back, hue="blue"), (contents, 8))

    def test_an_older_format_is_migrated_but_not_upgraded(self):
        self.model_flags = support.ONNX_MODEL
        for number in (6, 9, 10, 11, 12, 13, 17):
            with self.subTest(format=number):
                self.store, self.back = self.folder / f"store-{number}", self.folder / f"back-{number}"
                self.url = self.postgres.new_database()
                self.store.mkdir()
                with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database:
                    database.executescript((STORES / f"store-{number}.sql").read_text())
                before = (self.store / "collections.db").read_bytes()
                self.migrate(self.store, self.url)
                self.assertEqual((self.store / "collections.db").read_bytes(), before)
                self.command("list")  # upgrades it
                self.assert_comes_back_whole()


class Interruptions(MigrationTest):
    @contextlib.contextmanager
    def blocked_migration(self):
        """A migration that has copied the images and waits for a lock on `groups`."""
        self.command("list", *self.blobs, store=self.url)
        with subprocess.Popen([self.postgres.programs / "psql", "-XAtq", self.url], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True) as locker:
            print("BEGIN; LOCK groups IN SHARE MODE; SELECT 'locked';", file=locker.stdin, flush=True)
            self.assertEqual(locker.stdout.readline(), "locked\n")
            process = subprocess.Popen(self.migration(self.store, self.url), stderr=subprocess.PIPE, text=True)
            self.addCleanup(process.stderr.close)
            self.addCleanup(process.kill)
            deadline = time.monotonic() + PATIENCE_S
            while not self.postgres.sql("SELECT 1 FROM pg_locks WHERE NOT granted"):
                self.assertIsNone(process.poll())
                self.assertLess(time.monotonic(), deadline)
                time.sleep(0.02)
            yield process

    def test_a_killed_migration_is_unusable_and_continues(self):
        self.fill()
        with self.blocked_migration() as process:
            process.kill()
            process.wait()
        refusal = self.run_command("list", *self.blobs, store=self.url)
        self.assertEqual(refusal.returncode, CORRUPT)
        self.assertIn("has not finished", refusal.stderr)
        self.assertIn("has not finished", self.migrate(self.url, self.back, status=CORRUPT))

        self.postgres.sql("DELETE FROM previews WHERE image > 2", self.url)  # as if it had died within a table
        written = self.postgres.sql("SELECT id, xmin FROM images ORDER BY id", self.url)
        self.assertIn("Resumed", self.migrate(self.store, self.url))
        self.assertEqual(self.postgres.sql("SELECT id, xmin FROM images ORDER BY id", self.url), written)
        self.assert_comes_back_whole()

    def test_a_change_of_the_source_is_noticed_and_then_copied(self):
        self.fill()
        with self.blocked_migration() as process:
            self.command("rename", "Shop", "Rot und größer", "Later")
        self.assertIn("Stop whatever still writes", process.stderr.read())
        self.assertEqual(process.wait(), CORRUPT)
        self.assertIn("the source has changed", self.migrate(self.store, self.url))
        self.assert_comes_back_whole()


class Refusals(MigrationTest):
    def test_a_target_with_collections_stays_as_it_is(self):
        self.fill()
        before = rows(self.store)
        self.migrate(self.store, self.url)
        self.assertIn("must be empty", self.migrate(self.store, self.url, status=INVALID))
        self.assertIn("must be empty", self.migrate(self.url, self.url, status=INVALID))
        self.assertIn("must be empty", self.migrate(self.url, self.store, status=INVALID))
        self.assertIn("both the source and the target", self.migrate(self.store, self.store, status=INVALID))
        self.assertEqual(rows(self.store), before)
        self.assert_comes_back_whole()

    def test_a_missing_or_empty_source_creates_no_target(self):
        self.assertIn("No collection store", self.migrate(self.folder / "typo", self.back, status=NOT_FOUND))
        self.assertIn("no collections", self.migrate(self.url, self.back, status=NOT_FOUND))
        self.assertFalse(self.back.exists() or (self.folder / "typo").exists())
        self.assertEqual(self.postgres.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'", self.url), [])
        self.command("list", *self.blobs, store=self.url)  # creates the tables
        self.assertIn("no collections", self.migrate(self.url, self.back, status=NOT_FOUND))
        self.assertFalse(self.back.exists())

    def test_a_damaged_file_is_named_and_the_rest_is_migrated(self):
        self.fill()
        name = hashlib.sha256(photo("red", 1)).hexdigest()
        (self.store / "files" / name[:2] / name).write_bytes(b"damaged")
        said = self.migrate(self.store, self.back, status=CORRUPT)
        self.assertIn('"red-1.png" in collection "Shop"', said)
        self.assertEqual(rows(self.back), rows(self.store))
        self.assertEqual(files(self.back).keys(), files(self.store).keys() - {name})


if __name__ == "__main__":
    support.main()

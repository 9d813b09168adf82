# SPDX-License-Identifier: Apache-2.0
"""Backups are complete or visibly not, a restore loses nothing, and a full disk can be rescued."""
import itertools
import os
import random
import shutil
import signal
import sqlite3
import stat
import subprocess

import server as support
from collection_server import photo, photos
from test_collection_faults import GROUPS, NEVER, FaultTest

INVALID, CORRUPT, NOT_FOUND, NO_ROOM, BUSY = 2, 3, 5, 5, 7
CHANGES = ("rename", "renameat", "renameat2", "unlink", "unlinkat", "mkdirat", "fsync", "syncfs", "pwrite64")


class BackupTest(FaultTest):
    def setUp(self):
        super().setUp()
        self.backup = self.store.parent / "backup"

    def upload(self, name, files, crash=False):
        with self.serve(*NEVER) as server:
            collection = server.create(name, settings=GROUPS)
            self.assertEqual(server.send(collection, files).status, 202)
            server.wait()
            if crash:
                server.process.kill()
        return collection

    def fails(self, status, words, *arguments, **options):
        done = self.run_command(*arguments, **options)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertIn(words, done.stderr)
        return done.stderr

    def doctor(self, store):
        return subprocess.run([support.PROGRAM, "doctor", "--collections", store, *support.SMALL_MODEL[:4]],
                              capture_output=True, text=True, check=False).stdout

    def contents(self, store):
        """The names of the store's collections, once it is known to be whole and to have all files."""
        self.command(store=store)
        database = sqlite3.connect(store / "collections.db")
        try:
            self.assertEqual(database.execute("PRAGMA integrity_check").fetchall(), [("ok",)])
            for (sha256,) in database.execute("SELECT sha256 FROM images"):
                self.assertTrue((store / "files" / sha256[:2] / sha256).exists())
            return sorted(name for (name,) in database.execute("SELECT name FROM collections"))
        finally:
            database.close()

    def file_of(self, store, content):
        [path] = [path for path in (store / "files").rglob("*") if path.is_file() and path.read_bytes() == content]
        return path


class Backups(BackupTest):
    def setUp(self):
        super().setUp()
        self.upload("Shop", photos(("red", 3)))

    def test_says_what_was_copied_and_keeps_it_private(self):
        said = self.run_command("backup", self.backup).stderr
        self.assertIn("Backed up 1 collection with 3 images and 3 uploaded files", said)
        subprocess.run(["sha256sum", "--check", "--quiet", "collections.db.sha256"], cwd=self.backup, check=True)
        for store in (self.store, self.backup):
            self.assertEqual(stat.S_IMODE((store / "collections.db").stat().st_mode), 0o600)

    def test_a_store_of_an_earlier_version_becomes_private(self):
        (self.store / "collections.db").chmod(0o644)
        self.command()
        self.assertEqual(stat.S_IMODE((self.store / "collections.db").stat().st_mode), 0o600)

    def test_a_missing_store_is_an_error_and_is_not_created(self):
        self.fails(NOT_FOUND, "No collection store found", "backup", self.backup, store=self.folder / "typo")
        self.fails(NOT_FOUND, "No backup found", "restore", self.folder / "typo")
        self.assertFalse((self.folder / "typo").exists() or self.backup.exists())

    def test_only_an_unused_backup_is_replaced(self):
        self.command("backup", self.backup)
        self.upload("Later", photos(("blue", 3)))
        self.fails(INVALID, "--force", "backup", self.backup)
        self.command("backup", self.backup, "--force")
        self.assertEqual(self.contents(self.backup), ["Later", "Shop"])
        self.fails(INVALID, "move the file away", "backup", self.backup, "--force")
        self.fails(INVALID, "the store itself", "backup", self.store, "--force")

    def test_lost_uploads_are_named(self):
        self.file_of(self.store, photo("red", 0)).unlink()
        self.file_of(self.store, photo("red", 1)).write_bytes(b"damaged")
        said = self.fails(CORRUPT, "2 uploaded files are missing or damaged", "backup", self.backup)
        self.assertRegex(said, r"red-0\.png.*Shop")
        self.assertRegex(said, r"red-1\.png.*Shop")
        self.assertIn("2 uploaded files are missing", " ".join(self.doctor(self.backup).split()))
        other = self.folder / "other"
        self.fails(CORRUPT, "Nothing was restored", "restore", self.backup, store=other)
        self.assertEqual(list(other.iterdir()), [])
        self.command("restore", self.backup, "--force", store=other)
        self.assertIn("Shop", self.command(store=other))

    def test_a_damaged_backup_is_refused(self):
        self.command("backup", self.backup)
        path = self.backup / "collections.db"
        path.write_bytes(path.read_bytes().replace(b"red-1.png", b"red-9.png"))
        self.fails(CORRUPT, "does not match", "restore", self.backup)
        (self.backup / "collections.db.sha256").unlink()
        os.truncate(path, path.stat().st_size // 2)
        self.fails(CORRUPT, "damaged", "restore", self.backup, "--force")
        self.assertEqual(self.contents(self.store), ["Shop"])

    def test_restoring_after_a_crash_keeps_the_previous_store(self):
        self.command("backup", self.backup)
        self.upload("Later", photos(("blue", 3)), crash=True)
        self.assertIn("The previous store is kept", self.run_command("restore", self.backup).stderr)
        self.assertEqual(self.contents(self.store), ["Shop"])
        [previous] = self.store.glob("replaced-*")
        self.assertEqual(self.contents(previous), ["Later", "Shop"])

    def test_a_backup_copied_over_a_crashed_store_ignores_its_log(self):
        self.command("backup", self.backup)
        self.upload("Later", photos(("blue", 3)), crash=True)
        shutil.copytree(self.backup, self.store, dirs_exist_ok=True)
        self.assertEqual(self.contents(self.store), ["Shop"])

    def test_a_store_in_use_is_not_replaced(self):
        self.command("backup", self.backup)
        with self.serve(*NEVER):
            self.fails(BUSY, "is in use", "restore", self.backup)


class Killed(BackupTest):
    """strace kills the program at each system call that changes a file, one after another. The sample takes every third."""

    def kills(self, prepare, *arguments):
        if subprocess.run(["strace", "-o", os.devnull, "true"], capture_output=True, check=False).returncode:
            self.skipTest("processes cannot be traced here")
        n_kills = 0
        for call in CHANGES:
            step = (23 if call == "pwrite64" else 1) * (1 if support.LONG else 3)
            for n in itertools.count(1, step):
                prepare()
                done = subprocess.run(
                    ["strace", "-o", os.devnull, "-e", f"trace=?{call}", "-e", f"inject=?{call}:signal=KILL:when={n}",
                     support.PROGRAM, "collections", *arguments, "--collections", self.store],
                    capture_output=True, check=False, env={**os.environ, "LSAN_OPTIONS": "detect_leaks=0"})
                if done.returncode != -signal.SIGKILL:
                    self.assertEqual(done.returncode, 0, done.stderr)
                    break
                n_kills += 1
                yield
        self.assertGreater(n_kills, 10 if support.LONG else 5)

    def test_backup(self):
        self.upload("Shop", photos(("red", 3)))
        for _ in self.kills(lambda: shutil.rmtree(self.backup, ignore_errors=True), "backup", self.backup):
            if not (self.backup / "collections.db").exists():
                self.fails(CORRUPT, "incomplete backup", store=self.backup)
                self.command("backup", self.backup)
            self.assertEqual(self.contents(self.backup), ["Shop"])

    def test_restore(self):
        self.upload("Shop", photos(("red", 3)))
        self.command("backup", self.backup)
        self.upload("Later", photos(("blue", 3)), crash=True)
        crashed = self.store.rename(self.store.parent / "crashed")

        def prepare():
            shutil.rmtree(self.store, ignore_errors=True)
            shutil.copytree(crashed, self.store)

        outcomes = set()
        for _ in self.kills(prepare, "restore", self.backup):
            stores = [self.contents(self.store), *map(self.contents, self.store.glob("replaced-*"))]
            self.assertIn(stores, ([["Later", "Shop"]], [["Shop"], ["Later", "Shop"]]))
            outcomes.add(len(stores))
        self.assertEqual(outcomes, {1, 2})


class FullDisk(BackupTest):
    def setUp(self):
        super().setUp()
        self.disk = self.mount("12m")
        noise = random.Random(1)
        self.shop = self.upload("Shop", [(name, content + noise.randbytes(20000))
                                         for name, content in photos(("red", 100))])
        self.upload("Small", photos(("blue", 3)))

    def fill(self):
        with open(self.disk / "filler", "ab") as filler:
            filler.write(bytes(shutil.disk_usage(self.disk).free))
        self.assertEqual(shutil.disk_usage(self.disk).free, 0)

    def test_reading_and_backup_with_or_without_the_reserve(self):
        for _ in range(2):
            self.fill()
            self.assertIn("100 images", self.command("show", "Shop"))
            self.fill()
            self.command("backup", self.backup, "--force")
            self.fill()
            with self.serve(*NEVER) as server:
                self.assertEqual(len(server.names(self.shop)), 100)
            (self.store / "collections.db-reserve").write_bytes(b"")
        self.assertEqual(self.contents(self.backup), ["Shop", "Small"])

    def test_removing_makes_room(self):
        self.fill()
        self.command("remove", "Shop")
        self.assertEqual(self.contents(self.store), ["Small"])
        self.assertGreater(shutil.disk_usage(self.disk).free, 100 * 20000)

    def test_removing_over_http(self):
        with self.serve(*NEVER) as server:
            self.fill()
            self.assertEqual(server.request("DELETE", self.shop).status, 204)
            self.assertEqual(server.send(server.create("Next"), photos(("green", 3))).status, 202)
            server.wait()
        self.assertEqual(self.contents(self.store), ["Next", "Small"])

    def test_a_full_target_is_named(self):
        roomy = self.folder / "roomy"
        shutil.copytree(self.store, roomy)
        self.fill()
        said = self.fails(NO_ROOM, str(self.disk / "target"), "backup", self.disk / "target", store=roomy)
        self.assertNotIn("roomy", said)


if __name__ == "__main__":
    support.main()

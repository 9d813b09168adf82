# SPDX-License-Identifier: Apache-2.0
"""--blobs: uploads and previews in a bucket or another folder, and what keeps stores from harming each other."""
import base64
import concurrent.futures
import contextlib
import hashlib
import json
import os
import pathlib
import re
import sqlite3
import subprocess
import time
import unittest
from unittest import mock

import server as support
from collection_server import PATIENCE_S, CollectionTest, photo, photos
from postgres_server import Postgres
from s3_server import SECRET_KEY, S3Server

INVALID = 2


def contents(folder):
    return sorted(path.read_bytes() for path in folder.glob("*/*") if not path.name.startswith("."))


class BlobsTest(CollectionTest):
    def upload(self, files, *flags, store=None):
        with self.serve(*flags, store=store) as server:
            shop = server.create("shop")
            self.assertEqual(server.send(shop, files).status, 202)
            server.wait()
        return shop

    def refusal(self, *flags, status=INVALID, **options):
        done = self.run_command("list", *flags, **options)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr

    def doctor(self, *flags):
        done = subprocess.run(
            [support.PROGRAM, "doctor", "--json", "--port", "0", "--web-port", "0", "--collections", str(self.store),
             *support.SMALL_MODEL[:4], *flags], capture_output=True, check=False)
        return [(check["state"], check["text"]) for check in json.loads(done.stdout)["checks"]
                if check["part"] in ("blobs", "collections")]


class FolderTest(BlobsTest):
    def test_the_files_stay_in_their_first_place(self):
        place = self.folder / "blobs"
        self.upload(photos(("red", 2)), "--blobs", str(place))
        self.assertFalse((self.store / "files").exists())
        self.assertIn("use --blobs", self.refusal())
        self.assertIn("are not in", self.refusal("--blobs", self.folder / "typo"))
        self.assertFalse((self.folder / "typo").exists())
        self.assertIn("problem", [state for state, _ in self.doctor()])

        moved = place.rename(self.folder / "moved")
        self.assertNotIn("problem", [state for state, _ in self.doctor("--blobs", str(moved))])
        self.command("backup", self.folder / "backup")
        self.command("show", "shop", "--blobs", moved, "--link-to", self.folder / "out", store=self.folder / "backup")
        self.assertEqual(contents(self.folder / "out"), sorted(content for _, content in photos(("red", 2))))

    def test_a_store_with_files_of_its_own_is_refused(self):
        self.upload(photos(("red", 1)))
        self.assertIn("collections migrate", self.refusal("--blobs", self.folder / "blobs"))
        self.assertIn("1 uploaded images", self.command("list"))

    def test_clean_up_removes_only_its_own_unused_files(self):
        self.upload(photos(("red", 2)), store=self.folder / "other")
        place = self.folder / "other" / "files"  # a misconfigured location
        shop = self.upload(photos(("blue", 1)), "--blobs", str(place))
        own, = place.glob("*/files")

        def put(content, name=None):
            name = name or hashlib.sha256(content).hexdigest()
            (own / name[:2]).mkdir(exist_ok=True)
            (own / name[:2] / name).write_bytes(content)
            return own / name[:2] / name

        preview = put(b"a preview")
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database, database:
            database.execute("UPDATE previews SET jpeg = ?", (preview.name.encode(),))
        kept = [path for path in place.rglob("*") if path.is_file()]
        unused = put(b"unused", "f" * 64)  # sorts last, so clean-up reaches it last
        for path in [*kept, unused]:
            os.utime(path, (0, 0))
        with self.serve("--blobs", str(place)) as server:
            end = time.monotonic() + PATIENCE_S
            while unused.exists():
                self.assertLess(time.monotonic(), end)
                time.sleep(0.05)
            self.assertEqual(server.request("GET", shop + "/images/1/preview").body, b"a preview")
        self.assertEqual([path for path in kept if not path.exists()], [])

    def test_a_url_is_not_taken_for_a_folder(self):
        message = self.refusal("--blobs", "https://me:hunter2@127.0.0.1:1/photos", cwd=self.folder)
        self.assertIn("AWS_ENDPOINT_URL", message)
        self.assertNotIn("hunter2", message)


class CopiedDatabases(BlobsTest):
    """A copy of a database has the original's id, and so uses the same files."""

    def setUp(self):
        super().setUp()
        self.place = self.folder / "blobs"
        self.flags = ("--blobs", str(self.place))

    def files(self):
        return {path.read_bytes() for path in self.place.glob("*/files/*/*")}

    def clean_up(self, store):
        """Run a server on old files until it deletes one or refuses to. Returns the marker that it names, if any."""
        files = list(self.place.glob("*/files/*/*"))
        for path in files:
            os.utime(path, (0, 0))
        with self.serve(*self.flags, store=store) as server:
            end = time.monotonic() + PATIENCE_S
            while all(path.exists() for path in files):
                if paused := re.search(r"Clean-up is paused.* marker (\S+)\*", server.read_log()):
                    return pathlib.Path(paused[1])
                self.assertLess(time.monotonic(), end)
                time.sleep(0.05)
        return None

    def add(self, store, shop, hue):
        with self.serve(*self.flags, store=store) as server:
            self.assertEqual(server.send(shop, photos((hue, 1))).status, 202)
            server.wait()

    def assert_both_keep_their_files(self, original, make_copy):
        shop = self.upload(photos(("red", 1)), *self.flags, store=original)
        copy = make_copy()
        self.add(original, shop, "green")
        marker_of_original = self.clean_up(copy)
        self.assertEqual(self.files(), {photo("red", 0), photo("green", 0)})
        self.assertTrue(marker_of_original.exists())

        self.add(copy, shop, "blue")
        marker_of_copy = self.clean_up(original)
        self.assertEqual(self.files(), {photo("red", 0), photo("green", 0), photo("blue", 0)})

        marker_of_copy.unlink()  # as the warning advises
        self.assertIsNone(self.clean_up(original))
        self.assertEqual(self.files(), {photo("red", 0), photo("green", 0)})

    def test_the_grace_period_counts_from_the_removal(self):
        self.upload(photos(("red", 1)), *self.flags)
        self.command("remove", "shop", *self.flags)
        stray = next(self.place.glob("*/files")) / "ff" / ("f" * 64)  # Clean-up reaches this one last.
        stray.parent.mkdir(exist_ok=True)
        stray.write_bytes(b"stray")
        self.clean_up(self.store)
        self.assertEqual(self.files(), {photo("red", 0)})
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database, database:
            database.execute("UPDATE locks SET lease_ms = lease_ms - 86401000")
        self.clean_up(self.store)
        self.assertEqual(self.files(), set())

    def test_a_restored_backup(self):
        def restore():
            self.command("backup", self.folder / "backup")
            self.command("restore", self.folder / "backup", store=self.folder / "copy")
            return self.folder / "copy"
        self.assert_both_keep_their_files(self.store, restore)

    def test_a_dump_restored_elsewhere_and_in_place(self):
        postgres = Postgres()
        self.addCleanup(postgres.close)
        original, dump = postgres.new_database(), self.folder / "dump"

        def restore(url):
            subprocess.run([postgres.programs / "pg_restore", "--clean", "--if-exists", "--dbname", url, dump], check=True)
            return url

        def make_copy():
            subprocess.run([postgres.programs / "pg_dump", "--format=custom", "--file", dump, original], check=True)
            return restore(postgres.new_database())
        self.assert_both_keep_their_files(original, make_copy)

        postgres.kill()  # a crash does not make it a copy
        postgres.start()
        self.command("list", *self.flags, store=original)
        self.assertEqual(len(list(self.place.glob("*/marker/*/*"))), 1)

        self.assertIsNotNone(self.clean_up(restore(original)))
        self.assertIn(photo("green", 0), self.files())


class BucketTest(BlobsTest):
    @classmethod
    def setUpClass(cls):
        cls.s3 = S3Server()
        cls.addClassCleanup(cls.s3.close)
        variables = mock.patch.dict(os.environ, cls.s3.environment)
        variables.start()
        cls.addClassCleanup(variables.stop)

    def setUp(self):
        super().setUp()
        self.prefix = self.folder.name
        self.flags = ("--blobs", f"{self.s3.url}/{self.prefix}")

    def files(self):
        return [key for key in self.s3.keys(self.prefix) if "/files/" in key]

    def test_originals_and_previews(self):
        files = [("same.png", photo("red", 0)), ("same.png", photo("red", 1)), ("copy.png", photo("red", 0))]
        shop = self.upload(files, *self.flags)
        self.assertFalse((self.store / "files").exists())
        stored = [self.s3.request("GET", key)[1] for key in self.files()]
        with self.serve(*self.flags) as server:
            self.assertEqual(server.request("GET", shop + "/images/2/original").body, photo("red", 1))
            preview = server.request("GET", shop + "/images/1/preview").body
            self.assertTrue(preview.startswith(b"\xff\xd8"))
            self.assertIn(preview, stored)
            self.assertEqual(stored.count(photo("red", 0)), 1)
        report = self.command("show", "shop", *self.flags, "--format", "html")
        self.assertEqual({base64.b64decode(text) for text in re.findall(r"data:image/jpeg;base64,([\w+/=]+)", report)},
                         {content for content in stored if content.startswith(b"\xff\xd8")})
        for _ in range(2):  # the second run finds its own copies
            self.command("show", "shop", *self.flags, "--copy-to", self.folder / "out")
            self.assertEqual(contents(self.folder / "out"), sorted(content for _, content in files))
        done = self.run_command("show", "shop", *self.flags, "--link-to", self.folder / "links")
        self.assertIn("use --copy-to", done.stderr)
        self.assertIn("copy.png", self.command("duplicates", "shop", *self.flags))

    def test_nothing_is_acknowledged_during_an_outage(self):
        with self.serve(*self.flags) as server:
            shop = server.create("shop")
            self.s3.kill()
            try:
                answer = server.send(shop, photos(("red", 1)))
            finally:
                self.s3.start()
            self.assertEqual(answer.status, 503)
            self.assertEqual(server.names(shop), {})
            self.assertEqual(server.send(shop, photos(("red", 1))).status, 202)
            server.wait()
            self.assertEqual(server.request("GET", shop + "/images/1/preview").status, 200)

    def test_stores_share_a_prefix_without_seeing_each_other(self):
        self.upload(photos(("red", 1)), *self.flags)
        other = self.folder / "other"
        self.assertNotIn("uploads", self.command("list", *self.flags, store=other))
        self.assertIn("2 uploads and previews", self.command("list", *self.flags))
        self.assertIn("are not in", self.refusal("--blobs", f"{self.s3.url}/elsewhere"))
        self.assertEqual(self.s3.keys("elsewhere"), [])

    def test_a_copy_of_the_database_leaves_a_marker(self):
        self.command("list", *self.flags)
        self.command("backup", self.folder / "copy")
        for _ in range(2):
            self.command("list", *self.flags, store=self.folder / "copy")
        markers = [self.s3.request("GET", key)[1].decode() for key in self.s3.keys(self.prefix)]
        self.assertEqual(sorted(re.search(r"(\w+)/collections.db", text)[1] for text in markers), ["copy", "store"])

    def test_processes_that_start_together_agree(self):
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            list(pool.map(lambda _: self.command("list", *self.flags), range(4)))
        self.assertEqual(len(self.s3.keys(self.prefix)), 1)

    def test_mistakes_name_their_cause(self):
        message = self.refusal(*self.flags, status=5, variables={"AWS_SECRET_ACCESS_KEY": SECRET_KEY + "!"})
        self.assertIn("SignatureDoesNotMatch", message)
        self.assertNotIn(SECRET_KEY, message)
        for place, variables, cause in (
                ("s3://me:hunter2@photos", {}, "Invalid S3 URL"),
                ("s3://photos/a/../b", {}, "segment"),
                ("s3://photos", {"AWS_ACCESS_KEY_ID": ""}, "AWS_ACCESS_KEY_ID"),
                ("s3://photos", {"AWS_SESSION_TOKEN": "token\n"}, "line break"),
                ("s3://photos", {"AWS_ENDPOINT_URL_S3": self.s3.endpoint.removeprefix("http://")}, "AWS_ENDPOINT_URL")):
            message = self.refusal("--blobs", place, variables=variables)
            self.assertIn(cause, message)
            self.assertNotIn("hunter2", message)

    def test_doctor(self):
        self.assertNotIn("problem", [state for state, _ in self.doctor(*self.flags)])
        self.assertEqual(self.s3.keys(self.prefix), [])
        with mock.patch.dict(os.environ, AWS_ACCESS_KEY_ID="nobody"):
            self.assertRegex(dict(self.doctor(*self.flags))["problem"], "InvalidAccessKeyId")


if __name__ == "__main__":
    unittest.main()

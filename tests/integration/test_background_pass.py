# SPDX-License-Identifier: Apache-2.0
"""The background pass, with a tiny checkpoint under SigLIP's name."""
import contextlib
import pathlib
import shutil
import sqlite3
import subprocess
import tempfile
import time

import server as support
import tiny_checkpoint
from collection_server import (
    PATIENCE_S,
    CollectionTest,
    Keeper,
    Stream,
    Worker,
    photo,
    photos,
)

SIGLIP = "siglip-base-patch16-224"


class BackgroundPass(CollectionTest):
    @classmethod
    def setUpClass(cls):
        folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-background-"))
        cls.addClassCleanup(shutil.rmtree, folder)
        checkpoint = tiny_checkpoint.write("siglip", folder / "checkpoint")
        subprocess.run([support.PROGRAM, "models", "add", checkpoint, "--name", SIGLIP, "--models-dir", folder / "models"],
                       check=True, capture_output=True)
        cls.checkpoint = checkpoint
        cls.siglip = folder / "models" / SIGLIP

    def setUp(self):
        super().setUp()
        self.models = self.folder / "models"
        shutil.copytree(support.SMALL_MODEL[1], self.models)
        self.flags = ("--collections", str(self.store), *support.SMALL_MODEL, "--models-dir", str(self.models))

    def install(self):
        shutil.copytree(self.siglip, self.models / ".coming").rename(self.models / SIGLIP)

    def run_with_models(self, *arguments):
        return subprocess.run([support.PROGRAM, "collections", *map(str, arguments), *self.flags],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)

    def query(self, sql):
        with contextlib.closing(sqlite3.connect(self.store / "collections.db", timeout=PATIENCE_S)) as database, database:
            return database.execute(sql).fetchall()

    def embeddings(self):
        """SigLIP's embeddings, as {name: row}."""
        return dict(self.query("SELECT CAST(path AS TEXT), vectors.id FROM vectors JOIN images ON images.id = image"
                               f" JOIN models ON models.id = model WHERE name = '{SIGLIP}'"))

    def until(self, condition):
        end = time.monotonic() + PATIENCE_S
        while not (result := condition()):
            self.assertLess(time.monotonic(), end)
            time.sleep(0.02)
        return result

    def completed(self, server, address):
        def progress():
            now = server.get(address)["background"]
            return now if now and now["done"] == now["total"] else None
        return self.until(progress)

    def add(self, *wanted):
        """The address of a collection that has no SigLIP embeddings yet."""
        self.write(photos(*wanted))
        self.command("add", self.photos, "--strategy", "kmeans", "--clusters", len(wanted))
        return "/v1/collections/" + self.query("SELECT id FROM collections")[0][0]

    def update(self, server, address):
        server.send_json("POST", address + "/update", {})
        self.assertEqual(server.wait()[0]["state"], "done")

    def test_categories_are_sorted_again_when_it_ends(self):
        self.flags = ("--collections", str(self.store), "--models-dir", str(self.models))  # the default model
        self.write(photos(("red", 2), ("blue", 2)))
        self.assertEqual(self.run_with_models("add", self.photos, "--by", "colour", "--effort", "quick").returncode, 0)
        n_reviewed = "SELECT captures_stamp & 0xFFFFFFFF FROM groupings"
        self.assertEqual(self.query(n_reviewed), [(0,)])
        self.install()
        with Keeper(*self.flags):
            self.until(lambda: self.query(n_reviewed) == [(4,)])

    @support.no_new_threads
    def test_a_review_follows_siglip_2_and_is_given_up_if_it_keeps_dying(self):
        self.flags = ("--collections", str(self.store), "--models-dir", str(self.models))
        with Keeper(*self.flags) as server:
            shop = server.create("Shop", settings={"by": "colour"})
            server.send(shop, photos(("red", 2), ("blue", 2)))
            n_jobs, groups = len(server.wait()), server.groups(shop)
        self.install()
        subprocess.run([support.PROGRAM, "models", "add", self.checkpoint, "--name", "siglip2-base-patch16-224",
                        "--models-dir", self.models], check=True, capture_output=True)
        self.query("CREATE TRIGGER hang BEFORE INSERT ON groupings BEGIN"
                   " SELECT (WITH RECURSIVE endless AS (SELECT 1 UNION ALL SELECT 1 FROM endless) SELECT count(*) FROM endless); END")
        for n_deaths in range(3):
            with Worker(self.store, "--models-dir", str(self.models), "--model", "efficientnet-lite2") as worker:
                self.until(lambda n=n_deaths: self.query("SELECT n_deaths FROM job_attempts") == [(n,)])
                worker.process.kill()
        with Keeper(*self.flags) as server:
            self.assertIn("died 3 times", server.wait()[0]["message"])
            self.query(f"DELETE FROM vectors WHERE id = {max(self.embeddings().values())}")
            self.query("DELETE FROM embedding_passes")  # the pass ends once more
            self.until(lambda: len(self.embeddings()) == 4)
            self.assertEqual(server.groups(shop), groups)
        self.assertEqual(self.query("SELECT count(*) FROM jobs"), [(n_jobs + 1,)])

    def test_it_follows_new_and_changed_images_and_keeps_the_revision(self):
        address = self.add(("red", 3), ("blue", 3))
        self.install()
        [(revision,)] = self.query("SELECT revision FROM collections")
        with Keeper(*self.flags) as server:
            self.assertEqual(self.completed(server, address), {"model": SIGLIP, "done": 6, "total": 6, "failed": 0})
            self.assertEqual(server.get(address)["revision"], revision)
            before = self.embeddings()
            self.write([("red-0.png", photo("red", 30)), ("green.png", photo("green", 0)), ("bad.png", b"no image")])
            self.update(server, address)
            self.assertEqual(self.completed(server, address), {"model": SIGLIP, "done": 8, "total": 8, "failed": 0})
        self.assertEqual({name for name, _ in self.embeddings().items() - before.items()}, {"red-0.png", "green.png"})

    def test_uploads_are_embedded_by_a_worker_and_reported_by_the_server(self):
        self.install()
        with Keeper(*self.flags, "--no-jobs") as server, Worker(self.store, "--models-dir", str(self.models)):
            address = server.create("Shop")
            stream = Stream(self, server, address)
            server.send(address, photos(("red", 5)))
            while (event := stream.next())[0] != "background" or event[1]["done"] < 5:
                pass
        self.assertEqual((event[1], len(self.embeddings())), ({"model": SIGLIP, "done": 5, "total": 5, "failed": 0}, 5))

    def test_a_killed_pass_is_resumed_by_two_servers(self):
        address = self.add(("red", 150), ("blue", 150))
        self.install()
        with Keeper(*self.flags, "--job-lease", "2", "--threads", "1") as server:
            self.until(self.embeddings)
            server.kill()
        before = self.embeddings()
        with Keeper(*self.flags) as server, Keeper(*self.flags):
            self.completed(server, address)
        after = self.embeddings()
        self.assertEqual(len(after), 300)
        self.assertLessEqual(before.items(), after.items())

    def test_it_starts_when_siglip_is_installed(self):
        address = self.add(("red", 2), ("blue", 2))
        with Keeper(*self.flags, "--no-jobs") as server, Worker(self.store, "--models-dir", str(self.models)):
            self.assertIsNone(server.get(address)["background"])
            self.install()
            self.completed(server, address)
        self.assertEqual(len(self.embeddings()), 4)

    @support.no_new_threads
    def test_it_can_be_turned_off(self):
        address = self.add(("red", 2), ("blue", 2))
        self.install()
        with Keeper(*self.flags, "--no-background-embedding") as server:
            self.update(server, address)
            self.update(server, address)
            self.assertIsNone(server.get(address)["background"])
        self.assertEqual(self.query("SELECT * FROM embedding_passes"), [])

    @support.no_new_threads
    def test_an_unreadable_file_is_put_aside(self):
        self.install()
        with Keeper(*self.flags, "--no-background-embedding") as server:
            shop = server.create("Shop")
            server.send(shop, photos(("red", 3)))
            server.wait()
        next(path for path in (self.store / "files").rglob("*") if path.is_file()).unlink()
        with Keeper(*self.flags) as server:
            self.assertEqual(self.completed(server, shop), {"model": SIGLIP, "done": 3, "total": 3, "failed": 1})
        self.assertEqual((len(self.embeddings()), self.query("SELECT attempts FROM embedding_queue")), (2, [(1,)]))

    @support.no_new_threads
    def test_a_missing_folder_holds_up_no_other_collection(self):
        self.install()
        with Keeper(*self.flags, "--no-background-embedding") as server:
            shop = server.create("Shop")
            server.send(shop, photos(("green", 2)))
            server.wait()
        self.write(photos(("red", 2)))
        self.command("add", self.photos)
        shutil.rmtree(self.photos)
        with Keeper(*self.flags) as server:
            self.completed(server, shop)
            self.assertIn("background embedding", server.read_log())
        self.assertEqual(self.query("SELECT attempts FROM embedding_queue"), [(0,), (0,)])

    @support.no_new_threads
    def test_regrouping_by_its_embeddings_keeps_decisions(self):
        address = self.add(("red", 6), ("blue", 6))
        self.install()
        with Keeper(*self.flags) as server:
            server.decide(address, kind="name", group=server.group_of(address, "red-0"), text="Roses")
            self.completed(server, address)

        # With the first model's embeddings all alike, only SigLIP's can tell the hues apart.
        self.query("UPDATE vectors SET vector = (SELECT vector FROM vectors ORDER BY id) WHERE model = 1")
        done = self.run_with_models("regroup", "photos", "--embeddings", SIGLIP, "--strategy", "kmeans", "--clusters", "2")
        self.assertRegex(done.stdout, r" 6  Roses +red")

        self.write([("red-late.png", photo("red", 3) + b"\0"), ("blue-late.png", photo("blue", 3) + b"\0")])
        with Keeper(*self.flags, "--no-background-embedding") as server:
            self.update(server, address)
            for hue in ("red", "blue"):
                self.assertEqual(server.group_of(address, f"{hue}-late"), server.group_of(address, f"{hue}-0"))

    @support.no_new_threads
    def test_a_model_that_is_not_installed_is_refused(self):
        self.add(("red", 2), ("blue", 2))
        done = self.run_with_models("regroup", "photos", "--embeddings", SIGLIP)
        self.assertEqual(done.returncode, 2)
        self.assertIn(f'"{SIGLIP}" is not installed', done.stderr)


if __name__ == "__main__":
    support.main()

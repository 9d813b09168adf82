# SPDX-License-Identifier: Apache-2.0
"""Collections survive killed processes, full, read-only or missing disks, concurrent processes,
disconnected clients, and corruption."""
import http.client
import itertools
import os
import pathlib
import random
import shutil
import sqlite3
import subprocess
import tempfile
import threading
import time

import server as support
from collection_server import PATIENCE_S, CollectionTest, photo, photos
from server import Server, form

N_KILLS = 50 if support.LONG else 10
MAX_ROUNDS = 100  # a decision is refused when a job changes the collection first
GROUPS = {"strategy": "kmeans", "clusters": 3}
NEVER = ("--library-interval", "1000000")  # Folders are scanned only on request.
REFUSED_UPDATE = "warning jobs: The collection store"
MEMORY = pathlib.Path("/dev/shm")
BROKEN = (OSError, http.client.HTTPException)


def in_memory():
    """A folder in memory: fsync is fast, and a killed process leaves the same state as on a disk."""
    return pathlib.Path(tempfile.mkdtemp(prefix="ica-collections-",
                                         dir=MEMORY if os.access(MEMORY, os.W_OK) else None))


class FaultTest(CollectionTest):
    def setUp(self):
        super().setUp()
        fast = in_memory()
        self.addCleanup(shutil.rmtree, fast, ignore_errors=True)
        self.store = fast / "store"

    def ask(self, sql):
        """Query the store directly."""
        database = sqlite3.connect(self.store / "collections.db")
        try:
            rows = database.execute(sql).fetchall()
            database.commit()
            return rows
        finally:
            database.close()

    def mount(self, size):
        """A small disk for the store."""
        disk = self.store.parent / "disk"
        disk.mkdir()
        if subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size}", "tmpfs", disk],
                          capture_output=True, check=False).returncode:
            self.skipTest("no disk can be mounted here")
        self.addCleanup(subprocess.run, ["umount", "--lazy", disk], check=True)
        self.store = disk / "store"
        return disk

    def count_looks(self):
        """Record each embedding that is stored from now on."""
        self.ask("CREATE TABLE looked (image)")
        self.ask("CREATE TRIGGER look AFTER INSERT ON vectors BEGIN"
                 " INSERT INTO looked VALUES (new.image); END")

    def assert_looked_at_once(self, n):
        looked = self.ask("SELECT count(*), count(DISTINCT image) FROM looked")
        self.assertEqual(looked, [(n, n)])

    def assert_whole(self):
        self.assertEqual(self.ask("PRAGMA quick_check"), [("ok",)])
        self.assertEqual(self.ask("PRAGMA foreign_key_check"), [])
        halves = self.ask("SELECT path FROM images LEFT JOIN vectors ON vectors.image = images.id"
                          " LEFT JOIN looks ON looks.image = images.id"
                          " LEFT JOIN previews ON previews.image = images.id"
                          " WHERE (vector IS NULL) != (classes IS NULL) OR (jpeg IS NULL) != (vector IS NULL)")
        self.assertEqual(halves, [])


class Killed(FaultTest):
    def send_and_decide(self, server, shop, kept, texts):
        """One upload and one decision. Notes what the server accepted; True if it accepted both."""
        names = [f"{next(self.numbers)}.png" for _ in range(8)]
        files = [(name, photo("red", i) + name.encode()) for i, name in enumerate(names)]
        sent = server.send(shop, files)
        if sent.status == 202:
            kept.update(zip(sent.json["images"], (content for _, content in files)))
        groups = server.get(shop + "/groups")["groups"]
        if not groups:
            return False
        text = f"name {next(self.numbers)}"
        decided = server.decide(shop, kind="name", group=groups[0]["id"], text=text)
        if decided.status == 200:
            texts.append(text)
        server.send_json("PATCH", shop + "/groupings/1", {"settings": {
            "strategy": "kmeans", "clusters": len(texts) % 5 + 2}}, server.etag(shop))
        return (sent.status, decided.status) == (202, 200)

    def kill_server(self, moment, shop, kept, texts, after_a_round):
        """Kill a busy server `moment` seconds after its start, or after its first accepted round."""
        with self.serve(*NEVER) as server:
            if after_a_round:  # so that there is something to lose, however slow the machine is
                self.assertTrue(any(self.send_and_decide(server, shop, kept, texts)
                                    for _ in range(MAX_ROUNDS)))
            timer = threading.Timer(moment, server.process.kill)
            timer.start()
            try:
                while True:
                    self.send_and_decide(server, shop, kept, texts)
            except BROKEN:
                pass
            timer.join()

    def kill_command(self, moment, n):
        self.write([(f"{n}-{i}.png", photo("blue", 20 * n + i)) for i in range(20)])
        process = subprocess.Popen(
            [support.PROGRAM, "collections", "update", "photos", "--collections", str(self.store),
             *support.SMALL_MODEL], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        time.sleep(moment)
        process.kill()
        process.wait()

    def test_at_any_moment(self):
        random.seed(18)
        self.numbers = itertools.count()
        self.write(photos(("green", 20)))
        self.command("add", self.photos)
        with self.serve(*NEVER) as server:
            shop = server.create("Shop", settings=GROUPS)
            server.send(shop, photos(("blue", 9)))
            server.wait()
        self.count_looks()
        kept, texts, n_commands = {}, [], 0
        for n in range(N_KILLS):
            if n % 5 == 0:
                n_commands += 1
                self.kill_command(random.uniform(0.05, 0.5), n_commands)
            else:
                self.kill_server(random.uniform(0, 0.4), shop, kept, texts, after_a_round=n % 2 == 1)
            self.assert_whole()
            self.ask("DELETE FROM job_attempts")  # or a job that is hit three times would be given up
        self.assertGreater(len(kept), 2 * N_KILLS)
        self.assertGreater(len(texts), N_KILLS // 10)
        self.command("update", "photos")
        with self.serve(*NEVER) as server:
            self.assertEqual({job["state"] for job in server.wait()}, {"done"})
            images = server.get(shop + "/images?limit=10000")["images"]
            self.assertLessEqual(set(kept), {image["id"] for image in images})
            self.assertEqual({image["problem"] for image in images}, {None})
            for image in random.sample(sorted(kept), 20):
                self.assertEqual(server.request("GET", f"{shop}/images/{image}/original").body, kept[image])
            decided = [decision["text"] for decision in server.get(shop + "/decisions")["decisions"]]
            self.assertEqual([text for text in decided if text in texts], texts)
            grouped = sum(group["images"] for group in server.get(shop + "/groups?limit=1000")["groups"])
            self.assertEqual(grouped, len(images))
        self.assert_looked_at_once(len(images) - 9 + 20 * n_commands)


class Disks(FaultTest):
    def test_full(self):
        disk = self.mount("12m")  # without the ballast, room for the log of 4 MB and its checkpoint
        ballast = disk / "ballast"
        kept, refused = {}, 0
        with self.serve(*NEVER) as server:
            shop = server.create("Shop", settings=GROUPS)
            server.send(shop, photos(("green", 6)))
            server.wait()
            for n, room in enumerate((0, 4, 16, 40, 80, 120, 160, 240, 320, 480)):
                free = shutil.disk_usage(disk).free
                ballast.write_bytes(bytes(max(0, free - room * 1024)))
                files = [(f"{n}-{i}.png", photo("red", 5 * n + i)) for i in range(5)]
                sent = server.send(shop, files)
                if sent.status == 202:
                    kept.update(zip(sent.json["images"], files))
                else:
                    refused += 1
                    self.assertEqual(sent.status, 507, sent.body)
                    self.assertIn("no disk space", sent.json["detail"])
                decided = server.decide(shop, kind="name", text=str(n),
                                        group=server.get(shop + "/groups")["groups"][0]["id"])
                self.assertIn(decided.status, (200, 412, 507), decided.body)  # 412: the job changed it first
                self.assertEqual(server.request("GET", shop + "/images").status, 200)
                time.sleep(0.05)  # Let the job fail too.
                ballast.unlink()
            self.assertGreater(refused, 0)
            self.assertEqual(server.send_json("POST", shop + "/update").status, 202)
            self.assertEqual(server.wait()[0]["state"], "done")
            images = {image["id"]: image for image in server.get(shop + "/images?limit=1000")["images"]}
            self.assertLessEqual(set(kept), set(images))
            self.assertEqual({image["problem"] for image in images.values()}, {None})
            for image, (_, content) in kept.items():
                self.assertEqual(server.request("GET", f"{shop}/images/{image}/original").body, content)
        self.assert_whole()

    def check_read_only_in_format(self, version):
        self.model_flags = support.ONNX_MODEL
        disk = self.mount("6m")
        self.store.mkdir(exist_ok=True)
        database = sqlite3.connect(self.store / "collections.db")
        database.executescript((pathlib.Path(__file__).parents[1] / f"data/collections/store-{version}.sql").read_text())
        database.close()
        subprocess.run(["mount", "-o", "remount,ro", disk], check=True)
        self.assertIn("Anna's birthday", self.command("show", "photos"))
        self.assertEqual(len(self.command("search", "photos", "red-0.png").splitlines()), 4)
        self.assertIn("read-only", self.run_command("redo", "photos").stderr)
        with self.serve(*NEVER) as server:
            collection = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            self.assertEqual(server.groups(collection)["Sea"], ("blue-0.png", "blue-1.png"))
            self.assertEqual(server.get(collection + "/images?name=red")["found"], 2)
            n_decisions = 3 if version < 11 else 5 if version < 16 else 6 if version < 17 else 8 if version < 18 else 10  # later examples have more
            self.assertEqual(len(server.get(collection + "/decisions")["decisions"]), n_decisions)

    def test_read_only_in_format_6(self):
        self.check_read_only_in_format(6)

    def test_read_only_in_format_7(self):
        self.check_read_only_in_format(7)

    def test_read_only_in_format_8(self):
        self.check_read_only_in_format(8)

    def test_read_only_in_format_9(self):
        self.check_read_only_in_format(9)

    def test_read_only_in_format_15(self):
        self.check_read_only_in_format(15)

    def test_read_only_in_format_16(self):
        self.check_read_only_in_format(16)

    def test_read_only_in_format_17(self):
        self.check_read_only_in_format(17)

    def test_read_only_in_format_21(self):
        self.check_read_only_in_format(21)

    def test_read_only_in_format_10(self):
        self.check_read_only_in_format(10)

    def test_read_only(self):
        disk = self.mount("6m")
        with self.serve(*NEVER) as server:
            shop = server.create("Shop", settings=GROUPS)
            server.send(shop, photos(("green", 6)))
            server.create("Folder", folder=str(self.photos))
            server.wait()
            groups = server.groups(shop)
        subprocess.run(["mount", "-o", "remount,ro", disk], check=True)
        start = time.monotonic()
        with self.serve("--library-interval", "1") as server:
            self.assertEqual(server.groups(shop), groups)
            self.assertEqual(server.request("GET", f"{shop}/images/1/original").status, 200)
            group = server.get(shop + "/groups")["groups"][0]["id"]
            for answer in (server.decide(shop, kind="name", group=group, text="Roses"),
                           server.send(shop, photos(("red", 1))),
                           server.send_json("POST", "/v1/collections", {"name": "Other"})):
                self.assertEqual(answer.status, 403, answer.body)
                self.assertIn("read-only", answer.json["detail"])
            # Each interval, the thread that runs jobs logs that it cannot update the folder. That counts its rounds.
            while (log := server.read_log()).count(REFUSED_UPDATE) < 3:
                self.assertLess(time.monotonic(), start + PATIENCE_S, log)
                time.sleep(0.05)
            self.assertLess(log.count(REFUSED_UPDATE), time.monotonic() - start + 2, log)
            self.assertEqual(log.count("is read-only") - log.count(REFUSED_UPDATE), 1, log)  # "Jobs are waiting", once
        self.assertIn("Shop", self.command())


class Others(FaultTest):
    def test_two_processes(self):
        """The command line and a server work on one store, and on one collection."""
        self.write(photos(("red", 150), ("blue", 150)))
        with self.serve(*NEVER) as server:
            family = server.create("Family", folder=str(self.photos), settings=GROUPS)
            shop = server.create("Shop", settings=GROUPS)
            server.wait()
            self.count_looks()
            self.write([(f"new-{i}.png", photo("green", i)) for i in range(200)])
            server.send_json("POST", family + "/update")
            table = self.command("update", "Family")
            self.assertIn("500 images", table)
            server.send(shop, photos(("red", 100)))
            self.command("rename", "Family", server.group_of(family, "new-0.png"), "Meadow")
            self.assertIn("Meadow", server.groups(family))
            server.wait()
            self.assertEqual(len(server.names(family)), 500)
        self.assert_looked_at_once(300)

    def test_a_thousand_jobs(self):
        with self.serve(*NEVER) as server:
            server.create("First")
        self.ask("WITH RECURSIVE number (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < 1000)"
                 " INSERT INTO collections (id, name, created) SELECT printf('%016x', n), n, 0 FROM number")
        self.ask("INSERT INTO groupings SELECT id, 1, '', '', '', 1, '', 0, '', 0 FROM collections WHERE created = 0")
        self.ask("INSERT INTO jobs (id, collection, state, forgets_missing, created_ms, changed_ms)"
                 " SELECT id, id, 'waiting', 0, 0, 0 FROM collections WHERE created = 0")
        # The queue cannot drain before the upload is stored, so a request that waits for it fails.
        self.ask("CREATE TRIGGER requeue AFTER UPDATE OF state ON jobs"
                 " WHEN new.state = 'done' AND new.created_ms = 0 AND NOT EXISTS (SELECT 1 FROM images)"
                 " BEGIN UPDATE jobs SET state = 'waiting' WHERE id = new.id; END")
        with self.serve(*NEVER) as server:
            shop = server.create("Shop", settings=GROUPS)
            self.assertEqual(server.send(shop, photos(("red", 3))).status, 202)
            self.assertEqual(len(server.get("/v1/jobs")["jobs"]), 1001)
            self.assertEqual({job["state"] for job in server.wait()}, {"done"})
            self.assertEqual(len(server.names(shop)), 3)

    def test_clients_vanish(self):
        """Files that arrived whole before a disconnect are kept and embedded; partial ones leave nothing."""
        with self.serve(*NEVER) as server:
            shop = server.create("Shop", settings=GROUPS)
            body, content_type = form(photos(("red", 4)))
            head = (f"POST {shop}/images HTTP/1.1\r\nHost: localhost\r\nContent-Type: {content_type}\r\n"
                    f"Content-Length: {len(body)}\r\n\r\n").encode()
            for part in (0, len(body) // 8, len(body) * 7 // 8):
                client = server.dial()
                client.sendall(head + body[:part])
                client.close()
            end = time.monotonic() + PATIENCE_S
            # The server stores the images first and queues their job afterwards.
            while sum(image["width"] > 0 for image in server.get(shop + "/images")["images"]) < 3:
                self.assertLess(time.monotonic(), end)
                time.sleep(0.05)
            server.wait()
            images = server.get(shop + "/images")["images"]
            self.assertEqual([image["name"] for image in images], ["red-0.png", "red-1.png", "red-2.png"])
            self.assertTrue(all(image["width"] == 8 for image in images), images)
        self.assertEqual(len([path for path in (self.store / "files").rglob("*") if path.is_file()]), 3)


class Damage(FaultTest):
    def damage_page(self, table):
        """Spoil the first page of a table."""
        [(page, size)] = self.ask(f"SELECT rootpage, page_size FROM sqlite_master, pragma_page_size"
                                  f" WHERE name = '{table}'")
        with open(self.store / "collections.db", "r+b") as file:
            file.seek((page - 1) * size)
            file.write(b"\xff" * 64)

    def test_is_named_and_the_rest_is_served(self):
        with self.serve(*NEVER) as server:
            shop = server.create("Shop", settings=GROUPS)
            server.send(shop, photos(("red", 3), ("blue", 3)))
            server.wait()
            groups = server.groups(shop)
        [spoilt] = [path for path in (self.store / "files").rglob("*")
                    if path.is_file() and path.read_bytes() == photo("red", 1)]
        spoilt.write_bytes(photo("red", 1)[:-1] + b"x")
        for table in ("previews", "vectors"):
            self.damage_page(table)
        with self.serve(*NEVER) as server:
            self.assertEqual(server.groups(shop), groups)
            self.assertEqual(server.request("GET", f"{shop}/images/1/original").status, 200)
            file = server.request("GET", f"{shop}/images/2/original")
            for answer, name in ((file, spoilt.name),
                                 (server.request("GET", f"{shop}/images/1/preview"), "collections.db"),
                                 (server.request("GET", f"{shop}/search?images=1"), "collections.db")):
                self.assertEqual(answer.status, 500, answer.body)
                self.assertRegex(server.read_log(), rf"{name}.* damaged.*\(request {answer.json['request_id']}\)\n")
            group = server.get(shop + "/groups")["groups"][0]["id"]
            self.assertEqual(server.decide(shop, kind="name", group=group, text="A").status, 200)
            server.send(shop, [("again.png", photo("red", 1))])
            self.assertEqual(server.request("GET", f"{shop}/images/2/original").body, photo("red", 1))

    def test_no_store_at_all(self):
        self.store.mkdir()
        (self.store / "collections.db").write_bytes(b"something else" * 1000)
        done = self.run_command()
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("collections.db", done.stderr)
        # A server that was not asked for collections works without a usable store.
        with Server(*support.SMALL_MODEL, environment={"XDG_DATA_HOME": "/proc/none"}) as server:
            self.assertEqual(server.cluster(photos(("red", 2))).status, 200)
            answer = server.request("GET", "/v1/collections")
            self.assertEqual(answer.status, 503)
            self.assertIn("collections.db", server.read_log())


if __name__ == "__main__":
    support.main()

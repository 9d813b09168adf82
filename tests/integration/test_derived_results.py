# SPDX-License-Identifier: Apache-2.0
"""Duplicates, outliers and label checks are stored, and computed apart from short reads."""
import contextlib
import json
import re
import sqlite3
import subprocess

import server as support
from collection_server import CollectionTest, photos

SAMPLES = [content for _, content in support.samples()[::2]]
LONG_THREADS = 4


def metric(server, name):
    text = server.request("GET", "/metrics").body.decode()
    return float(re.search(rf"^image_cluster_ai_{re.escape(name)} (\S+)$", text, re.MULTILINE).group(1))


class DerivedResults(CollectionTest):
    def database(self):
        return contextlib.closing(sqlite3.connect(self.store / "collections.db", isolation_level=None))

    def stored(self, name):
        """The rows of a result; it gets a new one each time that it is computed."""
        with self.database() as database:
            return database.execute("SELECT id, inputs FROM derived_results WHERE name LIKE ?",
                                    (name + "/%",)).fetchall()

    @contextlib.contextmanager
    def served(self):
        self.command("add", self.photos)
        with self.serve("--library-interval", "1000000") as server:
            server.wait()
            yield server, "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]

    def assert_sets_are_those_of_cluster(self, server, address, n_sets):
        self.command("update", "photos")
        done = subprocess.run([support.PROGRAM, "cluster", ".", "-f", "json", "--no-cache",
                               *support.SMALL_MODEL], cwd=self.photos, capture_output=True, check=True)
        full = [sorted(name.removeprefix("./") for name in one)
                for one in json.loads(done.stdout)["near_duplicates"]]
        names = server.names(address)
        self.assertCountEqual([sorted(names[image] for image in one["images"])
                               for one in server.get(address + "/duplicates")["sets"]], full)
        self.assertEqual(len(full), n_sets)

    def test_lists_are_not_cached_during_an_import(self):
        self.write([("first.jpg", SAMPLES[0])])
        with self.served() as (server, address):
            known = {"If-None-Match": server.etag(address)}
            for is_importing, status in ((False, 304), (True, 200)):
                with self.database() as database:
                    database.execute("UPDATE collections SET has_news = ?", (is_importing,))
                for route in ("", "/groups", "/images", "/timeline"):
                    self.assertEqual(server.request("GET", address + route, None, known).status, status, route)

    @support.no_new_threads
    def test_updated_sets_equal_a_full_computation(self):
        self.write([(f"{n}.jpg", content) for n, content in enumerate(SAMPLES[1:])]
                   + [("copy.jpg", SAMPLES[1])])
        with self.served() as (server, address):
            self.assertEqual(len(self.stored("duplicate-sets")), 1)
            self.assert_sets_are_those_of_cluster(server, address, 1)
            self.write([("second.jpg", SAMPLES[2]), ("new.jpg", SAMPLES[0]), ("newer.jpg", SAMPLES[0])])
            self.assert_sets_are_those_of_cluster(server, address, 3)
            (self.photos / "copy.jpg").unlink()
            self.write([("newer.jpg", SAMPLES[2])])
            self.assert_sets_are_those_of_cluster(server, address, 1)

    def test_results_are_reused_until_their_inputs_change(self):
        routes = {"/duplicates": "duplicate-list", "/outliers": "outliers", "/labels": "label-doubts"}
        self.write([(f"{name[0]}/{name}", content) for name, content in photos(("red", 6), ("blue", 6))]
                   + [("r/0.jpg", SAMPLES[0]), ("b/0.jpg", SAMPLES[0])])
        with self.served() as (server, address):
            rows = {}
            for route, name in routes.items():
                first = server.get(address + route)
                rows[name] = self.stored(name)
                self.assertEqual(len(rows[name]), 1)
                with self.database() as database:
                    database.execute("CREATE TRIGGER IF NOT EXISTS count AFTER INSERT ON derived_results"
                                     " BEGIN UPDATE saves SET n = n + 1; END")
                    database.execute("CREATE TABLE IF NOT EXISTS saves AS SELECT 0 AS n")
                    database.execute("UPDATE saves SET n = 0")
                    self.assertEqual(server.get(address + route), first)
                    self.assertEqual(database.execute("SELECT n FROM saves").fetchall(), [(0,)])
            self.command("split", "photos", "r/red-0.png", "b/blue-0.png")
            for route, name in routes.items():
                server.get(address + route)
                self.assertEqual(self.stored(name)[0][1] == rows[name][0][1], route == "/labels")  # it ignores groups
            self.write([("r/1.jpg", SAMPLES[1])])
            self.command("update", "photos")
            server.get(address + "/labels")
            self.assertNotEqual(self.stored("label-doubts")[0][1], rows["label-doubts"][0][1])

    @support.no_new_threads
    def test_a_stored_list_notices_files(self):
        self.write([("a/0.jpg", SAMPLES[0]), ("z/0.jpg", SAMPLES[0])])
        with self.served() as (server, address):
            names = server.names(address)

            def listed(member):
                return [names[image] for image in server.get(address + "/duplicates")["sets"][0][member]]

            self.assertEqual(listed("suggested"), ["a/0.jpg"])
            self.write([("z/0.MOV", b"film")])
            self.assertEqual(listed("suggested"), ["z/0.jpg"])
            self.write([("z/0.jpg", SAMPLES[0][::-1])])
            self.assertEqual(listed("changed"), ["z/0.jpg"])

    def test_abandoned_requests_block_nobody_and_are_dropped(self):
        self.write(photos(("red", 3), ("blue", 3)))
        with self.served() as (server, address), self.database() as database:
            def ask(route, n):
                sockets = [server.dial() for _ in range(n)]
                for one in sockets:
                    one.sendall(f"GET {address}{route} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
                return sockets

            def waiting():
                return metric(server, 'requests_waiting{queue="long"}')

            database.execute("BEGIN IMMEDIATE")  # saving a result now takes as long as the test likes
            sockets = ask("/duplicates", 2 * LONG_THREADS)
            self.wait_for(lambda: waiting() == LONG_THREADS)
            abandoned = ask("/labels", 8)
            self.wait_for(lambda: waiting() == LONG_THREADS + 8)
            for one in abandoned:
                one.close()
            self.assertIn("groups", server.get(address + "/groups"))
            self.assertEqual(len(server.get(address + "/search?images=1")["images"]), 6)
            self.assertGreater(waiting(), 0)
            database.execute("ROLLBACK")
            for one in sockets:
                with one:
                    self.assertIn(b" 200 ", one.recv(100))
            self.wait_for(lambda: waiting() == 0)
        self.assertEqual(self.stored("label-doubts"), [])


if __name__ == "__main__":
    support.main()

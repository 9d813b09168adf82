# SPDX-License-Identifier: Apache-2.0
"""Two servers on one store share events, log-ins, quotas and idempotency keys."""
import json
import sqlite3
import subprocess

import server as support
from collection_server import CollectionTest, Stream, Worker, photos


class Pair(CollectionTest):
    def start(self, *flags):
        server = self.serve(*flags)
        self.addCleanup(server.__exit__)
        return server

    def rename(self, server, collection, name):
        answer = server.send_json("PATCH", collection, {"name": name}, server.etag(collection))
        self.assertEqual(answer.status, 200, answer.body)


class Events(Pair):
    def test_changes_of_all_processes(self):
        one, two = self.start(), self.start()
        shop = one.create("Shop")
        job = one.send(shop, photos(("red", 2), ("blue", 2))).json["job"]["id"]
        self.assertEqual(Stream(self, two, f"/v1/jobs/{job}", 0).end()["state"], "done")
        one.send_json("POST", shop + "/groupings", {"name": "second"}, one.etag(shop))
        one.wait()

        stream = Stream(self, two, shop)
        self.rename(one, shop, "Market")
        name, data = stream.next()
        self.assertEqual(name, "changed")
        removed = one.send_json("DELETE", shop + "/groupings/2", etag=one.etag(shop))
        self.assertEqual(removed.status, 204)
        self.assertEqual(stream.next(), ("changed", {"revision": data["revision"] + 1}))
        self.command("rename", "Market", two.group_of(shop, "red-0.png"), "Reds")
        self.assertEqual(stream.next(), ("changed", {"revision": data["revision"] + 2}))
        self.assertEqual(one.send_json("DELETE", shop, etag=one.etag(shop)).status, 204)
        self.assertEqual(stream.next()[0], "deleted")

    def test_last_event_id_holds_on_another_server_and_after_a_restart(self):
        one = self.start()
        shop = one.create("Shop")
        one.wait()
        stream = Stream(self, one, shop)
        self.rename(one, shop, "a")
        revision = stream.next()[1]["revision"]
        self.rename(one, shop, "b")
        one.stop()
        two = self.start()
        self.assertEqual(Stream(self, two, shop, stream.last_id).next(), ("changed", {"revision": revision + 1}))
        self.assertEqual(Stream(self, two, shop, 10**15).next(), ("missed", {}))

    def test_the_log_is_bounded(self):
        server = self.start()
        shop = server.create("Shop")
        server.wait()
        last_id = Stream(self, server, shop).last_id
        database = sqlite3.connect(self.store / "collections.db")
        self.addCleanup(database.close)
        with database:
            for _ in range(1500):
                database.execute("UPDATE collections SET revision = revision + 1")
        self.assertEqual(database.execute("SELECT count(*) FROM events").fetchone(), (1000,))
        self.assertEqual(Stream(self, server, shop, last_id).next(), ("missed", {}))

    def test_a_waiting_job_ends_when_it_is_cancelled_or_its_collection_deleted(self):
        one, two = self.start("--no-jobs"), self.start("--no-jobs")
        shop = one.create("Shop")
        for deletes_collection in (False, True):
            job = "/v1/jobs/" + one.send_json("POST", shop + "/update").json["id"]
            stream = Stream(self, two, job)
            etag = one.etag(shop) if deletes_collection else None
            self.assertLess(one.send_json("DELETE", shop if deletes_collection else job, etag=etag).status, 300)
            self.assertEqual(stream.end()["state"], "cancelled")

    def test_progress_of_a_worker(self):
        server = self.start("--no-jobs")
        shop = server.create("Shop")
        job = "/v1/jobs/" + server.send(shop, photos(("red", 2))).json["job"]["id"]
        stream = Stream(self, server, job)
        with Worker(self.store):
            name, data = stream.next()
            self.assertEqual((name, data["state"]), ("progress", "running"))
            self.assertEqual(stream.end(), server.get(job))


class Keys(Pair):
    def key(self, *flags):
        done = subprocess.run(
            [support.PROGRAM, "keys", "create", "anna", "--quiet", "--keys", self.folder / "keys.json", *flags],
            capture_output=True, text=True, check=True)
        return done.stdout.strip()

    def guarded(self):
        return self.start("--require-key", "--keys", str(self.folder / "keys.json"))

    def test_a_log_in_holds_everywhere_until_it_ends(self):
        key, one = self.key(), self.guarded()
        cookie = one.send_json("POST", "/v1/session", {"key": key}).headers["Set-Cookie"].split(";")[0]
        token = cookie.split("=")[1].encode()
        files = list(self.store.glob("server-state.db*"))
        self.assertEqual({file.stat().st_mode & 0o777 for file in files}, {0o600})
        self.assertFalse(any(token in file.read_bytes() for file in files))
        one.stop()
        two, three = self.guarded(), self.guarded()
        headers = {"Cookie": cookie}
        self.assertEqual(two.request("GET", "/v1/collections", headers=headers).status, 200)
        self.assertEqual(three.request("DELETE", "/v1/session", headers=headers).status, 204)
        self.assertEqual(two.request("GET", "/v1/collections", headers=headers).status, 401)

    def test_quota_idempotency_and_rotation(self):
        headers = {"Authorization": "Bearer " + self.key("--quota", "2")}
        one, two = self.guarded(), self.guarded()
        body, content_type = support.form(photos(("red", 1)))
        statuses = [server.request("POST", "/v1/embed", body, {**headers, "Content-Type": content_type}).status
                    for server in (one, two, one, two)]
        self.assertEqual(statuses, [200, 200, 429, 429])

        headers |= {"Content-Type": "application/json", "Idempotency-Key": "once"}
        first, again, other = (server.request("POST", "/v1/collections", json.dumps({"name": name}), headers)
                               for server, name in ((one, "Shop"), (two, "Shop"), (two, "Market")))
        self.assertEqual((first.status, again.status, other.status), (201, 201, 422))
        self.assertEqual((again.body, again.headers["Location"]), (first.body, first.headers["Location"]))

        secret = one.request("POST", "/v1/keys/rotate", '{"key": "anna"}', headers).json["secret"]
        listed = two.request("GET", "/v1/collections", headers={"Authorization": "Bearer " + secret})
        self.assertEqual([found["name"] for found in listed.json["collections"]], ["Shop"])


if __name__ == "__main__":
    support.main()

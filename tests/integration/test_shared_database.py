# SPDX-License-Identifier: Apache-2.0
"""Two servers on one PostgreSQL database: what they share, and how they get through an outage."""
import json
import signal
import subprocess

import server as support
from collection_server import CollectionTest, Keeper, Stream, Worker, photos
from postgres_server import Postgres
from test_observing import metrics
from test_workers import LONG_LEASE, MANY, wait_until

WAITING_JOBS = 'image_cluster_ai_queue_length{kind="job",state="waiting"}'
LISTENERS = "SELECT pid FROM pg_stat_activity WHERE query LIKE 'LISTEN%' AND datname = current_database()"


class SharedDatabase(CollectionTest):
    @classmethod
    def setUpClass(cls):
        cls.postgres = Postgres()
        cls.addClassCleanup(cls.postgres.close)

    def setUp(self):
        super().setUp()
        self.url = self.postgres.new_database()
        self.blobs = ("--blobs", str(self.folder / "blobs"))

    def sql(self, statement):
        return self.postgres.sql(statement, self.url)

    def start(self, *flags):
        server = Keeper("--collections", self.url, *self.blobs, *support.SMALL_MODEL, "--no-jobs", *flags)
        self.addCleanup(server.__exit__)
        return server

    def keys(self, *words):
        return subprocess.run([support.PROGRAM, "keys", *words, "--quiet", "--collections", self.url],
                              capture_output=True, text=True, check=True).stdout.strip()

    def log_in(self, server, key):
        return {"Cookie": server.send_json("POST", "/v1/session", {"key": key}).headers["Set-Cookie"].split(";")[0]}

    def test_keys_log_ins_quotas_and_idempotency_are_shared(self):
        one, two = self.start("--require-key"), self.start("--require-key")
        key = self.keys("create", "anna", "--quota", "2")
        headers = {"Authorization": "Bearer " + key}
        body, content_type = support.form(photos(("red", 1)))
        self.assertEqual([server.request("POST", "/v1/embed", body, {**headers, "Content-Type": content_type}).status
                          for server in (one, two, one, two)], [200, 200, 429, 429])

        repeated = {**headers, "Content-Type": "application/json", "Idempotency-Key": "once"}
        first, again = (server.request("POST", "/v1/collections", json.dumps({"name": "Shop"}), repeated)
                        for server in (one, two))
        self.assertEqual((first.status, again.status, again.body), (201, 201, first.body))

        cookie = self.log_in(one, key)
        self.assertEqual(two.request("GET", "/v1/collections", headers=cookie).status, 200)
        self.keys("revoke", "anna")
        for server in (one, two):
            server.process.send_signal(signal.SIGHUP)
            wait_until(lambda server=server: server.request("GET", "/v1/collections", headers=cookie).status == 401)

    def test_events_arrive_after_the_listener_was_cut_off(self):
        one, two = self.start(), self.start()
        shop = one.create("Shop")
        stream = Stream(self, two, shop)
        for name in ("a", "b"):
            wait_until(lambda: len(self.sql(LISTENERS)) == 2)
            self.assertEqual(one.send_json("PATCH", shop, {"name": name}, one.etag(shop)).status, 200)
            self.assertEqual(stream.next()[0], "changed")
            self.sql(f"SELECT pg_terminate_backend(pid, 60000) FROM ({LISTENERS}) AS listeners")

    def test_the_queue_length_follows_the_work(self):
        one, two = self.start(), self.start()
        for name in ("a", "b"):
            one.send(one.create(name), photos(("red", 1)))
        wait_until(lambda: metrics(two)[WAITING_JOBS] == 2)
        with Worker(self.url, *self.blobs):
            wait_until(lambda: metrics(two)[WAITING_JOBS] == 0)

    def test_an_outage_ends_no_log_in(self):
        server = self.start("--require-key")
        cookie = self.log_in(server, self.keys("create", "anna"))
        self.postgres.stop()
        try:
            wait_until(lambda: server.request("GET", "/readyz").status == 503)
            self.assertEqual(server.request("GET", "/livez").status, 200)
            self.assertEqual(server.request("GET", "/v1/collections", headers=cookie).status, 503)
        finally:
            self.postgres.start()
        wait_until(lambda: server.request("GET", "/readyz").status == 200)
        self.assertEqual(server.request("GET", "/v1/collections", headers=cookie).status, 200)

    def test_a_job_outlives_an_outage_without_waiting_for_its_lease(self):
        server = self.start()
        self.write(MANY)
        collection = server.create("photos", folder=str(self.photos))
        with Worker(self.url, *self.blobs, *LONG_LEASE) as worker:
            wait_until(lambda: self.sql("SELECT 1 FROM job_batches LIMIT 1"))
            worker.process.send_signal(signal.SIGSTOP)
            self.assertTrue(self.sql("SELECT 1 FROM jobs WHERE state = 'running'"))
            self.postgres.kill()
            worker.process.send_signal(signal.SIGCONT)
            try:
                while "collection " not in (line := worker.process.stdout.readline()):  # the job has given up
                    self.assertTrue(line)
            finally:
                self.postgres.start()
            self.assertEqual({(job["state"], job["message"]) for job in server.wait()}, {("done", None)})
        self.assertEqual(sorted(server.names(collection).values()), sorted(name for name, _ in MANY))
        self.assertEqual(self.sql("SELECT count(*) FROM images"), [(str(len(MANY)),)])


if __name__ == "__main__":
    support.main()

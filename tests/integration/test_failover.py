# SPDX-License-Identifier: Apache-2.0
"""Two servers and three workers on PostgreSQL and S3 lose nothing when processes die or are replaced."""
import collections
import concurrent.futures
import os
import pathlib
import signal
import tempfile
import time
import unittest

import remote_store
import server as support
from collection_server import PATIENCE_S, Keeper, Worker, photos
from traffic import Traffic

SHORT_LEASE = ("--job-lease", "2")
LONG_LEASE = ("--job-lease", "3600")  # a job that is not handed back never finishes
RUNNING_JOBS = "SELECT id, owner FROM jobs WHERE state = 'running'"
RUNNING_BATCHES = "SELECT job, owner FROM job_batches WHERE NOT is_done AND owner <> ''"
SEVERAL_BATCHES = 130  # images
MAX_ATTEMPTS = 50


def metric(server, name):
    lines = server.request("GET", "/metrics").body.decode().splitlines()
    return next(float(line.split()[-1]) for line in lines if line.startswith(f"image_cluster_ai_{name} "))


def write_credentials(path):
    path.write_text("[default]\n" + "".join(f"{name.lower()} = {remote_store.s3().environment[name]}\n"
                                            for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")))


class Failover(unittest.TestCase):
    def setUp(self):
        self.store = remote_store.create(self)

    def sql(self, statement):
        return remote_store.database().sql(statement, self.store)

    def start_server(self, *flags):
        server = Keeper("--collections", self.store, *support.SMALL_MODEL, "--no-jobs", *flags)
        self.addCleanup(server.__exit__)
        return server

    def start_worker(self, *flags):
        worker = Worker(self.store, "--threads", "1", *flags)
        self.addCleanup(worker.__exit__)
        return worker

    def jobs_of(self, worker, leases=RUNNING_JOBS):
        return [job for job, owner in self.sql(leases) if int(owner.split()[1]) == worker.process.pid]

    def pause_if_busy(self, traffic, worker, leases):
        """SIGSTOP the worker if it holds one of the `leases`, and return that job."""
        if not self.jobs_of(worker, leases):
            return None
        worker.process.send_signal(signal.SIGSTOP)
        traffic.wait_until(lambda: support.state_of(worker.process.pid) == "T")
        if jobs := self.jobs_of(worker, leases):
            return jobs[0]
        worker.process.send_signal(signal.SIGCONT)
        return None

    def pause_a_busy_worker(self, traffic, workers, leases=RUNNING_JOBS):
        """Upload images until one of the workers can be paused with a lease. Returns it and its job."""
        for _ in range(MAX_ATTEMPTS):
            upload = traffic.upload(SEVERAL_BATCHES if leases == RUNNING_BATCHES else 16)
            end = time.monotonic() + PATIENCE_S
            while not traffic.has_ended(upload):
                self.assertLess(time.monotonic(), end, "no worker finishes the job")
                for worker in workers:
                    if job := self.pause_if_busy(traffic, worker, leases):
                        return worker, job
        self.fail("no worker was caught with a lease")

    def assert_exactly_once(self, traffic):
        server, collection = traffic.servers[0], traffic.collection
        self.assertEqual({(job["state"], job["message"]) for job in server.wait()}, {("done", None)})
        self.assertEqual(server.names(collection), {number: name for number, (name, _) in traffic.images.items()})
        self.assertEqual(self.sql("SELECT (SELECT count(*) FROM images), (SELECT count(*) FROM vectors), n_images"
                                  " FROM collections"), [(str(len(traffic.images)),) * 3])
        for number, (_, content) in traffic.images.items():
            self.assertEqual(traffic.get(f"{collection}/images/{number}/original").body, content)
            self.assertEqual(traffic.get(f"{collection}/images/{number}/preview").body[:2], b"\xff\xd8")
        grouped = [name for members in server.groups(collection).values() for name in members]
        self.assertCountEqual(grouped, [name for name, _ in traffic.images.values()])

        # A decision whose answer was lost may be there too, but not twice.
        stored = [decision["text"] for decision in server.get(collection + "/decisions")["decisions"]]
        self.assertEqual(set(collections.Counter(stored).values()), {1})
        self.assertEqual([text for text in stored if text in traffic.decisions], traffic.decisions)

    def test_every_process_is_killed_once(self):
        servers = [self.start_server() for _ in range(2)]
        workers = [self.start_worker(*SHORT_LEASE) for _ in range(3)]
        with Traffic(servers, servers[0].create("Shop")) as traffic:
            traffic.wait_for_progress()

            for i in range(len(servers)):
                servers[i].kill()
                traffic.wait_for_progress()  # through the other one
                servers[i] = self.start_server()

            for store in (remote_store.database(), remote_store.s3()):
                worker, job = self.pause_a_busy_worker(traffic, workers, RUNNING_BATCHES)  # the outage hits a job
                n_retries = traffic.n_retries
                store.kill()
                worker.process.send_signal(signal.SIGCONT)
                traffic.wait_until(lambda before=n_retries: traffic.n_retries > before)  # and the clients
                store.start()
                traffic.wait_for_job(job)
                traffic.wait_for_progress()

            while workers:
                victim, job = self.pause_a_busy_worker(traffic, workers)
                victim.process.kill()
                workers.remove(victim)
                if workers:
                    traffic.wait_for_job(job)
            workers = [self.start_worker(*SHORT_LEASE) for _ in range(3)]

            stalled, job = self.pause_a_busy_worker(traffic, workers, RUNNING_BATCHES)
            traffic.wait_for_job(job)  # the others take over when its lease ends
            stalled.process.send_signal(signal.SIGCONT)
            for worker in workers:  # the remaining jobs prove that it has got past its lost batch
                if worker is not stalled:
                    self.assertEqual(worker.stop(), 0)
            traffic.wait_for_progress()
        self.assert_exactly_once(traffic)

    def expire_the_key(self, traffic, worker, credentials):
        server, s3 = traffic.servers[0], remote_store.s3()
        self.pause_a_busy_worker(traffic, [worker], RUNNING_BATCHES)
        s3.kill()
        s3.environment["AWS_SECRET_ACCESS_KEY"] += "2"
        s3.start()
        worker.process.send_signal(signal.SIGCONT)
        self.assertTrue(any("SignatureDoesNotMatch" in line for line in worker.process.stdout))
        traffic.wait_until(lambda: "SignatureDoesNotMatch" in server.read_log())
        traffic.wait_until(lambda: metric(server, "blob_store_up") == 0)
        self.assertEqual(server.get("/readyz")["degraded"], ["blobs"])
        write_credentials(credentials)
        traffic.wait_until(lambda: server.get("/readyz") == {"status": "ok"})

    def stall_s3(self, traffic):
        server, s3 = traffic.servers[0], remote_store.s3().process
        path = f"{traffic.collection}/images/{min(traffic.images)}/original"
        with concurrent.futures.ThreadPoolExecutor(12) as threads:
            s3.send_signal(signal.SIGSTOP)
            try:
                os.waitid(os.P_PID, s3.pid, os.WSTOPPED)
                downloads = [threads.submit(server.request, "GET", path) for _ in range(12)]
                traffic.wait_until(lambda: metric(server, 'requests_waiting{queue="files"}') > 0)
                self.assertEqual(len(server.get("/v1/collections")["collections"]), 1)
                self.assertFalse(any(download.done() for download in downloads))
            finally:
                s3.send_signal(signal.SIGCONT)

    def test_an_expired_key_and_stalled_stores_need_no_restart(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        credentials = pathlib.Path(folder.name, "credentials")
        write_credentials(credentials)
        os.environ.update({name: "" for name in os.environ if name.startswith("AWS_") and name != "AWS_ENDPOINT_URL"},
                          AWS_SHARED_CREDENTIALS_FILE=str(credentials), AWS_CONFIG_FILE=os.devnull)
        server, worker = self.start_server(), self.start_worker()
        with Traffic([server], server.create("Shop")) as traffic:
            self.expire_the_key(traffic, worker, credentials)
            traffic.wait_for_progress()
            self.stall_s3(traffic)
            traffic.wait_for_progress()
            with remote_store.database().stalled():
                self.assertEqual(server.request("GET", traffic.collection + "/groups").status, 503)
                traffic.wait_until(lambda: server.request("GET", "/readyz").status == 503)
            traffic.wait_for_progress()
        self.assert_exactly_once(traffic)

    def upload_with_limit(self, n_connections, *flags):
        """Many clients upload at once, as a role with that connection limit. Returns the server's log."""
        role = f"limited{n_connections}"
        self.sql(f"CREATE ROLE {role} LOGIN PASSWORD '{remote_store.database().password}'"
                 f" CONNECTION LIMIT {n_connections}; GRANT ALL ON SCHEMA public TO {role}")
        self.store = self.store.replace("//ica:", f"//{role}:")
        server = self.start_server(*flags)
        shop = server.create("Shop")
        with concurrent.futures.ThreadPoolExecutor(24) as threads:
            answers = list(threads.map(lambda file: server.send(shop, [file]), photos(("red", 48))))
        self.assertEqual([answer.body for answer in answers if answer.status != 202], [])
        self.assertEqual(server.stop(), 0)
        return server.read_log()

    def test_requests_queue_at_the_connection_limit(self):
        self.assertNotIn("unreachable", self.upload_with_limit(6))

    def test_small_pools_stay_within_the_connection_limit(self):
        self.assertNotIn("too many connections", self.upload_with_limit(13, "--database-connections", "4"))

    def test_a_rolling_restart_loses_no_job(self):
        """Each process gets SIGTERM, the workers in the middle of a job."""
        servers = [self.start_server() for _ in range(2)]
        workers = [self.start_worker(*LONG_LEASE) for _ in range(3)]
        with Traffic(servers, servers[0].create("Shop")) as traffic:
            for i, old in enumerate(servers):
                traffic.wait_for_progress()
                servers[i] = self.start_server()
                self.assertEqual(old.stop(), 0)

            while workers:
                old, _ = self.pause_a_busy_worker(traffic, workers)
                self.assertEqual(old.stop(), 0)
                self.assertEqual(self.jobs_of(old) + self.jobs_of(old, RUNNING_BATCHES), [])
                workers.remove(old)
            for _ in range(3):
                self.start_worker(*LONG_LEASE)
            traffic.wait_for_progress()
        self.assert_exactly_once(traffic)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Two servers and three workers on PostgreSQL and S3 lose nothing when processes die or are replaced."""
import collections
import signal
import time
import unittest

import remote_store
import server as support
from collection_server import PATIENCE_S, Keeper, Worker
from traffic import Traffic

SHORT_LEASE = ("--job-lease", "2")
LONG_LEASE = ("--job-lease", "3600")  # a job that is not handed back never finishes
RUNNING_JOBS = "SELECT id, owner FROM jobs WHERE state = 'running'"
RUNNING_BATCHES = "SELECT job, owner FROM job_batches WHERE NOT is_done AND owner <> ''"
SEVERAL_BATCHES = 130  # images
MAX_ATTEMPTS = 50


class Failover(unittest.TestCase):
    def setUp(self):
        self.store = remote_store.create(self)

    def sql(self, statement):
        return remote_store.database().sql(statement, self.store)

    def start_server(self):
        server = Keeper("--collections", self.store, *support.SMALL_MODEL, "--no-jobs")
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

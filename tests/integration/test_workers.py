# SPDX-License-Identifier: Apache-2.0
"""Worker processes on the store of a server that runs no jobs itself."""
import contextlib
import pathlib
import signal
import socket
import sqlite3
import time

import server as support
from collection_server import PATIENCE_S, CollectionTest, Worker, photos

# Enough batches of 64 to stop a worker in the middle of its job. Under a sanitizer, each takes longer.
MANY = photos(("red", 400), ("blue", 50 if support.SANITIZED else 400))
SHORT_LEASE = ("--job-lease", "2")
LONG_LEASE = ("--job-lease", "3600")
SIDECAR = pathlib.Path(support.HERE).parent / "data/xmp/exiftool.xmp"


def wait_until(condition):
    end = time.monotonic() + PATIENCE_S
    while not (found := condition()):
        if time.monotonic() > end:
            raise AssertionError("waited in vain")
        time.sleep(0.005)
    return found


class Workers(CollectionTest):
    def setUp(self):
        super().setUp()
        self.server = self.serve("--no-jobs").__enter__()
        self.addCleanup(self.server.__exit__)

    def sql(self, statement, *values, timeout=PATIENCE_S):
        with contextlib.closing(sqlite3.connect(self.store / "collections.db", timeout=timeout,
                                                isolation_level=None)) as database:
            return database.execute(statement, values).fetchall()

    def add_folder(self, files):
        self.write(files)
        return self.server.create("photos", folder=str(self.photos))

    def count_images(self):
        return self.sql("SELECT count(*) FROM images")[0][0]

    def stall(self, worker, condition):
        """SIGSTOP the worker when the condition holds and it has no database lock."""
        def try_once():
            if not condition():
                return False
            worker.process.send_signal(signal.SIGSTOP)
            wait_until(lambda: support.state_of(worker.process.pid) == "T")
            with contextlib.suppress(sqlite3.OperationalError):
                self.sql("BEGIN IMMEDIATE", timeout=1)
                if condition():
                    return True
            worker.process.send_signal(signal.SIGCONT)
            return False
        wait_until(try_once)

    def assert_complete(self, collection, files):
        jobs = self.server.wait()
        self.assertEqual({job["state"] for job in jobs}, {"done"}, jobs)
        self.assertEqual(sorted(self.server.names(collection).values()), sorted(name for name, _ in files))
        self.assertEqual(self.sql("SELECT count(*), max(number) FROM images"), [(len(files), len(files))])
        self.assertEqual(self.sql("SELECT n_images FROM collections"), [(len(files),)])
        self.assertEqual(sum(map(len, self.server.groups(collection).values())), len(files))

    def test_the_worker_runs_what_the_server_queues(self):
        files = photos(("red", 3), ("blue", 3))
        collection = self.server.create("sent")
        self.assertEqual(self.server.send(collection, files).status, 202)
        with Worker(self.store) as worker:
            self.assert_complete(collection, files)
            self.assertEqual({int(owner.split()[1]) for owner, in self.sql("SELECT owner FROM jobs")},
                             {worker.process.pid})
            self.assertEqual(worker.stop(), 0)

    def test_sigterm_hands_the_job_back(self):
        collection = self.add_folder(MANY)
        with Worker(self.store) as worker:
            self.stall(worker, self.count_images)
            self.assertEqual(worker.stop(), 0)
        self.assertEqual({job["state"] for job in self.server.get("/v1/jobs")["jobs"]}, {"waiting"})
        with Worker(self.store):
            self.assert_complete(collection, MANY)

    @support.no_new_threads
    def test_deaths_do_not_add_up_while_an_import_advances(self):
        collection = self.add_folder(MANY)
        for _ in range(3):
            before = self.count_images()
            with Worker(self.store) as worker:
                self.stall(worker, lambda n=before: self.count_images() > n)
                worker.process.kill()
        with Worker(self.store):
            self.assert_complete(collection, MANY)

    def test_a_stalled_worker_writes_nothing(self):
        collection = self.add_folder(MANY)
        with Worker(self.store, *SHORT_LEASE) as stalled:
            self.stall(stalled, self.count_images)
            self.assertLess(self.count_images(), len(MANY))
            with Worker(self.store):
                self.assert_complete(collection, MANY)
            before = self.sql("SELECT * FROM collections")
            stalled.process.send_signal(signal.SIGCONT)
            later = self.server.create("later")  # once it has done this, it is past the lost job
            self.server.send(later, photos(("green", 1)))
            self.server.wait()
            self.assertEqual(self.sql("SELECT * FROM collections WHERE name = 'photos'"), before)
            self.assertEqual(self.count_images(), len(MANY) + 1)

    def batches_of(self, worker, is_done):
        return self.sql("SELECT id FROM job_batches WHERE owner LIKE ? AND is_done = ?",
                        f"% {worker.process.pid} %", is_done)

    def test_two_workers_share_one_job(self):
        files = [*MANY, ("zz-broken.png", b"no picture")]
        collection = self.add_folder(files)
        (self.photos / "red-399.png.xmp").write_bytes(SIDECAR.read_bytes())
        with Worker(self.store, *LONG_LEASE) as owner:
            self.stall(owner, lambda: self.batches_of(owner, False))
            with Worker(self.store) as helper:
                wait_until(lambda: self.sql("SELECT count(*) FROM job_batches WHERE NOT is_done") == [(1,)])
                self.assertTrue(self.batches_of(helper, True))
                owner.process.send_signal(signal.SIGCONT)
                job = self.server.wait()[-1]  # each worker that starts queues a check of the folder
        self.assertEqual(job["state"], "done")
        self.assertIn("zz-broken.png", self.sql("SELECT message FROM jobs WHERE id = ?", job["id"])[0][0])
        self.assertEqual(sorted(self.server.names(collection).values()), sorted(name for name, _ in files))
        self.assertIn("Anna & Ben", self.sql("SELECT notes FROM images WHERE path = ?", b"red-399.png")[0][0])
        self.assertEqual(self.sql("SELECT count(*) FROM job_batches"), [(0,)])

    def test_the_batch_of_a_stalled_helper_is_written_once(self):
        collection = self.add_folder(MANY)
        with Worker(self.store, *LONG_LEASE) as owner:
            self.stall(owner, lambda: self.batches_of(owner, False))
            with Worker(self.store, *SHORT_LEASE) as helper:
                self.stall(helper, lambda: self.batches_of(helper, False))
                with Worker(self.store):
                    wait_until(lambda: self.sql("SELECT count(*) FROM job_batches WHERE NOT is_done") == [(1,)])
                helper.process.send_signal(signal.SIGCONT)  # the job still runs, but its batch is done
                later = self.server.create("later")
                self.server.send(later, photos(("green", 1)))  # done once it is past the lost batch
                self.server.wait(later)
                self.assertEqual(self.server.request("DELETE", later).status, 204)
                wait_until(lambda: self.sql("SELECT count(*) FROM collections") == [(1,)])
                owner.process.send_signal(signal.SIGCONT)
                self.assert_complete(collection, MANY)

    def test_uploads_are_shared_too(self):
        collection = self.server.create("sent")
        self.assertEqual(self.server.send(collection, MANY[:200]).status, 202)
        with Worker(self.store), Worker(self.store):
            self.assert_complete(collection, MANY[:200])

    def test_one_process_sweeps(self):
        def sweeper():
            return [int(owner.split()[1]) for owner, in self.sql("SELECT owner FROM locks")]
        with Worker(self.store) as first:
            self.assertEqual(wait_until(sweeper), [first.process.pid])
            self.stall(first, sweeper)
            with Worker(self.store):
                for name in ("one", "two"):  # between them it is idle, and tries to sweep
                    self.server.send(self.server.create(name), photos(("red", 1)))
                    self.server.wait()
                self.assertEqual(sweeper(), [first.process.pid])
            first.process.kill()
            first.process.wait()
        with Worker(self.store) as heir:
            wait_until(lambda: sweeper() == [heir.process.pid])
        self.assertEqual(sweeper(), [])

    @support.no_new_threads
    def test_the_same_host_name_does_not_make_an_owner_local(self):
        """The owner is a container with our host name, and a process id that does not exist here."""
        self.add_folder(photos(("red", 2)))
        owner = f"{socket.gethostname()[:20]}/0123456789ab 4194999 1"
        self.sql("UPDATE jobs SET state = 'running', owner = ?, lease_ms = 1 << 60", owner)
        other = self.server.create("other")
        self.server.send(other, photos(("green", 1)))
        with Worker(self.store):
            self.server.wait(other)
        self.assertEqual(self.sql("SELECT owner FROM jobs WHERE state = 'running'"), [(owner,)])


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Collections take turns, and a job that cannot succeed is given up."""
import os
import subprocess
import unittest
from unittest import mock

import server as support
from collection_server import (
    PATIENCE_S,
    CollectionTest,
    Worker,
    local_store_only,
    photos,
)
from slow_describer import SlowDescriber

GROUPS = {"strategy": "kmeans", "clusters": 2, "describer": "none"}


class Jobs(CollectionTest):
    def setUp(self):
        super().setUp()
        self.slow = SlowDescriber(self)
        self.server = self.serve("--no-jobs", *self.slow.flags)
        self.addCleanup(self.server.__exit__)

    def worker(self):
        return Worker(self.store, *self.slow.flags)

    def add_folder(self, n_each):
        self.write(photos(("red", n_each), ("blue", n_each)))
        path = self.server.create("Family", folder=str(self.photos), settings=GROUPS)
        with self.worker():
            self.server.wait()
        return path

    def regroup(self, path, **settings):
        answer = self.server.send_json("PATCH", path + "/groupings/1", {"settings": GROUPS | settings}, self.server.etag(path))
        return "/v1/jobs/" + answer.json["job"]["id"]

    def assert_an_upload_completes(self):
        shop = self.server.create("Shop", settings=GROUPS | {"clusters": 1})
        self.server.send(shop, photos(("green", 3)))
        self.assertEqual({job["state"] for job in self.server.wait(shop)}, {"done"})
        self.assertEqual(sum(map(len, self.server.groups(shop).values())), 3)

    def assert_given_up(self, path, groups, reason):
        """A new worker, which rescans all folders first, leaves this one alone until a user asks."""
        jobs = self.server.wait(path)
        self.assertEqual((jobs[0]["state"], self.server.groups(path)), ("failed", groups))
        self.assertRegex(jobs[0]["message"], reason + ".* paused until you update")
        with self.worker():
            self.assert_an_upload_completes()
            self.assertEqual(self.server.wait(path), jobs)
            self.slow.answers.set()
            self.server.send_json("POST", path + "/update", {})
            self.assertEqual(self.server.wait(path)[0]["state"], "done")

    def test_an_upload_completes_during_the_job_of_another_collection(self):
        job = self.regroup(self.add_folder(2), describer="openai")
        with self.worker():
            self.assertTrue(self.slow.is_asked.wait(PATIENCE_S))
            self.assert_an_upload_completes()
            self.assertEqual(self.server.get(job)["state"], "running")
        self.assertEqual(self.server.get(job)["state"], "waiting")

    @support.no_new_threads
    def test_a_job_that_keeps_dying_is_given_up(self):
        path = self.add_folder(2)
        groups = self.server.groups(path)
        self.regroup(path, describer="openai")
        for _ in range(3):
            slow = SlowDescriber(self)  # no late request of the last worker reaches it
            with Worker(self.store, *slow.flags) as worker:
                self.assertTrue(slow.is_asked.wait(PATIENCE_S))
                worker.process.kill()
        with self.worker():
            self.server.wait()
        self.assert_given_up(path, groups, "died 3 times")

    @unittest.skipIf(support.SANITIZED, "a sanitizer calls sysconf() before dlsym() works")
    @local_store_only
    def test_a_regrouping_that_cannot_fit_is_given_up(self):
        library = self.folder / "small_machine.so"
        subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library,
                        os.path.join(support.HERE, "small_machine.c")], check=True)
        path = self.add_folder(501)
        groups = self.server.groups(path)
        self.regroup(path, clusters=3)
        with mock.patch.dict(os.environ, LD_PRELOAD=str(library)), self.worker():
            self.server.wait()
        self.assert_given_up(path, groups, r"1002 images needs about \d+ MB")
        self.assertEqual(len(self.server.groups(path)), 3)


if __name__ == "__main__":
    support.main()

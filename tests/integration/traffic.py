# SPDX-License-Identifier: Apache-2.0
"""Clients that keep uploading to a collection and editing it, and remember what was acknowledged."""
import concurrent.futures
import http.client
import itertools
import threading
import time

from api import png
from collection_server import PATIENCE_S

PAUSE_S = 0.4


class Traffic:
    """Requests go to the `servers` in turn; the test may replace these at any time. Use as a context."""

    def __init__(self, servers, collection):
        self.servers = servers
        self.collection = collection
        self.images = {}  # number: (name, content)
        self.decisions = []  # the texts of the acknowledged ones, in order
        self.n_retries = 0
        self.turns = itertools.count()
        self.serials = itertools.count()
        self.is_over = threading.Event()
        self.threads = concurrent.futures.ThreadPoolExecutor()
        self.clients = []

    def __enter__(self):
        steps = (self.upload, self.upload, self.edit, self.check_jobs)
        self.clients = [self.threads.submit(self.repeat, step) for step in steps]
        return self

    def __exit__(self, *_):
        self.is_over.set()
        self.threads.shutdown()
        for client in self.clients:
            client.result()

    def repeat(self, step):
        while not self.is_over.wait(PAUSE_S):
            step()

    def ask(self, request):
        """The answer to request(server). Like a real client, it retries after a broken connection or a 503."""
        end = time.monotonic() + PATIENCE_S
        while True:
            try:
                answer = request(self.servers[next(self.turns) % len(self.servers)])
                if answer.status != 503:
                    return answer
                failure = answer.body
            except (OSError, http.client.HTTPException) as error:
                failure = error
            assert time.monotonic() < end, failure
            self.n_retries += 1
            time.sleep(PAUSE_S)

    def get(self, path):
        answer = self.ask(lambda server: server.request("GET", path))
        assert answer.status == 200, answer.body
        return answer

    def upload(self, count=1):
        """Returns the job."""
        serials = [next(self.serials) for _ in range(count)]
        files = [(f"{n}.png", png(8, 8, (n % 2 * 255, n // 2 % 256, n // 512))) for n in serials]
        answer = self.ask(lambda server: server.send(self.collection, files))
        assert answer.status == 202 and not answer.json["errors"], answer.body
        for number, file in zip(answer.json["images"], files, strict=True):
            assert self.images.setdefault(number, file) == file, f"two images have the number {number}"
        return answer.json["job"]["id"]

    def edit(self):
        """Rename a group. A retry keeps its If-Match, so it gets 412 if the first attempt was applied."""
        groups = self.get(self.collection + "/groups?members=0")
        if not groups.json["groups"]:
            return
        text = f"name {len(self.decisions)} at {time.monotonic_ns()}"
        answer = self.ask(lambda server: server.decide(self.collection, groups.headers["ETag"], kind="name",
                                                       group=groups.json["groups"][0]["id"], text=text))
        assert answer.status in (200, 412), answer.body
        if answer.status == 200:
            self.decisions.append(text)

    def check_jobs(self):
        failures = [job["message"] for job in self.get("/v1/jobs").json["jobs"] if job["state"] == "failed"]
        assert not failures, failures[0]

    def wait_until(self, condition):
        """The condition's first true value. A client's failure ends the wait."""
        end = time.monotonic() + PATIENCE_S
        while not (found := condition()):
            for client in self.clients:
                if client.done():
                    client.result()
            assert time.monotonic() < end, "timed out"
            time.sleep(0.05)
        return found

    def has_ended(self, job):
        return self.get(f"/v1/jobs/{job}").json["state"] not in ("waiting", "running")

    def wait_for_job(self, job):
        self.wait_until(lambda: self.has_ended(job))

    def wait_for_progress(self):
        """Until more uploads and another decision have been acknowledged."""
        n_images, n_decisions = len(self.images), len(self.decisions)
        self.wait_until(lambda: len(self.images) > n_images + 2 and len(self.decisions) > n_decisions + 1)

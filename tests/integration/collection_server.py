# SPDX-License-Identifier: Apache-2.0
"""The real program with a store of collections of its own, for tests that use it as people do."""
import contextlib
import itertools
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

import remote_store
import server as support
from api import png
from server import SMALL_MODEL, Server, form

PATIENCE_S = 240
# CollectionTest.serve() starts two servers and a worker, and requests alternate between the servers.
TWO_SERVERS = bool(os.environ.get("ICA_TEST_TWO_SERVERS"))
# CollectionTest.store is a PostgreSQL URL, and blobs go to S3.
REMOTE_STORE = bool(os.environ.get("ICA_TEST_REMOTE_STORE"))
WORKER_OPTIONS = ("--library-interval", "--cache-dir", "--max-file-size", "--max-pixels", "--exclude")
HUES = ("red", "green", "blue")
# SQL that puts all groups in one theme, for tests whose small model describes nothing.
ADD_THEME = "UPDATE group_texts SET theme = 'Colours'; UPDATE groups SET theme = 'Colours'"


def local_store_only(test):
    """Marks a test that the run on PostgreSQL and S3 leaves out: it is about SQLite's files, or uses no further SQL."""
    return unittest.skipIf(REMOTE_STORE, "it runs on the local store only")(test)


def photo(hue, n):
    """A small picture that is nearly of that hue, another for each `n`."""
    colour = [n // 50, n // 50, n // 50]
    colour[HUES.index(hue)] = 250 - n % 50
    return png(8, 8, colour)


def photos(*wanted):
    """[("red-0.png", content), ...] of ("red", 2), ..."""
    return [(f"{hue}-{n}.png", photo(hue, n)) for hue, count in wanted for n in range(count)]


class Keeper(Server):
    """A server with collections, and helpers for common requests."""

    def send_json(self, method, path, body=None, etag=None):
        headers = {"Content-Type": "application/json"} if body is not None else {}
        if etag:
            headers["If-Match"] = etag
        return self.request(method, path, None if body is None else json.dumps(body), headers)

    def get(self, path):
        answer = self.request("GET", path)
        if answer.status != 200:
            raise AssertionError(f"{path}: {answer.status} {answer.body!r}")
        return answer.json

    def create(self, name, **members):
        answer = self.send_json("POST", "/v1/collections", {"name": name, **members})
        if answer.status != 201:
            raise AssertionError(answer.body)
        return answer.headers["Location"]

    def send(self, collection, files, route="/images"):
        body, content_type = form(files)
        return self.request("POST", collection + route, body, {"Content-Type": content_type})

    def embed(self, content):
        """The vector of an image."""
        body, content_type = form([("image.png", content)])
        answer = self.request("POST", "/v1/embed", body, {"Content-Type": content_type})
        return answer.json["images"][0]["embedding"]

    def wait(self, collection=None):
        """All jobs, as soon as they are over."""
        path = "/v1/jobs" + (f"?collection={collection.rsplit('/', 1)[1]}" if collection else "")
        start = time.monotonic()
        while True:
            jobs = self.get(path)["jobs"]
            if all(job["state"] not in ("waiting", "running") for job in jobs):
                return jobs
            waited = time.monotonic() - start
            if waited > PATIENCE_S:
                raise AssertionError(jobs)
            # Each answer is work for the server, so the longer the wait or the list, the longer the pause.
            time.sleep(min(0.05 + waited / 4 + len(jobs) / 1000, 1))

    def names(self, collection):
        """{number: name} of the images."""
        images = self.get(collection + "/images?limit=10000&hidden=true")["images"]
        return {image["id"]: image["name"] for image in images}

    def groups(self, collection, grouping=0):
        """{a group's user-given name, or else its image names: its image names}"""
        names = self.names(collection)
        groups = self.get(f"{collection}/groups?limit=1000&grouping={grouping}")["groups"]
        found = {}
        for group in groups:
            members = self.get(f"{collection}/groups/{group['id']}?grouping={grouping}")["members"]
            members = tuple(sorted(names[image] for image in members))
            found[group["name"] if group["named_by_user"] else members] = members
        return found

    def etag(self, collection):
        return self.request("GET", collection).headers["ETag"]

    def group_of(self, collection, name):
        images = self.get(collection + f"/images?name={name}")["images"]
        return images[0]["group"]

    def decide(self, collection, etag=None, **decision):
        return self.send_json("POST", collection + "/decisions", decision,
                              etag or self.etag(collection))

    def add_classes(self, collection):
        """Make the groups of the first grouping the classes of a new one."""
        answer = self.send_json("POST", collection + "/groupings", {"name": "Classes", "settings": {"classes_from": 1}},
                                self.etag(collection))
        if answer.status != 202:
            raise AssertionError(answer.body)
        self.wait()

    def kill(self):
        self.process.kill()
        self.process.communicate()


class Worker:
    """`image-cluster-ai worker` on a store. Use as a context."""

    def __init__(self, store, *flags):
        self.process = subprocess.Popen(
            [support.PROGRAM, "worker", "--collections", str(store), *SMALL_MODEL[:4], *flags],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.log = self.process.stdout.readline()
        while self.log and not self.log.startswith("Working on"):
            self.log = self.process.stdout.readline()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        status = self.stop()
        if status not in (0, -signal.SIGKILL) or support.SANITIZER_REPORT.search(self.log):
            raise AssertionError(f"the worker ended with {status}: {self.log}")

    def stop(self):
        """Ask it to end, and return its exit status."""
        if not self.process.stdout.closed:
            self.process.send_signal(signal.SIGTERM)
            self.process.send_signal(signal.SIGCONT)
            self.log += self.process.communicate(timeout=PATIENCE_S)[0]
        return self.process.returncode


class TwoServers(Keeper):
    """Two servers that run no jobs, and a worker, on one store. It is the first server, but each
    connection goes to the other server than the last one did."""

    def __init__(self, store, *flags):
        worker_flags = [word for pair in itertools.pairwise(flags) if pair[0] in WORKER_OPTIONS for word in pair]
        flags = ("--collections", str(store), *SMALL_MODEL, "--no-jobs", *flags)
        with contextlib.ExitStack() as started:
            self.second = started.enter_context(Keeper(*flags))
            self.worker = started.enter_context(Worker(store, *worker_flags))
            super().__init__(*flags)
            self.others = started.pop_all()
        self.turns = itertools.cycle((super().connect, self.second.connect))

    def connect(self, web=False):
        return next(self.turns)(web)

    def read_log(self):
        return super().read_log() + self.second.read_log()

    def stop(self):
        return max(super().stop(), self.second.stop(), self.worker.stop(), key=abs)

    def kill(self):
        self.worker.process.kill()
        self.worker.process.wait()
        self.second.kill()
        super().kill()

    def __exit__(self, *_):
        with self.others:
            super().__exit__()


class Stream:
    """An event stream, read event by event."""

    def __init__(self, test, server, path, last_id=None):
        connection = server.connect()
        connection.timeout = PATIENCE_S
        test.addCleanup(connection.close)
        headers = {} if last_id is None else {"Last-Event-ID": str(last_id)}
        connection.request("GET", path + "/events", headers=headers)
        self.response = connection.getresponse()
        test.assertEqual(self.response.status, 200)
        self.last_id = self.block()["id"] if last_id is None else last_id

    def block(self):
        fields = {}
        while (line := self.response.readline()) != b"\n":
            if not line:
                raise AssertionError("the stream has ended")
            name, _, value = line.decode().rstrip("\n").partition(": ")
            fields[name] = value
        return fields

    def next(self):
        """(name, data) of the next event."""
        for _ in range(PATIENCE_S // 10):  # a keep-alive comes every ten seconds
            if "event" in (fields := self.block()):
                self.last_id = fields["id"]
                return fields["event"], json.loads(fields["data"])
        raise AssertionError("no event came")

    def end(self):
        """The job, when it is over."""
        name, job = self.next()
        while name == "progress":
            name, job = self.next()
        assert name == "end", name
        return job


class CollectionTest(unittest.TestCase):
    model_flags = SMALL_MODEL

    def setUp(self):
        top = tempfile.mkdtemp(prefix="ica-collections-")
        self.addCleanup(shutil.rmtree, top, ignore_errors=True)
        os.chmod(top, 0o711)  # some tests run the program as another user
        # A copy is kept if a list such as coco.json names it, up to three folders higher. So /tmp must be further away.
        self.folder = pathlib.Path(top, "home", os.path.basename(top))
        self.folder.mkdir(parents=True)
        self.store = remote_store.create(self) if REMOTE_STORE else self.folder / "store"
        self.photos = self.folder / "photos"
        self.photos.mkdir()

    def write(self, files):
        for name, content in files:
            path = self.photos / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)

    def serve(self, *flags, store=None):
        if TWO_SERVERS:
            return TwoServers(store or self.store, *flags)
        return Keeper("--collections", str(store or self.store), *self.model_flags, *flags)

    def favourites(self, *flags, add=None):
        """The names of the only collection's favourites, after marking the image `add`."""
        with self.serve("--library-interval", "86400", *flags) as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            if add:
                server.wait()
                images = [number for number, name in server.names(path).items() if name == add]
                self.assertEqual(server.decide(path, kind="favourite", images=images).status, 200)
                server.wait()
            return [image["name"] for image in server.get(path + "/images?favourite=true")["images"]]

    def record_classes(self, *flags):
        """For a stored example: make classes, confirm blue-0.png, and merge the red class into the blue one."""
        with self.serve("--library-interval", "86400", *flags) as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            server.wait()
            server.add_classes(path)
            red, blue = (server.get(f"{path}/images?grouping=2&name={hue}-0")["images"][0] for hue in ("red", "blue"))
            for moved in ({"images": [blue["id"]]}, {"groups": [red["group"]]}):
                self.assertEqual(server.decide(path, kind="gather", grouping=2, group=blue["group"], **moved).status, 200)
                server.wait()

    def assert_recorded_classes(self, *flags):
        with self.serve("--no-jobs", *flags) as server:
            path = "/v1/collections/" + server.get("/v1/collections")["collections"][0]["id"]
            images = server.get(path + "/images?grouping=2&name=-")["images"]
        self.assertEqual([image["group"] for image in images], [images[0]["group"]] * 4)
        self.assertEqual([image["name"] for image in images if image["confirmed"]], ["blue-0.png"])

    def wait_for(self, condition):
        end = time.monotonic() + PATIENCE_S
        while not condition():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.02)

    def run_command(self, *arguments, store=None, variables=None, **options):
        return subprocess.run(
            [support.PROGRAM, "collections", *map(str, arguments), "--collections",
             str(store or self.store), *self.model_flags], stdin=subprocess.DEVNULL,
            capture_output=True, text=True, env={**os.environ, "COLUMNS": "100", **(variables or {})},
            check=False,
            **options)

    def command(self, *arguments, **options):
        done = self.run_command(*arguments, **options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

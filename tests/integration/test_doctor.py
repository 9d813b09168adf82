# SPDX-License-Identifier: Apache-2.0
"""`image-cluster-ai doctor` on intact and broken installations."""

import contextlib
import http.server
import json
import os
import pathlib
import sqlite3
import subprocess
import tempfile
import threading
import unittest

from server import ANSWER_TIMEOUT_S, PROGRAM, SMALL_MODEL, main

DATA = pathlib.Path(__file__).resolve().parents[1] / "data"
OK, UNFIT = 0, 1
MODEL = SMALL_MODEL[:4]  # it describes nothing
GIB = 1 << 30
# Imitates a memory limit of $1 bytes for both versions of cgroups, in a mount namespace of its own.
LIMITED = """
mount -t tmpfs none /sys/fs/cgroup && mkdir /sys/fs/cgroup/memory || exit 77
echo "$1" | tee /sys/fs/cgroup/memory.max >/sys/fs/cgroup/memory/memory.limit_in_bytes
shift
exec "$@"
"""


@contextlib.contextmanager
def web_server(status):
    """A port where GET /health is answered with `status`."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(status)
            self.end_headers()

        def log_message(self, *_):
            pass

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


class DoctorTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="ica-doctor-")
        self.addCleanup(folder.cleanup)
        self.home = pathlib.Path(folder.name)

    def examine(self, *flags, launcher=()):
        """(exit code, texts by state and part, what went to standard error)."""
        kept = {k: v for k, v in os.environ.items() if not k.startswith("ICA_")}
        done = subprocess.run(
            [*launcher, PROGRAM, "doctor", "--json", "--web-port", "0", *map(str, flags)],
            capture_output=True, check=False, timeout=ANSWER_TIMEOUT_S,
            env={**kept, "XDG_DATA_HOME": f"{self.home}", "XDG_CACHE_HOME": f"{self.home}"})
        document = json.loads(done.stdout)
        found = {}
        for check in document["checks"]:
            found.setdefault((check["state"], check["part"]), []).append(check["text"])
        self.assertEqual(document["healthy"], done.returncode == OK)
        return done.returncode, found, done.stderr.decode()

    def make_index(self):
        """An index of many pages."""
        path = self.home / "index.db"
        with contextlib.closing(sqlite3.connect(path)) as database:
            database.executescript((DATA / "indexes" / "index-1.sql").read_text())
        return path

    def test_whole(self):
        index = self.make_index()
        with web_server(200) as port:
            code, found, messages = self.examine(*MODEL, "--port", port, "--index", index)
        self.assertEqual((code, messages), (OK, ""), found)
        self.assertIn("convnet-tiny", found["ok", "model"][0])
        self.assertIn("JPEG, PNG", found["ok", "formats"][0])
        self.assertIn(f"{index} is intact", found["ok", "index"])
        self.assertIn(f"{port} is used by a healthy server", found["ok", "port"])

    def test_the_largest_images_need_a_memory_limit_of_3_gib(self):
        def limited(size):
            return ("unshare", "--mount", "--map-root-user", "sh", "-c", LIMITED, "sh", str(size))

        probe = subprocess.run([*limited(GIB), "true"], capture_output=True, text=True, check=False)
        if probe.returncode:
            self.skipTest(f"no file system can be mounted here: {probe.stderr.strip()}")
        code, found, _ = self.examine(*MODEL, "--port", 0, launcher=limited(2 * GIB))
        self.assertEqual(code, OK, found)
        self.assertRegex(found["note", "memory"][0], r"^2\.0 GiB .* one image may take 1\.0 GiB.* a limit of 3\.0 GiB")
        _, found, _ = self.examine(*MODEL, "--port", 0, launcher=limited(3 * GIB))
        self.assertIn(("ok", "memory"), found)

    def test_each_problem_is_named(self):
        index = self.make_index()
        with open(index, "r+b") as file:
            file.seek(index.stat().st_size // 2)
            file.write(b"\xff" * 4096)
        keys = self.home / "keys.json"
        keys.write_text("{")
        with web_server(503) as port:
            code, found, messages = self.examine(
                "--model", "unheard-of", "--port", port, "--index", index, "--keys", keys)
        problems = {part: texts for (state, part), texts in found.items() if state == "problem"}
        self.assertEqual(code, UNFIT)
        self.assertIn(f"Found {len(problems)} problems", messages)
        for part, words in (("model", "unheard-of"), ("index", "index update"), ("keys", "keys.json"), ("port", "--port")):
            self.assertIn(words, problems.pop(part)[0])
        self.assertEqual(problems, {})


if __name__ == "__main__":
    main()

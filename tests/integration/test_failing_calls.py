# SPDX-License-Identifier: Apache-2.0
"""When a system call fails, no secret is issued and no file counts as saved."""
import hashlib
import os
import subprocess
from pathlib import Path
from unittest import mock

import server as support
import test_access
from collection_server import CollectionTest, photos


class FailingCalls(CollectionTest):
    keys, guard = test_access.Access.keys, test_access.Access.guard

    def setUp(self):
        super().setUp()
        self.key = self.keys("create", "anna")
        self.file, self.library = self.folder / "keys.json", self.folder / "failing.so"
        source = Path(support.HERE, "failing_calls.c")
        subprocess.run(["cc", "-shared", "-fPIC", source, "-o", self.library], check=True)

    def failing(self, call):
        return mock.patch.dict(os.environ, LD_PRELOAD=str(self.library), FAILING_CALL=call)

    def test_keys_stay_as_they_were(self):
        before = self.file.read_bytes()
        for call, reason in (("getrandom", "need random numbers"), ("fsync", "keys.json"), ("close", "keys.json")):
            for arguments in (("create", call), ("rotate", "anna")):
                with self.subTest(call=call, verb=arguments[0]), self.failing(call):
                    done = subprocess.run([support.PROGRAM, "keys", *arguments, "--keys", self.file],
                                          capture_output=True, text=True, check=False)
                    self.assertEqual((done.returncode, done.stdout, self.file.read_bytes()), (5, "", before))
                    self.assertIn(reason, done.stderr)
        self.assertEqual(list(self.folder.glob("keys.json*")), [self.file])

    def test_a_server_refuses_what_it_cannot_do_safely(self):
        with self.failing("close"), self.guard("--require-key") as server:
            server.key = self.key
            shop = server.create("Shop")
            with self.subTest("upload"):
                self.assertEqual((server.send(shop, photos(("red", 1))).status, server.names(shop)), (500, {}))
        with self.failing("getrandom"), self.guard("--require-key") as server:
            server.key = self.key
            bodies = {"/v1/session": {"key": self.key}, "/v1/collections": {"name": "x"}, shop + "/update": {},
                      "/v1/keys/rotate": {"key": "anna"}}
            answers = [server.send_json("POST", path, body) for path, body in bodies.items()]
            self.assertEqual([(one.status, one.headers["Set-Cookie"]) for one in answers], [(500, None)] * 4)
            self.assertEqual(len({one.headers["X-Request-Id"] for one in answers}), 4)
            self.assertEqual(server.read_log().count("need random numbers"), 4)
            self.assertEqual(server.status("GET", shop), 200)

    def test_a_stored_key_of_zeros_opens_nothing(self):
        zeros = "ica_" + "0" * 32
        good, bad = (hashlib.sha256(key.encode()).hexdigest() for key in (self.key, zeros))
        self.file.write_text(self.file.read_text().replace(good, bad))
        with self.guard("--require-key") as server:
            server.key = zeros
            self.assertEqual(server.status("GET", "/v1/collections"), 401)


if __name__ == "__main__":
    support.main()

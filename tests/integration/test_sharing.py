# SPDX-License-Identifier: Apache-2.0
"""Keys that are rotated, and collections that are shared or transferred."""
import json
import os
import re
import signal
import subprocess

import server as support
import test_access
from collection_server import REMOTE_STORE, CollectionTest, photos

HUNG_S = 30
PEOPLE = {("GET", "/v1/collections/{id}/" + path) for path in ("people", "people/questions", "faces")}  # shared separately
MOVES = {(method, "/v1/collections/{id}/clean-up/moves") for method in ("GET", "POST")}  # for admins


class Sharing(CollectionTest):
    keys, guard = test_access.Access.keys, test_access.Access.guard
    reload, reload_keys = test_access.Access.reload, test_access.Access.reload_keys

    def setUp(self):
        super().setUp()
        self.anna, self.ben, self.cleo = (self.keys("create", name) for name in ("anna", "ben", "cleo"))
        self.reader = self.keys("create", "reader", "--rights", "read")
        self.server = self.guard("--require-key", "--log-level", "info")
        self.addCleanup(self.server.__exit__)
        self.shop = self.using(self.anna).create("Shop")
        self.job = self.server.send(self.shop, photos(("red", 2))).json["job"]["id"]
        self.server.wait(self.shop)

    def using(self, key):
        self.server.key = key
        return self.server

    def share(self, key, role, by=None):
        return self.using(by or self.anna).send_json("POST", self.shop + "/access", {"key": key, "role": role})

    def local(self, *arguments):
        return self.command(*arguments, "--keys", self.folder / "keys.json")

    def remote(self, key, *arguments):
        return self.run_command(*arguments, "--server", f"http://127.0.0.1:{self.server.port}", variables={"ICA_KEY": key})

    def listen(self, path, key=None, **headers):
        connection = self.server.connect()
        connection.timeout = HUNG_S
        self.addCleanup(connection.close)
        connection.request("GET", path + "/events", headers=headers or {"Authorization": f"Bearer {key}"})
        stream = connection.getresponse()
        self.assertEqual((stream.status, stream.readline()[:3], stream.readline()), (200, b"id:", b"\n"))
        return stream

    def assert_ends(self, stream):
        """Assert that the stream ends before a second keep-alive."""
        signs = 0
        while line := stream.readline():
            signs += line.startswith(b":")
            self.assertLess(signs, 2, "the stream stays open")

    def log_in(self, key):
        return self.using(None).send_json("POST", "/v1/session", {"key": key}).headers["Set-Cookie"].split(";")[0]

    def statuses(self, key):
        """{(method, path): status} of all routes of one collection or job."""
        bodies = {"/access": {"key": "cleo", "role": "read"}, "/search": {"vector": [1]}, "/decisions": {"kind": "pin", "group": 0},
                  "/update": {}, "/clean-up": {}}
        found = {}
        for pattern, methods in self.using(key).get("/openapi.json")["paths"].items():
            path = pattern.replace("/v1/collections/{id}", self.shop).replace("{job}", self.job)
            if path == pattern or path.endswith("/events"):
                continue
            path = re.sub(r"\{\w+\}", "1", path) + {"comparison": "?before=1&after=1", "faces": "?images=1"}.get(path.split("/")[-1], "")
            for method in map(str.upper, methods):
                body = bodies.get(path.removeprefix(self.shop), {"name": "x"}) if method in ("POST", "PATCH") else None
                answer = (self.server.send(self.shop, photos(("blue", 1)), path.removeprefix(self.shop))
                          if method == "POST" and path.endswith(("/images", "/classify"))
                          else self.server.send_json(method, path, body, "*"))
                found[method, pattern] = answer.status
        return found

    def test_every_route_checks_the_role(self):
        self.assertEqual({route: status for route, status in self.statuses(self.ben).items() if status != 404},
                         dict.fromkeys(MOVES, 403))
        self.assertEqual(self.share("ben", "read").status, 200)
        self.assertEqual(self.share("reader", "write").status, 200)
        before = self.server.etag(self.shop)
        for key in (self.ben, self.reader):
            for (method, path), status in self.statuses(key).items():
                is_change = method != "GET" and not path.endswith(("/search", "/classify", "/sheets"))
                self.assertEqual(status == 403, is_change or (method, path) in PEOPLE | MOVES, (method, path, status))
            [listed] = self.server.get("/v1/collections")["collections"]
            self.assertEqual((listed["role"], listed["owner"]["name"], len(listed["shared_with"])), ("read", "anna", 1))
            self.assertEqual([job["id"] for job in self.server.get("/v1/jobs")["jobs"]], [self.job])
            self.assertEqual(self.server.status("GET", self.shop + "/images/1/original"), 200)
        self.assertEqual(self.server.etag(self.shop), before)

        as_reader, stream = self.statuses(self.ben), self.listen(f"/v1/jobs/{self.job}", self.ben)
        self.share("ben", "view")
        self.assert_ends(stream)
        not_for_viewers = "clean-up|classif|/review|/suggested-by"
        self.assertEqual(self.statuses(self.ben), {route: 403 if re.search(not_for_viewers, route[1]) else status
                                                   for route, status in as_reader.items()})

        self.share("ben", "write")
        self.assertEqual({route for route, status in self.statuses(self.ben).items() if status == 403},
                         {("DELETE", "/v1/collections/{id}"), ("POST", "/v1/collections/{id}/access"),
                          ("PATCH", "/v1/collections/{id}/people"), *PEOPLE, *MOVES})
        self.assertEqual([self.share(*wrong).status for wrong in (("nobody", "read"), ("anna", "none"), ("ben", "all"))], [404, 400, 422])

        streams = [self.listen(path, self.ben) for path in (self.shop, f"/v1/jobs/{self.job}")]
        self.share("ben", "none")
        self.assertEqual(self.using(self.ben).status("GET", self.shop), 404)
        for stream in streams:
            self.assert_ends(stream)
        self.assertRegex(self.server.read_log(), r"/access 200 .* key anna")

    def test_the_command_line_shares_and_transfers(self):
        for role, *flags in (("view",), ("write", "--can-edit"), ("view", "--view-only"), ("read", "--read-only")):
            done = self.remote(self.anna, "share", "Shop", "ben", *flags)
            self.assertRegex(done.stdout, rf"owner .* anna\n{role} .* ben\n")
            self.assertEqual("hidden images" in done.stderr, role != "view")
        self.assertIn("either", self.remote(self.anna, "share", "Shop", "ben", "--view-only", "--read-only").stderr)
        self.assertIn("read-only", self.remote(self.ben, "share", "Shop", "cleo").stderr)
        self.assertRegex(self.remote(self.ben, "list").stdout, r"Shop .* anna ")
        stream = self.listen(self.shop, self.ben)
        self.assertNotIn("ben", self.local("unshare", "Shop", "ben"))
        self.server.process.send_signal(signal.SIGHUP)
        self.assert_ends(stream)

        self.assertEqual(self.remote(self.anna, "transfer", "Shop", "cleo").returncode, 0)
        self.assertEqual(self.using(self.anna).status("GET", self.shop), 404)
        self.local("share", "Shop", "ben")
        self.keys("revoke", "cleo")
        self.keys("revoke", "ben")
        revoked = re.search(r"view +(\w+)", self.local("transfer", "Shop", "anna"))[1]
        self.local("unshare", "Shop", revoked)
        self.assertRegex(self.local("list"), r"Shop .* anna ")
        self.assertEqual(self.server.get(self.shop + "/access")["shared_with"], [])

    def test_a_key_rotates_itself_on_a_server(self):
        def keys(*arguments):
            return subprocess.run([support.PROGRAM, "keys", *arguments, "--server", f"http://127.0.0.1:{self.server.port}"],
                                  capture_output=True, text=True, check=False, env={**os.environ, "ICA_KEY": self.anna})
        cookie = self.log_in(self.anna)
        self.assertEqual(self.server.status("POST", "/v1/keys/rotate", {"key": "anna"}, Cookie=cookie), 403)
        self.assertIn("admin rights", keys("rotate", "ben").stderr)
        self.assertIn("not with --server", keys("revoke", "ben").stderr)
        stream = self.listen(self.shop, self.anna)
        rotated = keys("rotate", "anna").stdout.strip()
        self.assertEqual([self.using(key).status("GET", self.shop) for key in (self.anna, rotated)], [401, 200])
        self.assert_ends(stream)
        self.assertNotIn(rotated, self.server.read_log())

    def test_a_secret_ends_with_its_log_ins_and_streams(self):
        self.share("ben", "read")
        self.share("cleo", "read")
        cookie, left = self.log_in(self.anna), self.log_in(self.cleo)
        ending = [self.listen(self.shop, self.anna), self.listen(self.shop, Cookie=cookie), self.listen(self.shop, self.ben),
                  self.listen(self.shop, Cookie=left)]
        staying = self.listen(self.shop, self.cleo)
        self.server.status("DELETE", "/v1/session", Cookie=left)
        self.keys("revoke", "ben")
        rotated = self.keys("rotate", "anna")
        self.reload_keys(self.using(self.anna), self.shop, 401)
        self.assertEqual(self.using(None).status("GET", self.shop, Cookie=cookie), 401)
        for stream in ending:
            self.assert_ends(stream)
        self.assertEqual(self.using(rotated).get(self.shop + "/access")["role"], "owner")
        self.assertLess(self.server.decide(self.shop, kind="gather", into="new", images=[1]).status, 300)
        self.assertTrue(any(b"event: changed" in staying.readline() for _ in range(6)))
        if not REMOTE_STORE:
            self.assertEqual(json.loads((self.folder / "keys.json").read_text())["format"], 1)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Access control: keys, log-in and ownership."""
import http.client
import json
import re
import shutil
import signal
import ssl
import subprocess
import time
import unittest
from contextlib import ExitStack
from pathlib import Path

import server as support
from api import BLUE, RED, raw_request
from collection_server import CollectionTest, Keeper, photos
from server import SMALL_MODEL, form

EVERYBODY = ("--listen", "0.0.0.0")
PATIENCE_S = 20
PLACES_OF_ONE = 256  # requests with images that one caller may have in progress


class Guarded(Keeper):
    """A server whose requests carry the current `key`."""

    key = None

    def request(self, method, path, body=None, headers=None, web=False):
        shown = {"Authorization": f"Bearer {self.key}"} if self.key else {}
        return super().request(method, path, body, {**shown, **(headers or {})}, web)

    def status(self, method, path, body=None, **headers):
        given = {name.replace("_", "-"): value for name, value in headers.items()}
        if body is not None:
            given["Content-Type"] = "application/json"
        return self.request(method, path, body and json.dumps(body), given).status


class Encrypted(Guarded):
    """A TLS server with the certificate in `file`."""

    def __init__(self, file, *flags):
        super().__init__("--tls-certificate", str(file), *flags)
        self.trusted = ssl.create_default_context(cafile=file)

    def connect(self, web=False):
        return http.client.HTTPSConnection("127.0.0.1", self.web_port if web else self.port,
                                           timeout=support.ANSWER_TIMEOUT_S, context=self.trusted)

    def certificate(self):
        return ssl.get_server_certificate(("127.0.0.1", self.port)).strip()


class Access(CollectionTest):
    def keys(self, *arguments):
        done = subprocess.run(
            [support.PROGRAM, "keys", *arguments, "--keys", self.folder / "keys.json", "--collections", self.store],
            capture_output=True, text=True, check=False, timeout=support.ANSWER_TIMEOUT_S)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.strip()

    def guard(self, *flags):
        return Guarded("--collections", str(self.store), "--keys", str(self.folder / "keys.json"),
                       *SMALL_MODEL, *flags)

    def reload(self, server, is_done):
        """Send SIGHUP, and wait for its effect."""
        server.process.send_signal(signal.SIGHUP)
        end = time.monotonic() + PATIENCE_S
        while not is_done():
            self.assertLess(time.monotonic(), end, server.read_log())
            time.sleep(0.02)

    def reload_keys(self, server, path, status):
        self.reload(server, lambda: server.status("GET", path) == status)

    def test_keys(self):
        with self.guard(*EVERYBODY) as server:
            # Without any key, grouping works but stored data is hidden.
            self.assertEqual(server.cluster([RED, BLUE]).status, 200)
            self.assertEqual(server.status("GET", "/v1/collections"), 403)
            self.assertIn("until an API key exists", server.read_log())
            self.assertFalse(server.get("/v1/session")["needs_key"])

            anna, ben, reader = (self.keys("create", *given) for given in (
                ("Anna",), ("Ben",), ("reader", "--rights", "read")))
            chief = self.keys("create", "chief", "--rights", "admin")
            self.reload_keys(server, "/v1/models", 401)
            self.check_doors(server, anna, reader)
            self.check_ownership(server, anna, ben, chief)
            self.check_log_in(server, anna)

            self.keys("revoke", "Ben")
            server.key = ben
            self.reload_keys(server, "/v1/collections", 401)
            self.check_damage(server, anna)
            log = server.read_log()
        kept = (self.folder / "keys.json").read_text()
        for secret in (anna, ben, reader, chief):
            self.assertRegex(secret, r"^ica_[0-9a-f]{32}$")
            self.assertNotIn(secret, log + kept)
        self.assertEqual(re.findall(r"^(\w+)", self.keys("list"), re.MULTILINE),
                         ["name", "Anna", "reader", "chief"])

    def test_a_server_that_has_had_keys_stays_closed_without_them(self):
        self.keys("create", "Anna")
        with self.guard(*EVERYBODY) as server:
            self.keys("revoke", "Anna")
            (self.folder / "keys.json").unlink(missing_ok=True)  # PostgreSQL has no such file
            self.reload(server, lambda: "nobody can use this server" in server.read_log())
            self.assertEqual(server.cluster([RED, BLUE]).status, 401)
        with self.guard(*EVERYBODY) as server:
            self.assertEqual(server.cluster([RED, BLUE]).status, 401)
            self.assertIn("--open-without-keys", server.read_log())
        with self.guard(*EVERYBODY, "--open-without-keys") as server:
            self.assertEqual(server.cluster([RED, BLUE]).status, 200)
            self.keys("create", "Ben")
            self.reload_keys(server, "/v1/models", 401)

    def check_damage(self, server, key):
        """Keys that cannot be read change nothing, and no server starts with them."""
        file = self.folder / "keys.json"
        kept = file.read_text()
        file.write_text("{")
        self.reload(server, lambda: "keys.json, line 1" in server.read_log())
        server.key = key
        self.assertEqual(server.status("GET", "/v1/collections"), 200)
        started = subprocess.run(
            [support.PROGRAM, "serve", "--port", "0", "--web-port", "0", "--keys", file,
             "--collections", self.folder / "none", *SMALL_MODEL],
            capture_output=True, text=True, check=False, timeout=support.ANSWER_TIMEOUT_S)
        self.assertEqual((started.returncode, started.stdout), (2, ""))
        self.assertIn("keys.json, line 1", started.stderr)
        file.write_text(kept)

    def check_doors(self, server, writer, reader):
        """Check which routes are public, and what each key's role allows."""
        refused = server.cluster([RED])
        self.assertEqual((refused.status, refused.headers["WWW-Authenticate"]), (401, "Bearer"))
        for path in ("/health", "/livez", "/readyz", "/v1/info", "/openapi.json"):
            self.assertEqual(server.status("GET", path), 200, path)
        server.key = writer + "0"
        self.assertEqual(server.status("GET", "/metrics"), 401)
        server.key = reader
        self.assertEqual(server.status("GET", "/metrics"), 200)
        self.assertEqual(server.cluster([RED, BLUE]).status, 200)
        self.assertEqual(server.status("POST", "/v1/collections", {"name": "a"}), 403)

    def check_ownership(self, server, anna, ben, chief):
        """Another key's resources appear not to exist."""
        server.key = anna
        shop = server.create("Shop")
        job = server.send(shop, photos(("red", 2))).json["job"]["id"]
        server.wait(shop)
        number = shop.rsplit("/", 1)[1]
        known = server.request("POST", "/v1/collections", '{"name": "b"}',
                               {"Content-Type": "application/json", "Idempotency-Key": "1"})
        server.key = ben
        other = server.request("POST", "/v1/collections", '{"name": "b"}',
                               {"Content-Type": "application/json", "Idempotency-Key": "1"})
        self.assertNotEqual(known.json["id"], other.json["id"])
        self.assertEqual([one["id"] for one in server.get("/v1/collections")["collections"]],
                         [other.json["id"]])
        self.assertEqual(server.get("/v1/jobs"), {"jobs": []})
        self.assertEqual(server.get(f"/v1/jobs?collection={number}"), {"jobs": []})
        for method, path, body in (
                ("GET", shop, None), ("GET", shop + "/images/1/original", None),
                ("GET", shop + "/events", None), ("POST", shop + "/update", {}),
                ("POST", shop + "/undo", None), ("PATCH", shop, {"name": "mine"}),
                ("DELETE", shop, None), ("GET", "/v1/jobs/" + job, None),
                ("GET", f"/v1/jobs/{job}/events", None), ("DELETE", "/v1/jobs/" + job, None)):
            answer = server.send_json(method, path, body, '"1"')
            self.assertEqual(answer.status, 404, (method, path))
            missing = path.replace(number, "0" * 16).replace(job, "0" * 16)
            self.assertEqual(server.send_json(method, missing, body, '"1"').json["detail"],
                             re.sub(f"{number}|{job}", "0" * 16, answer.json["detail"]))
        self.assertEqual(server.send(shop, photos(("red", 1))).status, 404)
        server.key = chief
        self.assertEqual(len(server.get("/v1/collections")["collections"]), 3)
        self.assertEqual(server.get(shop)["images"], 2)
        server.key = anna
        self.assertEqual(server.get(shop)["name"], "Shop")
        remote = ("list", "--server", f"http://127.0.0.1:{server.port}")
        self.assertIn("requires an API key", self.run_command(*remote).stderr)
        self.assertIn("Shop", self.run_command(*remote, variables={"ICA_KEY": anna}).stdout)

    def check_log_in(self, server, key):
        """The page sends the key once, and other origins cannot use its cookie."""
        server.key = None
        self.assertTrue(server.get("/v1/session")["needs_key"])
        self.assertEqual(server.status("POST", "/v1/session", {"key": "ica_wrong"}), 401)
        self.assertEqual(server.status("POST", "/v1/session", {"key": key},
                                       Origin="http://elsewhere.example"), 403)
        answer = server.send_json("POST", "/v1/session", {"key": key})
        self.assertEqual((answer.status, answer.json),
                         (200, {"needs_key": False, "name": "Anna", "rights": "write"}))
        cookie, *rest = answer.headers["Set-Cookie"].split("; ")
        self.assertLessEqual({"HttpOnly", "SameSite=Strict"}, set(rest))
        self.assertNotIn(key, cookie)
        self.assertEqual(server.status("GET", "/v1/collections", Cookie=cookie), 200)
        for headers in ({"Origin": "http://elsewhere.example"}, {"Sec_Fetch_Site": "same-site"}):
            self.assertEqual(server.status("GET", "/v1/models", Cookie=cookie, **headers), 401)
        self.assertEqual(server.status("DELETE", "/v1/session", Cookie=cookie), 204)
        self.assertEqual(server.status("GET", "/v1/collections", Cookie=cookie), 401)

    def write_certificate(self, path):
        """Write a new certificate and its key to one file, and return the certificate."""
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
             "-nodes", "-days", "2", "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1",
             "-keyout", path, "-out", f"{path}.part"], check=True, capture_output=True)
        certificate = Path(f"{path}.part").read_text()
        path.write_text(certificate + path.read_text())
        return certificate.strip()

    @unittest.skipUnless(shutil.which("openssl"), "there is no openssl to make certificates")
    def test_encryption(self):
        file = self.folder / "server.pem"
        first = self.write_certificate(file)
        with Encrypted(file, *SMALL_MODEL) as server:
            self.assertEqual(server.certificate(), first)
            self.assertEqual(server.cluster([RED, ("large.png", bytes(1 << 21))]).status, 200)
            self.assertEqual(server.request("GET", "/", web=True).status, 200)
            asked = [support.PROGRAM, "health", "--port", str(server.port), "--tls-certificate", file]
            self.assertEqual(subprocess.run(asked, capture_output=True, check=False).returncode, 0)
            second = self.write_certificate(file)
            self.reload(server, lambda: server.certificate() == second)
            file.write_text(first)
            self.reload(server, lambda: "could not reload the certificate" in server.read_log())
            self.assertIn("--tls-key", server.read_log())
            self.assertEqual(server.certificate(), second)

    def test_limits_are_read_again(self):
        config = self.folder / "server.conf"
        config.write_text("max-images = 5\n")

        def max_images():
            return server.get("/v1/info")["limits"]["max_images"]
        with self.guard("--config", str(config)) as server:
            self.assertEqual(max_images(), 5)
            config.write_text("max-images = 1\nmax-requests = 2\n")
            self.reload(server, lambda: max_images() == 1)
            self.assertEqual(server.cluster([RED, BLUE]).status, 400)
            self.assertEqual(server.cluster([RED]).status, 200)
            config.write_text("max-images = none\n")
            self.reload(server, lambda: "could not reload the limits" in server.read_log())
            self.assertEqual(max_images(), 1)

    def test_nobody_takes_all_places(self):
        """A slow client with many connections delays others only briefly."""
        robot, anna = self.keys("create", "robot"), self.keys("create", "Anna")
        start = raw_request(b"", "multipart/form-data; boundary=b", 1000)
        start = start.replace(b"\r\n", f"\r\nAuthorization: Bearer {robot}\r\n".encode(), 1)
        with self.guard("--require-key", "--log-level", "info") as server, ExitStack() as stack:
            for _ in range(PLACES_OF_ONE):
                stack.enter_context(server.dial()).sendall(start)
            server.key = robot
            refused = server.cluster([RED])
            self.assertEqual(refused.status, 429)
            self.assertIn(int(refused.headers["Retry-After"]), range(2, 10))
            server.key = anna
            self.assertEqual(server.cluster([RED]).status, 200)
            self.assertIn("the upload is too slow", server.read_log())

    def test_limits_and_origins(self):
        """Behind a proxy on this machine."""
        page = "https://photos.example"
        busy = self.keys("create", "busy", "--rate", "3", "--quota", "3")
        with self.guard("--require-key", "--rate", "5", "--origins", page) as server:
            asked = [server.status("GET", "/v1/models") for _ in range(7)]
            self.assertEqual(asked, [401] * 5 + [429] * 2)
            server.key = busy
            body, content_type = form(photos(("red", 4)))
            headers = {"Content-Type": content_type}
            refused = server.request("POST", "/v1/cluster", body, headers)
            self.assertEqual((refused.status, refused.headers["Retry-After"]), (429, "28800"))
            answer = server.request("GET", "/v1/collections", headers={"Origin": page,
                                                                       "Host": "photos.example"})
            self.assertEqual((answer.status, answer.headers["Access-Control-Allow-Origin"]),
                             (200, page))
            other = server.request("GET", "/v1/models", headers={"Origin": "https://a.example"})
            self.assertNotIn("Access-Control-Allow-Origin", other.headers)
            answer = server.request("GET", "/v1/models")
            self.assertEqual(answer.status, 429)
            self.assertIn(int(answer.headers["Retry-After"]), range(15, 21))
            self.assertEqual([server.status("GET", "/health") for _ in range(9)], [200] * 9)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Protection that is asked for is there, or its absence is reported."""
import json
import os
import re
import shutil
import subprocess
import time

import server as support
import test_access
from collection_server import CollectionTest, photos
from server import SMALL_MODEL

JSON = {"Content-Type": "application/json"}


class Protection(CollectionTest):
    keys, guard = test_access.Access.keys, test_access.Access.guard

    def test_json_is_measured_before_it_is_built(self):
        with self.guard() as server:
            shop = server.create("Shop")
            for path, value, size in (("/v1/session", "{}", 5000), ("/v1/collections", "{}", 1 << 19), (shop + "/search", '""', 1 << 19),
                                      (shop + "/decisions", "[]", 8 << 20), (shop + "/groupings", "0", 8 << 20)):
                body = '{"key":[' + ",".join([value] * (size // (len(value) + 1))) + "]}"
                self.assertEqual(server.request("POST", path, body, JSON).status, 413, path)
            largest = {"kind": "gather", "into": "new", "images": list(range(1, 1_000_001))}
            self.assertEqual(server.decide(shop, **largest).status, 404)  # read, but there are no such images
            self.assertNotEqual(server.send_json("POST", shop + "/search", {"vector": [0.5] * 65536}).status, 413)

    def test_a_tls_key_needs_a_certificate(self):
        done = subprocess.run([support.PROGRAM, "serve", "--port", "0", "--web-port", "0", "--tls-key", "k.pem", "--collections", self.store,
                               "--keys", self.folder / "keys.json", *SMALL_MODEL], capture_output=True, text=True, check=False, timeout=60)
        self.assertEqual(done.returncode, 2)
        self.assertIn("--tls-certificate", done.stderr)

    def test_a_key_is_required_though_collections_are_shared(self):
        with self.guard("--require-key", "--share-collections") as server:
            self.assertEqual(server.status("GET", "/v1/collections"), 401)
            self.assertRegex(server.read_log(), r"nobody can use this server.*keys\.json")

    def test_origins_in_other_spellings(self):
        with self.guard("--origins", "a.example, HTTPS://B.example:443/ https://c.example/photos") as server:
            asked = {origin: server.status("GET", "/v1/collections", Origin=origin)
                     for origin in ("https://a.example", "https://b.example", "http://a.example", "https://c.example")}
            self.assertEqual(list(asked.values()), [200, 200, 403, 403])
            self.assertRegex(server.read_log(), r"(?s)a\.example has no scheme.*c\.example/photos matches no page")

    def test_the_key_file_is_private(self):
        file = self.folder / "keys.json"
        self.keys("create", "anna")
        self.assertEqual(file.stat().st_mode & 0o777, 0o600)
        file.chmod(0o644)
        self.keys("list")
        self.assertEqual(file.stat().st_mode & 0o777, 0o600)
        if os.geteuid() == 0:  # root manages the keys of a service
            os.chown(self.folder, 10001, 10001)
            self.keys("rotate", "anna")
            self.assertEqual(file.stat().st_uid, 10001)

    def test_uploads_have_the_limit_on_images(self):
        with self.guard("--max-images", "2") as server:
            shop = server.create("Shop")
            self.assertEqual(server.send(shop, photos(("red", 2))).status, 202)
            refused = server.send(shop, photos(("blue", 3)))
            self.assertEqual(refused.status, 400)
            self.assertIn("the limit is 2", refused.json["detail"])

    def test_paths_of_the_store_are_for_the_log(self):
        self.store = self.folder / "my secret store"
        with self.guard() as server:
            shop = server.create("Shop")
            server.send(shop, photos(("red", 2)))
            server.wait(shop)
            shutil.rmtree(self.store / "files")
            missing = server.request("GET", shop + "/images/1/original")
            self.assertEqual(missing.status, 404)
            self.assertIn("my secret store/files/", server.read_log())
        with self.guard(*support.ONNX_MODEL) as server:  # has to read the files again
            server.send_json("POST", shop + "/update", {})
            answers = [missing.json, server.wait(shop), server.get(shop + "/images?problem=true")]
            self.assertNotIn("secret", json.dumps(answers))

    def test_the_path_of_the_library_is_for_admins(self):
        library = self.folder / "secret place" / "of secret things" / "library"
        library.mkdir(parents=True)
        key = self.keys("create", "anna")
        with self.guard("--require-key", "--library", str(library)) as server:
            server.key = key
            library.rmdir()
            server.request("POST", "/v1/library/update")
            end = time.monotonic() + test_access.PATIENCE_S
            while not (error := server.get("/v1/library")["error"]):
                self.assertLess(time.monotonic(), end)
                time.sleep(0.02)
            self.assertNotIn("secret", error)

    def test_not_modified_gives_no_false_length(self):
        with self.guard() as server:
            shop = server.create("Shop")
            server.send(shop, photos(("red", 2)))
            server.wait(shop)
            for path in ("/v1/collections", *(shop + rest for rest in ("", "/groups", "/images/1/preview", "/images/1/original"))):
                whole = server.request("GET", path)
                with server.dial() as connection:
                    connection.sendall(f"GET {path} HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: W/{whole.headers['ETag']}\r\n"
                                       "Connection: close\r\n\r\n".encode())
                    head, _, body = connection.makefile("rb").read().decode().partition("\r\n\r\n")
                self.assertEqual((head.split()[1], body), ("304", ""), path)
                self.assertEqual(re.findall(r"Content-Length: (\d+)", head), [] if "groups" in path else [str(len(whole.body))], path)


if __name__ == "__main__":
    support.main()

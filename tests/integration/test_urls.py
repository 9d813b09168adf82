# SPDX-License-Identifier: Apache-2.0
"""Images given by URL, fetched from a local test server."""
import http.server
import threading
import unittest

import server as support
from api import BLUE, RED
from collection_server import Keeper
from server import SMALL_MODEL, Server, form_of_parts, part

FILES = {"/red.png": RED[1], "/blue.png": BLUE[1], "/text.png": b"no picture"}


class Pictures(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        content = FILES.get(self.path.partition("?")[0])
        self.send_response(200 if content else 404)
        self.send_header("Content-Length", str(len(content or b"")))
        self.end_headers()
        self.wfile.write(content or b"")

    def log_message(self, *_):
        pass


def send(server, path, *urls):
    body, content_type = form_of_parts([part('name="url"', url.encode()) for url in urls])
    return server.request("POST", path, body, {"Content-Type": content_type})


class Urls(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.pictures = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Pictures)
        threading.Thread(target=cls.pictures.serve_forever).start()
        cls.host = f"127.0.0.1:{cls.pictures.server_port}"

    @classmethod
    def tearDownClass(cls):
        cls.pictures.shutdown()
        cls.pictures.server_close()

    def test_images_are_fetched(self):
        red, blue, text, gone = (f"http://{self.host}/{name}.png"
                                 for name in ("red", "blue", "text", "gone"))
        with Keeper(*SMALL_MODEL, "--url-hosts", self.host) as server:
            answer = send(server, "/v1/cluster", red, gone, blue, red, text)
            self.assertEqual(answer.status, 200, answer.body)
            self.assertEqual([image["id"] for image in answer.json["images"]],
                             [red, blue, red.replace(".png", " (2).png")])
            reasons = {error["file"]: error["reason"] for error in answer.json["errors"]}
            self.assertEqual(list(reasons), [gone, text])
            self.assertIn("404", reasons[gone])

            answer = send(server, "/v1/cluster", gone)
            self.assertEqual(answer.status, 400)
            self.assertIn(gone, answer.json["detail"])

            schemas = server.get("/openapi.json")["components"]["schemas"]
            self.assertIn("url", schemas["ClusterForm"]["properties"])

            collection = server.create("fetched")
            answer = send(server, f"{collection}/images", red + "?key=secret", gone)
            self.assertEqual(answer.status, 202, answer.body)
            self.assertEqual([error["name"] for error in answer.json["errors"]], [gone])
            server.wait()
            images = server.get(f"{collection}/images")["images"]
            self.assertEqual([image["name"] for image in images], [red])

    def test_none_are_unless_hosts_are_allowed(self):
        with Server(*SMALL_MODEL) as server:
            answer = send(server, "/v1/cluster", f"http://{self.host}/red.png")
            self.assertEqual((answer.status, answer.json["field"]), (422, "url"))
            self.assertIn("--url-hosts", answer.json["detail"])


if __name__ == "__main__":
    support.main()

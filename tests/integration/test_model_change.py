# SPDX-License-Identifier: Apache-2.0
"""Switching a server's model: permissions, failures, and that connections and requests survive.
tests/browser/models.test.mjs covers the page."""
import functools
import http.server
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import threading
import time

import api
import server as support
from collection_server import Keeper, Stream, photos
from server import Server

ROOT = pathlib.Path(__file__).resolve().parents[2]
MODELS = ROOT / "tests" / "data" / "models"
READS_WORDS, SMALL, DAMAGED = "reads-words", "dinov2-tiny", "damaged"


class QuietFiles(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class ModelChange(api.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-change-"))
        self.addCleanup(shutil.rmtree, self.folder)
        self.store = self.folder / "store"
        self.keys = self.folder / "keys.json"
        self.run_program("models", "add", MODELS / "clip-tiny" / "model.onnx", "--text",
                         MODELS / "clip-tiny" / "text.onnx", "--tokenizer",
                         ROOT / "tests" / "data" / "tokenizers" / "clip.json", "--name", READS_WORDS,
                         "--models-dir", self.store)
        shutil.copytree(MODELS / SMALL, self.store / SMALL)

    def run_program(self, *arguments):
        done = subprocess.run([support.PROGRAM, *map(os.fspath, arguments)], capture_output=True,
                              text=True, timeout=support.ANSWER_TIMEOUT_S, check=True)
        return done.stdout.strip()

    def offer_damaged(self):
        """A data folder whose only model is on a mock hub that serves corrupt files."""
        hub = functools.partial(QuietFiles, directory=os.fspath(MODELS / "siglip-tiny"))
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), hub)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        manifest = json.loads((MODELS / SMALL / "manifest.json").read_text())
        manifest["name"] = DAMAGED
        manifest["files"][0]["url"] = f"http://127.0.0.1:{server.server_port}/model.onnx"
        data = self.folder / "data"
        (data / "models").mkdir(parents=True)
        (data / "models" / f"{DAMAGED}.json").write_text(json.dumps(manifest))
        (data / "concepts").symlink_to(ROOT / "data" / "concepts")
        return data

    def ask(self, server, method, path, key):
        return server.request(method, path, headers={"Authorization": f"Bearer {key}"})

    def change_end(self, server, key):
        """The list of models, once no switch is in progress. The server must respond throughout."""
        while True:
            answer = self.ask(server, "GET", "/v1/models", key)
            self.assertEqual(answer.status, 200, answer.body)
            if answer.json["change"] is None or answer.json["change"]["state"] == "failed":
                return answer.json
            time.sleep(0.01)

    def wait_until(self, condition):
        end = time.monotonic() + support.ANSWER_TIMEOUT_S
        while not condition():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.05)

    def test_connections_and_requests_survive(self):
        with Keeper("--models-dir", os.fspath(self.store), "--model", SMALL, "--describer", "none",
                    "--log-level", "info") as server:
            shop = server.create("Shop")
            server.send(shop, photos(("red", 2), ("blue", 2)))
            server.wait()
            stream = Stream(self, server, shop)
            idle, slow = server.connect(), server.connect()
            self.addCleanup(idle.close)
            self.addCleanup(slow.close)
            idle.request("GET", "/health")
            idle.getresponse().read()
            body, content_type = support.form(photos(("red", 1)))
            slow.request("POST", "/v1/embed", None, {"Content-Type": content_type, "Content-Length": len(body),
                                                     "Expect": "100-continue"})
            self.assertIn(b" 100 ", slow.sock.recv(100))  # the request has begun

            self.assertEqual(server.request("POST", f"/v1/models/{READS_WORDS}/use").status, 202)
            self.assertEqual(self.change_end(server, "")["data"][0]["name"], READS_WORDS)
            idle.request("POST", "/v1/embed", body, {"Content-Type": content_type})
            self.assertEqual(support.Answer(idle.getresponse()).json["model"]["name"], READS_WORDS)
            self.assertNotIn("previous model is unloaded", server.read_log())
            slow.send(body)
            self.assertEqual(support.Answer(slow.getresponse()).json["model"]["name"], SMALL)

            # The open stream does not hold the old model, and announces the collection's new
            # embeddings.
            self.wait_until(lambda: "previous model is unloaded" in server.read_log())
            self.assertEqual(stream.next()[0], "changed")
            server.wait()
            self.assertEqual(len(server.get(shop + "/search?text=red")["images"]), 4)
            self.assertEqual(server.stop(), 0)

    def test_who_may_ask_and_what_fails(self):
        chief, other = (self.run_program("keys", "create", rights, "--rights", rights, "--quiet",
                                         "--keys", self.keys) for rights in ("admin", "write"))
        with Server("--data-dir", os.fspath(self.offer_damaged()), "--models-dir",
                    os.fspath(self.store), "--model", READS_WORDS, "--describer", "zero-shot",
                    "--require-key", "--keys", os.fspath(self.keys)) as server:
            self.assertNotIn("offered", self.ask(server, "GET", "/v1/models", other).json)
            refused = self.ask(server, "POST", f"/v1/models/{SMALL}/use", other)
            self.assertEqual((refused.status, "admin" in refused.json["detail"]), (403, True))
            offered = self.ask(server, "GET", "/v1/models", chief).json["offered"]
            self.assertEqual([(one["name"], one["installed"]) for one in offered],
                             [(DAMAGED, False), (SMALL, True)])
            for name, status in (("nobody", 404), (READS_WORDS, 409)):
                self.assertEqual(self.ask(server, "POST", f"/v1/models/{name}/use", chief).status, status)

            self.assertEqual(self.ask(server, "POST", f"/v1/models/{DAMAGED}/use", chief).status, 202)
            change = self.change_end(server, chief)["change"]
            self.assertEqual((change["name"], change["state"]), (DAMAGED, "failed"))
            self.assertIn("model.onnx", change["message"])
            self.assertEqual(self.ask(server, "DELETE", f"/v1/models/{DAMAGED}/use", chief).status, 204)

            # This model lacks the text encoder that the describer needs, so the previous one is
            # restored.
            self.assertEqual(self.ask(server, "POST", f"/v1/models/{SMALL}/use", chief).status, 202)
            self.assertEqual(self.change_end(server, chief)["data"][0]["name"], READS_WORDS)
            self.assertIn(f"could not switch to {SMALL}", server.read_log())
            self.assertEqual(server.stop(), 0)


if __name__ == "__main__":
    support.main()

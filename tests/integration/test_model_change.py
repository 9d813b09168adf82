# SPDX-License-Identifier: Apache-2.0
"""A server that takes up another model: who may ask for it, and what happens when it fails. That it
goes well, tests/browser/models.test.mjs shows."""
import functools
import http.client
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
        """A data folder whose only model is at a hub of ours, which gives other files than promised."""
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
        """The models, once none is on its way; the server may be away meanwhile."""
        while True:
            try:
                answer = self.ask(server, "GET", "/v1/models", key)
                models = answer.json
                self.assertIn(answer.status, (200, 503), models)  # 503: while it drains
                if answer.status == 200 and (models["change"] is None or models["change"]["state"] == "failed"):
                    return models
            except (OSError, http.client.HTTPException):
                pass
            time.sleep(0.01)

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

            # It reads no words, which the server's describer needs: the one before it comes back.
            self.assertEqual(self.ask(server, "POST", f"/v1/models/{SMALL}/use", chief).status, 202)
            self.assertEqual(self.change_end(server, chief)["data"][0]["name"], READS_WORDS)
            self.assertIn(f"{SMALL} is not taken up", server.read_log())
            self.assertEqual(server.stop(), 0)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Captioning models in the store: SmolVLM, and those that the program cannot run."""
import functools
import http.server
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import threading
import unittest

import server as support
import tiny_checkpoint
from server import Server

ROOT = pathlib.Path(__file__).resolve().parents[2]
RETIRED = ROOT / "tests" / "data" / "retired-models"  # manifests of 0.7.0
TINY = ROOT / "tests" / "data" / "models" / "dinov2-tiny"
PHOTOS = sorted((ROOT / "samples").glob("*.jpg"))[::8]
OK, INVALID, NOT_FOUND, MODEL = 0, 2, 5, 9


class QuietFiles(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class CaptionersTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        top = pathlib.Path(tempfile.mkdtemp(prefix="ica-captioner-"))
        cls.addClassCleanup(shutil.rmtree, top)
        subprocess.run([support.PROGRAM, "models", "add", tiny_checkpoint.write("smolvlm", top / "checkpoint"),
                        "--name", "tiny", "--models-dir", top], check=True, capture_output=True)
        cls.installed = top / "tiny"

    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-captioners-"))
        self.addCleanup(shutil.rmtree, self.folder)
        self.store = self.folder / "store"

    def run_program(self, *arguments, **variables):
        kept = {k: v for k, v in os.environ.items() if not k.startswith("ICA_")}
        kept.update({"XDG_DATA_HOME": os.fspath(self.folder / "home"), "ICA_NO_CACHE": "1"})
        kept.update({k: os.fspath(v) for k, v in variables.items()})
        return subprocess.run([support.PROGRAM, *map(os.fspath, arguments)], env=kept, text=True,
                              capture_output=True, timeout=support.ANSWER_TIMEOUT_S, check=False)

    def good(self, *arguments, **variables):
        done = self.run_program(*arguments, **variables)
        self.assertEqual((done.returncode, done.stderr), (OK, ""))
        return done.stdout

    def bad(self, code, said, *arguments):
        done = self.run_program(*arguments, "--models-dir", self.store)
        self.assertEqual((done.returncode, done.stdout), (code, ""), done.stderr)
        self.assertIn(said, done.stderr)
        return done.stderr

    def captions(self, *arguments, **variables):
        """Each photo is a group, because the captions of made-up weights have nothing in common."""
        document = json.loads(self.good("cluster", "-f", "json", "--quiet", "--describer", "smolvlm",
                                        "--strategy", "kmeans", "--clusters", str(len(PHOTOS)), *arguments, *PHOTOS, **variables))
        self.assertEqual({group["description_note"] for group in document["clusters"]}, {None})
        return [group["description"] for group in document["clusters"]]

    def models(self, *arguments):
        return self.good("models", *arguments, "--models-dir", self.store)

    def listed(self):
        captioners = json.loads(self.models("-f", "json"))["captioners"]
        return [entry for entry in captioners if entry["state"]["installed"] != "pull"]

    def data_folder(self):
        """The data folder of an installation, with the weights beside the program."""
        data = self.folder / "data"
        (data / "weights").mkdir(parents=True)
        shutil.copytree(ROOT / "models", data / "models")
        (data / "concepts").symlink_to(ROOT / "data" / "concepts")
        (data / "weights" / "efficientnet-lite2").symlink_to(
            ROOT / "deps" / "models" / "efficientnet-lite2")
        return data

    def test_an_installed_one_is_found(self):
        shutil.copytree(self.installed, self.store / "tiny")
        expected = self.captions("--models-dir", self.store)
        self.assertEqual(self.captions(ICA_MODELS_DIR=self.store), expected)
        shutil.copytree(self.installed, self.folder / "home" / "image-cluster-ai" / "models" / "tiny")
        self.assertEqual(self.captions(), expected)

    def test_a_retired_one_can_be_listed_and_removed(self):
        for name in ("blip", "florence-2"):
            manifest = json.loads((RETIRED / f"{name}.json").read_text())
            (self.store / name).mkdir(parents=True)
            for file in manifest["files"]:
                file.update(size=1, sha256="0" * 64)
                (self.store / name / file["name"]).write_text("x")
            (self.store / name / "manifest.json").write_text(json.dumps(manifest))
        self.assertEqual([entry["name"] for entry in self.listed()], ["blip", "florence-2"])
        self.good("cluster", "--quiet", "--models-dir", self.store, *PHOTOS)
        for describer in ("blip", "florence"):
            self.bad(INVALID, "smolvlm", "cluster", "--describer", describer, PHOTOS[0])
        self.bad(NOT_FOUND, "models pull smolvlm-256m", "cluster", "--describer", "smolvlm", PHOTOS[0])
        for name in ("blip", "florence-2"):
            self.assertEqual(self.models("remove", name), f"Removed {name}\n")
        self.assertEqual(os.listdir(self.store), [".lock"])

    def test_the_commands_know_it(self):
        shutil.copytree(self.installed, self.store / "tiny")
        (entry,) = self.listed()
        self.assertEqual((entry["name"], entry["architecture"], entry["state"]["installed"]),
                         ("tiny", "smolvlm", "yes"))
        self.assertNotIn('"tiny"', json.dumps(json.loads(self.models("-f", "json"))["models"]))
        self.assertRegex(self.models("list"), r"(?m)^  tiny +1 +32 +- captions +- +yes ")
        self.assertIn("captions:     smolvlm", self.models("show", "tiny"))
        self.assertRegex(self.models("verify", "tiny"), r"tiny +ok +text.onnx")
        with (self.store / "tiny" / "text.onnx").open("r+b") as file:
            file.write(b"x")
        done = self.run_program("models", "verify", "--models-dir", self.store)
        self.assertEqual(done.returncode, MODEL)
        self.assertRegex(done.stdout, r"tiny +differs +text.onnx")
        self.bad(INVALID, "writes captions", "models", "default", "tiny")
        self.bad(INVALID, "--describer smolvlm", "cluster", "--model", "tiny", PHOTOS[0])
        self.assertEqual(self.models("remove", "tiny"), "Removed tiny\n")
        self.assertEqual((self.listed(), os.listdir(self.store)), ([], [".lock"]))

    def test_a_folder_is_added(self):
        self.assertIn("--describer smolvlm", self.models("add", self.installed))
        self.assertEqual(self.captions("--models-dir", self.store), self.captions("--models-dir", self.installed.parent))
        self.bad(INVALID, "already", "models", "add", self.installed)
        self.models("remove", "tiny")
        self.models("add", self.installed, "--name", "mine", "--licence", "MIT")
        (entry,) = self.listed()
        self.assertEqual((entry["name"], entry["licence"]), ("mine", "MIT"))
        self.assertIn("--model dinov2-tiny", self.models("add", TINY))  # any model with a manifest

    def test_folders_that_are_no_models(self):
        damaged = self.folder / "damaged"
        shutil.copytree(self.installed, damaged)
        with (damaged / "text.onnx").open("r+b") as file:
            file.write(b"x")
        self.bad(INVALID, "text.onnx is damaged", "models", "add", damaged)
        (damaged / "text.onnx").unlink()
        self.bad(NOT_FOUND, "text.onnx", "models", "add", damaged)
        self.bad(NOT_FOUND, "manifest.json", "models", "add", self.folder)
        self.bad(INVALID, "--preset", "models", "add", self.installed, "--preset", "clip")
        other = json.loads((self.installed / "manifest.json").read_text())
        other["captioner"]["architecture"] = "other"
        shutil.copy(self.installed / "text.onnx", damaged)
        (damaged / "manifest.json").write_text(json.dumps(other))
        self.bad(INVALID, '"other"', "models", "add", damaged)
        self.assertEqual(self.listed(), [])

    def offer(self, data, folder):
        """Add this folder's model to the catalogue, served by a mock hub."""
        handler = functools.partial(QuietFiles, directory=os.fspath(folder))
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        manifest = json.loads((folder / "manifest.json").read_text())
        for file in manifest["files"]:
            file["url"] = f"http://127.0.0.1:{server.server_port}/{file['name']}"
        (data / "models" / f"{manifest['name']}.json").write_text(json.dumps(manifest))

    def test_a_newcomers_two_commands(self):
        data = self.data_folder()
        there = ("--data-dir", data)
        (data / "models" / "smolvlm-256m.json").unlink()
        self.offer(data, self.installed)
        self.bad(NOT_FOUND, "models pull tiny", "cluster", "--describer", "smolvlm", *there, PHOTOS[0])
        self.assertIn("--describer smolvlm", self.models("pull", "tiny", "--quiet", *there))
        self.captions("--models-dir", self.store, *there)

    def test_others_are_offered_where_images_are_embedded(self):
        shutil.copytree(self.installed, self.store / "tiny")
        data = self.data_folder()
        (data / "weights" / "efficientnet-lite2").unlink()
        self.assertNotIn("tiny", self.models("default"))
        self.bad(NOT_FOUND, "No model is installed", "search", "--image", PHOTOS[0],
                 "--data-dir", data, "--index", self.folder / "index.db", ROOT / "samples")

    def test_servers_list_it(self):
        shutil.copytree(self.installed, self.store / "tiny")
        with Server("--models-dir", os.fspath(self.store)) as server:
            answer = server.request("GET", "/v1/models").json
            self.assertNotIn("tiny", [model["name"] for model in answer["data"]])
            (captioner,) = answer["captioners"]
            self.assertEqual((captioner["id"], captioner["architecture"]), ("tiny@1", "smolvlm"))
            self.assertEqual(server.request("GET", "/v1/models/tiny").json, captioner)
            self.assertIn("smolvlm", server.request("GET", "/v1/info").json["describers"])


if __name__ == "__main__":
    unittest.main()

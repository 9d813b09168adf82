# SPDX-License-Identifier: Apache-2.0
"""Captioning models in the store: older ones where they were installed, and those of today."""
import functools
import http.server
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import threading
import unittest

import server as support
from server import Server

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/fixtures"))
import make_tiny_florence

RELEASED = ROOT / "tests" / "data" / "blip"  # an earlier export of tools/export_blip.py
ONNX = ROOT / "tests" / "data" / "captioner" / "blip"  # the same weights, exported today
TINY = ROOT / "tests" / "data" / "models" / "dinov2-tiny"
PHOTOS = sorted((ROOT / "samples").glob("*.jpg"))[:10]
OK, INVALID, NOT_FOUND, MODEL = 0, 2, 5, 9


class QuietFiles(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class CaptionersTest(unittest.TestCase):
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

    def captions(self, *arguments, describer="blip", **variables):
        """Joined by the strategy `poc`, which leaves them as they are: made-up weights name what no
        photo shows."""
        document = json.loads(self.good("cluster", "-f", "json", "--quiet", "--describer", describer,
                                        "--strategy", "poc", *arguments, *PHOTOS, **variables))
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

    def test_an_installed_one_is_found_where_it_lay(self):
        shutil.copytree(RELEASED, self.store / "blip")
        expected = self.captions("--models-dir", self.store)
        self.assertEqual(self.captions(ICA_MODELS_DIR=self.store), expected)
        shutil.copytree(RELEASED, self.folder / "home" / "image-cluster-ai" / "models" / "blip")
        self.assertEqual(self.captions(), expected)
        data = self.data_folder()
        shutil.copytree(RELEASED, data / "weights" / "blip")
        self.assertEqual(self.captions("--data-dir", data, XDG_DATA_HOME=self.folder), expected)
        self.assertEqual(self.captions(ICA_DATA_DIR=data, XDG_DATA_HOME=self.folder), expected)

    def test_the_commands_know_it(self):
        shutil.copytree(RELEASED, self.store / "blip")
        (entry,) = self.listed()
        self.assertEqual((entry["name"], entry["architecture"], entry["state"]["installed"]),
                         ("blip", "blip", "yes"))
        self.assertNotIn('"blip"', json.dumps(json.loads(self.models("-f", "json"))["models"]))
        self.assertRegex(self.models("list"), r"(?m)^  blip +1 +48 +- captions +- +yes ")
        self.assertIn("captions:     blip", self.models("show", "blip"))
        self.assertRegex(self.models("verify", "blip"), r"blip +ok +decoder.bin")
        with (self.store / "blip" / "decoder.bin").open("r+b") as file:
            file.write(b"x")
        done = self.run_program("models", "verify", "--models-dir", self.store)
        self.assertEqual(done.returncode, MODEL)
        self.assertRegex(done.stdout, r"blip +differs +decoder.bin")
        self.bad(INVALID, "writes captions", "models", "default", "blip")
        self.bad(INVALID, "--describer blip", "cluster", "--model", "blip", PHOTOS[0])
        self.assertEqual(self.models("remove", "blip"), "Removed blip\n")
        self.assertEqual((self.listed(), os.listdir(self.store)), ([], [".lock"]))

    def test_a_folder_is_added(self):
        described = set()
        for folder in (RELEASED, ONNX):
            self.assertIn("--describer blip", self.models("add", folder))
            self.assertTrue((self.store / "blip" / "manifest.json").exists())
            described.add(tuple(self.captions("--models-dir", self.store, "--precision", "f32")))
            self.bad(INVALID, "already", "models", "add", folder)
            self.models("remove", "blip")
        self.assertEqual(len(described), 1)
        self.models("add", ONNX, "--name", "mine", "--licence", "MIT")
        (entry,) = self.listed()
        self.assertEqual((entry["name"], entry["licence"]), ("mine", "MIT"))
        self.assertIn("--model dinov2-tiny", self.models("add", TINY))  # any model with a manifest

    def test_folders_that_are_no_models(self):
        damaged = self.folder / "damaged"
        shutil.copytree(ONNX, damaged)
        with (damaged / "decoder.onnx").open("r+b") as file:
            file.write(b"x")
        self.bad(INVALID, "decoder.onnx is damaged", "models", "add", damaged)
        (damaged / "decoder.onnx").unlink()
        self.bad(NOT_FOUND, "decoder.onnx", "models", "add", damaged)
        self.bad(NOT_FOUND, "manifest.json", "models", "add", self.folder)
        self.bad(INVALID, "--preset", "models", "add", ONNX, "--preset", "clip")
        other = json.loads((ONNX / "manifest.json").read_text())
        other["captioner"]["architecture"] = "other"
        shutil.copy(ONNX / "decoder.onnx", damaged)
        (damaged / "manifest.json").write_text(json.dumps(other))
        self.bad(INVALID, '"other"', "models", "add", damaged)
        self.assertEqual(self.listed(), [])

    def test_what_to_do_without_one(self):
        said = self.bad(NOT_FOUND, "image-cluster-ai models add", "cluster", "--describer", "blip",
                        PHOTOS[0])
        (tool,) = [word for word in said.split() if word.endswith("export_blip.py")]
        self.assertTrue(pathlib.Path(tool).is_file())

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
        published = self.folder / "published"
        make_tiny_florence.write(published)
        for folder, name, describer in ((ONNX, "blip", "blip"), (published, "florence-2", "florence")):
            self.offer(data, folder)
            self.bad(NOT_FOUND, f"models pull {name}", "cluster", "--describer", describer, *there,
                     PHOTOS[0])
            self.assertIn(f"--describer {describer}", self.models("pull", name, "--quiet", *there))
            self.captions("--models-dir", self.store, *there, describer=describer)
        self.assertEqual([entry["name"] for entry in self.listed()], ["blip", "florence-2"])
        short, detailed = (self.captions("--models-dir", self.store, *there, *flags, describer="florence")
                           for flags in ((), ("--detailed-captions",)))
        self.assertNotEqual(short, detailed)

    def test_others_are_offered_where_images_are_embedded(self):
        shutil.copytree(RELEASED, self.store / "blip")
        data = self.data_folder()
        (data / "weights" / "efficientnet-lite2").unlink()
        self.assertNotIn("blip", self.models("default"))
        self.bad(NOT_FOUND, "No model is installed", "search", "--image", PHOTOS[0],
                 "--data-dir", data, "--index", self.folder / "index.db", ROOT / "samples")

    def test_servers_list_it(self):
        shutil.copytree(ONNX, self.store / "blip")
        with Server("--models-dir", os.fspath(self.store)) as server:
            answer = server.request("GET", "/v1/models").json
            self.assertNotIn("blip", [model["name"] for model in answer["data"]])
            (captioner,) = answer["captioners"]
            self.assertEqual((captioner["id"], captioner["architecture"]), ("blip@1", "blip"))
            self.assertEqual(server.request("GET", "/v1/models/blip").json, captioner)
            self.assertIn("blip", server.request("GET", "/v1/info").json["describers"])


if __name__ == "__main__":
    unittest.main()

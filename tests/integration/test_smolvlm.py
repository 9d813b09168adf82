# SPDX-License-Identifier: Apache-2.0
"""The describer smolvlm and the model cache, with a tiny checkpoint. Its random captions have nothing in
common, so each photo is a group of its own."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import time
import unittest

import described
import server as support
import tiny_checkpoint

PHOTOS = sorted(pathlib.Path(support.SAMPLES).glob("*.jpg"))[:10]
OPTIONS = {"describer": "smolvlm", "strategy": "kmeans", "clusters": str(len(PHOTOS))}
NAME = "tiny-vlm"
GRAPH = "image.onnx"
INVALID, NOT_FOUND = 2, 5


def run(*arguments, check=True):
    return subprocess.run([support.PROGRAM, *arguments], capture_output=True, text=True, check=check,
                          timeout=support.ANSWER_TIMEOUT_S)


def texts(document):
    return [(group["description"], group["description_note"]) for group in document["clusters"]]


def wait_for_log(server, text):
    deadline = time.monotonic() + support.ANSWER_TIMEOUT_S
    while text not in server.read_log():
        assert time.monotonic() < deadline, f"not in the log: {text}"
        time.sleep(0.1)


class SmolVLMTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-smolvlm-"))
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.store = cls.folder / "store"
        run("models", "add", tiny_checkpoint.write("smolvlm", cls.folder / "checkpoint"), "--name", NAME,
            "--models-dir", cls.store)

    def cluster(self, *flags, store=None):
        done = run("cluster", "-f", "json", "--describer", "smolvlm", "--strategy", "kmeans", "--clusters", str(len(PHOTOS)),
                   "--log-level", "info", "--models-dir", store or self.store, *flags, *PHOTOS)
        return texts(json.loads(done.stdout)), done.stderr

    def serve(self, *flags):
        return support.Server("--models-dir", os.fspath(self.store), "--log-level", "info", *flags)

    def test_missing_model_says_what_to_pull(self):
        done = run("cluster", "--describer", "smolvlm", "--models-dir", self.folder / "empty", PHOTOS[0], check=False)
        self.assertEqual(done.returncode, NOT_FOUND)
        self.assertIn("models pull smolvlm-256m", done.stderr)

    def described_by(self, describer, store):
        done = run("cluster", "-f", "json", "--describer", describer, "--models-dir", store, "--precision", "f32", *PHOTOS)
        return json.loads(done.stdout), done.stderr

    def test_groups_get_different_texts_with_any_number_of_threads(self):
        document, _ = self.described_by("smolvlm", self.store)
        self.assertEqual(document["describer"], "smolvlm")
        self.assertEqual(len({text for text, _ in texts(document)}), len(document["clusters"]))
        self.assertEqual(self.cluster("--threads", "1")[0], self.cluster()[0])

    def test_a_file_of_another_size_is_an_error_only_if_the_model_is_wanted(self):
        store = shutil.copytree(self.store, self.folder / "longer")
        with (store / NAME / GRAPH).open("ab") as file:
            file.write(b"x")
        done = run("cluster", "--describer", "smolvlm", "--models-dir", store, *PHOTOS, check=False)
        self.assertEqual(done.returncode, INVALID)
        self.assertIn(GRAPH, done.stderr)
        document, messages = self.described_by("auto", store)
        self.assertEqual(document["describer"], "concepts")
        self.assertIn(GRAPH, messages)

    def test_another_describer_stands_in_for_a_file_of_other_content(self):
        store = shutil.copytree(self.store, self.folder / "changed")
        with (store / NAME / GRAPH).open("r+b") as file:
            file.write(b"x")
        for text, note in texts(self.described_by("smolvlm", store)[0]):
            self.assertIn("SHA-256", note)
            self.assertTrue(text)

    def test_float_graphs_work_without_the_int8_files(self):
        store = shutil.copytree(self.store, self.folder / "float-only")
        for path in list((store / NAME).glob("*.int8.*")):
            path.unlink()
        exact, _ = self.cluster("--precision", "f32")
        self.assertEqual({note for _, note in exact}, {None})
        self.assertEqual(self.cluster("--precision", "f32", store=store)[0], exact)
        self.assertEqual({note for _, note in self.cluster(store=store)[0]}, {None})

    def test_loaded_on_demand_and_unloaded_when_idle(self):
        with self.serve("--model-idle", "1") as server:
            self.assertIn("smolvlm", server.request("GET", "/v1/info").json["describers"])
            described.cluster(server, support.samples(10), describer="concepts")
            self.assertNotIn(f"loading {NAME}", server.read_log())
            first = texts(described.cluster(server, support.samples(10), **OPTIONS))
            self.assertEqual({note for _, note in first}, {None})
            wait_for_log(server, f"unloading {NAME}")
            self.assertEqual(texts(described.cluster(server, support.samples(10), **OPTIONS)), first)

    def test_memory_limit_evicts_the_embedding_model(self):
        self.assertEqual(self.evictions(1 << 30), [])
        self.assertEqual(self.evictions(self.embedder_bytes()), ["efficientnet-lite2"])

    def test_model_over_the_memory_limit_is_not_loaded(self):
        store = shutil.copytree(self.store, self.folder / "large")
        manifest = json.loads((store / NAME / "manifest.json").read_text())
        for file in manifest["files"]:
            if "memory" in file:
                file["memory"] = 1 << 30
        (store / NAME / "manifest.json").write_text(json.dumps(manifest))
        groups, log = self.cluster("--model-memory", "1G", store=store)
        self.assertNotIn(f"loading {NAME}", log)
        for text, note in groups:
            self.assertTrue(text)
            self.assertIn("raise --model-memory", note)

    def test_hanging_up_releases_the_model(self):
        with self.serve("--model-idle", "1") as server:
            expected = texts(described.cluster(server, support.samples(10), **OPTIONS))
            events = described.events(server, support.samples(10), **OPTIONS)
            next(data for _, data in events if data.get("stage") == "describing")
            events.close()
            wait_for_log(server, f"unloading {NAME}")
            self.assertEqual(texts(described.cluster(server, support.samples(10), **OPTIONS)), expected)

    def embedder_bytes(self):
        """The default model's size, as counted against the limit."""
        manifest = json.loads((pathlib.Path(support.SAMPLES).parent / "models" / "efficientnet-lite2.json").read_text())
        return sum(file["size"] for file in manifest["files"] if file["name"] in (manifest["graph"], manifest["weights"]))

    def evictions(self, limit):
        """The models that are unloaded before the captioner is loaded."""
        groups, log = self.cluster("--model-memory", str(limit), "--precision", "f32", "--no-cache")
        self.assertEqual({note for _, note in groups}, {None})
        before = log[:log.index(f" loading {NAME}")]
        return [line.split()[-1] for line in before.splitlines() if "unloading" in line]


if __name__ == "__main__":
    support.main()

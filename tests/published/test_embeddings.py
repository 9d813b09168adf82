# SPDX-License-Identifier: Apache-2.0
"""SigLIP and DINOv2 with their published weights, against transformers."""
import json
import pathlib
import statistics
import subprocess
import tempfile
import unittest

import hub
import parity
import server as support

SIGLIP = "siglip-base-patch16-224"
SIGLIP2 = "siglip2-base-patch16-224"
MULTILINGUAL = hub.FOLDER / "multilingual"  # a store of its own, since SigLIP 2 takes over every search


def run(*arguments, program=support.PROGRAM):
    done = subprocess.run([program, *arguments], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


def clusters(store, model, *flags):
    result = run("cluster", support.SAMPLES, "--models-dir", store, "--model", model, "--format", "json", *flags)
    return json.loads(result)["clusters"]


def names(cluster):
    return sorted(pathlib.Path(image).name for image in cluster["image_ids"])


def poc_groups(store, model, *flags):
    return sorted(map(names, clusters(store, model, "--strategy", "poc", "--describer", "none", *flags)))


class Published(unittest.TestCase):
    def assert_parity(self, model, store=hub.STORE):
        store, recorded = hub.pull(model, store), parity.reference(model)
        self.assertGreater(min(parity.cosines(store, model, "f32", recorded)), 0.9999)
        self.assertGreater(statistics.mean(parity.cosines(store, model, "int8", recorded)), 0.995)

    def test_siglip(self):
        self.assert_parity(SIGLIP)

    def test_siglip2(self):
        self.assert_parity(SIGLIP2, MULTILINGUAL)

    def test_siglip2_searches_in_any_language(self):
        store = hub.pull(SIGLIP2, MULTILINGUAL)
        with tempfile.TemporaryDirectory() as folder:
            for words, kind in (("Pilze im Wald", "mushroom"), ("熱気球", "balloon"), ("горящая свеча", "candle"),
                                ("mugs", "mug"), ("Eisbär", None)):
                found = json.loads(run("search", words, support.SAMPLES, "--models-dir", store, "--weaker",
                                       "--index", f"{folder}/index.db", "--limit", "5", "--format", "json"))
                self.assertEqual((found["refiner"]["name"], found["unknown_words"]), (SIGLIP2, []))
                self.assertEqual(found["results"][0]["match"], "confident" if kind else "weak", words)
                if kind:
                    self.assertEqual([pathlib.Path(hit["image_id"]).stem[:-2] for hit in found["results"]], [kind] * 5)

    def test_siglip2_sorts_by_words(self):
        store = hub.pull(SIGLIP2, MULTILINGUAL)

        def kinds(*flags):
            return {group["description"]: sorted(name.rpartition("-")[0] for name in names(group))
                    for group in clusters(store, SIGLIP2, *flags)}

        groups = kinds("--into", "coffee mugs, toadstools, polar bears")
        self.assertEqual((groups["coffee mugs"], groups["toadstools"]), (["mug"] * 5, ["mushroom"] * 5))
        self.assertEqual(len(groups["Other photos"]), 20)
        self.assertEqual(kinds("--by", "style")["3D renders"].count("candle"), 5)  # the samples are ray-traced

    def test_dinov2_small(self):
        self.assert_parity("dinov2-vits14")

    def test_dinov2_base(self):
        self.assert_parity("dinov2-vitb14")

    def test_every_load_gives_the_same_embeddings(self):
        """Loading can corrupt one of OpenVINO's streams: see adapters/inference/openvino/stream_check.c."""
        command = ("embed", *(f"{support.SAMPLES}/mug-{i}.jpg" for i in (1, 2)), "--models-dir",
                   hub.pull("dinov2-vitb14"), "--model", "dinov2-vitb14", "--precision", "f32", "--threads", "2")
        self.assertEqual(len({run(*command, program=support.REAL_PROGRAM) for _ in range(12 if support.LONG else 3)}), 1)

    def test_the_grouping_of_the_proof_of_concept(self):
        store, recorded = hub.pull("dinov2-vitb14"), parity.reference("dinov2-vitb14")["poc_groups"]
        exact = ("--precision", "f32", "--pixels", "exact")
        self.assertEqual(poc_groups(store, "dinov2-vitb14", *exact), recorded["dinov2"])
        if not support.LONG:  # the tiny checkpoints test presets, and this one doubles the time
            return
        with tempfile.TemporaryDirectory() as own:
            weights = store / "dinov2-vitb14" / "model.safetensors"
            run("models", "add", weights, "--preset", "dinov2-poc", "--name", "poc", "--models-dir", own)
            self.assertEqual(poc_groups(own, "poc", *exact, "--cache-dir", f"{own}/.cache"), recorded["dinov2-poc"])

    def test_the_cascade_is_the_default_and_names_more_precisely(self):
        command = ("cluster", support.SAMPLES, "--models-dir", hub.pull(SIGLIP), "--format", "json")
        answer = json.loads(run(*command))
        described = {names(cluster)[0]: cluster["description"] for cluster in answer["clusters"]}
        self.assertEqual(answer["describer"], "cascade")
        self.assertEqual(described["balloon-1.jpg"], "hot-air balloons")
        self.assertEqual(json.loads(run(*command, "--threads", "1"))["clusters"], answer["clusters"])

    def test_siglip_names_and_finds_the_samples(self):
        store = hub.pull(SIGLIP)
        described = {names(cluster)[0]: cluster["description"] for cluster in clusters(store, SIGLIP)}
        self.assertIn("clock", described["clock-1.jpg"])
        self.assertIn("balloon", described["balloon-1.jpg"])
        with tempfile.TemporaryDirectory() as folder:
            found = run("search", "something to drink coffee from", support.SAMPLES, "--models-dir", store,
                        "--model", SIGLIP, "--index", f"{folder}/index.db", "--limit", "5", "--format", "paths")
        self.assertEqual(sorted(pathlib.Path(line).name for line in found.splitlines()),
                         [f"mug-{i}.jpg" for i in range(1, 6)])

    def test_any_phrase_is_a_category(self):
        phrases = {"something to drink coffee from": "mug", "things that tell the time": "clock"}
        found = clusters(hub.pull(SIGLIP), "efficientnet-lite2", "--into", ",".join(phrases))
        self.assertEqual({cluster["description"]: names(cluster) for cluster in found if cluster["description"] in phrases},
                         {phrase: [f"{kind}-{i}.jpg" for i in range(1, 6)] for phrase, kind in phrases.items()})

    def test_siglip_reranks_the_default_model(self):
        store = hub.pull(SIGLIP)
        with tempfile.TemporaryDirectory() as folder:
            for words, n_mugs in (("something to drink coffee from", 3), ("canecas", 3), ("a giraffe in a library", 0)):
                found = json.loads(run("search", words, support.SAMPLES, "--models-dir", store,
                                       "--index", f"{folder}/index.db", "--limit", "3", "--format", "json"))
                self.assertEqual((found["refiner"]["name"], found["unknown_words"]), (SIGLIP, []))
                self.assertEqual([pathlib.Path(hit["image_id"]).name[:4] for hit in found["results"]], ["mug-"] * n_mugs)


if __name__ == "__main__":
    unittest.main()

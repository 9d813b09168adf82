# SPDX-License-Identifier: Apache-2.0
"""SmolVLM-256M with its published weights: the tokens of transformers, and descriptions of samples/."""
import json
import os
import pathlib
import subprocess
import unittest

import described
import hub
import server as support

ROOT = pathlib.Path(__file__).resolve().parents[2]
REFERENCE = ROOT / "tests" / "data" / "captioner" / "smolvlm-reference.json"  # tools/fixtures/make_smolvlm_reference.py
NAME = "smolvlm-256m"
SKIPPED = 77
# Patterns, because int8 results differ a little between processors.
EXPECTED = {"balloon": "balloons", "candle": "candles", "clock": "clocks", "mug": "cups|mugs",
            "mushroom": "mushrooms", "traffic-light": "lights"}


class SmolVLMTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.store = hub.pull(NAME)
        cls.flags = ["--models-dir", os.fspath(cls.store)]

    def assert_described(self, document, n_groups):
        self.assertEqual((document["describer"], len(document["clusters"])), ("smolvlm", n_groups))
        for group in document["clusters"]:
            kind = pathlib.Path(group["medoid"]).name.rsplit("-", 1)[0]
            self.assertIsNone(group["description_note"], kind)
            self.assertRegex(group["description"], EXPECTED[kind])
            self.assertLessEqual(len(group["description"].split()), 8)

    def test_float32_tokens_equal_those_of_transformers(self):
        captions = json.loads(REFERENCE.read_text())["captions"][slice(None) if support.LONG else slice(1, None, 5)]  # each takes seconds
        program = pathlib.Path(support.REAL_PROGRAM).with_name("bench_captions")  # prints tokens
        images = [ROOT / "samples" / caption["image"] for caption in captions]
        output = subprocess.check_output([program, self.store / NAME, "2", *images], text=True,
                                         env={**os.environ, "ICA_EXACT": "1"})
        tokens = [[int(token) for token in line.split()] for line in output.splitlines()[1:]]
        self.assertEqual(tokens, [caption["tokens"] for caption in captions])

    def test_command_line(self):
        images = sorted(ROOT.glob("samples/*.jpg"))[slice(10, None) if support.LONG else slice(15, 25)]
        n_groups = len(images) // 5  # test_http has the first two kinds
        output = subprocess.check_output([support.PROGRAM, "cluster", *images, "--describer", "smolvlm", "--clusters",
                                          str(n_groups), "--format", "json", "--quiet", *self.flags])
        self.assert_described(json.loads(output), n_groups)

    def test_http(self):
        with support.Server(*self.flags) as server:
            *progress, (name, result) = described.events(server, support.samples(10), describer="smolvlm")
        self.assertEqual(name, "result")
        self.assert_described(result, 2)
        self.assertEqual({data["total"] for _, data in progress if data.get("stage") == "describing"}, {2})

    def test_page(self):
        done = subprocess.run([ROOT / "tests" / "browser" / "run.sh", "browser", ROOT / "tests" / "browser" / "smolvlm.mjs"],
                              env={**os.environ, "ICA_MODELS_DIR": os.fspath(self.store)},
                              capture_output=True, text=True, check=False)
        if done.returncode == SKIPPED:
            self.skipTest(done.stdout.strip().removeprefix("skipped: "))
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)


if __name__ == "__main__":
    support.main()

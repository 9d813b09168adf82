# SPDX-License-Identifier: Apache-2.0
"""The default model as ONNX: the same network, very small and with random weights, as the converter
writes it in both forms, gives the same vectors."""
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import unittest

import server as support

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/setup"))
import convert_efficientnet_lite as lite

SMALL = lite.Variant(0.1, 0.2, 32)
TOLERANCE = 1e-3


class RandomWeights:
    """As the converter's Weights, without a checkpoint."""

    def __init__(self):
        self.random = random.Random(1)

    def __call__(self, name, shape):
        count = 1
        for side in shape:
            count *= side
        # Scales near 1: smaller ones shrink the picture's signal below the resolution of bfloat16.
        if name.endswith("running_var") or (name.endswith("weight") and len(shape) == 1):
            return [self.random.uniform(0.5, 2) for _ in range(count)]
        spread = (2 * shape[0] / count) ** 0.5 if len(shape) > 1 else 0.5
        return [self.random.gauss(0, spread) for _ in range(count)]

    def unused(self):
        return []


class DefaultModelTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-default-"))
        self.addCleanup(shutil.rmtree, self.folder)

    def run_program(self, *arguments):
        done = subprocess.run([support.PROGRAM, *map(os.fspath, arguments), "--models-dir",
                               os.fspath(self.folder / "store")], capture_output=True, text=True,
                              timeout=support.ANSWER_TIMEOUT_S, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        return done.stdout

    def write(self, name, files):
        """A folder with the model and the default model's manifest, but for files and size."""
        manifest = lite.read_manifest(ROOT / "models" / "efficientnet-lite2.json")
        for member in ("weights", "int8_graph", "proof"):
            del manifest[member]
        manifest.update(name=name, source="random", input_size=SMALL.size, resize_side=SMALL.size,
                        graph=next(iter(files)), files=[
                            {"name": file, "size": len(data), "sha256": lite.sha256(data)}
                            for file, data in files.items()])
        lite.write_files(self.folder / name, {
            **files, "manifest.json": json.dumps(manifest).encode()})
        return self.folder / name

    def test_both_forms_give_the_same_vectors(self):
        graph = lite.Builder(lite.Graph("small"), RandomWeights()).network(SMALL)
        onnx = lite.Builder(lite.OnnxGraph("small"), RandomWeights()).network(SMALL)
        photos = sorted((ROOT / "samples").glob("*.jpg"))[:4]
        vectors = {}
        for name, files in (("small-ir", {"model.xml": graph.xml(), "model.bin": bytes(graph.constants)}),
                            ("small-onnx", {"model.onnx": onnx.onnx()})):
            self.assertIn("1000 classes", self.run_program("models", "add", self.write(name, files)))
            lines = self.run_program("embed", "--quiet", "--no-cache", "--precision", "f32", "--model",
                                     name, *photos).splitlines()
            vectors[name] = [json.loads(line)["embedding"] for line in lines]
        self.assertEqual(len(vectors["small-ir"]), len(photos))
        self.assertNotEqual(vectors["small-ir"][0], vectors["small-ir"][1])
        for one, other in zip(*vectors.values(), strict=True):
            scale = max(map(abs, one))
            self.assertGreater(scale, 0)
            for a, b in zip(one, other, strict=True):
                self.assertAlmostEqual(a / scale, b / scale, delta=TOLERANCE)


if __name__ == "__main__":
    unittest.main()

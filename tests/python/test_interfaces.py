# SPDX-License-Identifier: Apache-2.0
"""Every interface finds the same groups in a set that is larger than the budget of the effort `normal`."""
import hashlib
import json
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest

from test_package import PACKAGES, PROGRAM, ROOT, SAMPLES, missing
from tiny_siglip import install_stand_in

N_IMAGES = 650
DEFAULT_MODEL = "efficientnet-lite2"


def shrink_default_model(data):
    """Give it pictures of 32 pixels instead of 260. Its weights stay, so the vocabulary's tables still fit it."""
    source, copy = (data / "weights" / DEFAULT_MODEL).resolve(), data / "weights" / DEFAULT_MODEL
    copy.parent.unlink()
    copy.mkdir(parents=True)
    path = data / f"models/{DEFAULT_MODEL}.json"
    manifest = json.loads(path.read_text()) | {"input_size": 32, "resize_side": 32}
    del manifest["proof"]
    for file in manifest["files"]:
        content = (source / file["name"]).read_bytes().replace(b"?,260,260,3", b"?,32,32,3")
        (copy / file["name"]).write_bytes(content)
        file.update(size=len(content), sha256=hashlib.sha256(content).hexdigest())
    path.unlink()
    path.write_text(json.dumps(manifest))


class Interfaces(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.options = install_stand_in(pathlib.Path(folder.name, "data"))
        shrink_default_model(cls.options["data_dir"])
        tables = cls.options["data_dir"] / "concepts"
        for table in ("specific-names.tsv", "deep-names.tsv"):  # most of the time would go into them
            (tables / table).write_text("# no names\n")
        attributes = tables / "attributes.tsv"  # its facets refer to those names
        attributes.write_bytes(attributes.read_bytes().partition(b"\nfacet\t")[0])
        cls.files = [pathlib.Path(folder.name, f"{n:03}.jpg") for n in range(N_IMAGES)]
        photos, numbers = [Image.open(path).resize((96, 96)) for path in SAMPLES], random.Random(0)
        for file in cls.files:
            left, top = numbers.randrange(32), numbers.randrange(32)
            numbers.choice(photos).crop((left, top, left + 64, top + 64)).save(file)

    def test_the_groups_and_siglips_counts_agree(self):
        found = dict(bench_interfaces.compare(PROGRAM, self.files, **self.options))
        hurried, expected = found.pop("request"), found["command"].labels
        self.assertEqual((hurried.n_seen, hurried.n_skipped), (640, N_IMAGES - 640))
        self.assertIn(len(set(expected)), range(5, N_IMAGES // 5))
        for name, outcome in found.items():
            with self.subTest(name):
                self.assertEqual((outcome.n_seen, outcome.n_skipped), (N_IMAGES, 0))
                self.assertGreaterEqual(outcome.agreement(expected), 0.98)

    def test_no_describer_says_that_it_skips_siglip(self):
        done = subprocess.run([PROGRAM, "cluster", "--describer=none", "--format=json", *self.files[:3],
                               "--models-dir", self.options["models_dir"], "--data-dir", self.options["data_dir"]],
                              capture_output=True, text=True, check=True)
        self.assertEqual(json.loads(done.stdout)["siglip"], {"seen": 0, "skipped": 3})
        self.assertIn("--describer none skips SigLIP", done.stderr)


if __name__ == "__main__":
    if REASON := missing():
        print(f"skipped: {REASON}")
        sys.exit(77)
    sys.path += [*PACKAGES, str(ROOT / "bench")]
    import bench_interfaces
    from PIL import Image
    unittest.main(verbosity=2)

# SPDX-License-Identifier: Apache-2.0
"""The installed program: a folder that works wherever it is moved, and needs nothing beside it."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(os.environ.get("ICA_TEST_PROGRAM", ""))
SANITIZED = bool(os.environ.get("ICA_TEST_SANITIZE"))
ROOT = pathlib.Path(__file__).resolve().parents[2]
TIMEOUT_S = 240


def search_paths(path):
    """The entries of RPATH and RUNPATH; none if the file is no ELF file."""
    with path.open("rb") as file:
        if file.read(4) != b"\x7fELF":
            return []
    dynamic = subprocess.run(["readelf", "-d", path], capture_output=True, text=True, check=True).stdout
    return [entry for found in re.findall(r"\(R(?:UN)?PATH\).*?\[(.*)\]", dynamic) for entry in found.split(":")]


class InstallTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="ica-install-"))
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        first = cls.folder / "first place"
        subprocess.run(["cmake", "--install", PROGRAM.parents[1], "--prefix", first], check=True,
                       stdout=subprocess.DEVNULL, timeout=TIMEOUT_S)
        cls.moved = first.rename(cls.folder / "moved [here]*")

    def run_moved(self, *arguments):
        """Run the moved program with next to no environment."""
        home = self.folder / "home"
        home.mkdir(exist_ok=True)
        done = subprocess.run([self.moved / "bin" / "image-cluster-ai", *arguments], cwd=home,
                              env={"HOME": os.fspath(home)}, capture_output=True, check=False,
                              timeout=TIMEOUT_S)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def test_its_models_are_its_own(self):
        self.assertRegex(self.run_moved("models").decode(), r"efficientnet-lite2 .* yes ")

    def test_it_finds_groups(self):
        document = json.loads(self.run_moved("cluster", ROOT / "samples", "--format", "json"))
        self.assertEqual(document["errors"], [])
        sizes = [c["size"] for c in document["clusters"] if not c["unclustered"]]
        self.assertGreater(len(sizes), 1)
        self.assertGreater(max(sizes), 1)
        self.assertIn("concepts", document["describer"])
        self.assertTrue(all(c["description"] for c in document["clusters"]))

    def test_it_brings_libheif_without_the_gpl_encoder(self):
        self.run_moved("issues", ROOT / "tests/data/images/two-owners.heic")
        loaded = subprocess.run(["ldd", self.moved / "bin/image-cluster-ai"], capture_output=True, text=True, check=True).stdout
        self.assertRegex(loaded, rf"libheif\S* => {re.escape(str(self.moved))}")
        self.assertRegex(loaded, rf"libde265\S* => {re.escape(str(self.moved))}")
        self.assertNotIn("x265", loaded)
        self.assertEqual(list(self.moved.rglob("*x265*")), [])
        self.assertTrue(list(self.moved.rglob("libheif-COPYING")))

    def test_manual_and_completion_are_there(self):
        for name in ("man/man1/image-cluster-ai.1.gz", "bash-completion/completions/image-cluster-ai",
                     "zsh/vendor-completions/_image-cluster-ai",
                     "fish/vendor_completions.d/image-cluster-ai.fish"):
            self.assertGreater((self.moved / "share" / name).stat().st_size, 100, name)

    def test_no_library_is_loaded_from_the_working_directory(self):
        for root in (PROGRAM.parents[1], self.moved):
            files = [path for part in ("bin", "lib*") for path in root.glob(f"{part}/**/*") if path.is_file()]
            entries = [(path, entry) for path in files for entry in search_paths(path)]
            self.assertGreater(len(entries), 2)
            self.assertEqual([one for one in entries if not re.match(r"/|\$ORIGIN(/|$)", one[1])], [])

    def test_its_files_lead_nowhere_else(self):
        for path in self.moved.rglob("*"):
            if path.is_symlink():
                self.assertTrue(path.resolve().is_relative_to(self.moved), path)


def missing():
    """What these tests need and do not have; None when all is there."""
    if SANITIZED:
        return "an instrumented program is not one to install"
    if not os.access(PROGRAM, os.X_OK):
        return "ICA_TEST_PROGRAM names no program"
    if not shutil.which("cmake"):
        return "no cmake"
    if not list((ROOT / "samples").glob("*.jpg")):
        return "samples/ has no images"
    if not (ROOT / "deps" / "models" / "efficientnet-lite2").exists():
        return "no model is installed"
    return None


if __name__ == "__main__":
    REASON = missing()
    if REASON:
        print(f"skipped: {REASON}")
        sys.exit(77)
    unittest.main(verbosity=2)

# SPDX-License-Identifier: Apache-2.0
"""The face models: installing them, and what they find compared with a pipeline in Python."""

import json
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import face_models
from server import HERE, PROGRAM, REAL_PROGRAM, SAMPLES

DATA = Path(HERE, "..", "data", "faces")
PAIR = DATA / "pair.jpg"
FIND_FACES = Path(REAL_PROGRAM).parent / "find_faces"
DETECTOR = "yunet_s_640_640.onnx"


def faces_of(text, key):
    """Rows of score, box and vector, from left to right."""
    rows = [line.split() for line in text.splitlines()]
    return sorted(([float(x) for x in row[1:]] for row in rows if row[0] == key),
                  key=lambda row: row[1])


class Faces(unittest.TestCase):
    def setUp(self):
        face_models.require()
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.store = self.folder / "store"
        self.flags = ("--models-dir", self.store)

    def call(self, *arguments, program=PROGRAM, typed=""):
        return subprocess.run([program, *arguments, *self.flags], input=typed, text=True,
                              capture_output=True, check=False)

    def find(self, *arguments, typed=""):
        return self.call("cluster", *arguments, program=FIND_FACES, typed=typed)

    def state(self):
        listed = json.loads(self.call("models", "--format", "json").stdout)
        self.assertNotIn("faces", [model["name"] for model in listed["models"]])
        return listed["analysers"][0]["state"]["installed"]

    def test_matches_the_reference_face_by_face(self):
        face_models.install(self.store)
        photos = [*sorted(DATA.glob("*.jpg")), Path(SAMPLES, "clock-1.jpg")]
        found = self.find(*photos)
        self.assertEqual((found.returncode, found.stderr), (0, ""))
        reference = (DATA / "reference.txt").read_text()
        for i, photo in enumerate(photos):
            with self.subTest(photo.name):
                for ours, theirs in zip(faces_of(found.stdout, str(i)),
                                        faces_of(reference, photo.name), strict=True):
                    for a, b in zip(ours[:5], theirs[:5], strict=True):
                        self.assertAlmostEqual(a, b, delta=0.015)
                    cosine = sum(a * b for a, b in zip(ours[5:], theirs[5:], strict=True))
                    self.assertAlmostEqual(cosine, 1, delta=0.02)
        sandboxed = self.find(*photos, "--threads", "1", "--sandbox", "on")
        self.assertCountEqual(sandboxed.stdout.splitlines(), found.stdout.splitlines())

    def test_a_face_is_found_at_every_turn_and_size(self):
        face_models.install(self.store)
        photos = []
        for width in 50, 80, 140:
            for n_turns in range(4):
                photos.append(self.folder / f"{width}-{n_turns}.jpg")
                graph = f"[0]scale=1200:900[ground];[1]crop=520:600:178:0,scale={3 * width}:-1[face];[ground][face]overlay=600:100"
                subprocess.check_call(["ffmpeg", "-nostdin", "-v", "error", "-i", Path(SAMPLES, "candle-2.jpg"), "-i", PAIR,
                                       "-lavfi", graph + ",transpose=cclock" * n_turns, "-q:v", "2", photos[-1]])
        found = self.find(*photos).stdout
        expected = faces_of((DATA / "reference.txt").read_text(), PAIR.name)[0]
        for i, photo in enumerate(photos):
            with self.subTest(photo.name):
                [face] = faces_of(found, str(i))
                self.assertGreater(sum(a * b for a, b in zip(face[5:], expected[5:], strict=True)), 0.7)

    def test_pull_verify_and_remove(self):
        with face_models.mirror() as flags:
            self.assertIn("Installed faces", self.call("models", "pull", "faces", *flags).stdout)
        self.assertEqual(self.state(), "yes")
        self.assertEqual(self.call("models", "verify", "faces").returncode, 0)
        self.assertIn("only for faces", self.call("models", "default", "faces").stderr)
        self.assertIn("only for faces", self.call("cluster", PAIR, "--model", "faces").stderr)
        self.assertEqual(self.call("models", "remove", "faces").returncode, 0)
        self.assertNotEqual(self.state(), "yes")

    def test_other_bytes_are_refused(self):
        face_models.install(self.store)
        detector = self.store / "faces" / DETECTOR
        detector.write_bytes(detector.read_bytes()[::-1])
        self.assertNotEqual(self.call("models", "verify", "faces").returncode, 0)
        self.assertIn("damaged", self.find(PAIR).stderr)
        wrong = (self.store / "faces").rename(self.folder / "wrong")
        (wrong / "manifest.json").unlink()
        self.assertIn("SHA-256", self.call("models", "add", wrong).stderr)
        with face_models.mirror(wrong) as flags:
            self.assertRegex(self.find(PAIR, *flags, typed="download\n").stderr,
                             "could not be installed.*SHA-256")
        self.assertNotEqual(self.state(), "yes")

    def test_downloads_only_when_asked(self):
        with face_models.mirror() as flags:
            self.assertIn("models pull faces", self.find(PAIR, *flags).stderr)
            found = self.find(PAIR, *flags, typed="download\n")
        self.assertEqual(len(faces_of(found.stdout, "0")), 2, found.stderr)

    def test_notices_models_that_another_process_installs(self):
        pipe = subprocess.PIPE
        with subprocess.Popen([FIND_FACES, "cluster", PAIR, *self.flags], text=True,
                              stdin=pipe, stdout=pipe, stderr=pipe) as process:
            self.assertIn("not installed", process.stderr.readline())
            face_models.install(self.store)
            self.assertEqual(len(faces_of(process.communicate("\n")[0], "0")), 2)


if __name__ == "__main__":
    unittest.main()

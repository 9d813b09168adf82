# SPDX-License-Identifier: Apache-2.0
"""--copy-to and --link-to, including interrupted runs."""

import contextlib
import hashlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import time
import unittest

import server as support

SAMPLES = sorted(pathlib.Path(support.SAMPLES).glob("*.jpg"))
INVALID, FAILED = 2, 5
MARK = ".image-cluster-ai.unfinished"

# Runs the program in a mount namespace of its own, where `out` is a file system of 1 MB, then again with more room.
# Prints after each run its exit status, then each file's hash and name.
SMALL_DISK = r"""
mount -t tmpfs -o size=1m none out || exit 77
for size in 1m 64m; do
  mount -o remount,size=$size out
  "$@" >answer-$size 2>messages-$size
  echo "status $?"
  find out -type f -exec sha256sum {} +
done
"""


def digest(path):
    return hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest()


class Copies(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def put(self, path, source=SAMPLES[0]):
        path = self.folder / path
        path.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, path)

    def command(self, *arguments):
        return [support.PROGRAM, *arguments, *support.SMALL_MODEL[:4]]

    def run_program(self, *arguments, status=0):
        done = subprocess.run(self.command(*arguments), cwd=self.folder, capture_output=True,
                              timeout=support.ANSWER_TIMEOUT_S, check=False,
                              env={**os.environ, "XDG_DATA_HOME": str(self.folder / "data")})
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout.decode(), done.stderr.decode()

    def copied(self, folder="out"):
        """Names of all files there, without their groups."""
        return sorted(path.name for path in (self.folder / folder).rglob("*") if not path.is_dir())

    def test_names_that_every_system_takes_are_told(self):
        for name in ("12:30.jpg", "what?.jpg", "IMG_1.JPG", "img_1.jpg", "nul.jpg", "plain.jpg"):
            self.put(f"photos/{name}")
        os.rename(os.fsencode(self.folder) + b"/photos/plain.jpg", os.fsencode(self.folder) + b"/photos/caf\xe9.jpg")
        for flag in ("--copy-to", "--link-to"):
            _, messages = self.run_program("cluster", "photos", "--clusters", "1", "--strategy", "kmeans", flag, flag[2:])
            self.assertEqual(self.copied(flag[2:]),
                             ["12_30.jpg", "IMG_1.JPG", "_nul.jpg", "café.jpg", "img_1 (2).jpg", "what_.jpg"])
            self.assertIn("5 files were renamed", messages)
            self.assertRegex(messages, r"photos/12:30.jpg -> 00 [^/]*/12_30.jpg\n")

    def test_companions_come_along(self):
        self.put("photos/IMG_1.JPG")
        self.put("photos/IMG_2.JPG", SAMPLES[-1])
        for name in ("IMG_1.xmp", "IMG_1.JPG.xmp", "IMG_1.MOV", "IMG_1.AAE", "IMG_2.CR2", "notes.txt"):
            (self.folder / "photos" / name).write_text(name)
        self.run_program("cluster", "photos", "--copy-to", "out")
        self.assertEqual(self.copied(), ["IMG_1.AAE", "IMG_1.JPG", "IMG_1.JPG.xmp", "IMG_1.MOV", "IMG_1.xmp", "IMG_2.CR2",
                                         "IMG_2.JPG"])
        for path in (self.folder / "out").rglob("IMG_*"):
            self.assertEqual(digest(path), digest(self.folder / "photos" / path.name))
        self.run_program("search", "--image", SAMPLES[0], "photos", "--limit", "1", "--link-to", "found")
        self.assertEqual(self.copied("found"), ["IMG_1.AAE", "IMG_1.JPG", "IMG_1.JPG.xmp", "IMG_1.MOV", "IMG_1.xmp"])

    def test_a_target_with_what_systems_put_there_is_empty(self):
        self.put("photos/a.jpg")
        (self.folder / "stick" / "System Volume Information").mkdir(parents=True)
        self.run_program("cluster", "photos", "--copy-to", "stick")
        self.assertEqual(self.copied("stick"), ["a.jpg"])
        self.put("other/notes")
        _, messages = self.run_program("cluster", "photos", "--copy-to", "other", status=INVALID)
        self.assertIn("not empty", messages)

    def test_a_finished_run_again(self):
        """A repeated run adds only new files. A search refuses a folder with other content."""
        for i in range(2):
            self.put(f"photos/{i}.jpg", SAMPLES[i])
        commands = {
            "out": ("cluster", "photos", "--clusters", "1", "--strategy", "kmeans", "--copy-to", "out"),
            "links": ("cluster", "photos", "--clusters", "1", "--strategy", "kmeans", "--link-to", "links"),
            "found": ("search", "--image", SAMPLES[0], "photos", "--copy-to", "found"),
        }
        for command in commands.values():
            self.run_program(*command)
        for target, command in commands.items():
            with self.subTest(target=target):
                _, messages = self.run_program(*command)
                self.assertIn(f"2 of 2 files were already in {target}", messages)
                self.assertEqual(self.copied(target), ["0.jpg", "1.jpg"])
        self.put("photos/2.jpg", SAMPLES[2])
        for target, command in commands.items():
            with self.subTest(target=target):
                _, messages = self.run_program(*command)
                self.assertIn(f"2 of 3 files were already in {target}", messages)
                self.assertEqual(self.copied(target), ["0.jpg", "1.jpg", "2.jpg"])
        (self.folder / "found" / "01 mine").mkdir()
        _, messages = self.run_program(*commands["found"], status=INVALID)
        self.assertIn("contains files that this command would not create", messages)
        self.assertEqual(self.copied("found"), ["0.jpg", "1.jpg", "2.jpg"])

    def test_a_full_disk(self):
        """Each file is there whole or not at all, the others come with the next run, and none twice."""
        (self.folder / "out").mkdir()
        for path in SAMPLES:
            self.put(f"photos/{path.name}", path)
            self.put(f"photos/more/{path.name}", path)
        command = self.command("cluster", "-r", "photos", "--copy-to", "out", "-f", "json")
        done = subprocess.run(["unshare", "--mount", "--map-root-user", "sh", "-c", SMALL_DISK, "sh", *command],
                              cwd=self.folder, capture_output=True, text=True, check=False,
                              timeout=support.ANSWER_TIMEOUT_S)
        if done.returncode:
            self.skipTest(f"no file system can be mounted here: {done.stderr.strip()}")
        _, full, roomy = done.stdout.split("status ")
        wanted = sorted(2 * [digest(path) for path in SAMPLES])
        hashes = [line.split()[0] for line in full.splitlines()[1:] if MARK not in line]
        self.assertEqual(int(full.splitlines()[0]), FAILED)
        self.assertTrue(10 < len(hashes) < len(wanted))
        self.assertLessEqual(set(hashes), set(wanted))  # nothing is cut
        messages = (self.folder / "messages-1m").read_text()
        self.assertIn(f"{len(wanted) - len(hashes)} of {len(wanted)} files are missing in out", messages)
        self.assertIn("No space left on device", messages)
        self.assertEqual(len(json.loads((self.folder / "answer-1m").read_text())["images"]), len(wanted))
        self.assertEqual(int(roomy.splitlines()[0]), 0)
        self.assertEqual(sorted(line.split()[0] for line in roomy.splitlines()[1:] if "/.image-cluster-ai.sorted" not in line), wanted)
        self.assertIn(f"{len(hashes)} of {len(wanted)} files were already in out",
                      (self.folder / "messages-64m").read_text())

    def test_the_target_may_lie_among_the_photos(self):
        for path in SAMPLES[:3]:
            self.put(f"photos/{path.name}", path)
        self.put(f"photos/sorted/00 other/{SAMPLES[0].name}")
        (self.folder / "photos/sorted" / MARK).touch()  # left by an interrupted run
        answer, _ = self.run_program("cluster", "-r", "photos", "--copy-to", "photos/sorted", "-f", "json")
        self.assertEqual(len(json.loads(answer)["images"]), 3)
        self.assertFalse((self.folder / "photos/sorted" / MARK).exists())

    def test_an_export_does_not_resume_beside_an_outdated_copy(self):
        for name, change in ("edited", lambda path: path.write_bytes(SAMPLES[4].read_bytes())), ("deleted", os.unlink):
            for i, path in enumerate(SAMPLES[:3]):
                self.put(f"{name}/{i}.jpg", path)
            out = self.folder / f"{name} copies"
            export = ("collections", "show", name, "--collections", "store", "--copy-to", str(out))
            self.run_program("collections", "add", name, "--collections", "store")
            for _ in range(2):
                self.run_program(*export)
                (out / MARK).touch()
            change(self.folder / name / "0.jpg")
            before = sorted(out.rglob("*"))
            self.assertIn("copies of photos that have changed", self.run_program(*export, status=INVALID)[1])
            self.assertEqual(sorted(out.rglob("*")), before)

    def kill_while_copying(self, command):
        """False if the program was faster."""
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as child:
            while child.poll() is None:
                with contextlib.suppress(FileNotFoundError):  # a photo's part is renamed at any moment
                    if any(part.stat().st_size > 1 << 20 for part in (self.folder / "out").rglob("*.part")):  # the film
                        child.send_signal(signal.SIGKILL)
                        break
                time.sleep(0.001)
        return child.returncode == -signal.SIGKILL

    def test_a_killed_run_is_gone_on_with(self):
        for i, path in enumerate(SAMPLES[:3]):
            self.put(f"photos/{i}.jpg", path)
        grouping = ("cluster", "photos", "--clusters", "1", "--strategy", "kmeans")
        answer = json.loads(self.run_program(*grouping, "-f", "json")[0])
        first, second, third = (pathlib.Path(name).stem for name in answer["clusters"][0]["image_ids"])
        film = self.folder / f"photos/{second}.MOV"
        command = self.command(*grouping, "--copy-to", "out")
        for megabytes in (200, 2000):  # large enough to interrupt the copy
            shutil.rmtree(self.folder / "out", ignore_errors=True)
            with film.open("wb") as file:
                file.truncate(megabytes << 20)
            if self.kill_while_copying(command):
                break
        else:
            self.skipTest("this disk is too fast")
        found = [name for name in self.copied() if not name.startswith(".")]
        self.assertEqual(found, sorted([f"{first}.jpg", f"{second}.jpg"]))
        film.write_bytes(b"a short film")
        others = next((self.folder / "out").glob("00*")) / f"{third}.jpg"
        others.write_text("another's")
        _, messages = self.run_program(*grouping, "--copy-to", "out")
        self.assertIn("2 of 4 files were already in out", messages)
        self.assertIn("copies of photos that have changed", messages)
        self.assertEqual(self.copied(), sorted([f"{first}.jpg", f"{second}.jpg", f"{second}.MOV", f"{third}.jpg",
                                                f"{third} (2).jpg"]))
        self.assertEqual(others.read_text(), "another's")
        for name in (f"{first}.jpg", f"{second}.jpg", f"{second}.MOV"):
            self.assertEqual(digest(others.with_name(name)), digest(self.folder / "photos" / name))


if __name__ == "__main__":
    support.main()

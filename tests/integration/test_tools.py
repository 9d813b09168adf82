# SPDX-License-Identifier: Apache-2.0
"""FFmpeg and Tesseract as people have them: old, new, linked, outside /usr, or broken."""
import contextlib
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess

import server as support
from collection_server import CollectionTest
from test_videos import ONE_KEY_FRAME, film

ROOT = pathlib.Path(__file__).resolve().parents[2]
RUN_TOOL = pathlib.Path(support.PROGRAM).parents[1] / "libexec/image-cluster-ai/run-tool"
TOOLS = ("ffmpeg", "ffprobe", "tesseract")


class Tools(CollectionTest):
    def setUp(self):
        super().setUp()
        self.bin = self.folder / "bin"
        self.bin.mkdir()
        self.variables = {"PATH": f"{self.bin}:{os.environ['PATH']}"}

    def replace(self, tool, script):
        (self.bin / tool).write_text(f"#!/bin/sh\n{script}\n")
        (self.bin / tool).chmod(0o755)

    def run_program(self, *arguments):
        return subprocess.run([support.PROGRAM, *arguments], capture_output=True, text=True, check=False,
                              env={**os.environ, **self.variables})

    def assert_doctor(self, state, videos, text):
        done = self.run_program("doctor", "--json", "--port", "0", "--web-port", "0", *support.SMALL_MODEL[:4])
        checks = {check["part"]: f"{check['state']} {check['text']}" for check in json.loads(done.stdout)["checks"]}
        self.assertRegex(checks["videos"], f"^{state} .*{videos}")
        self.assertRegex(checks["text"], f"^{state} .*{text}")
        self.assertEqual(done.returncode, state != "ok", checks)

    def sql(self, statement, *values):
        with contextlib.closing(sqlite3.connect(self.store / "collections.db")) as database, database:
            return database.execute(statement, values).fetchall()

    def check_installation(self, name):
        """Through links, as package managers make them."""
        if not (ROOT / "deps" / name).exists():
            self.skipTest("conda-forge's FFmpeg and Tesseract are not set up")
        for tool in TOOLS:
            (self.bin / tool).symlink_to(ROOT / "deps" / name / "bin" / tool)
        self.assert_doctor("ok", "can decode", "can read")
        scenes = ["mug-1", "clock-1"]
        for clip in "a.mov", "b.avi", "c.mkv", "d.mts", "e.wmv", "f.mpg":
            film(self.photos / clip, scenes, "-r", 25, seconds=1)
        film(self.photos / "one key frame.mp4", scenes, *ONE_KEY_FRAME, size="1280:720")
        film(self.photos / "hdr.mp4", scenes, "-color_trc", "smpte2084", "-color_primaries", "bt2020", "-colorspace", "bt2020nc")
        result = json.loads(self.run_program("cluster", self.photos, "--videos", "-f", "json", *support.SMALL_MODEL).stdout)
        self.assertEqual((result["errors"], len(result["images"])), ([], 8))

    def test_the_oldest_versions(self):
        self.check_installation("oldest-tools")

    def test_the_newest_versions(self):
        self.check_installation("newest-tools")

    def test_doctor_tries_them(self):
        self.assert_doctor("ok", "can decode", "can read")
        for script, reason in ("echo no licence >&2; exit 1", "no licence"), ("exit 0", "no result"):
            for tool in TOOLS:
                self.replace(tool, script)
            self.assert_doctor("problem", reason, reason)
        self.variables["PATH"] = "/nowhere"
        self.assert_doctor("ok", "Optional", "Optional")

    def test_languages_in_a_folder_of_the_users(self):
        languages = self.folder / "languages [best]"
        languages.mkdir()
        self.variables["TESSDATA_PREFIX"] = str(languages)
        self.assertIn("finds no language", self.run_command("add", self.photos, "--read-text", "all", variables=self.variables).stderr)
        english = next(pathlib.Path("/usr/share").glob("tess*/**/eng.traineddata"))
        (languages / english.name).symlink_to(shutil.copy(english, self.folder))
        self.assert_doctor("ok", "can decode", "can read")

    def test_a_tool_reads_its_libraries_and_nothing_beside_them(self):
        elsewhere = self.folder / "other package"
        elsewhere.mkdir()
        secrets = [folder / "secret" for folder in (elsewhere, self.bin, self.folder)]
        for secret in secrets:
            secret.touch()
        library = "#include <fcntl.h>\nint count(char **p) { return *p ? (open(*p, O_RDONLY) >= 0) + count(p + 1) : 0; }"
        program = "int count(char **); int main(int n, char **paths) { return count(paths + 1); }"
        for source, flags in ((library, ["-shared", "-fPIC", "-o", elsewhere / "libcount.so"]),
                              (program, ["-o", self.bin / "tool", f"-L{elsewhere}", "-lcount", f"-Wl,-rpath,{elsewhere}"])):
            subprocess.run(["gcc", "-x", "c", "-", *flags], input=source, text=True, check=True)
        for paths, n_readable in ([elsewhere / "libcount.so"], 1), (secrets, 0):
            self.assertEqual(subprocess.call([RUN_TOOL, "9", self.bin / "tool", *paths], stdin=subprocess.DEVNULL), n_readable)

    def test_a_failure_of_ffmpeg_is_reported_and_tried_again(self):
        film(self.photos / "clip.mp4", ["mug-1"])
        self.replace("ffmpeg", "echo 'libavcodec.so is missing' >&2; exit 127")
        self.assertIn("clip.mp4: ffmpeg failed (exit status 127): libavcodec.so is missing",
                      self.run_command("add", self.photos, variables=self.variables).stderr)
        self.replace("ffmpeg", r"printf '[h264 @ 0x%d] no \033decoder\n%99999s' $$ '' >&2; exit 1")
        revisions = []
        for _ in range(2):
            said = self.run_command("update", "photos", variables=self.variables).stderr
            self.assertIn("clip.mp4: ffmpeg failed (exit status 1): no ?decoder", said)
            self.assertNotIn("damaged", said)
            revisions.append(self.sql("SELECT revision FROM collections"))
        self.assertEqual(*revisions)  # The same failure is no change, so it does not conflict with edits.
        self.sql("UPDATE images SET problem = ?", "The video is damaged: no frame can be decoded.")  # as 0.4.0 stored it
        self.assertIn("1 image in", self.command("update", "photos"))

    def test_a_failure_of_tesseract_is_reported_and_tried_again(self):
        shutil.copy(ROOT / "tests/data/text/note.png", self.photos)
        self.replace("tesseract", r"[ $1 = --list-langs ] && printf 'List:\neng\n' && exit; echo bad model >&2; exit 1")
        self.assertIn("note.png: tesseract failed (exit status 1): bad model",
                      self.run_command("add", self.photos, "--read-text", "all", variables=self.variables).stderr)
        self.command("update", "photos")
        self.assertIn(b"umbrota", b"".join(path.read_bytes() for path in self.store.glob("collections.db*")))


if __name__ == "__main__":
    support.main()

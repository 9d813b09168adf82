# SPDX-License-Identifier: Apache-2.0
"""Realistic folders: files other than photos, and exclusions."""

import base64
import csv
import io
import json
import os
import pathlib
import pty
import shutil
import subprocess
import tempfile
import unittest

import server as support

SAMPLE = pathlib.Path(support.SAMPLES) / "mug-1.jpg"
INVALID = 2

# Latin-1, tab, line end, quotes, a terminal's command in two spellings, a formula, and two that look alike
ODD_NAMES = [b"caf\xe9.jpg", b"a\tb.jpg", b"a\r\nb.jpg", b"it's \"a\".jpg", b"\x1b[31mred.jpg", b"\xc2\x9b31m.jpg", b"=1+1.jpg",
             b"\xff.jpg", "\ufffd.jpg".encode()]


def exact_path(entry, name):
    """The path as a program gets it: the readable member, or the exact one where that is there."""
    return base64.b64decode(entry["path_bytes"]) if entry.get("path_bytes") else entry[name].encode()


class Folders(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def photos(self, *paths):
        for path in paths:
            (self.folder / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(SAMPLE, self.folder / path)

    def run_program(self, *arguments, status=0, **variables):
        kept = {k: v for k, v in os.environ.items() if not k.startswith("ICA_")}
        done = subprocess.run(
            [support.PROGRAM, *arguments, *support.SMALL_MODEL[:4]], cwd=self.folder,
            env={**kept, "XDG_DATA_HOME": str(self.folder / "data"), **variables}, capture_output=True,
            timeout=support.ANSWER_TIMEOUT_S, check=False)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout.decode(), done.stderr.decode()

    def paths(self, *arguments, **variables):
        """The paths that a command reads."""
        lines, _ = self.run_program("embed", *arguments, **variables)
        return [json.loads(line)["path"] for line in lines.splitlines()]

    def test_what_devices_and_systems_make_is_left_out_and_told(self):
        self.photos("photos/a.jpg", "photos/@eaDir/a.jpg/SYNOPHOTO_THUMB_XL.jpg", "photos/b/.@__thumb/s800a.jpg",
                    "photos/#recycle/old.jpg", "photos/.Trash-1000/files/old.jpg", "photos/private/x.jpg",
                    "photos/private/deeper/x.jpg")
        (self.folder / "photos/private/.nomedia").touch()
        answer, messages = self.run_program("cluster", "-r", "photos", "-f", "json")
        self.assertEqual([image["id"] for image in json.loads(answer)["images"]], ["photos/a.jpg"])
        self.assertEqual(messages.count("\n"), 1)
        self.assertIn("5 folders ignored (the first is photos/#recycle)", messages)
        self.assertEqual(self.run_program("cluster", "-r", "photos", "--quiet")[1], "")
        self.assertEqual(self.paths("photos/private", "photos/@eaDir", "-r"), [
            "photos/private/deeper/x.jpg", "photos/private/x.jpg", "photos/@eaDir/a.jpg/SYNOPHOTO_THUMB_XL.jpg"])

    def test_exclude(self):
        self.photos("photos/a.jpg", "photos/a.gif", "photos/2019/raw/a.jpg", "photos/2019/a.jpg", "photos/raw/a.jpg")
        self.assertEqual(self.paths("-r", "photos", "--exclude", "*.gif", "--exclude=2019/raw"),
                         ["photos/2019/a.jpg", "photos/a.jpg", "photos/raw/a.jpg"])
        self.assertEqual(self.paths("-r", "photos", ICA_EXCLUDE="raw"),
                         ["photos/2019/a.jpg", "photos/a.gif", "photos/a.jpg"])
        (self.folder / "settings").write_text("exclude = raw\nexclude = 2019\n")
        self.assertEqual(self.paths("-r", "photos", "--config", "settings"), ["photos/a.gif", "photos/a.jpg"])
        self.assertEqual(self.paths("photos/a.jpg", "photos/a.gif", "--exclude", "*.gif"), ["photos/a.jpg"])
        _, messages = self.run_program("cluster", "-r", "photos", "--exclude", "*", status=INVALID)
        self.assertIn("--exclude", messages)

    def search(self, *arguments):
        found, messages = self.run_program("search", "-r", "--image", SAMPLE, "photos", "-f", "paths", *arguments)
        return sorted(found.split()), messages

    def test_searches_leave_out_the_same_and_forget_nothing(self):
        self.photos("photos/a.jpg", "photos/raw/a.jpg", "photos/@eaDir/a.jpg")
        found, messages = self.search()
        self.assertEqual(found, ["photos/a.jpg", "photos/raw/a.jpg"])
        self.assertIn("1 folder ignored (photos/@eaDir)", messages.replace(str(self.folder) + "/", ""))
        self.assertEqual(self.search("--exclude", "raw"), (["photos/a.jpg"], ""))
        self.assertEqual(self.search("--exclude", "photos/raw/", "--no-update"), (["photos/a.jpg"], ""))
        self.assertEqual(self.search("--no-update"), (["photos/a.jpg", "photos/raw/a.jpg"], ""))

    # Names that are no plain text

    def odd_photos(self):
        (self.folder / "photos").mkdir()
        for name in ODD_NAMES:
            shutil.copy(SAMPLE, os.path.join(os.fsencode(self.folder), b"photos", name))
        return sorted(ODD_NAMES)

    def documents(self, *arguments):
        """The paths in each machine-readable format."""
        yield [exact_path(image, "id") for image in json.loads(self.run_program(*arguments, "-f", "json")[0])["images"]]
        lines = self.run_program(*arguments, "-f", "ndjson")[0].splitlines()
        yield [exact_path(json.loads(line), "id") for line in lines]
        rows = csv.DictReader(io.StringIO(self.run_program(*arguments, "-f", "csv")[0], newline=""))
        yield [exact_path(row, "path") for row in rows]

    def test_names_are_exact_in_what_programs_read(self):
        names = self.odd_photos()
        paths = [b"photos/" + name for name in names]
        for found in self.documents("cluster", "photos"):
            self.assertEqual(found, paths)
        os.chdir(self.folder / "photos")
        self.addCleanup(os.chdir, "/")
        for found in self.documents("cluster", *map(os.path.abspath, names)):
            self.assertEqual(found, list(map(os.path.abspath, names)))
        lines = [json.loads(line) for line in self.run_program("embed", "photos")[0].splitlines()]
        self.assertEqual([exact_path(line, "path") for line in lines], paths)
        self.assertEqual([line["path"] for line in lines if "path_bytes" not in line],
                         [path.decode() for path in paths if b"\xe9" not in path and b"\xff" not in path])
        found = json.loads(self.run_program("search", "--image", SAMPLE, "photos", "-f", "json")[0])["results"]
        self.assertEqual(sorted(exact_path(result, "image_id") for result in found), paths)

    def test_files_that_cannot_be_read_have_exact_names(self):
        self.photos("photos/a.jpg")
        bad = os.path.join(os.fsencode(self.folder), b"photos/caf\xe9.jpg")
        pathlib.Path(os.fsdecode(bad)).write_bytes(b"")
        errors = json.loads(self.run_program("cluster", "photos", "-f", "json")[0])["errors"]
        self.assertEqual([exact_path(error, "file") for error in errors], [b"photos/caf\xe9.jpg"])

    def test_a_spreadsheet_gets_no_formula_and_programs_the_path(self):
        shutil.copy(SAMPLE, self.folder / "=1+1.jpg")
        row = next(csv.DictReader(io.StringIO(self.run_program("cluster", "=1+1.jpg", "-f", "csv")[0])))
        self.assertEqual((row["path"], exact_path(row, "path")), ("'=1+1.jpg", b"=1+1.jpg"))

    def test_terminals_get_no_commands(self):
        self.odd_photos()
        for arguments in (("cluster", "photos"), ("cluster", "photos", "-f", "json"), ("cluster", "photos", "-f", "csv"),
                          ("embed", "photos"), ("search", "--image", SAMPLE, "photos", "-f", "paths")):
            terminal, side = pty.openpty()
            with subprocess.Popen([support.PROGRAM, *arguments, "--quiet", *support.SMALL_MODEL[:4]],
                                  cwd=self.folder, stdout=side, env={**os.environ, "TERM": "dumb"}) as child:
                os.close(side)
                shown = b""
                while True:
                    try:
                        shown += os.read(terminal, 4096)
                    except OSError:  # the other side is closed
                        break
            os.close(terminal)
            self.assertEqual(child.returncode, 0)
            self.assertIn(b"31m", shown)
            for command in (b"\x1b", b"\x9b"):
                self.assertNotIn(command, shown.replace("\u265b".encode(), b""), arguments)


if __name__ == "__main__":
    support.main()

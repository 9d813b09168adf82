# SPDX-License-Identifier: Apache-2.0
"""No path that a user names makes the program replace an image, a video, a store or an input."""
import os
import pathlib
import re
import subprocess
import unittest

import server as support
from collection_server import CollectionTest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PHOTO = (ROOT / "samples/mug-1.jpg").read_bytes()
PAGE = "<!doctype html>"
GALLERIES = ("cluster photos", "search --image photos/a.jpg photos", "collections show photos", "collections albums photos show Trip")
# Where an option takes effect, if not in the first of the COMMANDS that accepts it.
COMMANDS = ("keys create me", *GALLERIES[:3], "models add photos", "serve --listen 127.0.0.1 --port 0 --web-port 0 --tls-certificate none")
USED_BY = {"gallery": GALLERIES, "copy-to": GALLERIES, "link-to": GALLERIES, "own-concepts": ["concepts add mugs photos"],
           "collections": ["collections add photos"], "cache-dir": ["cluster photos"], "move-rest": ["collections duplicates photos"],
           "move-to": ["collections clean-up photos --accept all"], "move-back": ["collections clean-up photos"],
           "save-classifier": ["cluster photos --like ."], "blobs": ["collections show photos"]}


class Outputs(CollectionTest):
    def setUp(self):
        super().setUp()
        self.write([("a.jpg", PHOTO), ("b.jpg", PHOTO), ("c.jpg", (ROOT / "samples/mug-2.jpg").read_bytes())])
        self.program("collections add photos", check=True)
        self.program("collections albums photos add Trip a.jpg", check=True)

    def program(self, line, check=False, stdout=subprocess.PIPE):
        flags = support.SMALL_MODEL
        variables = {f"ICA_{flag[2:].upper().replace('-', '_')}": value for flag, value in zip(flags[::2], flags[1::2], strict=True)}
        return subprocess.run([support.PROGRAM, *line.split()], cwd=self.folder, stdout=stdout, stderr=subprocess.PIPE, errors="replace",
                              env={**os.environ, **variables, "XDG_DATA_HOME": str(self.folder)}, check=check, timeout=300)

    def path_options(self, command):
        """The help is generated from the option table."""
        return set(re.findall(r"^ {2,6}(?:-\w, )?--([a-z-]+) (?:FILE|DIR|PLACE|PATH)", self.program(f"{command} --help-all").stdout, re.MULTILINE))

    def assert_refused(self, command, name):
        with self.subTest(command=command, name=name):
            path = self.folder / os.path.normpath(name)
            before = path.read_bytes()
            done = self.program(f"{command} --gallery {name} --copy-to copies")
            self.assertEqual((done.returncode, done.stdout, path.read_bytes() == before), (2, "", True))
            self.assertRegex(done.stderr, f"--gallery {name}: .* not replaced")
            self.assertFalse((self.folder / "copies").exists())

    def test_no_option_or_argument_changes_a_photo(self):
        lines = {}
        for command in reversed(COMMANDS):
            lines.update({name: [f"{user} --{name}" for user in USED_BY.get(name, [command])] for name in self.path_options(command.split()[0])})
        manual = self.program("manual").stdout.replace("\\-", "-")
        self.assertEqual(set(lines), set(re.findall(r"--([a-z-]+)\\fR \\fI(?:FILE|DIR|PLACE|PATH)", manual)), "add the option's command to COMMANDS")
        self.assertLess(set(USED_BY), set(lines))
        lines["arguments"] = ["collections backup --force", "collections sidecars photos", "collections migrate image-cluster-ai/collections"]
        content = PHOTO[:16384].ljust(16384) + b"\r" * 16384  # its size and second page are also those of a damaged index
        for line in (line for group in lines.values() for line in group):
            with self.subTest(line):
                (self.folder / "mine.jpg").write_bytes(content)
                self.assertNotRegex(self.program(f"{line} mine.jpg").stderr, "Unknown|Sanitizer")
                self.assertTrue((self.folder / "mine.jpg").read_bytes() == content)

    def test_folders_and_sidecars_follow_the_same_rule(self):
        library = self.folder / "Mine.photoslibrary"
        library.mkdir()
        for line in ("collections backup", "collections sidecars photos", "cluster photos --copy-to",
                     "collections migrate image-cluster-ai/collections"):
            with self.subTest(line):
                self.assertIn("read-only", self.program(f"{line} {library.name}/new").stderr)
                self.assertEqual(list(library.iterdir()), [])
        (self.folder / "xmp").mkdir()
        (self.folder / "xmp/a.jpg.xmp").write_bytes(PHOTO)
        self.assertIn("no sidecar for a.jpg", self.program("collections sidecars photos xmp").stderr)
        self.assertTrue((self.folder / "xmp/a.jpg.xmp").read_bytes() == PHOTO)

    def test_media_are_known_by_content_or_by_name(self):
        examples = {path.suffix: path for path in sorted((ROOT / "tests/data/images").glob("*.*"))}
        files = {f"{suffix[1:]}.html": path.read_bytes() for suffix, path in examples.items()}
        files |= {"clip": (ROOT / "data/doctor/clip.mp4").read_bytes(), "damaged": PHOTO[100:], "empty.JPG": b"", "text.mov": b"lost",
                  "drawing": b'\xef\xbb\xbf<?xml version="1.0"?>\n<!-- mine -->\n<svg/>', "grey": b"P2\n1 1\n9\n5\n",
                  "a.xmp": b"<x:xmpmeta><rdf:RDF/></x:xmpmeta>"}
        for name, content in files.items():
            (self.folder / name).write_bytes(content)
            self.assert_refused("cluster photos", name)
        (self.folder / "soft.html").symlink_to("empty.JPG")
        (self.folder / "hard.html").hardlink_to(self.photos / "a.jpg")
        for command in GALLERIES:
            for name in ("photos/a.jpg", "soft.html", "hard.html"):
                self.assert_refused(command, name)
        self.assert_refused("cluster photos", "new/../photos/a.jpg")

    def test_stores_and_inputs_stay(self):
        for line in ("keys create me", "concepts add mugs photos", "index update photos"):
            self.program(line, check=True)
        for name in ("keys.json", "own-concepts.json", "index.db", "collections/collections.db"):
            self.assert_refused("cluster photos", f"image-cluster-ai/{name}")
        (self.folder / "list.txt").write_text("# nothing yet\n")
        (self.folder / "list.html").hardlink_to(self.folder / "list.txt")
        for name in self.path_options("cluster") - {"gallery", "copy-to"} | {"into"}:
            self.assert_refused(f"cluster photos --{name} list.txt", "list.html")
        self.assert_refused("cluster photos list.txt", "list.html")

    def test_earlier_reports_are_replaced_and_streams_are_written(self):
        page = self.folder / "page"
        page.write_text("image,cluster\n")
        for command in (*GALLERIES, "cluster photos page"):
            before = page.stat().st_ino
            self.program(f"{command} --gallery page", check=True)
            self.assertNotEqual(page.stat().st_ino, before)
        self.assertIn(PAGE, self.program("cluster photos --gallery /dev/fd/2", check=True).stderr.lower())
        with page.open("w") as file:
            self.program("cluster photos --gallery /dev/fd/1", check=True, stdout=file)
        self.assertIn(PAGE, page.read_text().lower())


if __name__ == "__main__":
    unittest.main()

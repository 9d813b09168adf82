# SPDX-License-Identifier: Apache-2.0
"""`--vocabulary` with the published SigLIP."""
import contextlib
import json
import pathlib
import sqlite3
import subprocess
import tempfile
import unittest

import hub
import server as support
from collection_server import Keeper

# The program's own vocabulary has none of these spellings.
MUG, LIGHT, UNRELATED = "Mug for Coffee & Tea", "Road Traffic Signal", "Grevy's Zebra Foal"
PHOTOS = [(name, content) for name, content in support.samples() if name.startswith(("mug", "traffic", "clock"))]


class Vocabulary(unittest.TestCase):
    def setUp(self):
        models = hub.pull("siglip-base-patch16-224")
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = pathlib.Path(scratch.name)
        self.flags = ["--models-dir", models]
        self.photos = self.folder / "photos"
        self.photos.mkdir()
        for name, content in PHOTOS:
            (self.photos / name).write_bytes(content)
        self.file = self.folder / "names.csv"
        self.file.write_text(f"id;name\r\n1;{MUG}\r\n2;{LIGHT}\r\n3;{UNRELATED}\r\n4;{MUG.lower()}\r\n", "utf-16")

    def ask(self, *arguments):
        return json.loads(subprocess.check_output([support.PROGRAM, *arguments, *self.flags, "-q", "-f", "json"]))

    def assert_uses(self, groups, *wanted):
        texts = [group.get("description") or group["name"] for group in groups]
        with self.subTest(texts=texts):
            self.assertEqual([name for name in (MUG, LIGHT, UNRELATED) for text in texts if name in text], list(wanted))

    def test_command_line(self):
        self.flags += ["--cache-dir", self.folder / "cache", "--no-cache"]  # only names are cached
        cached = []
        for effort in ("quick", "normal"):
            self.assert_uses(self.ask("cluster", self.photos, "--vocabulary", self.file, "--effort", effort)["clusters"], MUG, LIGHT)
            with contextlib.closing(sqlite3.connect(self.folder / "cache/images.db")) as database:
                cached.append(database.execute("SELECT id FROM entries").fetchall())
        self.assertEqual(len(cached[0]), 3)
        self.assertEqual(*cached)

    def test_a_collection_keeps_the_names_and_not_the_file(self):
        self.flags += ["--collections", self.folder / "store"]
        self.assert_uses(self.ask("collections", "add", self.photos, "--vocabulary", self.file)["groups"], MUG, LIGHT)
        self.file.unlink()
        self.assert_uses(self.ask("collections", "regroup", "photos", "--clusters", "3")["groups"], MUG, LIGHT)
        self.assert_uses(self.ask("collections", "regroup", "photos", "--vocabulary", "")["groups"])

    def test_request(self):
        files = [support.part(f'name="files"; filename="{name}"'.encode(), content) for name, content in PHOTOS]
        with Keeper(*self.flags) as server:
            for field in (support.part(b'name="vocabulary"; filename="names.csv"', self.file.read_bytes()),
                          support.part(b'name="vocabulary"', f"{MUG}\n{LIGHT}\n".encode() * 2500)):
                body, kind = support.form_of_parts([field, *files])
                self.assert_uses(server.request("POST", "/v1/cluster", body, {"Content-Type": kind}).json["clusters"], MUG, LIGHT)

    def test_a_change_spares_the_names_that_users_gave(self):
        with Keeper(*self.flags) as server:
            path = server.create("Things", folder=str(self.photos))
            server.wait()
            server.decide(path, kind="name", group=server.group_of(path, "mug-1.jpg"), text="Kitchen")
            server.wait()
            names = [MUG, LIGHT] * 2500
            server.send_json("PATCH", path + "/groupings/1", {"settings": {"vocabulary": names}}, "*")
            server.wait()
            self.assertEqual(server.get(path)["groupings"][0]["settings"]["vocabulary"].splitlines(), names)
            groups = server.get(path + "/groups")["groups"]
            self.assert_uses(groups, LIGHT)
            [kitchen] = [group["id"] for group in groups if group["name"] == "Kitchen"]
            self.assert_uses([{"name": server.get(f"{path}/groups/{kitchen}/suggestions")["suggestions"][0]}], MUG)


if __name__ == "__main__":
    support.main()

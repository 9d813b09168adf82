# SPDX-License-Identifier: Apache-2.0
"""What the tests of `cluster --copy-to`, `--move-to` and `--move-back` share."""
import collections
import hashlib
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

import server as support

QUICK = ("--strategy", "kmeans", "--clusters", "1", *support.SMALL_MODEL[:4])
JOURNAL = ".image-cluster-ai.moves"
OTHER_DISK = "/dev/shm"


def tree(folder):
    """The hash of each file by its path, without the program's own."""
    return {str(path.relative_to(folder)): hashlib.sha256(path.read_bytes()).hexdigest()
            for path in folder.rglob("*") if path.is_file() and not path.name.startswith(".")}


def photos(kind, *numbers):
    return [f"{kind}-{n}" for n in numbers]


def attributes(path):
    """What a move must keep."""
    facts = path.stat()
    extended = {name: os.getxattr(path, name) for name in os.listxattr(path) if not name.startswith("security.")}
    return facts.st_mode, facts.st_uid, facts.st_gid, facts.st_mtime_ns, extended


def has_tags(folder):
    """Whether its file system stores users' extended attributes, as tmpfs does since Linux 6.6."""
    with tempfile.NamedTemporaryFile(dir=folder) as file:
        try:
            os.setxattr(file.name, "user.xdg.tags", b"tax")
        except OSError:
            return False
    return True


class FolderTest(unittest.TestCase):
    def setUp(self):
        self.home = self.new_folder()
        self.inbox, self.out = self.home / "in", self.home / "out"
        self.variables = {"ICA_MODELS_DIR": str(self.home / ".models"), "XDG_DATA_HOME": str(self.home / ".data")}

    def new_folder(self, disk=None):
        folder = tempfile.TemporaryDirectory(dir=disk)
        self.addCleanup(folder.cleanup)
        return pathlib.Path(folder.name)

    def put(self, folder, *samples):
        (self.home / folder).mkdir(parents=True, exist_ok=True)
        for name in samples:
            shutil.copy(f"{support.SAMPLES}/{name}.jpg", self.home / folder)

    def run_command(self, command):
        return subprocess.run(command, cwd=self.home, capture_output=True, encoding="utf-8", check=False,
                              env={**os.environ, **self.variables}, timeout=support.ANSWER_TIMEOUT_S)

    def cluster(self, line, *more, status=0):
        done = self.run_command([support.PROGRAM, "cluster", *line.split(), *more])
        self.assertEqual(done.returncode, status, done.stderr)
        self.messages = done.stderr
        return done.stdout

    def folders(self, target="out"):
        found = collections.defaultdict(set)
        for path in map(pathlib.Path, tree(self.home / target)):
            found[str(path.parent)].add(path.stem)
        return dict(found)

    def folder_of(self, stem):
        [name] = [name for name, stems in self.folders().items() if stem in stems]
        return name

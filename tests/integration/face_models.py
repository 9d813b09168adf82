# SPDX-License-Identifier: Apache-2.0
"""The face models for tests. Their files are not in the repository."""

import atexit
import contextlib
import functools
import http.server
import json
import os
import shutil
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from server import PROGRAM

FOLDER = Path(os.environ.get("ICA_TEST_FACES")
              or Path(os.environ.get("ICA_TEST_PHOTOS", ""), "models", "faces"))


def require():
    """Skip the test or class unless the files are there."""
    if not FOLDER.is_dir():
        raise unittest.SkipTest("no face models at ICA_TEST_FACES")


def install(models_dir):
    """Install them in a model store, or skip. Returns the flags that select the store."""
    require()
    flags = ("--models-dir", str(models_dir))
    subprocess.run([PROGRAM, "models", "add", FOLDER, *flags], check=True, stdout=subprocess.PIPE)
    return flags


@functools.cache
def shared_store():
    """A model store with them for all tests of a script. In each new folder, their graphs are compiled again."""
    require()
    folder = tempfile.mkdtemp(prefix="ica-faces-")
    atexit.register(shutil.rmtree, folder)
    install(folder)
    return folder


class _QuietFiles(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@contextlib.contextmanager
def mirror(folder=FOLDER):
    """Serve `folder` on loopback. Yields the flags that make the program download from there."""
    require()
    share = Path(PROGRAM).resolve().parents[1] / "share" / "image-cluster-ai"
    handler = functools.partial(_QuietFiles, directory=str(folder))
    with (tempfile.TemporaryDirectory() as data,
          http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server):
        Path(data, "models").mkdir()
        for path in [*share.iterdir(), *(share / "models").iterdir()]:
            if path.name not in ("models", "faces.json"):
                Path(data, path.relative_to(share)).symlink_to(path)
        manifest = json.loads((share / "models" / "faces.json").read_text())
        for file in manifest["files"]:
            file["url"] = f"http://127.0.0.1:{server.server_port}/{file['name']}"
        Path(data, "models", "faces.json").write_text(json.dumps(manifest))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield ("--data-dir", data)
        finally:
            server.shutdown()

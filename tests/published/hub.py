# SPDX-License-Identifier: Apache-2.0
"""Published models for tests. Downloads are kept in ICA_TEST_MODELS between runs, but they are installed
again whenever the code that writes their graphs has changed."""
import functools
import hashlib
import json
import os
import pathlib
import shutil
import subprocess
import unittest
import urllib.request

import server as support

FOLDER = pathlib.Path(os.environ["ICA_TEST_MODELS"])
STORE = FOLDER / "store"
ROOT = pathlib.Path(__file__).resolve().parents[2]
CATALOGUE = ROOT / "models"
INSTALLER = ("adapters/inference", "adapters/model_formats", "application/models", "support/onnx")
HUB = "https://huggingface.co"


def models(store, *arguments):
    return subprocess.run([support.REAL_PROGRAM, "models", *arguments, "--quiet", "--models-dir", store],
                          capture_output=True, text=True, check=False)


def skip_without_hub(name):
    """Asks the hub itself, so that a broken `models pull` cannot pass for a missing network."""
    files = json.loads((CATALOGUE / f"{name}.json").read_text())["files"]
    url = max(files, key=lambda file: file["size"])["url"].replace(HUB, os.environ.get("HF_ENDPOINT", HUB))
    try:
        urllib.request.urlopen(urllib.request.Request(url, headers={"Range": "bytes=0-7"}), timeout=60).close()
    except OSError as error:
        raise unittest.SkipTest(f"the model hub cannot be reached: {error}") from error


def keep_downloads_only(folder):
    """Leave what `models verify` installs a model from."""
    manifest = json.loads((folder / "manifest.json").read_text())
    downloaded = {file["name"] for file in manifest["files"] if "url" in file}
    for path in folder.iterdir():
        if path.name not in downloaded:
            path.unlink()


@functools.cache
def hash_of_installer(name):
    paths = [CATALOGUE / f"{name}.json", ROOT / "tools/setup/openvino.txt",
             *(path for folder in INSTALLER for path in (ROOT / "src" / folder).rglob("*.[ch]"))]
    return hashlib.sha256(b"".join(path.read_bytes() for path in sorted(paths))).hexdigest()


def pull(name, store=STORE):
    """The store, with the catalogue's model `name` in it. Skips if the hub cannot be reached."""
    build = hash_of_installer(name)
    stamp, folder = FOLDER / f"{name}.build", store / name
    if (folder / "manifest.json").exists():
        if stamp.exists() and stamp.read_text() == build:
            return store
        keep_downloads_only(folder)
    if not folder.exists() or models(store, "verify", name).returncode != 0:
        shutil.rmtree(folder, ignore_errors=True)
        done = models(store, "pull", name)
        if done.returncode != 0:
            skip_without_hub(name)
        assert done.returncode == 0, done.stderr
    stamp.write_text(build)
    return store

# SPDX-License-Identifier: Apache-2.0
"""A stand-in that the program takes for the published SigLIP."""
import json
import os
import pathlib
import subprocess
from unittest import mock

import tiny_checkpoint

ROOT = pathlib.Path(__file__).resolve().parents[2]
SIGLIP = "siglip-base-patch16-224"


def install_stand_in(folder, kind="siglip-vision"):
    """Install a tiny SigLIP with random weights, and tables that claim to be made for it. Returns the engine's options."""
    size = {"hidden_size": 768, "num_hidden_layers": 1}
    with mock.patch.multiple(tiny_checkpoint, WIDTH=768, LAYERS=1, VISION=tiny_checkpoint.VISION | size, ENCODER=tiny_checkpoint.ENCODER | size):
        checkpoint = tiny_checkpoint.write(kind, folder / "checkpoint")
    subprocess.run([os.environ["ICA_TEST_PROGRAM"], "models", "add", checkpoint, "--name", SIGLIP, "--models-dir", folder / "store"],
                   check=True, capture_output=True)
    manifest = folder / "store" / SIGLIP / "manifest.json"
    own, published = (next(file["sha256"] for file in json.loads(path.read_text())["files"] if file["name"] == "model.safetensors")
                      for path in (manifest, ROOT / f"models/{SIGLIP}.json"))
    for path in [*ROOT.glob("data/concepts/**/*.*"), ROOT / "models/efficientnet-lite2.json"]:
        copy = folder / str(path.relative_to(ROOT)).removeprefix("data/").replace(published[:16], own[:16])
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy.write_bytes(path.read_bytes().replace(published.encode(), own.encode()))
    (folder / "weights").symlink_to(ROOT / "deps/models")
    return {"models_dir": folder / "store", "data_dir": folder}

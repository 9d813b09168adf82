#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Embed labelled pictures, as the reference embeddings of tests and benchmarks.

usage: embed_sets.py MODEL_DIR INPUT_SIZE FOLDER OUT

FOLDER has one folder of pictures per group. Writes OUT.emb.npy, OUT.logits.npy and OUT.names.txt ("group/file" a line).
Deterministic. needs: numpy openvino pillow
"""
import argparse
import pathlib

import numpy as np
import openvino
from PIL import Image

KINDS = {".jpg", ".jpeg", ".png", ".webp"}
LONGEST = 500  # pixels of a side
MARGIN = 1.15  # ground around a cut-out picture


class Embedder:
    def __init__(self, folder, size):
        self.model = openvino.Core().compile_model(str(pathlib.Path(folder) / "model.xml"), "CPU",
                                                   {"INFERENCE_PRECISION_HINT": "f32"})
        self.size = size

    def embed(self, picture):
        """The shorter side to size / 0.875, then the middle, as the models were trained."""
        short = round(self.size / 0.875)
        scale = short / min(picture.size)
        picture = picture.resize([max(short, round(side * scale)) for side in picture.size], Image.BICUBIC)
        left, top = [(side - self.size) // 2 for side in picture.size]
        pixels = np.asarray(picture.crop((left, top, left + self.size, top + self.size)))
        result = self.model(pixels[None])
        return [np.array(result[name]).ravel() for name in ("pooled", "logits")]


def read(path):
    picture = Image.open(path)
    cut_out = picture.mode in ("RGBA", "LA", "PA") or "transparency" in picture.info
    picture = picture.convert("RGBA" if cut_out else "RGB")
    if not cut_out:
        return picture
    picture.thumbnail((LONGEST, LONGEST))
    side = int(max(picture.size) * MARGIN)
    on = Image.new("RGB", (side, side), "white")
    on.paste(picture, [(side - length) // 2 for length in picture.size], picture)
    return on


def pictures(folder):
    """Yields (name, picture)."""
    paths = sorted(p for p in pathlib.Path(folder).glob("*/*") if p.suffix.lower() in KINDS)
    for path in paths:
        yield "%s/%s" % (path.parent.name, path.name), read(path)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("model")
    parser.add_argument("size", type=int)
    parser.add_argument("folder")
    parser.add_argument("out")
    args = parser.parse_args()
    embedder = Embedder(args.model, args.size)
    names, rows = [], []
    for name, picture in pictures(args.folder):
        names.append(name)
        rows.append(embedder.embed(picture))
    for number, kind in enumerate(("emb", "logits")):
        np.save("%s.%s.npy" % (args.out, kind), np.float32([row[number] for row in rows]))
    pathlib.Path(args.out + ".names.txt").write_text("".join(name + "\n" for name in names))


if __name__ == "__main__":
    main()

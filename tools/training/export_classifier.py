#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Write the default model's ImageNet classifier as a table for text search.

usage: export_classifier.py MODEL

MODEL is the folder of model.xml and model.bin. The search index keeps only embeddings of length 1, so the rows
are scaled by a typical length. A typical log-sum of all logits is taken off the biases, so that a row gives
log-odds as the everyday classes do, without the other 999 being computed. needs: numpy
"""
import base64
import hashlib
import pathlib
import re
import sys

import numpy as np

TABLE = pathlib.Path(__file__).resolve().parents[2] / "data/concepts/imagenet.weights.tsv"
N_CLASSES = 1000
TYPICAL_LENGTH = 13
TYPICAL_LOG_SUM = 8


def main() -> None:
    (folder,) = map(pathlib.Path, sys.argv[1:])
    graph, data = (folder / "model.xml").read_text(encoding="ascii"), (folder / "model.bin").read_bytes()

    def constant(shape: str) -> bytes:
        offset, size = map(int, re.findall(rf'shape="{shape}" offset="(\d+)" size="(\d+)"', graph)[-1])
        return data[offset:offset + size]

    weights = np.frombuffer(constant(rf"{N_CLASSES}, \d+"), np.float32).reshape(N_CLASSES, -1) * TYPICAL_LENGTH
    biases = np.frombuffer(constant(f"1, {N_CLASSES}"), np.float32) - TYPICAL_LOG_SUM
    lines = ["# The model's own classifier, written by tools/training/export_classifier.py; see SOURCES.md.",
             f"model\t{folder.resolve().name}\t{hashlib.sha256(data).hexdigest()}\t{weights.shape[1]}"]
    for number, (row, bias) in enumerate(zip(weights, biases, strict=True)):
        scale = float(np.abs(row).max()) / 127
        packed = base64.b64encode(np.round(row / scale).astype(np.int8).tobytes()).decode("ascii")
        lines.append(f"{number}\t{bias:.6g}\t{scale:.6g}\t{packed}")
    TABLE.write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()

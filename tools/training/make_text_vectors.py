#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Precompute a SigLIP model's text embeddings of the vocabulary in data/concepts.

usage: make_text_vectors.py MODEL_FOLDER

The folder is the installed model's. Only new texts are encoded, by the program's own int8 encoder.
needs: numpy openvino tokenizers
"""
import argparse
import hashlib
import importlib
import pathlib
from collections.abc import Iterator
from typing import Any

import numpy as np
import vocabulary
from vocabulary import Matrix, text_key

CONTEXT = 64
# A colour's prompt is averaged over these, so that it stands for no one kind of thing.
NOUNS = ("thing", "shirt", "shoe", "bag", "chair", "car", "flower", "bird")


def file_hash(path: pathlib.Path) -> str:
    digest = hashlib.sha256()
    with path.open("rb") as file:
        while chunk := file.read(1 << 20):
            digest.update(chunk)
    return digest.hexdigest()


def encode(folder: pathlib.Path, texts: list[str]) -> Iterator[Matrix]:
    """Unit-length embeddings."""
    openvino: Any = importlib.import_module("openvino")
    tokenizers: Any = importlib.import_module("tokenizers")
    model = openvino.compile_model(folder / "text.int8.onnx", "CPU")
    tokenizer = tokenizers.Tokenizer.from_file(str(folder / "tokenizer.json"))
    tokenizer.enable_truncation(CONTEXT)
    tokenizer.enable_padding(length=CONTEXT, pad_id=tokenizer.token_to_id("</s>"))
    for text in texts:
        variants = sorted({text.format(noun) for noun in NOUNS})
        rows = np.array([model(np.array([tokenizer.encode(each).ids]))[0][0] for each in variants])
        total = (rows / np.linalg.norm(rows, axis=1, keepdims=True)).sum(axis=0)
        yield total / np.linalg.norm(total)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=pathlib.Path)
    folder = parser.parse_args().folder
    weights = file_hash(folder / "model.safetensors")
    known = vocabulary.stored_embeddings(weights)
    for number, texts in enumerate(vocabulary.prompts_by_file(), 1):
        new = [text for text in texts if text_key(text) not in known]
        known |= zip(map(text_key, new), encode(folder, new), strict=True)
        vocabulary.write_embeddings(weights, number, texts, np.array([known[text_key(text)] for text in texts]))
        print(f"file {number}: {len(texts)} texts, {len(new)} new")


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Precompute a SigLIP model's text embeddings of the vocabulary in data/concepts.

usage: make_text_vectors.py CHECKPOINT_FOLDER [--cache FILE]

The folder holds config.json, tokenizer.json and model.safetensors. With --cache, texts that an earlier
run encoded are taken from FILE. Run `fit_vocabulary.py biases` afterwards. needs: numpy torch transformers
"""
from __future__ import annotations

import argparse
import hashlib
import importlib
import pathlib
from typing import Any

import numpy as np
import vocabulary
from vocabulary import Matrix

BATCH = 32


def file_hash(path: pathlib.Path) -> str:
    digest = hashlib.sha256()
    with path.open("rb") as file:
        while chunk := file.read(1 << 20):
            digest.update(chunk)
    return digest.hexdigest()


def encode(folder: pathlib.Path, texts: list[str]) -> dict[str, Matrix]:
    """Unit-length embeddings. Matrix products are in bfloat16, which is several times faster."""
    torch: Any = importlib.import_module("torch")
    transformers: Any = importlib.import_module("transformers")
    tokenizers: Any = importlib.import_module("tokenizers")
    model = transformers.SiglipTextModel.from_pretrained(folder).float().eval()
    context = model.config.max_position_embeddings
    tokenizer = tokenizers.Tokenizer.from_file(str(folder / "tokenizer.json"))
    tokenizer.enable_truncation(context)
    tokenizer.enable_padding(length=context, pad_id=tokenizer.token_to_id("</s>"))
    rows: list[Matrix] = []
    with torch.no_grad(), torch.autocast("cpu", torch.bfloat16):
        for first in range(0, len(texts), BATCH):
            ids = torch.tensor([each.ids for each in tokenizer.encode_batch(texts[first:first + BATCH])])
            output = model(input_ids=ids).pooler_output.float()
            rows += list((output / output.norm(dim=1, keepdim=True)).numpy())
    return dict(zip(texts, rows, strict=True))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--cache", type=pathlib.Path, metavar="FILE")
    args = parser.parse_args()
    texts = sorted({entry.prompt for entry in vocabulary.entries() if entry.prompt} | {*vocabulary.scene_prompts(), *vocabulary.aspect_prompts()})
    known: dict[str, Matrix] = {}
    if args.cache and args.cache.exists():
        with np.load(args.cache) as cached:
            known = dict(zip(cached["texts"].tolist(), cached["rows"], strict=True))
    known |= encode(args.folder, [text for text in texts if text not in known])
    if args.cache:
        with args.cache.open("wb") as file:
            np.savez(file, texts=list(known), rows=list(known.values()))
    vocabulary.write_embeddings(file_hash(args.folder / "model.safetensors"), texts, np.array([known[text] for text in texts]))
    print(f"{len(texts)} texts")


if __name__ == "__main__":
    main()

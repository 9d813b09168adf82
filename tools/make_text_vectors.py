#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Precompute a SigLIP model's text embeddings of the class names in data/concepts.

usage: make_text_vectors.py CHECKPOINT_FOLDER

The folder holds config.json, tokenizer.json and model.safetensors. The script needs torch,
transformers and numpy, and writes data/concepts/text-vectors-HASH.i8. The format is described in
src/adapters/stores/vector_files/precomputed_vectors.c.
"""
import hashlib
import importlib
import pathlib
import struct
import sys
from typing import Any

CONCEPTS = pathlib.Path(__file__).resolve().parents[1] / "data/concepts"
TABLES = ("imagenet-concepts.tsv", "everyday-classes.tsv")
PROMPT = "a photo of a {}"  # ICA_DEFAULT_PROMPT
KEY_DIGITS = 16
BATCH = 16


def class_prompts() -> list[str]:
    """The texts that the zero-shot describer encodes, without duplicates."""
    lines = [line for table in TABLES for line in (CONCEPTS / table).read_text().splitlines()]
    rows = [line.split("\t") for line in lines if line and not line.startswith("#")]
    return sorted({PROMPT.format(row[2].split("|")[0]) for row in rows if row[1].isdigit()})


def text_key(text: str) -> bytes:
    return hashlib.sha256(text.encode()).hexdigest()[:KEY_DIGITS].encode()


def file_hash(path: pathlib.Path) -> str:
    digest = hashlib.sha256()
    with path.open("rb") as file:
        while chunk := file.read(1 << 20):
            digest.update(chunk)
    return digest.hexdigest()


def encode(folder: pathlib.Path, texts: list[str]) -> list[list[float]]:
    """Unit-length embeddings, computed in float32."""
    torch: Any = importlib.import_module("torch")
    transformers: Any = importlib.import_module("transformers")
    tokenizers: Any = importlib.import_module("tokenizers")
    model = transformers.SiglipModel.from_pretrained(folder).float().eval().text_model
    context = model.config.max_position_embeddings
    tokenizer = tokenizers.Tokenizer.from_file(str(folder / "tokenizer.json"))
    tokenizer.enable_truncation(context)
    tokenizer.enable_padding(length=context, pad_id=tokenizer.token_to_id("</s>"))
    rows: list[list[float]] = []
    with torch.inference_mode():
        for first in range(0, len(texts), BATCH):
            ids = torch.tensor([each.ids for each in tokenizer.encode_batch(texts[first:first + BATCH])])
            rows += torch.nn.functional.normalize(model(input_ids=ids).pooler_output).tolist()
    return rows


def pack(weights_sha256: str, texts: list[str], rows: list[list[float]]) -> bytes:
    """The file's bytes. Each dimension has its own range, because a few are far larger than the rest."""
    columns = list(zip(*rows, strict=True))
    centres = [(max(column) + min(column)) / 2 for column in columns]
    steps = [(max(column) - min(column)) / 254 or 1.0 for column in columns]
    dim = len(columns)
    body = struct.pack(f"<{2 * dim}f", *centres, *steps)
    for key, row in sorted(zip(map(text_key, texts), rows, strict=True)):
        levels = [round((x - centre) / step) for x, centre, step in zip(row, centres, steps, strict=True)]
        body += key + struct.pack(f"{dim}b", *levels)
    head = struct.pack("<8sII", b"ICATEXT1", len(rows), dim)
    return head + weights_sha256.encode() + hashlib.sha256(body).hexdigest().encode() + body


def main(arguments: list[str]) -> None:
    if len(arguments) != 1 or not pathlib.Path(arguments[0]).is_dir():
        sys.exit(__doc__)
    folder = pathlib.Path(arguments[0])
    weights_sha256 = file_hash(folder / "model.safetensors")
    texts = class_prompts()
    path = CONCEPTS / f"text-vectors-{weights_sha256[:KEY_DIGITS]}.i8"
    path.write_bytes(pack(weights_sha256, texts, encode(folder, texts)))
    print(f"{path}: {len(texts)} texts")


if __name__ == "__main__":
    main(sys.argv[1:])

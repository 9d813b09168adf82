# SPDX-License-Identifier: Apache-2.0
"""Compares a model of a store with what tools/fixtures/make_checkpoint_references.py recorded."""
import base64
import json
import math
import pathlib
import struct
import subprocess

import server as support

REFERENCES = pathlib.Path(__file__).resolve().parents[1] / "data" / "checkpoints"
EMBED_TEXTS = pathlib.Path(support.REAL_PROGRAM).parent / "embed_texts"


def reference(name):
    return json.loads((REFERENCES / f"{name}.json").read_text(encoding="utf-8"))


def cosine(recorded, found):
    raw = base64.b64decode(recorded)
    expected = struct.unpack(f"<{len(raw) // 2}e", raw)
    dot = sum(x * y for x, y in zip(expected, found, strict=True))
    return dot / (math.hypot(*expected) * math.hypot(*found))


def json_lines(*command):
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return [json.loads(line) for line in done.stdout.splitlines()]


def cosines(store, model, precision, recorded):
    """For each recorded image and text, the cosine with ours. Token ids must be the same."""
    images, texts = recorded["images"], recorded.get("texts", [])
    rows = json_lines(support.REAL_PROGRAM, "embed", "--models-dir", store, "--model", model, "--pixels", "exact",
                      "--precision", precision, *(f"{support.SAMPLES}/{name}" for name in images))
    found = [cosine(vector, row["embedding"]) for vector, row in zip(images.values(), rows, strict=True)]
    rows = json_lines(EMBED_TEXTS, store, model, precision, *(text["text"] for text in texts)) if texts else []
    for text, row in zip(texts, rows, strict=True):
        assert row["ids"] == text["ids"], (text["text"], row["ids"], text["ids"])
        found.append(cosine(text["embedding"], row["embedding"]))
    return found

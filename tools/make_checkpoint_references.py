#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Record what transformers computes in float32, for the tests of checkpoints.

    make_checkpoint_references.py tiny                  tests/integration/tiny_checkpoint.py's models
    make_checkpoint_references.py NAME [FOLDER]         a model of the catalogue, from the hub or FOLDER

Writes tests/data/checkpoints/NAME.json. Embeddings are base64 of little-endian float16.
Needs: torch torchvision transformers sentencepiece protobuf pillow hdbscan
"""
import base64
import json
import pathlib
import sys
import tempfile
from typing import Any

import hdbscan
import numpy as np
import torch
import transformers
from PIL import Image
from torchvision import transforms

ROOT = pathlib.Path(__file__).resolve().parents[1]
SAMPLES = sorted((ROOT / "samples").glob("*.jpg"))
IMAGES = SAMPLES[::5]
TEXTS = ["a photo of a dog", "Two RED cars, in the rain!", "café au lait at 7:30", "夜の東京",
         "the " * 80]

sys.path.insert(0, str(ROOT / "tests/integration"))
import tiny_checkpoint


def encode(vector: Any) -> str:
    unit = torch.nn.functional.normalize(vector.flatten(), dim=0)
    return base64.b64encode(unit.numpy().astype("<f2").tobytes()).decode()


def embed_pixels(model: Any, pixels: Any) -> Any:
    """The features that the model's own head reads, without that head."""
    name = type(model).__name__
    backbone = getattr(model, "vision_model", None) or getattr(model, "dinov2", model)
    output = backbone(pixel_values=pixels)
    return output.last_hidden_state.mean(1) if name == "SiglipForImageClassification" else output.pooler_output


def embed_texts(model: Any, tokenizer: Any) -> list[dict[str, Any]]:
    context = model.config.text_config.max_position_embeddings
    rows = []
    for text in TEXTS:
        ids = tokenizer(text.lower(), truncation=True, max_length=context)["input_ids"]
        padded = torch.tensor([ids + [tokenizer.pad_token_id] * (context - len(ids))])
        rows.append({"text": text, "ids": ids, "embedding": encode(model.text_model(padded).pooler_output)})
    return rows


def poc_groups(model: Any, prepare: Any) -> list[list[str]]:
    """The samples, grouped by the rule of the proof of concept."""
    rows = torch.cat([embed_pixels(model, prepare(Image.open(path))) for path in SAMPLES])
    unit = torch.nn.functional.normalize(rows.double()).numpy()
    distances = np.clip(1 - unit @ unit.T, 0, None)
    np.fill_diagonal(distances, 0)
    labels = hdbscan.HDBSCAN(min_cluster_size=2, min_samples=1, metric="precomputed",
                             cluster_selection_method="leaf").fit_predict(distances)
    groups: dict[int, list[str]] = {}
    for i, (path, label) in enumerate(zip(SAMPLES, labels)):
        groups.setdefault(label if label >= 0 else -1 - i, []).append(path.name)
    return sorted(groups.values())


def record(source: str, is_tiny: bool, **where: str) -> dict[str, Any]:
    config = transformers.AutoConfig.from_pretrained(source, **where)
    model, report = getattr(transformers, (config.architectures or ["AutoModel"])[0]).from_pretrained(
        source, dtype=torch.float32, output_loading_info=True, **where)
    assert not report["missing_keys"], report
    processor = transformers.AutoImageProcessor.from_pretrained(source, backend="pil", **where)

    def prepare(image: Any) -> Any:
        return processor(image, return_tensors="pt")["pixel_values"]

    out: dict[str, Any] = {
        "images": {path.name: encode(embed_pixels(model, prepare(Image.open(path)))) for path in IMAGES}}
    if hasattr(model, "text_model"):
        tokenizer = (transformers.PreTrainedTokenizerFast(tokenizer_file=f"{source}/tokenizer.json", pad_token="</s>")
                     if is_tiny else transformers.AutoTokenizer.from_pretrained(source, **where))
        out["texts"] = embed_texts(model, tokenizer)
    if config.model_type == "dinov2" and config.hidden_size == 768:
        poc = transforms.Compose([transforms.Resize(224), transforms.CenterCrop(224), transforms.ToTensor(),
                                  transforms.Normalize([0.5] * 3, [0.5] * 3)])
        out["poc_groups"] = {"dinov2": poc_groups(model, prepare),
                             "dinov2-poc": poc_groups(model, lambda image: poc(image)[None])}
    return out


def record_tiny() -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as folder:
        return {kind: record(str(tiny_checkpoint.write(kind, f"{folder}/{kind}")), True)
                for kind in tiny_checkpoint.KINDS if kind != "smolvlm"}


def record_published(name: str, folder: str | None) -> dict[str, Any]:
    url = json.loads((ROOT / "models" / f"{name}.json").read_text())["files"][0]["url"]
    owner, repository, _, revision = url.split("/")[3:7]
    return record(folder, False) if folder else record(f"{owner}/{repository}", False, revision=revision)


def main(name: str, folder: str | None = None) -> None:
    with torch.no_grad():
        references = record_tiny() if name == "tiny" else record_published(name, folder)
    document = {"transformers": transformers.__version__, **references}
    text = json.dumps(document, ensure_ascii=False, separators=(",", ":")).replace('},"', '},\n"')
    (ROOT / "tests/data/checkpoints" / f"{name}.json").write_text(text + "\n", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*sys.argv[1:])

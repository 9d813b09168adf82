#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Write a Florence-2 model as the files that are published of it in ONNX, for the describer `florence`.

    export_florence.py --weights DIR_OR_NAME OUT_DIR  a model of the transformers library, for example one
                                                      that was trained further
    export_florence.py --random tiny OUT_DIR [--reference FILE]
                                                      the very small one of make_tiny_florence.py, and what
                                                      transformers makes of 12 pictures with it, for tests
    export_florence.py --random base OUT_DIR          the published size with random weights, for timing

With --int8 the three graphs for text have weights of 8 bits, like those that `models pull` brings; that
needs onnxruntime.

needs: torch transformers onnx numpy pillow

OUT_DIR gets, complete or not at all, with inputs and outputs named as in the published files:

    vision_encoder.onnx        pictures in, a row of numbers for each of their patches out
    embed_tokens.onnx          token ids in, a row of numbers for each out
    encoder_model.onnx         the rows of a picture and of a question in, what is to be said about them out
    decoder_model_merged.onnx  one token in, the scores of the next one out. It has two branches: the first
                               step of a caption, and those that get keys and values of the steps before
    tokenizer.json, manifest.json

`image-cluster-ai models add OUT_DIR` installs it.
"""

import argparse
import json
import pathlib
import sys
import warnings
from typing import Any

import onnx
import torch
from model_folder import Replaced, described_files, write_manifest
from onnx import TensorProto, compose, helper

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent / "fixtures"))
import make_tiny_florence as tiny

OPSET = 17
PATCH = tiny.PATCH  # pixels of a picture's side that become one place
MEAN, STD = tiny.MEAN, tiny.DEVIATION
MAX_LENGTH = 32
BEGIN, FIRST, END = 2, 0, 2  # all captions begin with these two, and end with the last
NO_REPEAT = 3  # tokens in a row that no caption says twice
QUESTIONS = {"caption": "What does the image describe?",
             "detailed": "Describe in detail what is shown in the image."}

RANDOM_SEED = 4
N_MARKS = len(tiny.MARKS)
REFERENCE_IMAGES = 12
REFERENCE_BEAMS = 3


# ---- graphs --------------------------------------------------------------------------------------

class Vision(torch.nn.Module):  # type: ignore[misc]
    def __init__(self, model: Any) -> None:
        super().__init__()
        self.tower = model.model.vision_tower
        self.projector = model.model.multi_modal_projector

    def forward(self, pixel_values: Any) -> Any:
        seen = self.tower(pixel_values)
        return self.projector(getattr(seen, "last_hidden_state", seen))  # of newer versions


def attend(attention: Any, x: Any, keys: Any, values: Any, hidden: Any = 0) -> Any:
    """`keys` and `values` are split into heads already; `hidden` is added to what is not to be seen."""
    rows, length, size = x.shape
    query = split(attention, attention.q_proj(x))
    weights = torch.softmax(query @ keys.transpose(-1, -2) * attention.scaling + hidden, -1)
    return attention.out_proj((weights @ values).transpose(1, 2).reshape(rows, length, size))


def split(attention: Any, x: Any) -> Any:
    return x.reshape(x.shape[0], x.shape[1], attention.num_heads, attention.head_dim).transpose(1, 2)


def hide(mask: Any) -> Any:
    return (1 - mask[:, None, None, :].float()) * -1e9


def feed_forward(layer: Any, x: Any) -> Any:
    return layer.final_layer_norm(x + layer.fc2(layer.activation_fn(layer.fc1(x))))


def place(coder: Any, x: Any, begin: Any) -> Any:
    """With the places of the tokens added, which BART counts from 2 on."""
    places = torch.arange(x.shape[1]) + begin + coder.embed_positions.offset
    return coder.layernorm_embedding(x + torch.nn.functional.embedding(places, coder.embed_positions.weight))


class Encoder(torch.nn.Module):  # type: ignore[misc]
    def __init__(self, model: Any) -> None:
        super().__init__()
        self.encoder = model.model.language_model.encoder

    def forward(self, attention_mask: Any, inputs_embeds: Any) -> Any:
        x = place(self.encoder, inputs_embeds, 0)
        for layer in self.encoder.layers:
            attention = layer.self_attn
            keys, values = split(attention, attention.k_proj(x)), split(attention, attention.v_proj(x))
            seen = attend(attention, x, keys, values, hide(attention_mask))
            x = feed_forward(layer, layer.self_attn_layer_norm(x + seen))
        return x


class Decoder(torch.nn.Module):  # type: ignore[misc]
    """Its first step, or with `past` (per layer: keys and values of the tokens, then of what the encoder
    says) a later one, which does not read the encoder's states again."""

    def __init__(self, model: Any) -> None:
        super().__init__()
        self.decoder = model.model.language_model.decoder
        self.head = model.lm_head

    def forward(self, encoder_attention_mask: Any, encoder_hidden_states: Any, inputs_embeds: Any,
                *past: Any) -> Any:
        x = place(self.decoder, inputs_embeds, past[0].shape[2] if past else 0)
        present = []
        for number, layer in enumerate(self.decoder.layers):
            before = past[4 * number:4 * number + 4]
            attention = layer.self_attn
            keys, values = split(attention, attention.k_proj(x)), split(attention, attention.v_proj(x))
            if before:
                keys, values = torch.cat((before[0], keys), 2), torch.cat((before[1], values), 2)
            x = layer.self_attn_layer_norm(x + attend(attention, x, keys, values))
            present += [keys, values]
            attention = layer.encoder_attn
            if before:
                keys, values = before[2:]
            else:
                keys = split(attention, attention.k_proj(encoder_hidden_states))
                values = split(attention, attention.v_proj(encoder_hidden_states))
                present += [keys, values]
            seen = attend(attention, x, keys, values, hide(encoder_attention_mask))
            x = feed_forward(layer, layer.encoder_attn_layer_norm(x + seen))
        return self.head(x), *present


def convert(module: Any, inputs: tuple[Any, ...], names: list[str], outputs: list[str],
            dynamic: dict[str, dict[int, str]] | None, path: pathlib.Path) -> None:
    with torch.inference_mode(), warnings.catch_warnings():
        warnings.simplefilter("ignore")
        torch.onnx.export(module, inputs, str(path), input_names=names, output_names=outputs,
                          dynamic_axes=dynamic, opset_version=OPSET, dynamo=False)


def cache_names(start: str, n_layers: int, kinds: tuple[str, ...]) -> list[str]:
    return [f"{start}.{layer}.{kind}.{part}" for layer in range(n_layers) for kind in kinds
            for part in ("key", "value")]


def empty_output(name: str, heads: int, size: int) -> Any:
    """What the later steps say in place of the encoder's keys and values, which stay what they were."""
    value = helper.make_tensor(name + "_value", TensorProto.FLOAT, (0, heads, 1, size), [])
    return helper.make_node("Constant", [], [name], value=value)


def share_weights(graph: Any, weights: dict[Any, Any]) -> None:
    """Take the weights out of a branch; those that the other one has too are kept once."""
    for tensor in graph.initializer:
        shared = weights.setdefault((tuple(tensor.dims), tensor.raw_data), tensor)
        for node in graph.node:
            for place, name in enumerate(node.input):
                if name == tensor.name:
                    node.input[place] = shared.name


def merge(first: Any, later: Any, text: Any, path: pathlib.Path) -> None:
    """One graph with both branches over the same weights."""
    heads, size = text.decoder_attention_heads, text.d_model // text.decoder_attention_heads
    outputs = ["logits", *cache_names("present", text.decoder_layers, ("decoder", "encoder"))]
    shapes = [("rows", 1, text.vocab_size)] + [("rows", heads, "length", size)] * (len(outputs) - 1)
    values = [helper.make_tensor_value_info(name, TensorProto.FLOAT, shape)
              for name, shape in zip(outputs, shapes, strict=True)]
    branches = []
    weights: dict[Any, Any] = {}
    for model, mark in ((first, "first_"), (later, "later_")):
        graph = compose.add_prefix_graph(model.graph, mark, rename_inputs=False, rename_outputs=False)
        share_weights(graph, weights)
        there = {output.name for output in graph.output}
        nodes = [*graph.node, *(empty_output(name, heads, size) for name in outputs if name not in there)]
        branches.append(helper.make_graph(nodes, mark + "branch", [], values))
    node = helper.make_node("If", ["use_cache_branch"], outputs, then_branch=branches[1],
                            else_branch=branches[0])
    inputs = {value.name: value for value in (*first.graph.input, *later.graph.input)}
    switch = helper.make_tensor_value_info("use_cache_branch", TensorProto.BOOL, (1,))
    graph = helper.make_graph([node], "decoder", [*inputs.values(), switch], values, list(weights.values()))
    onnx.save(helper.make_model(graph, opset_imports=[helper.make_opsetid("", OPSET)], ir_version=8), path)


def write_decoder(model: Any, folder: pathlib.Path) -> None:
    text = model.config.text_config
    heads, size = text.decoder_attention_heads, text.d_model // text.decoder_attention_heads
    inputs = (torch.ones(2, 7, dtype=torch.long), torch.zeros(2, 7, text.d_model),
              torch.zeros(2, 1, text.d_model))
    past = [torch.zeros(2, heads, length, size) for _ in range(text.decoder_layers)
            for length in (3, 3, 7, 7)]
    names = ["encoder_attention_mask", "encoder_hidden_states", "inputs_embeds"]
    kept = cache_names("past_key_values", text.decoder_layers, ("decoder", "encoder"))
    rows = {name: {0: "rows"} for name in names}
    rows["encoder_attention_mask"][1] = rows["encoder_hidden_states"][1] = "places"
    module = Decoder(model)
    first, later = folder / "first.onnx", folder / "later.onnx"
    convert(module, inputs, names,
            ["logits", *cache_names("present", text.decoder_layers, ("decoder", "encoder"))], rows, first)
    convert(module, (*inputs, *past), names + kept,
            ["logits", *cache_names("present", text.decoder_layers, ("decoder",))],
            {**rows, **{name: {0: "rows", 2: "places" if "encoder" in name else "length"} for name in kept}},
            later)
    merge(onnx.load(first), onnx.load(later), text, folder / "decoder_model_merged.onnx")
    first.unlink()
    later.unlink()


def write_graphs(model: Any, side: int, folder: pathlib.Path) -> None:
    size = model.config.text_config.d_model
    picture = torch.zeros(1, 3, side, side)
    convert(Vision(model), (picture,), ["pixel_values"], ["image_features"],
            None, folder / "vision_encoder.onnx")
    convert(model.model.language_model.shared, (torch.zeros(1, 2, dtype=torch.long),), ["input_ids"],
            ["inputs_embeds"], {"input_ids": {0: "rows", 1: "length"}}, folder / "embed_tokens.onnx")
    convert(Encoder(model), (torch.ones(1, 3, dtype=torch.long), torch.zeros(1, 3, size)),
            ["attention_mask", "inputs_embeds"], ["last_hidden_state"],
            {"attention_mask": {0: "rows", 1: "places"}, "inputs_embeds": {0: "rows", 1: "places"}},
            folder / "encoder_model.onnx")
    write_decoder(model, folder)


def quantize_text_graphs(folder: pathlib.Path) -> None:
    from onnxruntime.quantization import QuantType, quantize_dynamic
    for name in ("embed_tokens.onnx", "encoder_model.onnx", "decoder_model_merged.onnx"):
        quantize_dynamic(folder / name, folder / name, weight_type=QuantType.QInt8,
                         extra_options={"EnableSubgraph": True})


# ---- models --------------------------------------------------------------------------------------

def tiny_tokenizer() -> Any:
    """Of the published one's kind: BART's byte pairs."""
    from tokenizers import Tokenizer
    return Tokenizer.from_str(json.dumps(tiny.tokenizer()))


def configured(text: dict[str, Any], vision: dict[str, Any]) -> Any:
    from transformers import Florence2Config, Florence2ForConditionalGeneration
    tokens = {"bos_token_id": 0, "pad_token_id": 1, "eos_token_id": 2, "decoder_start_token_id": 2,
              "forced_bos_token_id": None, "forced_eos_token_id": None}
    config = Florence2Config(text_config={"model_type": "bart", **text, **tokens}, vision_config=vision,
                             image_token_id=text["vocab_size"] - 1, **tokens)
    return Florence2ForConditionalGeneration(config)


def tiny_model() -> tuple[Any, Any, int]:
    """With the weights of make_tiny_florence.py."""
    text = {"vocab_size": tiny.count_tokens(), "d_model": tiny.WIDTH, "max_position_embeddings": tiny.MAX_PLACES,
            "encoder_layers": 1, "decoder_layers": tiny.LAYERS, "encoder_attention_heads": tiny.HEADS,
            "decoder_attention_heads": tiny.HEADS, "encoder_ffn_dim": tiny.INNER, "decoder_ffn_dim": tiny.INNER}
    heads = (tiny.VISION_HEADS,) * len(tiny.STAGES)
    model = configured(text, {
        "depths": (1,) * len(tiny.STAGES), "embed_dim": tiny.STAGES, "num_heads": heads, "num_groups": heads,
        "mlp_ratio": 1.0, "window_size": tiny.WINDOW, "projection_dim": tiny.WIDTH, "max_temporal_embeddings": 1,
        "max_position_embeddings": tiny.SIDE // tiny.PATCH})
    with torch.no_grad():
        for name, weight in model.named_parameters():
            weight.copy_(torch.tensor(tiny.made_up(name, weight.shape)).reshape(weight.shape))
    return model, tiny_tokenizer(), tiny.SIDE


def base_model() -> tuple[Any, Any, int]:
    model = configured({"vocab_size": 51289, "d_model": 768, "encoder_layers": 6, "decoder_layers": 6,
                        "encoder_attention_heads": 12, "decoder_attention_heads": 12,
                        "encoder_ffn_dim": 3072, "decoder_ffn_dim": 3072}, {"projection_dim": 768})
    return model, tiny_tokenizer(), 768


def public_model(source: str) -> tuple[Any, Any, int]:
    from transformers import AutoTokenizer, Florence2ForConditionalGeneration
    return (Florence2ForConditionalGeneration.from_pretrained(source),
            AutoTokenizer.from_pretrained(source).backend_tokenizer, 768)


# ---- files ---------------------------------------------------------------------------------------

def manifest_of(model: Any, side: int, source: str, folder: pathlib.Path) -> dict[str, Any]:
    text = model.config.text_config
    files = ["vision_encoder.onnx", "embed_tokens.onnx", "encoder_model.onnx", "decoder_model_merged.onnx",
             "tokenizer.json"]
    return {
        "name": "florence-2", "version": "1", "title": source.split("/")[-1], "licence": "MIT",
        "source": source, "files": described_files(folder, files),
        "graph": "vision_encoder.onnx", "input": "pixel_values", "input_size": side,
        "input_layout": "NCHW", "input_type": "f32", "channel_order": "RGB", "resize_rule": "stretch",
        "resize_filter": "bicubic", "normalisation": "program",
        "mean": [255 * value for value in MEAN], "scale": [1 / (255 * value) for value in STD],
        "captioner": {
            "architecture": "florence", "graph": "decoder_model_merged.onnx", "encoder": "encoder_model.onnx",
            "embedding": "embed_tokens.onnx", "vocabulary": "tokenizer.json",
            "patches": (side // PATCH) ** 2 + 1, "layers": text.decoder_layers,
            "heads": text.decoder_attention_heads, "head_size": text.d_model // text.decoder_attention_heads,
            "vocabulary_size": text.vocab_size, "max_length": MAX_LENGTH, "begin_token": BEGIN, "first_token": FIRST,
            "end_token": END, "special_tokens": list(range(N_MARKS)), "no_repeat": NO_REPEAT,
        },
    }


def reference_picture(number: int) -> Any:
    """Nine plain squares with a texture over them; tests/contract/test_captioner.c draws the same."""
    noise = (number * 2654435761 + 1) & 0xFFFFFFFF
    colours = []
    for _ in range(27):
        noise = (noise * 1664525 + 1013904223) & 0xFFFFFFFF
        colours.append(noise >> 24)
    cell = -(-tiny.SIDE // 3)
    return torch.tensor([[[(colours[(y // cell * 3 + x // cell) * 3 + channel] + (7 * x + 13 * y + number) % 32)
                           & 255 for channel in range(3)] for x in range(tiny.SIDE)] for y in range(tiny.SIDE)])


def write_reference(model: Any, tokenizer: Any, path: str) -> None:
    pictures = torch.stack([reference_picture(i) for i in range(REFERENCE_IMAGES)])
    pixels = ((pictures / 255 - torch.tensor(MEAN)) / torch.tensor(STD)).permute(0, 3, 1, 2)
    n_patches = (tiny.SIDE // PATCH) ** 2 + 1
    ids = [model.config.image_token_id] * n_patches + tokenizer.encode(QUESTIONS["caption"]).ids
    ids = torch.tensor([ids] * REFERENCE_IMAGES)
    reference: dict[str, Any] = {"n_beams": REFERENCE_BEAMS}
    for name, beams in (("greedy", 1), ("beams", REFERENCE_BEAMS)):
        with torch.inference_mode():
            rows = model.generate(
                input_ids=ids, pixel_values=pixels, attention_mask=torch.ones_like(ids), num_beams=beams,
                max_length=MAX_LENGTH, forced_bos_token_id=FIRST, no_repeat_ngram_size=NO_REPEAT,
                early_stopping=False, do_sample=False).tolist()
        rows = [row[:row.index(2, 1) + 1] if 2 in row[1:] else row for row in rows]
        texts = [tokenizer.decode(row, skip_special_tokens=True) for row in rows]
        reference[name] = [{"ids": row, "text": text} for row, text in zip(rows, texts, strict=True)]
        print(f"{name}: {len(set(texts))} different captions, {sum(row[-1] == 2 for row in rows)} end")
    pathlib.Path(path).write_text(json.dumps(reference, ensure_ascii=False) + "\n", "utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--weights", metavar="DIR_OR_NAME")
    source.add_argument("--random", choices=("base", "tiny"))
    parser.add_argument("--reference", metavar="FILE", help="with --random tiny")
    parser.add_argument("--int8", action="store_true")
    parser.add_argument("out", metavar="OUT_DIR")
    arguments = parser.parse_args()
    if arguments.reference and arguments.random != "tiny":
        parser.error("--reference needs --random tiny")
    torch.manual_seed(RANDOM_SEED)
    made = {"tiny": tiny_model, "base": base_model}
    model, tokenizer, side = (public_model(arguments.weights) if arguments.weights
                              else made[arguments.random]())
    model.eval().requires_grad_(False)
    name = pathlib.PurePath(arguments.weights or f"florence-2-random-{arguments.random}").name
    if arguments.reference:  # first: the exporter leaves traces in the model
        write_reference(model, tokenizer, arguments.reference)
    with Replaced(arguments.out) as folder:
        tokenizer.save(str(folder / "tokenizer.json"), pretty=False)
        write_graphs(model, side, folder)
        if arguments.int8:
            quantize_text_graphs(folder)
        write_manifest(folder, manifest_of(model, side, name, folder))


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: Apache-2.0
"""Tiny checkpoints with seeded random weights, laid out as transformers saves them.

tools/fixtures/make_checkpoint_references.py records what transformers computes from them; run it again after
any change here."""
import functools
import json
import math
import pathlib
import random
import struct
import sys

TOKENIZERS = pathlib.Path(__file__).resolve().parents[1] / "data" / "tokenizers"
WIDTH, MLP, LAYERS, PATCH, SIDE = 64, 96, 2, 8, 32
ENCODER = {"hidden_size": WIDTH, "intermediate_size": MLP, "num_hidden_layers": LAYERS,
           "num_attention_heads": 4}
VISION = {**ENCODER, "image_size": SIDE, "patch_size": PATCH}
STRETCH = {"image_processor_type": "SiglipImageProcessor", "size": {"height": SIDE, "width": SIDE},
           "resample": 3, "image_mean": [0.5] * 3, "image_std": [0.5] * 3}
CHAT_TOKENS = ["<|im_start|>", "<fake_token_around_image>", "<global-img>", "<image>",
               "<end_of_utterance>"]


def layer(name, *shape, bias=True):
    return {f"{name}.weight": shape, **({f"{name}.bias": shape[:1]} if bias else {})}


def below(prefix, shapes):
    return {prefix + name: shape for name, shape in shapes.items()}


def stack(prefix, shapes):
    return {f"{prefix}.{i}.{name}": shape for i in range(LAYERS) for name, shape in shapes.items()}


def siglip_mlp():
    return layer("mlp.fc1", MLP, WIDTH) | layer("mlp.fc2", WIDTH, MLP)


def siglip_encoder():
    shapes = layer("layer_norm1", WIDTH) | layer("layer_norm2", WIDTH) | siglip_mlp()
    for name in ("q", "k", "v", "out"):
        shapes |= layer(f"self_attn.{name}_proj", WIDTH, WIDTH)
    return stack("encoder.layers", shapes)


def siglip_vision(head=True):
    shapes = (layer("embeddings.patch_embedding", WIDTH, 3, PATCH, PATCH)
              | {"embeddings.position_embedding.weight": ((SIDE // PATCH) ** 2, WIDTH)}
              | siglip_encoder() | layer("post_layernorm", WIDTH))
    pooling = ({"probe": (1, 1, WIDTH), "attention.in_proj_weight": (3 * WIDTH, WIDTH),
                "attention.in_proj_bias": (3 * WIDTH,)} | layer("attention.out_proj", WIDTH, WIDTH)
               | layer("layernorm", WIDTH) | siglip_mlp())
    return shapes | (below("head.", pooling) if head else {})


def siglip():
    text = ({"embeddings.token_embedding.weight": (900, WIDTH),
             "embeddings.position_embedding.weight": (16, WIDTH)} | siglip_encoder()
            | layer("final_layer_norm", WIDTH) | layer("head", WIDTH, WIDTH))
    config = {"model_type": "siglip", "architectures": ["SiglipModel"], "vision_config": VISION,
              "text_config": {**ENCODER, "vocab_size": 900, "max_position_embeddings": 16}}
    shapes = ({"logit_scale": (1,), "logit_bias": (1,)} | below("text_model.", text)
              | below("vision_model.", siglip_vision()))
    tokenizer = json.loads((TOKENIZERS / "siglip.json").read_text(encoding="utf-8"))
    # As the published file: nothing about padding, and a <pad> that the model was not trained with.
    tokenizer["padding"] = None
    tokenizer["model"]["vocab"][0][0] = "<pad>"
    tokenizer["added_tokens"].insert(0, {**tokenizer["added_tokens"][0], "id": 0, "content": "<pad>"})
    return "F32", shapes, {"config.json": config, "preprocessor_config.json": STRETCH,
                           "tokenizer.json": tokenizer}


def siglip_classifier():
    config = {"model_type": "siglip", "architectures": ["SiglipForImageClassification"],
              "vision_config": VISION, "text_config": ENCODER}
    shapes = below("vision_model.", siglip_vision()) | layer("classifier", 2, WIDTH)
    return "F32", shapes, {"config.json": config, "preprocessor_config.json": STRETCH}


def siglip_vision_only():
    config = {"model_type": "siglip_vision_model", "architectures": ["SiglipVisionModel"], **VISION}
    processor = {"image_processor": {**STRETCH, "resample": 2, "image_mean": [0.4, 0.5, 0.6]}}
    return "BF16", siglip_vision(), {"config.json": config, "processor_config.json": processor}


def dinov2(gated=False):
    block = layer("norm1", WIDTH) | layer("norm2", WIDTH)
    for name in ("attention.query", "attention.key", "attention.value", "output.dense"):
        block |= layer(f"attention.{name}", WIDTH, WIDTH)
    block |= {"layer_scale1.lambda1": (WIDTH,), "layer_scale2.lambda1": (WIDTH,)}
    block |= (layer("mlp.weights_in", 2 * 88, WIDTH) | layer("mlp.weights_out", WIDTH, 88) if gated
              else layer("mlp.fc1", 2 * WIDTH, WIDTH) | layer("mlp.fc2", WIDTH, 2 * WIDTH))
    shapes = ({"embeddings.cls_token": (1, 1, WIDTH), "embeddings.mask_token": (1, WIDTH),
               "embeddings.position_embeddings": (1, 1 + 7 * 7, WIDTH)}
              | layer("embeddings.patch_embeddings.projection", WIDTH, 3, PATCH, PATCH)
              | stack("encoder.layer", block) | layer("layernorm", WIDTH))
    config = {"model_type": "dinov2", "architectures": ["Dinov2Model"], **VISION,
              "image_size": 7 * PATCH, "mlp_ratio": 2, "use_swiglu_ffn": gated}
    processor = {"image_processor_type": "BitImageProcessor", "size": {"shortest_edge": 37},
                 "do_center_crop": True, "crop_size": {"height": SIDE, "width": SIDE}, "resample": 3,
                 "image_mean": [0.485, 0.456, 0.406], "image_std": [0.229, 0.224, 0.225]}
    return "F32", shapes, {"config.json": config, "preprocessor_config.json": processor}


def dinov2_classifier():
    _, shapes, files = dinov2(gated=True)
    files["config.json"]["architectures"] = ["Dinov2ForImageClassification"]
    return "F16", below("dinov2.", shapes) | layer("classifier", 2, 2 * WIDTH), files


def smolvlm():
    tokenizer = json.loads((TOKENIZERS / "smol.json").read_text(encoding="utf-8"))
    first = len(tokenizer["model"]["vocab"])
    tokenizer["added_tokens"] += [
        {"id": first + i, "content": content, "special": True, "normalized": False,
         "single_word": False, "lstrip": False, "rstrip": False}
        for i, content in enumerate(CHAT_TOKENS)]
    n_tokens = first + len(CHAT_TOKENS)
    block = {"input_layernorm.weight": (WIDTH,), "post_attention_layernorm.weight": (WIDTH,)}
    for name, rows, columns in (
            ("self_attn.q", WIDTH, WIDTH), ("self_attn.k", WIDTH // 2, WIDTH),
            ("self_attn.v", WIDTH // 2, WIDTH), ("self_attn.o", WIDTH, WIDTH),
            ("mlp.gate", MLP, WIDTH), ("mlp.up", MLP, WIDTH), ("mlp.down", WIDTH, MLP)):
        block |= layer(f"{name}_proj", rows, columns, bias=False)
    text = ({"embed_tokens.weight": (n_tokens, WIDTH), "norm.weight": (WIDTH,)}
            | stack("layers", block))
    shapes = (below("model.vision_model.", siglip_vision(head=False))
              | below("model.text_model.", text) | {"lm_head.weight": (n_tokens, WIDTH)}
              | {"model.connector.modality_projection.proj.weight": (WIDTH, 4 * WIDTH)})
    config = {"model_type": "idefics3", "architectures": ["Idefics3ForConditionalGeneration"],
              "scale_factor": 2, "image_token_id": first + CHAT_TOKENS.index("<image>"),
              "pad_token_id": 2, "vision_config": VISION,
              "text_config": {**ENCODER, "model_type": "llama", "num_key_value_heads": 2,
                              "vocab_size": n_tokens, "rms_norm_eps": 1e-5, "rope_theta": 100000}}
    return "BF16", shapes, {"config.json": config, "tokenizer.json": tokenizer}


KINDS = {"dinov2": dinov2, "dinov2-classifier": dinov2_classifier, "siglip": siglip,
         "siglip-classifier": siglip_classifier, "siglip-vision": siglip_vision_only,
         "smolvlm": smolvlm}


@functools.cache
def tensor_bytes(name, shape, dtype):
    """Values that keep activations near 1, as a trained model's do."""
    numbers = random.Random(name)
    is_gain = len(shape) == 1 and not name.endswith("bias")
    spread = 0.3 if len(shape) == 1 else 2 / math.sqrt(math.prod(shape[1:]))
    values = [is_gain + spread * (2 * numbers.random() - 1) for _ in range(math.prod(shape))]
    if dtype == "BF16":
        return b"".join(struct.pack("<f", value)[2:] for value in values)
    return struct.pack(f"<{len(values)}{'e' if dtype == 'F16' else 'f'}", *values)


def safetensors(dtype, shapes):
    """The header is not padded, so that the data is unaligned, as early writers left it."""
    header, data = {"__metadata__": {"format": "pt"}}, bytearray()
    for name, shape in shapes.items():
        values = tensor_bytes(name, shape, dtype)
        header[name] = {"dtype": dtype, "shape": shape,
                        "data_offsets": [len(data), len(data) + len(values)]}
        data += values
    text = json.dumps(header).encode()
    text += b" " * (1 - len(text) % 2)
    return struct.pack("<Q", len(text)) + text + data


def write(kind, folder):
    """Write a checkpoint of one of KINDS into `folder`, and return that."""
    dtype, shapes, files = KINDS[kind]()
    folder = pathlib.Path(folder)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "model.safetensors").write_bytes(safetensors(dtype, shapes))
    for name, content in files.items():
        (folder / name).write_text(json.dumps(content), encoding="utf-8")
    return folder


if __name__ == "__main__":
    write(sys.argv[1], sys.argv[2])

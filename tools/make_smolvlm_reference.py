#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Record the captions that transformers writes with SmolVLM in float32 for ten sample images.

    make_smolvlm_reference.py CHECKPOINT > tests/data/captioner/smolvlm-reference.json

CHECKPOINT is a folder with the files of HuggingFaceTB/SmolVLM-256M-Instruct. Needs torch, transformers and pillow.
tests/published/test_smolvlm.py compares the program's tokens with the result.
"""
import json
import pathlib
import sys

import numpy as np
import torch
import transformers
from PIL import Image

ROOT = pathlib.Path(__file__).resolve().parents[1]
SAMPLES = ["balloon-1", "balloon-4", "candle-1", "candle-3", "clock-2", "mug-1", "mug-4", "mushroom-2",
           "traffic-light-1", "traffic-light-5"]
N_BEAMS, N_WITH_BEAMS = 3, 2  # the first samples are also captioned with beam search
# As in src/adapters/describers/captioning/smolvlm_model.c and the model's manifest.
QUESTION = "What is the main subject of this image?"
ANSWER_START = "The main subject is"
MAX_LENGTH = 20
SIDE = 512


class Captioner:
    """The prompt comes from the model's own processor; the image is stretched to a square in one step."""

    def __init__(self, checkpoint: str) -> None:
        self.model = transformers.AutoModelForImageTextToText.from_pretrained(checkpoint, dtype=torch.float32).eval()
        self.processor = transformers.AutoProcessor.from_pretrained(checkpoint)
        chat = [{"role": "user", "content": [{"type": "image"}, {"type": "text", "text": QUESTION}]}]
        text = self.processor.apply_chat_template(chat, add_generation_prompt=True) + " " + ANSWER_START
        self.ids = self.processor(text=text, images=[Image.new("RGB", (SIDE, SIDE))], do_image_splitting=False,
                                  return_tensors="pt")["input_ids"]

    def caption(self, path: str, n_beams: int = 1) -> list[int]:
        """The last token of the prompt and the generated ones."""
        image = Image.open(path).convert("RGB").resize((SIDE, SIDE), Image.Resampling.BICUBIC)
        pixels = (torch.from_numpy(np.array(image)).float() / 127.5 - 1).permute(2, 0, 1)[None, None]
        with torch.inference_mode():
            tokens = self.model.generate(input_ids=self.ids, attention_mask=torch.ones_like(self.ids), pixel_values=pixels,
                                         do_sample=False, num_beams=n_beams, max_new_tokens=MAX_LENGTH - 1)
        return [int(token) for token in tokens[0, self.ids.shape[1] - 1:]]


def main() -> None:
    captioner = Captioner(sys.argv[1])
    rows = []
    for name, n_beams in [(name, 1) for name in SAMPLES] + [(name, N_BEAMS) for name in SAMPLES[:N_WITH_BEAMS]]:
        tokens = captioner.caption(str(ROOT / "samples" / f"{name}.jpg"), n_beams)
        text = captioner.processor.decode(tokens[1:], skip_special_tokens=True).strip()
        rows.append(json.dumps({"image": f"{name}.jpg", "beams": n_beams, "text": text, "tokens": tokens}))
    print(f'{{"transformers": "{transformers.__version__}", "captions": [\n' + ",\n".join(rows) + "\n]}")


if __name__ == "__main__":
    main()

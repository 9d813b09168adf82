#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How well the named groups of Flickr8k lead to a photo, judged by the captions that people wrote.

usage: bench_library.py PROGRAM [--effort LEVEL ...] [--sheets FOLDER]

A text model that the program does not use stands in for a person: given a photo's captions, it
opens the group with the most similar name. "Found" is the share of photos that are in that group.
"Bits" credits each of them with log2(all photos / the group's size), so huge groups gain little.
Groups with the same name share the credit, and a group of one photo earns none.
--sheets draws contact sheets of 50 groups, on which to judge whether their names are true.
needs: numpy pillow openvino "tokenizers<1" huggingface_hub
"""
import argparse
import collections
import csv
import json
import math
import pathlib
import re
import subprocess
from typing import Any, NamedTuple

import numpy as np
import numpy.typing as npt
import openvino
import photo_sets
from huggingface_hub import hf_hub_download
from PIL import Image, ImageDraw, ImageOps
from tokenizers import Tokenizer

type Vector = npt.NDArray[np.float32]

TEXT_MODEL = "Xenova/all-MiniLM-L6-v2"
TEXT_MODEL_REVISION = "751bff37182d3f1213fa05d7196b954e230abad9"
MAX_TOKENS = 96
SHEETS, ROWS, COLUMNS = 5, 10, 12
CELL, TITLE = 128, 20  # pixels


class Group(NamedTuple):
    name: str
    files: list[str]


class TextEncoder:
    def __init__(self) -> None:
        tokenizer, graph = (hf_hub_download(TEXT_MODEL, file, revision=TEXT_MODEL_REVISION)
                            for file in ("tokenizer.json", "onnx/model.onnx"))
        self.tokenizer = Tokenizer.from_file(tokenizer)
        self.tokenizer.no_padding()
        self.tokenizer.enable_truncation(MAX_TOKENS)
        self.model = openvino.compile_model(graph, "CPU", {"INFERENCE_PRECISION_HINT": "f32"})

    def embed(self, text: str) -> Vector:
        """The mean of the token embeddings, with length 1."""
        tokens = self.tokenizer.encode(text)
        inputs = {"input_ids": tokens.ids, "attention_mask": tokens.attention_mask,
                  "token_type_ids": tokens.type_ids}
        mean = self.model({name: np.array([ids]) for name, ids in inputs.items()})[0][0].mean(0)
        return np.asarray(mean / np.linalg.norm(mean))


def read_captions() -> dict[str, str]:
    """All captions of each photo, by its path."""
    captions = collections.defaultdict(list)
    with photo_sets.load("captions")[0].file.open(encoding="utf-8", newline="") as table:
        for row in csv.DictReader(table):
            captions[row["image"]].append(row["caption"])
    return {str(photo.file): " ".join(captions[photo.file.name])
            for photo in photo_sets.load("flickr8k")}


def groups_and_themes(result: dict[str, Any]) -> tuple[list[Group], list[Group]]:
    groups = {each["name"]: Group(re.sub(r" \(\d+\)$", "", each["description"]), each["image_ids"])
              for each in result["clusters"]}
    themes = [Group(theme["description"],
                    [file for number in theme["clusters"] for file in groups[number].files])
              for theme in result["themes"]]
    return list(groups.values()), themes


def score(groups: list[Group], queries: dict[str, Vector], encoder: TextEncoder) -> str:
    by_name = collections.defaultdict(list)
    for group in groups:
        if len(group.files) > 1:
            by_name[group.name].append(set(group.files))
    names = np.array([encoder.embed(name) for name in by_name])
    choices = list(by_name.values())
    found = bits = 0.0
    for file, query in queries.items():
        opened = choices[np.argmax(names @ query)]
        for files in opened:
            if file in files:
                found += 1 / len(opened)
                bits += math.log2(len(queries) / len(files)) / len(opened)
    return f"found {found / len(queries):.0%}, {bits / len(queries):.2f} bits"


def draw_sheets(groups: list[Group], prefix: pathlib.Path) -> None:
    """Groups are drawn in proportion to their size, as a user would meet them."""
    rng = np.random.default_rng(1)
    named = [group for group in groups if group.name.lower() != "other photos"]
    sizes = np.array([len(group.files) for group in named])
    drawn = rng.choice(len(named), (SHEETS, ROWS), replace=False, p=sizes / sizes.sum())
    prefix.parent.mkdir(parents=True, exist_ok=True)
    for page, numbers in enumerate(drawn, 1):
        sheet = Image.new("RGB", (COLUMNS * CELL, ROWS * (TITLE + CELL)), "white")
        for row, group in enumerate(named[number] for number in numbers):
            top = row * (TITLE + CELL)
            ImageDraw.Draw(sheet).text((2, top), group.name, "black", font_size=TITLE - 4)
            for column, file in enumerate(rng.permutation(sorted(group.files))[:COLUMNS]):
                with Image.open(file) as photo:
                    sheet.paste(ImageOps.fit(photo, (CELL, CELL)), (column * CELL, top + TITLE))
        sheet.save(f"{prefix}-{page}.jpg", quality=90)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("--effort", nargs="+", default=["auto"], metavar="LEVEL")
    parser.add_argument("--sheets", type=pathlib.Path, metavar="FOLDER")
    args = parser.parse_args()
    captions, encoder = read_captions(), TextEncoder()
    queries = {file: encoder.embed(text) for file, text in captions.items()}
    for effort in args.effort:
        result = json.loads(subprocess.check_output(
            [args.program, "cluster", "--quiet", "--format", "json", "--effort", effort,
             photo_sets.folder("flickr8k")]))
        groups, themes = groups_and_themes(result)
        broad = sum(each["size"] for each in result["clusters"] if each["broad"]) / len(queries)
        heaps = [len(group.files) / len(queries) for group in groups
                 if group.name.startswith(("more ", "other photos"))]
        print(f"{effort:6} {len(groups)} groups: {score(groups, queries, encoder)}; "
              f"{len(themes)} themes: {score(themes, queries, encoder)}; "
              f"{sum(heaps):.0%} in heaps, at most {max(heaps, default=0):.1%} in one; "
              f"{broad:.0%} under a broad name", flush=True)
        if args.sheets:
            draw_sheets(groups, args.sheets / effort)


if __name__ == "__main__":
    main()

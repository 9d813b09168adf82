# SPDX-License-Identifier: Apache-2.0
"""The vocabulary's tables and text embeddings in data/concepts, for the scripts that make them."""
import hashlib
import pathlib
import struct
from collections.abc import Iterator
from typing import NamedTuple

import numpy as np
import numpy.typing as npt

TABLES = pathlib.Path(__file__).resolve().parents[2] / "data/concepts"
NARROW_TABLES = ("specific-names.tsv", "deep-names.tsv")
NO_PROMPT = "-"
KEY_DIGITS = 16
FILE_ROWS = 5000  # keeps a file below 4 MB
NARROW_STEP = 0.0032  # about 6 bits, which err less than the int8 text encoder does
HEAD = struct.Struct("<8sII64s64s")
type Matrix = npt.NDArray[np.float32]


class Entry(NamedTuple):
    english: str
    kind: str    # the level of a name, or the kind of a modifier
    prompt: str  # empty for a name that competes with no other; see plural_prompts()
    is_name: bool


def table(name: str, columns: int) -> Iterator[list[str]]:
    for line in (TABLES / name).read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            yield (line.split("\t") + [""] * columns)[:columns]


def name_prompt(singular: str, phrase: str) -> str:
    article = "an" if singular[0] in "aeiouAEIOU" else "a"
    return "" if phrase == NO_PROMPT else f"a photo of {phrase or f'{article} {singular}'}"


def entries() -> list[Entry]:
    """Names, then modifiers, with the prompts of src/adapters/describers/concepts/vocabulary_tables.c."""
    names = [Entry(singular, level.split()[0], name_prompt(singular, phrase), True)
             for _, level, singular, *_, phrase in table("everyday-names.tsv", 8)]
    return names + [Entry(english, kind, prompt, False) for kind, english, _, prompt in table("modifiers.tsv", 4)]


def plural_prompts() -> list[str]:
    """Those of the names that descriptions never compare an image with, for the user who types one."""
    return [name_prompt(singular, plural)
            for _, _, singular, plural, *_, phrase in table("everyday-names.tsv", 8) if phrase == NO_PROMPT]


def scene_prompts() -> list[str]:
    """Two per scene, as in src/adapters/describers/concepts/theme_tables.c."""
    plurals = {singular: plural for _, _, singular, plural in table("everyday-names.tsv", 4)}
    scenes = [(subject.partition(":")[0], phrase) for phrase, _, _, subjects in table("scenes.tsv", 4) for subject in subjects.split(", ")]
    return [f"{name_prompt(subject, form)} {phrase}" for subject, phrase in scenes for form in ("", plurals[subject])]


def aspect_prompts() -> list[str]:
    return [prompt for *_, prompts in table("aspects.tsv", 5) for prompt in prompts.split(", ")]


def narrow_names(file: str) -> dict[str, str]:
    """The prompt of each singular."""
    return {row[0]: name_prompt(row[0], row[4]) for row in table(file, 5)}


def facet_prompts() -> list[str]:
    """Those of each facet's noun and details, as in src/adapters/describers/concepts/facet_table.c."""
    phrases, noun = set(), ""
    for english, *_, last in table("attributes.tsv", 5):
        noun = last if english == "facet" else noun
        if noun and "{" not in english:
            phrases.add(noun if english == "facet" else english.removeprefix("-").replace("_", noun))
    return sorted(f"a photo of a {phrase}" for phrase in phrases)


def prompts_by_file() -> list[list[str]]:
    """The first file has all that a run without SigLIP needs."""
    first = {entry.prompt for entry in entries()} | {row[4] for row in table("attributes.tsv", 5) if row[3] == "colour"}
    tables = [*(list(narrow_names(file).values()) for file in NARROW_TABLES), facet_prompts()]
    return [sorted({*first, *plural_prompts(), *scene_prompts(), *aspect_prompts()} - {""}),
            *(prompts[start:start + FILE_ROWS] for prompts in tables for start in range(0, len(prompts), FILE_ROWS))]


def embeddings_path(weights_sha256: str, number: int) -> pathlib.Path:
    return TABLES / f"text-vectors-{weights_sha256[:KEY_DIGITS]}-{number}.i8"


def text_key(text: str) -> bytes:
    return hashlib.sha256(text.encode()).hexdigest()[:KEY_DIGITS].encode()


def row_type(dim: int) -> np.dtype[np.void]:
    return np.dtype([("key", f"S{KEY_DIGITS}"), ("levels", np.int8, (dim,))])


def write_embeddings(weights_sha256: str, number: int, texts: list[str], rows: Matrix) -> None:
    """The format of src/adapters/stores/vector_files/precomputed_vectors.c.

    Each dimension has its own range, because a few are far larger than the rest. The narrow names, from file 2 on,
    are rounded more coarsely, so that they compress. Their grid is fixed, so that writing them again adds no error.
    """
    low, high = rows.min(axis=0), rows.max(axis=0)
    centres, steps = (high + low) / 2, np.maximum((high - low) / 254, 1e-12)
    if number > 1:
        steps = np.maximum((high - low) / 252, NARROW_STEP)  # leaves a level at each end for the centre's shift
        centres = np.round(centres / steps) * steps
    packed = np.empty(len(texts), row_type(rows.shape[1]))
    packed["key"] = [text_key(text) for text in texts]
    packed["levels"] = np.round((rows - centres) / steps)
    body = np.concatenate([centres, steps]).astype("<f4").tobytes() + packed[np.argsort(packed["key"])].tobytes()
    head = HEAD.pack(b"ICATEXT1", *rows.shape, weights_sha256.encode(), hashlib.sha256(body).hexdigest().encode())
    embeddings_path(weights_sha256, number).write_bytes(head + body)


def stored_embeddings(weights_sha256: str) -> dict[bytes, Matrix]:
    """All shipped embeddings, by text_key()."""
    known: dict[bytes, Matrix] = {}
    for path in sorted(TABLES.glob(f"text-vectors-{weights_sha256[:KEY_DIGITS]}-*.i8"), reverse=True):
        data = path.read_bytes()
        dim = HEAD.unpack_from(data)[2]
        centres, steps = np.frombuffer(data, "<f4", 2 * dim, HEAD.size).reshape(2, dim)
        packed = np.frombuffer(data, row_type(dim), offset=HEAD.size + 8 * dim)
        known |= zip(packed["key"], centres + packed["levels"] * steps, strict=True)
    return known


def read_embeddings(weights_sha256: str, texts: list[str]) -> Matrix:
    """One unit row per text; zeros for an empty text."""
    known = stored_embeddings(weights_sha256)
    dim = len(next(iter(known.values())))
    rows = np.array([known[text_key(text)] if text else np.zeros(dim) for text in texts], np.float32)
    unit: Matrix = rows / np.maximum(np.linalg.norm(rows, axis=1, keepdims=True), 1e-12)
    return unit


def all_names() -> tuple[list[str], Matrix]:
    """Every singular that has an embedding, and those embeddings."""
    prompts = {entry.english: entry.prompt for entry in entries() if entry.is_name and entry.prompt}
    for file in NARROW_TABLES:
        prompts |= narrow_names(file)
    return list(prompts), read_embeddings(next(table("vocabulary-biases.tsv", 3))[2], list(prompts.values()))

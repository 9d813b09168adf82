# SPDX-License-Identifier: Apache-2.0
"""Feature tables: everything that grouping, naming and deduplication need from an image, as Arrow columns."""

import ctypes
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import pairwise, repeat
from typing import Any

import numpy as np
import numpy.typing as npt
import pyarrow as pa

from . import native
from .native import QUALITY_SCORES
from .options import Option, as_texts
from .vectors import pointer
from .watching import Watch, watch

_FLOAT_BYTES = np.dtype(np.float32).itemsize
_OFFSETS = {pa.binary(): np.int32, pa.large_binary(): np.int64}


def schema() -> pa.Schema:
    """`details` and `miniature` are opaque. A row with an `error` has nothing else but its `path`."""
    return pa.schema([
        ("path", pa.string()), ("error", pa.string()), ("sha256", pa.string()), ("format", pa.string()),
        ("file_bytes", pa.int64()), ("width", pa.int32()), ("height", pa.int32()), ("flags", pa.list_(pa.string())),
        *((name, pa.float32()) for name in QUALITY_SCORES),
        ("embedding", pa.list_(pa.float32())), ("details", pa.large_binary()), ("miniature", pa.large_binary()),
    ])


def _encode(name: str) -> bytes:
    return name.encode(errors="backslashreplace")


def _as_row(found: native.Features) -> dict[str, Any]:
    if found.error is not None:
        return {"error": found.error.decode(errors="replace")}
    return {
        "sha256": found.sha256.decode(), "format": found.format.decode(), "file_bytes": found.file_bytes,
        "width": found.width, "height": found.height,
        "flags": [name for bit, name in enumerate(QUALITY_SCORES) if found.flags >> bit & 1],
        **dict(zip(QUALITY_SCORES, found.quality, strict=True)),
        "embedding": np.frombuffer(ctypes.string_at(found.embedding, found.dim * _FLOAT_BYTES), np.float32),
        "details": ctypes.string_at(found.details.data, found.details.size),
        "miniature": ctypes.string_at(found.miniature.data, found.miniature.size),
    }


def extract(watching: Watch, run: ctypes.c_void_p, names: Sequence[str], contents: Iterable[bytes]) -> pa.Table:
    """Pass the files through an open run."""
    rows: list[dict[str, Any]] = []

    def visit(_context: int | None, image: int, found: Any) -> int:
        rows.append({"path": names[image], **_as_row(found.contents)})
        return 1

    for name, content in zip(names, contents, strict=True):
        watching.call("icai_run_add_image", run, _encode(name), bytes(content), len(content))
    watching.call("icai_run_features", run, native.VISIT(visit), None)
    if len(rows) != len(names):  # ctypes swallows what a callback raises
        raise MemoryError(f"Only {len(rows)} of {len(names)} images' features could be copied.")
    return pa.Table.from_pylist(rows, schema())


def embeddings_of(table: pa.Table, name: str = "embedding") -> npt.NDArray[np.float32]:
    """A column as a matrix, without the rows that have none."""
    column = table[name].drop_null().combine_chunks()
    if not len(column):
        return np.empty((0, 0), np.float32)
    return np.ascontiguousarray(column.flatten().to_numpy(zero_copy_only=False), np.float32).reshape(len(column), -1)


def _borrow(table: pa.Table, name: str) -> Iterator[native.Bytes]:
    """Pointers into a binary column, valid as long as the table; empty for nulls and for a missing column."""
    if name not in table.column_names:
        yield from repeat(native.Bytes(), len(table))
        return
    column = table[name]
    if column.type not in _OFFSETS:
        raise TypeError(f"The column {name!r} must be binary, not {column.type}.")
    for chunk in filter(len, column.chunks):  # Arrow's scalars are copies, so the buffers are read directly
        _, offsets, data = chunk.buffers()
        bounds = np.frombuffer(offsets, _OFFSETS[column.type], len(chunk) + 1 + chunk.offset)[chunk.offset:].tolist()
        for (start, end), is_valid in zip(pairwise(bounds), chunk.is_valid().to_pylist(), strict=True):
            yield native.Bytes(data.address + start, end - start) if is_valid and end > start else native.Bytes()


def add_to_run(run: ctypes.c_void_p, table: pa.Table) -> None:
    """Add each row to an open run, which the table must outlive. The columns `error` and `miniature` may be missing."""
    errors = table["error"].to_pylist() if "error" in table.column_names else [None] * len(table)
    vectors = iter(embeddings_of(table))
    for path, error, has_vector, details, miniature in zip(
            table["path"].to_pylist(), errors, table["embedding"].is_valid().to_pylist(),
            _borrow(table, "details"), _borrow(table, "miniature"), strict=True):
        vector = next(vectors) if has_vector else None
        if error is not None or vector is None:
            stored = native.Features(error=_encode(error or "The row has no embedding."))
        else:
            stored = native.Features(embedding=vector.ctypes.data, dim=len(vector), details=details, miniature=miniature)
        native.call("icai_run_add_features", run, _encode(path), ctypes.byref(stored))


@contextmanager
def lend_siglip(run: ctypes.c_void_p, table: pa.Table) -> Iterator[None]:
    """Let a run that has the table's rows use the column `siglip`, if there is one, until the block ends."""
    if "siglip" in table.column_names:
        matrix = embeddings_of(table, "siglip")
        rows = iter(matrix)
        addresses = [next(rows).ctypes.data if is_valid else None for is_valid in table["siglip"].is_valid().to_pylist()]
        pointers = (ctypes.c_void_p * len(table))(*addresses)
        native.call("icai_run_set_siglip", run, pointers, matrix.shape[1])
    yield


def near_duplicates(table: pa.Table, **options: Option) -> npt.NDArray[np.int32]:
    """Each row's near-duplicate set, numbered from 0, or -1. Close embeddings are confirmed by the column `miniature`;
    without that column the distance alone decides, as for cluster() of vectors. Options: duplicate_threshold, threads."""
    has_vector = table["embedding"].is_valid().to_numpy()
    readable = table if has_vector.all() else table.filter(has_vector)
    sets = np.full(len(table), -1, np.int32)
    if len(readable):
        vectors = embeddings_of(readable)
        found = np.empty(len(vectors), np.int32)
        miniatures = (native.Bytes * len(found))(*_borrow(readable, "miniature")) if "miniature" in table.column_names else None
        texts = native.texts([text.encode() for text in as_texts(options)])
        with watch(False) as watching:
            watching.call("icai_near_duplicates", pointer(vectors), *vectors.shape, miniatures, texts, watching.monitor,
                          pointer(found))
        sets[has_vector] = found
    return sets

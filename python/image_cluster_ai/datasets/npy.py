# SPDX-License-Identifier: Apache-2.0
"""Embeddings as the rows of a NumPy .npy file."""

import tokenize
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO, Any

import numpy as np
import numpy.typing as npt

from .shard import (
    EMBEDDINGS_PER_SHARD,
    Entry,
    Row,
    Shard,
    SingleFileShard,
    UnsuitableFileError,
    embedding_row,
    reason_of,
)
from .storage import File

_ROWS_PER_READ = 4096


@dataclass(frozen=True)
class NpyShard(SingleFileShard):
    """A range of rows. Paths are file.npy#row."""
    file: File
    rows: range
    total_rows: int
    offset: int  # where the array's data starts
    dtype: str
    is_column_major: bool
    dimensions: int = 0

    def _numbers(self, stream: IO[bytes], first: int, count: int) -> npt.NDArray[Any]:
        size = np.dtype(self.dtype).itemsize
        stream.seek(self.offset + first * size)
        return np.frombuffer(stream.read(count * size), self.dtype, count)

    def _read(self, rows: range) -> npt.NDArray[Any]:
        with self.file.open() as stream:
            if self.is_column_major:
                return np.stack([self._numbers(stream, column * self.total_rows + rows.start, len(rows))
                                 for column in range(self.dimensions)], axis=1)
            return self._numbers(stream, rows.start * self.dimensions, len(rows) * self.dimensions).reshape(len(rows), -1)

    def entries(self) -> Iterator[Entry]:
        name = self.file.name
        for start in range(0, len(self.rows), _ROWS_PER_READ):
            rows = self.rows[start:start + _ROWS_PER_READ]
            try:
                vectors = self._read(rows)
            except (OSError, ValueError) as failure:
                yield from (Row(f"{name}#{row}", error=f"Cannot read the row: {reason_of(failure)}") for row in rows)
            else:
                yield from (embedding_row(f"{name}#{row}", vector, self.dimensions) for row, vector in zip(rows, vectors, strict=True))


def split(file: File) -> list[Shard]:
    """Cut a file into ranges of rows. Raises ValueError if it is damaged."""
    with file.open() as stream:
        is_first_version = np.lib.format.read_magic(stream) == (1, 0)
        read_header = np.lib.format.read_array_header_1_0 if is_first_version else np.lib.format.read_array_header_2_0
        try:
            shape, is_column_major, dtype = read_header(stream)
        except (tokenize.TokenError, SyntaxError, TypeError) as failure:
            raise ValueError("invalid header") from failure
        offset = stream.tell()
    if len(shape) != 2 or shape[1] < 1 or dtype.kind not in "fiu":
        raise UnsuitableFileError(f"{file.name} holds {dtype} of shape {shape}; embeddings are numbers of shape (rows, dimensions).")
    expected = offset + shape[0] * shape[1] * dtype.itemsize
    if file.size < expected:
        raise ValueError(f"it is truncated to {file.size:,} of {expected:,} bytes")
    rows = range(shape[0])
    return [NpyShard(file, rows[start:start + EMBEDDINGS_PER_SHARD], len(rows), offset, dtype.str, is_column_major, shape[1])
            for start in rows[::EMBEDDINGS_PER_SHARD]]

# SPDX-License-Identifier: Apache-2.0
"""Embeddings as `image-cluster-ai embed` prints them: per line, an object with `path` and either `embedding` or `error`."""

import functools
import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO, Any

from .shard import (
    Entry,
    Row,
    Shard,
    SingleFileShard,
    UnsuitableFileError,
    embedding_row,
    reason_of,
)
from .storage import File

BYTES_PER_SHARD = 256 << 20
_MAX_LINE_BYTES = 4 << 20  # as in src/cli/embed.c


def _read_line(stream: IO[bytes]) -> bytes:
    """Skips the rest of a line that is too long, which makes it invalid JSON."""
    line = rest = stream.readline(_MAX_LINE_BYTES)
    while rest and not rest.endswith(b"\n"):
        rest = stream.readline(_MAX_LINE_BYTES)
    return line


def _parse(line: bytes) -> dict[str, Any]:
    """Empty unless the line is a JSON object."""
    try:
        record = json.loads(line)
    except (ValueError, RecursionError):
        return {}
    return record if isinstance(record, dict) else {}


def _text(value: object) -> str:
    return str(value).encode(errors="backslashreplace").decode()  # JSON can hold lone surrogates


@dataclass(frozen=True)
class JsonLinesShard(SingleFileShard):
    """The lines that start in a range of bytes. One without a path is called file.jsonl@offset."""
    file: File
    start: int
    stop: int
    dimensions: int = 0

    def _row(self, line: bytes, offset: int) -> Row:
        record = _parse(line)
        path = _text(record.get("path") or f"{self.file.name}@{offset}")
        if record.get("error"):
            return Row(path, error=_text(record["error"]))
        try:
            return embedding_row(path, record["embedding"], self.dimensions)
        except (KeyError, TypeError, ValueError, OverflowError):
            return Row(path, error='"embedding" must be a list of numbers.' if record else "The line is not a valid JSON object.")

    def entries(self) -> Iterator[Entry]:
        try:
            with self.file.open() as stream:
                if self.start:
                    stream.seek(self.start - 1)
                    _read_line(stream)  # This line belongs to the previous shard.
                while (offset := stream.tell()) < self.stop and (line := _read_line(stream)):
                    if line.strip():
                        yield functools.partial(self._row, line, offset)
        except OSError as failure:
            yield Row(f"{self.file.name}@{self.start}", error=f"Cannot read the file: {reason_of(failure)}")


def split(file: File) -> list[Shard]:
    """Cut a file into ranges of bytes. Its first embedding sets the number of dimensions."""
    with file.open() as stream:
        records = (_parse(line) for line in iter(lambda: _read_line(stream), b"") if line.strip())
        embedding = next((record.get("embedding") for record in records if not record.get("error")), None)
    if not isinstance(embedding, list) or not embedding:
        raise UnsuitableFileError(f'{file.name} does not start with a line of JSON that has an "embedding".')
    return [JsonLinesShard(file, start, start + BYTES_PER_SHARD, len(embedding)) for start in range(0, file.size, BYTES_PER_SHARD)]

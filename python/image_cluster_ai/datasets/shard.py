# SPDX-License-Identifier: Apache-2.0
"""A shard is the unit of work: one task reads it, and a resumed run skips it as a whole."""

import functools
import hashlib
import os
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from itertools import islice
from typing import IO, NamedTuple

import numpy as np
import numpy.typing as npt

from .storage import File

MAX_IMAGE_BYTES = 1 << 30  # the default of --max-file-size
EMBEDDINGS_PER_SHARD = 32_768
_READ_AHEAD = 8


class Row(NamedTuple):
    """An image file's content, an embedding, or an error."""
    path: str
    content: bytes | None = None
    embedding: npt.NDArray[np.float32] | None = None
    error: str | None = None


# A row, or a function that reads it, so that skipped rows cost nothing. It is valid until the next entry is taken.
Entry = Row | Callable[[], Row]


class UnsuitableFileError(Exception):
    """A file is intact, but holds neither images nor embeddings."""


class Shard(ABC):
    """Subclasses are frozen dataclasses of files with their sizes and modification times."""

    dimensions: int = 0  # embedding size; 0 if the shard holds images

    @property
    def key(self) -> str:
        """An identifier that is stable across processes and runs, until a file's path, size or modification time changes."""
        return hashlib.sha256(ascii(self).encode()).hexdigest()[:32]

    @property
    def stamp(self) -> str:
        """Changes when a local file is written or replaced, even by one with the same `key`. Empty for remote storage, which
        sets the modification time itself."""
        states = [(file.identity[1], file.ctime_ns) for file in self._files() if file.identity]
        return hashlib.sha256(ascii(states).encode()).hexdigest()[:32] if states else ""

    @abstractmethod
    def _files(self) -> tuple[File, ...]: ...

    @property
    @abstractmethod
    def name(self) -> str:
        """The shard's name in error messages."""

    @property
    def has_remote_rows(self) -> bool:
        """Whether each row takes its own request. Such entries stay valid, and several are read at once to hide the latency."""
        return False

    @abstractmethod
    def entries(self) -> Iterator[Entry]:
        """Yield the entries in a stable order. Damaged data gives error rows; only StorageError is raised."""


class SingleFileShard(Shard):
    """All or part of one file."""

    file: File

    def _files(self) -> tuple[File, ...]:
        return (self.file,)

    @property
    def name(self) -> str:
        return self.file.name


def _select(entries: Iterator[Entry], numbers: Collection[int]) -> Iterator[Entry]:
    wanted = set(numbers)
    return (entry for number, entry in enumerate(islice(entries, max(wanted, default=-1) + 1)) if number in wanted)


def _read(entry: Entry) -> Row:
    return entry if isinstance(entry, Row) else entry()


def read_rows(shard: Shard, numbers: Collection[int] | None = None) -> Iterator[Row]:
    """All rows of a shard, or those with the given numbers (from 0, counting error rows), in the shard's order."""
    entries = shard.entries() if numbers is None else _select(shard.entries(), numbers)
    if not shard.has_remote_rows:
        yield from map(_read, entries)
        return
    with ThreadPoolExecutor(_READ_AHEAD) as pool:
        pending = deque(pool.submit(_read, entry) for entry in islice(entries, _READ_AHEAD))
        while pending:
            yield pending.popleft().result()
            pending.extend(pool.submit(_read, entry) for entry in islice(entries, 1))


def reason_of(failure: Exception) -> str:
    """One line that can end a sentence."""
    text = getattr(failure, "strerror", None) or str(failure) or type(failure).__name__
    return " ".join(text.encode(errors="backslashreplace").decode().split()).rstrip(".") + "."


def image_row(path: str, stream: IO[bytes], size: int) -> Row:
    if size > MAX_IMAGE_BYTES:
        return Row(path, error=f"The file has {size:,} bytes; the limit is {MAX_IMAGE_BYTES:,}.")
    return Row(path, stream.read())


def file_row(path: str, file: File) -> Row:
    try:
        if file.is_folder:
            raise OSError("The folder cannot be listed")
        with file.open() as stream:
            size = stream.seek(0, os.SEEK_END)
            stream.seek(0)
            return image_row(path, stream, size)
    except (OSError, ValueError) as failure:  # ValueError: a path with a null byte
        return Row(path, error=f"Cannot read {file.name}: {reason_of(failure)}")


def embedding_row(path: str, values: npt.ArrayLike, dimensions: int) -> Row:
    embedding = np.asarray(values, np.float32)
    if embedding.shape != (dimensions,):
        return Row(path, error=f"The embedding has {embedding.size} dimensions instead of {dimensions}.")
    if not np.isfinite(embedding).all():
        return Row(path, error="The embedding contains NaN or infinity.")
    if not embedding.any():
        return Row(path, error="The embedding is all zeros.")
    return Row(path, embedding=embedding)


@dataclass(frozen=True)
class FileShard(Shard):
    """Image files."""
    files: tuple[File, ...]

    def _files(self) -> tuple[File, ...]:
        return self.files

    @property
    def name(self) -> str:
        first, last = self.files[0].name, self.files[-1].name
        return first if first == last else f"the files {first} to {last}"

    @property
    def has_remote_rows(self) -> bool:
        return any(file.storage.prefix for file in self.files)

    def entries(self) -> Iterator[Entry]:
        return (functools.partial(file_row, file.name, file) for file in self.files)


@dataclass(frozen=True)
class BrokenShard(SingleFileShard):
    """A file that is missing or could not be opened: one error row."""
    file: File
    error: str
    dimensions: int = 0

    def entries(self) -> Iterator[Entry]:
        yield Row(self.file.name, error=self.error)

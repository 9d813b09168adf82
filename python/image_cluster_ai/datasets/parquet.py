# SPDX-License-Identifier: Apache-2.0
"""Parquet files with images, as Hugging Face stores them or as plain binary columns, or with embeddings. Needs pyarrow."""

import functools
import posixpath
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq

from ..errors import InvalidInputError
from .shard import (
    EMBEDDINGS_PER_SHARD,
    Entry,
    Row,
    Shard,
    SingleFileShard,
    UnsuitableFileError,
    embedding_row,
    file_row,
    reason_of,
)
from .storage import BUFFER_BYTES, File, is_uri

DAMAGE = (pa.ArrowException, OSError, ValueError)

_USUAL_COLUMNS = ("image", "img", "jpg", "png", "webp", "bytes", "image_bytes", "embedding", "embeddings", "vector")
_PATH_COLUMNS = ("path", "image_path", "file_path", "filepath", "file_name", "filename")
_ID_COLUMNS = (*_PATH_COLUMNS, "id", "image_id", "key", "uid", "url")
_IMAGES_PER_READ = 16
_EMBEDDINGS_PER_READ = 1024


@contextmanager
def _open(file: File) -> Iterator[Any]:
    """With a buffer and without read-ahead, memory depends on the page size and not on the size of a row group."""
    with file.open() as stream:
        # The raw stream, as pyarrow's own buffer stops at the end of a column.
        yield pq.ParquetFile(stream.raw, buffer_size=BUFFER_BYTES, pre_buffer=False)


def _item_type(kind: Any) -> Any:
    """The type of a list's items; None for other types."""
    kind = getattr(kind, "storage_type", kind)  # tensor extension types
    is_list = pa.types.is_list(kind) or pa.types.is_large_list(kind) or pa.types.is_fixed_size_list(kind)
    return kind.value_type if is_list else None


def _type_name(kind: Any) -> str:
    """Names are compared because older versions of pyarrow lack the view types."""
    return str(kind.value_type if pa.types.is_dictionary(kind) else kind)


def _is_text(kind: Any) -> bool:
    return _type_name(kind) in ("string", "large_string", "string_view")


def _is_binary(kind: Any) -> bool:
    return _type_name(kind) in ("binary", "large_binary", "binary_view")


def _is_image_struct(kind: Any) -> bool:
    kind = _item_type(kind) or kind
    return bool(pa.types.is_struct(kind) and kind.get_field_index("bytes") >= 0)


def _is_image_bytes(kind: Any) -> bool:
    return _is_binary(_item_type(kind) or kind)


def _is_embedding(kind: Any) -> bool:
    return _item_type(kind) is not None and pa.types.is_floating(_item_type(kind))


def _choose_column(file: File, schema: Any, column: str | None, is_named: bool) -> Any:
    """Images come before embeddings. A column of paths counts only in a file that was named, as metadata files have one too."""
    kinds = (_is_image_struct, _is_image_bytes, _is_embedding)
    if column is not None:
        found = [field for field in schema if field.name == column and any(test(field.type) for test in (*kinds, _is_text))]
    else:
        usual = [field for field in schema if field.name.lower() in _USUAL_COLUMNS]
        choices = [[field for field in fields if test(field.type)] for test, fields in (
            (_is_image_struct, usual), (_is_image_struct, schema), (_is_image_bytes, usual), (_is_embedding, usual))]
        # Under other names, bytes may be hashes and floats may be boxes, so none of these takes precedence.
        others = [field for field in schema if any(test(field.type) for test in kinds)]
        paths = [field for field in schema if field.name.lower() in _PATH_COLUMNS and _is_text(field.type)]
        if is_named or (others and posixpath.basename(file.name) != "metadata.parquet"):
            choices.append(paths + others)
        found = next(filter(None, choices), [])
    if len(found) > 1:
        raise InvalidInputError(f"{file.name} has several columns that could be the input: "
                                f"{', '.join(field.name for field in found)}. Choose one with the option `column`.")
    if not found:
        wanted = "no column" if column is None else f'no column "{column}"'
        raise UnsuitableFileError(f"{file.name} has {wanted} of images or embeddings. Its columns are: {', '.join(schema.names)}.")
    return found[0]


def _vectors(array: Any) -> Iterator[Any]:
    """A NumPy array or None for each row."""
    yield from getattr(array, "storage", array).to_numpy(zero_copy_only=False)


def _count_dimensions(file: File, parquet: Any, column: str) -> int:
    for batch in parquet.iter_batches(_IMAGES_PER_READ, columns=[column], use_threads=False):
        for vector in _vectors(batch[column]):
            if vector is not None and len(vector):
                return len(vector)
    raise UnsuitableFileError(f'The column "{column}" of {file.name} is empty.')


@dataclass(frozen=True)
class ParquetShard(SingleFileShard):
    """Consecutive row groups. Paths are file.parquet#row, followed by /name if the row has a file name; embeddings keep the
    path or ID that they have."""
    file: File
    column: str
    name_column: str | None
    row_groups: tuple[tuple[int, int, int], ...]  # number, first row, number of rows
    dimensions: int = 0

    def entries(self) -> Iterator[Entry]:
        with ExitStack() as stack:
            parquet = None
            for group, first, size in self.row_groups:
                row = first
                try:
                    parquet = parquet or stack.enter_context(_open(self.file))
                    for name, value in self._values(parquet, group):
                        yield from self._entries_of(f"{self.file.name}#{row}", name, value)
                        row += 1
                    reason = "it has fewer rows than the footer says."
                except DAMAGE as failure:
                    reason = reason_of(failure)
                for lost in range(row, first + size):
                    yield Row(f"{self.file.name}#{lost}", error=f"Cannot read row group {group}: {reason}")

    def _values(self, parquet: Any, group: int) -> Iterator[tuple[Any, Any]]:
        size = _EMBEDDINGS_PER_READ if self.dimensions else _IMAGES_PER_READ
        columns = [self.column, self.name_column] if self.name_column else [self.column]
        for batch in parquet.iter_batches(size, row_groups=[group], columns=columns, use_threads=False):
            names = batch[self.name_column].to_pylist() if self.name_column else [None] * len(batch)
            yield from zip(names, _vectors(batch[self.column]) if self.dimensions else batch[self.column].to_pylist(), strict=True)

    def _entries_of(self, path: str, name: Any, value: Any) -> Iterator[Entry]:
        if self.dimensions:
            path = path if name is None else str(name)
            yield Row(path, error="The row has no embedding.") if value is None else embedding_row(path, value, self.dimensions)
        elif isinstance(value, list):
            yield from (self._image(f"{path}.{number}", name, image) for number, image in enumerate(value))
        else:
            yield self._image(path, name, value)

    def _image(self, path: str, name: Any, value: Any) -> Entry:
        if isinstance(value, dict):
            content, source = value["bytes"], value.get("path")
        else:
            content, source = (None, value) if isinstance(value, str) else (value, None)
        if source or name is not None:
            path = f"{path}/{str(source or name).lstrip('/')}".replace("\0", "")
        if isinstance(content, bytes):
            return Row(path, content)
        if not isinstance(source, str) or not source:
            return Row(path, error="The row has no image.")
        storage = self.file.storage
        if storage.prefix and source.startswith(storage.prefix + "/"):
            source = source.removeprefix(storage.prefix)
        if is_uri(source):  # data does not get to choose which hosts are contacted
            return Row(path, error="The row refers to a URL outside the storage of its Parquet file, which is not fetched.")
        target = posixpath.normpath(posixpath.join(posixpath.dirname(self.file.path), source))
        return functools.partial(file_row, path, File(storage, target))


def split(file: File, column: str | None, images_per_shard: int, *, is_named: bool) -> list[Shard]:
    """Cut a file between its row groups."""
    with _open(file) as parquet:
        schema = parquet.schema_arrow
        field = _choose_column(file, schema, column, is_named)
        if parquet.metadata.num_rows == 0:
            return []
        dimensions = _count_dimensions(file, parquet, field.name) if _is_embedding(field.type) else 0
        sizes = [parquet.metadata.row_group(group).num_rows for group in range(parquet.num_row_groups)]
    labels = {other.name.lower(): other.name for other in schema
              if other.name != field.name and (_is_text(other.type) or pa.types.is_integer(other.type))}
    name_column = next((labels[name] for name in (_ID_COLUMNS if dimensions else _PATH_COLUMNS) if name in labels), None)

    parts: list[list[tuple[int, int, int]]] = []
    first = 0
    for group, size in enumerate(sizes):
        if not parts or first - parts[-1][0][1] >= (EMBEDDINGS_PER_SHARD if dimensions else images_per_shard):
            parts.append([])
        parts[-1].append((group, first, size))
        first += size
    return [ParquetShard(file, field.name, name_column, tuple(part), dimensions) for part in parts]

# SPDX-License-Identifier: Apache-2.0
"""Batches of images into feature tables, with one engine per actor."""

import hashlib
import os
from collections.abc import Mapping
from typing import Any

import numpy as np
import pyarrow as pa
from ray.data.block import BlockAccessor

from .. import features
from ..engine import Engine
from ..errors import InvalidInputError
from ..images import as_file
from ..options import Option
from ..tables import conform
from .settings import Settings

IMAGE_COLUMNS = ("bytes", "image", "img", "jpg", "jpeg", "png", "webp")
_IMAGES_PER_RUN = 256  # the engine holds a run's features until it ends


def as_table(batch: Any) -> pa.Table:
    """A batch in any of Ray's batch formats."""
    return BlockAccessor.for_block(BlockAccessor.batch_to_block(batch)).to_arrow()


def values_of(table: pa.Table, column: str) -> list[Any]:
    """Python values; NumPy arrays for tensors."""
    if isinstance(table[column].type, pa.BaseExtensionType):
        return list(BlockAccessor.for_block(table).to_numpy(column))
    return list(table[column].to_pylist())


def image_column(names: list[str], column: str | None) -> str:
    found = [name for name in ([column] if column else IMAGE_COLUMNS) if name in names]
    if not found:
        raise InvalidInputError(f"The dataset has no column {column or ' or '.join(IMAGE_COLUMNS)}. Its columns are: {', '.join(names)}. "
                                "Choose one with the option `column`.")
    return found[0]


def _image(value: Any) -> tuple[bytes | None, str | None]:
    """The content of an image file, or why there is none."""
    value = value.get("bytes") if isinstance(value, Mapping) else value
    if isinstance(value, bytes):
        return value, None
    if isinstance(value, np.ndarray):
        try:
            return bytes(as_file(value)), None
        except (TypeError, ValueError) as error:
            return None, str(error)
    return None, "The row has no image." if value is None else f"Expected image bytes or pixels, not {type(value).__name__}."


def image_rows(table: pa.Table, column: str) -> pa.Table:
    """The columns `path`, `bytes` and `error`, as datasets.read_shard() gives them. A row without a name is named by its SHA-256."""
    values = values_of(table, column)
    name_column = next((name for name in ("path", "__key__") if name in table.column_names), None)
    names = table[name_column].to_pylist() if name_column else [None] * len(table)
    paths, contents, errors = [], [], []
    for name, value in zip(names, values, strict=True):
        content, error = _image(value)
        if name is None and isinstance(value, Mapping):
            name = value.get("path")
        paths.append(hashlib.sha256(content or b"").hexdigest() if name is None else str(name))
        contents.append(content)
        errors.append(error)
    return pa.table({"path": pa.array(paths, pa.string()), "bytes": pa.array(contents, pa.large_binary()),
                     "error": pa.array(errors, pa.string())})


class Embedder:
    """Adds the columns of `features.schema()` to each batch of a Ray Dataset, and drops the images:

        ray.data.read_binary_files("photos/", include_paths=True).map_batches(
            Embedder, batch_size=256, num_cpus=1, compute=ray.data.ActorPoolStrategy())

    `column` holds file contents, Hugging Face's {bytes, path} or uint8 pixels; by default it is the first of IMAGE_COLUMNS.
    A bad image gets an `error` instead of an `embedding`, even if it crashes the decoder: `sandbox` defaults to "auto" here.
    `threads` should equal `num_cpus`. Other options are the engine's, such as `model`, and go in `fn_constructor_kwargs`."""

    def __init__(self, column: str | None = None, *, threads: int = 1, **options: Option) -> None:
        settings = Settings.of(options)
        self._column = column
        self._decoding = settings.decoding
        settings.engine.setdefault("sandbox", os.environ.get("ICA_SANDBOX") or "auto")
        self._engine = Engine(threads=threads, **settings.engine)

    def __call__(self, batch: Any) -> pa.Table:
        table = as_table(batch)
        column = image_column(table.column_names, self._column)
        result = self.extract(image_rows(table, column))
        for name in table.column_names:
            if name != column and name not in result.column_names:
                result = result.append_column(name, table[name])
        return result

    def extract(self, rows: pa.Table, model: Option = None) -> pa.Table:
        """The features of rows with `path`, `bytes` and `error`, in their order. `model` replaces the engine's."""
        has_image = rows["error"].is_null().to_numpy()
        images = rows if has_image.all() else rows.filter(has_image)
        parts = [self._engine.features(part["path"].to_pylist(), (content.as_py() for content in part["bytes"]), model=model, **self._decoding)
                 for part in images.to_batches(_IMAGES_PER_RUN)]
        parts.append(conform(rows.select(["path", "error"]).filter(~has_image), features.schema()))
        places = np.concatenate([np.flatnonzero(has_image), np.flatnonzero(~has_image)])
        return pa.concat_tables(parts).take(np.argsort(places))

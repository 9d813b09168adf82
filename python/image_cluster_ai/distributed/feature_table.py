# SPDX-License-Identifier: Apache-2.0
"""The checkpointed features of a run as one table. A row's `id` is its shard's number << 32 | its row in the shard.

Ids are added on reading, so a checkpoint stays valid when shards are added or removed."""

import pickle
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

import numpy as np
import pyarrow as pa
import ray.data

from .. import features
from ..errors import InvalidInputError
from .checkpoint import Counts, Output

_ROWS_PER_PART = 16_384


def locate_row(row_id: int) -> tuple[int, int]:
    """The shard's number and the row in it."""
    return divmod(row_id, 1 << 32)


def tasks_over(items: Sequence[object]) -> ray.data.Dataset:
    """A dataset with one block, and so one task, for each item. The column `item` has its pickle."""
    return ray.data.from_items([pickle.dumps(item) for item in items], override_num_blocks=len(items))


@dataclass(frozen=True)
class Part:
    """Consecutive shards that one task reads."""
    number: int
    output: Output
    shards: list[tuple[int, str]]  # number and key

    def read(self, columns: Sequence[str]) -> Iterator[pa.Table]:
        """`id`, `error` and these columns."""
        for number, key in self.shards:
            first = number << 32
            for batch in self.output.read_features(key, ["error", *columns]):
                yield batch.append_column("id", pa.array(np.arange(first, first + len(batch))))
                first += len(batch)


def readable(batch: pa.Table) -> pa.Table:
    return batch.filter(batch["error"].is_null()) if batch["error"].null_count < len(batch) else batch


def unreadable(batch: pa.Table) -> pa.Table:
    return batch.filter(batch["error"].is_valid())


class FeatureTable:
    def __init__(self, output: Output, shards: Sequence[tuple[str, Counts]], has_siglip: bool = False) -> None:
        self.output = output
        self.columns = [name for name in features.schema().names if name != "error"] + ["siglip"] * has_siglip
        self.parts: list[Part] = []
        self.n_images = self.n_errors = 0
        self.has_pixels = False  # False if the input was embeddings
        self._with_errors: list[str] = []
        n_rows = _ROWS_PER_PART
        for number, (key, counts) in enumerate(shards):
            if not counts.images + counts.errors:
                continue
            if n_rows >= _ROWS_PER_PART:
                self.parts.append(Part(len(self.parts), output, []))
                n_rows = 0
            self.parts[-1].shards.append((number, key))
            n_rows += counts.images + counts.errors
            self.n_images += counts.images
            self.n_errors += counts.errors
            self.has_pixels |= counts.has_pixels
            if counts.errors:
                self._with_errors.append(key)

    def errors(self) -> Iterator[dict[str, str]]:
        """`path` and `error` of each unreadable image, read in this process as they are needed."""
        for key in self._with_errors:
            for batch in self.output.read_features(key, ["path", "error"]):
                yield from unreadable(batch).to_pylist()

    def check_readable(self) -> None:
        if not self.n_images:
            first = next(self.errors(), None)
            raise InvalidInputError(f"No image could be read ({self.n_errors:,} errors). First error: {first['path']}: {first['error']}"
                                    if first else "No images found in the input.")

    def gather(self) -> pa.Table:
        """All rows and columns, in this process."""
        return pa.concat_tables(batch for part in self.parts for batch in part.read(self.columns))

    def dataset(self, columns: Sequence[str]) -> ray.data.Dataset:
        """`id` and these columns of the readable images."""
        def read_features(batch: pa.Table) -> Iterator[pa.Table]:
            for part in map(pickle.loads, batch["item"].to_pylist()):
                yield from (rows.drop_columns("error") for rows in map(readable, part.read(columns)) if len(rows))

        return tasks_over(self.parts).map_batches(read_features, batch_format="pyarrow", batch_size=None)

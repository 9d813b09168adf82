# SPDX-License-Identifier: Apache-2.0
"""The passes of grouping.py as Ray Data stages."""

from collections.abc import Callable, Iterable, Mapping, Sequence

import pyarrow as pa
import ray.data

from ..options import Option
from .grouping import Join, Model, Scan, find_groups, join_embeddings

_BATCH_ROWS = 4096


def scanner(features: ray.data.Dataset) -> Scan:
    """Scans the table on the workers; only the results reach the driver."""
    def scan(function: Callable[[pa.Table], pa.Table], columns: Sequence[str]) -> Iterable[pa.Table]:
        def scan_features(batch: pa.Table) -> pa.Table:
            return function(batch)

        results = features.select_columns(list(columns)).map_batches(scan_features, batch_format="pyarrow", batch_size=_BATCH_ROWS)
        batches: Iterable[pa.Table] = results.iter_batches(batch_format="pyarrow", batch_size=None)
        return (batch for batch in batches if len(batch))

    return scan


def group(features: ray.data.Dataset, options: Mapping[str, Option] | None = None, *, n_rows: int | None = None,
          join: Join = join_embeddings, join_columns: Sequence[str] = ()) -> Model:
    """Find the groups of a feature table without failed rows. It is read at least three times, so it should be stored.

    `n_rows` saves counting them. See find_groups() for the rest."""
    return find_groups(scanner(features), features.count() if n_rows is None else n_rows, options, join=join, join_columns=join_columns)

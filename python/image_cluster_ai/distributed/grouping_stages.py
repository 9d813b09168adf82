# SPDX-License-Identifier: Apache-2.0
"""The passes of grouping.py as Ray Data stages."""

from collections.abc import Callable, Iterable, Sequence

import pyarrow as pa
import ray.data

from .grouping import Scan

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

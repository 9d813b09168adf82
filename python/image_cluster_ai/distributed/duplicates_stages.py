# SPDX-License-Identifier: Apache-2.0
"""The steps of duplicates.py as Ray Data stages."""

from typing import Any

import pyarrow as pa
import ray
import ray.data

from ..options import Option
from . import duplicates
from .duplicates import DuplicateSets
from .grouping_stages import scanner
from .partitions import Partitions

_BATCH_ROWS = 2048  # 55 MB with miniatures


def _join_links(blocks: list[Any]) -> DuplicateSets:
    return duplicates.join(ray.get(block) for block in blocks)


def find_duplicates(features: ray.data.Dataset, partitions: Partitions, **options: Option) -> ray.ObjectRef[DuplicateSets]:
    """The near-duplicates of a feature table without failed rows. The result stays in the object store, away from the driver.

    Without a column `miniature`, the embeddings alone decide. The only option is `duplicate_threshold`; 0 finds none."""
    threshold = options.get("duplicate_threshold")
    if threshold is not None and float(str(threshold)) == 0:
        return ray.put(duplicates.join([]))
    router = duplicates.plan(scanner(features), partitions)
    columns = [name for name in ("id", "embedding", "miniature") if name in (features.columns() or [])]

    def route_to_cells(batch: pa.Table) -> pa.Table:
        return router.route(batch)

    def link_duplicates(cell: pa.Table) -> pa.Table:
        return duplicates.link(cell, threads=1, **options)

    links = (features.select_columns(columns)
             .map_batches(route_to_cells, batch_format="pyarrow", batch_size=_BATCH_ROWS)
             .groupby("cell", num_partitions=router.n_tasks)
             .map_groups(link_duplicates, batch_format="pyarrow")
             .materialize())
    return ray.remote(_join_links).remote(links.to_arrow_refs())

# SPDX-License-Identifier: Apache-2.0
"""Naming groups from the stored features of their representatives."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

import pyarrow as pa
import pyarrow.compute as pc

from ..engine import Engine
from ..options import Option
from .grouping import Scan

# Adds the column `siglip` to rows of the feature table.
type Refine = Callable[[pa.Table], pa.Table]

_COLUMNS = ["id", "path", "sha256", "embedding", "details"]
_GROUPS_AT_ONCE = 1000  # groups that are described together get distinct names


class Name(NamedTuple):
    description: str = ""
    theme: str | None = None


def name_groups(engine: Engine, scan: Scan, representatives: Sequence[Sequence[int]], refine: Refine = lambda rows: rows,
                **options: Option) -> list[Name]:
    """A name for each group, given the ids of its representatives. Only their rows are gathered, 10 KB each by default.

    The engine has the model that made the features. The options are those of describing, such as `language`."""
    wanted = pa.array([row_id for ids in representatives for row_id in ids], pa.int64())
    if not len(wanted):
        return [Name()] * len(representatives)
    features = refine(pa.concat_tables(scan(lambda batch: batch.filter(pc.is_in(batch["id"], wanted)), _COLUMNS)))
    rows = {row_id: row for row, row_id in enumerate(features["id"].to_pylist())}
    names: dict[int, Name] = {}
    for start in range(0, len(representatives), _GROUPS_AT_ONCE):
        members = [(rows[row_id], group)
                   for group, ids in enumerate(representatives[start:start + _GROUPS_AT_ONCE], start) for row_id in ids]
        if members:
            chosen, labels = zip(*members, strict=True)
            described = engine.describe_groups(features.take(list(chosen)), labels, **options)
            names |= {label: Name(group.description, group.theme) for label, group in described.items()}
    return [names.get(group, Name()) for group in range(len(representatives))]

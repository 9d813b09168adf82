# SPDX-License-Identifier: Apache-2.0
"""The output tables, which are the same on one machine and on a cluster. Needs pyarrow."""

import pyarrow as pa

QUALITY_SCORES = ("blurred", "dark", "overexposed", "blank", "tiny", "odd_aspect_ratio", "foreign")

# One row per readable image. If the input was embeddings, what only pixels can tell is null.
IMAGES = pa.schema([
    ("path", pa.string()),
    ("sha256", pa.string()),  # hexadecimal
    ("cluster", pa.int32()),  # -1: in no group
    ("probability", pa.float32()),
    ("outlier_score", pa.float32()),
    ("duplicate_set", pa.int64()),  # null: no near-duplicate
    ("width", pa.int32()),
    ("height", pa.int32()),
    ("format", pa.string()),
    ("quality_flags", pa.list_(pa.string())),
    *((name, pa.float32()) for name in QUALITY_SCORES),
])
EMBEDDING = pa.field("embedding", pa.list_(pa.float32()))  # the optional last column of IMAGES

# One row per group, the largest first.
CLUSTERS = pa.schema([
    ("cluster", pa.int32()),
    ("description", pa.string()),
    ("size", pa.int64()),
    ("representatives", pa.list_(pa.string())),  # paths
])

# One row per unreadable image or damaged shard.
ERRORS = pa.schema([
    ("path", pa.string()),
    ("error", pa.string()),
])


def conform(table: pa.Table, schema: pa.Schema) -> pa.Table:
    """The columns of `schema`, in its order and with its types. Those that `table` lacks are null."""
    columns = [table[field.name].cast(field.type) if field.name in table.column_names else pa.nulls(len(table), field.type)
               for field in schema]
    return pa.Table.from_arrays(columns, schema=schema)

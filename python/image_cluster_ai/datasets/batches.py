# SPDX-License-Identifier: Apache-2.0
"""A shard's rows as Arrow record batches."""

from collections.abc import Collection, Iterator
from typing import Any

from .shard import Row, Shard, read_rows
from .storage import require_pyarrow

_IMAGES_PER_BATCH = 256
_EMBEDDINGS_PER_BATCH = 4096
_BYTES_PER_BATCH = 64 << 20


def _batch(rows: list[Row], has_embeddings: bool) -> Any:
    pa = require_pyarrow("Reading record batches")
    paths, contents, embeddings, errors = zip(*rows, strict=True)
    data = {"embedding": pa.array(embeddings, pa.list_(pa.float32()))} if has_embeddings else {"bytes": pa.array(contents, pa.binary())}
    return pa.RecordBatch.from_pydict({"path": pa.array(paths, pa.string()), **data, "error": pa.array(errors, pa.string())})


def read_shard(shard: Shard, numbers: Collection[int] | None = None) -> Iterator[Any]:
    """read_rows() in batches of bounded size, with the columns `path`, `bytes` or `embedding`, and `error`. In each row,
    exactly one of the last two is null."""
    has_embeddings = shard.dimensions > 0
    rows: list[Row] = []
    size = 0
    for row in read_rows(shard, numbers):
        rows.append(row)
        size += len(row.content or b"")
        if size >= _BYTES_PER_BATCH or len(rows) == (_EMBEDDINGS_PER_BATCH if has_embeddings else _IMAGES_PER_BATCH):
            yield _batch(rows, has_embeddings)
            rows, size = [], 0
    if rows:
        yield _batch(rows, has_embeddings)

# SPDX-License-Identifier: Apache-2.0
"""Datasets as shards: folders, WebDataset, Parquet and existing embeddings, on local disks or in object storage.

    for shard in list_shards("s3://bucket/train-{000..127}.tar"):
        for batch in read_shard(shard):
            ...

Only Parquet, remote storage and read_shard() need pyarrow.
"""

from .batches import read_shard
from .listing import Source, is_dataset, list_shards
from .shard import Row, Shard, read_rows
from .storage import StorageError

__all__ = ["Row", "Shard", "Source", "StorageError", "is_dataset", "list_shards", "read_rows", "read_shard"]

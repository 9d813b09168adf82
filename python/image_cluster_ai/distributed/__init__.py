# SPDX-License-Identifier: Apache-2.0
"""Datasets of millions of images on Ray: folders, WebDataset shards or Parquet in, Parquet out. See docs/ray.md.

    from image_cluster_ai import distributed
    summary = distributed.cluster("s3://bucket/shards/", output="s3://bucket/groups/")

Needs the extra `ray`: pip install "image-cluster-ai[ray]".
"""

import importlib
import importlib.util
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .embedding import Embedder
    from .pipeline import Summary, cluster

__all__ = ["Embedder", "Summary", "cluster"]

_MODULES = {"Embedder": "embedding", "Summary": "pipeline", "cluster": "pipeline"}


def __getattr__(name: str) -> object:
    """Import on first use, so that the algorithms in this package load without Ray."""
    if name not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    if missing := [package for package in ("ray", "pyarrow", "pandas") if not importlib.util.find_spec(package)]:
        raise ImportError(f'{__name__} needs {", ".join(missing)}. Install with: pip install "image-cluster-ai[ray]"')
    return getattr(importlib.import_module(f".{_MODULES[name]}", __name__), name)


def __dir__() -> list[str]:
    return __all__

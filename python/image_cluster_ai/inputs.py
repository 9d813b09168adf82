# SPDX-License-Identifier: Apache-2.0
"""Datasets as the input of cluster() and embed() on one machine."""

import ctypes
import json
import os
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from itertools import chain
from typing import Any

import numpy as np
import numpy.typing as npt

from .datasets import Row, Shard, is_dataset, list_shards, read_rows
from .datasets.shard import SingleFileShard
from .errors import NO_IMAGE, Error, InvalidInputError
from .images import Image, split_paths
from .options import Option, for_cut
from .output_file import files_among
from .result import Origin, Result
from .vectors import as_rows, cluster_vectors

_LISTING_OPTIONS = ("column", "recursive", "exclude")


class Inputs:
    """The `images` argument, sorted by reader: the C library reads `paths`, and Python reads `shards` and
    `others`."""

    def __init__(self, images: Image | Iterable[Image], options: dict[str, Option]) -> None:
        self.paths, self.others = split_paths(images)
        self.shards: list[Shard] = []
        self.options = options  # the options for the C library
        locations = [os.fsdecode(path) for path in self.paths]
        recursive = options.get("recursive") in (True, "true")
        if is_dataset(locations, recursive=recursive):
            column, exclude = options.get("column"), options.get("exclude") or []
            self.shards = list_shards(locations, column=None if column is None else str(column), recursive=recursive,
                                      exclude=list(exclude) if isinstance(exclude, (list, tuple)) else [str(exclude)])
            self.paths = []
            self.options = {name: value for name, value in options.items() if name not in _LISTING_OPTIONS}

    @property
    def are_embeddings(self) -> bool:
        return any(shard.dimensions for shard in self.shards)

    def files(self) -> tuple[bytes, ...]:
        datasets = {shard.file.storage.prefix + shard.file.path for shard in self.shards if isinstance(shard, SingleFileShard)}
        return files_among([*self.paths, *datasets, *self.options.values()])

    def rows(self) -> Iterator[Row]:
        return chain.from_iterable(map(read_rows, self.shards))


class EmbeddingsResult(Result):
    """Groups of stored embeddings. The library knows them by number; here they get their paths and errors back."""

    def __init__(self, result: ctypes.c_void_p, rows: list[Row], inputs: tuple[bytes, ...], origin: Origin) -> None:
        super().__init__(result, inputs=inputs, origin=origin)
        self.document = _with_paths(json.loads(super().write("json")), rows)
        is_readable = np.array([row.error is None for row in rows])
        for name, missing in (("labels", -1), ("probabilities", np.nan), ("outlier_scores", np.nan)):
            values = np.full(len(rows), missing, getattr(self, name).dtype)
            values[is_readable] = getattr(self, name)
            setattr(self, name, values)

    def write(self, kind: str) -> str:
        if kind != "json":
            raise InvalidInputError(f"Groups of stored embeddings cannot be written as {kind}. Use json, to_pandas() or to_parquet().")
        return json.dumps(self.document, ensure_ascii=False)


def _with_paths(document: dict[str, Any], rows: list[Row]) -> dict[str, Any]:
    paths = dict(zip((image["id"] for image in document["images"]), (row.path for row in rows if row.error is None), strict=True))
    for image in document["images"]:
        image["id"] = paths[image["id"]]
    for cluster in document["clusters"]:
        cluster["medoid"] = paths.get(cluster["medoid"])
        for member in ("image_ids", "representatives"):
            cluster[member] = [paths[number] for number in cluster[member]]
    document["near_duplicates"] = [[paths[number] for number in numbers] for numbers in document["near_duplicates"]]
    document["errors"] = [{"file": row.path, "reason": row.error} for row in rows if row.error is not None]
    return document


def group_vectors(vectors: npt.ArrayLike, progress: bool, options: dict[str, Option], make: Callable[..., Result] = Result) -> Result:
    rows = as_rows(vectors)
    origin = Origin(regroup=lambda _, n: group_vectors(rows, progress, for_cut(options, n), make), vectors=rows)
    return make(cluster_vectors(rows, progress, options), origin=origin)


def cluster_embeddings(inputs: Inputs, progress: bool) -> Result:
    if any(True for _ in inputs.others):
        raise InvalidInputError("Stored embeddings and images cannot be grouped together.")
    rows = list(inputs.rows())
    vectors = [row.embedding for row in rows if row.embedding is not None]
    if not vectors:
        raise Error(f"No embedding could be read. {rows[0].path}: {rows[0].error}", NO_IMAGE)
    return group_vectors(vectors, progress, inputs.options, partial(EmbeddingsResult, rows=rows, inputs=inputs.files()))

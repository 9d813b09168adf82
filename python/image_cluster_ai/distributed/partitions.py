# SPDX-License-Identifier: Apache-2.0
"""Partitions of the embedding space: the cells of a spherical k-means that is fitted on a sample."""

from dataclasses import dataclass

import numpy as np
import numpy.typing as npt

from ..engine import cluster

type Vectors = npt.NDArray[np.float32]
type Integers = npt.NDArray[np.int64]

MAX_PARTITIONS = 4096
_MIN_PARTITIONS = 16
_ROWS_PER_PARTITION = 5000
_MAX_SAMPLE = 50_000
_SAMPLE_PER_PARTITION = 50
_MAX_BRANCHES = 64
_MAX_PRODUCTS = 1 << 22  # dot products in memory at a time
_SCALE = 2048


def unit(embeddings: npt.ArrayLike) -> Vectors:
    """Normalise the rows to length 1. A row of zeros stays as it is."""
    rows = np.ascontiguousarray(embeddings, np.float32)
    scaled = np.empty_like(rows)
    for chunk in chunks(*rows.shape):
        lengths = np.sqrt(np.square(rows[chunk], dtype=np.float64).sum(axis=1, keepdims=True))
        scaled[chunk] = rows[chunk] / np.where(lengths > 0, lengths, 1)
    return scaled


def fixed_point(rows: Vectors) -> Vectors:
    """Rows no longer than 1, rounded so that their dot products are exact in float32.

    Every partial sum is then a multiple of 2^-22 below 4, so BLAS gives the same bits for any batch size, thread count and
    processor. A cosine changes by about 0.0002."""
    return np.asarray(np.rint(rows * _SCALE) / _SCALE, np.float32)


def chunks(n_rows: int, n_columns: int) -> list[slice]:
    """Row ranges that keep the temporary matrices small."""
    step = max(1, _MAX_PRODUCTS // n_columns)
    return [slice(start, start + step) for start in range(0, n_rows, step)]


@dataclass(frozen=True)
class Partitions:
    centres: Vectors  # unit rows in fixed point
    shares: npt.NDArray[np.float64]  # the estimated fraction of all rows in each partition, never 0

    def __len__(self) -> int:
        return len(self.centres)

    def nearest(self, embeddings: Vectors, k: int = 1) -> Integers:
        """The `k` nearest partitions of each row (all, if there are fewer). The first column is the row's own."""
        numbers = np.empty((len(embeddings), min(k, len(self))), np.int64)
        for chunk in chunks(len(embeddings), max(self.centres.shape)):
            products = fixed_point(unit(embeddings[chunk])) @ self.centres.T
            rows = np.arange(len(products))
            for rank in range(numbers.shape[1]):
                numbers[chunk, rank] = best = products.argmax(axis=1)
                products[rows, best] = -np.inf
        return numbers


def partition_count(n_rows: int) -> int:
    return min(max(n_rows // _ROWS_PER_PARTITION, _MIN_PARTITIONS), MAX_PARTITIONS)


def sample_size(n_partitions: int) -> int:
    """How many rows fit_partitions() should get."""
    return min(n_partitions * _SAMPLE_PER_PARTITION, _MAX_SAMPLE)


def _split(rows: Vectors, n_parts: int) -> list[Vectors]:
    if n_parts < 2 or len(rows) <= n_parts:
        return [rows]
    labels = cluster(rows, strategy="kmeans", clusters=n_parts, duplicate_threshold=0, progress=False).labels
    return [rows[labels == label] for label in np.unique(labels)]


def fit_partitions(sample: Vectors, n_partitions: int = _MIN_PARTITIONS) -> Partitions:
    """About `n_partitions` partitions from a uniform, non-empty sample.

    Many partitions are fitted in two levels, which is far cheaper and gives dense regions their share of the centres."""
    rows = unit(sample)
    if n_partitions <= _MAX_BRANCHES:
        parts = _split(rows, n_partitions)
    else:
        parts = [part for branch in _split(rows, round(n_partitions ** 0.5))
                 for part in _split(branch, round(n_partitions * len(branch) / len(rows)))]
    centres = fixed_point(unit([part.sum(axis=0, dtype=np.float64) for part in parts]))
    own = Partitions(centres, np.ones(len(centres))).nearest(rows)[:, 0]
    counts = np.maximum(np.bincount(own, minlength=len(centres)), 1)
    return Partitions(centres, counts / counts.sum())

# SPDX-License-Identifier: Apache-2.0
"""Clustering, maps and nearest neighbours for embeddings from any source."""

import ctypes
from typing import Any

import numpy as np
import numpy.typing as npt

from . import native
from .options import Option, as_texts
from .watching import watch


def pointer(array: npt.NDArray[Any]) -> Any:
    return array.ctypes.data_as(ctypes.POINTER(np.ctypeslib.as_ctypes_type(array.dtype)))


def as_rows(vectors: npt.ArrayLike) -> npt.NDArray[np.float32]:
    rows = np.ascontiguousarray(vectors, np.float32)
    if rows.ndim != 2:
        raise ValueError(f"Expected a 2D array with one embedding per row, got shape {rows.shape}.")
    return rows


def rows_at(address: int, n: int, dimensions: int) -> npt.NDArray[np.float32]:
    """A view of the library's own numbers, to be copied before it frees them."""
    return np.ctypeslib.as_array(ctypes.cast(address, ctypes.POINTER(ctypes.c_float)), (n, dimensions))


def are_vectors(values: object) -> bool:
    """Whether this is a table of numbers rather than images."""
    return hasattr(values, "__array__") and np.ndim(values) == 2


def cluster_vectors(vectors: npt.ArrayLike, progress: bool, options: dict[str, Option]) -> ctypes.c_void_p:
    """Cluster the vectors, and return the C library's result handle."""
    rows = as_rows(vectors)
    result = ctypes.c_void_p()
    texts = native.texts([text.encode() for text in as_texts(options)])
    with watch(progress) as watching:
        watching.call("icai_cluster_vectors", pointer(rows), *rows.shape, texts, watching.monitor, ctypes.byref(result))
    return result


def lay_out(vectors: npt.ArrayLike) -> npt.NDArray[np.float64]:
    """An x and a y for each row."""
    rows = as_rows(vectors)
    points = np.empty((len(rows), 2), np.float64)
    with watch(False) as watching:
        watching.call("icai_map", pointer(rows), *rows.shape, watching.monitor, pointer(points))
    return points


def neighbours(vectors: npt.ArrayLike, queries: npt.ArrayLike, k: int = 10,
               ) -> tuple[npt.NDArray[np.int64], npt.NDArray[np.float64]]:
    """The exact `k` nearest rows of `vectors` for each query: their indices and cosine similarities, nearest first."""
    rows, wanted = as_rows(vectors), as_rows(queries)
    if rows.shape[1] != wanted.shape[1]:
        raise ValueError(f"Cannot compare embeddings with {rows.shape[1]} and {wanted.shape[1]} dimensions.")
    indices = np.empty((len(wanted), k), np.int64)
    cosines = np.empty((len(wanted), k), np.float64)
    native.call("icai_neighbours", pointer(rows), *rows.shape, pointer(wanted), len(wanted), k, pointer(indices),
                pointer(cosines))
    return indices, cosines

# SPDX-License-Identifier: Apache-2.0
"""Embedding and clustering images."""

import ctypes
import functools
import os
import weakref
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from enum import IntEnum
from itertools import chain
from typing import TYPE_CHECKING, Literal

import numpy as np
import numpy.typing as npt

from . import native
from .classes import Classes, Examples
from .datasets import Row
from .errors import Error, InvalidInputError
from .images import Image, as_file, name_of
from .inputs import Inputs, cluster_embeddings, group_vectors
from .options import Option, as_texts, for_cut
from .output_file import files_among, temporary_file
from .result import Group, Origin, Result
from .vectors import are_vectors, pointer, rows_at
from .watching import Watch, in_notebook, watch

if TYPE_CHECKING:
    import pyarrow as pa


class _Purpose(IntEnum):
    EMBED = 0
    CLUSTER = 1
    CLUSTER_AND_SHOW = 2
    EXTRACT_FEATURES = 3


def _close(engine: ctypes.c_void_p, process: int) -> None:
    if process == os.getpid():  # a forked child has none of its threads, so joining them would hang
        native.library.icai_engine_close(engine)


def _add(watching: Watch, run: ctypes.c_void_p, image: Image | Row, number: int) -> None:
    if isinstance(image, Row) and image.error is not None:
        failure = native.Features(error=image.error.encode())
        watching.call("icai_run_add_features", run, image.path.encode(), ctypes.byref(failure))
        return
    name, content = (image.path.encode(), image.content or b"") if isinstance(image, Row) else (name_of(image, number), as_file(image))
    watching.call("icai_run_add_image", run, name, content, len(content))


class Engine:
    """Holds the models and worker threads. Options include `model`, `device`, `threads` and `precision`.

    The module-level functions share a default engine; create your own to use other options. It is thread-safe.
    """

    def __init__(self, **options: Option) -> None:
        self._engine = ctypes.c_void_p()
        self._files = files_among(options.values())
        texts = native.texts([text.encode() for text in as_texts(options)])
        native.call("icai_engine_open", ctypes.byref(self._engine), texts)
        weakref.finalize(self, _close, self._engine, os.getpid())

    @contextmanager
    def _run(self, images: Image | Iterable[Image] | Inputs, purpose: _Purpose, progress: bool,
             options: dict[str, Option]) -> Iterator[tuple[Watch, ctypes.c_void_p]]:
        """Open a run and add the images. Yields its watcher and its handle."""
        inputs = images if isinstance(images, Inputs) else Inputs(images, options)
        if inputs.are_embeddings:
            raise InvalidInputError("The input holds embeddings, not images. Pass it to cluster().")
        run = ctypes.c_void_p()
        texts = native.texts([text.encode() for text in as_texts(inputs.options)])
        with watch(progress) as watching:
            native.call("icai_run_open", ctypes.byref(run), self._engine, purpose, texts, watching.monitor)
            try:
                if inputs.paths:
                    watching.call("icai_run_add_paths", run, native.texts(inputs.paths), len(inputs.paths))
                for number, image in enumerate(chain(inputs.rows(), inputs.others), len(inputs.paths)):
                    _add(watching, run, image, number)
                yield watching, run
            finally:
                native.library.icai_run_close(run)

    def embed(self, images: Image | Iterable[Image], *, errors: Literal["raise", "nan"] = "raise", progress: bool = True,
              **options: Option) -> npt.NDArray[np.float32]:
        """Return one embedding per image, not normalised. With `errors="nan"`, an unreadable image gets a row of NaN.
        A folder is expanded to its images, sorted by name."""
        n_failed = ctypes.c_size_t()
        with self._run(images, _Purpose.EMBED, progress, options) as (watching, run):
            shape = (native.library.icai_run_size(run), native.library.icai_run_dimensions(run))
            vectors = np.empty(shape, np.float32)
            reason = watching.call("icai_run_embed", run, pointer(vectors), ctypes.byref(n_failed))
        if n_failed.value and errors == "raise":
            raise Error(reason)
        return vectors

    def embed_text(self, texts: str | Iterable[str], *, model: str | None = None) -> npt.NDArray[np.float32]:
        """Return one embedding per text, not normalised. Compare them with the images' embeddings from the same `model`,
        which is SigLIP unless the engine's own has a text encoder."""
        encoded = [text.encode() for text in ([texts] if isinstance(texts, str) else texts)]
        numbers, dimensions = ctypes.c_void_p(), ctypes.c_size_t()
        native.call("icai_embed_texts", self._engine, model.encode() if model else None, native.texts(encoded), len(encoded),
                    ctypes.byref(numbers), ctypes.byref(dimensions))
        try:
            return rows_at(numbers.value or 0, len(encoded), dimensions.value).copy()
        finally:
            native.library.icai_free(numbers)

    def _result(self, handle: ctypes.c_void_p, files: tuple[bytes, ...], options: dict[str, Option]) -> Result:
        def regroup(earlier: Result, n: int) -> Result:
            result = ctypes.c_void_p()
            with self._run([], _Purpose.CLUSTER, False, for_cut(options, n)) as (watching, run):
                watching.call("icai_run_add_result", run, earlier._result)
                watching.call("icai_run_cluster", run, ctypes.byref(result))
            return self._result(result, files, options)

        sort = functools.partial(self.cluster, model=options.get("model"), pixels=options.get("pixels"))
        return Result(handle, self, files, Origin(regroup, sort))

    def cluster(self, images: Image | Iterable[Image], *, thumbnails: bool | None = None, progress: bool = True,
                like: Examples | Result | None = None, **options: Option) -> Result:
        """Group images by content, and name the groups. `thumbnails` are for displaying the result; by default they are
        made only in a notebook. Paths may also be datasets: tar, Parquet, stored embeddings, URIs and patterns.
        `like` sorts them as examples are sorted: a folder with a subfolder per class, a file that `save_classifier` wrote,
        a Result or a Collection. `probabilities` are then the chances that the classes are right."""
        if isinstance(like, (Classes, Result)):
            with temporary_file(like.classifier()) as saved:
                return self.cluster(images, thumbnails=thumbnails, progress=progress, like=saved, **options)
        inputs = Inputs(images, {**options, "like": like})
        if inputs.are_embeddings:
            return cluster_embeddings(inputs, progress)
        shows = in_notebook() if thumbnails is None else thumbnails
        result = ctypes.c_void_p()
        with self._run(inputs, _Purpose.CLUSTER_AND_SHOW if shows else _Purpose.CLUSTER, progress, options) as (watching, run):
            watching.call("icai_run_cluster", run, ctypes.byref(result))
        return self._result(result, self._files + inputs.files(), inputs.options)

    def features(self, names: Sequence[str], contents: Iterable[bytes], **options: Option) -> pa.Table:
        """A row of `features.schema()` for each image file in a batch. An image that cannot be read has only `path`
        and `error`. Needs pyarrow."""
        from . import features

        with self._run([], _Purpose.EXTRACT_FEATURES, False, options) as (watching, run):
            return features.extract(watching, run, names, contents)

    def siglip_budget(self, **options: Option) -> int:
        """The most images that cluster() would embed with SigLIP as a second model, given these options."""
        with self._run([], _Purpose.CLUSTER, False, options) as (_, run):
            return int(native.library.icai_run_siglip_budget(run))

    def cluster_features(self, table: pa.Table, *, progress: bool = True, **options: Option) -> Result:
        """Like cluster(), but on a table from features(), so nothing is decoded or embedded again.
        Describers that need the images fall back to the stored features. An added column `siglip` can hold SigLIP's embeddings."""
        from . import features

        result = ctypes.c_void_p()
        with self._run([], _Purpose.CLUSTER, progress, options) as (watching, run):
            features.add_to_run(run, table)
            with features.lend_siglip(run, table):
                watching.call("icai_run_cluster", run, ctypes.byref(result))
        return self._result(result, self._files + files_among(options.values()), options)

    def describe_features(self, table: pa.Table, labels: npt.ArrayLike, **options: Option) -> dict[int, str]:
        """A description for each label, given a table from features() and a label for each row; negative means none."""
        return {label: group.description for label, group in self.describe_groups(table, labels, **options).items()}

    def describe_groups(self, table: pa.Table, labels: npt.ArrayLike, **options: Option) -> dict[int, Group]:
        """Like describe_features(), but the whole Group of each label, with its theme."""
        from . import features

        given = np.asarray(labels)
        if given.shape != (len(table),):
            raise ValueError(f"Expected one label for each of {len(table)} rows, not an array of shape {given.shape}.")
        distinct = np.unique(given[given >= 0])
        if not len(distinct):
            return {}
        groups = np.where(given >= 0, np.searchsorted(distinct, given), -1).astype(np.int32)
        handle = ctypes.c_void_p()
        with self._run([], _Purpose.CLUSTER, False, {**options, "duplicate_threshold": 0}) as (watching, run):
            features.add_to_run(run, table)
            with features.lend_siglip(run, table):
                watching.call("icai_run_describe", run, pointer(groups), len(distinct), ctypes.byref(handle))
        result = Result(handle, self)
        return {int(label): result.groups[found] for label, found in zip(given, result.labels, strict=True) if label >= 0 and found >= 0}


@functools.cache
def _engine_of(_process: int) -> Engine:
    """Threads do not survive a fork, so each process opens its own engine."""
    return Engine()


def embed(images: Image | Iterable[Image], *, errors: Literal["raise", "nan"] = "raise", progress: bool = True,
          **options: Option) -> npt.NDArray[np.float32]:
    """Engine.embed() on the default engine."""
    return _engine_of(os.getpid()).embed(images, errors=errors, progress=progress, **options)


def embed_text(texts: str | Iterable[str], *, model: str | None = None) -> npt.NDArray[np.float32]:
    """Engine.embed_text() on the default engine."""
    return _engine_of(os.getpid()).embed_text(texts, model=model)


def cluster(images: Image | Iterable[Image] | npt.ArrayLike, *, thumbnails: bool | None = None, progress: bool = True,
            like: Examples | Result | None = None, **options: Option) -> Result:
    """Engine.cluster() on the default engine. Also clusters a 2D array of embeddings, for which it accepts `threads`."""
    if are_vectors(images):
        if like is not None:
            raise InvalidInputError("like is not a valid option for grouping embeddings.")
        return group_vectors(images, progress, options)
    return _engine_of(os.getpid()).cluster(images, thumbnails=thumbnails, progress=progress, like=like, **options)

# SPDX-License-Identifier: Apache-2.0
"""The first stage: from files or a Ray Dataset to the checkpointed features of each shard."""

import hashlib
import pickle
import warnings
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from typing import Any, NamedTuple, Protocol

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc
import ray
import ray.data

from .. import datasets, features
from ..datasets.shard import Row, embedding_row
from ..errors import OUT_OF_MEMORY, Error, InvalidInputError
from ..options import Option
from ..tables import EMBEDDING, conform
from .checkpoint import Counts, Output, checkpoint_key
from .embedding import IMAGE_COLUMNS, Embedder, image_column, image_rows, values_of
from .feature_table import locate_row, tasks_over
from .progress import Progress

_IMAGES_PER_SHARD = 256
_EMBEDDINGS_PER_SHARD = 16_384
_MAX_CRASHES = 3  # per shard

type Sample = Mapping[int, str]  # the paths of some images, by id


class Embedded(NamedTuple):
    shards: list[tuple[str, Counts]]  # the key and counts of every shard, in order
    n_reused: int  # shards that were already in the checkpoint


class Source(Protocol):
    def embed(self, output: Output, options: Mapping[str, Option], progress: Progress, sample: Sample | None = None) -> Embedded:
        """Checkpoint the shards that are missing. With a `sample`, only its images, under keys that include the option `model`."""

    def fetch(self, paths: Sample) -> Iterator[Row]:
        """Read a few images again, given their ids and paths."""


def _rows_of(images: ray.data.Dataset) -> Iterator[Row]:
    return (Row(row["path"], row["bytes"]) for row in images.iter_rows())


def _rows_by_shard(sample: Sample) -> dict[int, list[int]]:
    rows = defaultdict(list)
    for number, row in map(locate_row, sorted(sample)):
        rows[number].append(row)
    return rows


def _cpus_per_node() -> list[int]:
    return [int(node["Resources"]["CPU"]) for node in ray.nodes() if node["Alive"] and node["Resources"].get("CPU", 0) >= 1]


def _is_restarted() -> bool:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)  # Ray 2.61 implements this with a deprecated property
        return bool(ray.get_runtime_context().was_current_actor_reconstructed)


class _Checkpointer:
    """An actor that embeds shards and stores their features itself, so that images never pass through the object store.

    Ray restarts a dead actor and repeats its tasks without limit. Its `max_task_retries` would also count the retries while
    a node is unreachable, and cannot name the culprit, so a restarted actor counts the crashes of each shard instead."""

    def __init__(self, output: Output, options: Mapping[str, Option], threads: int) -> None:
        """The option `siglip` names a second model, whose embeddings become the column of that name."""
        self._output, self._options, self._threads = output, dict(options), threads
        self._siglip = self._options.pop("siglip", None)
        self._schema = features.schema().append(EMBEDDING.with_name("siglip")) if self._siglip else features.schema()
        self._embedder: Embedder | None = None  # made on demand: embeddings need none
        self._is_restarted = _is_restarted()

    def _features(self, rows: pa.Table) -> pa.Table:
        if "bytes" not in rows.column_names:
            if self._siglip:
                raise InvalidInputError("The classifier needs SigLIP, but the input has no images for it to embed.")
            return conform(rows, features.schema())
        self._embedder = self._embedder or Embedder(None, threads=self._threads, **self._options)
        found = self._embedder.extract(rows)
        if not self._siglip:
            return found
        second = self._embedder.extract(rows, self._siglip)
        errors = pc.coalesce(found["error"], second["error"])
        return conform(found.drop_columns("error").append_column("error", errors).append_column("siglip", second["embedding"]), self._schema)

    def _store(self, key: str, name: str, batches: Iterator[pa.Table]) -> int:
        """Returns the number of rows; 0 if an earlier attempt finished the shard."""
        if self._output.is_finished(key):
            return 0
        self._output.check_shared()
        with self._output.attempt(key) if self._is_restarted else nullcontext(0) as n_crashes:
            if n_crashes >= _MAX_CRASHES:
                raise Error(f"The worker died at least {n_crashes} times while embedding {name}. Give the workers more memory, or "
                            "exclude this input. Finished shards are kept for the next run.", OUT_OF_MEMORY)
            return self._output.write_features(key, map(self._features, batches), self._schema)


class _Task(NamedTuple):
    key: str
    shard: datasets.Shard
    rows: list[int] | None = None  # None means all

    def read(self) -> Iterator[pa.Table]:
        return (pa.Table.from_batches([found]) for found in datasets.read_shard(self.shard, self.rows))


class EmbedShards(_Checkpointer):
    def __call__(self, batch: pa.Table) -> dict[str, list[int]]:
        return {"rows": [self._update(task) for task in map(pickle.loads, batch["item"].to_pylist())]}

    def _update(self, task: _Task) -> int:
        if not (stamp := task.shard.stamp):
            return self._store(task.key, task.shard.name, task.read())
        if self._output.is_finished(task.key) and not self._is_unchanged(task):
            self._output.discard(task.key)
        n_rows = self._store(task.key, task.shard.name, task.read())
        self._output.write_stamp(task.key, stamp)
        return n_rows

    def _is_unchanged(self, task: _Task) -> bool:
        """Whether the stored features are those of the shard's images as they are now. Embeddings are simply stored again."""
        if task.shard.dimensions:
            return False
        stored = pa.concat_tables(self._output.read_features(task.key, ["path", "sha256"])).to_pylist()
        n_rows = 0
        for rows in task.read():
            known = stored[n_rows:n_rows + len(rows)]
            n_rows += len(rows)
            if rows["path"].to_pylist() != [row["path"] for row in known]:
                return False
            hashes = (hashlib.sha256(content or b"").hexdigest() for content in rows["bytes"].to_pylist())
            if any(row["sha256"] not in (None, now) for row, now in zip(known, hashes, strict=True)):
                return False
            failed = rows.filter([row["sha256"] is None for row in known])  # they have no hash, so they are tried again
            if len(failed) and self._features(failed)["error"].null_count:
                return False
        return n_rows == len(stored)


def _embed_shards(shards: Sequence[_Task], output: Output, options: Mapping[str, Option], progress: Progress) -> int:
    """Returns how many of them turned out to be in the checkpoint."""
    cpus = _cpus_per_node() or [1]  # an autoscaling cluster may have no workers yet
    threads = max(1, min(sum(cpus) // len(shards), *cpus))  # more than 1 if there are fewer shards than CPUs
    pool = ray.data.ActorPoolStrategy(min_size=1, max_size=len(shards), max_tasks_in_flight_per_actor=2,
                                      initial_size=min(len(shards), sum(count // threads for count in cpus)))
    stored = tasks_over(shards).map_batches(EmbedShards, fn_constructor_args=(output, options, threads), batch_format="pyarrow",
                                            batch_size=None, compute=pool, num_cpus=threads)
    n_done = n_rows = n_reused = 0
    for batch in stored.iter_batches(batch_size=None, prefetch_batches=0):
        n_done, n_rows = n_done + len(batch["rows"]), n_rows + int(batch["rows"].sum())
        n_reused += int((batch["rows"] == 0).sum())
        progress.count(n_rows, n_done, len(shards))
    return n_reused


class FileSource:
    """Any input that datasets.list_shards() accepts."""

    def __init__(self, locations: datasets.Source, column: str | None, exclude: Sequence[str]) -> None:
        self._shards = datasets.list_shards(locations, column=column, exclude=exclude, images_per_shard=_IMAGES_PER_SHARD)

    def embed(self, output: Output, options: Mapping[str, Option], progress: Progress, sample: Sample | None = None) -> Embedded:
        if sample is None:
            tasks = [_Task(shard.key, shard) for shard in self._shards]
        else:
            parts = [(self._shards[number], rows) for number, rows in _rows_by_shard(sample).items()]
            tasks = [_Task(checkpoint_key(f"{options['model']} {shard.key} {rows}".encode()), shard, rows) for shard, rows in parts]
        keys = [task.key for task in tasks]
        counts = output.finished(keys)
        stamps = dict(zip(counts, output.read_stamps(list(counts)), strict=True))
        pending = {task.key: task for task in tasks if stamps.get(task.key) != task.shard.stamp}
        n_reused = len(keys) - len(pending)
        n_to_check = len(pending.keys() & counts.keys())
        progress.stage(f"Embedding {len(pending) - n_to_check:,} of {len(keys):,} shards"
                       + (f"; {n_reused:,} are in the checkpoint" if n_reused else "")
                       + (f"; {n_to_check:,} are checked for changes" if n_to_check else ""))
        if pending:
            n_reused += _embed_shards(list(pending.values()), output, options, progress)
            counts.update(zip(pending, output.count_features(list(pending)), strict=True))
        return Embedded([(key, counts[key]) for key in keys], n_reused)

    def fetch(self, paths: Sample) -> Iterator[Row]:
        def read_again(batch: pa.Table) -> Iterator[pa.Table]:
            for shard, rows in map(pickle.loads, batch["item"].to_pylist()):
                for found in datasets.read_shard(shard, rows):
                    yield pa.Table.from_batches([found])

        shards = tasks_over([(self._shards[number], rows) for number, rows in _rows_by_shard(paths).items()])
        return _rows_of(shards.map_batches(read_again, batch_format="pyarrow", batch_size=None))


def _embedding_rows(table: pa.Table, column: str, dimensions: int) -> pa.Table:
    """The columns `path`, `embedding` and `error`."""
    names = table["path" if "path" in table.column_names else "id"].to_pylist()
    rows = [Row(str(name), error="The row has no embedding.") if value is None else embedding_row(str(name), value, dimensions)
            for name, value in zip(names, values_of(table, column), strict=True)]
    return pa.table({"path": pa.array([row.path for row in rows], pa.string()),
                     "embedding": pa.array([row.embedding for row in rows], pa.list_(pa.float32())),
                     "error": pa.array([row.error for row in rows], pa.string())})


def _content_key(rows: pa.Table, prefix: str) -> str:
    data = rows["bytes"].to_pylist() if "bytes" in rows.column_names else [features.embeddings_of(rows).tobytes()]
    labels = prefix + ascii([rows.column_names, rows["path"].to_pylist(), rows["error"].to_pylist()])
    return checkpoint_key(labels.encode(), *(part or b"" for part in data))


class EmbedBlocks(_Checkpointer):
    def __call__(self, block: pa.Table, prepare: Callable[[pa.Table], pa.Table], shard_rows: int, prefix: str) -> dict[str, Any]:
        keys, firsts, counts = [], [], []
        for start in range(0, len(block), shard_rows):
            rows = prepare(block.slice(start, shard_rows))
            if not len(rows):
                continue
            keys.append(_content_key(rows, prefix))
            firsts.append(rows["path"][0].as_py())
            counts.append(self._store(keys[-1], f"the rows starting at {firsts[-1]}", iter([rows])))
        return {"key": keys, "first": firsts, "rows": counts}


class DatasetSource:
    """A Ray Dataset has no stable shards, so its blocks are cut into shards that are keyed by their content. A resumed run
    reads them again, but does not embed them again."""

    def __init__(self, dataset: ray.data.Dataset, column: str | None) -> None:
        self._dataset = dataset
        names = dataset.columns()
        if not names:
            raise InvalidInputError("The dataset has no rows.")
        if column is None and "embedding" in names and not set(names) & set(IMAGE_COLUMNS):
            column = "embedding"
        chosen = image_column(names, column)
        self._shard_rows, self._has_images = _IMAGES_PER_SHARD, True
        self._prepare: Callable[[pa.Table], pa.Table] = lambda table: image_rows(table, chosen)
        if set(features.schema().names) <= set(names) and chosen == "embedding":  # from Embedder
            self._has_images = False
            self._prepare = lambda table: conform(table, features.schema())
        elif dimensions := self._dimensions(chosen):
            if "path" not in names and "id" not in names:
                raise InvalidInputError(f"A dataset of embeddings needs a `path` or `id` column. Its columns are: {', '.join(names)}.")
            self._shard_rows, self._has_images = _EMBEDDINGS_PER_SHARD, False
            self._prepare = lambda table: _embedding_rows(table, chosen, dimensions)

    def _dimensions(self, column: str) -> int:
        """The size of the first embedding; 0 if the column holds images."""
        values = (row[column] for row in self._dataset.select_columns([column]).iter_rows())
        first = next((value for value in values if value is not None), None)
        return len(first) if isinstance(first, (list, np.ndarray)) and np.ndim(first) == 1 else 0

    def _prepare_only(self, sample: Sample) -> Callable[[pa.Table], pa.Table]:
        prepare, wanted = self._prepare, pa.array(sample.values(), pa.string())

        def read_again(block: pa.Table) -> pa.Table:
            rows = prepare(block)
            return rows.filter(pc.is_in(rows["path"], wanted))

        return read_again

    def embed(self, output: Output, options: Mapping[str, Option], progress: Progress, sample: Sample | None = None) -> Embedded:
        if sample and not self._has_images:
            raise InvalidInputError("The dataset has features, but no images.")
        prepare, prefix = (self._prepare, "") if sample is None else (self._prepare_only(sample), options["model"])
        progress.stage("Embedding the dataset")
        # The pool starts small and Ray grows it, because the dataset's own stages need CPUs too.
        stored = self._dataset.map_batches(
            EmbedBlocks, fn_constructor_args=(output, options, 1), fn_args=(prepare, self._shard_rows, prefix), batch_format="pyarrow",
            batch_size=None, compute=ray.data.ActorPoolStrategy(min_size=1), num_cpus=1)
        shards, n_rows, n_reused = [], 0, 0
        for shard in stored.iter_rows():
            shards.append((shard["first"], shard["key"]))
            n_rows, n_reused = n_rows + shard["rows"], n_reused + (not shard["rows"])
            progress.count(n_rows, len(shards), None)
        keys = [key for _, key in sorted(shards)]
        return Embedded(list(zip(keys, output.count_features(keys), strict=True)), n_reused)

    def fetch(self, paths: Sample) -> Iterator[Row]:
        if self._has_images:
            yield from _rows_of(self._dataset.map_batches(self._prepare_only(paths), batch_format="pyarrow", batch_size=None))

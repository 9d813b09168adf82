# SPDX-License-Identifier: Apache-2.0
"""Near-duplicates in a feature table that no process holds in full.

1. Plan: count the rows that each partition would get, and split the partitions that would get too many.
2. Route: each row goes to the cells of its nearest partitions, so two copies meet even if a border runs between them.
3. Link: the engine finds the sets within each cell, confirmed by pixels.
4. Join: sets that share a row are merged. This needs only the ids of the duplicates.
"""

import zlib
from collections.abc import Iterable
from dataclasses import dataclass

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from ..features import embeddings_of, near_duplicates
from ..options import Option
from .grouping import Scan
from .partitions import (
    MAX_PARTITIONS,
    Integers,
    Partitions,
    Vectors,
    fit_partitions,
    sample_size,
)

NO_SET = -1
MAX_CELL_ROWS = 50_000  # 1.4 GB with the default model
_SPLIT_ROWS = 10_000  # comparing a cell takes quadratic time, so partitions are split long before memory runs out
_PROBES = 3  # nearest partitions that a row goes to
_REACH = 2  # a part of an oversized partition is compared with this many parts on either side


def _content_hashes(embeddings: Vectors) -> Integers:
    """A 32-bit hash per row. Equal embeddings hash alike, so they are never separated."""
    return np.array([zlib.crc32(row.tobytes()) for row in embeddings], np.int64)


def _distinct_embeddings(batch: pa.Table) -> tuple[Vectors, Integers]:
    """One embedding per hash, and the hashes."""
    embeddings = embeddings_of(batch)
    hashes, rows = np.unique(_content_hashes(embeddings), return_index=True)
    return embeddings[rows], hashes


def _collapse(batch: pa.Table) -> pa.Table:
    """One row for each distinct image of the batch. The column `ids` lists the rows that it stands for."""
    miniatures = batch["miniature"].to_pylist() if "miniature" in batch.column_names else [None] * len(batch)
    copies: dict[tuple[bytes, bytes | None], list[int]] = {}
    for row, (embedding, miniature) in enumerate(zip(embeddings_of(batch), miniatures, strict=True)):
        copies.setdefault((embedding.tobytes(), miniature), []).append(row)
    ids = batch["id"].to_pylist()
    members = pa.array([[ids[row] for row in rows] for rows in copies.values()], pa.list_(pa.int64()))
    return batch.drop_columns("id").take([rows[0] for rows in copies.values()]).append_column("ids", members)


@dataclass(frozen=True)
class Router:
    """Decides in which cells a row is compared. A partition is one cell, unless it is too large even after splitting.

    Then it is cut into parts by hash, and a cell is a pair of parts. Up to 2 * _REACH + 1 parts, that covers every pair of
    rows. Beyond that the work stays linear: large sets are still joined through their many members, but single pairs can be
    missed."""
    partitions: Partitions
    n_parts: Integers  # per partition
    n_routed: int  # rows in all partitions

    @property
    def n_tasks(self) -> int:
        """Small cells share a task."""
        n_cells = int(np.where(self.n_parts > 1, _REACH * self.n_parts, 1).sum())
        return min(n_cells, self.n_routed // _SPLIT_ROWS + 1)

    def _cells(self, partition: int, content_hash: int) -> set[int]:
        n_parts = int(self.n_parts[partition])
        part = content_hash % n_parts
        others = {(part + step) % n_parts for step in range(-_REACH, _REACH + 1)} - {part} or {part}
        return {(min(part, other) * n_parts + max(part, other)) * len(self.partitions) + partition for other in others}

    def route(self, batch: pa.Table) -> pa.Table:
        """From `id`, `embedding` and, if there is one, `miniature`: a row for each distinct image and `cell`."""
        distinct = _collapse(batch)
        embeddings = embeddings_of(distinct)
        nearest, hashes = self.partitions.nearest(embeddings, _PROBES).tolist(), _content_hashes(embeddings).tolist()
        rows, cells = zip(*((row, cell) for row, partitions in enumerate(nearest) for partition in partitions
                            for cell in self._cells(partition, hashes[row])), strict=True)
        return distinct.take(list(rows)).append_column("cell", pa.array(cells, pa.int64()))


def _loads(scan: Scan, partitions: Partitions) -> Integers:
    """How many rows each partition would get."""
    def count(batch: pa.Table) -> pa.Table:
        nearest = partitions.nearest(_distinct_embeddings(batch)[0], _PROBES)
        return pa.table(np.unique(nearest, return_counts=True), names=["partition", "count"])

    loads = np.zeros(len(partitions), np.int64)
    for counts in scan(count, ["embedding"]):
        np.add.at(loads, counts["partition"].to_numpy(), counts["count"].to_numpy())
    return loads


def _split_oversized(scan: Scan, partitions: Partitions, loads: Integers, max_rows: int) -> Partitions:
    """Replace the oversized partitions with more of them, fitted on a sample of the rows that they would get."""
    is_oversized = loads > max_rows
    load = int(loads[is_oversized].sum())
    n_new = min(-(-4 * load // max_rows), 2 * MAX_PARTITIONS)  # k-means is uneven, so aim at a quarter of the limit
    hash_limit = 2**32 * sample_size(n_new) / load

    def draw(batch: pa.Table) -> pa.Table:
        embeddings, hashes = _distinct_embeddings(batch)
        drawn, hashes = embeddings[hashes < hash_limit], hashes[hashes < hash_limit]
        wanted = is_oversized[partitions.nearest(drawn, _PROBES)].any(axis=1)
        return pa.table({"hash": hashes[wanted], "embedding": pa.array(list(drawn[wanted]), pa.list_(pa.float32()))})

    samples = [sample for sample in scan(draw, ["embedding"]) if len(sample)]
    if not samples:
        return partitions
    sample = embeddings_of(pa.concat_tables(samples).sort_by("hash"))
    centres = np.concatenate([partitions.centres[~is_oversized], fit_partitions(sample, n_new).centres])
    return Partitions(centres, np.full(len(centres), 1 / len(centres)))


def plan(scan: Scan, partitions: Partitions, max_rows: int = MAX_CELL_ROWS) -> Router:
    """A router whose cells get at most about `max_rows` rows each. Takes one pass, or three if partitions must be split."""
    loads, split_rows = _loads(scan, partitions), min(max_rows, _SPLIT_ROWS)
    if loads.max() > split_rows:
        partitions = _split_oversized(scan, partitions, loads, split_rows)
        loads = _loads(scan, partitions)
    return Router(partitions, np.where(loads > max_rows, -(-2 * loads // max_rows), 1), int(loads.sum()))


def link(cell: pa.Table, **options: Option) -> pa.Table:
    """The near-duplicates among the routed rows of one cell: each `id` with the lowest id of its set, `first`."""
    sets = near_duplicates(cell, **options).astype(np.int64)
    alone = sets == NO_SET
    sets[alone] = len(sets) + np.flatnonzero(alone)  # still a set if the row stands for identical images
    members = cell["ids"].combine_chunks()
    ids, sets = members.flatten().to_numpy(), np.repeat(sets, pc.list_value_length(members).to_numpy())
    firsts = np.full(2 * len(cell), np.iinfo(np.int64).max)
    np.minimum.at(firsts, sets, ids)
    linked = ids != firsts[sets]
    return pa.table({"id": ids[linked], "first": firsts[sets][linked]})


@dataclass(frozen=True)
class DuplicateSets:
    """Sets are numbered from 0, larger ones first. Takes 16 bytes per duplicate."""
    ids: Integers  # ascending
    sets: Integers

    def of(self, ids: Integers) -> Integers:
        """The set of each id, or NO_SET."""
        if not len(self.ids):
            return np.full(len(ids), NO_SET, np.int64)
        places = np.minimum(np.searchsorted(self.ids, ids), len(self.ids) - 1)
        return np.where(self.ids[places] == ids, self.sets[places], NO_SET)


def _components(n_nodes: int, edges: Integers) -> Integers:
    """The lowest node of each node's connected component; `edges` has two rows. Hooking and pointer jumping."""
    roots = np.arange(n_nodes)
    while (edges := edges[:, edges[0] != edges[1]]).size:
        np.minimum.at(roots, edges.max(axis=0), edges.min(axis=0))
        while not np.array_equal(roots, jumped := roots[roots]):
            roots = jumped
        edges = roots[edges]
    return roots


def join(links: Iterable[pa.Table]) -> DuplicateSets:
    """Merge the results of link()."""
    pairs = [np.stack([table["id"].to_numpy(), table["first"].to_numpy()]) for table in links if len(table)]
    ids, nodes = np.unique(np.concatenate([np.empty((2, 0), np.int64), *pairs], axis=1), return_inverse=True)
    _, components, sizes = np.unique(_components(len(ids), nodes.reshape(2, -1)), return_inverse=True, return_counts=True)
    numbers = np.argsort(np.argsort(-sizes, kind="stable"))
    return DuplicateSets(ids, numbers[components])

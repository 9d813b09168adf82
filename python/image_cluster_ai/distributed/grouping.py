# SPDX-License-Identifier: Apache-2.0
"""Grouping a feature table that no process holds in full.

1. Partition: spherical k-means on a uniform sample.
2. Summarise: the workers pick exemplars from each partition, in proportion to its size, and extra ones from small partitions.
3. Join: the engine groups the exemplars. They are real rows, not centroids, because `auto` is tuned on images.
4. Assign: the workers put every row into its nearest group, and count.

Rows that fit nowhere are summarised and joined in another round. Every step is a filter or a count over
batches, so nothing is shuffled and a huge partition needs no more memory than a small one. Rows are picked by a hash of their
`id`, so the result does not depend on batch sizes, their order or the number of workers.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass

import numpy as np
import numpy.typing as npt
import pyarrow as pa

from ..engine import cluster
from ..errors import InvalidInputError
from ..features import embeddings_of
from ..options import Option
from .assignment import OUTLIER, Assigner, Assignment, Profile, profiles_of
from .partitions import (
    Integers,
    Partitions,
    Vectors,
    fit_partitions,
    partition_count,
    sample_size,
)

# Applies a function to every batch of the given columns of the feature table, and yields the results in any order.
type Scan = Callable[[Callable[[pa.Table], pa.Table], Sequence[str]], Iterable[pa.Table]]
# Groups the rows of a table with the given options, and returns their labels.
type Join = Callable[[pa.Table, Mapping[str, Option]], npt.ArrayLike]

EXEMPLARS = 20_000  # per round
REPRESENTATIVES = 16  # per group
MAX_CLUSTERS = EXEMPLARS // 4  # the most that `clusters` accepts: each needs a few exemplars
_COMPLETE_LINKAGE_EXEMPLARS = 15_000  # the engine takes 20,000, and small partitions add up to a quarter
_MIN_DENSITY_COUNT = 5  # with fewer neighbours, HDBSCAN finds groups in sampling noise
_MAX_ROUNDS = 4
_SETTLED = 0.05  # stop when at most this fraction of all rows is left, or was placed by the last round
_MIN_QUOTA = 0.25  # share of the mean number of exemplars per partition
_DENSITY_STRATEGIES = ("hdbscan", "poc")


@dataclass(frozen=True)
class Model:
    """The groups, numbered by decreasing size."""
    partitions: Partitions
    assigner: Assigner
    sizes: list[int]
    representatives: list[list[int]]  # ids of each group's most typical exemplars, the most central first
    n_outliers: int

    def assign(self, embeddings: Vectors) -> Assignment:
        return self.assigner.assign(embeddings)


def join_embeddings(exemplars: pa.Table, options: Mapping[str, Option]) -> npt.ArrayLike:
    """The default Join: by the embeddings alone."""
    return cluster(embeddings_of(exemplars), progress=False, thumbnails=False, like=None, **options).labels


def _draws(table: pa.Table, seed: int) -> npt.NDArray[np.float64]:
    """A uniform number in [0, 1) for each id (SplitMix64)."""
    bits = table["id"].to_numpy().astype(np.uint64) + np.uint64((seed + 1) * 0x9E3779B97F4A7C15 % 2**64)
    bits = (bits ^ (bits >> np.uint64(30))) * np.uint64(0xBF58476D1CE4E5B9)
    bits = (bits ^ (bits >> np.uint64(27))) * np.uint64(0x94D049BB133111EB)
    return np.asarray(((bits ^ (bits >> np.uint64(31))) >> np.uint64(11)) / 2.0**53, np.float64)


def _gather(tables: Iterable[pa.Table]) -> pa.Table | None:
    found = [table for table in tables if len(table)]
    return pa.concat_tables(found).sort_by("id") if found else None


def find_partitions(scan: Scan, n_rows: int) -> Partitions:
    n_partitions = partition_count(n_rows)
    rate = sample_size(n_partitions) / max(n_rows, 1)
    sample = _gather(scan(lambda batch: batch.filter(_draws(batch, 0) < rate), ["id", "embedding"]))
    if sample is None:
        raise InvalidInputError("No embeddings found to group.")
    return fit_partitions(embeddings_of(sample), n_partitions)


@dataclass(frozen=True)
class _Summariser:
    """Picks the exemplars of a batch among the rows that have no group yet."""
    partitions: Partitions
    rates: npt.NDArray[np.float64]  # per partition
    assigner: Assigner
    seed: int

    def __call__(self, batch: pa.Table) -> pa.Table:
        draws = _draws(batch, self.seed)
        candidates = np.flatnonzero(draws < self.rates.max())
        if len(candidates):
            embeddings = embeddings_of(batch)[candidates]
            drawn = draws[candidates] < self.rates[self.partitions.nearest(embeddings)[:, 0]]
            candidates = candidates[drawn][self.assigner.assign(embeddings[drawn]).cluster == OUTLIER]
        return batch.take(candidates)


def _count(scan: Scan, partitions: Partitions, assigner: Assigner, n_groups: int) -> tuple[Integers, Integers]:
    """The number of rows in each group, and of outliers in each partition."""
    def count_batch(batch: pa.Table) -> pa.Table:
        embeddings = embeddings_of(batch)
        bins = assigner.assign(embeddings).cluster.astype(np.int64)
        outliers = bins == OUTLIER
        bins[outliers] = n_groups + partitions.nearest(embeddings[outliers])[:, 0]
        return pa.table(np.unique(bins, return_counts=True), names=["bin", "count"])

    totals = np.zeros(n_groups + len(partitions), np.int64)
    for counts in scan(count_batch, ["embedding"]):
        np.add.at(totals, counts["bin"].to_numpy(), counts["count"].to_numpy())
    return totals[:n_groups], totals[n_groups:]


def _rates(sizes: npt.NDArray[np.float64], n_exemplars: int) -> npt.NDArray[np.float64]:
    """Which fraction of each partition becomes exemplars. Small partitions get more, so that rare groups are seen."""
    return np.maximum(n_exemplars / sizes.sum(), _MIN_QUOTA * n_exemplars / len(sizes) / np.maximum(sizes, 1))


def _join_options(options: Mapping[str, Option], rate: float) -> dict[str, Option]:
    """Options that grow with the number of images are scaled to the exemplars, which are the fraction `rate` of them."""
    scaled = {**options, "duplicate_threshold": 0}
    for name in ("min_cluster_size", "min_samples"):
        if count := int(str(options.get(name) or 0)):
            scaled[name] = max(round(count * rate), min(count, _MIN_DENSITY_COUNT))
    if options.get("linkage") == "ward" and (cost := float(str(options.get("distance_threshold") or 0))) > 0:
        scaled["distance_threshold"] = cost * rate
    return scaled


def _representatives(candidates: pa.Table, assigner: Assigner) -> tuple[pa.Table, Integers]:
    """The most central candidates of each group, the best first, and their groups."""
    embeddings = embeddings_of(candidates)
    assigned = assigner.assign(embeddings)
    chosen: list[int] = []
    seen: defaultdict[int, set[bytes]] = defaultdict(set)  # copies of one image would fill a group's list
    for row in np.lexsort((candidates["id"].to_numpy(), assigned.outlier_score)):
        group, content = assigned.cluster[row], embeddings[row].tobytes()
        if group != OUTLIER and len(seen[group]) < REPRESENTATIVES and content not in seen[group]:
            seen[group].add(content)
            chosen.append(row)
    return candidates.take(np.array(chosen, np.int64)), assigned.cluster[chosen].astype(np.int64)


def check_options(options: Mapping[str, Option]) -> None:
    """Reject what cannot be done from exemplars. Cheap, so that a run can fail before it embeds anything."""
    if options.get("strategy") == "events":
        raise InvalidInputError("A distributed run does not support the strategy `events`. Choose another strategy.")
    if int(str(options.get("clusters") or 0)) > MAX_CLUSTERS:
        raise InvalidInputError(f"A distributed run supports at most {MAX_CLUSTERS:,} clusters, not {options['clusters']}.")


def find_groups(scan: Scan, n_rows: int, options: Mapping[str, Option] | None = None, *, join: Join = join_embeddings,
                join_columns: Sequence[str] = (), n_exemplars: int = EXEMPLARS) -> Model:
    """Group the `n_rows` rows that `scan` goes through. Each has a unique `id` and a finite `embedding`.

    `options` are the engine's options for finding groups. `join` gets `join_columns` besides those two."""
    options = options or {}
    check_options(options)
    strategy = options.get("strategy") or "auto"
    is_count_given = int(str(options.get("clusters") or 0)) > 0
    keep_outliers = strategy != "kmeans" and options.get("noise") != "assign" and not is_count_given
    n_rounds = _MAX_ROUNDS if strategy == "auto" and keep_outliers and not float(str(options.get("granularity") or 0)) else 1
    if options.get("linkage") == "complete":
        n_exemplars = min(n_exemplars, _COMPLETE_LINKAGE_EXEMPLARS)
    partitions = find_partitions(scan, n_rows)

    profiles: list[Profile] = []
    representatives: list[pa.Table] = []
    ids = groups = sizes = np.zeros(0, np.int64)
    ungrouped = partitions.shares * n_rows
    for number in range(1, n_rounds + 1):
        summariser = _Summariser(partitions, _rates(ungrouped, n_exemplars), Assigner(profiles), seed=number)
        exemplars = _gather(scan(summariser, ["id", "embedding", *join_columns]))
        if exemplars is None:
            break
        embeddings = embeddings_of(exemplars)
        labels = np.asarray(join(exemplars, _join_options(options, len(exemplars) / n_rows)), np.int64)
        if (labels == OUTLIER).all():
            break
        # Dense regions can have any shape, so they get an anchor in each partition that they reach.
        cells = partitions.nearest(embeddings)[:, 0] if strategy in _DENSITY_STRATEGIES else np.zeros_like(labels)
        profiles += profiles_of(embeddings, labels, cells, keep_outliers=keep_outliers)
        assigner = Assigner(profiles)
        chosen, groups = _representatives(pa.concat_tables([*representatives, exemplars.select(["id", "embedding"])]), assigner)
        representatives, ids = [chosen], chosen["id"].to_numpy()

        n_before = ungrouped.sum()
        sizes, outliers = _count(scan, partitions, assigner, len(profiles))
        ungrouped = outliers.astype(np.float64)
        if min(ungrouped.sum(), n_before - ungrouped.sum()) <= _SETTLED * n_rows:
            break
    return _number_by_size(partitions, profiles, sizes, [ids[groups == group].tolist() for group in range(len(profiles))], n_rows)


def _number_by_size(partitions: Partitions, profiles: list[Profile], sizes: Integers, representatives: list[list[int]],
                    n_rows: int) -> Model:
    """A group that ends up with a single row, or with none of the exemplars, is dropped: its rows become outliers."""
    kept = [group for group in np.argsort(-sizes, kind="stable") if sizes[group] > 1 and representatives[group]]
    numbers = np.full(len(profiles), OUTLIER)
    numbers[kept] = np.arange(len(kept))
    return Model(partitions, Assigner(profiles, numbers), sizes[kept].tolist(), [representatives[group] for group in kept],
                 n_rows - int(sizes[kept].sum()))

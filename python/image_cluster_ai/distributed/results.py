# SPDX-License-Identifier: Apache-2.0
"""From the feature table to groups, duplicate sets and the tables `images` and `errors`, on one machine or on many."""

import pickle
from collections.abc import Mapping
from typing import NamedTuple

import numpy.typing as npt
import pyarrow as pa
import pyarrow.compute as pc
import ray

from .. import features, tables
from ..engine import Engine, cluster
from ..options import Option
from . import duplicates_stages, grouping_stages, naming
from .duplicates import NO_SET, DuplicateSets
from .feature_table import FeatureTable, readable, tasks_over, unreadable
from .grouping import Model, find_groups, join_embeddings
from .progress import Progress
from .settings import Settings


class Groups(NamedTuple):
    clusters: pa.Table  # tables.CLUSTERS
    representatives: dict[int, str]  # paths by row id
    n_duplicate_sets: int


def _images_schema(embeddings: bool) -> pa.Schema:
    return tables.IMAGES.append(tables.EMBEDDING) if embeddings else tables.IMAGES


def group_on_driver(table: FeatureTable, engine: Engine, settings: Settings, progress: Progress, refine: naming.Refine, *,
                    embeddings: bool) -> Groups:
    """What cluster() gives for the same images."""
    gathered = table.gather()
    rows = refine(readable(gathered))
    progress.stage(f"Grouping {table.n_images:,} images on this machine")
    options = {**settings.grouping, **settings.duplicates}
    if table.has_pixels:
        result = engine.cluster_features(rows, progress=False, **options, **settings.naming)
    else:
        result = cluster(features.embeddings_of(rows), progress=False, thumbnails=False, **options)
    # The result has its own names for the rows: numbers for embeddings, and a suffix for a path that occurs twice.
    row_of = {name: row for row, name in enumerate(result.images)}
    paths, ids = rows["path"].to_pylist(), rows["id"].to_pylist()
    images = tables.images_of(result).drop_columns("path").append_column("path", rows["path"]).append_column("embedding", rows["embedding"])
    chosen = [[row_of[name] for name in group.representatives] for group in result.groups]
    clusters = tables.clusters_of(result).drop_columns("representatives").append_column(
        "representatives", pa.array([[paths[row] for row in group] for group in chosen], pa.list_(pa.string())))

    table.output.remove_results()
    table.output.write_part("images", 0, tables.conform(images, _images_schema(embeddings)))
    table.output.write_part("errors", 0, tables.conform(unreadable(gathered), tables.ERRORS))
    return Groups(tables.conform(clusters, tables.CLUSTERS), {ids[row]: paths[row] for group in chosen for row in group},
                  len(result.duplicates))


def group_on_workers(table: FeatureTable, engine: Engine, settings: Settings, progress: Progress, refine: naming.Refine, *,
                     embeddings: bool) -> Groups:
    """The driver sees only samples, exemplars and representatives."""
    def join_features(exemplars: pa.Table, options: Mapping[str, Option]) -> npt.ArrayLike:
        return engine.cluster_features(exemplars, progress=False, describer="none", **options).labels

    progress.stage(f"Grouping {table.n_images:,} images on the workers")
    described = ["path", "sha256", "details"] if table.has_pixels else []
    scan = grouping_stages.scanner(table.dataset(["embedding", *described]))
    model = find_groups(scan, table.n_images, settings.grouping, join_columns=described,
                        join=join_features if table.has_pixels else join_embeddings)

    progress.stage("Finding near-duplicates")
    compared = table.dataset(["embedding", "miniature"] if table.has_pixels else ["embedding"])
    sets = duplicates_stages.find_duplicates(compared, model.partitions, **settings.duplicates)

    names = [naming.Name()] * len(model.sizes)
    if table.has_pixels:
        progress.stage(f"Naming {len(names):,} groups")
        names = naming.name_groups(engine, scan, model.representatives, refine, **settings.naming)

    progress.stage("Assigning the images")
    table.output.remove_results()
    paths, n_sets = _write_parts(table, model, sets, _images_schema(embeddings))
    clusters = pa.table([list(range(len(names))), [name.description for name in names], model.sizes,
                         [[paths[row] for row in ids] for ids in model.representatives], [name.theme for name in names]],
                        schema=tables.CLUSTERS)
    return Groups(clusters, paths, n_sets)


def _write_parts(table: FeatureTable, model: Model, sets: "ray.ObjectRef[DuplicateSets]", schema: pa.Schema) -> tuple[dict[int, str], int]:
    """Write `images` and `errors`. Returns the paths of the representatives by id, and the number of duplicate sets."""
    assigner = model.assigner
    wanted = pa.array([row for ids in model.representatives for row in ids], pa.int64())
    columns = [name for name in features.schema().names if name not in ("error", "details", "miniature")]

    def write_results(batch: pa.Table) -> dict[str, list[bytes]]:
        outcomes = []
        for part in map(pickle.loads, batch["item"].to_pylist()):
            stored = pa.concat_tables(part.read(columns))
            rows = readable(stored).rename_columns({"flags": "quality_flags"})
            found = ray.get(sets).of(rows["id"].to_numpy())
            rows = rows.append_column("duplicate_set", pa.array(found, mask=found == NO_SET))
            for name, values in assigner.assign(features.embeddings_of(rows))._asdict().items():
                rows = rows.append_column(name, pa.array(values))
            part.output.write_part("images", part.number, tables.conform(rows, schema))
            if len(rows) < len(stored) or part.number == 0:  # DuckDB cannot open a table without files
                part.output.write_part("errors", part.number, tables.conform(unreadable(stored), tables.ERRORS))
            chosen = rows.select(["id", "path"]).filter(pc.is_in(rows["id"], wanted)).to_pydict()
            outcomes.append(pickle.dumps((dict(zip(chosen["id"], chosen["path"], strict=True)), int(found.max(initial=NO_SET)) + 1)))
        return {"outcome": outcomes}

    paths: dict[int, str] = {}
    n_sets = 0
    for row in tasks_over(table.parts).map_batches(write_results, batch_format="pyarrow", batch_size=None).iter_rows():
        some_paths, count = pickle.loads(row["outcome"])
        paths |= some_paths
        n_sets = max(n_sets, count)
    return paths, n_sets

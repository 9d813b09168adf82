# SPDX-License-Identifier: Apache-2.0
"""From the feature table to groups, duplicate sets and the tables `images` and `errors`, on one machine or on many."""

import json
import pickle
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import numpy.typing as npt
import pyarrow as pa
import pyarrow.compute as pc
import ray

from .. import features, tables
from ..engine import Engine, cluster
from ..options import Option
from ..output_file import temporary_file
from . import duplicates_stages, grouping_stages, naming
from .assignment import Assignment
from .duplicates import NO_SET, DuplicateSets
from .feature_table import FeatureTable, readable, tasks_over, unreadable
from .grouping import EXEMPLARS, find_groups, find_partitions, join_embeddings
from .progress import Progress
from .settings import Settings
from .siglip import SiglipPass

_CLASSIFIED_AT_ONCE = 4096  # images; each takes about 40 KB


class Groups(NamedTuple):
    clusters: pa.Table  # tables.CLUSTERS
    representatives: dict[int, str]  # paths by row id
    n_duplicate_sets: int


def _images_schema(embeddings: bool) -> pa.Schema:
    return tables.IMAGES.append(tables.EMBEDDING) if embeddings else tables.IMAGES


def group_on_driver(table: FeatureTable, engine: Engine, settings: Settings, progress: Progress, siglip: SiglipPass, *,
                    embeddings: bool) -> Groups:
    """What cluster() gives for the same images."""
    gathered = table.gather()
    rows = siglip.refine(readable(gathered))
    progress.stage(f"Grouping {table.n_images:,} images on this machine")
    options = {**settings.grouping, **settings.duplicates}
    if table.has_pixels:
        result = engine.cluster_features(rows, progress=False, **options, **settings.naming)
    else:
        result = cluster(features.embeddings_of(rows), progress=False, thumbnails=False, like=None, **options)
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


def group_on_workers(table: FeatureTable, engine: Engine, settings: Settings, progress: Progress, siglip: SiglipPass, *,
                     embeddings: bool) -> Groups:
    """The driver sees only samples, exemplars and representatives."""
    def join_features(exemplars: pa.Table, options: Mapping[str, Option]) -> npt.ArrayLike:
        # A mix of real embeddings and estimates groups badly, so SigLIP sees all exemplars of a round or none.
        is_affordable = settings.naming.get("effort") == "best" or (siglip.found is None and 2 * siglip.budget >= EXEMPLARS)
        if is_affordable and options.get("strategy", "auto") == "auto":
            exemplars = siglip.refine(exemplars, whole=True)
        effort = "best" if "siglip" in exemplars.column_names else "quick"
        return engine.cluster_features(exemplars, progress=False, describer="none", effort=effort, **options).labels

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
        names = naming.name_groups(engine, scan, model.representatives, siglip.refine, **settings.naming)

    progress.stage("Assigning the images")
    assigner, wanted = model.assigner, pa.array([row for ids in model.representatives for row in ids], pa.int64())

    def assign(rows: pa.Table) -> tuple[Assignment, list[tuple[int, str]]]:
        return assigner.assign(features.embeddings_of(rows)), list(_paths(rows.filter(pc.is_in(rows["id"], wanted))).items())

    found, n_sets = _write_parts(table, assign, sets, _images_schema(embeddings), unread=["details", "miniature"])
    paths = dict(found)
    clusters = pa.table([list(range(len(names))), [name.description for name in names], model.sizes,
                         [[paths[row] for row in ids] for ids in model.representatives], [name.theme for name in names]],
                        schema=tables.CLUSTERS)
    return Groups(clusters, paths, n_sets)


def classify_on_workers(table: FeatureTable, engine: Engine, settings: Settings, progress: Progress, siglip: SiglipPass, *,
                        embeddings: bool) -> Groups:
    """Apply the saved classifier `like`. Each part is written at once, so a group's number is its class's position in the file."""
    saved = Path(str(settings.naming["like"])).read_bytes()  # Other nodes may not see the file.
    names = [one["name"] for one in json.loads(saved)["classes"]]

    def classify(rows: pa.Table) -> tuple[Assignment, list[tuple[int, str, int, dict[int, str]]]]:
        worker, named = Engine(threads=1, **settings.engine), rows.select(["id", "path"])
        assigned, found = Assignment(np.empty(len(rows), np.int32), np.empty(len(rows)), np.empty(len(rows))), []
        with temporary_file(saved) as like:
            for batch in filter(len, np.array_split(np.arange(len(rows)), 1 + len(rows) // _CLASSIFIED_AT_ONCE)):
                result = worker.cluster_features(rows.take(batch), progress=False, duplicate_threshold=0, **{**settings.naming, "like": like})
                numbers = [[*names, group.description].index(group.description) for group in result.groups]  # "Other photos" is last
                for column, values in zip(assigned, (np.take(numbers, result.labels), result.probabilities, result.outlier_scores), strict=True):
                    column[batch] = values
                row_of = dict(zip(result.images, batch, strict=True))
                found += [(number, group.description, len(group), _paths(named.take([row_of[name] for name in group.representatives])))
                          for number, group in zip(numbers, result.groups, strict=True)]
        return assigned, found

    progress.stage("Finding near-duplicates")
    partitions = find_partitions(grouping_stages.scanner(table.dataset(["embedding"])), table.n_images)
    sets = duplicates_stages.find_duplicates(table.dataset(["embedding", "miniature"]), partitions, **settings.duplicates)

    progress.stage(f"Classifying {table.n_images:,} images on the workers")
    found, n_sets = _write_parts(table, classify, sets, _images_schema(embeddings), unread=["miniature"])
    clusters: dict[int, dict[str, Any]] = {}
    paths: dict[int, str] = {}
    for number, name, size, typical in sorted(found, key=lambda group: (-group[2], list(group[3]))):
        if number not in clusters:  # The batch with most of a class gives its representatives.
            clusters[number] = {"cluster": number, "description": name, "size": 0, "representatives": list(typical.values())}
            paths |= typical
        clusters[number]["size"] += size
    return Groups(pa.Table.from_pylist(list(clusters.values()), tables.CLUSTERS).sort_by([("size", "descending")]), paths, n_sets)


def _paths(rows: pa.Table) -> dict[int, str]:
    return dict(zip(rows["id"].to_pylist(), rows["path"].to_pylist(), strict=True))


def _write_parts[Note](table: FeatureTable, assign: Callable[[pa.Table], tuple[Assignment, list[Note]]], sets: ray.ObjectRef[DuplicateSets],
                 schema: pa.Schema, unread: Sequence[str]) -> tuple[list[Note], int]:
    """Replace the results with `images` and `errors`. Returns the notes of `assign` on all parts, and the number of duplicate sets."""
    columns = [name for name in table.columns if name not in unread]
    table.output.remove_results()

    def write_results(batch: pa.Table) -> dict[str, list[bytes]]:
        outcomes = []
        for part in map(pickle.loads, batch["item"].to_pylist()):
            stored = pa.concat_tables(part.read(columns))
            rows = readable(stored).rename_columns({"flags": "quality_flags"})
            found = ray.get(sets).of(rows["id"].to_numpy())
            rows = rows.append_column("duplicate_set", pa.array(found, mask=found == NO_SET))
            assigned, notes = assign(rows)
            for name, values in assigned._asdict().items():
                rows = rows.append_column(name, pa.array(values))
            part.output.write_part("images", part.number, tables.conform(rows, schema))
            if len(rows) < len(stored) or part.number == 0:  # DuckDB cannot open a table without files
                part.output.write_part("errors", part.number, tables.conform(unreadable(stored), tables.ERRORS))
            outcomes.append(pickle.dumps((notes, int(found.max(initial=NO_SET)) + 1)))
        return {"outcome": outcomes}

    notes: list[Note] = []
    n_sets = 0
    for row in tasks_over(table.parts).map_batches(write_results, batch_format="pyarrow", batch_size=None).iter_rows():
        more, count = pickle.loads(row["outcome"])
        notes += more
        n_sets = max(n_sets, count)
    return notes, n_sets

# SPDX-License-Identifier: Apache-2.0
"""The output tables, which are the same on one machine and on a cluster. Needs pyarrow."""

import uuid
from typing import Any, Protocol

import numpy as np
import numpy.typing as npt
import pyarrow as pa
import pyarrow.parquet as pq
from pyarrow.fs import FileSelector

from .datasets.storage import locate
from .errors import InvalidInputError

_FILE = "result.parquet"
_MARK = {b"written_by": b"image-cluster-ai"}

QUALITY_SCORES = ("blurred", "dark", "overexposed", "blank", "tiny", "odd_aspect_ratio", "foreign")

# One row per readable image. If the input was embeddings, the columns that need pixels are null.
IMAGES = pa.schema([
    ("path", pa.string()),
    ("sha256", pa.string()),  # hexadecimal
    ("cluster", pa.int32()),  # -1: in no group
    ("probability", pa.float32()),
    ("outlier_score", pa.float32()),
    ("duplicate_set", pa.int64()),  # null: no near-duplicate
    ("width", pa.int32()),
    ("height", pa.int32()),
    ("format", pa.string()),
    ("quality_flags", pa.list_(pa.string())),
    *((name, pa.float32()) for name in QUALITY_SCORES),
])
EMBEDDING = pa.field("embedding", pa.list_(pa.float32()))  # the optional last column of IMAGES

# One row per group, the largest first.
CLUSTERS = pa.schema([
    ("cluster", pa.int32()),
    ("description", pa.string()),
    ("size", pa.int64()),
    ("representatives", pa.list_(pa.string())),  # paths
    ("theme", pa.string()),  # null: the result has no themes
])

# One row per unreadable image or damaged shard.
ERRORS = pa.schema([
    ("path", pa.string()),
    ("error", pa.string()),
])


class Clustering(Protocol):
    """The parts of a Result that the tables are made from."""

    labels: npt.NDArray[np.int32]
    probabilities: npt.NDArray[np.float64]

    @property
    def document(self) -> dict[str, Any]: ...

    @property
    def groups(self) -> list[Any]: ...


def conform(table: pa.Table, schema: pa.Schema) -> pa.Table:
    """The columns of `schema`, in its order and with its types. Those that `table` lacks are null."""
    columns = [table[field.name].cast(field.type) if field.name in table.column_names else pa.nulls(len(table), field.type)
               for field in schema]
    return pa.Table.from_arrays(columns, schema=schema)


def _image_row(image: dict[str, Any], label: int) -> dict[str, Any]:
    quality = image.get("quality") or {}
    row = {"path": image["id"], "cluster": label, **{name: image.get(name) for name in ("probability", "outlier_score", "duplicate_set")}}
    if image.get("format"):  # not an embedding
        row |= {name: image.get(name) for name in ("sha256", "width", "height", "format")}
    return {**row, "quality_flags": quality.get("flags"), **quality.get("scores", {})}


def images_of(result: Clustering) -> pa.Table:
    labels = result.labels[~np.isnan(result.probabilities)].tolist()
    return pa.Table.from_pylist([_image_row(image, label) for image, label in zip(result.document["images"], labels, strict=True)], IMAGES)


def clusters_of(result: Clustering) -> pa.Table:
    return pa.Table.from_pylist([
        {"cluster": group.label, "description": group.description, "size": len(group), "representatives": group.representatives,
         "theme": group.theme}
        for group in result.groups], CLUSTERS)


def tables_of(result: Clustering) -> dict[str, pa.Table]:
    """The tables of a result on one machine, by the names of their folders."""
    errors = [{"path": error["file"], "error": error["reason"]} for error in result.document["errors"]]
    return {"images": images_of(result), "clusters": clusters_of(result), "errors": pa.Table.from_pylist(errors, ERRORS)}


def _is_ours(system: Any, file: Any) -> bool:
    try:
        return file.base_name == _FILE and _MARK.items() <= (pq.read_schema(file.path, filesystem=system).metadata or {}).items()
    except (pa.ArrowException, OSError):
        return False


def write_tables(tables: dict[str, pa.Table], output: str) -> None:
    """Write each table into its own folder below a path or URI. Replaces only what this function wrote; any other file in such a
    folder is refused, as readers would take it for part of the table."""
    storage, path = locate(output)
    system, root = storage.connect()
    for name in tables:
        for file in system.get_file_info(FileSelector(f"{root}{path}/{name}", allow_not_found=True)):
            if not file.base_name.startswith(".") and not _is_ours(system, file):
                raise InvalidInputError(f"{storage.prefix}{path}/{name} already contains {file.base_name}. Choose another folder.")
    for name, table in tables.items():
        folder = f"{root}{path}/{name}"
        system.create_dir(folder)
        partial = f"{folder}/.{uuid.uuid4().hex}"  # readers skip hidden files
        pq.write_table(table.replace_schema_metadata(_MARK), partial, filesystem=system, compression="zstd")
        system.move(partial, f"{folder}/{_FILE}")

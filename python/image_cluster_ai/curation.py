# SPDX-License-Identifier: Apache-2.0
"""Cleaning a labelled dataset: what local and served collections have in common."""

import json
import os
from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, TypeAlias, TypeVar

from .datasets.storage import require_pyarrow
from .errors import InvalidInputError
from .options import Option

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

Rows: TypeAlias = Literal["kept", "changes", "leaks"]
Format: TypeAlias = Literal["folders", "links", "csv", "parquet", "json", "coco", "fiftyone"]

_FORMAT_OF_SUFFIX: dict[str, Format] = {"": "folders", ".csv": "csv", ".parquet": "parquet", ".json": "json"}


@dataclass(frozen=True)
class Mislabelled:
    """An image that is nearer to the class `likely` than to its own, by the cosine distance `certainty`."""

    path: str
    label: str
    likely: str
    certainty: float


@dataclass(frozen=True)
class Outlier:
    """An image that fits its group badly: `score` runs from 0 to 1, and `flags` are its quality flags."""

    path: str
    score: float
    flags: list[str]


@dataclass(frozen=True)
class Sample:
    """An image of the dataset. `path` is relative to the collection's folder, `target` to exported class folders."""

    path: str
    split: str | None
    label: str | None
    original_label: str | None
    status: Literal["kept", "relabelled", "excluded", "hidden", "unreadable", "leak", "duplicate", "video"]
    duplicate_set: int | None
    target: str | None


_Row = TypeVar("_Row", bound="DataclassInstance")


class Records(list[_Row]):
    """A list of dataclasses that converts to a DataFrame."""

    def __init__(self, kind: type[_Row], rows: Iterable[Mapping[str, Any]]) -> None:
        self.columns: list[str] = [field.name for field in fields(kind)]
        super().__init__(kind(*(row[name] for name in self.columns)) for row in rows)

    def to_pandas(self) -> Any:
        """A DataFrame with a column for each field."""
        import pandas as pd

        table = pd.DataFrame(map(asdict, self), columns=self.columns)
        return table.astype({"duplicate_set": "Int64"}) if "duplicate_set" in self.columns else table


class DuplicateSets(list[list[str]]):
    """Sets of near-duplicates, each a list of paths."""

    def to_pandas(self) -> Any:
        """A DataFrame with a row per image: `path` and `set`, an index into this list."""
        import pandas as pd

        return pd.DataFrame([(path, number) for number, paths in enumerate(self) for path in paths], columns=["path", "set"])


def _parquet(samples: Records[Sample]) -> bytes:
    require_pyarrow("export() as Parquet")
    import pyarrow as pa
    import pyarrow.parquet as pq

    schema = pa.schema([(name, pa.int64() if name == "duplicate_set" else pa.string()) for name in samples.columns])
    sink = pa.BufferOutputStream()
    pq.write_table(pa.Table.from_pylist(list(map(asdict, samples)), schema), sink, compression="zstd")
    return bytes(sink.getvalue())


class Curation(ABC):
    """A collection as a dataset in SPLIT/CLASS or CLASS folders. Corrections never change its files."""

    @abstractmethod
    def _dataset(self, rows: Rows, format: str, options: Mapping[str, Option]) -> bytes:
        """The selected rows of the dataset, in one of the program's output formats."""

    @abstractmethod
    def _write_folders(self, folder: Path, link: bool, options: Mapping[str, Option]) -> None:
        """Put each image at its target below a new or empty folder."""

    @abstractmethod
    def label_errors(self) -> Records[Mislabelled]:
        """The probably mislabelled images that are neither reviewed nor excluded, the most likely first."""

    @abstractmethod
    def outliers(self, limit: int = 20) -> Records[Outlier]:
        """Blank and foreign images, then those that fit their groups least."""

    @abstractmethod
    def relabel(self, label: str, *images: str) -> None:
        """Give images a class, which may be new. Their current class confirms them."""

    @abstractmethod
    def exclude(self, *images: str) -> None:
        """Leave images out of every export."""

    @abstractmethod
    def include(self, *images: str) -> None:
        """Bring back excluded images."""

    def _samples(self, rows: Rows, **options: Option) -> Records[Sample]:
        return Records(Sample, json.loads(self._dataset(rows, "json", options))["images"])

    def leaks(self) -> Records[Sample]:
        """The images that have a near-duplicate in another split, sorted by `duplicate_set`."""
        return self._samples("leaks")

    def samples(self, *, split: str | None = None, drop_leaks: bool = False, drop_duplicates: bool = False) -> Records[Sample]:
        """The corrected dataset. `drop_leaks` omits training images that have a near-duplicate in a validation or test split.
        `drop_duplicates` omits spare copies among images that share a split and a class."""
        return self._samples("kept", split=split, drop_leaks=drop_leaks, drop_duplicates=drop_duplicates)

    def changes(self, *, split: str | None = None, drop_leaks: bool = False, drop_duplicates: bool = False) -> Records[Sample]:
        """The images that samples() relabels or omits."""
        return self._samples("changes", split=split, drop_leaks=drop_leaks, drop_duplicates=drop_duplicates)

    def export(self, path: str | os.PathLike[str], format: Format | None = None, *,
               split: str | None = None, drop_leaks: bool = False, drop_duplicates: bool = False) -> None:
        """Write samples() to a file, or as class folders of copies or links. By default, the suffix chooses the format."""
        target = Path(path)
        options = {"split": split, "drop_leaks": drop_leaks, "drop_duplicates": drop_duplicates}
        format = format or _FORMAT_OF_SUFFIX.get(target.suffix.lower())
        if format is None:
            raise InvalidInputError(f'No format has the suffix {target.suffix}. Pass one, such as format="folders".')
        if format in ("folders", "links"):
            self._write_folders(target, format == "links", options)
            return
        content = _parquet(self._samples("kept", **options)) if format == "parquet" else self._dataset("kept", format, options)
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(content)

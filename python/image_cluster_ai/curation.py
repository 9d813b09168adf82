# SPDX-License-Identifier: Apache-2.0
"""Cleaning a labelled dataset: what local and served collections have in common."""

import json
import os
import warnings
from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal

from .datasets.storage import require_pyarrow
from .errors import InvalidInputError, NewClassWarning
from .options import Option
from .output_file import write_output
from .result import Group, Quality

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

type Paths = str | os.PathLike[str] | Iterable[str | os.PathLike[str]]
type Rows = Literal["kept", "changes", "leaks"]
type Format = Literal["folders", "links", "csv", "parquet", "json", "coco", "fiftyone"]

_FORMAT_OF_SUFFIX: dict[str, Format] = {"": "folders", ".csv": "csv", ".parquet": "parquet", ".json": "json"}


def paths_of(images: Iterable[Paths]) -> list[str]:
    """The paths in arguments that are each a path or several."""
    return [os.fspath(path) for given in images for path in ([given] if isinstance(given, (str, os.PathLike)) else given)]


@dataclass(frozen=True)
class Mislabelled:
    """An image that looks like the class `likely`. `certainty` is the probability that its label is wrong."""

    path: str
    label: str
    likely: str
    certainty: float


@dataclass(frozen=True)
class Outlier:
    """An image that fits its group badly: `score` runs from 0 to 1, and `flags` are its quality flags. `atypicality`, from 0 to 1,
    is only how far it is from its group."""

    path: str
    score: float
    flags: list[str]
    atypicality: float = 0.0


@dataclass(frozen=True)
class Issue:
    """An image with quality flags, such as "blurred". `scores` has a number from 0 to 1 for each possible flag."""

    path: str
    flags: list[str]
    scores: dict[str, float]


@dataclass(frozen=True)
class GroupMatch:
    """The labels of two corresponding groups, which share `images`; None where a group has no counterpart. If most of
    `before` was merged into a group, that is `merged_into`."""

    before: int | None
    after: int | None
    images: int
    merged_into: int | None
    merged_images: int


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


class Records[Row: DataclassInstance](list[Row]):
    """A list of dataclasses that converts to a DataFrame."""

    def __init__(self, kind: type[Row], rows: Iterable[Mapping[str, Any]]) -> None:
        self.columns: list[str] = [field.name for field in fields(kind)]
        super().__init__(kind(*(row[name] for name in self.columns)) for row in rows)

    def to_pandas(self) -> Any:
        """A DataFrame with a column for each field."""
        import pandas as pd

        table = pd.DataFrame(map(asdict, self), columns=self.columns)
        return table.astype({"duplicate_set": "Int64"}) if "duplicate_set" in self.columns else table


@dataclass(frozen=True)
class Comparison:
    """Two groupings: their adjusted Rand index, their corresponding groups, and the images that left their group."""

    rand_index: float
    groups: Records[GroupMatch]
    moved: list[str]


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

    _classes: frozenset[str | None] = frozenset()  # those seen so far, so that a loop over relabel() lists them once

    @property
    @abstractmethod
    def groups(self) -> list[Group]:
        """The current groups."""

    @property
    @abstractmethod
    def quality(self) -> dict[str, Quality]:
        """Quality flags and scores of each image."""

    @abstractmethod
    def _relabel(self, label: str, paths: list[str]) -> None:
        """Record the decision."""

    @abstractmethod
    def _dataset(self, rows: Rows, format: str, options: Mapping[str, Option]) -> bytes:
        """The selected rows of the dataset, in one of the program's output formats."""

    @abstractmethod
    def _write_folders(self, folder: Path, link: bool, options: Mapping[str, Option]) -> None:
        """Put each image at its target below a new or empty folder."""

    @abstractmethod
    def label_errors(self) -> Records[Mislabelled]:
        """The possibly mislabelled images that are neither reviewed nor excluded, the most likely first."""

    @abstractmethod
    def outliers(self, limit: int = 20) -> Records[Outlier]:
        """Blank and foreign images, then those that fit their groups least."""

    @abstractmethod
    def issues(self) -> Records[Issue]:
        """The images with a quality flag that has not been dismissed."""

    @abstractmethod
    def compare(self, before: int | str, after: int | str) -> Comparison:
        """Compare two groupings, each given by its name or number."""

    @abstractmethod
    def exclude(self, *images: Paths) -> None:
        """Leave images out of every export."""

    @abstractmethod
    def include(self, *images: Paths) -> None:
        """Bring back excluded images."""

    def relabel(self, label: str, *images: Paths) -> None:
        """Give images a class. Their current class confirms them; a new one gives a NewClassWarning."""
        if not (paths := paths_of(images)):
            return
        if label not in self._classes:
            self._classes = frozenset(name for sample in self.samples() for name in (sample.label, sample.original_label))
        self._relabel(label, paths)
        if label not in self._classes:
            warnings.warn(f'"{label}" is a new class; undo() takes it back.', NewClassWarning, stacklevel=2)

    def to_pandas(self) -> Any:
        """A DataFrame with a row per readable image: its group's `label` (-1 for none), `description` and `theme`, and its
        quality `flags` and scores. samples() has the classes and splits."""
        import pandas as pd

        rows: dict[str, dict[str, Any]] = {
            image: {"image": image, "label": -1, "description": "", "theme": None, "flags": quality.flags, **quality.scores}
            for image, quality in self.quality.items()}
        for group in self.groups:
            for image in group.images:
                rows.setdefault(image, {"image": image}).update(label=group.label, description=group.description, theme=group.theme)
        return pd.DataFrame(list(rows.values()))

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
        elif format == "parquet":
            write_output(target, format, lambda: _parquet(self._samples("kept", **options)))
        else:
            write_output(target, format, lambda: self._dataset("kept", format, options))

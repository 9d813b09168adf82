# SPDX-License-Identifier: Apache-2.0
"""What grouping gives."""

import ctypes
import json
import os
import weakref
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import numpy as np
import numpy.typing as npt

from . import native
from .datasets.storage import require_pyarrow
from .vectors import pointer
from .wall import Tile, draw_wall

_FORMATS = {".html": "html", ".csv": "csv", ".json": "json", ".ndjson": "ndjson"}


@dataclass(frozen=True)
class Group:
    label: int
    description: str
    images: list[str]  # the most central first
    representatives: list[str]  # a few that show what is in it
    first_taken_at: str | None = None  # of an event or a served group, in local time: "2025-07-12T10:05:00"
    last_taken_at: str | None = None

    def __len__(self) -> int:
        return len(self.images)


def groups_of(document: dict[str, Any]) -> list[Group]:
    return [Group(label, cluster["description"], cluster["image_ids"], cluster["representatives"],
                  cluster.get("first_taken_at"), cluster.get("last_taken_at"))
            for label, cluster in enumerate(document["clusters"]) if not cluster["unclustered"]]


@dataclass(frozen=True)
class Place:
    """Where a photo was taken. There is no town far from any."""
    town: str | None
    region: str | None
    country: str
    country_code: str  # ISO 3166-1 alpha-2


def places_of(images: Iterable[dict[str, Any]], name: str = "id") -> dict[str, Place]:
    return {image[name]: Place(place["town"], place["region"], place["country"], place["country_code"])
            for image in images if (place := image.get("place")) and place.get("country")}


@dataclass(frozen=True)
class Quality:
    """What is wrong with an image. Scores run from 0 to 1, and `flags` names those from 0.5 on."""
    flags: list[str]
    scores: dict[str, float]  # blurred, dark, overexposed, blank, tiny, odd_aspect_ratio, foreign


def quality_of(images: Iterable[dict[str, Any]], name: str = "id") -> dict[str, Quality]:
    return {image[name]: Quality(quality["flags"], quality["scores"]) for image in images if (quality := image.get("quality"))}


class Result:
    """Groups of images or vectors. `labels`, `probabilities` and `outlier_scores` have a number for each of `images`, in
    the order in which they were given; a label is an index into `groups`, and -1 means none."""

    def __init__(self, result: ctypes.c_void_p, engine: object = None) -> None:
        """Takes what the library has made. It points into `engine`, which is kept alive."""
        self._engine = engine
        self._result = result
        weakref.finalize(self, native.library.icai_result_close, result)
        size = native.library.icai_result_size(result)
        self.labels: npt.NDArray[np.int32] = np.empty(size, np.int32)
        self.probabilities: npt.NDArray[np.float64] = np.empty(size, np.float64)
        self.outlier_scores: npt.NDArray[np.float64] = np.empty(size, np.float64)
        native.library.icai_result_labels(result, pointer(self.labels), pointer(self.probabilities),
                                          pointer(self.outlier_scores))

    def write(self, kind: str) -> str:
        """The result in a format of the command line: json, ndjson, csv, csv-excel, html, coco or fiftyone."""
        text, size = ctypes.c_void_p(), ctypes.c_size_t()
        native.call("icai_result_write", self._result, kind.encode(), ctypes.byref(text), ctypes.byref(size))
        try:
            return ctypes.string_at(text, size.value).decode()
        finally:
            native.library.icai_free(text)

    def save(self, path: str | os.PathLike[str], kind: str | None = None) -> None:
        """Write it to a file, whose name says the format if you do not."""
        suffix = os.path.splitext(path)[1].lower()
        text = self.write(kind or _FORMATS.get(suffix, suffix))
        with open(path, "w", encoding="utf-8", newline="") as file:
            file.write(text)

    @cached_property
    def document(self) -> dict[str, Any]:
        """All that is known, as the API's reference describes the answer of POST /v1/cluster."""
        document: dict[str, Any] = json.loads(self.write("json"))
        return document

    @cached_property
    def groups(self) -> list[Group]:
        return groups_of(self.document)

    @cached_property
    def images(self) -> list[str]:
        """What each image is called: its path, or the number of its row."""
        readable = iter(image["id"] for image in self.document["images"])
        unreadable = iter(error["file"] for error in self.document["errors"])
        return [next(unreadable if is_missing else readable) for is_missing in np.isnan(self.probabilities)]

    @property
    def errors(self) -> dict[str, str]:
        """Why images could not be read."""
        return {error["file"]: error["reason"] for error in self.document["errors"]}

    @property
    def places(self) -> dict[str, Place]:
        """Where the images that have a position were taken."""
        return places_of(self.document["images"])

    @property
    def quality(self) -> dict[str, Quality]:
        """Quality flags and scores of each image."""
        return quality_of(self.document["images"])

    @property
    def duplicates(self) -> list[list[str]]:
        """Sets of images that show the same picture."""
        return list(self.document["near_duplicates"])

    @property
    def hierarchy(self) -> npt.NDArray[np.float64] | None:
        """How groups join, as SciPy's linkage matrix of the images that could be read; None for more than 50,000."""
        hierarchy = self.document["hierarchy"]
        return np.array(hierarchy["merges"], np.float64).reshape(-1, 4) if hierarchy else None

    @property
    def reason(self) -> str:
        """Why these groups, in a sentence."""
        return str(self.document["reason"])

    def to_pandas(self) -> Any:
        """A row for each image: label, description of its group, probability, and what is known of the file."""
        import pandas as pd

        errors = self.errors
        table = pd.DataFrame({
            "image": self.images,
            "label": self.labels,
            "description": [self.groups[label].description if label >= 0 else "" for label in self.labels],
            "probability": self.probabilities,
            "outlier_score": self.outlier_scores,
            "error": [errors.get(image) for image in self.images],
        })
        if not self.document["model"]["name"]:  # vectors
            return table.drop(columns=["description", "error"])
        scores = {name: {"flags": quality.flags, **quality.scores} for name, quality in self.quality.items()}
        facts = pd.DataFrame({**image, **image.get("place", {}), **scores.get(image["id"], {})} for image in self.document["images"])
        facts = facts.rename(columns={"id": "image"}).drop(columns=["place", "quality"], errors="ignore")
        return table.merge(facts.drop(columns=["cluster", "probability", "outlier_score", "noise"]), on="image", how="left")

    def to_parquet(self, output: str | os.PathLike[str]) -> None:
        """Write the Parquet folders `images`, `clusters` and `errors` below a path or URI, as distributed.cluster() does."""
        require_pyarrow("to_parquet()")
        from . import tables

        tables.write_tables(tables.tables_of(self), os.fspath(output))

    @property
    def thumbnails(self) -> dict[str, bytes]:
        """A JPEG of each image, if cluster() was asked for them."""
        return {image["id"]: jpeg for number, image in enumerate(self.document["images"]) if (jpeg := self._thumbnail(number))}

    def __len__(self) -> int:
        return len(self.labels)

    def __repr__(self) -> str:
        lines = [f"{len(self)} images in {len(self.groups)} groups"]
        lines += [f"{group.label:4} {len(group):6}  {group.description}" for group in self.groups]
        return "\n".join(lines)

    def _thumbnail(self, number: int) -> bytes:
        size = ctypes.c_size_t()
        data = native.library.icai_result_thumbnail(self._result, number, ctypes.byref(size))
        return ctypes.string_at(data, size.value) if data else b""

    def _repr_html_(self) -> str:
        numbers = {image["id"]: number for number, image in enumerate(self.document["images"])}
        return draw_wall(repr(self).splitlines()[0], self.reason, (
            (group.description, len(group), [Tile(image, self._thumbnail(numbers[image])) for image in group.representatives])
            for group in self.groups))

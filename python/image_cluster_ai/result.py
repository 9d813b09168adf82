# SPDX-License-Identifier: Apache-2.0
"""Clustering results."""

import ctypes
import json
import os
import weakref
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from itertools import zip_longest
from typing import Any

import numpy as np
import numpy.typing as npt

from . import native
from .datasets.storage import require_pyarrow
from .errors import Error, InvalidInputError
from .images import Image
from .options import Option
from .output_file import write_output
from .plot import Pixels, draw_map
from .vectors import lay_out, pointer, rows_at
from .wall import Tile, draw_wall

_FORMATS = {".html": "html", ".csv": "csv", ".json": "json", ".ndjson": "ndjson", ".jpg": "jpeg", ".jpeg": "jpeg"}
_ATTRIBUTES = ("kind", "colour", "material", "pattern")
_COVER_IMAGES = 4
_UNGROUPED_SHOWN = 60
_OTHER_PHOTOS = "Other photos"
_GROUPS_NAMED = 3  # group names printed beside each theme


@dataclass(frozen=True)
class Group:
    label: int
    description: str
    images: list[str]  # the most central first
    representatives: list[str]  # a few images that show its variety
    first_taken_at: str | None = None  # local time, "2025-07-12T10:05:00"; set for events and served groups
    last_taken_at: str | None = None
    theme: str | None = None  # the heading that it is listed under, if the result has themes
    suggestions: tuple[str, ...] = ()  # the next best names; a served collection has suggestions() instead

    def __len__(self) -> int:
        return len(self.images)


@dataclass(frozen=True)
class Theme:
    """A heading over related groups, such as "Dogs". Its length is its number of images."""
    description: str
    groups: list[Group]

    @property
    def images(self) -> list[str]:
        return [image for group in self.groups for image in group.images]

    def __len__(self) -> int:
        return sum(map(len, self.groups))


def groups_of(document: dict[str, Any]) -> list[Group]:
    return [Group(label, cluster["description"], cluster["image_ids"], cluster["representatives"],
                  cluster.get("first_taken_at"), cluster.get("last_taken_at"), cluster.get("theme"),
                  tuple(cluster.get("suggestions", ())))
            for label, cluster in enumerate(document["clusters"]) if not cluster["unclustered"]]


@dataclass(frozen=True)
class Place:
    """Where a photo was taken. `town` is None in remote areas."""
    town: str | None
    region: str | None
    country: str
    country_code: str  # ISO 3166-1 alpha-2


def places_of(images: Iterable[dict[str, Any]], name: str = "id") -> dict[str, Place]:
    return {image[name]: Place(place["town"], place["region"], place["country"], place["country_code"])
            for image in images if (place := image.get("place")) and place.get("country")}


@dataclass(frozen=True)
class Quality:
    """An image's quality issues. Scores run from 0 to 1, and `flags` lists those of 0.5 or more,
    unless they are usual in the set."""
    flags: list[str]
    scores: dict[str, float]  # blurred, dark, overexposed, blank, tiny, odd_aspect_ratio, foreign


def quality_of(images: Iterable[dict[str, Any]], name: str = "id") -> dict[str, Quality]:
    return {image[name]: Quality(quality["flags"], quality["scores"]) for image in images if (quality := image.get("quality"))}


@dataclass(frozen=True)
class Description:
    """What one image shows. The other fields are in English, and None unless they are sure."""
    text: str
    kind: str | None
    colour: str | None
    material: str | None
    pattern: str | None


@dataclass(frozen=True)
class Origin:
    """How a result was made, so that more can be done in the same way. What is None cannot be done."""
    regroup: Callable[[Result, int], Result] | None = None
    sort: Callable[..., Result] | None = None  # takes the arguments of cluster()
    vectors: npt.NDArray[np.float32] | None = None  # the input, if it was embeddings


def _cover_of(theme: Theme) -> list[str]:
    """The most typical image of each of the first groups, or several of each if there are few."""
    by_rank = zip_longest(*(group.representatives for group in theme.groups))
    return [image for images in by_rank for image in images if image is not None][:_COVER_IMAGES]


def _name_some(groups: list[Group]) -> str:
    names = ", ".join(group.description for group in groups[:_GROUPS_NAMED])
    return f"{names} and {len(groups) - _GROUPS_NAMED} more" if len(groups) > _GROUPS_NAMED else names


class Result:
    """Groups of images or vectors. `labels`, `probabilities` and `outlier_scores` have one entry per item of `images`, in
    input order. A label is an index into `groups`, or -1 for an ungrouped image."""

    def __init__(self, result: ctypes.c_void_p, engine: object = None, inputs: tuple[bytes, ...] = (),
                 origin: Origin | None = None) -> None:
        """Takes ownership of the library's result. It points into `engine`, which is kept alive. `inputs` are the run's files."""
        self._inputs = inputs
        self._engine = engine
        self._origin = origin or Origin()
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
        return self._make("icai_result_write", kind.encode()).decode()

    def sheets(self) -> bytes:
        """Contact sheets of the groups, as a JPEG. Images that were not given by path need `thumbnails=True`."""
        return self._make("icai_result_sheets")

    def _make(self, function: str, *arguments: bytes) -> bytes:
        content, size = ctypes.c_void_p(), ctypes.c_size_t()
        native.call(function, self._result, *arguments, ctypes.byref(content), ctypes.byref(size))
        try:
            return ctypes.string_at(content, size.value)
        finally:
            native.library.icai_free(content)

    def save(self, path: str | os.PathLike[str], kind: str | None = None) -> None:
        """Write the result to a file. By default, the extension selects the format; ".jpg" gets sheets(). Refuses to
        replace an image, a video, a store or an input of the run."""
        suffix = os.path.splitext(path)[1].lower()
        chosen = kind or _FORMATS.get(suffix, suffix)
        write_output(path, chosen, self.sheets if chosen == "jpeg" else lambda: self.write(chosen).encode(), self._inputs)

    def classifier(self, names: Mapping[str, str] | None = None) -> bytes:
        """The content of the file that save_classifier() writes."""
        saved = json.loads(self._classifier)
        if unknown := set(names or ()) - {one["name"] for one in saved["classes"]}:
            raise InvalidInputError(f'No group is called "{min(unknown)}".')
        for one in saved["classes"]:
            one["name"] = (names or {}).get(one["name"], one["name"])
        return json.dumps(saved, ensure_ascii=False, indent=1).encode()

    @cached_property
    def _classifier(self) -> bytes:
        return self._make("icai_result_classifier")

    def save_classifier(self, path: str | os.PathLike[str], names: Mapping[str, str] | None = None) -> None:
        """Write the file with which `like` sorts later images into these groups. `names` corrects their descriptions."""
        write_output(path, "json", lambda: self.classifier(names), self._inputs)

    def predict(self, images: Image | Iterable[Image], **options: Option) -> npt.NDArray[np.int32]:
        """The label of the group that each new image fits, or -1. For its probability or for new groups, call
        cluster(images, like=result)."""
        if not self._origin.sort:
            raise InvalidInputError("Only groups of images can take new images. For embeddings, see neighbours().")
        found = self._origin.sort(images, like=self, thumbnails=False, **options)
        labels = {group.description or str(group.label): group.label for group in self.groups}
        return np.array([*(labels.get(group.description, -1) for group in found.groups), -1], np.int32)[found.labels]

    def cut(self, n: int) -> Result:
        """The same images in `n` groups with new names, as with `clusters=n`. Nothing is embedded again."""
        if not self._origin.regroup:
            raise InvalidInputError("This result cannot be cut. Call cluster() with clusters=n instead.")
        return self._origin.regroup(self, n)

    def _per_input(self, rows: npt.NDArray[Any]) -> npt.NDArray[Any]:
        """The rows of the readable images, with NaN for the others."""
        spread = np.full((len(self), rows.shape[1]), np.nan, rows.dtype)
        spread[~np.isnan(self.probabilities)] = rows
        return spread

    def _readable_embeddings(self) -> npt.NDArray[np.float32]:
        if self._origin.vectors is not None:
            return self._origin.vectors
        dimensions = ctypes.c_size_t()
        address = native.library.icai_result_embeddings(self._result, ctypes.byref(dimensions))
        return rows_at(address, int((~np.isnan(self.probabilities)).sum()), dimensions.value)

    @cached_property
    def embeddings(self) -> npt.NDArray[np.float32]:
        """The vectors that were grouped, one per image. With SigLIP, they join both models' embeddings and the scores of
        names, so they differ from embed()'s, and can only be compared within one result."""
        return self._per_input(self._readable_embeddings())

    @cached_property
    def coordinates(self) -> npt.NDArray[np.float64]:
        """Each image's x and y on a map of the embeddings (t-SNE), from -1 to 1."""
        return self._per_input(lay_out(self._readable_embeddings()))

    def plot(self, *, thumbnails: int = 60, ax: Any = None) -> Any:
        """Draw the map with the groups' names and up to this many thumbnails. Returns Matplotlib's Axes, which are new unless
        `ax` is given. Images that were not given by path show only if cluster() made their thumbnails."""
        is_readable = ~np.isnan(self.probabilities)
        names = [group.description or str(group.label) for group in self.groups]
        return draw_map(self.coordinates[is_readable], self.labels[is_readable], names, self._pixels, thumbnails, ax)

    def _pixels(self, number: int, side: int) -> Pixels | None:
        rgb, width, height = np.empty(3 * side * side, np.uint8), ctypes.c_uint32(), ctypes.c_uint32()
        try:
            native.call("icai_result_pixels", self._result, number, side, pointer(rgb), ctypes.byref(width), ctypes.byref(height))
        except Error:  # its dot is still there
            return None
        return rgb[:3 * width.value * height.value].reshape(height.value, width.value, 3)

    @cached_property
    def document(self) -> dict[str, Any]:
        """The full result, in the format of the response to POST /v1/cluster."""
        document: dict[str, Any] = json.loads(self.write("json"))
        return document

    @cached_property
    def groups(self) -> list[Group]:
        return groups_of(self.document)

    @cached_property
    def ungrouped(self) -> dict[str, str]:
        """The description of each image that is in no group."""
        return {image: cluster["description"] for cluster in self.document["clusters"] if cluster["unclustered"]
                for image in cluster["image_ids"]}

    @cached_property
    def themes(self) -> list[Theme]:
        """The groups by theme: the largest theme first, but "Other photos" last. Empty if the result has no themes."""
        return [Theme(theme["description"], groups) for theme in self.document.get("themes", [])
                if (groups := [self.groups[label] for label in theme["clusters"] if label < len(self.groups)])]

    @cached_property
    def images(self) -> list[str]:
        """The name of each image: its path, or its row number."""
        readable = iter(image["id"] for image in self.document["images"])
        unreadable = iter(error["file"] for error in self.document["errors"])
        return [next(unreadable if is_missing else readable) for is_missing in np.isnan(self.probabilities)]

    @property
    def errors(self) -> dict[str, str]:
        """The error message of each unreadable image."""
        return {error["file"]: error["reason"] for error in self.document["errors"]}

    @property
    def descriptions(self) -> dict[str, Description]:
        """What each image shows, if cluster() was called with `describe_images=True`."""
        return {image["id"]: Description(image["description"], *map(image.get, _ATTRIBUTES))
                for image in self.document["images"] if "description" in image}

    @property
    def places(self) -> dict[str, Place]:
        """The place of each image that has a GPS position."""
        return places_of(self.document["images"])

    @property
    def quality(self) -> dict[str, Quality]:
        """Quality flags and scores of each image."""
        return quality_of(self.document["images"])

    @property
    def duplicates(self) -> list[list[str]]:
        """Sets of near-duplicates."""
        return list(self.document["near_duplicates"])

    @property
    def hierarchy(self) -> npt.NDArray[np.float64] | None:
        """The dendrogram of the readable images, as a SciPy linkage matrix; None for more than 50,000."""
        hierarchy = self.document["hierarchy"]
        return np.array(hierarchy["merges"], np.float64).reshape(-1, 4) if hierarchy else None

    @property
    def reason(self) -> str:
        """A sentence that explains how the groups were chosen."""
        return str(self.document["reason"])

    @property
    def suggested_by(self) -> list[str]:
        """With describer="openai", up to three other ways to sort these images. Each is a value for `by`."""
        return list(self.document.get("suggested_by", []))

    def to_pandas(self) -> Any:
        """A DataFrame with one row per image: label, group description, scores, file metadata and theme."""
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
        if not self.document["model"]["name"]:  # The input was vectors.
            return table.drop(columns=["description", "error"])
        scores = {name: {"flags": quality.flags, **quality.scores} for name, quality in self.quality.items()}
        facts = pd.DataFrame({**image, **image.get("place", {}), **scores.get(image["id"], {})} for image in self.document["images"])
        if "description" in facts:
            facts = facts.assign(**{name: facts.get(name) for name in _ATTRIBUTES})
        facts = facts.rename(columns={"id": "image", "description": "image_description"}).drop(columns=["place", "quality"], errors="ignore")
        table = table.merge(facts.drop(columns=["cluster", "probability", "outlier_score", "noise"]), on="image", how="left")
        return table.assign(theme=[self.groups[label].theme if label >= 0 else None for label in self.labels])

    def to_parquet(self, output: str | os.PathLike[str]) -> None:
        """Write the Parquet folders `images`, `clusters` and `errors` below a path or URI, as distributed.cluster() does."""
        require_pyarrow("to_parquet()")
        from . import tables

        tables.write_tables(tables.tables_of(self), os.fspath(output))

    @property
    def thumbnails(self) -> dict[str, bytes]:
        """A JPEG of each image, if cluster() was called with `thumbnails=True`."""
        return {image["id"]: jpeg for number, image in enumerate(self.document["images"]) if (jpeg := self._thumbnail(number))}

    def __len__(self) -> int:
        return len(self.labels)

    def __repr__(self) -> str:
        lines = [f"{len(self)} images in {len(self.groups)} groups"]
        if self.themes:
            lines += [f"{len(theme):6}  {theme.description}: {_name_some(theme.groups)}" for theme in self.themes]
        else:
            lines += [f"{group.label:4} {len(group):6}  {group.description}" for group in self.groups]
        if alone := self._shown_alone():
            lines += [_OTHER_PHOTOS, *(f"{'':13}{description}: {image}" for image, description in alone)]
        return "\n".join(lines)

    def _shown_alone(self) -> list[tuple[str, str]]:
        """The described ungrouped images, unless they are too many to read."""
        return [item for item in self.ungrouped.items() if item[1]] if len(self.ungrouped) <= _UNGROUPED_SHOWN else []

    def _thumbnail(self, number: int) -> bytes:
        size = ctypes.c_size_t()
        data = native.library.icai_result_thumbnail(self._result, number, ctypes.byref(size))
        return ctypes.string_at(data, size.value) if data else b""

    def _repr_html_(self) -> str:
        numbers = {image["id"]: number for number, image in enumerate(self.document["images"])}
        cards = ([(theme.description, len(theme), _cover_of(theme)) for theme in self.themes]
                 or [(group.description, len(group), group.representatives) for group in self.groups])
        alone = [(description, 1, [Tile(image, self._thumbnail(numbers[image]))]) for image, description in self._shown_alone()]
        wall = draw_wall(repr(self).splitlines()[0], self.reason, (
            (description, size, [Tile(image, self._thumbnail(numbers[image])) for image in cover]) for description, size, cover in cards))
        return wall + draw_wall(_OTHER_PHOTOS, "", alone) if alone else wall

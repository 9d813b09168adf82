# SPDX-License-Identifier: Apache-2.0
"""Collections: folders whose groups and corrections are stored."""

import copy
import html
import json
import os
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from . import program
from .albums import Album, Albums
from .bursts import Burst, bursts_of
from .classes import Classes
from .curation import (
    Comparison,
    Curation,
    DuplicateSets,
    GroupMatch,
    Issue,
    Mislabelled,
    Outlier,
    Paths,
    Records,
    Rows,
    paths_of,
)
from .errors import NOT_FOUND, Error
from .options import Option, as_texts
from .output_file import write_output
from .people import Person, people_of
from .result import Group, Place, Quality, Theme, groups_of, places_of, quality_of
from .searching import Hits, hits_of


class Collection(Curation, Albums, Classes):
    """A local collection. A group is identified by its number or its description, an image by its path within the folder."""

    def __init__(self, name: str, **options: Option) -> None:
        """`name` may also be its folder or id. The options `collections` and `server` select the store."""
        self.name = name
        self._options = [f"--{text}" for text in as_texts({"quiet": True, **options})]

    def _run(self, verb: str, *arguments: object, **options: Option) -> str:
        given = [f"--{text}" for text in as_texts(options)]
        return program.run("collections", *self._options, *given, "--", verb, self.name, *map(str, arguments))

    @property
    def document(self) -> dict[str, Any]:
        """The current groups, in the format of Result.document."""
        return dict(program.ask("collections", *self._options, "show", self.name))

    @property
    def groups(self) -> list[Group]:
        return groups_of(self.document)

    @property
    def themes(self) -> list[Theme]:
        """The groups by theme: the largest theme first, but "Other photos" last. Empty if there are no themes."""
        document = self.document
        groups = groups_of(document)
        return [Theme(theme["description"], members) for theme in document.get("themes", [])
                if (members := [group for group in groups if group.theme == theme["description"]])]

    def suggest(self) -> list[str]:
        """Up to three other ways to sort the images, each a value for `by`. It needs the option `openai_url`."""
        return [row["by"] for row in program.ask("collections", *self._options, "suggest", self.name)["suggestions"]]

    @property
    def places(self) -> dict[str, Place]:
        """The place of each image that has a GPS position."""
        return places_of(self.document["images"])

    @property
    def bursts(self) -> list[Burst]:
        """Shots of one scene taken seconds apart, each burst with its best shot."""
        return bursts_of(json.loads(self._run("bursts", format="json")))

    @property
    def quality(self) -> dict[str, Quality]:
        """Quality flags and scores of each image."""
        return quality_of(self.document["images"])

    def update(self) -> None:
        """Rescan the folder for new, changed and deleted images."""
        self._run("update")

    def grouping(self, name: int | str) -> Collection:
        """The same collection, seen and corrected through the grouping with this name or number."""
        other = copy.copy(self)
        other._options = [*self._options, f"--grouping={name}"]
        return other

    def regroup(self, name: str | None = None, **options: Option) -> Collection:
        """Group again with these options, such as `by="colour"` or `into=["hats", "shoes"]`. With a `name`, that adds a
        grouping beside this one. Returns the collection as seen through the resulting grouping."""
        # The collection's original criterion must not be combined with the new one.
        self._options = [option for option in self._options if not option.startswith(("--by=", "--into=", "--strategy="))]
        if options.get("vocabulary") is not None:
            self._options = [option for option in self._options if not option.startswith("--vocabulary=")]
        self._run("regroup", name=name, **options)
        return self.grouping(json.loads(self._run("groupings", format="json"))["groupings"][-1]["id"]) if name else self

    def use_as_classes(self, name: str = "classes") -> Collection:
        """Add a grouping whose classes are the current groups, and return the collection as seen through it."""
        chosen = [option.partition("=")[2] for option in self._options if option.startswith("--grouping=")]
        return self.regroup(name, classes_from=chosen[-1] if chosen else 0)

    def _review(self, limit: int) -> Any:
        return json.loads(self._run("review", limit=limit, format="json"))

    def _answer(self, label: str | None, paths: list[str]) -> tuple[dict[str, str | None], bool]:
        found = json.loads(self._run("answer", label or "", *paths, format="json"))
        return {one["path"]: one["label"] for one in found["followers"]}, found["is_new"]

    def classifier(self) -> bytes:
        return self._run("classifier").encode()

    def save_sheets(self, path: str | os.PathLike[str]) -> None:
        """Write contact sheets of the groups to a new JPEG file."""
        write_output(path, "jpeg", self._sheets)

    def _sheets(self) -> bytes:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "sheets.jpg")
            self._run("show", gallery=file)
            return file.read_bytes()

    def search(self, query: str | None = None, *, limit: int = 20, **options: Option) -> Hits:
        """Search by text, or by the path of one of the collection's images; best match first. Options are `threshold`,
        `favourite`, `media` and, for text, `language`. With `favourite` or `media` alone, lists those images by date."""
        wanted = [] if query is None else [query]
        return hits_of(json.loads(self._run("search", *wanted, limit=limit, format="json", **options)))

    def rename(self, group: int | str, name: str) -> None:
        self._run("rename", group, name)

    def merge(self, *groups: int | str) -> None:
        self._run("merge", *groups)

    def move(self, group: int | str, *images: Paths) -> None:
        """Move images to another group."""
        self._run("move", group, *paths_of(images))

    def split(self, *images: Paths) -> None:
        """Move images to a new group."""
        self._run("split", *paths_of(images))

    def set_date(self, date: str, *images: Paths) -> None:
        """Set the date of images ("1978", "1979-06", "1979-06-15 14:30"), or shift it ("-2d", "+5h30m")."""
        self._run("set-date", date, *paths_of(images))

    def set_place(self, place: str, *images: Paths) -> None:
        """Set where images were taken: a town ("Lagos, Portugal") or coordinates ("37.10, -8.67")."""
        self._run("set-place", place, *paths_of(images))

    def rename_theme(self, theme: str, name: str) -> None:
        """Rename a theme. If `name` is another theme, the two are merged."""
        self._run("rename-theme", theme, name)

    def set_theme(self, group: int | str, theme: str) -> None:
        """Move a group to a theme, which may be new."""
        self._run("set-theme", group, theme)

    @property
    def duplicates(self) -> DuplicateSets:
        """Sets of near-duplicates."""
        sets: dict[int, list[str]] = {}
        for image in json.loads(self._run("duplicates", format="json"))["images"]:
            sets.setdefault(image["set"], []).append(image["path"])
        return DuplicateSets(sets.values())

    def label_errors(self) -> Records[Mislabelled]:
        return Records(Mislabelled, json.loads(self._run("labels", format="json"))["images"])

    def outliers(self, limit: int = 20) -> Records[Outlier]:
        images = json.loads(self._run("outliers", limit=limit, format="json"))["images"]
        return Records(Outlier, ({**image, "score": image["outlier_score"], "flags": (image["quality"] or {}).get("flags", [])}
                                 for image in images))

    def issues(self) -> Records[Issue]:
        return Records(Issue, ({**image, **image["quality"]} for image in json.loads(self._run("issues", format="json"))["images"]))

    def compare(self, before: int | str, after: int | str) -> Comparison:
        found = json.loads(self._run("compare", before, after, format="json"))
        return Comparison(found["agreement"]["rand_index"], Records(GroupMatch, found["groups"]), found["moved"])

    def _relabel(self, label: str, paths: list[str]) -> None:
        self._run("relabel", label, *paths)

    def exclude(self, *images: Paths) -> None:
        if paths := paths_of(images):
            self._run("exclude", *paths)

    def include(self, *images: Paths) -> None:
        if paths := paths_of(images):
            self._run("include", *paths)

    def _dataset(self, rows: Rows, format: str, options: Mapping[str, Option]) -> bytes:
        return self._run("export" if rows == "kept" else rows, format=format, **options).encode()

    def _write_folders(self, folder: Path, link: bool, options: Mapping[str, Option]) -> None:
        self._run("export", **{"link_to" if link else "copy_to": folder}, **options)

    def set_text(self, mode: str) -> None:
        """Read the text in screenshots and documents ("auto") or in "all" images, with Tesseract; or delete it ("off")."""
        self._options = [option for option in self._options if not option.startswith("--read-text=")]
        self._run("update", read_text=mode)

    def set_faces(self, on: bool) -> None:
        """Find the people in the photos, downloading the face models if needed; or delete all faces and people."""
        # The option that the collection was opened with must not switch them back at the next update.
        self._options = [option for option in self._options if not option.startswith("--faces=")]
        self._run("update", faces="on" if on else "off")

    def people(self, hidden: bool = False) -> Records[Person]:
        """Named people first, then those in more photos. Other methods take a person's id or name."""
        return people_of(json.loads(self._run("people", format="json"))["people"], hidden)

    def person_images(self, person: int | str) -> list[str]:
        return sorted(image["path"] for image in json.loads(self._run("people", "images", person, format="json"))["images"])

    def name_person(self, person: int | str, name: str) -> None:
        """An empty name removes the name."""
        self._run("people", "name", person, name)

    def merge_people(self, person: int | str, other: int | str) -> None:
        self._run("people", "merge", person, other)

    def remove_from_person(self, person: int | str, *images: Paths) -> None:
        """Say that these images do not show the person."""
        if paths := paths_of(images):
            self._run("people", "remove", person, *paths)

    def hide_person(self, person: int | str, hidden: bool = True) -> None:
        self._run("people", "hide" if hidden else "unhide", person)

    def set_person_cover(self, person: int | str, image: str) -> None:
        self._run("people", "cover", person, image)

    def albums(self) -> Records[Album]:
        return Records(Album, json.loads(self._run("albums", format="json"))["albums"])

    def album_images(self, album: int | str) -> list[str]:
        return [image["path"] for image in json.loads(self._run("albums", "show", album, format="json"))["images"]]

    def album_suggestions(self, album: int | str, limit: int = 20) -> Hits:
        return hits_of(json.loads(self._run("albums", "suggest", album, limit=limit, format="json")))

    def _edit_album(self, action: str, album: int | str, operands: list[str]) -> None:
        self._run("albums", action, album, *operands)

    def export_album(self, album: int | str, **options: Option) -> None:
        """Write the album as a `gallery` to send, or put its files in a folder with `copy_to` or `link_to`."""
        self._run("albums", "show", album, **options)

    def undo(self) -> None:
        self._run("undo")

    def redo(self) -> None:
        self._run("redo")

    def remove(self) -> None:
        """Delete the collection. The images in its folder are not touched."""
        self._run("remove")

    def _repr_html_(self) -> str:
        page = program.run("collections", *self._options, "--format=html", "show", self.name)
        return f'<iframe sandbox="allow-scripts" style="width:100%;height:32em;border:0" srcdoc="{html.escape(page)}"></iframe>'


def open_collection(name: str | os.PathLike[str], **options: Option) -> Collection:
    """Open the collection with this name or folder. If a folder has no collection yet, one is created."""
    collection = Collection(os.fspath(name), **options)
    try:
        collection._run("show")
    except Error as error:
        if error.code != NOT_FOUND or not os.path.isdir(name):
            raise
        collection._run("add")
    return collection

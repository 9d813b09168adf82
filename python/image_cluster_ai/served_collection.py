# SPDX-License-Identifier: Apache-2.0
"""Collections on a running server."""

import copy
import os
import re
import time
import warnings
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, Literal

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
from .errors import NOT_FOUND, ChangedError, Error, InvalidInputError, make_error
from .images import Image
from .options import Option, as_one_value
from .output_file import write_output
from .people import Person, people_of
from .result import Group, Place, Quality, Theme, places_of, quality_of
from .searching import Hits, hits_of
from .transport import Transport

_PAGE = 1000
_MAX_LABEL_ERRORS = 10_000
_FEW = 50  # images that are looked up one by one, instead of listing all
_RETRIES = 4
_POLL_S = 1
_ALL = 1_000_000
_CRITERION = {"strategy", "by", "into", "classes_from"}  # the options that say what images are grouped by


class Collection(Curation, Albums, Classes):
    """A collection on a server. A group is identified by its label or its description, an image by its name."""

    def __init__(self, client: Transport, id: str) -> None:
        self._client = client
        self._path = f"/v1/collections/{id}"
        self._grouping = 0  # 0 selects the first grouping

    def _read(self, path: str, **query: object) -> Any:
        return self._client.read("GET", self._path + path, query=query)

    def _list(self, name: str, route: str | None = None, /, **query: object) -> Iterator[Any]:
        """All entries of a paginated list, which is at the route of its name unless another is given."""
        cursor = None
        while True:
            page = self._read(f"/{route or name}", limit=_PAGE, cursor=cursor, **query)
            yield from page[name]
            cursor = page["next"]
            if not cursor:
                return

    def _finish(self, job: dict[str, Any]) -> None:
        """Wait for a job to finish."""
        path = f"/v1/jobs/{job['id']}"
        with self._client.request("GET", f"{path}/events") as response:
            events = self._client.events(response)
            job = self._client.read("GET", path)  # Read after subscribing, so that no event is missed.
            while job["state"] in ("waiting", "running"):
                event, data = next(events)
                job = data if event in ("progress", "end") else self._client.read("GET", path)
        if job["state"] == "failed":
            raise Error(job["message"])

    @property
    def images(self) -> dict[str, int]:
        """The names of its images, with their numbers."""
        return {image["name"]: image["id"] for image in self._list("images")}

    @property
    def groups(self) -> list[Group]:
        names = {number: name for name, number in self.images.items()}
        return [Group(group["id"], group["name"] or "", [names[image] for image in group["members"]], [names[group["cover"]]],
                      group.get("first_taken_at"), group.get("last_taken_at"), group.get("theme"))
                for group in self._list("groups", grouping=self._grouping, members=_ALL)]

    @property
    def themes(self) -> list[Theme]:
        """The groups by theme: the largest theme first, but "Other photos" last. Empty if there are no themes."""
        groups = self.groups
        return [Theme(theme["description"], [group for group in groups if group.theme == theme["description"]])
                for theme in self._read("/themes", grouping=self._grouping)["themes"]]

    def suggest(self) -> list[str]:
        """Up to three other ways to sort the images, each a value for `by`. Empty if the server has no captioning server."""
        return list(self._read("/suggested-by")["suggested_by"])

    @property
    def places(self) -> dict[str, Place]:
        """The place of each image that has a GPS position."""
        return places_of(self._list("images"), "name")

    @property
    def quality(self) -> dict[str, Quality]:
        """Quality flags and scores of each image."""
        return quality_of(self._list("images"), "name")

    @property
    def duplicates(self) -> DuplicateSets:
        """Sets of near-duplicates."""
        names = {number: name for name, number in self.images.items()}
        return DuplicateSets([names[image] for image in found["images"]] for found in self._read("/duplicates")["sets"])

    @property
    def bursts(self) -> list[Burst]:
        """Shots of one scene taken seconds apart, each burst with its best shot."""
        names = {number: name for name, number in self.images.items()}
        return bursts_of(self._read("/bursts"), names.__getitem__)

    def timeline(self, by: str = "day") -> dict[str | None, list[str]]:
        """The images by "day", "month" or "year" of capture, the newest first. Undated ones come last, under None."""
        names = {number: name for name, number in self.images.items()}
        return {period["date"]: [names[image] for image in period["members"]]
                for period in self._read("/timeline", by=by, members=_ALL)["periods"]}

    def add(self, images: Image | Iterable[Image]) -> dict[str, str]:
        """Upload images and wait until they are grouped. Returns the reason for each rejected file."""
        form = self._client.form(images, {})
        refused: dict[str, str] = {}
        for batch in form.batches(self._client.read("GET", "/v1/info")["limits"]["max_images"]):
            sent = self._client.read("POST", f"{self._path}/images", body=batch, headers=batch.headers)
            refused.update((error["name"], error["reason"]) for error in sent["errors"])
        self._finish(sent["job"])
        return refused

    def update(self) -> None:
        """Rescan the folder for new, changed and deleted images."""
        self._finish(self._client.read("POST", f"{self._path}/update"))

    def grouping(self, name: int | str) -> Collection:
        """The same collection, seen and corrected through the grouping with this name or number."""
        for known in self._read("")["groupings"]:
            if name in (known["id"], known["name"]):
                other = copy.copy(self)
                other._grouping = known["id"]
                return other
        raise make_error(f'Grouping "{name}" not found.', NOT_FOUND)

    def regroup(self, name: str | None = None, **options: Option) -> Collection:
        """Group again with these options, such as `by="colour"` or `into=["hats", "shoes"]`. With a `name`, that adds a
        grouping beside this one. Returns the collection as seen through the resulting grouping."""
        settings = {option: as_one_value(option, value) for option, value in options.items() if value is not None}
        old = next(known for known in self._read("")["groupings"] if self._grouping in (0, known["id"]))
        settings = {name: value for name, value in old["settings"].items() if name in ("vocabulary", "subject")} | settings
        if name:
            made = self._client.read("POST", f"{self._path}/groupings", body={"name": name, "settings": settings})
        else:
            if not settings.keys() & _CRITERION:
                settings.update((option, old["settings"][option]) for option in old["settings"].keys() & _CRITERION)
            made = self._change(f"/groupings/{old['id']}", {"settings": settings}, "PATCH")
        self._finish(made["job"])
        return self.grouping(made["id"])

    def use_as_classes(self, name: str = "classes") -> Collection:
        """Add a grouping whose classes are the current groups, and return the collection as seen through it."""
        return self.regroup(name, classes_from=self._grouping or self._read("")["groupings"][0]["id"])

    def _grouping_of_classes(self) -> int:
        return self._grouping or max((int(one["id"]) for one in self._read("")["groupings"] if "classes_from" in one["settings"]), default=0)

    def _named(self, rows: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Add the `path` of each row's `image`."""
        names = {number: name for name, number in self.images.items()} if len(rows) > _FEW else {}
        return [{**row, "path": names.get(row["image"]) or self._read(f"/images/{row['image']}")["name"]} for row in rows]

    def _review(self, limit: int) -> Any:
        found = self._read("/review", grouping=self._grouping_of_classes(), limit=limit)
        names = {one["id"]: one["name"] for one in found["classes"]}
        questions = [{**one, "label": names.get(one["group"]), "likely": {names[guess["group"]]: guess["chance"] for guess in one["likely"]}}
                     for one in self._named(found["questions"])]
        return {**found, "questions": questions, "pairs": [(names[a], names[b]) for a, b in found["pairs"]]}

    def _answer(self, label: str | None, paths: list[str]) -> tuple[dict[str, str | None], bool]:
        grouping = self._grouping_of_classes()
        names = {one["id"]: one["name"] for one in self._read("/review", grouping=grouping, limit=1)["classes"]}
        known = [group for group, name in names.items() if name == label]
        target = {"into": "none"} if label is None else {"group": known[0]} if known else {"into": "new", "text": label}
        done = self._change("/decisions", {"kind": "gather", "grouping": grouping, "images": self._distinct_numbers(paths), **target})
        names[done["group"]] = label
        return {one["path"]: names.get(one["group"]) for one in self._named(done.get("followers", []))}, "text" in target

    def classifier(self) -> bytes:
        return self._client.download(f"{self._path}/classifier", grouping=self._grouping)

    def save_sheets(self, path: str | os.PathLike[str]) -> None:
        """Write contact sheets of the groups to a new JPEG file."""
        write_output(path, "jpeg", lambda: self._client.download(f"{self._path}/sheets", grouping=self._grouping))

    def relocate(self, folder: str) -> None:
        """Set the folder's new path on the server, and update the collection."""
        self._change("", {"folder": folder}, "PATCH")
        self.update()

    def search(self, query: str | None = None, *, limit: int = 20, **options: Option) -> Hits:
        """Search by text, or by the name of one of the collection's images; best match first. Options are `threshold`,
        `language`, `weaker`, `offset`, the filters of the image list and, for an image, `filter` (dates and places).
        With `favourite` or `media` alone, lists those images by date.
        The server responds immediately; results may improve until `background` is complete."""
        number = {image["name"]: image["id"] for image in self._list("images", name=query)}.get(query) if query else None
        wanted = {"text": query} if number is None else {"images": number}
        answer = self._read("/search", limit=limit, **wanted, **options)
        results = [{**image, "image_id": image["name"]} for image in answer["images"]]
        return hits_of({**answer, "results": results})

    @property
    def background(self) -> dict[str, Any] | None:
        """Progress of background embedding with SigLIP: `model`, `done`, `total`, `failed`. None if that is off."""
        progress: dict[str, Any] | None = self._read("").get("background")
        return progress

    def _change(self, path: str, body: dict[str, Any] | None = None, method: str = "POST") -> Any:
        if body and path == "/decisions" and "person" not in body:  # People belong to no grouping.
            body = {"grouping": self._grouping, **body}
        for _ in range(_RETRIES):  # The job that an earlier edit started may write at the same moment.
            with suppress(ChangedError):
                return self._change_once(path, body, method)
        return self._change_once(path, body, method)

    def _change_once(self, path: str, body: dict[str, Any] | None, method: str) -> Any:
        with self._client.request("GET", self._path) as response:
            # A proxy that compresses an answer makes its ETag weak or adds a suffix; If-Match needs the original.
            revision = re.sub(r'^W/|-\w+(?="$)', "", response.headers["ETag"])
        return self._client.read(method, self._path + path, body=body, headers={"If-Match": revision})

    def _label(self, group: int | str) -> int:
        if isinstance(group, int):
            return group
        for known in self._list("groups", grouping=self._grouping, members=1):
            if known["name"] == group:
                return int(known["id"])
        raise make_error(f'Group "{group}" not found.', NOT_FOUND)

    def _numbers(self, images: Iterable[Paths]) -> list[int]:
        paths = paths_of(images)
        query = {"name": paths[0]} if len(paths) == 1 else {}  # Avoid listing every image to find just one.
        numbers = {image["name"]: image["id"] for image in self._list("images", **query)}
        return [numbers[path] for path in paths]

    def suggestions(self, group: int | str) -> tuple[str, ...]:
        """The next best names for a group."""
        return tuple(self._read(f"/groups/{self._label(group)}/suggestions", grouping=self._grouping)["suggestions"])

    def rename(self, group: int | str, name: str) -> None:
        self._change("/decisions", {"kind": "name", "group": self._label(group), "text": name})

    def merge(self, group: int | str, *others: int | str) -> None:
        self._change("/decisions", {"kind": "gather", "group": self._label(group), "groups": list(map(self._label, others))})

    def move(self, group: int | str, *images: Paths) -> None:
        """Move images to another group."""
        self._change("/decisions", {"kind": "gather", "group": self._label(group), "images": self._numbers(images)})

    def split(self, *images: Paths) -> None:
        """Move images to a new group."""
        self._change("/decisions", {"kind": "gather", "into": "new", "images": self._numbers(images)})

    def set_date(self, date: str, *images: Paths) -> None:
        """Set the date of images ("1978", "1979-06", "1979-06-15 14:30"), or shift it ("-2d", "+5h30m")."""
        self._change("/decisions", {"kind": "date", "text": date, "images": self._numbers(images)})

    def set_place(self, place: str, *images: Paths) -> None:
        """Set where images were taken: a town ("Lagos, Portugal") or coordinates ("37.10, -8.67")."""
        self._change("/decisions", {"kind": "place", "text": place, "images": self._numbers(images)})

    def rename_theme(self, theme: str, name: str) -> None:
        """Rename a theme. If `name` is another theme, the two are merged."""
        self._change("/decisions", {"kind": "theme", "theme": theme, "text": name})

    def set_theme(self, group: int | str, theme: str) -> None:
        """Move a group to a theme, which may be new."""
        self._change("/decisions", {"kind": "theme", "group": self._label(group), "text": theme})

    def label_errors(self) -> Records[Mislabelled]:
        doubts = self._read("/labels", limit=_MAX_LABEL_ERRORS)["doubts"]
        return Records(Mislabelled, (doubt for doubt in doubts if not doubt["decided"] and not doubt["excluded"]))

    def outliers(self, limit: int = 20) -> Records[Outlier]:
        return Records(Outlier, ({**image, "path": image["name"], "flags": (image["quality"] or {}).get("flags", [])}
                                 for image in self._read("/outliers", grouping=self._grouping, limit=limit)["images"]))

    def _distinct_numbers(self, images: Iterable[Paths]) -> list[int]:
        try:
            return list(dict.fromkeys(self._numbers(images)))
        except KeyError as error:
            raise make_error(f"Image {error.args[0]} not found in the collection.", NOT_FOUND) from None

    def issues(self) -> Records[Issue]:
        return Records(Issue, ({"path": image["name"], **image["quality"]} for image in self._list("images", "issues")))

    def compare(self, before: int | str, after: int | str) -> Comparison:
        found = self._read("/comparison", before=self.grouping(before)._grouping, after=self.grouping(after)._grouping)
        names = {number: name for name, number in self.images.items()}
        return Comparison(found["agreement"]["rand_index"], Records(GroupMatch, found["groups"]), [names[image] for image in found["moved"]])

    def _relabel(self, label: str, paths: list[str]) -> None:
        self._change("/decisions", {"kind": "label", "images": self._distinct_numbers(paths), "text": f"class:{label}"})

    def exclude(self, *images: Paths) -> None:
        if numbers := self._distinct_numbers(images):
            self._change("/decisions", {"kind": "cull", "images": numbers})

    def include(self, *images: Paths) -> None:
        if numbers := self._distinct_numbers(images):
            self._change("/decisions", {"kind": "cull", "images": numbers, "instead": numbers})

    def _dataset(self, rows: Rows, format: str, options: Mapping[str, Option]) -> bytes:
        return self._client.download(f"{self._path}/dataset", rows=rows, format=format, **options)

    def _write_folders(self, folder: Path, link: bool, options: Mapping[str, Option]) -> None:
        if link:
            raise InvalidInputError('Images on a server cannot be linked to. Use the format "folders".')
        if folder.exists() and any(folder.iterdir()):
            raise InvalidInputError(f"Folder {folder} is not empty. Choose a new or empty folder.")
        root = folder.resolve()
        if (source := self._read("")["folder"]) and Path(source).exists() and root.is_relative_to(source):
            raise InvalidInputError(f"{folder} is in the collection's folder. Choose a folder outside it.")
        samples = self._read("/dataset", **options)["images"]
        twins = set(self._read("/shots")["hidden_twins"])
        if names := [sample["path"] for sample in samples if sample["image"] in twins]:
            warnings.warn(f"the export includes other files of photos that you have hidden: {', '.join(names)}", stacklevel=3)
        for sample in samples:
            target = (root / sample["target"]).resolve()
            if not target.is_relative_to(root):
                raise Error(f"The server named a file outside the folder: {sample['target']}")
            target.parent.mkdir(parents=True, exist_ok=True)
            target.write_bytes(self._client.download(f"{self._path}/images/{sample['image']}/original"))

    def _person(self, person: int | str) -> int:
        if isinstance(person, int) and person > 0:  # To the server's filters, 0 means anyone.
            return person
        found = [known.id for known in self.people(hidden=True) if known.name == person]
        if len(found) > 1:
            raise InvalidInputError(f'Person "{person}" is ambiguous. Use an id from people().')
        if not found:
            raise make_error(f'Person "{person}" not found.', NOT_FOUND)
        return found[0]

    def _faces(self, person: int | str, images: Iterable[Paths]) -> list[int]:
        numbers = set(self._distinct_numbers(images))
        faces = [face for face in self._read("/faces", person=self._person(person))["faces"] if face["image"] in numbers]
        if numbers != {face["image"] for face in faces}:
            raise make_error(f'Person "{person}" is not in all of these images.', NOT_FOUND)
        return [face["id"] for face in faces]

    def _correct_person(self, action: str, person: int | str, **members: object) -> None:
        self._change("/decisions", {"kind": f"person-{action}", "person": self._person(person), **members})

    def set_text(self, mode: str) -> None:
        """Read the text in screenshots and documents ("auto") or in "all" images, with Tesseract; or delete it ("off")."""
        state = self._client.read("PATCH", f"{self._path}/text", body={"mode": mode})
        while state["done"] < state["total"]:
            time.sleep(_POLL_S)
            state = self._read("/text")

    def set_faces(self, on: bool) -> None:
        """Find the people in the photos, downloading the face models if needed; or delete all faces and people."""
        state = self._client.read("PATCH", f"{self._path}/people", body={"enabled": on})
        while state["working"]:  # Faces are found in the background, so there is no job to wait for.
            time.sleep(_POLL_S)
            state = self._read("/people")

    def people(self, hidden: bool = False) -> Records[Person]:
        """Named people first, then those in more photos. Other methods take a person's id or name."""
        return people_of(self._read("/people", hidden="true")["people"], hidden)

    def person_images(self, person: int | str) -> list[str]:
        if images := sorted(image["name"] for image in self._list("images", person=self._person(person))):
            return images
        raise make_error(f'Person "{person}" not found.', NOT_FOUND)

    def name_person(self, person: int | str, name: str) -> None:
        """An empty name removes the name."""
        self._correct_person("name", person, text=name)

    def merge_people(self, person: int | str, other: int | str) -> None:
        self._correct_person("merge", person, other=self._person(other))

    def remove_from_person(self, person: int | str, *images: Paths) -> None:
        """Say that these images do not show the person."""
        if paths := paths_of(images):
            self._correct_person("remove", person, faces=self._faces(person, paths))

    def hide_person(self, person: int | str, hidden: bool = True) -> None:
        self._correct_person("hide", person, on=hidden)

    def set_person_cover(self, person: int | str, image: str) -> None:
        self._correct_person("cover", person, faces=self._faces(person, (image,)))

    def albums(self) -> Records[Album]:
        return Records(Album, self._read("/albums")["albums"])

    def _album(self, album: int | str) -> int:
        found = [known.id for known in self.albums() if album in (known.id, known.name)]
        if len(found) > 1:
            raise InvalidInputError(f'Album "{album}" is ambiguous. Use an id from albums().')
        if not found:
            raise make_error(f'Album "{album}" not found.', NOT_FOUND)
        return found[0]

    def album_images(self, album: int | str) -> list[str]:
        number = self._album(album)
        names = {image["id"]: image["name"] for image in self._list("images", album=number)}
        return [names[image] for image in self._read(f"/albums/{number}")["images"]]

    def album_suggestions(self, album: int | str, limit: int = 20) -> Hits:
        images = self._read(f"/albums/{self._album(album)}/suggestions", limit=limit)["images"]
        return hits_of({"results": [{**image, "image_id": image["name"]} for image in images]})

    def _edit_album(self, action: str, album: int | str, operands: list[str]) -> None:
        is_new = action == "add" and isinstance(album, str) and all(known.name != album for known in self.albums())
        body: dict[str, Any] = {"text": album} if is_new else {"album": self._album(album)}
        if action == "rename":
            body["text"] = operands[0]
        elif operands:
            body["images"] = self._distinct_numbers(operands)
        if action == "order" and (cover := self._read(f"/albums/{body['album']}")["cover"]):
            body["before"] = cover
        kind = {"order": "move", "rename": "name"}.get(action, action)
        self._change("/decisions", {"kind": f"album-{kind}", **body})

    def undo(self) -> None:
        self._change("/undo")

    def redo(self) -> None:
        self._change("/redo")

    @property
    def access(self) -> dict[str, Any]:
        """The caller's `role`, the `owner`, and the keys that it is `shared_with`."""
        return dict(self._read("/access"))

    def share(self, key: str, role: Literal["none", "view", "read", "write", "owner"] = "view") -> None:
        """Give the key of that name or id a role: "none" withdraws it, "owner" transfers the collection.

        "view" and "read" cannot edit, and only "view", the default, keeps hidden images private.
        """
        self._client.read("POST", f"{self._path}/access", body={"key": key, "role": role})

    def remove(self) -> None:
        """Delete the collection and its uploads. The images in a folder are not touched."""
        self._client.request("DELETE", self._path).close()

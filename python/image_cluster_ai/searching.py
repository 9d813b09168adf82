# SPDX-License-Identifier: Apache-2.0
"""Searching folders by text or by image."""

import os
import tempfile
import warnings
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from . import program
from .errors import UnknownWordsWarning
from .images import Image, as_file
from .options import Option, as_texts


@dataclass(frozen=True)
class Hit:
    image: str
    score: float  # 0 to 1 for a text; otherwise a cosine, -1 to 1
    match: str = "confident"  # with `weaker=True` also "unfiltered" or "weak"
    line: str | None = None  # in a collection, the matching line of the text in the image


@dataclass(frozen=True)
class SearchFilter:
    """A date, place or kind of media that a text search understood."""

    kind: str  # "date", "place" or "media"
    text: str  # as typed
    label: str  # as understood
    images: int  # how many images pass this filter alone
    text_without: str  # the query without this filter


class Hits(list[Hit]):
    """The results of a search, with the dates and places that it understood."""

    filters: tuple[SearchFilter, ...] = ()


def hits_of(answer: dict[str, Any]) -> Hits:
    """The results of a search's JSON document. Warns the caller's caller of words that were not understood."""
    if answer.get("unknown_words"):
        warnings.warn(UnknownWordsWarning(answer["unknown_words"]), stacklevel=3)
    hits = Hits(Hit(found["image_id"], found["score"], found.get("match", "confident"), found.get("line"))
                for found in answer["results"])
    hits.filters = tuple(SearchFilter(one["kind"], one["text"], one["label"], one["images"], one["text_without"])
                         for one in answer.get("filters", ()))
    return hits


def search(query: Image, folders: str | os.PathLike[str] | Iterable[str | os.PathLike[str]], *, limit: int = 20,
           **options: Option) -> Hits:
    """Find the best matches in the folders. A str is a text query and anything else an example image, so pass a file as
    Path("mug.jpg"). The folders' embeddings are indexed for later searches."""
    wanted = [folders] if isinstance(folders, (str, os.PathLike)) else list(folders)
    arguments = [f"--{text}" for text in as_texts({"limit": limit, "quiet": True, **options})]
    if isinstance(query, str):
        answer = program.ask("search", *arguments, "--", query, *wanted)
    elif isinstance(query, os.PathLike):
        answer = program.ask("search", *arguments, f"--image={os.fspath(query)}", "--", *wanted)
    else:
        with tempfile.NamedTemporaryFile() as file:
            file.write(as_file(query))
            file.flush()
            answer = program.ask("search", *arguments, f"--image={file.name}", "--", *wanted)
    return hits_of(answer)

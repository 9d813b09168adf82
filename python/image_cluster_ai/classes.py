# SPDX-License-Identifier: Apache-2.0
"""The classes of a collection, which learn from answers: what local and served collections have in common."""

import os
import warnings
from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Any

from .curation import Paths, Records, paths_of
from .errors import NewClassWarning
from .output_file import write_output


@dataclass(frozen=True)
class Class:
    """A class with `size` images, of which `confirmed` were answered. `id` is the number of its group."""

    id: int
    name: str
    size: int
    confirmed: int


@dataclass(frozen=True)
class Question:
    """An unconfirmed image, its class if it fits one, and up to three likely classes with their chances."""

    path: str
    label: str | None
    likely: dict[str, float]


@dataclass(frozen=True)
class Review:
    """The state of the classes, and what to ask next."""

    images: int
    confirmed: int
    unsorted: int  # images that fit no class
    errors_left: int | None  # an estimate; None until there are enough answers
    classes: Records[Class]
    questions: Records[Question]  # the most useful first
    pairs: list[tuple[str, str]]  # classes that may be the same


class Classes(ABC):
    """Unless a grouping was chosen, these methods use the newest one that use_as_classes() made, or else the first."""

    @abstractmethod
    def _review(self, limit: int) -> Any:
        """The JSON of `collections review`."""

    @abstractmethod
    def _answer(self, label: str | None, paths: list[str]) -> tuple[dict[str, str | None], bool]:
        """Record the decision. Returns the followers, and whether the class is new."""

    @abstractmethod
    def classifier(self) -> bytes:
        """The content of the file that save_classifier() writes."""

    def review(self, limit: int = 20) -> Review:
        """The classes, and up to `limit` questions for answer()."""
        found = self._review(limit)
        return Review(found["images"], found["confirmed"], found["unsorted"], found["errors_left"], Records(Class, found["classes"]),
                      Records(Question, found["questions"]), [(a, b) for a, b in found["pairs"]])

    def answer(self, label: str | None, *images: Paths) -> dict[str, str | None]:
        """Confirm that the images are of this class, or of none. Returns the new class of each other image that moved
        as a result. An unknown name makes a class, with a NewClassWarning."""
        paths = paths_of(images)
        followers, is_new = self._answer(label or None, paths) if paths else ({}, False)
        if is_new:
            warnings.warn(f'"{label}" is a new class; undo() takes it back', NewClassWarning, stacklevel=2)
        return followers

    def save_classifier(self, path: str | os.PathLike[str]) -> None:
        """Write the file that `like` takes in place of this collection."""
        write_output(path, "json", self.classifier)


type Examples = str | os.PathLike[str] | Classes

# SPDX-License-Identifier: Apache-2.0
"""Bursts: shots of one scene, taken seconds apart with one camera."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Burst:
    """Images are named by their paths within the collection."""

    shots: list[list[str]]
    """In capture order. Each lists its main image, then its RAW file, edits and copies."""
    best: str
    because: list[str]
    """Why the other shots are worse: "rating", "sharpness", "exposure"."""
    suggested: list[str]
    """The files to keep: those of the best shot, and of starred and edited ones."""
    kept: list[str]
    """Empty until a user has decided."""


def bursts_of(document: dict[str, Any], name: Callable[[Any], str] = str) -> list[Burst]:
    return [Burst([list(map(name, shot)) for shot in burst["shots"]], name(burst["best"]), burst["because"],
                  list(map(name, burst["suggested"])), list(map(name, burst["kept"])))
            for burst in document["bursts"]]

# SPDX-License-Identifier: Apache-2.0
"""The people in a collection's photos."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from .curation import Records


@dataclass(frozen=True)
class Person:
    """Someone who has a name, or is in enough photos to be listed."""

    id: int
    name: str | None
    n_images: int
    hidden: bool


def people_of(people: Iterable[dict[str, Any]], hidden: bool) -> Records[Person]:
    return Records(Person, ({**person, "n_images": person["images"]} for person in people if hidden or not person["hidden"]))

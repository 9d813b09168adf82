# SPDX-License-Identifier: Apache-2.0
"""Albums: named, ordered lists of a collection's images."""

from abc import ABC, abstractmethod
from dataclasses import dataclass

from .curation import Paths, Records, paths_of
from .searching import Hits


@dataclass(frozen=True)
class Album:
    id: int
    name: str
    size: int


class Albums(ABC):
    """The albums of a collection. An album is given by its name or id, and an image can be in many."""

    @abstractmethod
    def albums(self) -> Records[Album]:
        """The newest first."""

    @abstractmethod
    def album_images(self, album: int | str) -> list[str]:
        """The images in their order, without hidden ones."""

    @abstractmethod
    def album_suggestions(self, album: int | str, limit: int = 20) -> Hits:
        """Similar images that are not in the album, the best first."""

    @abstractmethod
    def _edit_album(self, action: str, album: int | str, operands: list[str]) -> None:
        """Record an action of `collections albums`."""

    def add_to_album(self, album: int | str, *images: Paths) -> None:
        """Append the images that are not in it yet. A new name makes an album."""
        self._edit_album("add", album, paths_of(images))

    def order_album(self, album: int | str, *images: Paths) -> None:
        """Put these of its images first, in this order."""
        if paths := paths_of(images):
            self._edit_album("order", album, paths)

    def remove_from_album(self, album: int | str, *images: Paths) -> None:
        if paths := paths_of(images):
            self._edit_album("remove", album, paths)

    def rename_album(self, album: int | str, name: str) -> None:
        self._edit_album("rename", album, [name])

    def delete_album(self, album: int | str) -> None:
        """Its images stay in the collection."""
        self._edit_album("delete", album, [])

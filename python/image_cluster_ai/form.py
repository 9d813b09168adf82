# SPDX-License-Identifier: Apache-2.0
"""Uploads as multipart/form-data."""

import uuid
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, islice
from urllib.parse import quote

from .images import Image, as_file, name_of
from .options import Option, as_one_value


class Form:
    """Images and fields, encoded as they are sent."""

    def __init__(self, images: Iterable[Image], fields: Mapping[str, Option]) -> None:
        self.names: dict[str, None] = {}  # names of the images sent so far, in order
        self._images = images
        self._fields = fields
        self._boundary = uuid.uuid4().hex
        self.headers = {"Content-Type": f"multipart/form-data; boundary={self._boundary}"}

    def _part(self, parameters: str, content: bytes) -> bytes:
        head = f"--{self._boundary}\r\nContent-Disposition: form-data; {parameters}\r\n\r\n"
        return head.encode() + content + b"\r\n"

    def _name(self, image: Image) -> str:
        """A unique name that the server will not change."""
        number = len(self.names)
        name = "".join(filter(str.isprintable, name_of(image, number).decode(errors="replace")))
        return f"{number} {name}" if name in self.names else name

    def batches(self, size: int) -> Iterator[Form]:
        """One or more forms of up to `size` images, whose names stay unique. Send each before taking the next."""
        images = iter(self._images)
        first = list(islice(images, 1))
        while True:
            batch = Form(chain(first, islice(images, size - 1)), self._fields)
            batch.names = self.names
            yield batch
            if not (first := list(islice(images, 1))):
                return

    def __iter__(self) -> Iterator[bytes]:
        for field, value in self._fields.items():
            if value is not None:
                yield self._part(f'name="{field}"', str(as_one_value(field, value)).encode())
        for image in self._images:
            name = self._name(image)
            self.names[name] = None
            yield self._part(f"name=\"files\"; filename*=UTF-8''{quote(name, safe='')}", as_file(image))
        yield f"--{self._boundary}--\r\n".encode()

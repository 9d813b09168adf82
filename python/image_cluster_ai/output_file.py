# SPDX-License-Identifier: Apache-2.0
"""Every report whose file a user names is written here, under the program's rule of what it may replace."""

import os
import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from . import native


def files_among(values: Iterable[object]) -> tuple[bytes, ...]:
    """The arguments that name a file, as absolute paths: the working folder may change before a result is saved."""
    return tuple(os.fsencode(os.path.realpath(value)) for value in values
                 if isinstance(value, (str, bytes, os.PathLike)) and os.path.isfile(value))


@contextmanager
def temporary_file(content: bytes) -> Iterator[str]:
    """The path of a file with this content, for an option that takes one."""
    with tempfile.NamedTemporaryFile() as file:
        file.write(content)
        file.flush()
        yield file.name


def write_output(path: str | os.PathLike[str], kind: str, make: Callable[[], bytes], inputs: Iterable[bytes] = ()) -> None:
    """Write what `make` returns. An image, a video, a store or one of `inputs` is refused before it is called."""
    target = Path(os.fsdecode(path))
    target.parent.mkdir(parents=True, exist_ok=True)  # first, as "new/../photo.jpg" names nothing until then
    paths = list(inputs)
    native.call("icai_output_check", bytes(target), kind.encode(), native.texts(paths), len(paths))
    target.write_bytes(make())

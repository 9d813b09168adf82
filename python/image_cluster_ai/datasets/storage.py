# SPDX-License-Identifier: Apache-2.0
"""Local and remote files behind one interface. Remote storage needs pyarrow."""

import functools
import importlib
import io
import os
import re
import stat
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import unquote

from ..errors import NOT_FOUND, Error, InvalidInputError
from . import names

BUFFER_BYTES = 4 << 20  # one request to object storage

# A query has a "=", which distinguishes it from the wildcard "?".
_URI = re.compile(r"(?P<scheme>[A-Za-z][\w+.-]*://)(?P<user>[^/]*@)?(?P<host>[^/?]*)(?P<path>.*?)(?P<query>\?\w+=.*)?", re.DOTALL)

Skip = Callable[[str, bool], bool]  # takes a path and whether it is a folder


class StorageError(Error):
    """Remote storage failed. That says nothing about the data, so it is raised for a retry and never becomes an error row."""


def require_pyarrow(purpose: str, module: str = "pyarrow") -> Any:
    try:
        return importlib.import_module(module)
    except ImportError as failure:
        raise InvalidInputError(f'{purpose} needs pyarrow: pip install "image-cluster-ai[parquet]"') from failure


def is_uri(location: str) -> bool:
    return _URI.fullmatch(location) is not None


@dataclass(frozen=True, slots=True)
class File:
    storage: Storage
    path: str
    size: int = 0
    mtime_ns: int = 0
    is_folder: bool = False
    # Device, inode and change time of a local file. They differ between mounts and copies, so they stay out of the repr,
    # which Shard.key hashes.
    identity: tuple[int, int] | None = field(default=None, repr=False, compare=False)
    ctime_ns: int = field(default=0, repr=False, compare=False)

    @property
    def name(self) -> str:
        """The absolute path or the URI, without credentials."""
        return names.printable(self.storage.prefix + self.path)

    def open(self) -> io.BufferedReader:
        return self.storage.open(self.path)


@dataclass(frozen=True)
class LocalStorage:
    prefix: str = ""

    def connect(self) -> tuple[Any, str]:
        """pyarrow's file system, and what its paths start with."""
        return require_pyarrow("Parquet", "pyarrow.fs").LocalFileSystem(), ""

    def find(self, path: str) -> File | None:
        try:
            facts = os.stat(path)
        except (FileNotFoundError, NotADirectoryError):
            return None
        except OSError:  # reading it will report why
            return File(self, path)
        return File(self, path, facts.st_size, facts.st_mtime_ns, stat.S_ISDIR(facts.st_mode), (facts.st_dev, facts.st_ino),
                    facts.st_ctime_ns)

    def open(self, path: str) -> io.BufferedReader:
        if not stat.S_ISREG(os.stat(path).st_mode):  # a pipe would block
            raise OSError("Not a regular file")
        return open(path, "rb")

    def walk(self, folder: str, depth: float, skip: Skip) -> Iterator[File]:
        """The files down to `depth` levels, sorted. Follows links, but enters no folder twice. An unreadable folder is
        listed itself."""
        return self._walk(folder, depth, skip, set())

    def _walk(self, folder: str, depth: float, skip: Skip, entered: set[tuple[int, int]]) -> Iterator[File]:
        try:
            facts = os.stat(folder)
            entries = sorted(os.listdir(folder), key=os.fsencode)
        except OSError:
            yield File(self, folder, is_folder=True)
            return
        if (facts.st_dev, facts.st_ino) in entered or (entered and {".nomedia", ".noimage"}.intersection(entries)):
            return
        if entered and (names.is_library_cache(os.path.realpath(folder))
                        or (".immich" in entries and os.path.basename(folder) in ("thumbs", "encoded-video"))):
            return
        entered.add((facts.st_dev, facts.st_ino))
        is_store = "collections.db" in entries or "collections.db.incomplete" in entries
        for name in entries:
            path = os.path.join(folder, name)
            file = self.find(path) or File(self, path)  # a broken link becomes an error row
            if skip(path, file.is_folder) or (is_store and (name == "files" or name.startswith("replaced-"))):
                continue
            if not file.is_folder:
                yield file
            elif depth > 1:
                yield from self._walk(path, depth - 1, skip, entered)


@contextmanager
def _reaching(name: str) -> Iterator[None]:
    try:
        yield
    except FileNotFoundError:
        raise
    except OSError as failure:
        raise StorageError(f"Cannot read {name}: {failure}", NOT_FOUND) from failure


class _RemoteFile(io.RawIOBase):
    """Distinguishes storage failures from damaged data; pyarrow raises OSError for both."""

    def __init__(self, file: Any, name: str) -> None:
        self._file, self._name = file, name
        self._position = 0

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        self._position = offset + (0, self._position, self._file.size())[whence]
        return self._position

    def _read(self, size: int) -> bytes:
        size = min(size, self._file.size() - self._position)
        with _reaching(self._name):
            data: bytes = self._file.read_at(size, self._position) if size > 0 else b""
        self._position += len(data)
        return data

    def readinto(self, buffer: Any) -> int:
        data = self._read(len(buffer))
        buffer[:len(data)] = data
        return len(data)

    def readall(self) -> bytes:
        return self._read(self._file.size())

    def close(self) -> None:
        self._file.close()
        super().close()


@functools.cache
def _connect(storage: RemoteStorage, _process: int) -> tuple[Any, str]:
    file_systems = require_pyarrow(f"Reading {storage.prefix}", "pyarrow.fs")
    try:
        with _reaching(storage.prefix):
            system, root = file_systems.FileSystem.from_uri(storage.uri)
    except (ValueError, ImportError, NotImplementedError) as failure:
        reason = str(failure).replace(storage.uri, storage.prefix)
        raise InvalidInputError(f"Cannot open {storage.prefix}: {reason}") from None  # the cause may quote credentials
    return system, root.rstrip("/")


@dataclass(frozen=True)
class RemoteStorage:
    prefix: str  # "s3://bucket"
    uri: str = field(repr=False)  # includes credentials and options

    def connect(self) -> tuple[Any, str]:
        """pyarrow's file system, and what its paths start with: the bucket, for example. Each process has its own."""
        return _connect(self, os.getpid())

    def _file(self, info: Any, root: str) -> File:
        return File(self, info.path.removeprefix(root).rstrip("/"), info.size or 0, info.mtime_ns or 0, not info.is_file)

    def find(self, path: str) -> File | None:
        system, root = self.connect()
        with _reaching(self.prefix + path):
            info = system.get_file_info(root + path)
        return None if info.type.name == "NotFound" else self._file(info, root)

    def open(self, path: str) -> io.BufferedReader:
        system, root = self.connect()
        with _reaching(self.prefix + path):
            return io.BufferedReader(_RemoteFile(system.open_input_file(root + path), self.prefix + path), BUFFER_BYTES)

    def walk(self, folder: str, depth: float, skip: Skip) -> Iterator[File]:
        """As LocalStorage.walk(), from one listing."""
        from pyarrow.fs import FileSelector

        system, root = self.connect()
        with _reaching(self.prefix + folder):
            infos = system.get_file_info(FileSelector(root + folder, recursive=depth > 1))
        files = sorted((self._file(info, root) for info in infos if info.is_file), key=lambda file: file.path.split("/"))
        unwanted = {os.path.dirname(file.path) for file in files if file.path.endswith(("/.nomedia", "/.noimage"))}

        @functools.cache
        def is_entered(path: str) -> bool:
            return len(path.rstrip("/")) <= len(folder) or (
                path not in unwanted and not skip(path, True) and not names.is_library_cache(path)
                and is_entered(os.path.dirname(path)))

        return (file for file in files if file.path.count("/") - folder.count("/") <= depth
                and is_entered(os.path.dirname(file.path)) and not skip(file.path, False))


Storage = LocalStorage | RemoteStorage


def locate(location: str) -> tuple[Storage, str]:
    """The storage of a path or URI, and the absolute path in it. Object keys are taken literally, as `aws s3` takes them."""
    uri = _URI.fullmatch(location)
    if not uri:
        return LocalStorage(), os.path.abspath(os.path.expanduser(location))
    if uri["scheme"] == "file://":
        return LocalStorage(), os.path.abspath(unquote(uri["path"]))
    address = f"{uri['scheme']}{uri['user'] or ''}{uri['host']}/{uri['query'] or ''}"
    return RemoteStorage(uri["scheme"] + uri["host"], address), uri["path"].rstrip("/")

# SPDX-License-Identifier: Apache-2.0
"""Tar archives, plain or compressed, such as WebDataset shards. Every image is a row, even if a sample has several."""

import functools
import lzma
import posixpath
import tarfile
import zlib
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO, Any

from . import names
from .shard import Entry, Row, SingleFileShard, image_row, reason_of
from .storage import File

# tarfile lets the last three escape from malformed extended headers.
_DAMAGE = (tarfile.TarError, OSError, EOFError, zlib.error, lzma.LZMAError, ValueError, OverflowError, MemoryError)


def _open(stream: IO[bytes]) -> tarfile.TarFile:
    """tarfile mistakes a damaged or missing header for the end of the archive, which would lose images silently."""
    has_end_marker = False

    class StrictHeader(tarfile.TarInfo):
        @classmethod
        def fromtarfile(cls, archive: tarfile.TarFile) -> Any:
            nonlocal has_end_marker
            try:
                header = super().fromtarfile(archive)
            except tarfile.HeaderError as failure:
                kind = type(failure).__name__  # the subclasses are not public
                has_end_marker = has_end_marker or kind == "EOFHeaderError"
                if kind == "EOFHeaderError" or (has_end_marker and kind in ("EmptyHeaderError", "TruncatedHeaderError")):
                    raise
                raise tarfile.ReadError("unexpected end of data" if kind == "EmptyHeaderError" else failure) from failure
            has_end_marker = False
            return header

    try:
        # ignore_zeros: archives may be concatenated
        return tarfile.open(fileobj=stream, tarinfo=StrictHeader, ignore_zeros=True, encoding="utf-8")
    except tarfile.ReadError as failure:  # its message lists every decompressor that was tried
        raise tarfile.ReadError("it does not start with a valid tar header") from failure


def _is_image(member: tarfile.TarInfo) -> bool:
    *folders, name = member.name.split("/")
    return (not member.isdir() and names.has_suffix(name, names.IMAGE_SUFFIXES) and not names.is_skipped(name, is_folder=False)
            and not any(names.is_skipped(folder, is_folder=True) for folder in folders))


def _read(archive: tarfile.TarFile, member: tarfile.TarInfo, path: str) -> Row:
    try:
        stream = archive.extractfile(member) if member.isreg() else None
        return image_row(path, stream, member.size) if stream else Row(path, error="The tar member is a link or a special file.")
    except _DAMAGE as failure:
        return Row(path, error=f"Cannot read the tar member: {reason_of(failure)}")


@dataclass(frozen=True)
class TarShard(SingleFileShard):
    """Paths are shard.tar/member.jpg. A name that occurs again gets #2, #3 and so on."""
    file: File

    def entries(self) -> Iterator[Entry]:
        seen: Counter[str] = Counter()
        try:
            with self.file.open() as stream, _open(stream) as archive:
                while member := archive.next():
                    if _is_image(member):
                        name = names.printable(posixpath.normpath(member.name).lstrip("/"))
                        seen[name] += 1
                        path = f"{self.file.name}/{name}" + (f"#{seen[name]}" if seen[name] > 1 else "")
                        yield functools.partial(_read, archive, member, path)
                    archive.members.clear()  # type: ignore[attr-defined]  # tarfile would keep every header
        except _DAMAGE as failure:
            where = f" after image {seen.total()}" if seen else ""
            yield Row(self.file.name, error=f"Cannot read the tar archive{where}: {reason_of(failure)}")

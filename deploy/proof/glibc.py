# SPDX-License-Identifier: Apache-2.0
"""Compares the glibc that the archive or the wheel needs with the one that the documents state."""
import pathlib
import re
import tarfile
import zipfile
from collections.abc import Iterator

from proof.report import ROOT, Report

DOCUMENTS = ("README.md", "deploy/README.md", "docs/platforms.md", "docs/python.md")
STATEMENT = re.compile(r"glibc\s+2\.(\d+)\s+or\s+newer")
# An ELF file names each symbol version that it needs in its string table.
SYMBOL_VERSION = re.compile(rb"\0GLIBC_2\.(\d+)(?:\.\d+)?(?=\0)")
ELF = b"\x7fELF"


def files_in(package: pathlib.Path) -> Iterator[tuple[str, bytes]]:
    if package.suffix == ".whl":
        with zipfile.ZipFile(package) as wheel:
            yield from ((name, wheel.read(name)) for name in wheel.namelist())
    else:
        with tarfile.open(package) as archive:
            for member in archive:
                if member.isfile() and (file := archive.extractfile(member)):
                    yield member.name, file.read()


def needed(package: pathlib.Path) -> tuple[int, str]:
    """The highest N of glibc 2.N in the package, and a file that needs it. 0 if no file needs glibc."""
    return max(((int(minor), name) for name, content in files_in(package) if content.startswith(ELF)
                for minor in SYMBOL_VERSION.findall(content)), default=(0, "no file"))


def stated(root: pathlib.Path) -> tuple[int, str]:
    """The lowest N of "glibc 2.N or newer", and a document that says so. 0 if none does."""
    return min(((int(minor), name) for name in DOCUMENTS
                for minor in STATEMENT.findall((root / name).read_text(encoding="utf-8"))), default=(0, "no document"))


def prove_glibc(report: Report, package: pathlib.Path, root: pathlib.Path = ROOT) -> None:
    (highest, file), (promised, document) = needed(package), stated(root)
    report.check(f"{package.name} needs no newer glibc than the documents state", 0 < highest <= promised,
                 f"{file} needs 2.{highest}, and {document} states 2.{promised}")

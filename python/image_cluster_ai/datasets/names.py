# SPDX-License-Identifier: Apache-2.0
"""Rules for file names: suffixes, folders to skip, and patterns.

The suffixes and folders mirror src/domain/image/format.c and src/support/files/system_folder.c; a test compares them.
"""

import fnmatch
import functools
import re
import unicodedata
from collections.abc import Iterator

IMAGE_SUFFIXES = (
    ".jpg", ".jpeg", ".jpe", ".jfif", ".mpo", ".png", ".apng", ".webp", ".heic", ".heif", ".hif", ".avif", ".gif", ".tif",
    ".tiff", ".bmp", ".dib", ".jp2", ".j2k", ".j2c", ".jpc", ".jpf", ".jpx", ".jph", ".psd", ".psb", ".3fr", ".arw", ".cr2",
    ".cr3", ".crw", ".dcr", ".dng", ".erf", ".fff", ".iiq", ".kdc", ".mef", ".mos", ".mrw", ".nef", ".nrw", ".orf", ".pef",
    ".raf", ".raw", ".rw2", ".rwl", ".sr2", ".srf", ".srw", ".x3f", ".jxl", ".svg", ".svgz", ".pnm", ".pbm", ".pgm", ".ppm",
)
TAR_SUFFIXES = (".tar", ".tar.gz", ".tgz", ".tar.bz2", ".tar.xz")
PARQUET_SUFFIXES = (".parquet", ".pq")
NPY_SUFFIXES = (".npy",)
JSON_LINES_SUFFIXES = (".jsonl", ".ndjson", ".json")
SHARD_SUFFIXES = TAR_SUFFIXES + PARQUET_SUFFIXES + NPY_SUFFIXES + JSON_LINES_SUFFIXES

SYSTEM_FOLDERS = frozenset({
    "@eadir", "@__thumb", "#recycle", "@recycle", "$recycle.bin", "recycler", "network trash folder", "#snapshot",
    "@recently-snapshot", "lost+found", "system volume information", "__macosx",
})
PACKAGES = "*.photoslibrary|*.photolibrary|*.migratedphotolibrary|iphoto library|*.aplibrary|*.migratedaplibrary|*.cocatalog"
ORIGINALS = "originals|masters|modified"
CACHES = ("*/*.lrdata|*/*.lrcat-data|captureone/cache|*/appdata_oc*|*/files_trashbin|*/files_versions|"
          "__groupfolders/trash|__groupfolders/versions")

_BRACES = re.compile(r"\{(?:(\d+)\.\.(\d+)|([^{}]*,[^{}]*))\}")
_GLOB_TOKEN = re.compile(r"\\.|\*\*/|\*\*|\[[!^]?[^\]/]+\]|.", re.DOTALL)
_WILDCARDS = {"**/": "(?:.*/)?", "**": ".*", "*": "[^/]*", "?": "[^/]"}


def has_suffix(name: str, suffixes: tuple[str, ...]) -> bool:
    return name.lower().endswith(suffixes)


def is_skipped(name: str, *, is_folder: bool) -> bool:
    """Whether a folder entry is hidden, or holds a system's thumbnails, snapshots or deleted files."""
    return (name.startswith(".") and name not in (".", "..")) or (is_folder and name.lower() in SYSTEM_FOLDERS)


def is_library_cache(folder: str) -> bool:
    """Whether the folder at this path holds the previews, caches or bin of another program's library."""
    def matches(text: str, patterns: str) -> bool:
        return any(fnmatch.fnmatchcase(text, pattern) for pattern in patterns.split("|"))

    parent, name = f"/{folder.lower()}".split("/")[-2:]
    return matches(f"{parent}/{name}", CACHES) or (matches(parent, PACKAGES) and not matches(name, ORIGINALS))


def printable(name: str) -> str:
    """Valid UTF-8, which Arrow requires: other bytes become \\xNN, so that names stay distinct."""
    return name.encode(errors="surrogateescape").decode(errors="backslashreplace")


def expand_braces(pattern: str) -> Iterator[str]:
    """Expand {000..127} and {train,test} as a shell does."""
    match = _BRACES.search(pattern)
    if not match:
        yield pattern
        return
    first, last, choices = match.groups()
    if choices is None:
        step = 1 if int(first) <= int(last) else -1
        is_padded = any(len(end) > 1 and end.startswith("0") for end in (first, last))
        width = max(len(first), len(last)) if is_padded else 0
        words: Iterator[str] = (str(number).zfill(width) for number in range(int(first), int(last) + step, step))
    else:
        words = iter(choices.split(","))
    for word in words:
        yield from expand_braces(pattern[:match.start()] + word + pattern[match.end():])


def is_glob(pattern: str) -> bool:
    return any(character in pattern for character in "*?[")


def _translate(token: str) -> str:
    if token.startswith("[") and len(token) > 1:
        negation = "^/" if token[1] in "!^" and len(token) > 3 else ""
        members = token[2 if negation else 1:-1]
        return "[" + negation + "-".join(map(re.escape, members.split("-"))) + "]"
    return _WILDCARDS.get(token) or re.escape(token[-1])


@functools.cache
def _compile(pattern: str) -> re.Pattern[str]:
    try:
        return re.compile("".join(map(_translate, _GLOB_TOKEN.findall(pattern))), re.DOTALL)
    except re.error:  # a reversed range, as in "photos [2020-01]"
        return re.compile(re.escape(pattern))


def matches(path: str, pattern: str) -> bool:
    """Whether a glob matches the whole path. Only ** matches across slashes. Both are compared in NFC, because macOS
    decomposes accents."""
    return _compile(unicodedata.normalize("NFC", pattern)).fullmatch(unicodedata.normalize("NFC", path)) is not None


def is_excluded(path: str, root: str, pattern: str, *, is_folder: bool) -> bool:
    """The rules of --exclude, for a `path` below the folder `root`."""
    if pattern.endswith("/") and not is_folder:
        return False
    pattern = pattern.rstrip("/")
    if pattern.startswith("/"):
        return matches(path, pattern) or matches(path.removeprefix(root), pattern)
    return matches(path, "**/" + pattern)

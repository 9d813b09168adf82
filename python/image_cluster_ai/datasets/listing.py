# SPDX-License-Identifier: Apache-2.0
"""From paths, URIs and patterns to shards."""

import math
import os
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from itertools import islice
from typing import NamedTuple

from ..errors import NOT_FOUND, Error, InvalidInputError
from . import json_lines, names, npy
from .shard import BrokenShard, FileShard, Shard, UnsuitableFileError, reason_of
from .storage import File, Storage, is_uri, locate, require_pyarrow
from .webdataset import TarShard

type Source = str | os.PathLike[str] | Iterable[str | os.PathLike[str]]

IMAGES_PER_SHARD = 1024
_MAX_EXPANSIONS = 1_000_000
_THREADS = 16  # hide the latency of object storage


class _Found(NamedTuple):
    file: File
    is_named: bool  # False if found in a folder, where unrelated files are normal


def _walk(storage: Storage, folder: str, depth: float, exclude: Sequence[str]) -> Iterator[File]:
    def skip(path: str, is_folder: bool) -> bool:
        return names.is_skipped(os.path.basename(path), is_folder=is_folder) or any(
            names.is_excluded(path, folder, pattern, is_folder=is_folder) for pattern in exclude)

    return storage.walk(folder, depth, skip)


def _is_input(file: File) -> bool:
    return file.is_folder or names.has_suffix(file.path, names.IMAGE_SUFFIXES + names.SHARD_SUFFIXES)


def _split_glob(storage: Storage, path: str) -> tuple[str, str]:
    """The literal folder, and the glob below it ("" if there is none). An existing folder such as "photos [2020]" is literal."""
    parts = path.split("/")
    for number, part in enumerate(parts):
        if names.is_glob(part) and not storage.find("/".join(parts[:number + 1])):
            return "/".join(parts[:number]), "/" + "/".join(parts[number:])
    return path, ""


def _glob(storage: Storage, root: str, pattern: str, recursive: bool, exclude: Sequence[str]) -> Iterator[File]:
    """The files below `root` that match, and those in folders that match."""
    folder = storage.find(root or ("" if storage.prefix else "/"))
    if not folder or not folder.is_folder:
        return
    is_for_files = names.has_suffix(pattern, names.IMAGE_SUFFIXES + names.SHARD_SUFFIXES)
    is_deep = "**" in pattern or (recursive and not is_for_files)
    depth = math.inf if is_deep else pattern.count("/") + (not is_for_files)
    for file in _walk(storage, folder.path, depth, exclude):
        path = file.path.removeprefix(root)
        if _is_input(file) and (names.matches(path, pattern) or names.matches(path, pattern + "/**")):
            yield file


def _find(location: str, recursive: bool, exclude: Sequence[str]) -> Iterator[_Found]:
    """A name that exists is never a pattern. A gap in a brace pattern becomes an error row, unless nothing exists at all."""
    storage, pattern = locate(location)
    paths = list(islice(names.expand_braces(pattern), _MAX_EXPANSIONS + 1))
    if len(paths) > _MAX_EXPANSIONS:
        raise InvalidInputError(f"{File(storage, pattern).name} expands to more than {_MAX_EXPANSIONS:,} names.")
    if paths != [pattern] and storage.find(pattern):
        paths = [pattern]
    with ThreadPoolExecutor(_THREADS) as pool:
        files = list(pool.map(storage.find, paths))
    exists = any(files)
    for path, file in zip(paths, files, strict=True):
        root, glob = (path, "") if file else _split_glob(storage, path)
        if file and file.is_folder:
            inside = _walk(storage, file.path, math.inf if recursive else 1, exclude)
            yield from (_Found(one, False) for one in inside if _is_input(one))
        elif not glob:
            yield _Found(file or File(storage, path), True)
        else:
            for one in _glob(storage, root, glob, recursive, exclude):
                exists = True
                yield _Found(one, False)
    if not exists:
        raise Error(f"No such file or folder: {File(storage, pattern).name}", NOT_FOUND)


def _deduplicate(found: Iterable[_Found]) -> list[_Found]:
    """Deduplicate files, preferring the real name to a symbolic link's, and otherwise the first name."""
    unique: dict[object, _Found] = {}
    for one in found:
        file = one.file
        identity = file.identity or file.name
        if file.identity and identity in unique and os.path.islink(unique[identity].file.path) and not os.path.islink(file.path):
            del unique[identity]
        unique.setdefault(identity, one)
    return list(unique.values())


def _split(found: _Found, column: str | None, images_per_shard: int) -> list[Shard] | UnsuitableFileError:
    """The shards of one file. For an unrelated file, the reason for skipping it, to report if nothing else is found."""
    file = found.file
    damage: tuple[type[Exception], ...] = (OSError, ValueError)
    try:
        if names.has_suffix(file.path, names.TAR_SUFFIXES):
            return [TarShard(file)]
        if names.has_suffix(file.path, names.NPY_SUFFIXES):
            return npy.split(file)
        if names.has_suffix(file.path, names.JSON_LINES_SUFFIXES):
            return json_lines.split(file)
        require_pyarrow(f"Reading {file.name}")
        from . import parquet

        damage = parquet.DAMAGE
        return parquet.split(file, column, images_per_shard, is_named=found.is_named)
    except UnsuitableFileError as reason:
        if found.is_named:
            raise InvalidInputError(str(reason)) from None
        return reason
    except Error:
        raise
    except damage as failure:
        return [BrokenShard(file, f"Cannot open the file: {reason_of(failure)}")]


def _is_shard_file(file: File) -> bool:
    return not file.is_folder and names.has_suffix(file.path, names.SHARD_SUFFIXES)


def _without_sidecars(found: list[_Found]) -> list[_Found]:
    """Drop the metadata that tools such as img2dataset put next to images and tar files, without opening each file."""
    tars = {one.file.name.removesuffix(".tar") for one in found if one.file.path.endswith(".tar")}
    has_images = any(names.has_suffix(one.file.path, names.IMAGE_SUFFIXES + names.TAR_SUFFIXES) for one in found)
    return [one for one in found if one.is_named or not (
        (has_images and names.has_suffix(one.file.path, names.NPY_SUFFIXES + names.JSON_LINES_SUFFIXES))
        or (one.file.path.endswith(".parquet") and one.file.name.removesuffix(".parquet") in tars))]


def _of_one_kind(shards: list[tuple[Shard, _Found]]) -> list[Shard]:
    """Images, or else embeddings of one size. Embeddings that just happen to share a folder with images are dropped."""
    kinds = {shard.dimensions: found.file.name for shard, found in shards if not isinstance(shard, BrokenShard)}
    if 0 in kinds:
        shards = [(shard, found) for shard, found in shards if found.is_named or not shard.dimensions]
        kinds = {shard.dimensions: kinds[shard.dimensions] for shard, _ in shards}
    if len(kinds) > 1:
        contents = (f"{name} has " + (f"embeddings of {size} dimensions" if size else "images") for size, name in kinds.items())
        raise InvalidInputError(f"The inputs cannot be grouped together: {', '.join(contents)}.")
    dimensions = next(iter(kinds), 0)
    return [replace(shard, dimensions=dimensions) if isinstance(shard, BrokenShard) else shard for shard, _ in shards]


def list_shards(source: Source, *, column: str | None = None, recursive: bool = True, exclude: Sequence[str] = (),
                images_per_shard: int = IMAGES_PER_SHARD) -> list[Shard]:
    """The shards of files, folders, URIs, globs and brace patterns, in a stable order. All hold images, or all embeddings.

    `column` chooses among the columns of Parquet files; `exclude` has patterns as for --exclude. Image files and row groups are
    packed into shards of about `images_per_shard`; a tar file is always one. Raises if there is nothing to read.
    """
    locations = [os.fspath(one) for one in ([source] if isinstance(source, (str, os.PathLike)) else source)]
    exclude = [exclude] if isinstance(exclude, str) else exclude
    found = _without_sidecars(_deduplicate(one for location in locations for one in _find(location, recursive, exclude)))
    shard_files = [one for one in found if _is_shard_file(one.file)]
    with ThreadPoolExecutor(_THREADS) as pool:
        parts = dict(zip(shard_files, pool.map(lambda one: _split(one, column, images_per_shard), shard_files), strict=True))

    shards: list[tuple[Shard, _Found]] = []
    images: list[_Found] = []
    for number, one in enumerate(found):
        part = parts.get(one)
        if part is None:
            images.append(one)
        if images and (isinstance(part, list) or len(images) == images_per_shard or number == len(found) - 1):
            shards.append((FileShard(tuple(image.file for image in images)), images[0]))
            images = []
        if isinstance(part, list):
            shards += ((shard, one) for shard in part)
    if not shards:
        where = ", ".join(File(*locate(location)).name for location in locations[:3]) or "an empty list"
        hint = next((f" {part}" for part in parts.values() if isinstance(part, UnsuitableFileError)), "")
        raise InvalidInputError(f"No images or embeddings found in {where}.{hint}")
    return _of_one_kind(shards)


def _holds_shards(location: str, recursive: bool) -> bool:
    if is_uri(location):
        return True
    if not os.path.isdir(location):
        return names.has_suffix(location, names.SHARD_SUFFIXES) or _is_pattern(location)
    has_shards = False
    for file in _walk(*locate(location), math.inf if recursive else 1, ()):
        if names.has_suffix(file.path, names.IMAGE_SUFFIXES):
            return False
        has_shards = has_shards or (_is_shard_file(file) and not file.path.endswith(".json"))
    return has_shards


def _is_pattern(location: str) -> bool:
    """Brackets alone do not count: they are common in photo names, and a missing photo is not a pattern."""
    return ("*" in location or next(names.expand_braces(location)) != location) and not os.path.lexists(location)


def is_dataset(locations: Sequence[str], *, recursive: bool) -> bool:
    """Whether these need list_shards(). Local image files and folders of images do not, even if other files are among them."""
    if any(names.has_suffix(one, names.IMAGE_SUFFIXES) and not is_uri(one) and not _is_pattern(one) for one in locations):
        return False
    return any(_holds_shards(location, recursive) for location in locations)

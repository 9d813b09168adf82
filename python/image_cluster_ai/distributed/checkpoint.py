# SPDX-License-Identifier: Apache-2.0
"""The OUTPUT folder of a run: who owns it, the checkpoint in it, and how results are replaced.

    _checkpoint/run.json              the format and the settings that the features depend on; marks the folder as ours
    _checkpoint/features/KEY.parquet  the features of one finished shard; KEY changes with the shard's data.
                                      SigLIP's sample of a shard is such a file too, under a KEY of its own
    _checkpoint/stamps/KEY            the state of the shard's local files when its features were last known to be theirs
    _checkpoint/scratch/              unfinished files, removed at the start and the end of a run
    _checkpoint/attempts/KEY.N        an attempt at a shard that is running or crashed; removed with scratch/
    images/ clusters/ errors/         part-NUMBER.parquet
    report.html
    _SUCCESS                          written last, removed first

Every file appears whole or not at all, and a task that runs twice writes the same file twice, so retries never duplicate rows.
"""

import hashlib
import json
import os
import re
import uuid
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from typing import NamedTuple

import pyarrow as pa
import pyarrow.fs
import pyarrow.parquet as pq

from ..datasets.storage import File, locate
from ..errors import NOT_FOUND, Error, InvalidInputError

FORMAT = 1
TABLES = ("images", "clusters", "errors")
REPORT = "report.html"
_SUCCESS = "_SUCCESS"
_CHECKPOINT = "_checkpoint"
_MANIFEST = f"{_CHECKPOINT}/run.json"
_FEATURES = f"{_CHECKPOINT}/features"
_STAMPS = f"{_CHECKPOINT}/stamps"
_SCRATCH = f"{_CHECKPOINT}/scratch"
_ATTEMPTS = f"{_CHECKPOINT}/attempts"
_PART = re.compile(r"part-\d{8}\.parquet")
_THREADS = 16  # hide the latency of object storage
_OBJECT_STORES = ("s3", "gcs", "abfs")  # an upload appears only when it is complete, and a move would copy it


def checkpoint_key(*parts: bytes) -> str:
    """The KEY of a shard that these values identify."""
    digest = hashlib.sha256()
    for part in parts:
        digest.update(len(part).to_bytes(8, "little"))
        digest.update(part)
    return digest.hexdigest()[:32]


class Counts(NamedTuple):
    """The rows of a finished shard."""
    images: int
    errors: int
    has_pixels: bool  # False if the input was embeddings


class Output:
    """Picklable, so that workers write to it themselves."""

    def __init__(self, location: str | os.PathLike[str]) -> None:
        storage, path = locate(os.fspath(location))
        self.location = File(storage, path).name
        self.filesystem, root = storage.connect()
        self.root = root + path

    def claim(self, settings: Mapping[str, str]) -> None:
        """Start a run here, or check that the earlier one can be resumed. Changes nothing if it raises."""
        if self.filesystem.get_file_info(self.root).type == pyarrow.fs.FileType.File:
            raise InvalidInputError(f"The output {self.location} is a file. Choose a new or empty folder.")
        if self._exists(_MANIFEST):
            self._check_manifest(settings)
            self._results()
            self.remove_scratch()
            return
        # A run that was killed before it wrote its manifest may have left an empty checkpoint.
        found = [name for name in self._names("") if name != _CHECKPOINT]
        found += [f"{_CHECKPOINT}/{name}" for name in self._names(_CHECKPOINT) if f"{_CHECKPOINT}/{name}" != _SCRATCH]
        if found:
            raise InvalidInputError(f"The output {self.location} contains {found[0]}, and is not from an earlier run. "
                                    "Choose a new or empty folder.")
        self.write(_MANIFEST, json.dumps({"format": FORMAT, "settings": settings}, indent=2).encode())

    def _check_manifest(self, settings: Mapping[str, str]) -> None:
        try:
            with self.filesystem.open_input_stream(self._path(_MANIFEST)) as file:
                manifest = json.loads(file.read())
            if (number := manifest["format"]) == FORMAT:
                stored = dict(manifest["settings"])
        except (ValueError, KeyError, TypeError) as error:
            raise InvalidInputError(f"{self.location}/{_MANIFEST} is not a valid checkpoint. Choose a new or empty folder.") from error
        if number != FORMAT:
            raise InvalidInputError(f"The checkpoint in {self.location} has format {number}, but this version reads format {FORMAT}. "
                                    "Upgrade image-cluster-ai, or choose a new or empty folder.")
        for name, value in settings.items():
            if stored.get(name) != value:
                raise InvalidInputError(f"The output {self.location} is from a run with {name}={stored.get(name)}, not {value}. "
                                        "Use the same setting to resume, or choose a new or empty folder.")

    def check_shared(self) -> None:
        """For workers: a local path on another machine would silently swallow their files."""
        if not self._exists(_MANIFEST):
            raise Error(f"A worker cannot see the output {self.location}. It must be on storage that all nodes share.", NOT_FOUND)

    def finished(self, keys: Iterable[str]) -> dict[str, Counts]:
        """The shards among `keys` that are already embedded. One without any readable image is discarded and tried again,
        because the cause is more likely a missing mount or permission than the data."""
        stored = sorted({name.removesuffix(".parquet") for name in self._names(_FEATURES)}.intersection(keys))
        finished = {}
        for key, counts in zip(stored, self.count_features(stored), strict=True):
            if counts.images:
                finished[key] = counts
            else:
                self.discard(key)
        return finished

    def discard(self, key: str) -> None:
        for name in (f"{_STAMPS}/{key}", f"{_FEATURES}/{key}.parquet"):
            with suppress(FileNotFoundError):
                self.filesystem.delete_file(self._path(name))

    def read_stamps(self, keys: Sequence[str]) -> list[str]:
        """An empty one for each shard that has none."""
        def read(key: str) -> str:
            with suppress(FileNotFoundError), self.filesystem.open_input_stream(self._path(f"{_STAMPS}/{key}")) as file:
                return str(file.read(), "ascii", "replace")
            return ""

        with ThreadPoolExecutor(_THREADS) as pool:
            return list(pool.map(read, keys))

    def write_stamp(self, key: str, stamp: str) -> None:
        self.write(f"{_STAMPS}/{key}", stamp.encode())

    def is_finished(self, key: str) -> bool:
        """As for finished(), a shard without any readable image is not."""
        return self._exists(f"{_FEATURES}/{key}.parquet") and self.count_features([key])[0].images > 0

    @contextmanager
    def attempt(self, key: str) -> Iterator[int]:
        """Mark a shard as in progress. Only a killed process leaves its mark behind; yields how many have in this run."""
        n_crashes = 0
        while self._exists(mark := f"{_ATTEMPTS}/{key}.{n_crashes}"):
            n_crashes += 1
        self.write(mark, b"")
        try:
            yield n_crashes
        finally:
            with suppress(FileNotFoundError):  # a concurrent attempt had the same number
                self.filesystem.delete_file(self._path(mark))

    def write_features(self, key: str, tables: Iterable[pa.Table], schema: pa.Schema) -> int:
        """Each table becomes a row group, so a shard of any size needs little memory. Returns the number of rows."""
        n_rows = 0
        # The large columns never repeat, so dictionaries would only cost time. count_features() needs the statistics.
        with (self._create(f"{_FEATURES}/{key}.parquet", is_streamed=True) as file,
              pq.ParquetWriter(file, schema, use_dictionary=False, write_statistics=["error", "sha256"]) as writer):
            for table in filter(len, tables):
                writer.write_table(table)
                n_rows += len(table)
        return n_rows

    @contextmanager
    def _open_features(self, key: str) -> Iterator[pq.ParquetFile]:
        name = f"{_FEATURES}/{key}.parquet"
        with self.filesystem.open_input_file(self._path(name)) as file:
            try:
                yield pq.ParquetFile(file)
            except pa.ArrowInvalid as error:
                raise InvalidInputError(f"{self.location}/{name} is damaged. Delete it to embed its shard again. ({error})") from error

    def read_features(self, key: str, columns: Sequence[str]) -> Iterator[pa.Table]:
        with self._open_features(key) as file:
            for group in range(file.num_row_groups):
                yield file.read_row_group(group, columns, use_threads=False)

    def count_features(self, keys: Sequence[str]) -> list[Counts]:
        """Reads only the files' footers."""
        def count(key: str) -> Counts:
            with self._open_features(key) as file:
                footer = file.metadata
            groups = [footer.row_group(group) for group in range(footer.num_row_groups)]
            images, unhashed = (sum(group.column(footer.schema.names.index(name)).statistics.null_count for group in groups)
                                for name in ("error", "sha256"))
            return Counts(images, footer.num_rows - images, unhashed < footer.num_rows)

        with ThreadPoolExecutor(_THREADS) as pool:
            return list(pool.map(count, keys))

    def remove_results(self) -> None:
        """Make room for new results, so that they never mix with an earlier run's."""
        for name in self._results():
            self.filesystem.delete_file(self._path(name))

    def _results(self) -> list[str]:
        names = [name for name in (_SUCCESS, REPORT) if self._exists(name)]
        for table in TABLES:
            for name in self._names(table):
                if _PART.fullmatch(name):
                    names.append(f"{table}/{name}")
                elif not name.startswith((".", "_")):  # Parquet readers ignore these
                    raise InvalidInputError(f"{self.location}/{table}/{name} is not from an earlier run, and would mix with the "
                                            "results. Move it away, or choose a new or empty folder.")
        return names

    def write_part(self, table: str, number: int, rows: pa.Table) -> None:
        with self._create(f"{table}/part-{number:08}.parquet") as file:
            pq.write_table(rows, file)

    def finish(self) -> None:
        self.write(_SUCCESS, b"")
        self.remove_scratch()

    def remove_scratch(self) -> None:
        for folder in (_SCRATCH, _ATTEMPTS):
            if self._exists(folder):
                self.filesystem.delete_dir(self._path(folder))

    def write(self, name: str, content: bytes) -> None:
        with self._create(name) as file:
            file.write(content)

    @contextmanager
    def _create(self, name: str, *, is_streamed: bool = False) -> Iterator[pa.NativeFile]:
        """A file that gets its name when the block ends without an exception."""
        is_object_store = self.filesystem.type_name in _OBJECT_STORES
        if is_object_store and not is_streamed:
            buffer = pa.BufferOutputStream()
            yield buffer
            with self.filesystem.open_output_stream(self._path(name), compression=None) as file:
                file.write(buffer.getvalue())
            return
        if not is_object_store:
            self.filesystem.create_dir(self._path(_SCRATCH))
            self.filesystem.create_dir(os.path.dirname(self._path(name)))
        partial = self._path(f"{_SCRATCH}/{uuid.uuid4().hex}")
        with self.filesystem.open_output_stream(partial, compression=None) as file:
            yield file
        if self.filesystem.type_name == "local":
            _sync(partial)
        self.filesystem.move(partial, self._path(name))

    def _path(self, name: str) -> str:
        return f"{self.root}/{name}" if name else self.root

    def _exists(self, name: str) -> bool:
        return bool(self.filesystem.get_file_info(self._path(name)).type != pyarrow.fs.FileType.NotFound)

    def _names(self, folder: str) -> list[str]:
        selector = pyarrow.fs.FileSelector(self._path(folder), allow_not_found=True)
        return sorted(info.base_name for info in self.filesystem.get_file_info(selector))


def _sync(path: str) -> None:
    """Without this, a power failure could leave an empty file under the final name."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)

# SPDX-License-Identifier: Apache-2.0
"""A whole run: embed, group, find near-duplicates, name, write."""

import logging
import os
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager, nullcontext
from dataclasses import dataclass
from itertools import islice

import pyarrow as pa
import ray
import ray.data

from .. import datasets
from ..datasets.names import matches
from ..datasets.storage import File, locate
from ..engine import Engine
from ..errors import NOT_FOUND, Error, InvalidInputError
from ..options import Option
from . import report
from .checkpoint import REPORT, Output
from .feature_table import FeatureTable
from .grouping import check_options
from .progress import Progress
from .results import Groups, classify_on_workers, group_on_driver, group_on_workers
from .settings import SINGLE_MACHINE_LIMIT, Settings
from .siglip import MODEL, SiglipPass
from .sources import DatasetSource, FileSource, Source

_CONTEXT = {
    "enable_progress_bars": False,  # a run has a dozen datasets, and their bars count tasks
    "print_on_execution_start": False,
    "raise_original_map_exception": True,  # so that callers can catch a worker's Error
    "retried_map_errors": ["StorageError", "OSError"],
    "max_map_retries": 5,
    "execution_no_progress_timeout_s": -1,  # one large shard can take longer than Ray's 30 minutes
}


@dataclass(frozen=True)
class Summary:
    """What a run found. The tables are in the folders `images`, `clusters` and `errors` of `output`."""
    output: str
    n_images: int  # readable images only
    n_clusters: int
    n_duplicate_sets: int
    n_errors: int
    n_shards: int
    n_reused_shards: int  # taken from the checkpoint

    def __str__(self) -> str:
        return (f"{self.n_images:,} images in {self.n_clusters:,} groups, {self.n_duplicate_sets:,} near-duplicate sets, "
                f"{self.n_errors:,} unreadable. Report: {self.output}/{REPORT}")


@contextmanager
def _connected(address: str | None) -> Iterator[None]:
    """The caller's Ray session, or one for this run."""
    is_ours = not ray.is_initialized()
    if is_ours:
        address = address or os.environ.get("RAY_ADDRESS") or "local"
        try:
            ray.init(address, logging_level="error", **({"include_dashboard": False} if address == "local" else {}))
        except (ConnectionError, ValueError) as error:
            raise Error(f"Cannot connect to Ray at {address}: {error}", NOT_FOUND) from error
    elif address:
        raise InvalidInputError("Ray is already initialised, so `address` cannot be used.")
    try:
        yield
    finally:
        if is_ours:
            ray.shutdown()


@contextmanager
def _configured(context: ray.data.DataContext) -> Iterator[None]:
    """Apply _CONTEXT and silence Ray Data's log, then restore the caller's settings."""
    logger = logging.getLogger("ray.data")
    level, before = logger.level, {name: getattr(context, name, None) for name in _CONTEXT}
    try:
        logger.setLevel(logging.CRITICAL)  # at ERROR it prints a traceback for each exception that it raises
        for name, value in _CONTEXT.items():
            setattr(context, name, value)
        yield
    finally:
        logger.setLevel(level)
        for name, value in before.items():
            setattr(context, name, value)


def _list_files(source: datasets.Source, output: Output, column: str | None, exclude: Sequence[str]) -> FileSource:
    locations = [os.fspath(one) for one in ([source] if isinstance(source, (str, os.PathLike)) else source)]
    result = f"{output.location}/images/part-00000000.parquet"
    for folder in (File(*locate(location)).name for location in locations):
        if result.startswith(f"{folder.rstrip('/')}/") or matches(result, folder) or matches(result, f"{folder}/**"):
            raise InvalidInputError(f"The output {output.location} is inside the input {folder}, so a resumed run would read its own "
                                    "results. Choose a folder outside it.")
    return FileSource(locations, column, exclude)


def _report(table: FeatureTable, groups: Groups, source: Source, engine: Engine) -> str:
    pictured = set(report.pictured_images(groups.clusters)) if table.has_pixels else set()
    wanted = {row: path for row, path in groups.representatives.items() if path in pictured}
    thumbnails = report.make_thumbnails(engine, source.fetch(wanted), describer="none") if wanted else {}
    errors = pa.Table.from_pylist(list(islice(table.errors(), report.MAX_LISTED_ERRORS)))
    return report.render(groups.clusters, thumbnails, n_images=table.n_images, n_duplicate_sets=groups.n_duplicate_sets,
                         n_errors=table.n_errors, errors=errors)


def cluster(source: ray.data.Dataset | datasets.Source, *, output: str | os.PathLike[str], address: str | None = None,
            column: str | None = None, exclude: Sequence[str] = (), embeddings: bool = False,
            single_machine_limit: int = SINGLE_MACHINE_LIMIT, progress: bool = True, **options: Option) -> Summary:
    """Group, name and deduplicate a dataset on Ray, and write Parquet tables and a report to `output`.

    `source` is a Ray Dataset of images or embeddings, or paths and URIs of folders, tar shards and Parquet files. `column` says
    which column holds the data, where that is ambiguous. `output` is new, empty, or from an earlier run, which is then resumed.
    `embeddings` adds them to the table `images`. Up to `single_machine_limit` images are grouped as on a single machine.
    Without a Ray session, one is opened on the cluster at `address`, or else on this machine. `options` are the engine's;
    `like` must be a saved classifier."""
    settings = Settings.of(options)
    folder = Output(output)
    with closing(Progress(progress)) as status:
        files = None if isinstance(source, ray.data.Dataset) else _list_files(source, folder, column, exclude)
        engine = Engine(**settings.engine)
        fingerprint = settings.fingerprint(engine)  # first, as it rejects malformed values
        check_options(settings.grouping)
        budget, classifies = engine.siglip_budget(**settings.naming), "like" in settings.naming
        second: dict[str, Option] = {}
        if classifies and budget:  # The classifier needs SigLIP for every image, so that joins the first pass.
            second, budget = {"siglip": MODEL}, 0
            fingerprint["model"] += f"+{MODEL}"
        folder.claim(fingerprint)
        with (_connected(address), _configured(ray.data.DataContext.get_current()),
              _configured(source.context) if isinstance(source, ray.data.Dataset) else nullcontext()):
            images: Source = files or DatasetSource(source, column)
            shards, n_reused = images.embed(folder, {**settings.engine, **settings.decoding, **second}, status)
            table = FeatureTable(folder, shards, bool(second))
            table.check_readable()
            if classifies and not table.has_pixels:
                raise InvalidInputError("`like` needs images, because stored embeddings do not say which model made them.")
            group = group_on_driver if table.n_images <= single_machine_limit else classify_on_workers if classifies else group_on_workers
            siglip = SiglipPass(images, folder, settings, status, budget)
            groups = group(table, engine, settings, status, siglip, embeddings=embeddings)
            folder.write_part("clusters", 0, groups.clusters)
            status.stage("Writing the report")
            folder.write(REPORT, _report(table, groups, images, engine).encode())
            folder.finish()
    return Summary(folder.location, table.n_images, len(groups.clusters), groups.n_duplicate_sets, table.n_errors, len(shards), n_reused)

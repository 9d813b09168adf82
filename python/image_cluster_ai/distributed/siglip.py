# SPDX-License-Identifier: Apache-2.0
"""SigLIP's pass over the images. It follows the first, because only then is it known how many there are."""

import logging

import pyarrow as pa
import pyarrow.compute as pc

from ..errors import Error
from .checkpoint import Output
from .feature_table import FeatureTable
from .progress import Progress
from .settings import Settings
from .sources import Source

MODEL = "siglip-base-patch16-224"


def add_siglip(source: Source, output: Output, settings: Settings, progress: Progress, budget: int, rows: pa.Table) -> pa.Table:
    """Add the column `siglip` to rows with `id`, `path` and `sha256`. The workers embed up to `budget` of them; the rest is null."""
    # Ordering by hash gives a uniform sample that is the same in each run, and copies are embedded once.
    distinct = {row["sha256"]: row for row in rows.select(["id", "path", "sha256"]).drop_null().sort_by("id").to_pylist()}
    sample = {row["id"]: row["path"] for _, row in sorted(distinct.items())[:budget]}
    if not sample:
        return rows
    progress.stage(f"Running SigLIP on {len(sample):,} images; the effort `quick` skips this")
    try:
        shards, _ = source.embed(output, {**settings.engine, **settings.decoding, "model": MODEL}, progress, sample)
        table = FeatureTable(output, shards)
        table.check_readable()
    except Error as error:  # for example, only the driver has the model
        if settings.naming.get("effort") == "best":
            raise
        logging.getLogger(__name__).warning("Continuing without SigLIP: %s", getattr(error, "cause", error))
        return rows
    found = pa.concat_tables(batch for part in table.parts for batch in part.read(["sha256", "embedding"]))
    return rows.append_column("siglip", found["embedding"].take(pc.index_in(rows["sha256"], found["sha256"])))

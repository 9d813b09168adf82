# SPDX-License-Identifier: Apache-2.0
"""SigLIP's pass over the images. It follows the first, because only then is it known how many there are."""

import logging
from dataclasses import dataclass

import pyarrow as pa
import pyarrow.compute as pc

from ..errors import Error
from .checkpoint import Output
from .feature_table import FeatureTable
from .progress import Progress
from .settings import Settings
from .sources import Sample, Source

MODEL = "siglip-base-patch16-224"


@dataclass
class SiglipPass:
    source: Source
    output: Output
    settings: Settings
    progress: Progress
    budget: int  # images; 0 if SigLIP is not used, or has failed
    found: pa.Table | None = None  # `sha256` and `embedding` from the calls so far

    def refine(self, rows: pa.Table, *, whole: bool = False) -> pa.Table:
        """Add the column `siglip` to rows with `id`, `path` and `sha256`. Of those that SigLIP has not seen, the workers embed
        up to `budget`, or the `whole` lot; the rest is null."""
        wanted = rows.select(["id", "path", "sha256"]).drop_null().sort_by("id")
        if self.found is not None:
            wanted = wanted.filter(pc.invert(pc.is_in(wanted["sha256"], self.found["sha256"])))
        # Ordering by hash gives a uniform sample that is the same in each run, and copies are embedded once.
        distinct = sorted({row["sha256"]: row for row in wanted.to_pylist()}.items())
        if distinct and self.budget:
            self._embed({row["id"]: row["path"] for _, row in (distinct if whole else distinct[:self.budget])})
        if self.found is None:
            return rows
        return rows.append_column("siglip", self.found["embedding"].take(pc.index_in(rows["sha256"], self.found["sha256"])))

    def _embed(self, sample: Sample) -> None:
        self.progress.stage(f"Running SigLIP on {len(sample):,} images; the effort `quick` skips this")
        try:
            shards, _ = self.source.embed(self.output, {**self.settings.engine, **self.settings.decoding, "model": MODEL}, self.progress, sample)
            table = FeatureTable(self.output, shards)
            table.check_readable()
        except Error as error:  # for example, only the driver has the model
            if self.settings.naming.get("effort") == "best":
                raise
            logging.getLogger(__name__).warning("Continuing without SigLIP: %s", getattr(error, "cause", error))
            self.budget = 0
            return
        batches = [batch for part in table.parts for batch in part.read(["sha256", "embedding"])]
        self.found = pa.concat_tables(batches if self.found is None else [self.found, *batches])

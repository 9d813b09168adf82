#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How many of the single machine's near-duplicate pairs the distributed search finds, by number of partitions.

usage: bench_distributed_duplicates.py FOLDER [--partitions N...]

FOLDER comes from `bench_duplicates.py make`. Needs the Python package with the extra [parquet]; the steps run without Ray.
"""
import argparse
import itertools
import pathlib
from collections.abc import Callable, Sequence

import numpy as np
import numpy.typing as npt
import pyarrow as pa
from image_cluster_ai import Engine, features
from image_cluster_ai.distributed import duplicates
from image_cluster_ai.distributed.partitions import fit_partitions

BATCH_ROWS = 512


def pairs(sets: npt.ArrayLike) -> set[tuple[int, int]]:
    numbers = np.asarray(sets)
    return {pair for number in np.unique(numbers[numbers >= 0])
            for pair in itertools.combinations(np.flatnonzero(numbers == number).tolist(), 2)}


def extract(folder: pathlib.Path) -> pa.Table:
    paths = sorted(folder.iterdir())
    table = Engine().features([path.name for path in paths], (path.read_bytes() for path in paths))
    table = table.filter(table["error"].is_null()).select(["embedding", "miniature"])
    return table.append_column("id", pa.array(range(len(table)), pa.int64()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--partitions", type=int, nargs="+", default=[16, 64, 256])
    options = parser.parse_args()
    table = extract(options.folder)

    def scan(function: Callable[[pa.Table], pa.Table], columns: Sequence[str]) -> list[pa.Table]:
        return [function(table.select(columns).slice(start, BATCH_ROWS)) for start in range(0, len(table), BATCH_ROWS)]

    single = pairs(features.near_duplicates(table))
    print(f"{len(table)} images, {len(single)} pairs on a single machine")
    # Fitted on a quarter of the rows: in a large run, hardly any pair is in the sample.
    sample = np.random.default_rng(0).permutation(features.embeddings_of(table))[:len(table) // 4]
    for n_partitions in options.partitions:
        router = duplicates.plan(scan, fit_partitions(sample, n_partitions))
        routed = pa.concat_tables(scan(router.route, table.column_names))
        cells = routed["cell"].to_numpy()
        sets = duplicates.join(duplicates.link(routed.filter(cells == cell)) for cell in np.unique(cells))
        found = pairs(sets.of(table["id"].to_numpy()))
        print(f"{len(router.partitions):5} partitions: recall {len(found & single) / max(len(single), 1):.4f}, "
              f"{len(found - single)} other pairs")


if __name__ == "__main__":
    main()

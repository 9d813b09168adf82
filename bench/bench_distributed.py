#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The Ray pipeline against one machine.

usage: bench_distributed.py embeddings [--rows N] [--dim N] [--subset N]
       bench_distributed.py throughput PHOTOS [--images N]
       bench_distributed.py duplicates FOLDER
       bench_distributed.py groups PHOTOS

`embeddings` sends synthetic embeddings through the whole pipeline, and groups a random subset of them on one machine. They form 200
overlapping groups in 20 families, with Zipf sizes and unequal spread; 3 % belong to none. Both results are scored on the subset.

`throughput` repeats the photos until there are N, each with other trailing bytes so that no file equals another. The command line
reads them from a folder, the pipeline from WebDataset shards. Both use all cores, and group, name and deduplicate as well.

`duplicates` counts how many of the command line's near-duplicate pairs the partitioned search finds. Make FOLDER with
`bench_duplicates.py make`.

`groups` scores both on PHOTOS, which has one subfolder for each true group.

The pipeline always takes its distributed path, on a local Ray. Needs the package with the extra `ray`, and scikit-learn.
"""
import argparse
import collections
import io
import itertools
import json
import os
import pathlib
import re
import sys
import tarfile
import tempfile
import time
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.parquet as pq
from measure import MB, clean_environment, find_images, machine, run

N_GROUPS, N_FAMILIES, NOISE = 200, 20, 0.03
ROWS_PER_FILE, IMAGES_PER_SHARD = 50_000, 500
LOCAL_RAY = {"RAY_USAGE_STATS_ENABLED": "0", "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0"}  # the second keeps Ray on 127.0.0.1


def drive(source: str, output: str) -> None:
    """The driver, in a process of its own. Its last line is JSON."""
    from image_cluster_ai import distributed
    distributed.cluster(source, output=output, address="local", single_machine_limit=0, progress=False)
    # Not ru_maxrss, which starts from the parent's size and includes Ray's own processes.
    peak = re.findall(r"VmHWM:\s*(\d+) kB", pathlib.Path("/proc/self/status").read_text(encoding="utf-8"))[0]
    print(json.dumps({"peak_bytes": int(peak) * 1024}))


def run_pipeline(source: pathlib.Path, output: pathlib.Path) -> tuple[float, int]:
    """Seconds, including Ray's start, and the driver's peak memory."""
    done = run([sys.executable, __file__, "drive", str(source), str(output)], env=clean_environment(**LOCAL_RAY))
    said = next(line for line in reversed(done.stdout.splitlines()) if line.startswith('{"peak_bytes"'))
    return done.wall_s, json.loads(said)["peak_bytes"]


def run_command_line(folder: pathlib.Path, kind: str = "json") -> Any:
    from image_cluster_ai.home import HOME
    return run([str(HOME / "bin/image-cluster-ai"), "cluster", "--recursive", str(folder), "--format", kind], env=clean_environment())


def read_column(output: pathlib.Path, name: str) -> dict[str, int]:
    """A column of OUTPUT/images by path, with -1 for null."""
    table = pq.read_table(output / "images", columns=["path", name])
    return dict(zip(table["path"].to_pylist(), table[name].fill_null(-1).to_pylist(), strict=True))


def ari(a: Any, b: Any) -> float:
    """Each outlier counts as a group of its own."""
    from sklearn.metrics import adjusted_rand_score
    return float(adjusted_rand_score(*(np.where(labels < 0, -1 - np.arange(len(labels)), labels) for labels in (a, b))))


def print_scores(truth: Any, single: Any, spread_out: Any) -> None:
    for name, labels in (("one machine", single), ("distributed", spread_out)):
        print(f"{name}: ARI {ari(truth, labels):.3f} against the true groups, {len(np.unique(labels[labels >= 0])):,} groups, "
              f"{(labels < 0).mean():.1%} outliers")
    print(f"distributed minus one machine: {ari(truth, spread_out) - ari(truth, single):+.3f}; "
          f"ARI between the two: {ari(single, spread_out):.3f}")


def write_embeddings(folder: pathlib.Path, n_rows: int, dim: int, n_kept: int) -> tuple[Any, Any]:
    """Returns the first `n_kept` rows and their true groups. Rows are independent, so these are a random subset."""
    random = np.random.default_rng(35)
    centres = 0.7 * random.normal(size=(N_FAMILIES, dim))[random.integers(N_FAMILIES, size=N_GROUPS)]
    centres += 0.7 * random.normal(size=(N_GROUPS, dim))
    spreads, weights = random.uniform(0.8, 1.6, N_GROUPS), np.arange(1, N_GROUPS + 1) ** -0.8
    kept_rows, kept_truth = [], []
    for start in range(0, n_rows, ROWS_PER_FILE):
        size = min(ROWS_PER_FILE, n_rows - start)
        truth = random.choice(N_GROUPS, size, p=weights / weights.sum())
        is_noise = random.random(size) < NOISE
        rows = (centres[truth] * ~is_noise[:, None] + spreads[truth, None] * random.normal(size=(size, dim))).astype(np.float32)
        table = pa.table({"path": [str(row) for row in range(start, start + size)],
                          "embedding": pa.FixedSizeListArray.from_arrays(rows.ravel(), dim)})
        pq.write_table(table, folder / f"{start:010}.parquet")
        if start < n_kept:
            kept_rows.append(rows)
            kept_truth.append(np.where(is_noise, -1, truth))
    return np.vstack(kept_rows)[:n_kept], np.concatenate(kept_truth)[:n_kept]


def bench_embeddings(options: argparse.Namespace, scratch: pathlib.Path) -> None:
    import image_cluster_ai as ica
    (scratch / "in").mkdir()
    rows, truth = write_embeddings(scratch / "in", options.rows, options.dim, options.subset)
    seconds, peak = run_pipeline(scratch / "in", scratch / "out")
    print(f"{options.rows:,} embeddings of {options.dim} dimensions: {seconds:.0f} s, driver's peak memory {peak / MB:,.0f} MB", flush=True)
    clusters = read_column(scratch / "out", "cluster")
    if len(clusters) != options.rows:
        sys.exit(f"The output has {len(clusters):,} different rows.")
    start = time.monotonic()
    single = ica.cluster(rows, duplicate_threshold=0, progress=False).labels
    print(f"the subset of {len(rows):,} on one machine: {time.monotonic() - start:.0f} s")
    print_scores(truth, single, np.array([clusters[str(row)] for row in range(len(rows))]))


def write_images(photos: list[str], n_images: int, files: pathlib.Path, shards: pathlib.Path) -> None:
    files.mkdir()
    shards.mkdir()
    for start in range(0, n_images, IMAGES_PER_SHARD):
        with tarfile.open(shards / f"{start:08}.tar", "w") as shard:
            for number in range(start, min(start + IMAGES_PER_SHARD, n_images)):
                photo = pathlib.Path(photos[number % len(photos)])
                content = photo.read_bytes() + b"%d" % number
                member = tarfile.TarInfo(f"{number:08}{photo.suffix}")
                member.size = len(content)
                shard.addfile(member, io.BytesIO(content))
                (files / member.name).write_bytes(content)


def bench_throughput(options: argparse.Namespace, scratch: pathlib.Path) -> None:
    """A run of one shard per core measures the fixed cost, which does not matter with millions of images."""
    photos, cores = find_images([str(options.folder)]), len(os.sched_getaffinity(0))
    if not photos or options.images <= IMAGES_PER_SHARD * cores:
        sys.exit(f"This needs photos in {options.folder}, and --images above {IMAGES_PER_SHARD * cores}.")
    seconds = []
    counts = (IMAGES_PER_SHARD * cores, options.images)
    for count in counts:
        files, shards = scratch / f"files-{count}", scratch / f"shards-{count}"
        write_images(photos, count, files, shards)
        single, spread_out = run_command_line(files, "csv").wall_s, run_pipeline(shards, scratch / f"out-{count}")[0]
        seconds.append((single, spread_out))
        print(f"{count:,} images, whole run: command line {single:.1f} s, pipeline {spread_out:.1f} s: {single / spread_out:.0%}", flush=True)
    single, spread_out = (counts[1] - counts[0]) / np.subtract(seconds[1], seconds[0]) / cores
    print(f"each further image: command line {single:.1f}/s per core, pipeline {spread_out:.1f}/s per core: {spread_out / single:.0%}")


def pairs_of(sets: Any) -> set[tuple[str, str]]:
    return {pair for members in sets for pair in itertools.combinations(sorted(members), 2)}


def bench_duplicates(options: argparse.Namespace, scratch: pathlib.Path) -> None:
    single = pairs_of(json.loads(run_command_line(options.folder).stdout)["near_duplicates"])
    if not single:
        sys.exit(f"{options.folder} has no near-duplicates.")
    run_pipeline(options.folder, scratch / "out")
    sets = collections.defaultdict(list)
    for path, number in read_column(scratch / "out", "duplicate_set").items():
        sets[number].append(path)
    found = pairs_of(members for number, members in sets.items() if number >= 0)
    print(f"{len(single):,} pairs on one machine; distributed: recall {len(found & single) / len(single):.4f}, "
          f"{len(found - single):,} other pairs")


def bench_groups(options: argparse.Namespace, scratch: pathlib.Path) -> None:
    import image_cluster_ai as ica
    single = ica.cluster(options.folder, recursive=True, progress=False)
    run_pipeline(options.folder, scratch / "out")
    clusters = read_column(scratch / "out", "cluster")
    truth = np.unique([os.path.dirname(path) for path in single.images], return_inverse=True)[1]
    print_scores(truth, single.labels, np.array([clusters.get(path, -1) for path in single.images]))


def main() -> None:
    if sys.argv[1:2] == ["drive"]:
        drive(*sys.argv[2:])
        return
    parser = argparse.ArgumentParser(usage=__doc__.split("usage: ")[1])
    benches = {"embeddings": bench_embeddings, "throughput": bench_throughput, "duplicates": bench_duplicates, "groups": bench_groups}
    parser.add_argument("bench", choices=benches)
    parser.add_argument("folder", nargs="?", type=lambda path: pathlib.Path(path).resolve())
    parser.add_argument("--rows", type=int, default=1_000_000)
    parser.add_argument("--dim", type=int, default=128)
    parser.add_argument("--subset", type=int, default=100_000)
    parser.add_argument("--images", type=int, default=6000)
    options = parser.parse_args()
    if options.bench != "embeddings" and not options.folder:
        parser.error(f"{options.bench} needs a folder")
    print(machine(), flush=True)
    with tempfile.TemporaryDirectory() as scratch:
        benches[options.bench](options, pathlib.Path(scratch))


if __name__ == "__main__":
    main()

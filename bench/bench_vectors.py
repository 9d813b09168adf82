#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Nearest-neighbour searches in a temporary PostgreSQL server with pgvector: latency and recall.

Needs `tools/setup.sh test all` and the CMake target bench_vectors. The default size takes about 4 GB of disk
and 3 GB of memory.
"""
import argparse
import os
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests/integration"))
from postgres_server import Postgres


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--images", type=int, default=300_000)
    parser.add_argument("--dimensions", type=int, default=1280)
    parser.add_argument("--exact", action="store_true", help="use the distribution's server, without pgvector")
    parser.add_argument("--program", default=ROOT / "build/debug/bin/bench_vectors")
    options = parser.parse_args()
    graph_mb = 64 + options.images * (2 * options.dimensions + 1200) // 2**20
    settings = {
        "shared_buffers": f"{graph_mb}MB",
        "maintenance_work_mem": f"{graph_mb}MB",
        "max_parallel_maintenance_workers": len(os.sched_getaffinity(0)) - 1,
        "dynamic_shared_memory_type": "sysv",  # a container's /dev/shm is too small for a parallel build
        # These only speed up loading.
        "wal_level": "minimal", "max_wal_senders": 0, "full_page_writes": "off",
    }
    with Postgres(not options.exact, **settings) as server:
        return subprocess.call([options.program, server.url, str(options.images), str(options.dimensions)])


if __name__ == "__main__":
    sys.exit(main())

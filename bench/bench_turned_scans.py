#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""How many turned scans the model sees as it sees the unturned scan.

    bench_turned_scans.py PROGRAM SCANS [--images N]

Each scan is turned by one, two and three quarters. It counts if its embedding stays the same. needs: numpy pillow
"""
import argparse
import importlib
import json
import random
import subprocess
import tempfile

import numpy as np
from measure import find_images

SAME = 0.985  # a cosine; resizing a turned page rounds a little differently


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("scans")
    parser.add_argument("--images", type=int, default=100, help="how many are drawn")
    args = parser.parse_args()
    scans = random.Random(0).sample(sorted(find_images([args.scans])), args.images)
    with tempfile.TemporaryDirectory() as work:
        paths = [[f"{work}/{i}-{turns}.pgm" for turns in range(4)] for i in range(len(scans))]
        for scan, copies in zip(scans, paths, strict=True):
            page = importlib.import_module("PIL.Image").open(scan).convert("L")
            for turns, copy in enumerate(copies):
                page.rotate(90 * turns, expand=True).save(copy)
        lines = subprocess.check_output([args.program, "embed", "--quiet", work]).splitlines()
    found = {row["path"]: row["embedding"] for row in map(json.loads, lines)}
    vectors = np.array([[found[copy] for copy in copies] for copies in paths])
    vectors /= np.linalg.norm(vectors, axis=2, keepdims=True)
    for turns in (1, 2, 3):
        cosines = (vectors[:, 0] * vectors[:, turns]).sum(axis=1)
        print(f"{90 * turns} degrees: {np.mean(cosines >= SAME):.2f} the same, mean cosine {cosines.mean():.2f}")


if __name__ == "__main__":
    main()

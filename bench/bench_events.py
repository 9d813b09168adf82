#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Write the embeddings of real photos that `bench_events -e` fills its camera rolls with.

usage: bench_events.py PROGRAM OUT.npy

The output has 12 consecutive rows for each label of the photo set `concepts`.
"""
import json
import pathlib
import struct
import subprocess
import sys

import photo_sets

PER_CONCEPT = 12  # TEST_SUBJECT_PHOTOS of tests/support/test_roll.h


def choose() -> list[pathlib.Path]:
    groups = photo_sets.by_label(photo_sets.load("concepts")).values()
    return [photo.file for group in groups if len(group) >= PER_CONCEPT for photo in group[:PER_CONCEPT]]


def main(program: str, out: str) -> None:
    lines = subprocess.run([program, "embed", *map(str, choose())], check=True,
                           stdout=subprocess.PIPE, text=True).stdout.splitlines()
    rows = [json.loads(line)["embedding"] for line in lines]
    header = f"{{'descr': '<f4', 'fortran_order': False, 'shape': ({len(rows)}, {len(rows[0])}), }}".ljust(117) + "\n"
    pathlib.Path(out).write_bytes(b"\x93NUMPY\1\0" + struct.pack("<H", len(header)) + header.encode()
                                  + b"".join(struct.pack(f"<{len(row)}f", *row) for row in rows))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The size of a gallery of 100 photos, as one file and as a folder.

    bench/bench_gallery.py PROGRAM PHOTOS

It takes the 100 largest JPEG files below PHOTOS.
"""
import argparse
import base64
import re
import shutil
import statistics
import struct
import subprocess
import tempfile
from pathlib import Path

import measure

COUNT = 100


def longer_side(jpeg: bytes) -> int:
    return int(max(struct.unpack_from(">HH", jpeg, jpeg.index(b"\xff\xc0\x00\x11") + 5)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("photos", type=Path)
    options = parser.parse_args()
    chosen = sorted(options.photos.rglob("*.[jJ][pP][gG]"), key=lambda path: -path.stat().st_size)[:COUNT]
    print(measure.machine())
    print(f"{len(chosen)} photos, {sum(path.stat().st_size for path in chosen) / 1e6:.0f} MB")
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "photos").mkdir()
        for i, path in enumerate(chosen):
            shutil.copy(path, folder / "photos" / f"{i}.jpg")
        command = [options.program, "collections", "--quiet", "--collections", f"{folder}/store"]
        subprocess.run([*command, "add", folder / "photos", "--strategy", "events", "--effort", "quick"],
                       check=True, stdout=subprocess.DEVNULL)
        for target in ("one.html", "site/"):
            run = measure.run([*command, "show", "photos", "--gallery", f"{folder}/{target}"])
            files = [path.read_bytes() for path in (folder / target, *(folder / target).rglob("*")) if path.is_file()]
            jpegs = [content for content in files if content.startswith(b"\xff\xd8")]
            sides = [longer_side(jpeg) for jpeg in jpegs or map(base64.b64decode, re.findall(rb'base64,([^"]+)', files[0]))]
            print(f"{target}: {sum(map(len, files)) / 1e6:.1f} MB, longer sides {min(sides)} to {max(sides)} px, "
                  f"median {statistics.median(sides):.0f}, {run.worked_s:.1f} s of processor time")


if __name__ == "__main__":
    main()

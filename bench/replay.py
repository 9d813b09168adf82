# SPDX-License-Identifier: Apache-2.0
"""Records what the main job learns from photos, and replays the rest of the job on such records.

A record is a row of a .npy file: what tests/tools/record_images.c prints, then SigLIP's embedding. It has no name,
date or position, so a replay gives the groups and names that `cluster` gives to photos without these.
"""
import array
import json
import pathlib
import struct
import subprocess
from collections.abc import Iterator, Sequence
from typing import NamedTuple

SIGLIP = "siglip-base-patch16-224"
DEFAULT_MODEL_DIM, SIGLIP_DIM = 1280, 768  # the first and the last columns of a record

Argument = str | pathlib.Path


class Group(NamedTuple):
    theme: str
    name: str
    rows: list[int]


def output_lines(*command: Argument) -> Iterator[str]:
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        yield from process.stdout or ()
    if process.returncode:
        raise subprocess.CalledProcessError(process.returncode, command)


def write_rows(file: pathlib.Path, rows: Sequence[array.array[float]]) -> None:
    header = f"{{'descr': '<f4', 'fortran_order': False, 'shape': ({len(rows)}, {len(rows[0])}), }}\n".encode()
    with file.open("wb") as output:
        output.write(b"\x93NUMPY\1\0" + struct.pack("<H", len(header)) + header)
        output.writelines(rows)


def record(programs: pathlib.Path, folder: pathlib.Path, photos: list[pathlib.Path], file: pathlib.Path,
           *options: Argument) -> None:
    """Write a row for each of these photos of the folder."""
    arguments = ("embed", "--recursive", *options, folder)
    rows = {}
    for line in output_lines(programs / "record_images", *arguments):
        path, *numbers = line.split("\t")
        rows[path] = array.array("f", map(float, numbers))
    for image in map(json.loads, output_lines(programs / "image-cluster-ai", *arguments, "--model", SIGLIP)):
        if "embedding" in image:
            rows[image["path"]].extend(image["embedding"])
    write_rows(file, [rows[str(photo)] for photo in photos])


def cluster(programs: pathlib.Path, files: Sequence[pathlib.Path], *options: Argument) -> list[list[Group]]:
    """The groups of each file."""
    groups: list[list[Group]] = [[] for _ in files]
    for line in output_lines(programs / "group_embeddings", "cluster", *options, *files):
        number, theme, name, *rows = line.split("\t")
        groups[int(number)].append(Group(theme, name, list(map(int, rows))))
    return groups

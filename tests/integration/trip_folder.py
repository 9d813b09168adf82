# SPDX-License-Identifier: Apache-2.0
"""A trip with positions, a clip and two screenshots, one of which lies in another folder.

    trip_folder.py FOLDER
"""
import datetime
import pathlib
import subprocess
import sys

from camera_roll import PHONE, with_exif

SAMPLES = pathlib.Path(__file__).resolve().parents[2] / "samples"
STRAY = "Screenshots/Screenshot_20250712-123000.png"
# In the order of their dates, which is not that of their names. The shape identifies each in a gallery.
SHAPES = {"Lisbon/secret-c.jpg": (2400, 1600), "Lisbon/secret-a.jpg": (600, 900), STRAY: (390, 800),
          "Lisbon/secret-b.jpg": (1500, 500), "Lisbon/Screenshot_20250712-133000.png": (400, 400),
          "Lisbon/VID_20250712_140000.mp4": (320, 240)}


def draw(sample: str, name: str, path: pathlib.Path, *options: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    width, height = SHAPES[name]
    subprocess.run(["ffmpeg", "-v", "error", "-loop", "1", "-r", "5", "-i", SAMPLES / f"{sample}.jpg",
                    "-vf", f"scale={width}:{height},setsar=1", *options, path], check=True)


def write(folder: pathlib.Path) -> None:
    hours = iter((10, 11, 13))
    for name, sample in zip(SHAPES, ("mug-1", "clock-1", "mug-2", "clock-2", "mug-3", "clock-3"), strict=True):
        path = folder / name
        if path.suffix == ".mp4":
            draw(sample, name, path, "-t", "20", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-metadata", "location=+38.7223-009.1393/",
                 "-metadata", "title=secret", "-metadata:s:v", "handler_name=secret")
        else:
            draw(sample, name, path, "-frames:v", "1")
        if path.suffix == ".jpg":
            taken = datetime.datetime.fromisoformat(f"2025-07-12T{next(hours)}:00:00+01:00")
            path.write_bytes(with_exif(path.read_bytes(), taken, PHONE, (38.7223, -9.1393)))


if __name__ == "__main__":
    write(pathlib.Path(sys.argv[1]))

#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Make the HEIC files with embedded thumbnails that the tests read.

    make_test_thumbnails.py [tests/data/images]

The files are committed; run this only to change them. Needs Pillow and pillow-heif (1.9 was used).
"""
import io
import math
import pathlib
import struct
import sys
from typing import Any

import pillow_heif
from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageOps

ORIENTATION = 0x0112
DISPLAY_P3 = 12


def waves(width: int, height: int) -> Image.Image:
    """Smooth, so that it compresses well, and different in every orientation."""
    def pixel(x: float, y: float) -> bytes:
        light = 120 + 45 * math.sin(14 * x + 9 * y * y) + 35 * math.cos(11 * y + 7 * x * y)
        return bytes((round(light + 40 * x), round(light), round(light - 30 * y)))

    samples = b"".join(pixel(x / width, y / height) for y in range(height) for x in range(width))
    return Image.frombytes("RGB", (width, height), samples)


def heic(image: Image.Image, thumbnail: int = 96, orientation: int = 1, **options: Any) -> bytes:
    exif = Image.Exif()
    exif[ORIENTATION] = orientation
    file = io.BytesIO()
    image.save(file, "HEIF", quality=50, thumbnails=[thumbnail], exif=exif.tobytes() if orientation > 1 else None,
               **options)
    return file.getvalue()


def thumbnail_id(file: bytes) -> bytes:
    return file[file.index(b"thmb") + 4:][:2]


def thumbnail_extent(file: bytes) -> int:
    """Where `iloc` has the base offset, the number of extents, and the offset and length of the only one."""
    iloc = file.index(b"iloc") + 4
    size = 20 if file[iloc] else 18
    return next(at + size - 14 for at in range(iloc + 8, len(file), size) if file[at:at + 2] == thumbnail_id(file))


def with_thumbnail_of(file: bytes, other: bytes) -> bytes:
    base, _, offset, length = struct.unpack_from(">IHII", other, thumbnail_extent(other))
    result = bytearray(file + struct.pack(">I4s", 8 + length, b"mdat") + other[base + offset:][:length])
    struct.pack_into(">IHII", result, thumbnail_extent(file), len(file) + 8, 1, 0, length)
    return bytes(result)


def with_unrotated_thumbnail(file: bytes) -> bytes:
    """The rotation is the last property of the last item."""
    ipma = file.index(b"ipma") - 4
    end = ipma + struct.unpack_from(">I", file, ipma)[0]
    return file[:end - 1] + b"\0" + file[end:]


def squares() -> Image.Image:
    image = Image.new("RGB", (640, 480), (30, 40, 60))
    for x in range(0, 640, 32):
        for y in range(x % 64 // 2, 480, 32):
            ImageDraw.Draw(image).rectangle((x, y, x + 15, y + 15), (150, 140, 120))
    return image


def main() -> None:
    pillow_heif.register_heif_opener()
    folder = pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else "tests/data/images")
    small, large = waves(384, 256), waves(832, 624)
    good, grid, photo = heic(small), heic(small, tile_size=128), heic(large, 416)
    edited = large.copy()
    edited.paste((255, 255, 255), (100, 100, 400, 300))
    blurred = heic(squares().filter(ImageFilter.GaussianBlur(5)), 320)
    shifted = heic(ImageChops.offset(squares(), 2).filter(ImageFilter.GaussianBlur(1)), 320)
    files = {
        "good": good,
        "grid": grid,
        "too-small": heic(small, 24),
        "other-aspect": good.replace(struct.pack(">II", 96, 64), struct.pack(">II", 96, 72), 1),
        "unrotated": with_unrotated_thumbnail(heic(small, orientation=3)),
        "p3": heic(small, color_primaries=DISPLAY_P3, transfer_characteristics=13, matrix_coefficients=6),
        "stale": with_thumbnail_of(heic(ImageOps.mirror(small), tile_size=128), grid),
        "iphone": with_thumbnail_of(heic(squares(), 320, tile_size=192), shifted),
        "soft": with_thumbnail_of(heic(squares(), 320), blurred),
        "blurred": blurred,
        "grid-709": heic(small, tile_size=128, matrix_coefficients=1, full_range_flag=0),
        "grid-444": heic(small, tile_size=128, chroma=444),
        "grid-ragged": heic(waves(360, 288), orientation=6, tile_size=128),
        "photo": photo,
        "photo-stale": with_thumbnail_of(heic(edited, 416), photo),
    }
    files |= {f"grid-{n}": heic(small, orientation=n, tile_size=128) for n in range(2, 9)}
    for name, content in files.items():
        (folder / f"thumbnail-{name}.heic").write_bytes(content)
    large.resize((320, 240)).save(folder / "thumbnail-photo.jpg", quality=40, optimize=True)


if __name__ == "__main__":
    main()

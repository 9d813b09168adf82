# SPDX-License-Identifier: Apache-2.0
"""Converting paths, bytes, Pillow images and arrays to file contents."""

import io
import os
import pathlib
import struct
import zlib
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any

import numpy as np

# A path, the content of a file, a Pillow image, or an array of height x width (x 1 to 4).
type Image = str | os.PathLike[str] | bytes | Any

_PNG_MODES = {"1", "L", "LA", "I;16", "P", "RGB", "RGBA"}
_PNG_COLOURS = {1: 0, 2: 4, 3: 2, 4: 6}


def _is_path(image: object) -> bool:
    return isinstance(image, (str, os.PathLike))


def _png_part(kind: bytes, content: bytes) -> bytes:
    return struct.pack(">I", len(content)) + kind + content + struct.pack(">I", zlib.crc32(kind + content))


def _png(pixels: Any) -> bytes:
    """Encode as PNG, without compression because it is decoded again immediately."""
    array = np.asarray(pixels)
    if array.ndim == 2:
        array = array[:, :, None]
    if array.dtype != np.uint8 or array.ndim != 3 or array.shape[2] not in _PNG_COLOURS:
        raise TypeError("An image array must have shape (height, width) or (height, width, 1 to 4) and dtype "
                        f"uint8, not {array.shape} and {array.dtype}.")
    height, width, channels = array.shape
    rows = np.zeros((height, 1 + width * channels), np.uint8)  # Each row starts with filter type 0.
    rows[:, 1:] = array.reshape(height, -1)
    header = struct.pack(">2I5B", width, height, 8, _PNG_COLOURS[channels], 0, 0, 0)
    return (b"\x89PNG\r\n\x1a\n" + _png_part(b"IHDR", header) + _png_part(b"IDAT", zlib.compress(rows.tobytes(), 0))
            + _png_part(b"IEND", b""))


def _from_pillow(picture: Any) -> bytes:
    """Encode a Pillow image, preserving its orientation, bit depth and colour profile."""
    from PIL import Image as Pillow
    from PIL import ImageOps

    file = io.BytesIO()
    profile = picture.info.get("icc_profile")
    picture = ImageOps.exif_transpose(picture)
    if picture.mode.startswith("I;16"):  # 16 bits in any byte order
        picture = Pillow.fromarray(np.asarray(picture).astype("<u2"))
    if picture.mode in ("I", "F"):  # too deep for PNG; a new picture has none of the source's tags
        Pillow.fromarray(np.asarray(picture)).save(file, "TIFF", icc_profile=profile)
        return file.getvalue()
    if picture.mode not in _PNG_MODES:
        picture, profile = picture.convert("RGBA" if picture.mode in ("PA", "RGBa") else "RGB"), None
    picture.save(file, "PNG", compress_level=0, icc_profile=profile)
    return file.getvalue()


def as_file(image: Image) -> bytes:
    if isinstance(image, (bytes, bytearray, memoryview)):
        return bytes(image)
    if isinstance(image, (str, os.PathLike)):
        return pathlib.Path(image).read_bytes()
    if hasattr(image, "save") and hasattr(image, "info"):
        return _from_pillow(image)
    if hasattr(image, "__array__"):
        return _png(image)
    raise TypeError(f"An image must be a path, bytes, a Pillow image or an array, not {type(image).__name__}.")


def _is_single_image(images: object) -> bool:
    """Whether this is a single image, such as an array of shape (height, width, 1 to 4), rather than several."""
    return (_is_path(images) or isinstance(images, (bytes, bytearray, memoryview)) or hasattr(images, "mode")
            or (isinstance(images, np.ndarray) and images.ndim == 3 and images.shape[2] in _PNG_COLOURS))


def split_paths(images: Image | Iterable[Image]) -> tuple[list[bytes], Iterator[Image]]:
    """The leading paths, which the library reads itself, and an iterator over the remaining images."""
    paths: list[bytes] = []
    others: Iterator[Image] = iter([images] if _is_single_image(images) else images)  # type: ignore[arg-type]
    for image in others:
        if not _is_path(image):
            return paths, chain([image], others)
        paths.append(os.fsencode(image))
    return paths, others


def name_of(image: Image, number: int) -> bytes:
    """An image's name in the result: its path or file name, else its index."""
    name = image if _is_path(image) else getattr(image, "filename", None)
    return os.fsencode(name or str(number))

# SPDX-License-Identifier: Apache-2.0
"""Small pictures with texture, which can be edited and tagged without an imaging library."""
import random
import struct
import zlib

SIDE = 48


def draw(seed):
    """Rows of grey samples: rectangles that differ for each seed."""
    chance = random.Random(seed)
    rows = [[128] * SIDE for _ in range(SIDE)]
    for _ in range(60):
        left, top = chance.randrange(-8, SIDE), chance.randrange(-8, SIDE)
        width, height, grey = chance.randint(4, 16), chance.randint(4, 16), chance.randint(20, 200)
        for row in rows[max(top, 0):max(top + height, 0)]:
            for x in range(max(left, 0), min(left + width, SIDE)):
                row[x] = grey
    return rows


def brighter(rows, by=25):
    return [[min(255, grey + by) for grey in row] for row in rows]


def cropped(rows):
    return [row[8:44] for row in rows[3:39]]


def halved(rows):
    return [[(a[x] + a[x + 1] + b[x] + b[x + 1]) // 4 for x in range(0, SIDE, 2)]
            for a, b in zip(rows[::2], rows[1::2], strict=True)]


def turned(rows):
    return [list(row) for row in zip(*rows[::-1], strict=True)]


def shifted(rows):
    """The next frame of a burst."""
    return [row[2:] + row[-2:] for row in rows]


def exif(taken, camera=b"Camera 1", text_type=2):
    """An EXIF block with a camera and the time "2020:01:02 03:04:05"."""
    camera += b"\0"
    first = struct.pack("<HHHIIHHIII", 2, 0x110, text_type, len(camera), 76, 0x8769, 4, 1, 38, 0)
    second = struct.pack("<HHHIII", 1, 0x9003, 2, 20, 56, 0)
    return b"II*\0\x08\0\0\0" + first + second + taken.encode() + b"\0" + camera


def encode(rows, comment="", exif_block=b"", palette=b""):
    """A PNG file. It is not compressed, so pictures of one size make files of one size."""
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))
    return b"".join([
        b"\x89PNG\r\n\x1a\n",
        chunk(b"IHDR", struct.pack(">IIBBBBB", len(rows[0]), len(rows), 8, 3 if palette else 0, 0, 0, 0)),
        chunk(b"PLTE", palette) if palette else b"",
        chunk(b"tEXt", b"Comment\0" + comment.encode()) if comment else b"",
        chunk(b"eXIf", exif_block) if exif_block else b"",
        chunk(b"IDAT", zlib.compress(b"".join(b"\0" + bytes(row) for row in rows), 0)),
        chunk(b"IEND", b"")])

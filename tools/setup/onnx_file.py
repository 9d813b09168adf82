# SPDX-License-Identifier: Apache-2.0
"""Parts of an ONNX file as bytes, without the package onnx and the same on every machine.

https://github.com/onnx/onnx/blob/main/onnx/onnx.proto has the messages; the numbers below are those
of their fields.
"""

from __future__ import annotations

import struct
from collections.abc import Iterable, Sequence

FLOAT, UINT8, INT64, BOOL = 1, 2, 7, 9  # types of tensors
IR_VERSION, OPSET = 8, 17
Attribute = float | str | bytes | Sequence[int]


def varint(number: int) -> bytes:
    out = bytearray()
    number &= (1 << 64) - 1
    while number > 127:
        out.append(number & 127 | 128)
        number >>= 7
    out.append(number)
    return bytes(out)


def field(number: int, value: float | str | bytes) -> bytes:
    """One field of a message: a whole number, a float, a text, or bytes, as messages are."""
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    if isinstance(value, float):
        return varint(number << 3 | 5) + struct.pack("<f", value)
    data = value.encode() if isinstance(value, str) else value
    return varint(number << 3 | 2) + varint(len(data)) + data


def attribute(name: str, value: Attribute) -> bytes:
    if isinstance(value, int):
        return field(1, name) + field(3, value) + field(20, 2)
    if isinstance(value, float):
        return field(1, name) + field(2, value) + field(20, 1)
    if isinstance(value, str):
        return field(1, name) + field(4, value) + field(20, 3)
    if isinstance(value, bytes):  # a graph
        return field(1, name) + field(6, value) + field(20, 5)
    return field(1, name) + b"".join(field(8, number) for number in value) + field(20, 7)


def node(kind: str, inputs: Iterable[str], outputs: str | Sequence[str], **attributes: Attribute) -> bytes:
    names = [outputs] if isinstance(outputs, str) else outputs
    return (b"".join(field(1, name) for name in inputs) + b"".join(field(2, name) for name in names)
            + field(4, kind) + b"".join(field(5, attribute(*pair)) for pair in attributes.items()))


def tensor(name: str, kind: int, shape: Iterable[int], data: bytes) -> bytes:
    """A constant; `data` holds its numbers, little-endian."""
    return (b"".join(field(1, side) for side in shape) + field(2, kind) + field(8, name)
            + field(9, data))


def value(name: str, kind: int, shape: Iterable[int]) -> bytes:
    """An input or output; a side below 0 is open."""
    sides = (field(1, side) if side >= 0 else field(2, "n") for side in shape)
    return field(1, name) + field(2, field(1, field(1, kind) + field(2, b"".join(
        field(1, side) for side in sides))))


def graph(name: str, nodes: Iterable[bytes], constants: Iterable[bytes], inputs: Iterable[bytes],
          outputs: Iterable[bytes]) -> bytes:
    return b"".join((
        *(field(1, one) for one in nodes), field(2, name), *(field(5, one) for one in constants),
        *(field(11, one) for one in inputs), *(field(12, one) for one in outputs)))


def model(name: str, nodes: Iterable[bytes], constants: Iterable[bytes], inputs: Iterable[bytes],
          outputs: Iterable[bytes]) -> bytes:
    """The whole file."""
    return (field(1, IR_VERSION) + field(2, "image-cluster-ai")
            + field(7, graph(name, nodes, constants, inputs, outputs))
            + field(8, field(1, "") + field(2, OPSET)))

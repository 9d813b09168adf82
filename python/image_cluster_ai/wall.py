# SPDX-License-Identifier: Apache-2.0
"""Groups as a self-contained HTML fragment, for notebooks."""

import base64
import html
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import islice

_MAX_GROUPS = 60

_GROUP = "display:inline-block;vertical-align:top;width:15em;margin:0 1em 1em 0"
_PICTURE = "width:7em;height:7em;object-fit:cover;margin:1px;border-radius:3px;vertical-align:top"
_NAME = "overflow:hidden;text-overflow:ellipsis;white-space:nowrap"


@dataclass(frozen=True)
class Tile:
    name: str
    jpeg: bytes  # empty if there is no thumbnail


def _draw_tile(tile: Tile) -> str:
    name = html.escape(tile.name)
    if not tile.jpeg:
        return f'<div style="{_NAME}" title="{name}">{name}</div>'
    data = base64.b64encode(tile.jpeg).decode()
    return f'<img style="{_PICTURE}" title="{name}" alt="{name}" src="data:image/jpeg;base64,{data}">'


def draw_wall(title: str, reason: str, groups: Iterable[tuple[str, int, list[Tile]]]) -> str:
    """Each group has a description, a size and tiles. They come largest first, and only the first _MAX_GROUPS are drawn."""
    parts = [f"<div><p><b>{html.escape(title)}</b><br>{html.escape(reason)}</p>"]
    rest = iter(groups)
    for description, size, tiles in islice(rest, _MAX_GROUPS):
        parts += [f'<div style="{_GROUP}"><b>{html.escape(description)}</b> {size}<div>', *map(_draw_tile, tiles), "</div></div>"]
    n_left = sum(1 for _ in rest)
    parts.append(f"<p>and {n_left} smaller groups</p></div>" if n_left else "</div>")
    return "".join(parts)

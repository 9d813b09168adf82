# SPDX-License-Identifier: Apache-2.0
"""A result as a map, drawn by Matplotlib."""

import textwrap
from collections.abc import Callable
from typing import Any

import numpy as np
import numpy.typing as npt

type Pixels = npt.NDArray[np.uint8]
type Points = npt.NDArray[np.float64]

_FIGURE_INCHES = (11, 9)
_THUMBNAIL_POINTS = 36
_THUMBNAIL_PIXELS = 96
_NAME_POINTS = 9
_NAME_COLUMNS = 22
_MAX_NAMES = 40
_LIMIT = 1.2  # the coordinates reach 1, and a thumbnail there needs room
# Where a box may stand beside its point, in sizes of the box; the nearest first.
_OFFSETS = np.array([(radius * np.sin(angle), radius * np.cos(angle)) for radius in (0.9, 1.5) for angle in np.arange(12) * np.pi / 6])
_UNGROUPED = (0.75, 0.75, 0.75, 1.0)


class _Room:
    """Finds places for boxes on the map, beside what they show."""

    def __init__(self, axes: Any, dots: Points) -> None:
        box = axes.get_window_extent()
        self._per_point = 2 * _LIMIT / min(box.width, box.height) * axes.figure.dpi / 72
        self._dots = dots
        self._centres = np.empty((0, 2))
        self._sizes = np.empty((0, 2))

    def take(self, near: Points, width: float, height: float) -> Points | None:
        """The centre for a box of this size in points. It overlaps no other box, and hides the fewest dots."""
        size = np.array([width, height]) * self._per_point
        places = near + _OFFSETS * size
        overlaps = (2 * np.abs(places[:, None] - self._centres) < self._sizes + size).all(axis=2).any(axis=1)
        places = places[~overlaps & (np.abs(places) + size / 2 < _LIMIT).all(axis=1)]
        if not len(places):
            return None
        place: Points = places[(2 * np.abs(places[:, None] - self._dots) < size).all(axis=2).sum(axis=1).argmin()]
        self._centres, self._sizes = np.vstack([self._centres, place]), np.vstack([self._sizes, size])
        return place


def _line(colour: Any) -> dict[str, Any]:
    return {"arrowstyle": "-", "color": colour, "linewidth": 0.7}


def _add_name(axes: Any, room: _Room, name: str, points: Points, colour: Any) -> None:
    lines = textwrap.wrap(name, _NAME_COLUMNS) or [""]
    middle = points[np.linalg.norm(points - np.median(points, axis=0), axis=1).argmin()]
    place = room.take(middle, _NAME_POINTS * (0.65 * max(map(len, lines)) + 1), _NAME_POINTS * (1.25 * len(lines) + 1))
    if place is not None:
        axes.annotate("\n".join(lines), middle, place, ha="center", va="center", fontsize=_NAME_POINTS, parse_math=False, zorder=5,
                      bbox={"boxstyle": "round", "facecolor": "white", "edgecolor": colour, "alpha": 0.9}, arrowprops=_line(colour))


def _in_turns(labels: npt.NDArray[np.int32]) -> npt.NDArray[np.intp]:
    """A random row of each group, then a second of each, and so on."""
    rows = np.random.default_rng(0).permutation(len(labels))
    rows = rows[np.argsort(labels[rows], kind="stable")]
    turns = np.arange(len(rows)) - np.searchsorted(labels[rows], labels[rows])
    return rows[np.argsort(turns, kind="stable")]


def draw_map(points: Points, labels: npt.NDArray[np.int32], names: list[str],
             picture_of: Callable[[int, int], Pixels | None], n_thumbnails: int, axes: Any) -> Any:
    """`picture_of` takes a row and a side in pixels. Names and thumbnails never overlap; larger groups get them first."""
    try:
        from matplotlib import colormaps, offsetbox, pyplot
    except ImportError as error:
        raise ImportError('plot() needs Matplotlib: pip install "image-cluster-ai[plot]"') from error

    if axes is None:
        axes = pyplot.figure(figsize=_FIGURE_INCHES).add_axes((0, 0, 1, 1))
    palette = [colour for colour in colormaps["tab20"](np.r_[0:20:2, 1:20:2]) if np.ptp(colour[:3]) > 0]  # grey means ungrouped
    colours = np.where(labels[:, None] < 0, _UNGROUPED, np.array(palette)[labels % len(palette)])
    axes.scatter(*points.T, c=colours, s=np.clip(20_000 / len(points), 1, 30), linewidths=0, rasterized=True)
    axes.set(xlim=(-_LIMIT, _LIMIT), ylim=(-_LIMIT, _LIMIT), aspect="equal")
    axes.set_axis_off()

    room = _Room(axes, points)
    for label, name in enumerate(names[:_MAX_NAMES]):
        _add_name(axes, room, name, points[labels == label], palette[label % len(palette)])
    for row in _in_turns(labels)[:n_thumbnails]:
        place = room.take(points[row], 1.15 * _THUMBNAIL_POINTS, 1.15 * _THUMBNAIL_POINTS)
        if place is not None and (picture := picture_of(int(row), _THUMBNAIL_PIXELS)) is not None:
            image = offsetbox.OffsetImage(picture, zoom=_THUMBNAIL_POINTS / max(picture.shape[:2]))
            axes.add_artist(offsetbox.AnnotationBbox(image, points[row], place, pad=0.05, bboxprops={"edgecolor": colours[row], "linewidth": 2},
                                                     arrowprops=_line(colours[row])))
    return axes

# SPDX-License-Identifier: Apache-2.0
"""Assigning any row to the groups that were found among the exemplars."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

import numpy as np
import numpy.typing as npt

from .partitions import Integers, Vectors, chunks, fixed_point, unit

OUTLIER = -1
_ROUNDING = 0.002  # covers the error of fixed_point()
_TOLERANCE = 3  # standard deviations, divided by the root of the number of exemplars


class Assignment(NamedTuple):
    """One value per row. The scores are those of the engine's rating (src/domain/clustering/rating.h)."""
    cluster: npt.NDArray[np.int32]  # OUTLIER if the row fits no group
    probability: npt.NDArray[np.float64]
    outlier_score: npt.NDArray[np.float64]


@dataclass(frozen=True)
class Profile:
    """A group as its exemplars describe it. A row's similarity to the group is its mean cosine to them."""
    anchors: Vectors  # a row goes to the group with the nearest anchor
    mean: Vectors
    least: float  # a row that is less similar is an outlier
    most: float  # the similarity of the most central exemplar


def profiles_of(embeddings: Vectors, labels: Integers, cells: Integers, *, keep_outliers: bool) -> list[Profile]:
    """A profile for each label. It has an anchor for each of the `cells` that its exemplars lie in."""
    profiles, squares, freedom = [], 0.0, 0
    for label in np.unique(labels[labels != OUTLIER]):
        members = labels == label
        rows, own_cells = unit(embeddings[members]).astype(np.float64), cells[members]
        total = rows.sum(axis=0)
        # Each exemplar is left out of its own mean, so it scores as an unseen row would.
        similarities = (rows * (total - rows)).sum(axis=1) / max(len(rows) - 1, 1)
        squares += float(similarities.var()) * len(rows)
        freedom += len(rows) - 1
        anchors = unit([rows[own_cells == cell].sum(axis=0) for cell in np.unique(own_cells)])
        profiles.append((fixed_point(anchors), fixed_point((total / len(rows)).astype(np.float32)), similarities))
    deviation = (squares / max(freedom, 1)) ** 0.5
    # The fewer exemplars a group has, the further its other members reach beyond the least similar one.
    return [Profile(anchors, mean,
                    similarities.min() - _TOLERANCE * deviation / len(similarities) ** 0.5 - _ROUNDING if keep_outliers else -np.inf,
                    similarities.max())
            for anchors, mean, similarities in profiles]


class Assigner:
    """Assigns rows to the groups with these profiles; `numbers` are their cluster numbers. Small enough to send to every worker."""

    def __init__(self, profiles: Sequence[Profile], numbers: Integers | None = None) -> None:
        self._numbers = np.arange(len(profiles)) if numbers is None else numbers
        self._owners = np.repeat(np.arange(len(profiles)), [len(profile.anchors) for profile in profiles])
        self._anchors = np.array([anchor for profile in profiles for anchor in profile.anchors], np.float32)
        self._means = np.array([profile.mean for profile in profiles], np.float32)
        self._least = np.array([profile.least for profile in profiles])
        self._most = np.array([profile.most for profile in profiles])

    def assign(self, embeddings: Vectors) -> Assignment:
        """A row's result does not depend on the batch that it comes in."""
        size = len(embeddings)
        result = Assignment(np.full(size, OUTLIER, np.int32), np.zeros(size), np.ones(size))
        if len(self._anchors):
            for chunk in chunks(size, max(self._anchors.shape)):
                for column, values in zip(result, self._assign(fixed_point(unit(embeddings[chunk]))), strict=True):
                    column[chunk] = values
        return result

    def _assign(self, rows: Vectors) -> Assignment:
        index = np.arange(len(rows))
        group = self._owners[(rows @ self._anchors.T).argmax(axis=1)]
        similarities = rows @ self._means.T
        own = similarities[index, group].astype(np.float64)
        similarities[index, group] = -1
        other = similarities.max(axis=1).astype(np.float64) if len(self._means) > 1 else np.zeros(len(rows))
        inside, outside = np.maximum(1 - own, 0), np.maximum(1 - other, _ROUNDING)
        fits = (own >= self._least[group]) & (self._numbers[group] != OUTLIER)
        behind = 1 - own / np.maximum(self._most[group], _ROUNDING)
        return Assignment(np.where(fits, self._numbers[group], OUTLIER).astype(np.int32),
                          np.where(fits, outside / (inside + outside), 0),
                          np.clip(np.where(fits, behind, 1 - np.maximum(own, other)), 0, 1))

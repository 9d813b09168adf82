# SPDX-License-Identifier: Apache-2.0
"""The options of a distributed run, sorted by the stage that uses them."""

import os
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import numpy as np

from ..engine import Engine
from ..errors import InvalidInputError
from ..options import Option

_ENGINE = ("model", "precision", "device", "max_pixels", "sandbox", "data_dir", "models_dir", "cache_dir", "phrases", "own_concepts")
_DECODING = ("pixels", "max_file_size")
_NAMING = ("describer", "language", "themes", "effort", "vocabulary", "subject", "like")
_DUPLICATES = ("duplicate_threshold",)
_GROUPING = ("strategy", "clusters", "granularity", "min_cluster_size", "min_samples", "cluster_selection_method",
             "cluster_selection_epsilon", "neighbours", "seed", "linkage", "distance_threshold", "noise")
_DEFAULTS = {"precision": "auto", "pixels": "fast", "max_pixels": "default", "max_file_size": "default"}

NAMES = (*_GROUPING, *_DUPLICATES, *_NAMING, *_DECODING, *_ENGINE)
SINGLE_MACHINE_LIMIT = 50_000  # images; grouping them takes about 40 KB each on the driver


@dataclass(frozen=True)
class Settings:
    engine: dict[str, Option]
    decoding: dict[str, Option]
    naming: dict[str, Option]
    duplicates: dict[str, Option]
    grouping: dict[str, Option]

    @classmethod
    def of(cls, options: Mapping[str, Option]) -> Settings:
        if unknown := [name for name in options if name not in NAMES]:
            raise InvalidInputError(f"{unknown[0]} is not an option of a distributed run. The options are: {', '.join(NAMES)}.")
        if (like := options.get("like")) is not None and not os.path.isfile(str(like)):
            raise InvalidInputError(f"A distributed run needs a saved classifier for `like`, and {like} is not a file. "
                                    "`image-cluster-ai cluster --like EXAMPLES --save-classifier FILE` writes one.")
        return cls(*({name: options[name] for name in names if options.get(name) is not None}
                     for names in (_ENGINE, _DECODING, _NAMING, _DUPLICATES, _GROUPING)))

    def fingerprint(self, engine: Engine) -> dict[str, str]:
        """The settings that stored features depend on. Tries all options on one image, so that a bad one fails
        early."""
        options: dict[str, Any] = {**self.decoding, **self.naming, **self.duplicates, **self.grouping}
        probe = engine.cluster([np.zeros((32, 32, 3), np.uint8)], thumbnails=False, progress=False, **options)
        given = {**self.engine, **self.decoding}
        return {"model": probe.document["model"]["name"], **{name: str(given.get(name, value)) for name, value in _DEFAULTS.items()}}

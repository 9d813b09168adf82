# SPDX-License-Identifier: Apache-2.0
"""Keyword arguments as options of the program."""

import os
from collections.abc import Iterator, Mapping

type Option = str | int | float | bool | os.PathLike[str] | list[str] | None


def as_one_value(name: str, value: Option) -> Option:
    """The lists `by`, `into` and `vocabulary` become one text. Each name gets a line, so that it may have commas."""
    if name in ("by", "into", "vocabulary") and isinstance(value, (list, tuple)):
        return ",".join(value) if name == "by" else "".join(f"{item}\n" for item in value)
    return value


def for_cut(options: Mapping[str, Option], n: int) -> dict[str, Option]:
    """The options that group the same input into `n` groups, and write no file again."""
    return {**options, "clusters": n, "granularity": None, "distance_threshold": None, "save_classifier": None}


def as_texts(options: Mapping[str, Option]) -> Iterator[str]:
    """min_cluster_size=3 becomes "min-cluster-size=3"; a list gives an option several times, None not at all."""
    for name, given in options.items():
        value = as_one_value(name, given)
        for one in value if isinstance(value, (list, tuple)) else [value]:
            if one is not None:
                yield f"{name.replace('_', '-')}={str(one).lower() if isinstance(one, bool) else one}"

# SPDX-License-Identifier: Apache-2.0
"""Image Cluster AI: offline image clustering and semantic search for photo libraries and datasets.

    import image_cluster_ai as ica
    result = ica.cluster("photos/")

Options are those of the command line with underscores: ica.cluster("photos/", recursive=True,
strategy="hdbscan", min_cluster_size=3). `image-cluster-ai cluster --help-all` lists them.
"""

import importlib
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .albums import Album
    from .bursts import Burst
    from .classes import Class, Question, Review
    from .collection import Collection, open_collection
    from .curation import (
        Comparison,
        GroupMatch,
        Issue,
        Mislabelled,
        Outlier,
        Records,
        Sample,
    )
    from .engine import Engine, cluster, embed, embed_text
    from .errors import Error, InvalidInputError, NewClassWarning, UnknownWordsWarning
    from .estimators import HDBSCAN, AutoCluster
    from .people import Person
    from .result import Description, Group, Place, Quality, Result, Theme
    from .searching import Hit, Hits, SearchFilter, search
    from .vectors import neighbours

__all__ = [
    "HDBSCAN", "Album", "AutoCluster", "Burst", "Class", "Collection", "Comparison", "Description", "Engine", "Error", "Group", "GroupMatch",
    "Hit", "Hits", "InvalidInputError", "Issue", "Mislabelled", "NewClassWarning", "Outlier", "Person", "Place", "Quality", "Question",
    "Records", "Result", "Review", "Sample", "SearchFilter", "Theme", "UnknownWordsWarning",
    "cluster", "embed", "embed_text", "neighbours", "open_collection", "search",
]

_MODULES = {
    "Album": "albums",
    "Burst": "bursts",
    "Class": "classes", "Question": "classes", "Review": "classes",
    "Collection": "collection", "open_collection": "collection",
    "Comparison": "curation", "GroupMatch": "curation", "Issue": "curation",
    "Mislabelled": "curation", "Outlier": "curation", "Records": "curation", "Sample": "curation",
    "Engine": "engine", "cluster": "engine", "embed": "engine", "embed_text": "engine",
    "Error": "errors", "InvalidInputError": "errors", "NewClassWarning": "errors", "UnknownWordsWarning": "errors",
    "HDBSCAN": "estimators", "AutoCluster": "estimators",
    "Person": "people",
    "Description": "result", "Group": "result", "Place": "result", "Quality": "result", "Result": "result", "Theme": "result",
    "Hit": "searching", "Hits": "searching", "SearchFilter": "searching", "search": "searching",
    "neighbours": "vectors",
}


def __getattr__(name: str) -> object:
    """Import on first use, so that the command line starts quickly and scikit-learn stays optional."""
    if name not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    value = getattr(importlib.import_module(f".{_MODULES[name]}", __name__), name)
    globals()[name] = value
    return value


def __dir__() -> list[str]:
    return sorted(__all__)

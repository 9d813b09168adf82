# SPDX-License-Identifier: Apache-2.0
"""scikit-learn estimators for any kind of embedding. They use cosine distance."""

from typing import Any, Literal

import numpy as np
import numpy.typing as npt

from . import native
from .options import Option
from .vectors import cluster_vectors, pointer

try:
    from sklearn.base import BaseEstimator, ClusterMixin
    from sklearn.utils.validation import validate_data
except ImportError as error:
    raise ImportError('HDBSCAN and AutoCluster need scikit-learn 1.6 or newer: pip install "scikit-learn>=1.6"') from error


class _Strategy(ClusterMixin, BaseEstimator):  # type: ignore[misc]
    """After fit: labels_, -1 for noise; probabilities_ and outlier_scores_, 0 to 1."""

    labels_: npt.NDArray[np.int32]
    probabilities_: npt.NDArray[np.float64]
    outlier_scores_: npt.NDArray[np.float64]

    def _options(self) -> dict[str, Option]:
        raise NotImplementedError

    def fit(self, X: npt.ArrayLike, y: object = None) -> Any:
        rows = validate_data(self, X, dtype=np.float32, order="C")
        self.labels_ = np.empty(len(rows), np.int32)
        self.probabilities_ = np.empty(len(rows))
        self.outlier_scores_ = np.empty(len(rows))
        # Estimators return no near-duplicates, and the search for them can take longer than the clustering.
        result = cluster_vectors(rows, False, {**self._options(), "duplicate_threshold": 0})
        native.library.icai_result_labels(result, pointer(self.labels_), pointer(self.probabilities_),
                                          pointer(self.outlier_scores_))
        native.library.icai_result_close(result)
        return self


class HDBSCAN(_Strategy):
    """Clusters of varying density, with noise. Exact up to 150,000 rows, and at any size with neighbours="exact".

    `min_samples` does not count the row itself, as in the package hdbscan: 8 here is 9 in sklearn.cluster.HDBSCAN."""

    def __init__(self, min_cluster_size: int = 5, min_samples: int | None = None, cluster_selection_epsilon: float = 0.0,
                 cluster_selection_method: Literal["eom", "leaf"] = "eom",
                 neighbours: Literal["auto", "exact", "approximate"] = "auto", n_jobs: int | None = None) -> None:
        self.min_cluster_size = min_cluster_size
        self.min_samples = min_samples
        self.cluster_selection_epsilon = cluster_selection_epsilon
        self.cluster_selection_method = cluster_selection_method
        self.neighbours = neighbours
        self.n_jobs = n_jobs

    def _options(self) -> dict[str, Option]:
        return {
            "strategy": "hdbscan",
            "min_cluster_size": self.min_cluster_size,
            "min_samples": self.min_samples,
            "cluster_selection_epsilon": self.cluster_selection_epsilon,
            "cluster_selection_method": self.cluster_selection_method,
            "neighbours": self.neighbours,
            "threads": max(self.n_jobs or 0, 0),
        }


class AutoCluster(_Strategy):
    """The default strategy, `auto`, which needs no tuning. `granularity` runs from -1 (one cluster) to 1 (one per row);
    `n_clusters` sets the number of clusters."""

    def __init__(self, n_clusters: int | None = None, granularity: float = 0.0, n_jobs: int | None = None) -> None:
        self.n_clusters = n_clusters
        self.granularity = granularity
        self.n_jobs = n_jobs

    def _options(self) -> dict[str, Option]:
        return {"strategy": "auto", "clusters": self.n_clusters, "granularity": self.granularity, "threads": max(self.n_jobs or 0, 0)}

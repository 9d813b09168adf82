#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Learn the linear map after which `auto` compares SigLIP's embeddings, and write it to data/concepts.

Deterministic on one machine.
"""
import pathlib
import struct
from typing import Any

import fit_concepts
import numpy as np
import numpy.typing as npt
import training_data
from training_data import SIGLIP
from vocabulary import TABLES

type Matrix = npt.NDArray[Any]

METRIC_DIM = 256
TEXT_POWER = 0.35  # the exponent of the text embeddings' covariance
SHRINKAGE = 0.75   # added to the covariance within kinds, in mean eigenvalues
TEXT_SHARE = 0.3   # the texts' weight in choosing the principal axes


def read_text_vectors(path: pathlib.Path) -> Matrix:
    """The format of src/adapters/stores/vector_files/precomputed_vectors.c."""
    data = path.read_bytes()
    n, dim = struct.unpack_from("<II", data, 8)
    centre, step = np.frombuffer(data, np.float32, 2 * dim, 144).reshape(2, dim)
    levels = np.frombuffer(data, np.int8, n * (16 + dim), 144 + 8 * dim).reshape(n, -1)[:, 16:]
    return np.asarray(centre + levels * step)


def power(covariance: Matrix, exponent: float, shrinkage: float = 0.0) -> Matrix:
    values, axes = np.linalg.eigh(covariance)
    values = np.maximum(values, 0)
    return np.asarray((axes * (values / values.mean() + shrinkage) ** exponent) @ axes.T)


def learn_metric(emb: Matrix, kinds: Matrix, unlabelled: Matrix, texts: Matrix) -> tuple[Matrix, Matrix]:
    """Weights and biases of a map that centres the embeddings, stresses the directions in which the names of things differ,
    damps those in which photos of one kind differ, and keeps the principal axes."""
    stress = power(np.cov(texts.T), TEXT_POWER)
    scatter = np.vstack([emb[kinds == kind] - emb[kinds == kind].mean(axis=0) for kind in np.unique(kinds)]) @ stress
    whole = stress @ power(scatter.T @ scatter, -0.5, SHRINKAGE)
    photos = np.vstack([emb, unlabelled])
    of_photos, of_texts = (np.cov((rows @ whole).T) for rows in (photos, texts))
    axes = np.linalg.eigh(of_photos / of_photos.trace() + TEXT_SHARE * of_texts / of_texts.trace())[1][:, ::-1]
    weights = (whole @ axes[:, :METRIC_DIM]).T
    return weights, -weights @ photos.mean(axis=0)


def main() -> None:
    args = training_data.argument_parser(__doc__).parse_args()
    photos = training_data.load(*training_data.LABELLED)
    emb, line = training_data.embed(args.program, photos, SIGLIP)
    unlabelled = training_data.embed(args.program, training_data.load("unlabelled"), SIGLIP).rows
    texts = read_text_vectors(TABLES / f"text-vectors-{line['weights_sha256'][:16]}-1.i8")
    weights, biases = learn_metric(emb, np.array([photo.labels[0] for photo in photos]), unlabelled, texts)
    path = TABLES / f"{line['model'].split('@')[0]}.metric.tsv"
    learnt_by = f"tools/training/fit_metric.py from {len(emb)} labelled and {len(unlabelled)} unlabelled photos"
    fit_concepts.write(path, [str(axis) for axis in range(METRIC_DIM)], weights, biases, line, learnt_by)


if __name__ == "__main__":
    main()

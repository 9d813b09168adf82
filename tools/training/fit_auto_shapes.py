#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fit the weights of `auto` (auto_rule.py) that depend on the shape of a set, or a model's metric with its weights.

any-model   prints FINE and COARSE, from the embeddings of both models and from synthetic groups
image-text  prints the weights of small sets for image-text models, from SigLIP's embeddings
metric      writes SigLIP's metric to data/concepts and prints the METRIC weights, which are fitted
            in two folds on kinds that the metric was not learnt from
Deterministic on one machine.
"""
from __future__ import annotations

import pathlib
import struct
from collections.abc import Iterator
from typing import Any, NamedTuple, TypeAlias

import auto_rule
import fit_auto
import fit_concepts
import numpy as np
import numpy.typing as npt
import training_data
from training_data import DEFAULT_MODEL, SIGLIP, unit
from vocabulary import TABLES

Matrix: TypeAlias = npt.NDArray[Any]
Draw: TypeAlias = tuple[float, Matrix, Matrix]  # weight, embeddings, kinds
Weights: TypeAlias = dict[tuple[str, str], float]  # by shape and feature

# As fit_auto.KINDS, with more large draws.
SHAPES = {
    "tiny": (2, 5, 1, 4, 5.0, 20, 12.0),
    "small": (5, 24, 2, 6, 5.0, 60, 100.0),
    "medium": (30, 100, 2, 16, 5.0, 16, 36.0),
    "large": (150, 600, 4, 40, 5.0, 8, 30.0),
    "many groups": (60, 250, 12, 50, 5.0, 10, 40.0),
    "few groups": (60, 400, 2, 8, 5.0, 6, 20.0),
    "uneven": (10, 119, 2, 12, 0.6, 16, 24.0),
    "one group": (2, 40, 1, 1, 5.0, 14, 14.0),
    "all apart": (3, 10, 99, 99, 5.0, 10, 6.0),
}
EXTRA_DRAWS = 6  # each of groups among single photos, and of near-duplicates
MAX_PAIRS = 2500
RIDGE = 3e-4
GENERAL = ("cosine", "centred", "context", "mean", "spread")
# The mean cosine depends on the model, so the fine weights for any model leave it out.
ANY_MODEL = {"small": GENERAL, "fine": ("local", "spread"), "coarse": GENERAL}
ONE_MODEL = {"small": GENERAL, "fine": ("local", "mean", "spread"), "coarse": GENERAL}
METRIC_DIM = 256
TEXT_POWER = 0.35  # the exponent of the text embeddings' covariance
SHRINKAGE = 0.75   # added to the covariance within kinds, in mean eigenvalues
TEXT_SHARE = 0.3   # the texts' weight in choosing the principal axes


class Photos(NamedTuple):
    emb: Matrix  # unit rows
    kinds: Matrix  # names
    weight: float
    line: dict[str, Any]  # a line of the program's output, for the model's name

    @property
    def truth(self) -> Matrix:
        return np.unique(self.kinds, return_inverse=True)[1]


def embed_sets(program: str, model: str, weights: tuple[float, ...]) -> Iterator[Photos]:
    """`weights` says how much the draws of each labelled set count."""
    for name, weight in zip(training_data.LABELLED, weights, strict=True):
        photos = training_data.load(name)
        emb, line = training_data.embed(program, photos, model)
        yield Photos(emb, np.array([photo.labels[0] for photo in photos]), weight, line)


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


def among_singles(rng: np.random.Generator, truth: Matrix, n_groups: int, n_singles: int) -> Matrix:
    size = int(rng.integers(2, 10))
    kinds = rng.permutation(truth.max() + 1)[:n_groups + n_singles]
    return np.concatenate([rng.permutation(np.flatnonzero(truth == kind))[:size if i < n_groups else 1] for i, kind in enumerate(kinds)])


def draws_of(rng: np.random.Generator, photos: Photos) -> Iterator[Draw]:
    truth = photos.truth
    for *shape, count, weight in SHAPES.values():
        for _ in range(int(count)):
            rows = fit_auto.draw(rng, photos, *shape)
            yield photos.weight * weight / count, photos.emb[rows], truth[rows]
    for _ in range(EXTRA_DRAWS):
        rows = among_singles(rng, truth, int(rng.integers(1, 10)), int(rng.integers(5, 50)))
        yield 3 * photos.weight, photos.emb[rows], truth[rows]
        rows = among_singles(rng, truth, 0, int(rng.integers(2, 7)))
        rows = np.repeat(rows, rng.integers(2, 8, len(rows)))
        noise = rng.normal(size=photos.emb[rows].shape) * photos.emb.std(axis=0) * rng.choice([0.05, 0.1, 0.3, 0.5])
        yield photos.weight, photos.emb[rows] + noise, truth[rows]


def synthetic_draws(rng: np.random.Generator) -> Iterator[Draw]:
    for _ in range(fit_auto.SYNTHETIC):
        emb, _, truth = fit_auto.synthetic(rng)
        yield fit_auto.SYNTHETIC_WEIGHT / fit_auto.SYNTHETIC, emb, truth


def fit_look(draws: list[Draw], inputs: dict[str, tuple[str, ...]], first: Weights | None) -> Weights:
    """One logistic regression for all three shapes; a feature counts by the share of its shape. With `first`, the second look."""
    rng = np.random.default_rng(1)
    more = ("walk", "large", "one") if first else ("one",)
    columns = [(shape, name) for shape, names in inputs.items() for name in names + more]
    x, same, weights = [], [], []
    for weight, emb, truth in draws:
        features = auto_rule.pair_features(emb, None)
        share = auto_rule.shares(features["centred"], None)
        if first:
            look = sum(value * getattr(share, shape) * features[name] for (shape, name), value in first.items())
            auto_rule.add_walks(features, look, auto_rule.count_neighbours(share))
        i, j = rng.permutation(np.transpose(np.triu_indices(len(truth), 1)))[:MAX_PAIRS].T
        x.append(np.stack([getattr(share, shape) * features[name][i, j] for shape, name in columns] + [np.ones(len(i))], axis=1))
        same.append((truth[i] == truth[j]).astype(float))
        weights.append(np.full(len(i), weight / len(i)))
    *values, constant = fit_auto.logistic(np.vstack(x), np.concatenate(same), np.concatenate(weights), RIDGE)
    return {column: value + (constant if column[1] == "one" else 0) for column, value in zip(columns, values, strict=True)}


def print_weights(draws: list[Draw], inputs: dict[str, tuple[str, ...]], titles: dict[str, str]) -> None:
    draws = [draw for draw in draws if len(draw[2]) > 1]
    first = fit_look(draws, inputs, None)
    second = fit_look(draws, inputs, first)
    for shape, title in titles.items():
        print(f"{title} = (")
        for look in (first, second):
            print("    {" + ", ".join(f'"{name}": {value:.4f}' for (of, name), value in look.items() if of == shape) + "},")
        print(")")


def unseen_kinds(sets: list[Photos], unlabelled: Matrix, texts: Matrix) -> Iterator[Photos]:
    """Half of the kinds of each set, in a metric that was learnt from the other half; then the other way round."""
    emb, kinds = np.vstack([photos.emb for photos in sets]), np.concatenate([photos.kinds for photos in sets])
    for fold in (0, 1):
        known = np.unique(kinds)[fold::2]
        weights, biases = learn_metric(emb[np.isin(kinds, known)], kinds[np.isin(kinds, known)], unlabelled, texts)
        for photos in sets:
            rest = ~np.isin(photos.kinds, known)
            yield photos._replace(emb=unit(photos.emb[rest] @ weights.T + biases), kinds=photos.kinds[rest])


def write_metric(sets: list[Photos], unlabelled: Matrix, texts: Matrix) -> None:
    emb, kinds = np.vstack([photos.emb for photos in sets]), np.concatenate([photos.kinds for photos in sets])
    weights, biases = learn_metric(emb, kinds, unlabelled, texts)
    line = sets[0].line
    path = TABLES / f"{line['model'].split('@')[0]}.metric.tsv"
    learnt_by = f"tools/training/fit_auto_shapes.py from {len(emb)} labelled and {len(unlabelled)} unlabelled photos"
    fit_concepts.write(path, [str(axis) for axis in range(METRIC_DIM)], weights, biases, line, learnt_by)


def main() -> None:
    parser = training_data.argument_parser(__doc__)
    parser.add_argument("table", choices=("any-model", "image-text", "metric"))
    args = parser.parse_args()
    rng = np.random.default_rng(1)
    if args.table == "any-model":
        sets = [*embed_sets(args.program, DEFAULT_MODEL, (1.5, 0.6, 0.6)), *embed_sets(args.program, SIGLIP, (0.75, 0.3, 0.3))]
        draws = [draw for photos in sets for draw in draws_of(rng, photos)]
        print_weights(draws + list(synthetic_draws(rng)), ANY_MODEL, {"fine": "FINE", "coarse": "COARSE"})
        return
    sets = list(embed_sets(args.program, SIGLIP, (1.5, 0.6, 0.4)))
    if args.table == "image-text":
        print_weights([draw for photos in sets for draw in draws_of(rng, photos)], ONE_MODEL, {"small": "IMAGE_TEXT"})
        return
    texts = read_text_vectors(TABLES / f"text-vectors-{sets[0].line['weights_sha256'][:16]}-1.i8")
    unlabelled = training_data.embed(args.program, training_data.load("unlabelled"), SIGLIP).rows
    write_metric(sets, unlabelled, texts)
    draws = [draw for photos in unseen_kinds(sets, unlabelled, texts) for draw in draws_of(rng, photos)]
    print_weights(draws, ONE_MODEL, {shape: f"METRIC_{shape.upper()}" for shape in ONE_MODEL})


if __name__ == "__main__":
    main()

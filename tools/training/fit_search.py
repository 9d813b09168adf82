#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fit the weights of text search (term_evidence.c) and of "no name fits" (name_scores.c) to freely licensed photos.

A few photos of each kind form a library, which is searched for each kind and for the broad names above them.
A logistic regression per model learns which photos match. The shipped projection and everyday classes have seen
these photos and would look too reliable, so both are learnt again without them.
"""
import collections
import importlib
from collections.abc import Iterator
from typing import Any, NamedTuple

import fit_concepts
import fit_vocabulary
import numpy as np
import numpy.typing as npt
import training_data
import vocabulary
from training_data import Embedded, Photo, unit
from vocabulary import Matrix

type Mask = npt.NDArray[np.bool_]

# As in term_evidence.c and term_evidence.h
SHARPNESS = 100.0
LEAST_CLASS_EVIDENCE = -10.0
MAX_NARROWER = 96
MAX_RIVALS = 64

# As in name_scores.c
NAME_SHARPNESS = 0.8
N_BEST = 32

NAMELESS_WEIGHT = 0.2  # how many images fit no name, for each that fits one
LOOKALIKE_NAME = 0.5   # the centred cosine of two names that mean nearly the same
PER_KIND = 8        # photos in the library, and at most half of the kind's
MIN_MATCHES = 4
BROAD_WEIGHT = 0.1  # a broad query has many matches, so each counts less
DUPLICATE = 0.9     # SigLIP's cosine with a copy or a crop


class Names:
    """The names of the vocabulary, with their embeddings and their taxonomy."""

    def __init__(self, weights_sha256: str) -> None:
        rows = list(vocabulary.table("everyday-names.tsv", 7))
        self.entries = vocabulary.entries()[:len(rows)]
        self.texts = vocabulary.read_embeddings(weights_sha256, [entry.prompt for entry in self.entries])
        self.has_text: Mask = self.texts.any(axis=1)
        self.mean = self.texts[self.has_text].mean(axis=0)
        self.centred = unit(self.texts - self.mean)
        biases = np.array([bias for _, bias in vocabulary.table("vocabulary-biases.tsv", 2)][1:len(rows) + 1], np.float32)
        self.mean_bias = biases[self.has_text].mean()
        self.biases = biases - self.mean_bias
        self.by_word = {word.lower(): i for column in (6, 3, 2) for i, row in enumerate(rows) for word in row[column].split(", ")}

        node = {row[2]: row[2] if row[0] == "+" else row[0] for row in rows}
        concepts = [row for name in ("imagenet-concepts.tsv", "everyday-classes.tsv") for row in vocabulary.table(name, 4)]
        links = [(row[0], parent) for row in concepts for parent in row[3].split("|")]
        links += [(member, row[2]) for row in rows for member in row[4].split(", ")]
        links += [(row[2], broader) for row in rows for broader in row[5].split(", ")]
        parents = collections.defaultdict(set)
        for child, parent in filter(all, links):
            parents[node.get(child, child)].add(node.get(parent, parent))

        def names_above(start: str) -> list[bool]:
            found = {start}
            while more := set().union(*(parents[each] for each in found)) - found:
                found |= more
            return [each in found for each in node.values()]

        classes = sorted((int(row[1]), row[0]) for row in concepts if row[1] != "-1")
        self.is_a: Mask = np.array([names_above(each) for each in node.values()])  # [narrower, broader]
        self.class_is_a: Mask = np.array([names_above(each) for _, each in classes])

    def find(self, kind: str) -> int | None:
        return self.by_word.get(kind.lower().replace("_", " "))


class Query(NamedTuple):
    name: int
    matches: Mask  # one entry per photo of the library
    judged: Mask   # leaves out those that show it only in passing
    weight: float


def choose_library(photos: list[Photo], names: Names) -> list[Photo]:
    by_kind = collections.defaultdict(list)
    for photo in photos:
        if names.find(photo.labels[0]) is not None:
            by_kind[photo.labels[0]].append(photo)
    # Neighbours share their source, so the rest mostly has other sources.
    return [photo for group in by_kind.values() for photo in group[:min(PER_KIND, len(group) // 2)]]


def queries(library: list[Photo], names: Names) -> Iterator[Query]:
    shown = [[name for name in map(names.find, photo.labels) if name is not None] for photo in library]
    main = np.array([each[0] for each in shown])
    in_passing = np.array([names.is_a[each].any(axis=0) for each in shown])
    for name in map(int, np.flatnonzero(names.has_text)):
        matches = names.is_a[main, name]
        is_kind = (main == name).sum() >= MIN_MATCHES
        if is_kind or (names.entries[name].kind == "broad" and matches.sum() >= MIN_MATCHES):
            weight = 1.0 if is_kind and matches.sum() <= 2 * PER_KIND else BROAD_WEIGHT
            yield Query(name, matches, matches | ~(in_passing[:, name] | names.is_a[name, main]), weight)


def learn_projection(x: Matrix, y: Matrix, names: Names, classifier: Matrix) -> tuple[Matrix, Matrix]:
    used = [i for i, entry in enumerate(names.entries) if entry.prompt and entry.kind != "trait"]
    labels = fit_vocabulary.class_labels([names.entries[i] for i in used])
    class_rows = unit(classifier - classifier.mean(axis=0))[list(labels)]
    matrix = fit_vocabulary.distil(x, y, names.texts[used], class_rows, list(labels.values()))
    return matrix, y.mean(axis=0) - matrix @ x.mean(axis=0)


def learn_classes(x: Matrix, photos: list[Photo], classifier: Matrix) -> tuple[Matrix, Matrix]:
    classes = [set(each.kinds) for each in fit_concepts.read_classes()]
    true = np.array([[not kinds.isdisjoint(photo.labels) for kinds in classes] for photo in photos], np.float32)
    has_class = true.any(axis=1)
    x, true = x[has_class], true[has_class]
    weights = true.sum(axis=0)[true.argmax(axis=1)] ** -0.5
    return fit_concepts.fit_beside(classifier, x, true, weights, np.flatnonzero(true.sum(axis=1) == 1))


def class_chances(x: Matrix, weights: Matrix, biases: Matrix) -> Matrix:
    """The probabilities of ImageNet's classes, then of the everyday classes with these weights and biases."""
    imagenet_weights, imagenet_biases = fit_concepts.read_rows(vocabulary.TABLES / "imagenet.weights.tsv")
    everyday = np.exp(x @ weights.T + biases)
    chances: Matrix = np.hstack([np.exp(x @ imagenet_weights.T + imagenet_biases), everyday]) / (1 + everyday.sum(axis=1, keepdims=True))
    return chances


def evidence(name: int, names: Names, images: Matrix, chances: Matrix | None) -> Matrix:
    """A row per image, with the terms of ica_term_evidence_odds()."""
    below = np.flatnonzero(names.is_a[:, name] & names.has_text)
    narrower = [name, *below[np.linspace(0, len(below) - 1, min(MAX_NARROWER, len(below))).astype(int)]]
    unrelated = np.flatnonzero(names.has_text & ~names.is_a[:, name] & ~names.is_a[name])
    rivals = unrelated[np.argsort(-(names.centred @ names.centred[name])[unrelated])[:MAX_RIVALS]]
    rival_cosines = images @ np.vstack([names.mean, names.texts[rivals]]).T
    columns = [images @ names.texts[name], (images @ names.texts[narrower].T).max(axis=1), images @ names.mean,
               np.logaddexp.reduce(SHARPNESS * rival_cosines, axis=1) / SHARPNESS, np.full(len(images), names.biases[name])]
    if chances is not None:
        classes = names.class_is_a[:, name]
        has_classes = np.full(len(images), classes.any())
        chance = np.maximum(chances[:, classes].sum(axis=1), np.exp(LEAST_CLASS_EVIDENCE))
        columns += [has_classes * np.log(chance), has_classes]
    return np.stack(columns, axis=1)


def regress(searches: list[Query], names: Names, images: Matrix, chances: Matrix | None) -> list[float]:
    """A weight per column of evidence(), then the constant."""
    linear_model: Any = importlib.import_module("sklearn.linear_model")
    rows = np.vstack([evidence(query.name, names, images, chances)[query.judged] for query in searches]).astype(np.float64)
    matches = np.concatenate([query.matches[query.judged] for query in searches])
    weights = np.concatenate([np.full(query.judged.sum(), query.weight) for query in searches])
    model = linear_model.LogisticRegression(C=1e6, solver="newton-cholesky").fit(rows, matches, weights)
    return [*model.coef_[0], *model.intercept_]


def fit_nameless(library: list[Photo], names: Names, images: Matrix) -> str:
    """The log-odds that any name fits an image, from its best names and from its mean cosine.

    Each photo also stands for one that fits no name, when all names like its own are hidden.
    """
    linear_model: Any = importlib.import_module("sklearn.linear_model")
    related = names.is_a | names.is_a.T | (names.centred @ names.centred.T > LOOKALIKE_NAME)
    hidden = np.array([related[[i for i in map(names.find, photo.labels) if i is not None]].any(axis=0)
                       for photo in library])
    logits = SHARPNESS * (images @ names.texts.T - names.biases - names.mean_bias)
    rows = []
    for is_offered in (names.has_text, names.has_text & ~hidden):
        best = np.sort(np.where(is_offered, logits, -np.inf), axis=1)[:, -N_BEST:]
        rows.append(np.column_stack([np.logaddexp.reduce(NAME_SHARPNESS * best, axis=1),
                                     logits[:, names.has_text].mean(axis=1)]))
    fits = np.repeat([True, False], len(library))
    model = linear_model.LogisticRegression(C=1e6)
    model.fit(np.vstack(rows), fits, np.where(fits, 1, NAMELESS_WEIGHT))
    return ", ".join(f"{weight:.2f}" for weight in (*model.coef_[0], *model.intercept_))


def fit(student: Embedded, teacher: Embedded, photos: list[Photo], classifier: Matrix) -> None:
    """The embedded rows begin with those of the labelled `photos`."""
    names = Names(teacher.line["weights_sha256"])
    row = {photo.file: i for i, photo in enumerate(photos)}
    library = choose_library(photos, names)
    x, y = (embedded.rows[[row[photo.file] for photo in library]] for embedded in (student, teacher))
    is_other = (teacher.rows @ y.T).max(axis=1) < DUPLICATE
    others = [photo for photo in photos if is_other[row[photo.file]]]
    matrix, offsets = learn_projection(student.rows[is_other], teacher.rows[is_other], names, classifier)
    chances = class_chances(x, *learn_classes(student.rows[[row[photo.file] for photo in others]], others, classifier))
    searches = list(queries(library, names))
    print(f"{len(searches)} queries of {len(library)} photos; {is_other.sum()} other photos")

    *cosines, constant = regress(searches, names, y, None)
    print(f"[ICA_SPACE_SIGLIP] = {{{', '.join(f'{each:.0f}' for each in cosines)}, 0, {constant:.1f}}},")
    *cosines, classes, has_classes, constant = regress(searches, names, x @ matrix.T + offsets, chances)
    print(f"[ICA_SPACE_DEFAULT_MODEL] = {{{', '.join(f'{each:.0f}' for each in cosines)}, {classes:.2f}, {constant:.1f}}},")
    print(f"#define NEUTRAL_CLASS_EVIDENCE ({-has_classes / classes:.1f})")
    print(f"real_fit = {{{fit_nameless(library, names, y)}}}")
    print(f"estimate_fit = {{{fit_nameless(library, names, x @ matrix.T + offsets)}}}")


def main() -> None:
    program = training_data.argument_parser(__doc__).parse_args().program
    labelled = training_data.load(*training_data.LABELLED)
    photos = labelled + training_data.load("unlabelled")
    fit(training_data.embed(program, photos), training_data.embed(program, photos, training_data.SIGLIP), labelled,
        fit_concepts.read_classifier())


if __name__ == "__main__":
    main()

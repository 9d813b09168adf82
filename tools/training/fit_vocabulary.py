#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Calibrate the vocabulary and learn the projection from freely licensed photos, with SigLIP as teacher.

Writes vocabulary-biases.tsv or projection.weights.tsv in data/concepts. A new name needs only the biases.

The bias of a name grows with how well it matches its best photos and with how often it wins, so that generic
phrases lose their head start. The projection starts as a ridge regression and is then distilled: for each photo,
its distribution over the names should be SigLIP's. The rows of the default model's classifier add synthetic
examples of its thousand classes, most of which the photos lack.
"""
import importlib
from typing import Any

import fit_concepts
import numpy as np
import numpy.typing as npt
import training_data
import vocabulary
from training_data import SIGLIP, unit
from vocabulary import Entry, Matrix

SCALE = 100.0         # multiplies the cosines before the softmax
BEST_SHARE = 0.015    # the share of the photos that are a phrase's best matches
BEST_WEIGHT = 0.3     # weighs their mean cosine in a name's bias
PRIOR_WEIGHT = 0.25   # weighs the log of how often a name wins in its bias
MODIFIER_QUANTILE = 0.9
RIDGE = 1.2
RIDGE_GAIN = 1.3      # a regression shrinks towards the mean
EPOCHS = 14
BATCH = 512
SYNTHETIC = 64        # examples per batch
ROW_STEP = (0.25, 0.6)
DROPOUT = 0.3
LEARNING_RATE = 4e-4


def softmax(logits: Matrix) -> Matrix:
    odds: Matrix = np.exp(logits - logits.max(axis=1, keepdims=True))
    odds /= odds.sum(axis=1, keepdims=True)
    return odds


def best_match_bias(cosines: Matrix) -> Matrix:
    n_best = max(1, round(BEST_SHARE * len(cosines)))
    bias: Matrix = BEST_WEIGHT * np.partition(cosines, -n_best, axis=0)[-n_best:].mean(axis=0)
    return bias


def calibrate(cosines: Matrix, entries: list[Entry], names: npt.NDArray[np.intp]) -> Matrix:
    """A bias per entry. That of a modifier is a cosine that most photos stay below."""
    biases = best_match_bias(cosines)
    wins = softmax(SCALE * (cosines - biases)[:, names]).mean(axis=0)
    log_wins = np.log(wins + 1e-5)
    biases[names] += PRIOR_WEIGHT * (log_wins - log_wins.mean()) / SCALE
    modifiers = [i for i, entry in enumerate(entries) if not entry.is_name]
    biases[modifiers] = np.quantile(cosines[:, modifiers], MODIFIER_QUANTILE, axis=0)
    return biases


def class_labels(names: list[Entry]) -> dict[int, int]:
    """For the ImageNet classes that have a name of their own, its index in `names`."""
    index = {entry.english: i for i, entry in enumerate(names)}
    by_id = {row[0]: index[row[2]] for row in vocabulary.table("everyday-names.tsv", 3) if row[2] in index}
    return {int(row[1]): by_id[row[0]] for row in vocabulary.table("imagenet-concepts.tsv", 2) if row[1] != "-1" and row[0] in by_id}


def distil(x: Matrix, y: Matrix, texts: Matrix, class_rows: Matrix, labels: list[int]) -> Matrix:
    """The matrix that maps centred rows of `x` to centred rows of `y`."""
    torch: Any = importlib.import_module("torch")
    torch.manual_seed(1)
    torch.set_flush_denormal(True)
    centred = x - x.mean(axis=0)
    ridge = np.linalg.solve(centred.T @ centred + RIDGE * np.eye(x.shape[1]), centred.T @ (y - y.mean(axis=0)))
    cosines = y @ texts.T
    bias = best_match_bias(cosines)
    targets = softmax(SCALE * (cosines - bias))
    winners = targets.argmax(axis=1)
    weights = (np.bincount(winners)[winners] + 5.0) ** -0.5  # rare subjects count more
    inputs, mean, rows, phrases, offsets, teacher, matrix = (
        torch.tensor(array, dtype=torch.float32)
        for array in (centred, x.mean(axis=0), class_rows, texts - texts.mean(axis=0), cosines.mean(axis=0) - bias,
                      targets * (weights / weights.mean())[:, None], RIDGE_GAIN * ridge))
    optimiser = torch.optim.Adam([matrix.requires_grad_()], LEARNING_RATE)
    schedule = torch.optim.lr_scheduler.LinearLR(optimiser, 1, 0.05, EPOCHS)
    for _ in range(EPOCHS):
        for batch in torch.randperm(len(x)).split(BATCH):
            classes = torch.randint(len(labels), (SYNTHETIC,))
            steps = torch.empty(SYNTHETIC, 1).uniform_(*ROW_STEP)
            scatter = inputs[torch.randint(len(x), (SYNTHETIC,))] / 2
            synthetic = torch.nn.functional.normalize(torch.relu(mean + steps * rows[classes] + scatter)) - mean
            scores = torch.nn.functional.dropout(torch.cat([inputs[batch], synthetic]), DROPOUT) @ matrix @ phrases.T
            real, made = torch.log_softmax(SCALE * (scores + offsets), 1).split([len(batch), SYNTHETIC])
            likelihood = (teacher[batch] * real).sum() + made[range(SYNTHETIC), torch.tensor(labels)[classes]].sum()
            optimiser.zero_grad()
            (-likelihood / len(batch)).backward()
            optimiser.step()
        schedule.step()
    learnt: Matrix = matrix.detach().numpy().T
    return learnt


def main() -> None:
    parser = training_data.argument_parser(__doc__)
    parser.add_argument("table", choices=("biases", "projection"))
    args = parser.parse_args()
    photos = training_data.load(*training_data.LABELLED, "unlabelled")
    teacher = training_data.embed(args.program, photos, SIGLIP)
    entries = vocabulary.entries()
    texts = vocabulary.read_embeddings(teacher.line["weights_sha256"], [entry.prompt for entry in entries])
    names = np.flatnonzero([entry.is_name and bool(entry.prompt) and entry.kind != "trait" for entry in entries])
    learnt_by = f"tools/training/fit_vocabulary.py from {len(photos)} photos"

    if args.table == "biases":
        biases = calibrate(teacher.rows @ texts.T, entries, names)
        lines = [f"# Learnt by {learnt_by}; SOURCES.md has their makers and licences.", f"model\t{SIGLIP}\t{teacher.line['weights_sha256']}"]
        lines += [f"{entry.english}\t{bias:.4f}" for entry, bias in zip(entries, biases, strict=True)]
        (vocabulary.TABLES / "vocabulary-biases.tsv").write_text("\n".join(lines) + "\n", encoding="utf-8")
        return

    student = training_data.embed(args.program, photos)
    crops = training_data.embed_crops(args.program, photos)
    classifier = fit_concepts.read_classifier()
    labels = class_labels([entries[i] for i in names])
    class_rows = unit(classifier - classifier.mean(axis=0))[list(labels)]
    matrix = distil(np.vstack([student.rows, crops]), np.tile(teacher.rows, (2, 1)), texts[names], class_rows, list(labels.values()))
    offsets = teacher.rows.mean(axis=0) - matrix @ student.rows.mean(axis=0)
    fit_concepts.write(vocabulary.TABLES / "projection.weights.tsv", [str(i) for i in range(len(matrix))], matrix, offsets,
                       student.line, learnt_by)


if __name__ == "__main__":
    main()

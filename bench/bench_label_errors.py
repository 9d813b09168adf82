#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Plant wrong labels in photo sets, and compare the list of suspects with scikit-learn's.

One label in twenty is replaced: in even draws by any other class, in odd ones by the most similar
class. The peer is a logistic regression with five-fold cross-validation on the same embeddings at
unit length. It ranks by the best other class's probability minus that of the label.
Needs numpy and scikit-learn.
"""
import argparse
import itertools
import json
import pathlib
import subprocess
import tempfile
from typing import NamedTuple

import numpy as np
import numpy.typing as npt
import photo_sets
from sklearn.linear_model import LogisticRegression
from sklearn.metrics import average_precision_score
from sklearn.model_selection import StratifiedKFold, cross_val_predict

type Floats = npt.NDArray[np.float64]
type Labels = npt.NDArray[np.int64]

WRONG_SHARE = 0.05
SUSPECT = 0.05  # ICA_LABEL_SUSPECT
PEER_C = 10     # better than scikit-learn's default on unscaled embeddings
BINS = (0, SUSPECT, 0.2, 0.5, 0.9, 1.01)


class Verdicts(NamedTuple):
    scores: Floats
    suggested: Labels


def embed(program: str, name: str) -> tuple[Floats, Labels]:
    photos = photo_sets.load(name)
    lines = subprocess.run([program, "embed", *(str(photo.file) for photo in photos)], check=True,
                           stdout=subprocess.PIPE, text=True).stdout.splitlines()
    rows = np.array([json.loads(line)["embedding"] for line in lines])
    labels = np.unique([photo.labels[0] for photo in photos], return_inverse=True)[1]
    return rows / np.linalg.norm(rows, axis=1, keepdims=True), labels


def plant(rows: Floats, truth: Labels, draw: int) -> Labels:
    rng = np.random.default_rng(100 + draw)
    n_classes = truth.max() + 1
    means = np.array([rows[truth == c].mean(axis=0) for c in range(n_classes)])
    means /= np.linalg.norm(means, axis=1, keepdims=True)
    most_similar = (means @ means.T - 2 * np.eye(n_classes)).argmax(axis=1)
    wrong = rng.choice(len(truth), round(WRONG_SHARE * len(truth)), replace=False)
    labels = truth.copy()
    labels[wrong] = (most_similar[truth[wrong]] if draw % 2
                     else (truth[wrong] + rng.integers(1, n_classes, len(wrong))) % n_classes)
    return labels


def ask_product(bench: str, rows: Floats, labels: Labels) -> Verdicts:
    with tempfile.TemporaryDirectory() as folder:
        files = [pathlib.Path(folder, name) for name in ("rows.npy", "labels.npy")]
        np.save(files[0], rows)
        np.save(files[1], labels[:, None].astype(float))
        lines = subprocess.run([bench, *files], check=True, capture_output=True, text=True).stdout.splitlines()
    verdicts = Verdicts(np.zeros(len(labels)), labels.copy())
    for row, suggested, score in map(str.split, lines):
        verdicts.scores[int(row)], verdicts.suggested[int(row)] = float(score), int(suggested)
    return verdicts


def ask_peer(rows: Floats, labels: Labels) -> Verdicts:
    classes, numbers = np.unique(labels, return_inverse=True)
    rotated = np.linalg.qr(rows.T, mode="r").T  # the same lengths and angles, in at most len(rows) dimensions
    shares = cross_val_predict(LogisticRegression(C=PEER_C, max_iter=300), rotated, numbers,
                               cv=StratifiedKFold(5, shuffle=True, random_state=0), method="predict_proba")
    own = shares[np.arange(len(labels)), numbers]
    shares[np.arange(len(labels)), numbers] = -1
    return Verdicts(shares.max(axis=1) - own, classes[shares.argmax(axis=1)])


def measure(verdicts: Verdicts, labels: Labels, truth: Labels, length: int) -> list[float]:
    """Average precision; the share of errors among the first `length`; and there with the right class."""
    is_wrong = labels != truth
    first = np.argsort(-verdicts.scores, kind="stable")[:length]
    found = first[is_wrong[first]]
    return [average_precision_score(is_wrong, verdicts.scores), len(found) / is_wrong.sum(),
            (verdicts.suggested[found] == truth[found]).sum() / is_wrong.sum()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("bench", help="the program bench_label_errors")
    parser.add_argument("sets", nargs="+", metavar="SET")
    parser.add_argument("--draws", type=int, default=6)
    args = parser.parse_args()
    outcomes: list[Floats] = []
    print("Each cell has the product, then the peer with a list of the same length.\n")
    print("| set | planted | listed | average precision | found | with the right class | listed if none is planted |")
    for name in args.sets:
        rows, truth = embed(args.program, name)
        results, lengths = [], []
        for draw in range(args.draws):
            labels = plant(rows, truth, draw)
            ours = ask_product(args.bench, rows, labels)
            lengths.append(int((ours.scores >= SUSPECT).sum()))
            results.append([measure(one, labels, truth, lengths[-1]) for one in (ours, ask_peer(rows, labels))])
            outcomes.append(np.column_stack([ours.scores, labels != truth]))
        cells = " | ".join(f"{product:.2f}, {peer:.2f}" for product, peer in np.mean(results, axis=0).T)
        n_clean = (ask_product(args.bench, rows, truth).scores >= SUSPECT).sum()
        print(f"| {name} | {round(WRONG_SHARE * len(truth))} | {np.mean(lengths):.0f} | {cells} | {n_clean} |", flush=True)
    print("\n| certainty | images | their mean certainty | share that was planted |")
    pooled = np.concatenate(outcomes)
    for low, high in itertools.pairwise(BINS):
        inside = pooled[(pooled[:, 0] >= low) & (pooled[:, 0] < high)]
        if len(inside):
            print(f"| {low} to {min(high, 1)} | {len(inside)} | {inside[:, 0].mean():.3f} | {inside[:, 1].mean():.3f} |")


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: Apache-2.0
"""The Python package against the command line, and its HDBSCAN against hdbscan and scikit-learn.

usage: bench_python.py calls FOLDER [ROUNDS]
       bench_python.py hdbscan ROWS ...

`calls` groups the images of FOLDER from Python and on the command line in turn. `hdbscan` gives each the same vectors: directions
of 384 numbers around ROWS / 40 centres, and a tenth anywhere. All go by cosine distance but hdbscan, whose fast way knows only Euclid's,
which puts pairs of directions into the same order. Each runs in a process of its own, which may take 8 GB and two minutes of
processor time. Memory is that of the process, with Python.

Needs the package, hdbscan and scikit-learn in the Python that runs it.
"""
import json
import pathlib
import resource
import signal
import statistics
import sys
import time
from typing import Any

import numpy as np
from measure import MB, clean_environment, machine, run, spread

DIM, GROUP_SIZE, MIN_CLUSTER_SIZE = 384, 40, 10
KINDS = ("image-cluster-ai", "AutoCluster", "hdbscan", "scikit-learn")
MAX_BYTES, MAX_SECONDS = 8 << 30, 120


def make_vectors(n: int) -> Any:
    random = np.random.default_rng(0)
    centres = random.normal(size=(n // GROUP_SIZE, DIM))
    rows = centres[random.integers(len(centres), size=n)] + 0.5 * random.normal(size=(n, DIM))
    rows[:n // 10] = random.normal(size=(n // 10, DIM))
    return (rows / np.linalg.norm(rows, axis=1, keepdims=True)).astype(np.float32)


def make_estimator(kind: str) -> Any:
    if kind == "hdbscan":
        import hdbscan
        return hdbscan.HDBSCAN(min_cluster_size=MIN_CLUSTER_SIZE, core_dist_n_jobs=1)  # others are not counted
    if kind == "scikit-learn":
        from sklearn.cluster import HDBSCAN
        return HDBSCAN(min_cluster_size=MIN_CLUSTER_SIZE, metric="cosine", copy=True, n_jobs=-1)
    import image_cluster_ai
    if kind == "AutoCluster":
        return image_cluster_ai.AutoCluster()
    return image_cluster_ai.HDBSCAN(min_cluster_size=MIN_CLUSTER_SIZE, neighbours="exact")


def fit(kind: str, n: int) -> None:
    """In a process of its own: the last line is JSON."""
    resource.setrlimit(resource.RLIMIT_AS, (MAX_BYTES, MAX_BYTES))
    resource.setrlimit(resource.RLIMIT_CPU, (MAX_SECONDS, resource.RLIM_INFINITY))
    vectors, estimator = make_vectors(n), make_estimator(kind)
    start, worked = time.monotonic(), time.process_time()
    labels = estimator.fit(vectors).labels_
    print(json.dumps({"seconds": time.monotonic() - start, "worked": time.process_time() - worked, "labels": labels.tolist()}))


def compare_hdbscan(counts: list[int]) -> None:
    from sklearn.metrics import adjusted_rand_score
    print("| rows | | time | processor time | memory | groups | as image-cluster-ai |\n| --- | --- | --- | --- | --- | --- | --- |")
    for n in counts:
        first = None
        for kind in KINDS:
            try:
                done = run([sys.executable, __file__, "fit", kind, str(n)], env=clean_environment())
            except SystemExit as failure:
                reason = "out of time" if f"ended with -{signal.SIGXCPU:d}" in str(failure) else str(failure).splitlines()[-1]
                print(f"| {n:,} | {kind} | {reason} | | | | |", flush=True)
                continue
            said = json.loads(done.stdout.splitlines()[-1])
            first = first or said["labels"]
            print(f"| {n:,} | {kind} | {said['seconds']:.1f} s | {said['worked']:.1f} s | {done.peak_bytes / MB:,.0f} MB | "
                  f"{max(said['labels']) + 1} | {adjusted_rand_score(first, said['labels']):.3f} |", flush=True)


def compare_calls(folder: str, rounds: int) -> None:
    program = str(pathlib.Path(sys.executable).with_name("image-cluster-ai"))
    commands = {
        "command line": [program, "cluster", "--recursive", folder, "--format", "json"],
        "Python": [sys.executable, "-c", f"import image_cluster_ai as ica; ica.cluster({folder!r}, recursive=True).document"],
    }
    runs: dict[str, list[Any]] = {name: [] for name in commands}
    for _ in range(rounds):
        for name, command in commands.items():
            runs[name].append(run(command, env=clean_environment()))
    for name, done in runs.items():
        print(f"{name:12}  {spread([one.wall_s for one in done])} s, worked {spread([one.worked_s for one in done])} s")
    ratio = statistics.median(p.worked_s / c.worked_s for p, c in zip(runs["Python"], runs["command line"], strict=True))
    print(f"processor time of Python over the command line: {ratio:.3f}")


def main() -> None:
    what, *arguments = sys.argv[1:] or [""]
    if what == "fit":
        fit(arguments[0], int(arguments[1]))
        return
    if what not in ("calls", "hdbscan") or not arguments:
        sys.exit(__doc__)
    print(machine())
    if what == "calls":
        compare_calls(arguments[0], int(arguments[1]) if len(arguments) > 1 else 5)
    else:
        compare_hdbscan([int(n) for n in arguments])


if __name__ == "__main__":
    main()

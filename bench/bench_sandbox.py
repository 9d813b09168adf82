#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What the sandbox costs `cluster`: runs with --sandbox on and off in turn, without the image cache.

    bench_sandbox.py PROGRAM FOLDER... [--images 8 200] [--pairs 5] [--store STORE] [--cached]

With --store, a folder of models (--models-dir) that has SigLIP, the runs use it. The processor time
includes the decoding processes. Ratios are on / off, as median (least-most) of the pairs. Ends with
status 1 if the two give different results.
"""
import argparse
import json
import os
import statistics
import sys
import tempfile

from measure import (
    Run,
    clean_environment,
    find_images,
    machine,
    run,
    spread,
    warm_files,
)

ROW = "%-12s %6s  %12s  %-20s %s"


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("folders", nargs="+")
    parser.add_argument("--images", type=int, nargs="+", default=[8, 200], help="the sizes of the runs")
    parser.add_argument("--pairs", type=int, default=5)
    parser.add_argument("--store")
    parser.add_argument("--cached", action="store_true", help="measure repeated runs, which decode nothing")
    return parser.parse_args()


def result_of(done: Run) -> object:
    """The report without its timings."""
    return {name: value for name, value in json.loads(done.stdout).items() if name != "timings"}


def measure(command: list[str], n_pairs: int, environment: dict[str, str]) -> list[tuple[Run, Run]]:
    """Pairs of (on, off). They take turns in going first."""
    run([*command, "--sandbox", "off"], env=environment)  # compiles the models
    pairs = []
    for n in range(n_pairs):
        order = ("on", "off") if n % 2 else ("off", "on")
        runs = {use: run([*command, "--sandbox", use], env=environment) for use in order}
        if result_of(runs["on"]) != result_of(runs["off"]):
            sys.exit("The sandbox changes the result.")
        pairs.append((runs["on"], runs["off"]))
    return pairs


def main() -> None:
    arguments = parse_arguments()
    environment = clean_environment(ICA_NO_CACHE="0" if arguments.cached else "1")
    print(machine())
    print(ROW % ("folder", "images", "processor, s", "processor, ratio", "time, ratio"))
    with tempfile.TemporaryDirectory() as no_models:
        command = [arguments.program, "cluster", "-q", "-f", "json", "--models-dir", arguments.store or no_models]
        for folder in arguments.folders:
            found = find_images([folder])
            for size in arguments.images:
                images = found[::max(1, len(found) // size)][:size]
                warm_files(images)
                pairs = measure([*command, *images], arguments.pairs, environment)
                print(ROW % (os.path.basename(os.path.normpath(folder)), len(images),
                             f"{statistics.median(off.worked_s for _, off in pairs):.2f}",
                             spread([on.worked_s / off.worked_s for on, off in pairs], "%.2f"),
                             spread([on.wall_s / off.wall_s for on, off in pairs], "%.2f")), flush=True)


if __name__ == "__main__":
    main()

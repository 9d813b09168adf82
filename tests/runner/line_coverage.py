# SPDX-License-Identifier: Apache-2.0
"""Prints the share of the lines of src/ that ran in a build of the preset `coverage`, for each of its folders.

BUILD/html/index.html then shows each line.
"""
import argparse
import collections
import json
import pathlib
import subprocess

SOURCES = pathlib.Path(__file__).resolve().parents[2] / "src"


def programs(build: pathlib.Path) -> list[str]:
    """Between them, these have all the code of src/."""
    paths = [build / "lib/libimage_cluster_ai.so", *sorted(build.glob("libexec/*/*"))]
    return [str(build / "bin/image-cluster-ai"), *(f"--object={path}" for path in paths)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=pathlib.Path)
    build = parser.parse_args().build
    counts = build / "counts.profdata"
    subprocess.run(["llvm-profdata-22", "merge", "--sparse", "--output", counts, build / "profiles"], check=True)
    subject = [f"--instr-profile={counts}", *programs(build)]
    subprocess.run(["llvm-cov-22", "show", "--format=html", f"--output-dir={build / 'html'}", *subject], check=True)
    report = json.loads(subprocess.check_output(["llvm-cov-22", "export", "--summary-only", *subject]))

    ran: collections.Counter[str] = collections.Counter()
    lines: collections.Counter[str] = collections.Counter()
    for file in report["data"][0]["files"]:
        path = pathlib.Path(file["filename"]).resolve()
        if path.is_relative_to(SOURCES):
            for folder in "/".join(path.parent.relative_to(SOURCES.parent).parts[:2]), "all":
                ran[folder] += file["summary"]["lines"]["covered"]
                lines[folder] += file["summary"]["lines"]["count"]
    print(f"\nLine coverage (each line is in {build / 'html/index.html'}):")
    for folder in sorted(lines, key=lambda name: (name == "all", name)):
        print(f"  {100 * ran[folder] / lines[folder]:5.1f} %  {folder} ({ran[folder]:,} of {lines[folder]:,})")


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: Apache-2.0
"""Writes tests/times.tsv from the reports of the last `./test.sh all`."""
import summary

PRESETS = ("release", "asan", "tsan")
HEAD = """# Each test's cost, by which ctest starts the longest first: its wall seconds in `./test.sh all`, where five tests
# share two cores. After such a run, tests/runner/record_times.py writes this file again.
"""


def main() -> None:
    rows = [f"{result.seconds:.0f}\t{preset}\t{result.name}\n" for preset in PRESETS
            for result in sorted(summary.parse_report(preset, (summary.ROOT / f"build/{preset}.junit.xml").read_text(
                encoding="utf-8", errors="replace")), key=lambda result: result.name)]
    (summary.ROOT / "tests/times.tsv").write_text(HEAD + "".join(rows), encoding="utf-8")


if __name__ == "__main__":
    main()

# SPDX-License-Identifier: Apache-2.0
"""Summarises ctest's JUnit reports: times, slowest tests, skips with their reasons, failures and totals.

ctest sees only whole programs. Skips inside them are read from the output of cmocka, unittest and
Node's test runner. A skip that tests/expected-skips.txt does not allow counts as a failure.
"""
import argparse
import collections
import dataclasses
import fnmatch
import os
import pathlib
import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from xml.etree import ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[2]
EXPECTED_SKIPS = ROOT / "tests/expected-skips.txt"
# Ordinary runs may lack the model hub; a release run must have it.
REQUIRED_FOR_RELEASE = "published/"
N_SLOWEST = 20
N_FAILURE_LINES = 40  # repeated at the end, since CI may keep only that part of a long log
NO_REASON = "no reason given"

COLOUR = re.compile(r"\x1b\[[0-9;]*m")
REASON = re.compile(r"^skipped: (.*)$", re.IGNORECASE | re.MULTILINE)
CMOCKA_CASE = re.compile(r"^\[ RUN      \] (\S+)\n((?:(?!\[ RUN      \]).*\n)*?)\[  SKIPPED \] \1$",
                         re.MULTILINE)
CMOCKA_TOTAL = re.compile(r"^\[  SKIPPED \] (?:\S+: )?(\d+) test\(s\)", re.MULTILINE)
UNITTEST_NAME = re.compile(r"^\s*(\w+) \([\w.]+\)", re.MULTILINE)
UNITTEST_SKIP = re.compile(r"""(?:^|\.\.\. )skipped (['"])(.*)\1$""", re.MULTILINE)
UNITTEST_TOTAL = re.compile(r"^(?:OK|FAILED) \(.*\bskipped=(\d+)", re.MULTILINE)
NODE_SKIP = re.compile(r"^\s*﹣ (.*) \([\d.]+ms\) # (.*)$", re.MULTILINE)
NODE_TOTAL = re.compile(r"^ℹ skipped (\d+)$", re.MULTILINE)

# Each condition of expected-skips.txt, as a function of its arguments and the preset.
CONDITIONS: dict[str, Callable[[list[str], str], bool]] = {
    "always": lambda _names, _preset: True,
    "preset": lambda names, preset: preset in names,
    "no-path": lambda names, _: not any((ROOT / name).exists() for name in names),
    "no-photos": lambda names, _: not (ROOT / os.environ.get("ICA_TEST_PHOTOS", "deps/photos") / names[0]).exists(),
    "no-command": lambda names, _: not any(shutil.which(name) for name in names),
    "no-library": lambda names, _: subprocess.run(["pkg-config", "--exists", *names],
                                                  check=False).returncode != 0,
}


@dataclasses.dataclass(frozen=True)
class Skip:
    case: str  # empty if the whole test was skipped
    reason: str


@dataclasses.dataclass(frozen=True)
class Result:
    preset: str
    name: str
    status: str  # passed, failed or skipped
    seconds: float = 0
    skips: Sequence[Skip] = ()
    output: str = ""

    @property
    def label(self) -> str:
        """A test's name begins with its first label. The reports of ctest 3.25 have no labels."""
        return self.name.partition("/")[0]


@dataclasses.dataclass(frozen=True)
class Duration:
    """The wall-clock seconds that a preset took."""
    preset: str
    build: float
    tests: float


@dataclasses.dataclass(frozen=True)
class Rule:
    condition: str
    arguments: list[str]
    tests: str
    reason: str

    def allows(self, result: Result, skip: Skip) -> bool:
        return (fnmatch.fnmatchcase(result.name, self.tests) and skip.reason.startswith(self.reason)
                and CONDITIONS[self.condition](self.arguments, result.preset))


def parse_rules(text: str) -> Iterator[Rule]:
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        fields = line.strip().split(maxsplit=2)
        condition, _, arguments = fields[0].partition(":")
        if len(fields) != 3 or condition not in CONDITIONS:
            raise ValueError(f"{EXPECTED_SKIPS.name}:{number}: expected a condition "
                             f"({', '.join(CONDITIONS)}), a test name and a reason")
        yield Rule(condition, arguments.split(","), fields[1], fields[2])


def last_reason(output: str) -> str:
    return str([NO_REASON, *REASON.findall(output)][-1])


def inner_skips(output: str) -> list[Skip]:
    """The cases that a test program skipped. Its own totals reveal those that it did not name."""
    skips = [Skip(case, last_reason(text)) for case, text in CMOCKA_CASE.findall(output)]
    for match in UNITTEST_SKIP.finditer(output):
        names = ["?", *UNITTEST_NAME.findall(output, 0, match.start())]
        skips.append(Skip(names[-1], match[2]))
    skips += [Skip(case, reason) for case, reason in NODE_SKIP.findall(output)]
    total = sum(int(count) for pattern in (CMOCKA_TOTAL, UNITTEST_TOTAL, NODE_TOTAL)
                for count in pattern.findall(output))
    return skips + [Skip("?", NO_REASON)] * (total - len(skips))


def parse_report(preset: str, report: str) -> Iterator[Result]:
    for test in ElementTree.fromstring(report).iter("testcase"):
        output = COLOUR.sub("", test.findtext("system-out", ""))
        skipped = test.find("skipped")
        skips = inner_skips(output)
        # ctest also reports a test as skipped when it cannot find the executable.
        if skipped is not None and skipped.get("message", "").startswith("SKIP_"):
            status, skips = "skipped", [Skip("", last_reason(output))]
        else:
            status = "passed" if test.get("status") == "run" else "failed"
        yield Result(preset, test.get("name", "?"), status, float(test.get("time", 0)), skips, output)


def results_of(preset: str, exit_status: int, report: str) -> list[Result]:
    """A preset that did not build, or that failed without naming a test, is one failed test."""
    results = list(parse_report(preset, report)) if report else []
    if exit_status != 0 and not any(result.status == "failed" for result in results):
        results.append(Result(preset, "(did not build or run)", "failed"))
    return results


def times_by_preset(durations: Sequence[Duration]) -> list[str]:
    if len(durations) > 1:
        durations = [*durations, Duration("all", sum(one.build for one in durations), sum(one.tests for one in durations))]
    return [f"{(one.build + one.tests) / 60:6.1f} min  {one.preset}: build {one.build / 60:.1f}, tests {one.tests / 60:.1f}"
            for one in durations]


def times_by_label(results: Sequence[Result]) -> list[str]:
    """One line for each label of each preset, the slowest first."""
    times = collections.defaultdict(list)
    for result in results:
        if "/" in result.name:  # a preset that did not build has no label
            times[f"{result.preset} {result.label}"].append(result.seconds)
    return [f"{sum(seconds) / 60:6.1f} min  {name} ({len(seconds)})"
            for name, seconds in sorted(times.items(), key=lambda item: -sum(item[1]))]


def summarise(results: Sequence[Result], rules: Sequence[Rule],
              durations: Sequence[Duration] = (), is_release: bool = False) -> tuple[list[str], bool]:
    """The lines to print, and whether the run succeeded."""
    expected: list[str] = []
    unexpected: list[str] = []
    for result in results:
        is_required = is_release and result.name.startswith(REQUIRED_FOR_RELEASE)
        for skip in result.skips:
            name = f"{result.name} {skip.case}".rstrip()
            is_expected = not is_required and any(rule.allows(result, skip) for rule in rules)
            (expected if is_expected else unexpected).append(f"{result.preset} {name}: {skip.reason}")
    slowest = sorted(results, key=lambda result: -result.seconds)[:N_SLOWEST]
    failed = [result for result in results if result.status == "failed"]
    sections = {
        "Time by preset": times_by_preset(durations),
        "Time by label, summed over tests that run side by side (number of tests)": times_by_label(results),
        "Slowest tests": [f"{result.seconds:6.1f} s  {result.preset} {result.name}" for result in slowest],
        "Skipped": expected,
        "Unexpected skips, counted as failed (see tests/expected-skips.txt)": unexpected,
        **{f"The last output of {one.preset} {one.name}": one.output.splitlines()[-N_FAILURE_LINES:] for one in failed},
        "Failed": [f"{one.preset} {one.name}" for one in failed],
    }
    lines = []
    for title, entries in sections.items():
        if entries:
            lines += ["", f"{title}:", *(f"  {entry}" for entry in entries)]
    n_passed = sum(result.status == "passed" for result in results)
    n_failed = len(failed) + len(unexpected)
    lines += ["", f"{n_passed} passed, {n_failed} failed, {len(expected)} skipped"]
    # A run of expected skips alone succeeds; a filter that matches no test does not.
    return lines, n_failed == 0 and bool(results)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--preset", nargs=5, action="append", required=True,
                        metavar=("NAME", "EXIT_STATUS", "REPORT", "BUILD_SECONDS", "TEST_SECONDS"))
    results = []
    durations = []
    for preset, exit_status, name, build_seconds, test_seconds in parser.parse_args().preset:
        path = pathlib.Path(name)
        report = path.read_text(encoding="utf-8", errors="replace") if path.exists() else ""
        results += results_of(preset, int(exit_status), report)
        durations.append(Duration(preset, float(build_seconds), float(test_seconds)))
    rules = list(parse_rules(EXPECTED_SKIPS.read_text(encoding="utf-8")))
    lines, succeeded = summarise(results, rules, durations, is_release=os.environ.get("ICA_TEST_RELEASE") == "1")
    print(*lines, sep="\n")
    return 0 if succeeded else 1


if __name__ == "__main__":
    sys.exit(main())

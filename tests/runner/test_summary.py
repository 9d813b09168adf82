# SPDX-License-Identifier: Apache-2.0
"""summary.py finds every skip, fails a run on one that is not expected, and says where the time went."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from xml.sax.saxutils import escape

import summary
from summary import NO_REASON, Skip

CMOCKA = """[ RUN      ] test_a
[       OK ] test_a
[ RUN      ] test_b
skipped: no model
[  SKIPPED ] test_b
[ RUN      ] test_c
[  SKIPPED ] test_c
[==========] 3 test(s) run.
[  PASSED  ] 1 test(s).
[  SKIPPED ] 2 test(s), listed below:
[  SKIPPED ] test_b
[  SKIPPED ] test_c
"""
UNITTEST = '''import unittest
class A(unittest.TestCase):
    def test_a(self):
        """A description moves the verdict to the next line."""
        self.skipTest("it's missing")
    def test_b(self):
        print("some output", flush=True)
        self.skipTest("no disk")
    def test_c(self):
        pass
class B(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        raise unittest.SkipTest("no hub")
    def test_d(self):
        pass
unittest.main()
'''
NODE = """import test from "node:test";
test("runs", () => {});
test("two words", { skip: "no photos" }, () => {});
test("later", (t) => t.skip("no tool"));
"""


def output_of(command: list[str], name: str, source: str, *options: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, name)
        path.write_text(source, encoding="utf-8")
        return subprocess.run([*command, str(path), *options], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, encoding="utf-8", check=False).stdout


def case(name: str, status: str = "run", output: str = "", skipped: str = "", seconds: int = 0) -> str:
    element = f'<skipped message="{skipped}"/>' if skipped else ""
    return (f'<testcase name="{name}" status="{status}" time="{seconds}">{element}'
            f"<system-out>{escape(output)}</system-out></testcase>")


def run(*cases: str, rules: str = "", preset: str = "debug", exit_status: int = 0) -> tuple[list[str], bool]:
    report = f"<testsuite>{''.join(cases)}</testsuite>" if cases else ""
    return summary.summarise(summary.results_of(preset, exit_status, report), list(summary.parse_rules(rules)))


class InnerSkips(unittest.TestCase):
    def test_cmocka(self) -> None:
        self.assertEqual(summary.inner_skips(CMOCKA), [Skip("test_b", "no model"), Skip("test_c", NO_REASON)])

    def test_unittest(self) -> None:
        skips = summary.inner_skips(output_of([sys.executable], "a.py", UNITTEST, "-v"))
        self.assertEqual([skip.reason for skip in skips], ["it's missing", "no disk", "no hub"])
        self.assertEqual([skip.case for skip in skips[:2]], ["test_a", "test_b"])

    def test_skips_that_are_only_counted(self) -> None:
        skips = summary.inner_skips(output_of([sys.executable], "a.py", UNITTEST))
        self.assertEqual(skips, [Skip("?", NO_REASON)] * 3)

    def test_node(self) -> None:
        output = output_of([str(summary.ROOT / "tests/browser/run.sh"), "unit"], "a.test.mjs", NODE)
        self.assertEqual(summary.inner_skips(summary.COLOUR.sub("", output)),
                         [Skip("two words", "no photos"), Skip("later", "no tool")])


class Totals(unittest.TestCase):
    WHOLE = case("unit/b", "notrun", "skipped: too slow here\n", "SKIP_RETURN_CODE=77")

    def test_the_cause_of_a_failure_is_repeated(self) -> None:
        lines, _ = run(case("unit/a", "fail", "first\n" + "noise\n" * 100 + "1 != 2\n"))
        self.assertIn("  1 != 2", lines)
        self.assertNotIn("  first", lines)

    def assert_totals(self, outcome: tuple[list[str], bool], line: str, succeeded: bool) -> None:
        self.assertEqual((outcome[0][-1], outcome[1]), (line, succeeded))

    def test_a_skip_is_expected_only_under_its_condition(self) -> None:
        rules = "# a comment\n\npreset:asan,tsan  unit/*  too slow"
        outcome = run(case("unit/a"), self.WHOLE, rules=rules, preset="tsan")
        self.assert_totals(outcome, "1 passed, 0 failed, 1 skipped", True)
        self.assertIn("  tsan unit/b: too slow here", outcome[0])
        self.assert_totals(run(case("unit/a"), self.WHOLE, rules=rules), "1 passed, 1 failed, 0 skipped", False)

    def test_name_reason_and_condition_must_match(self) -> None:
        for rule in ("always http/* too slow", "always unit/b no disk", "no-path:tests * too slow",
                     "no-command:no-such-command,sh * too slow"):
            self.assert_totals(run(self.WHOLE, rules=rule), "0 passed, 1 failed, 0 skipped", False)
        for rule in ("no-path:no-such-path * too slow", "no-library:no-such-library * too slow"):
            self.assert_totals(run(self.WHOLE, rules=rule), "0 passed, 0 failed, 1 skipped", True)

    def test_skips_inside_a_passed_test(self) -> None:
        self.assert_totals(run(case("unit/a", output=CMOCKA), rules="always * no model"),
                           "1 passed, 1 failed, 1 skipped", False)

    def test_a_release_needs_published_models_but_no_vnni(self) -> None:
        reasons = {"published/embeddings": "the model hub cannot be reached",
                   "integration/embed": "this processor has no AVX-512 VNNI",
                   "contract/fetcher": "no IPv6 loopback address"}
        cases = "".join(case(name, "notrun", f"skipped: {reason}", "SKIP_RETURN_CODE=77") for name, reason in reasons.items())
        with tempfile.TemporaryDirectory() as folder:
            report = pathlib.Path(folder, "debug.xml")
            report.write_text(f"<testsuite>{cases}</testsuite>", encoding="utf-8")
            for release, expected in (("", ("0 passed, 0 failed, 3 skipped", 0)), ("1", ("0 passed, 1 failed, 2 skipped", 1))):
                done = subprocess.run([sys.executable, summary.__file__, "--preset", "debug", "0", str(report), "0", "0"],
                                      env={**os.environ, "ICA_TEST_RELEASE": release},
                                      stdout=subprocess.PIPE, encoding="utf-8", check=False)
                self.assertEqual((done.stdout.splitlines()[-1], done.returncode), expected)

    def test_failures(self) -> None:
        missing = case("unit/c", "notrun", skipped="Unable to find executable")
        self.assert_totals(run(case("unit/a", "fail"), missing, exit_status=8), "0 passed, 2 failed, 0 skipped", False)
        self.assert_totals(run(exit_status=1), "0 passed, 1 failed, 0 skipped", False)
        self.assert_totals(run(), "0 passed, 0 failed, 0 skipped", False)

    def test_the_twenty_slowest(self) -> None:
        lines, _ = run(*(case(f"t{n}", seconds=n) for n in range(30)))
        self.assertEqual([line.split()[-1] for line in lines if " s  " in line], [f"t{n}" for n in range(29, 9, -1)])

    def test_rules_are_checked(self) -> None:
        self.assertTrue(list(summary.parse_rules(summary.EXPECTED_SKIPS.read_text(encoding="utf-8"))))
        for rule in ("sometimes * no disk", "always *"):
            with self.assertRaisesRegex(ValueError, "expected-skips.txt:1"):
                list(summary.parse_rules(rule))


class Times(unittest.TestCase):
    def test_by_label(self) -> None:
        lines, _ = run(case("unit/a", seconds=60), case("integration/b", seconds=30),
                       case("integration/two_servers/b", "fail", seconds=60))
        self.assertEqual([line.strip() for line in lines if " min  " in line],
                         ["1.5 min  debug integration (2)", "1.0 min  debug unit (1)"])

    def test_by_preset_even_if_one_did_not_build(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            report = pathlib.Path(folder, "debug.xml")
            report.write_text(f"<testsuite>{case('unit/a', seconds=180)}</testsuite>", encoding="utf-8")
            done = subprocess.run([sys.executable, summary.__file__, "--preset", "debug", "0", str(report), "120", "90",
                                   "--preset", "asan", "1", f"{folder}/asan.xml", "30", "0"],
                                  stdout=subprocess.PIPE, encoding="utf-8", check=False)
        lines = done.stdout.splitlines()
        self.assertEqual([line.strip() for line in lines if " min  " in line],
                         ["3.5 min  debug: build 2.0, tests 1.5", "0.5 min  asan: build 0.5, tests 0.0",
                          "4.0 min  all: build 2.5, tests 1.5", "3.0 min  debug unit (1)"])
        self.assertEqual((lines[-1], done.returncode), ("1 passed, 1 failed, 0 skipped", 1))


if __name__ == "__main__":
    unittest.main()

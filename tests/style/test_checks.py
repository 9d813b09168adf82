# SPDX-License-Identifier: Apache-2.0
"""The checks can fail: on a finding, when their tool crashes, and after a change to anything that they read."""
import contextlib
import io
import pathlib
import shutil
import tempfile
import unittest

import c_checker
import lint


class TestCase(unittest.TestCase):
    def setUp(self):
        stack = contextlib.ExitStack()
        self.addCleanup(stack.close)
        self.folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        stack.enter_context(contextlib.redirect_stdout(io.StringIO()))


class Types(TestCase):
    def test_only_errors_in_the_given_files_count(self):
        error = "echo '{}(1,2): error TS2322: Wrong type.'; echo '  Its details.'; exit 2"
        for script, passes in (("true", True), (error.format("older.js"), True), (error.format("new.js"), False)):
            self.assertEqual(lint.has_right_types(["new.js"], ("sh", "-c", script)), passes, script)

    def test_a_crash_of_tsc_fails(self):
        for script in ("kill -KILL $$", "exit 1", "echo 'RangeError' >&2; exit 1", "echo 'error TS6053: No such file.'; exit 2",
                       "echo 'older.js(1,2): error TS2322: Wrong type.'; kill -ABRT $$"):
            self.assertFalse(lint.has_right_types(["new.js"], ("sh", "-c", script)), script)


@unittest.skipUnless(shutil.which(c_checker.CLANG), "there is no clang-22")
class RememberedPasses(TestCase):
    def check(self, *flags, settings=""):
        checker = c_checker.Checker(lambda path, options: [c_checker.CLANG, "-fsyntax-only", *options, path], settings,
                                    self.folder / "passed")
        return checker.check(self.folder / "a file.c", list(flags))

    def test_only_the_exact_inputs_are_skipped(self):
        source, header = self.folder / "a file.c", self.folder / "its header.h"
        source.write_text('#include "its header.h"\n')
        header.write_text("")
        self.assertEqual([self.check(), self.check()], ["passed", "known"])
        self.assertEqual([self.check("-DOTHER"), self.check(settings="newer")], ["passed", "passed"])
        source.write_text(source.read_text() + "/* NOLINT */\n")
        self.assertEqual(self.check(), "passed")
        header.write_text("int wrong = ;\n")
        self.assertEqual([self.check(), self.check()], ["failed", "failed"])
        header.unlink()
        self.assertEqual(self.check(), "failed")


if __name__ == "__main__":
    unittest.main()

# SPDX-License-Identifier: Apache-2.0
"""The man page, and completion in real shells: keys are typed into a terminal."""

import os
import pathlib
import pty
import re
import select
import shutil
import subprocess
import tempfile
import time
import unittest

import server as support
from server import PROGRAM

TIMEOUT_S = 60
PROMPT = "READY:"
SHELLS = {  # How to start each shell without the user's settings, and its set-up commands.
    "bash": (["--norc", "--noprofile", "-i"],
             "source <(image-cluster-ai completion bash); PS1=" + PROMPT[:3] + "''" + PROMPT[3:]),
    "zsh": (["-f", "-i"],
            "autoload -U compinit; compinit -u -D; source <(image-cluster-ai completion zsh); "
            "PROMPT=" + PROMPT[:3] + "''" + PROMPT[3:]),
}


def program(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, check=True, text=True,
                          timeout=TIMEOUT_S).stdout


class Terminal:
    """A shell in a terminal of its own."""

    def __init__(self, shell):
        flags, setup = SHELLS[shell]
        path = os.path.dirname(PROGRAM) + os.pathsep + os.environ["PATH"]
        self.screen, terminal = pty.openpty()
        self.process = subprocess.Popen(
            [shell, *flags], stdin=terminal, stdout=terminal, stderr=terminal,
            start_new_session=True, env={**os.environ, "PATH": path, "TERM": "dumb"})
        os.close(terminal)
        self.type(setup + "\n")
        self.read_until(PROMPT)

    def type(self, keys):
        os.write(self.screen, keys.encode())

    def read_until(self, text):
        shown = ""
        end = time.monotonic() + TIMEOUT_S
        while text not in shown and time.monotonic() < end:
            if select.select([self.screen], [], [], 1)[0]:
                shown += os.read(self.screen, 4096).decode(errors="replace")
        if text not in shown:
            raise AssertionError(f"{text!r} did not come, but {shown!r}")
        return shown

    def close(self):
        self.process.kill()
        self.process.wait()
        os.close(self.screen)


class Completion(unittest.TestCase):
    def complete(self, shell):
        if not shutil.which(shell):
            self.skipTest(f"no {shell}")
        terminal = Terminal(shell)
        self.addCleanup(terminal.close)
        for typed, completed in (("image-cluster-ai conc", "image-cluster-ai concepts"),
                                 ("image-cluster-ai cluster --strategy agg",
                                  "image-cluster-ai cluster --strategy agglomerative"),
                                 ("image-cluster-ai cluster --linkage=co",
                                  "image-cluster-ai cluster --linkage=complete")):
            with self.subTest(typed=typed):
                terminal.type(typed + "\t")
                terminal.read_until(completed.rsplit(" ", 1)[1].rsplit("=", 1)[-1])
                terminal.type("\x15")  # take the line away

    def test_bash(self):
        self.complete("bash")

    def test_zsh(self):
        self.complete("zsh")

    @unittest.skipUnless(shutil.which("fish"), "no fish")
    def test_fish(self):
        asked = ("image-cluster-ai completion fish | source; "
                 "complete -C 'image-cluster-ai cluster --strategy agg'")
        with tempfile.TemporaryDirectory() as home:
            path = os.path.dirname(PROGRAM) + os.pathsep + os.environ["PATH"]
            done = subprocess.run(
                ["fish", "--no-config", "-c", asked], capture_output=True, check=False,
                text=True, timeout=TIMEOUT_S,
                env={**os.environ, "PATH": path, "HOME": home})
        self.assertEqual(done.stdout.split(), ["agglomerative"], done.stderr)


class Manual(unittest.TestCase):
    def test_everything_is_in_it(self):
        page = program("manual").replace("\\-", "-")
        for command in re.findall(r"image-cluster-ai ([a-z]+)", program("help").split("\n\n")[0]):
            self.assertIn(f".SS {command}\n", page)
            for option in re.findall(r"^  (?:-\w,|   ) (--[a-z-]+)", program(command, "--help-all"),
                                     re.MULTILINE):
                self.assertIn(f"\\fB{option}\\fR", page)

    @unittest.skipUnless(shutil.which("man"), "no man")
    def test_man_has_no_complaint(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder) / "image-cluster-ai.1"
            path.write_text(program("manual"))
            done = subprocess.run(["man", "--warnings", "-l", path], capture_output=True,
                                  check=False, text=True, timeout=TIMEOUT_S,
                                  env={**os.environ, "LC_ALL": "C.UTF-8", "MANWIDTH": "100"})
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.assertIn("--min-cluster-size", done.stdout)


if __name__ == "__main__":
    support.main()

# SPDX-License-Identifier: Apache-2.0
"""Runs a checker of C on many files, side by side, and remembers the inputs that have passed.

A file is checked again unless the checker, its settings, the compiler's flags, the file and each header
that it includes are exactly those of an earlier pass, in this checkout or in another that shares deps/.
"""
import concurrent.futures
import dataclasses
import hashlib
import json
import os
import pathlib
import shlex
import subprocess
from collections.abc import Callable, Sequence

ROOT = pathlib.Path(__file__).resolve().parents[2]
PASSED = ROOT / "deps/passed"
CLANG = "clang-22"


def read_flags(build: pathlib.Path) -> dict[pathlib.Path, list[str]]:
    """The compiler flags of each source file. Warnings are the build's job, and assertions tell a checker what holds."""
    flags: dict[pathlib.Path, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        flags.setdefault(pathlib.Path(entry["file"]).resolve(),
                         [word for word in words[1:words.index("-o")]
                          if not word.startswith(("-W", "-DNDEBUG", "-D_FORTIFY_SOURCE"))])
    return flags


@dataclasses.dataclass(frozen=True)
class Checker:
    command: Callable[[str, list[str]], list[str]]  # of a file and its compiler flags
    settings: str  # what else decides the result, such as the checker's version
    passed: pathlib.Path = PASSED
    hashes: dict[str, str] = dataclasses.field(default_factory=dict)

    def hash_of(self, path: str) -> str:
        if path not in self.hashes:
            self.hashes[path] = hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest()
        return self.hashes[path]

    def stamp(self, path: str, flags: list[str]) -> pathlib.Path | None:
        """The file that records a pass of these inputs; None if the headers cannot be listed."""
        rule = subprocess.run([CLANG, *flags, "-M", path], capture_output=True, text=True, check=False)
        if rule.returncode != 0:
            return None
        read = shlex.split(rule.stdout.replace("\\\n", " "))[1:]
        inputs = "\n".join([self.settings, *self.command(path, flags), *map(self.hash_of, read)])
        return self.passed / hashlib.sha256(inputs.replace(str(ROOT), "").encode()).hexdigest()

    def check(self, path: pathlib.Path, flags: list[str]) -> str:
        stamp = self.stamp(str(path), flags)
        if stamp and stamp.exists():
            return "known"
        done = subprocess.run(self.command(str(path), flags), stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True, check=False)
        if done.returncode != 0:
            print(f"{path}: status {done.returncode}\n{done.stdout}", flush=True)
            return "failed"
        if stamp:
            self.passed.mkdir(parents=True, exist_ok=True)
            stamp.touch()
        return "passed"

    def passes(self, paths: Sequence[pathlib.Path], flags: dict[pathlib.Path, list[str]]) -> bool:
        with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
            results = list(pool.map(lambda path: self.check(path, flags[path]), paths))
        print(f"{len(results)} files: {results.count('known')} unchanged since they passed, "
              f"{results.count('passed')} passed, {results.count('failed')} with findings")
        return bool(results) and "failed" not in results


def version_of(program: str) -> str:
    """Without the line that names this machine's processor."""
    return subprocess.check_output([program, "--version"], text=True).partition("Host CPU")[0]

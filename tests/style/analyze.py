# SPDX-License-Identifier: Apache-2.0
"""Runs clang's static analyser, with its default checkers, and fails if it finds anything."""
import argparse
import concurrent.futures
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys

import lint

CLANG = "clang-14"
# The steps explored for each function. The default of 225,000 is lowered to fit the tier's six minutes.
MAX_NODES = 30000
OPTIONS = ("--analyze", "--analyzer-output", "text", "-Wno-everything", "-fno-caret-diagnostics",
           "-Xanalyzer", "-analyzer-werror", "-Xanalyzer", "-analyzer-config", "-Xanalyzer", f"max-nodes={MAX_NODES}",
           "-include", str(lint.STYLE / "analyzer_model.h"))


def read_flags(build: pathlib.Path) -> dict[pathlib.Path, list[str]]:
    """The compiler flags of each source file, without the warnings, which are the build's job."""
    flags: dict[pathlib.Path, list[str]] = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        flags.setdefault(pathlib.Path(entry["file"]).resolve(),
                         [word for word in words[1:words.index("-o")] if not word.startswith("-W")])
    return flags


def is_clean(path: pathlib.Path, flags: list[str]) -> bool:
    done = subprocess.run([CLANG, *flags, *OPTIONS, path], capture_output=True, text=True, check=False)
    print(done.stderr, end="", flush=True)
    return done.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="*", type=pathlib.Path,
                        help="C files; by default those of src/ that older-files.txt does not name")
    parser.add_argument("--build", type=pathlib.Path, default=lint.ROOT / "build/debug", help="a configured build")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    arguments = parser.parse_args()
    if not shutil.which(CLANG):
        lint.skip(f"there is no {CLANG}: other versions find other things")
    flags = read_flags(arguments.build)
    paths = [path.resolve() for path in arguments.files]
    for path in paths:
        if path not in flags:
            parser.error(f"{arguments.build} does not compile {path}")
    paths = paths or [lint.ROOT / name for name in lint.new_files("c")
                      if name.startswith("src/") and lint.ROOT / name in flags]
    with concurrent.futures.ThreadPoolExecutor(arguments.jobs) as pool:
        results = list(pool.map(lambda path: is_clean(path, flags[path]), paths))
    print(f"{len(results)} files analysed, {results.count(False)} with findings")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())

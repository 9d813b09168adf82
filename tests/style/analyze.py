# SPDX-License-Identifier: Apache-2.0
"""Runs clang's static analyser, with its default checkers, and fails if it finds anything."""
import argparse
import pathlib
import shutil
import sys

import c_checker
import lint
from c_checker import CLANG

# The steps explored for each function. With the default of 225,000, it would take several times as long.
MAX_NODES = 30000
MODEL = lint.STYLE / "analyzer_model.h"
OPTIONS = ("--analyze", "--analyzer-output", "text", "-Wno-everything", "-fno-caret-diagnostics",
           "-Xanalyzer", "-analyzer-werror", "-Xanalyzer", "-analyzer-config", "-Xanalyzer", f"max-nodes={MAX_NODES}",
           "-Xanalyzer", "-analyzer-disable-checker=unix.BlockInCriticalSection")  # it overlooks MSG_DONTWAIT
# These parse strangers' files, so they are read even if older-files.txt names them.
PARSERS = ("src/adapters/codecs/**/*.c", "src/http/uploads/multipart*.c")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="*", type=pathlib.Path,
                        help="C files; by default the codecs, the multipart parser, and the files of src/ that "
                             "older-files.txt does not name")
    parser.add_argument("--build", type=pathlib.Path, default=lint.ROOT / "build/release", help="a configured build")
    arguments = parser.parse_args()
    if not shutil.which(CLANG):
        lint.skip(f"there is no {CLANG}: other versions find other things")
    flags = {path: [*words, "-include", str(MODEL)] for path, words in c_checker.read_flags(arguments.build).items()}
    paths = [path.resolve() for path in arguments.files]
    for path in paths:
        if path not in flags:
            parser.error(f"{arguments.build} does not compile {path}")
    if not paths:
        wanted = {lint.ROOT / name for name in lint.new_files("c") if name.startswith("src/")}
        wanted.update(*map(lint.ROOT.glob, PARSERS))
        paths = sorted(wanted & flags.keys())
    analyser = c_checker.Checker(lambda path, options: [CLANG, *options, *OPTIONS, path], c_checker.version_of(CLANG))
    return 0 if analyser.passes(paths, flags) else 1


if __name__ == "__main__":
    sys.exit(main())

# SPDX-License-Identifier: Apache-2.0
"""Running the `image-cluster-ai` executable: as the command, and for the search index and collections."""

import csv
import json
import os
import subprocess
import sys
import tempfile
import warnings
from contextlib import ExitStack
from typing import Any, NoReturn

from .errors import program_error
from .home import HOME

_PROGRAM = "image-cluster-ai"
_PATH = HOME / "bin" / _PROGRAM
_VOCABULARY = "--vocabulary="


def main() -> NoReturn:
    """Replace this process with the program."""
    os.execv(_PATH, [_PROGRAM, *sys.argv[1:]])


def _shortened(argument: str | os.PathLike[str], files: ExitStack) -> str | os.PathLike[str]:
    """A list of preferred names goes into a file, because Linux limits an argument to 128 KiB."""
    if not (isinstance(argument, str) and argument.startswith(_VOCABULARY) and "\n" in argument):
        return argument
    path = os.path.join(files.enter_context(tempfile.TemporaryDirectory()), "names.csv")
    names = argument.removeprefix(_VOCABULARY).splitlines()
    with open(path, "w", encoding="utf-8", newline="") as file:
        csv.writer(file, quoting=csv.QUOTE_ALL).writerows([name] for name in ("name", *names))
    return _VOCABULARY + path


def run(*arguments: str | os.PathLike[str]) -> str:
    """Run the program and return its output. Ctrl-C reaches it too."""
    with ExitStack() as files:
        done = subprocess.run([_PATH, *(_shortened(argument, files) for argument in arguments)],
                              stdin=subprocess.DEVNULL, capture_output=True, check=False)
    if done.returncode:
        sentence = done.stderr.decode(errors="replace").strip().removeprefix(f"{_PROGRAM}: ")
        raise program_error(sentence, done.returncode)
    for warning in done.stderr.decode(errors="replace").split(f"{_PROGRAM}: warning: ")[1:]:
        warnings.warn(warning.replace(f"{_PROGRAM}: ", "").strip(), stacklevel=4)
    return done.stdout.decode()


def ask(command: str, *arguments: str | os.PathLike[str]) -> Any:
    """Run a command and return its parsed JSON output."""
    return json.loads(run(command, "--format=json", *arguments))

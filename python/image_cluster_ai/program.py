# SPDX-License-Identifier: Apache-2.0
"""Running the `image-cluster-ai` executable: as the command, and for the search index and collections."""

import json
import os
import subprocess
import sys
from typing import Any, NoReturn

from .errors import program_error
from .home import HOME

_PROGRAM = "image-cluster-ai"
_PATH = HOME / "bin" / _PROGRAM


def main() -> NoReturn:
    """Replace this process with the program."""
    os.execv(_PATH, [_PROGRAM, *sys.argv[1:]])


def run(*arguments: str | os.PathLike[str]) -> str:
    """Run the program and return its output. Ctrl-C reaches it too."""
    done = subprocess.run([_PATH, *arguments], stdin=subprocess.DEVNULL, capture_output=True, check=False)
    if done.returncode:
        sentence = done.stderr.decode(errors="replace").strip().removeprefix(f"{_PROGRAM}: ")
        raise program_error(sentence, done.returncode)
    return done.stdout.decode()


def ask(command: str, *arguments: str | os.PathLike[str]) -> Any:
    """Run a command and return its parsed JSON output."""
    return json.loads(run(command, "--format=json", *arguments))

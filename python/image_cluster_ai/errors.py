# SPDX-License-Identifier: Apache-2.0
"""Exceptions and warnings."""

import re

INVALID_INPUT = 2
NO_IMAGE = 3
NOT_FOUND = 5
OUT_OF_MEMORY = 6

# Commands in backticks and the user's own words in quotes match first, so that their flags stay.
_FLAG = re.compile(r'`[^`]*`|"[^"]*"|(?<![^\s(])--([a-z]+(?:-[a-z]+)*)')


class Error(Exception):
    """The base class of this package's errors. `code` is the command line's exit code for the same failure."""

    def __init__(self, sentence: str, code: int = INVALID_INPUT) -> None:
        super().__init__(sentence)
        self.code = code
        self.with_flags = sentence  # the message for a command line


class InvalidInputError(Error, ValueError):
    """An option, a path or another argument is invalid."""


class ChangedError(Error):
    """The collection changed on the server between reading its revision and writing."""


class UnknownWordsWarning(UserWarning):
    """A text search did not understand `words`, and corrected them or matched them against names and keywords."""

    def __init__(self, words: list[str]) -> None:
        super().__init__("Unknown words were corrected, or matched only against names and keywords: " + ", ".join(f'"{word}"' for word in words))
        self.words = words


class NewClassWarning(UserWarning):
    """relabel() or answer() was given a class that no image has yet, which may be a typing mistake."""


def make_error(sentence: str, code: int) -> Error:
    return (InvalidInputError if code == INVALID_INPUT else Error)(sentence, code)


def program_error(sentence: str, code: int) -> Error:
    """The program's error, with Python's arguments in place of its flags: min_cluster_size for --min-cluster-size."""
    text = sentence.replace("Use --recursive", "Use recursive=True")
    error = make_error(_FLAG.sub(lambda found: found[1].replace("-", "_") if found[1] else found[0], text), code)
    error.with_flags = sentence
    return error

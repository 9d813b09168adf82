# SPDX-License-Identifier: Apache-2.0
"""Exceptions and warnings."""

INVALID_INPUT = 2
NO_IMAGE = 3
NOT_FOUND = 5
OUT_OF_MEMORY = 6


class Error(Exception):
    """The base class of this package's errors. `code` is the command line's exit code for the same failure."""

    def __init__(self, sentence: str, code: int = INVALID_INPUT) -> None:
        super().__init__(sentence)
        self.code = code


class InvalidInputError(Error, ValueError):
    """An option, a path or another argument is invalid."""


class ChangedError(Error):
    """The collection changed on the server between reading its revision and writing."""


class UnknownWordsWarning(UserWarning):
    """A text search did not understand `words`, and corrected them or matched them against names and keywords."""

    def __init__(self, words: list[str]) -> None:
        super().__init__("Unknown words were corrected, or matched only against names and keywords: " + ", ".join(f'"{word}"' for word in words))
        self.words = words


def make_error(sentence: str, code: int) -> Error:
    return (InvalidInputError if code == INVALID_INPUT else Error)(sentence, code)

# SPDX-License-Identifier: Apache-2.0
"""What the program says when something fails, as exceptions."""

INVALID_INPUT = 2
NO_IMAGE = 3
NOT_FOUND = 5


class Error(Exception):
    """A sentence of the program's. `code` is the exit code that the command line gives for it."""

    def __init__(self, sentence: str, code: int = INVALID_INPUT) -> None:
        super().__init__(sentence)
        self.code = code


class InvalidInputError(Error, ValueError):
    """An option, a path or another argument is wrong."""


class UnknownWordsWarning(UserWarning):
    """A text search did not understand `words`, and corrected them or looked for them in names and keywords."""

    def __init__(self, words: list[str]) -> None:
        super().__init__("Not understood, so corrected or looked for in names and keywords: " + ", ".join(f'"{word}"' for word in words))
        self.words = words


def make_error(sentence: str, code: int) -> Error:
    return (InvalidInputError if code == INVALID_INPUT else Error)(sentence, code)

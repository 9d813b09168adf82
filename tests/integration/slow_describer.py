# SPDX-License-Identifier: Apache-2.0
"""A describer that looks at pictures and answers when the test lets it: a mock captioning server."""
import threading
import unittest
from typing import Any

from test_openai import stand_in


class SlowDescriber:
    """`flags` make a server use it. Its texts begin with PREFIX, and wait while `answers` is cleared."""
    PREFIX = "caption"

    def __init__(self, test: unittest.TestCase) -> None:
        self.answers = threading.Event()
        self.is_asked = threading.Event()
        context = stand_in(reply=self._reply)
        self.server = context.__enter__()
        self.flags = ("--openai-url", self.server.url, "--openai-model", "seer")
        test.addCleanup(context.__exit__, None, None, None)
        test.addCleanup(self.answers.set)

    def _reply(self, number: int) -> tuple[int, Any]:
        self.is_asked.set()
        self.answers.wait()
        return 200, self.server.names(number, lambda i: f"{self.PREFIX} {number}.{i}")

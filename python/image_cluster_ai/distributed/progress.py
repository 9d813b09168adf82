# SPDX-License-Identifier: Apache-2.0
"""Progress on standard error: one line that updates on a terminal, an occasional line in a log."""

import datetime
import sys
import time

_LOG_EVERY_S = 30


def _duration(seconds: float) -> str:
    return str(datetime.timedelta(seconds=round(seconds)))


class Progress:
    def __init__(self, is_wanted: bool) -> None:
        self._is_wanted = is_wanted
        self._is_line_open = False
        self._start = self._stage_start = self._logged = time.monotonic()

    def stage(self, text: str) -> None:
        self._stage_start = self._logged = time.monotonic()
        self.close()
        self._print(text, "\n")

    def count(self, n_rows: int, n_shards: int, total: int | None) -> None:
        """What the current stage has done so far."""
        now = time.monotonic()
        elapsed = max(now - self._stage_start, 1e-3)
        text = f"  {n_shards:,}{f' of {total:,}' if total else ''} shards, {n_rows:,} images, {n_rows / elapsed:,.0f} per second"
        if total and 0 < n_shards < total:
            text += f", {_duration(elapsed * (total - n_shards) / n_shards)} left"
        if sys.stderr.isatty():
            self._is_line_open = self._is_wanted
            self._print(text, "\033[K\r")
        elif now - self._logged >= _LOG_EVERY_S or n_shards == total:
            self._logged = now
            self._print(text, "\n")

    def close(self) -> None:
        if self._is_line_open:
            print(file=sys.stderr)
            self._is_line_open = False

    def _print(self, text: str, end: str) -> None:
        if self._is_wanted:
            print(f"[{_duration(time.monotonic() - self._start)}] {text}", end=end, file=sys.stderr, flush=True)

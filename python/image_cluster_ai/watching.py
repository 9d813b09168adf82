# SPDX-License-Identifier: Apache-2.0
"""Long library calls: Ctrl-C cancels them, and they show a progress bar if tqdm is installed."""

import contextlib
import ctypes
import importlib.util
import sys
from collections.abc import Iterator
from concurrent import futures
from typing import Any

from . import native

_REDRAW_INTERVAL_S = 0.1
_BAR_DELAY_S = 1


def in_notebook() -> bool:
    """Whether this runs in a Jupyter kernel, which displays results as HTML."""
    shell = getattr(sys.modules.get("IPython"), "get_ipython", lambda: None)()
    return shell is not None and hasattr(shell, "kernel")


def _make_bar() -> Any:
    from tqdm.auto import tqdm

    # None shows the bar only on a terminal.
    return tqdm(delay=_BAR_DELAY_S, leave=False, disable=False if in_notebook() else None)


class Bar:
    """A progress bar for work in stages."""

    def __init__(self, is_wanted: bool) -> None:
        self._stage = ""
        self._bar = _make_bar() if is_wanted and importlib.util.find_spec("tqdm") else None

    def show(self, stage: str, done: int, total: int) -> None:
        if self._bar is None or self._bar.disable:
            return
        if stage != self._stage:
            self._stage = stage
            self._bar.set_description(stage, refresh=False)
            self._bar.reset()
        self._bar.total = total or None
        self._bar.update(done - self._bar.n)

    def close(self) -> None:
        if self._bar is not None:
            self._bar.close()


class Watch:
    """Python does not handle signals during a native call, so the library runs in another thread while this one waits."""

    def __init__(self, progress: bool) -> None:
        self._step = native.STEP(self._on_progress)  # kept as long as the library may call it
        self.monitor = ctypes.byref(native.Monitor(self._step, None))
        self._is_cancelled = False
        self._progress = (b"", 0, 0)
        self._bar = Bar(progress)
        self._thread = futures.ThreadPoolExecutor(1)

    def _on_progress(self, _context: int | None, stage: bytes, done: int, total: int) -> int:
        self._progress = (stage, done, total)
        return not self._is_cancelled

    def call(self, name: str, *arguments: object) -> str:
        """native.call() that can be interrupted."""
        work = self._thread.submit(native.call, name, *arguments)
        try:
            while not futures.wait([work], _REDRAW_INTERVAL_S).done:
                stage, done, total = self._progress
                self._bar.show(stage.decode(), done, total)
            return work.result()
        except BaseException:
            self._is_cancelled = True
            while not work.done():  # The cancelled call must end before its arguments are freed.
                with contextlib.suppress(KeyboardInterrupt):
                    futures.wait([work])
            raise

    def close(self) -> None:
        self._thread.shutdown()
        self._bar.close()


@contextlib.contextmanager
def watch(progress: bool) -> Iterator[Watch]:
    watching = Watch(progress)
    try:
        yield watching
    finally:
        watching.close()

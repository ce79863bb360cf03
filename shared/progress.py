"""Show the progress of a command's long work on standard error.

Any code marks its long work with `track_progress`. That shows nothing unless the program runs inside `show_progress`,
as the command line does. A thread draws the line, so its clock runs while the work blocks. Only the standard library is
imported here, because the imports of a command are part of its long work.
"""

import os
import sys
import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout, suppress
from dataclasses import dataclass, field
from typing import Any, TextIO, cast

DELAY_BEFORE_SHOWING_PROGRESS_SECONDS = 2.0
"""The progress line appears in a terminal once the command has printed nothing for this long."""
LOG_INTERVAL_SECONDS = 15.0
REDRAW_INTERVAL_SECONDS = 0.2
BAR_WIDTH_COLUMNS = 12
DEFAULT_TERMINAL_COLUMNS = 80
ERASE_LINE_SEQUENCE = "\r\x1b[K"


@dataclass(eq=False)
class Progress:
    """The progress of one long-running task, as shown on the command line. The task updates these fields.

    - `total`: None if it is not known. The line then has no bar.
    - `unit`: what `done` and `total` count, in the plural.
    - `is_logged`: also report progress if standard error is a file or a pipe. It is off by default, because programs
      parse that output.
    """

    title: str
    total: int | None = None
    unit: str = ""
    done: int = 0
    is_logged: bool = False


def format_progress(progress: Progress, seconds: float, columns: int | None = None) -> str:
    """Return the progress line for a terminal that is `columns` wide or, without `columns`, for a log."""
    count = f"{progress.done:,} of {progress.total:,}" if progress.total else f"{progress.done:,}"
    figures = "{}:{:02}".format(*divmod(int(seconds), 60))
    if progress.total or progress.done:
        figures = f"{count} {progress.unit}  {figures}"
    if columns is None:
        return f"{progress.title}  {figures}"
    room = columns - len(figures) - 3  # Some terminals wrap a line that reaches the last column.
    title = progress.title if len(progress.title) <= room else f"{progress.title[: max(room - 3, 0)]}..."
    if progress.total and len(title) + BAR_WIDTH_COLUMNS + 4 <= room:
        filled = BAR_WIDTH_COLUMNS * min(progress.done, progress.total) // progress.total
        title += f"  [{'#' * filled:-<{BAR_WIDTH_COLUMNS}}]"
    return f"{title}  {figures}"[: columns - 1]


@dataclass
class ProgressDisplay:
    """Draws the progress line of the most recently started task.

    A background thread redraws the line, and stops when no task is running.
    """

    stream: TextIO
    is_terminal: bool
    lock: threading.RLock = field(default_factory=threading.RLock)
    _running_tasks: list[Progress] = field(default_factory=list)
    _thread: threading.Thread | None = None
    _started_at: float = 0.0
    _printed_at: float = 0.0
    _is_drawn: bool = False
    _is_line_unfinished: bool = False

    def add(self, progress: Progress) -> None:
        """Start showing a task's progress. If the task directly follows another, the elapsed time is not reset."""
        with self.lock:
            if not self._running_tasks:
                # An earlier prompt's line was ended by the user's Enter, which is not part of our output.
                self._is_line_unfinished = False
            self._running_tasks.append(progress)
            if self._thread is None and (self.is_terminal or progress.is_logged):
                self._started_at = self._printed_at = time.monotonic()
                self._thread = threading.Thread(target=self._redraw_until_idle, name="progress", daemon=True)
                self._thread.start()

    def remove(self, progress: Progress) -> None:
        with self.lock:
            self._running_tasks.remove(progress)
            if not self._running_tasks:
                self._erase_progress_line()

    def write_output(self, stream: TextIO, text: str) -> int:
        """Erase the progress line and write the command's own output. The line returns once the output pauses."""
        with self.lock:
            if text:
                self._erase_progress_line()
                self._printed_at, self._is_line_unfinished = time.monotonic(), not text.endswith("\n")
            return stream.write(text)

    def redraw(self, now: float) -> None:
        if not self._running_tasks or self._is_line_unfinished:
            return
        progress, seconds, silence = self._running_tasks[-1], now - self._started_at, now - self._printed_at
        if self.is_terminal and silence >= DELAY_BEFORE_SHOWING_PROGRESS_SECONDS:
            self._write(ERASE_LINE_SEQUENCE + format_progress(progress, seconds, self._measure_terminal_width()))
            self._is_drawn = True
        elif not self.is_terminal and silence >= LOG_INTERVAL_SECONDS and any(p.is_logged for p in self._running_tasks):
            self._write(f"{format_progress(progress, seconds)}\n")
            self._printed_at = now

    def _redraw_until_idle(self) -> None:
        while True:
            time.sleep(REDRAW_INTERVAL_SECONDS)
            with self.lock:
                if not self._running_tasks:
                    self._thread = None
                    return
                self.redraw(time.monotonic())

    def _measure_terminal_width(self) -> int:
        try:
            return os.get_terminal_size(self.stream.fileno()).columns or DEFAULT_TERMINAL_COLUMNS
        except OSError:
            return DEFAULT_TERMINAL_COLUMNS

    def _erase_progress_line(self) -> None:
        if self._is_drawn:
            self._write(ERASE_LINE_SEQUENCE)
            self._is_drawn = False

    def _write(self, text: str) -> None:
        with suppress(OSError):  # A closed terminal or a full disk must not stop the work.
            self.stream.write(text)
            self.stream.flush()


_display: ProgressDisplay | None = None


@dataclass(eq=False)
class _ProgressAwareOutputStream:
    """Wraps standard output or standard error, and erases the progress line before anything is printed."""

    stream: TextIO

    def write(self, text: str) -> int:
        return _display.write_output(self.stream, text) if _display else self.stream.write(text)

    def writelines(self, lines: Iterable[str]) -> None:
        self.write("".join(lines))

    def __getattr__(self, name: str) -> Any:
        return getattr(self.stream, name)


@contextmanager
def track_progress(
    title: str, total: int | None = None, unit: str = "", *, is_logged: bool = False
) -> Iterator[Progress]:
    """Report the progress of a long-running block or, when used as a decorator, of a synchronous function.

    Do not prompt the user inside it.
    """
    progress, display = Progress(title, total, unit, is_logged=is_logged), _display
    if display:
        display.add(progress)
    try:
        yield progress
    finally:
        if display:
            display.remove(progress)


@contextmanager
def show_progress() -> Iterator[None]:
    """Display the progress of any `track_progress` block that runs inside this block."""
    global _display
    with ExitStack() as restore:
        if sys.stdout and sys.stderr:  # Either may be closed.
            _display = ProgressDisplay(sys.stderr, sys.stderr.isatty() and os.environ.get("TERM") != "dumb")
            restore.callback(_disable_progress_display)
        if _display and _display.is_terminal:
            restore.enter_context(redirect_stdout(cast("TextIO", _ProgressAwareOutputStream(sys.stdout))))
            restore.enter_context(redirect_stderr(cast("TextIO", _ProgressAwareOutputStream(sys.stderr))))
        yield


def _disable_progress_display() -> None:
    global _display
    _display = None


def _pause_display_before_fork() -> None:
    """Take the display's lock before a fork.

    If its thread were writing, the child would inherit a stream lock that is never freed.
    """
    if _display:
        _display.lock.acquire()


def _resume_display_after_fork() -> None:
    if _display:
        _display.lock.release()


os.register_at_fork(
    before=_pause_display_before_fork,
    after_in_parent=_resume_display_after_fork,
    after_in_child=_disable_progress_display,
)

"""Tests of the line that shows a command's long work."""

import builtins
import sys
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from io import StringIO
from types import SimpleNamespace
from typing import Any

import pytest
import typer

from reglament.cli import app
from shared import progress
from shared.progress import (
    ERASE_LINE_SEQUENCE,
    Progress,
    ProgressDisplay,
    format_progress,
    show_progress,
    track_progress,
)


class Terminal(StringIO):
    def isatty(self) -> bool:
        return True


def redraw_after(seconds: float) -> None:
    assert progress._display
    progress._display.redraw(seconds)


@pytest.fixture(autouse=True)
def stopped_clock_and_no_drawing_thread(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(progress, "time", SimpleNamespace(monotonic=lambda: 0.0))
    monkeypatch.setattr(ProgressDisplay, "_redraw_until_idle", lambda _: None)
    monkeypatch.setenv("TERM", "xterm")


@contextmanager
def show_on(stream: StringIO) -> Iterator[StringIO]:
    """Send both standard streams to `stream`, as a terminal or `2>&1` does."""
    with redirect_stdout(stream), redirect_stderr(stream), show_progress():
        yield stream


@pytest.mark.parametrize(
    ("work", "columns", "line"),
    [
        (Progress("Saving"), 80, "Saving  1:05"),
        (Progress("Saving", unit="rows", done=12000), 80, "Saving  12,000 rows  1:05"),
        (Progress("Saving", 4, "files", 1), 80, "Saving  [###---------]  1 of 4 files  1:05"),
        (Progress("Saving", 4, "files", 1), None, "Saving  1 of 4 files  1:05"),
        (Progress("Saving the files", 4, "files", 1), 30, "Saving...  1 of 4 files  1:05"),
    ],
)
def test_line_has_a_bar_only_for_a_known_total_and_fits_the_terminal(
    work: Progress, columns: int | None, line: str
) -> None:
    assert format_progress(work, 65.7, columns) == line


def test_terminal_shows_the_innermost_work_after_two_seconds_and_is_left_clean() -> None:
    with show_on(Terminal()) as terminal, track_progress("Starting"):
        redraw_after(0)
        assert terminal.getvalue() == ""
        with track_progress("Migrating"):
            redraw_after(2)
        redraw_after(3)
    assert [line.partition("  0:")[0] for line in terminal.getvalue().split(ERASE_LINE_SEQUENCE)] == [
        "",
        "Migrating",
        "Starting",
        "",
    ]


def test_output_replaces_the_line_and_an_unfinished_line_is_not_overwritten() -> None:
    with show_on(Terminal()) as terminal, track_progress("Checking"):
        redraw_after(2)
        typer.echo("a difference")
        redraw_after(0)
        sys.stderr.write("Continue? ")
        redraw_after(60)
    assert terminal.getvalue().split(ERASE_LINE_SEQUENCE)[2:] == ["a difference\nContinue? "]


def test_work_after_an_answered_prompt_shows_its_line() -> None:
    with show_on(Terminal()) as terminal:
        sys.stdout.write("Time zone: ")
        with track_progress("Copying"):
            redraw_after(2)
    assert f"{ERASE_LINE_SEQUENCE}Copying" in terminal.getvalue()


@pytest.mark.parametrize(
    ("arguments", "slow_module"),
    [
        (["backup", "folder"], "reglament.storage.backup"),
        (["restore", "folder", "--check"], "reglament.storage"),
        (["check"], "reglament.requirements_check"),
    ],
)
def test_command_shows_a_line_while_it_imports_its_code(
    monkeypatch: pytest.MonkeyPatch, arguments: list[str], slow_module: str
) -> None:
    import_module = builtins.__import__

    def exit_at_slow_import(name: str, *args: Any, **kwargs: Any) -> Any:
        if name == slow_module:
            redraw_after(2)
            raise typer.Exit
        return import_module(name, *args, **kwargs)

    monkeypatch.setattr("reglament.foreground.stop_on_sigterm", lambda: None)
    monkeypatch.setattr(builtins, "__import__", exit_at_slow_import)
    with show_on(Terminal()) as terminal:
        app(arguments, standalone_mode=False)
    assert f"{ERASE_LINE_SEQUENCE}Loading Reglament" in terminal.getvalue()


@pytest.mark.parametrize(("is_logged", "titles"), [(False, []), (True, ["Migrating", "Migrating"])])
def test_pipe_gets_an_occasional_plain_line_only_for_logged_work(is_logged: bool, titles: list[str]) -> None:
    with show_on(StringIO()) as log, track_progress("Starting", is_logged=is_logged), track_progress("Migrating"):
        for seconds in (3, 16, 20, 32):
            redraw_after(seconds)
    assert [line.partition("  0:")[0] for line in log.getvalue().splitlines()] == titles

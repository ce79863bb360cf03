"""Tests for the command line as a whole: import time, help texts and argument validation."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
import typer
from typer.main import get_command

from reglament.cli import app
from reglament.operate.rest import run_async_or_exit_on_error
from tests.support.cli import REGLAMENT_EXECUTABLE, run_reglament
from tests.support.terminal import run_in_terminal

SLOW_IMPORTS = {"asyncio", "asyncpg", "click", "cryptography", "holidays", "httpx", "pydantic", "rich", "yaml"}


def test_cli_does_not_import_slow_libraries_at_startup() -> None:
    code = "import sys, reglament.cli; print(*sys.modules)"
    loaded_modules = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout
    assert SLOW_IMPORTS & set(loaded_modules.split()) == set()


def walk_commands(group: Any, name: str = "reglament") -> Iterator[tuple[str, Any]]:
    for child_name, command in getattr(group, "commands", {}).items():
        yield f"{name} {child_name}", command
        yield from walk_commands(command, f"{name} {child_name}")


def test_every_command_and_parameter_has_help_text() -> None:
    all_commands = dict(walk_commands(get_command(app)))
    undocumented = [name for name, command in all_commands.items() if not command.help]
    undocumented += [
        f"{name} {param.name}" for name, command in all_commands.items() for param in command.params if not param.help
    ]
    assert undocumented == []


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (("account", "add", "Asel", "--role", "clerk@karaganda-region"), ("clerk", "chancellery")),
        (("body", "appoint", "1", "2", "president", "2019-11-01", "Asel"), ("president", "deputy")),
        (("backup", "there", "--service", "comission"), ("comission", "commission")),
        (("rebuild", "notifications", "cabinet"), ("notifications", "'notification'")),
    ],
)
def test_invalid_choice_error_lists_the_valid_choices(words: tuple[str, ...], expected: tuple[str, ...]) -> None:
    result = run_reglament(*words, COLUMNS="300")
    assert result.returncode == 2
    assert [word for word in expected if word not in result.stderr] == []


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, ("✗ PostgreSQL, installation", "`reglament run` makes one")),
        ({"KAFKA_BOOTSTRAP": "127.0.0.1:{closed}"}, ("✗ Kafka, secrets", "`reglament secrets` creates")),
        ({"POSTGRES_HOST": "127.0.0.1", "POSTGRES_PORT": "abc"}, ("POSTGRES_PORT: write a whole number",)),
    ],
)
def test_check_command_reports_problems_without_an_installation(
    variables: dict[str, str], expected: tuple[str, ...], tmp_path: Path, closed_port: int
) -> None:
    overrides = {name: value.format(closed=closed_port) for name, value in variables.items()}
    result = run_reglament("check", REGLAMENT_HOME=tmp_path, **overrides)
    assert result.returncode != 0
    assert [words for words in expected if words not in result.stdout + result.stderr] == []


@pytest.mark.parametrize(
    ("role", "form"),
    [
        ("evaluated-body", "evaluated-body@BODY"),
        ("evaluated-body@health", "evaluated-body@BODY"),
        ("reporter@050140000011", "reporter@BIN@BODY"),
        ("operator@karaganda-region", "operator"),
        ("reporter@123@c77493bc-f41a-41a5-a8b9-c6f8a30d2691", "reporter@BIN@BODY"),
    ],
)
def test_account_add_rejects_a_badly_scoped_role_before_prompting(role: str, form: str) -> None:
    result = run_reglament("account", "add", "Asel", "--role", role, COLUMNS="300")
    assert result.returncode == 2
    assert f"write {form}" in result.stderr
    assert "IIN" not in result.stderr


def test_invalid_choice_error_starts_with_the_wrong_value() -> None:
    result = run_reglament("draw", "sozak-2015/hardship", "--kind", "chart", COLUMNS="300")
    assert "Invalid value for '--kind': 'chart' is not one of 'directory', 'interaction'." in result.stderr


@pytest.mark.parametrize("words", [(), ("draw",), ("account", "add")])
def test_help_shows_no_value_for_a_flag(words: tuple[str, ...]) -> None:
    lines = run_reglament(*words, "--help", COLUMNS="300").stdout.splitlines()
    assert "│ --help Show this message and exit. │" in [" ".join(line.split()) for line in lines]
    assert [line for line in lines if "<bool>" in line] == []


def test_help_breaks_lines_only_at_the_terminals_edge() -> None:
    result = run_reglament("act", "new", "--help", COLUMNS="300")
    assert "Everything else is copied. Marks in the files show" in result.stdout


def test_half_erased_letter_in_a_password_is_named(tmp_path: Path) -> None:
    command = [REGLAMENT_EXECUTABLE, "account", "add", "Asel", "--role", "auditor"]
    output = run_in_terminal(command, {"IIN": "711109300033", "Password": "\udcd0secret"}, tmp_path)
    assert ("has a broken character" in output, "Traceback" in output) == (True, False)


def test_half_erased_letter_in_a_request_is_named(capsys: pytest.CaptureFixture[str]) -> None:
    async def build_request() -> httpx.Request:
        return httpx.Request("POST", "/accounts", json={"name": "Иван\udcd0"})

    with pytest.raises(typer.Exit):
        run_async_or_exit_on_error(build_request(), title=None)
    assert "has a broken character" in capsys.readouterr().err

"""Runs the command line in the test's process."""

from pathlib import Path

from typer.testing import CliRunner, Result

from reglament.cli import app


def run_cli(*arguments: str | Path) -> Result:
    return CliRunner().invoke(app, [str(a) for a in arguments])

"""Output helpers for commands: text for people, or JSON with `--json`."""

import json
from collections.abc import Callable, Iterable
from typing import Annotated, Any

import typer

JsonOutputOption = Annotated[bool, typer.Option("--json", help="Print JSON instead of text.")]


def print_result(result: Any, as_json: bool, format_text: Callable[[Any], str]) -> None:
    """Print the result as JSON, or as the text that `format_text` makes of it."""
    if as_json:
        print_json(result)
    else:
        typer.echo(format_text(result))


def print_json(result: Any) -> None:
    typer.echo(json.dumps(result, ensure_ascii=False))


def print_lines(lines: Iterable[str]) -> None:
    for line in lines:
        typer.echo(line)


def format_indented_json(result: Any) -> str:
    return json.dumps(result, ensure_ascii=False, indent=2)

"""What commands print, for people and for programs."""

import json
from collections.abc import Callable, Iterable
from typing import Annotated, Any

import typer

AsJson = Annotated[bool, typer.Option("--json", help="Print JSON instead of text.")]


def print_result(result: Any, as_json: bool, format_text: Callable[[Any], str]) -> None:
    """`text` words it for people."""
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

"""Corrects Typer's help and error messages for all commands.

Typer keeps the classes of its commands and contexts private, hence `Any`.
"""

import re
from inspect import cleandoc
from traceback import walk_tb
from typing import Any

import typer
from typer.core import TyperGroup, TyperOption

BROKEN_CHARACTER_MESSAGE = "What you typed has a broken character, or the terminal does not use UTF-8. Type it again."


class RootGroup(TyperGroup):
    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        _correct_help(self, ctx)
        return super().parse_args(ctx, args)

    def invoke(self, ctx: Any) -> Any:
        try:
            return super().invoke(ctx)
        except typer.BadParameter as error:
            error.message = error.message.removeprefix("Value error, ")  # Pydantic's name for the kind of error
            raise
        except UnicodeDecodeError as error:  # In some terminals, Backspace erases only half of a Cyrillic letter.
            if not _is_raised_at_prompt(error):
                raise
            typer.echo(BROKEN_CHARACTER_MESSAGE, err=True)
            raise typer.Exit(2) from None


def _correct_help(command: Any, context: typer.Context) -> None:
    """Join the lines of each paragraph, and hide the `<bool>` that Typer shows after a flag, which takes no value."""
    command.help = re.sub(r"(?<=\S)\n(?=\S)", " ", cleandoc(command.help or ""))
    for parameter in command.get_params(context):
        if isinstance(parameter, TyperOption) and parameter.is_flag:
            parameter.metavar = ""
    if isinstance(command, TyperGroup):
        for subcommand in command.commands.values():
            _correct_help(subcommand, context)


def _is_raised_at_prompt(error: Exception) -> bool:
    return any(frame.f_code is typer.prompt.__code__ for frame, _ in walk_tb(error.__traceback__))

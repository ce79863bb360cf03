"""Check a command line from the docs or a service file against the commands that `reglament` has."""

from typing import Any

from typer.main import get_command

from reglament.cli import app

CLI = get_command(app)


def is_valid_invocation(arguments: list[str]) -> bool:
    """Return whether `reglament` has the subcommands and options in these arguments."""
    command: Any = CLI
    for argument in arguments:
        if argument.startswith("-"):
            options = {name for parameter in command.params for name in (*parameter.opts, *parameter.secondary_opts)}
            if argument.partition("=")[0] not in {"--help", *options}:
                return False
        elif hasattr(command, "commands"):
            if argument not in command.commands:
                return False
            command = command.commands[argument]
    return True

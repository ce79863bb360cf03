"""The reference of the command line. Typer keeps the classes of its commands and parameters private, hence `Any`."""

from collections.abc import Iterator
from typing import Any

from typer.main import get_command

from docs.builder.reference.markup import escape_text, format_codes, format_table
from reglament.cli import app


def render_blocks() -> Iterator[str]:
    return _render_subcommands(get_command(app), ["reglament"])


def _render_subcommands(group: Any, group_words: list[str]) -> Iterator[str]:
    for name, command in sorted(group.commands.items()):
        words = [*group_words, name]
        yield f"{'#' * len(words)} {' '.join(words)}"
        yield escape_text(command.help)
        if hasattr(command, "commands"):
            yield from _render_subcommands(command, words)
        elif command.params:
            yield f"```text\n{' '.join([*words, *_list_usage_words(command.params)])}\n```"
            rows = [(format_codes(_list_names(parameter)), _describe(parameter)) for parameter in command.params]
            yield format_table(("Parameter", "Meaning"), rows)


def _list_usage_words(parameters: list[Any]) -> list[str]:
    arguments = [parameter for parameter in parameters if parameter.param_type_name == "argument"]
    words = [name if argument.required else f"[{name}]" for argument in arguments for name in _list_names(argument)]
    return words if arguments == parameters else [*words, "[OPTIONS]"]


def _list_names(parameter: Any) -> list[str]:
    value: str = parameter.metavar or parameter.opts[0].lstrip("-").upper()
    if parameter.param_type_name == "argument":
        return [value.strip("[]")]
    return [name if parameter.is_flag else f"{name} {value}" for name in (*parameter.opts, *parameter.secondary_opts)]


def _describe(parameter: Any) -> str:
    sentences = [parameter.help.removesuffix(".")] if parameter.help else []
    if choices := parameter.type_descriptor.choices:
        sentences.append(f"One of {format_codes(choices)}")
    if parameter.default and parameter.show_default:
        sentences.append(f"Default: `{parameter.default}`")
    if parameter.required and parameter.param_type_name == "option":
        sentences.append("Prompted if omitted" if parameter.prompt else "Required")
    return " ".join(f"{sentence}." for sentence in sentences)

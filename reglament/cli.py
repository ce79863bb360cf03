"""Entry point of the `reglament` command line: command groups, `run` and `demo`."""

import sys
from io import TextIOWrapper
from typing import Annotated

import typer

from reglament.distributed import commands as distributed
from reglament.law import commands as law
from reglament.operate import (
    accounts,
    acts,
    bodies,
    cases,
    clock,
    documents,
    eds,
    evaluations,
    health,
    installation,
    parked,
    processes,
)
from reglament.output import AsJson

app = typer.Typer(
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    help="Runs Kazakh public-service regulations end to end.",
)


def _add_help_section(heading: str, commands: typer.Typer | None = None, **groups: typer.Typer) -> None:
    """Register commands and command groups under one heading of `reglament --help`."""
    if commands:
        for command in commands.registered_commands:
            command.rich_help_panel = heading
        app.add_typer(commands)
    for name, group in groups.items():
        app.add_typer(group, name=name, rich_help_panel=heading)


_add_help_section("A case", cases.app)
_add_help_section("A case", documents.app)
_add_help_section("The regulations", law.app, procedures=law.procedures, act=acts.app)
_add_help_section("Who acts", account=accounts.app, provider=bodies.provider, body=bodies.app)
_add_help_section("An installation", installation.app, clock=clock.app, evaluation=evaluations.app)
_add_help_section("Whether all is well", health.app, parked=parked.app, eds=eds.app)
_add_help_section("Many processes", processes.app, process=distributed.app)


def main() -> None:
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")  # some terminals lack Kazakh letters
    app()


def _print_version(requested: bool) -> None:
    if requested:
        from importlib.metadata import version

        typer.echo(f"reglament {version('reglament')}")
        raise typer.Exit


@app.callback()
def reglament(
    _: Annotated[
        bool, typer.Option("--version", is_eager=True, callback=_print_version, help="Name the version.")
    ] = False,
) -> None:
    """Case management for Kazakhstan's public services."""


@app.command()
def run(
    demo: Annotated[
        bool, typer.Option("--demo", help="A demonstration installation; a new one runs a case first.")
    ] = False,
    mode: Annotated[str, typer.Option(help="embedded, or kafka (one process, facts copied by Kafka)")] = "embedded",
) -> None:
    """Start all services on 127.0.0.1:8000 and serve until Ctrl-C. Set PORT to use another port."""
    from reglament.embedded import running

    raise typer.Exit(running.run(demo, mode))


@app.command()
def demo(
    procedure: Annotated[str, typer.Option(help="Its code.")] = "karaganda-2019/new-business-ideas",
    channel: Annotated[str, typer.Option(help="paper or portal: by which the case goes")] = "paper",
    outcome: Annotated[str, typer.Option(help="granted or refused")] = "granted",
    case: Annotated[str | None, typer.Option(help="Any worked case of the procedure, by name.")] = None,
    mode: Annotated[str, typer.Option(help="embedded, or kafka (one process, facts copied by Kafka)")] = "embedded",
    url: Annotated[str | None, typer.Option(help="Where the demonstration of this home already serves.")] = None,
    as_json: AsJson = False,
) -> None:
    """Run one sample case from start to end and print its timeline.

    Uses a temporary data folder, or REGLAMENT_HOME if it is set. With --url, the case runs on a demo that is already
    running.
    """
    from reglament.embedded import running

    raise typer.Exit(running.demo(procedure, channel, case or outcome, mode, as_json, url))

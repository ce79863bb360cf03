"""Entry point of the `reglament` command line: command groups, `run` and `demo`."""

import sys
from io import TextIOWrapper
from typing import Annotated

import typer

from reglament.distributed import commands as distributed
from reglament.interpreter import tune_interpreter_for_startup
from reglament.law import commands as law
from reglament.operate import (
    accounts,
    acts,
    agencies,
    bodies,
    cases,
    clock,
    documents,
    eds,
    evaluations,
    health,
    installation,
    moving_in,
    parked,
    processes,
)
from reglament.output import JsonOutputOption
from reglament.root_group import RootGroup
from shared.progress import show_progress, track_progress

app = typer.Typer(
    cls=RootGroup,
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    help="Case management for Kazakhstan's public services.",
)


def _add_help_section(heading: str, commands: typer.Typer | None = None, **groups: typer.Typer) -> None:
    """Register commands and command groups under one heading of `reglament --help`."""
    if commands:
        for command in commands.registered_commands:
            command.rich_help_panel = heading
        app.add_typer(commands)
    for name, group in groups.items():
        app.add_typer(group, name=name, rich_help_panel=heading)


_add_help_section("Cases", cases.app)
_add_help_section("Cases", documents.app)
_add_help_section("Cases", moving_in.app)
_add_help_section("Regulations", law.app, procedures=law.procedures_app, act=acts.app)
_add_help_section(
    "Accounts and organisations",
    account=accounts.app,
    provider=bodies.service_provider_cli_app,
    body=bodies.app,
    agency=agencies.app,
)
_add_help_section("Installation", installation.app, clock=clock.app, evaluation=evaluations.app)
_add_help_section("Health and diagnostics", health.app, parked=parked.app, eds=eds.app)
distributed.app.callback()(processes.prepare_process_command)
_add_help_section("Distributed deployment", processes.app, process=distributed.app)


def main() -> None:
    tune_interpreter_for_startup()
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")  # some terminals lack Kazakh letters
    try:
        with show_progress():
            app()
    except Exception as error:
        from shared.operator_files import InvalidRegulation  # Slow to import, and most commands do not need it.

        if not isinstance(error, InvalidRegulation):
            raise
        sys.stderr.writelines(f"{fault}\n" for fault in error.errors)
        sys.exit(2)


def _print_version(requested: bool) -> None:
    if requested:
        from importlib.metadata import version

        typer.echo(f"reglament {version('reglament')}")
        raise typer.Exit


@app.callback()
def reglament(
    _: Annotated[
        bool, typer.Option("--version", is_eager=True, callback=_print_version, help="Show the version.")
    ] = False,
) -> None:
    """Case management for Kazakhstan's public services."""


@app.command()
def run(
    demo: Annotated[
        bool, typer.Option("--demo", help="Run in demo mode. The first start plays one sample case.")
    ] = False,
    mode: Annotated[str, typer.Option(help="embedded, or kafka (one process, events go via Kafka).")] = "embedded",
) -> None:
    """Start all services on 127.0.0.1:8000 and serve until Ctrl-C. Set PORT to use another port."""
    with track_progress("Loading Reglament"):
        from reglament.embedded import running

        if demo:
            from reglament.embedded.demo_commands import greet_visitor as greet
        else:
            from reglament.embedded.running import greet_operator as greet

    raise typer.Exit(running.run_embedded_installation(demo, mode, greet))


@app.command()
@track_progress("Running the demo")
def demo(
    procedure: Annotated[str, typer.Option(help="Code of the procedure to run.")] = "karaganda-2019/new-business-ideas",
    channel: Annotated[str, typer.Option(help="How the application is filed: paper or portal.")] = "paper",
    outcome: Annotated[str, typer.Option(help="How the case ends: granted or refused.")] = "granted",
    case: Annotated[str | None, typer.Option(help="Name of an example case to run. Overrides --outcome.")] = None,
    mode: Annotated[str, typer.Option(help="embedded, or kafka (one process, events go via Kafka).")] = "embedded",
    url: Annotated[str | None, typer.Option(help="URL of the running demo that uses this data folder.")] = None,
    fill: Annotated[
        int | None, typer.Option(min=1, metavar="CASES", help="Fill an office with this many cases instead.")
    ] = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Run one example case from start to end and print its timeline, or fill an office with cases.

    Uses a temporary data folder, or REGLAMENT_HOME if it is set. With --url, the case runs on a demo that is already
    running.
    """
    from reglament.embedded import demo_commands

    if fill is not None:
        raise typer.Exit(demo_commands.fill_demo_office_with_cases(fill, mode, as_json, url))
    raise typer.Exit(demo_commands.run_demo(procedure, channel, case or outcome, mode, as_json, url))

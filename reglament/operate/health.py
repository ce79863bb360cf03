"""Diagnostic commands: `verify`, `stuck` and `check`."""

from dataclasses import asdict
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.operate.rest import call_api, run_async_or_exit_on_error
from reglament.output import JsonOutputOption, print_result
from reglament.storage.home_folder import find_data_folder
from shared.progress import track_progress

if TYPE_CHECKING:
    from deploy.requirements import ServerRequirement
    from reglament.client.client import Client

app = typer.Typer(no_args_is_help=True)
EXIT_CHECK_FAILED = 1


@app.command()
def verify(
    patience: Annotated[float, typer.Option(help="Seconds to wait for events that are still in transit.")] = 20.0,
    as_json: JsonOutputOption = False,
) -> None:
    """Check the consistency of all stored data. Exit code 1 if a difference is found.

    Checks that event streams and documents are intact, that the services' copies of events agree, that each event
    handler (reaction) ran once, and that read models match their events. Reconciles the journal of money, and counts
    the cases that an official must settle. Those are not differences.
    """
    from reglament.client.verify import Verification
    from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS

    def print_difference(difference: dict[str, str]) -> None:
        if not as_json:
            typer.echo("{service}  {check}  {subject}  {what}".format(**difference))

    async def run_verification(client: Client) -> dict[str, Any]:
        report = await Verification(client, print_difference, patience).run()
        unsettled = await client.get("/api/commission/v1/checks/unsettled")
        is_reconciled = not any(map(_is_about_journal, report["differences"]))
        return {**report, "journal": {"reconciled": is_reconciled, "unsettled": unsettled["count"]}}

    report = call_api(run_verification, "Checking every event store", CONSISTENCY_CHECK_TIMEOUT_SECONDS)
    print_result(report, as_json, _format_verification_summary)
    if not report["clean"]:
        raise typer.Exit(EXIT_CHECK_FAILED)


@app.command()
def stuck(as_json: JsonOutputOption = False) -> None:
    """List processing that is stuck because of a delayed event, a dead letter or a lagging service.

    Also show the oldest open database transaction.
    """
    from reglament.client import stuck as waiting
    from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS

    print_result(
        call_api(waiting.stuck, timeout_seconds=CONSISTENCY_CHECK_TIMEOUT_SECONDS),
        as_json,
        lambda report: "\n".join(waiting.lines(report)),
    )


@app.command()
@track_progress("Loading Reglament")
def check(as_json: JsonOutputOption = False) -> None:
    """Check the servers, this machine and the offices, also before an upgrade. Exit code 1 if something is lacking.

    Lines marked with `!`, such as a suspiciously small amount, are warnings and do not change the exit code.
    """
    from reglament.requirements_check import check_requirements

    requirements = run_async_or_exit_on_error(check_requirements(find_data_folder()), "Checking the servers")
    lines = [f"{_get_requirement_status_symbol(need)} {need.server}, {need.name}: {need.says}" for need in requirements]
    print_result([asdict(need) for need in requirements], as_json, lambda _: "\n".join(lines))
    if not all(need.met for need in requirements):
        raise typer.Exit(EXIT_CHECK_FAILED)


def _get_requirement_status_symbol(requirement: ServerRequirement) -> str:
    if not requirement.met:
        return "✗"
    return "!" if requirement.warning else "✓"


def _is_about_journal(difference: dict[str, str]) -> bool:
    return "journal" in (difference["check"], difference["subject"].partition("/")[0])


def _format_verification_summary(report: dict[str, Any]) -> str:
    events = ", ".join(f"{count} of {service}" for service, count in report["facts"].items())
    journal = report["journal"]
    return (
        f"The journal of money {'is' if journal['reconciled'] else 'is not'} reconciled; "
        f"cases that an official must settle (see the yearly statement): {journal['unsettled']}\n"
        f"{len(report['differences'])} differences; public events compared: {events}"
    )

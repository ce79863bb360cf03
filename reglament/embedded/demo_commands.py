"""`reglament demo`, and the sample case and list of users with which `reglament run --demo` begins."""

import asyncio
import json
import os
import sys
import tempfile
from collections.abc import Awaitable, Callable
from functools import partial
from pathlib import Path
from typing import Any

import httpx
from rich.console import Console
from rich.table import Table

from reglament.client.connection import NotServing
from reglament.demo import evaluation
from reglament.demo.case_runner import compare_case_with_expected_result, run_example_case
from reglament.demo.driver import ScriptedRefusalMissing
from reglament.demo.filling.command_line import describe_filling_failure, fill_office_and_wait
from reglament.demo.people import DEMO_OFFICIALS, DEMO_PASSWORD
from reglament.demo.printing import ExampleCasePrinter
from reglament.embedded.running import EXPECTED_ERRORS, parse_run_mode, report_error
from reglament.embedded.serving import RunMode, serve_installation
from reglament.examples.format import ExampleCase
from reglament.examples.loading import UnknownExampleCase, load_example_case
from reglament.foreground import read_port
from reglament.operator_files import validate_operator_files_and_warn
from reglament.storage.home import InstallationHome
from shared.procedure.editions import PublishedEdition
from shared.progress import track_progress
from shared.telemetry.log import log_failure

EXPECTED_DEMO_ERRORS = (*EXPECTED_ERRORS, UnknownExampleCase, ScriptedRefusalMissing)
DemoRunner = Callable[[str, InstallationHome], Awaitable[dict[str, Any]]]
"""A function that runs a demo and returns its report. It takes the installation's URL and data folder."""
DemoResultChecker = Callable[[dict[str, Any]], list[str]]


async def greet_visitor(console: Console, url: str, home: InstallationHome) -> None:
    if not home.has_played_sample_case:
        console.print(f"Open [bold]{url}/[/]\n", highlight=False)
        console.print("Playing a sample grant case, from the counter to a GOST-signed contract:")
        with track_progress("Playing the sample case"):
            await _play_initial_example_case(url, home, console)
    console.print(f"Open [bold]{url}/[/]", highlight=False)
    console.print(f"\nDemo users, all with the password [bold]{DEMO_PASSWORD}[/]:")
    people = Table.grid(padding=(0, 2))
    for person in DEMO_OFFICIALS:
        people.add_row(f"  {person.number}", person.name, ", ".join(person.roles))
    console.print(people, highlight=False)


def run_demo(procedure: str, channel: str, case: str, mode: str, as_json: bool, url: str | None = None) -> int:
    """Run one example case or sample evaluation in a separate data folder, or on the running installation at `url`.

    Return the exit code, which is 0 if the result matches the expected result.
    """
    console = Console(stderr=as_json, quiet=as_json)
    try:
        validate_operator_files_and_warn()
        show, compare = _select_demo(procedure, channel, case, console)
        if url:
            result = asyncio.run(_run_demo_at_url(url, show(url, InstallationHome.open(None, demonstration=True))))
        else:
            result = _run_demo_in_separate_data_folder(parse_run_mode(mode), show)
    except KeyboardInterrupt:
        return 130
    except EXPECTED_DEMO_ERRORS as error:
        return report_error(error)
    if as_json:
        sys.stdout.write(json.dumps(result, ensure_ascii=False) + "\n")
    mismatches = compare(result)
    for difference in mismatches:
        sys.stderr.write(f"differs from the expected result: {difference}\n")
    return 1 if mismatches else 0


def fill_demo_office_with_cases(cases: int, mode: str, as_json: bool, url: str | None) -> int:
    """Create sample cases in the running demo at `url`, or else in the demo in `REGLAMENT_HOME`. Return the exit code."""
    console = Console(stderr=as_json, quiet=as_json)
    try:
        if url:
            filling = asyncio.run(_run_demo_at_url(url, fill_office_and_wait(url, cases)))
        elif os.environ.get("REGLAMENT_HOME"):
            validate_operator_files_and_warn()
            filling = _run_demo_in_separate_data_folder(
                parse_run_mode(mode), lambda address, _: fill_office_and_wait(address, cases)
            )
        else:
            raise NotServing("--fill needs the --url of a running demo, or a data folder in REGLAMENT_HOME")
    except KeyboardInterrupt:
        return 130
    except EXPECTED_DEMO_ERRORS as error:
        return report_error(error)
    if as_json:
        sys.stdout.write(json.dumps(filling, ensure_ascii=False) + "\n")
    if filling["state"] != "ended":
        sys.stderr.write(f"{describe_filling_failure(filling)}\n")
        return 1
    console.print(f"{filling['provider']}: {cases} cases from {filling['from']} to {filling['to']}.", highlight=False)
    console.print(f"Open [bold]{url.rstrip('/')}/demonstration[/]" if url else "Show them with `reglament run --demo`.")
    return 0


def _select_demo(procedure: str, channel: str, case: str, console: Console) -> tuple[DemoRunner, DemoResultChecker]:
    """Return the function that runs the chosen demo and the function that checks its result.

    Raises UnknownExampleCase.
    """
    if sample := evaluation.find_sample_evaluation(procedure):
        return partial(_run_and_print_evaluation, sample, console), partial(
            evaluation.compare_scores_with_expected, sample=sample
        )
    published, example_case = load_example_case(procedure, case, channel)
    if channel not in (channels := published.edition.procedure.channels):
        raise UnknownExampleCase(
            f"{procedure} does not support the channel {channel}; it supports: {', '.join(channels)}"
        )
    if example_case.channel != channel:
        raise UnknownExampleCase(
            f"the case {case} uses the channel {example_case.channel}: add --channel {example_case.channel}"
        )
    shows = partial(_run_and_print_example_case, published=published, example_case=example_case, console=console)
    return shows, partial(compare_case_with_expected_result, published=published, example_case=example_case)


async def _run_demo_at_url(url: str, demo: Awaitable[dict[str, Any]]) -> dict[str, Any]:
    try:
        return await demo
    except (httpx.TransportError, httpx.InvalidURL) as error:
        raise NotServing(f"cannot connect to {url}: {error}") from None


def _run_demo_in_separate_data_folder(mode: RunMode, show: DemoRunner) -> dict[str, Any]:
    result: dict[str, Any] = {}
    with tempfile.TemporaryDirectory(prefix="reglament-", ignore_cleanup_errors=True) as temp_folder:
        configured_home = os.environ.get("REGLAMENT_HOME")
        home = InstallationHome.open(Path(configured_home or temp_folder), demonstration=True)

        async def work(url: str) -> None:
            result.update(await show(url, home))
            home.mark_sample_case_played()  # The next start on this folder must not play another sample case.

        serve_installation(home, mode, read_port(0), work, is_temporary=not configured_home)
    return result


async def _run_and_print_evaluation(
    sample: evaluation.SampleEvaluation, console: Console, url: str, home: InstallationHome
) -> dict[str, Any]:
    result = await evaluation.run_sample_evaluation(
        url, home.issue_operator_token(), sample, lambda step: console.print(f"  [green]✓[/] {step}")
    )
    for row in result["sheet"]["rows"]:
        console.print(f"{row['number']:<4} {row['points']}/{row['max']}  {row['criterion']}", highlight=False)
    console.print(f"     {result['sheet']['total']}/{result['sheet']['max']}")
    return result


async def _play_initial_example_case(url: str, home: InstallationHome, console: Console) -> None:
    """Play the example case that a new demo installation shows on its first start.

    Meanwhile, users may move the demo clock or perform the case's actions themselves. If they do, the script stops, but
    the installation keeps running.
    """
    try:
        await _run_and_print_example_case(
            url, home, *load_example_case("karaganda-2019/new-business-ideas", "granted"), console, by_certificate=True
        )
    except Exception as error:
        log_failure("first-case-failed", error)
        console.print("\nThis case was interrupted; its page shows how far it went.\n")
    home.mark_sample_case_played()


async def _run_and_print_example_case(
    url: str,
    home: InstallationHome,
    published: PublishedEdition,
    example_case: ExampleCase,
    console: Console,
    by_certificate: bool = False,
) -> dict[str, Any]:
    printer = ExampleCasePrinter(console)
    result = await run_example_case(url, home.issue_operator_token(), published, example_case, printer, by_certificate)
    printer.print_case_outcome()
    return result

"""`reglament run` and `reglament demo`: a home, everything in it started, and a case shown."""

import asyncio
import json
import os
import sys
import tempfile
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any, cast

import httpx
from asyncpg import DiskFullError
from rich.console import Console
from rich.table import Table

from deploy.child import StartFailed
from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.embedded import AlreadyRunning
from reglament.client.client import Answered
from reglament.client.connection import NotServing
from reglament.client.first_operator import told_if_needed
from reglament.client.timeline import Show
from reglament.demo import evaluation
from reglament.demo.people import OFFICIALS, PASSWORD
from reglament.demo.played_case import differences, play
from reglament.demo.worked_case import WorkedCase
from reglament.demo.worked_cases import UnknownCase, load
from reglament.embedded.serving import Mode, serve
from reglament.foreground import NoPort, port_to_use
from reglament.storage.home import Home, WrongKind
from reglament.storage.home_folder import Unusable, folder
from shared.calendar.rules import InvalidCalendar
from shared.environment import Unset
from shared.procedure.editions import InvalidRegulation, Published
from shared.telemetry.log import log_failure

CANNOT = (
    AlreadyRunning,
    NoPort,
    KafkaUnavailable,
    StartFailed,
    WrongKind,
    Unusable,
    UnknownCase,
    InvalidRegulation,
    InvalidCalendar,
    Answered,
    NotServing,
    Unset,
    DiskFullError,
    OSError,
)
MODES = ("embedded", "kafka")
OTHERS = ("expertise", "commission", "notification", "cabinet", "scoring")
Shows = Callable[[str, Home], Awaitable[dict[str, Any]]]
"""Plays it at this address, for the installation in this home; gives what there is to tell."""
Compares = Callable[[dict[str, Any]], list[str]]


def run(demonstration: bool, mode: str) -> int:
    """Serve until told to stop; returns the exit code."""
    console = Console()

    async def work(url: str) -> None:
        started()
        if home.demonstration and not home.has_shown:
            console.print(f"Open [bold]{url}/[/]\n", highlight=False)
            console.print("Meanwhile a grant goes from the counter to the contract, signed by GOST:")
            await _show_first(url, home, console)
        _say_where(console, url, home, await told_if_needed(url, home))
        await asyncio.Event().wait()

    try:
        chosen, is_new = _mode(mode), not os.access(folder() / "installation.json", os.F_OK)
        home = Home.open(None, demonstration)
        with _starting(console) as started:
            serve(home, chosen, port_to_use(), work)
    except KeyboardInterrupt:
        pass
    except NoPort as error:
        if is_new:
            home.forget_kind()
        return _cannot(error)
    except AlreadyRunning as error:
        url, _ = home.serving() or ("", "")
        return _cannot(NotServing(f"It runs already: open {url}/") if url else error)
    except CANNOT as error:
        return _cannot(error)
    console.print("Stopped.")
    return 0


def demo(procedure: str, channel: str, case: str, mode: str, as_json: bool, url: str | None = None) -> int:
    """One case or evaluation in a home of its own, or at the running installation of this home, which answers at `url`.

    Returns the exit code: 0 when all came as worked out by hand.
    """
    console = Console(stderr=as_json, quiet=as_json)
    try:
        show, compare = _chosen(procedure, channel, case, console)
        if url:
            result = asyncio.run(_there(url, Home.open(None, demonstration=True), show))
        else:
            result = _in_a_home_of_its_own(_mode(mode), show, console)
    except KeyboardInterrupt:
        return 130
    except CANNOT as error:
        return _cannot(error)
    if as_json:
        sys.stdout.write(json.dumps(result, ensure_ascii=False) + "\n")
    wrong = compare(result)
    for difference in wrong:
        sys.stderr.write(f"otherwise than worked out by hand: {difference}\n")
    return 1 if wrong else 0


def _chosen(procedure: str, channel: str, case: str, console: Console) -> tuple[Shows, Compares]:
    """How it is shown, and what in the result is otherwise than worked out by hand. Raises UnknownCase."""
    if one := evaluation.known(procedure):
        return partial(_show_evaluation, one, console), partial(evaluation.differences, one=one)
    published, worked = load(procedure, case, channel)
    if channel not in (channels := published.edition.procedure.channels):
        raise UnknownCase(f"{procedure} isn't given by the channel {channel}, only by: {', '.join(channels)}")
    if worked.channel != channel:
        raise UnknownCase(f"the case {case} goes by the channel {worked.channel}: add --channel {worked.channel}")
    shows = partial(_show_case, published=published, worked=worked, console=console)
    return shows, partial(differences, published=published, worked=worked)


async def _there(url: str, home: Home, show: Shows) -> dict[str, Any]:
    try:
        return await show(url, home)
    except (httpx.TransportError, httpx.InvalidURL) as error:
        raise NotServing(f"nobody answers at {url}: {error}") from None


def _in_a_home_of_its_own(mode: Mode, show: Shows, console: Console) -> dict[str, Any]:
    result: dict[str, Any] = {}
    with tempfile.TemporaryDirectory(prefix="reglament-", ignore_cleanup_errors=True) as throw_away:
        kept = os.environ.get("REGLAMENT_HOME")
        home = Home.open(Path(kept or throw_away), demonstration=True)
        with _starting(console) as started:

            async def work(url: str) -> None:
                started()
                result.update(await show(url, home))
                home.note_shown()  # whoever serves this home next finds its case, and no other one before it

            serve(home, mode, port_to_use(0), work, thrown_away=not kept)
    return result


async def _show_evaluation(one: evaluation.Prepared, console: Console, url: str, home: Home) -> dict[str, Any]:
    result = await evaluation.play(url, home.operator_token(), one, lambda what: console.print(f"  [green]✓[/] {what}"))
    for row in result["sheet"]["rows"]:
        console.print(f"{row['number']:<4} {row['points']}/{row['max']}  {row['criterion']}", highlight=False)
    console.print(f"     {result['sheet']['total']}/{result['sheet']['max']}")
    return result


@contextmanager
def _starting(console: Console) -> Iterator[Callable[[], None]]:
    """A line that moves until everything is there; gives the function that says so."""
    status = console.status("Starting PostgreSQL and the services …")
    status.start()
    try:
        yield status.stop
    finally:
        status.stop()


async def _show_first(url: str, home: Home, console: Console) -> None:
    """Whoever opens the pages meanwhile may move its clock or do its acts. It ends then; the installation doesn't."""
    try:
        await _show_case(url, home, *load("karaganda-2019/new-business-ideas", "granted"), console, by_certificate=True)
    except Exception as error:
        log_failure("first-case-failed", error)
        console.print("\nThis case was interrupted; its page shows how far it went.\n")
    home.note_shown()


async def _show_case(
    url: str, home: Home, published: Published, worked: WorkedCase, console: Console, by_certificate: bool = False
) -> dict[str, Any]:
    show, last = Show(console), {}

    def seen(state: dict[str, Any]) -> None:
        last.update(state)
        show(state)

    result = await play(url, home.operator_token(), published, worked, seen, by_certificate)
    show.end(last)
    return result


def _say_where(console: Console, url: str, home: Home, how: str) -> None:
    """What a person needs, the address first. `how`: to begin with a new installation."""
    console.print(f"Open [bold]{url}/[/]{how}", highlight=False)
    if home.demonstration:
        console.print(f"\nWho acts there, each with the password [bold]{PASSWORD}[/]:")
        people = Table.grid(padding=(0, 2))
        for person in OFFICIALS:
            people.add_row(f"  {person.number}", person.name, ", ".join(person.roles))
        console.print(people, highlight=False)
    console.print(f"\nInterfaces for programs: {url}/api/intake/v1/docs", highlight=False)
    console.print(f"  and the same for {', '.join(OTHERS)}", highlight=False)
    console.print(f"Its state is in {home.path}. Ctrl-C stops it.", highlight=False)


def _mode(mode: str) -> Mode:
    if mode not in MODES:
        raise UnknownCase(f"there is no mode {mode}; there are: {', '.join(MODES)}")
    return cast("Mode", mode)


def _cannot(error: Exception) -> int:
    sys.stderr.write(f"{error}\n")
    return 2

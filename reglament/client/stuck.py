"""`reglament stuck`: list delayed or failed event processing by case, and show the oldest open database transaction."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any

from reglament.client.client import Answered, Client
from shared.contracts.services import SERVICES

LATE = {
    "source": "no recent watermark from {name}",
    "reader": "{name} lags behind the event store",
    "gap": "{name} has not arrived",
    "log": "commands are refused: other services have {name} of its events that it lacks",
}
"""Message template for each kind of event processing delay that a service can report."""
Entry = dict[str, Any]


async def stuck(client: Client) -> dict[str, Any]:
    """Ask every service which events are delayed or have failed, and return the report for `reglament stuck`.

    - `waiting`: the problems, oldest first. Each has the service, the kind of problem, the subject (the id of what the
      events are about), the case number, a description and the time when the wait began.
    - `oldest_transaction`: the oldest open database transaction, if any.

    Raises Answered if the API returns an error.
    """
    found: list[Entry] = []
    oldest: list[dict[str, Any]] = []
    for service in SERVICES:
        held = await client.get(f"/api/{service}/v1/parked", waiting=True)
        records = await client.get(f"/api/{service}/v1/records/parked")
        lateness = await client.get(f"/api/{service}/v1/checks/late")
        found += [_describe_deferred_event(service, h) for h in held]
        found += [_build_stuck_work_entry(service, "record", f"{r['topic']}: {r['reason']}", r["at"]) for r in records]
        found += [_describe_delay(service, entry) for entry in lateness["late"]]
        oldest += [lateness["oldest_transaction"]] if lateness["oldest_transaction"] else []
    numbers = await _fetch_case_numbers(client, {e["subject"] for e in found if e["subject"]})
    waiting = [e | {"number": numbers.get(e["subject"] or "")} for e in found]
    return {
        "waiting": sorted(waiting, key=lambda e: e["since"] or ""),
        "oldest_transaction": _pick_oldest_transaction(oldest),
    }


def lines(told: dict[str, Any]) -> list[str]:
    """Format the report of delayed or failed event processing as lines for the terminal."""
    output = [
        f"{e['service']}  {e['kind']}  {e['number'] or e['subject'] or '-'}  {e['what']}"
        + (f"  since {e['since']}" if e["since"] else "")
        for e in told["waiting"]
    ]
    if t := told["oldest_transaction"]:
        state = f", {t['state']}" if t["state"] else ""
        output.append(f"oldest transaction: process {t['pid']} ({t['application']}{state}) since {t['since'] or '?'}")
    return output or ["Nothing is stuck."]


def _build_stuck_work_entry(service: str, kind: str, what: str, since: str | None, subject: str | None = None) -> Entry:
    return {"service": service, "kind": kind, "subject": subject, "what": what, "since": since}


def _describe_deferred_event(service: str, held: dict[str, Any]) -> Entry:
    if held["error"]:
        return _build_stuck_work_entry(
            service, "parked", f"{held['reader']}: {held['error']}", held["since"], held["subject"]
        )
    reason = f"awaits {', '.join(held['awaits'])}" if held["awaits"] else "is queued behind another event"
    return _build_stuck_work_entry(service, "waiting", f"{held['reader']} {reason}", held["since"], held["subject"])


def _describe_delay(service: str, late: dict[str, Any]) -> Entry:
    return _build_stuck_work_entry(
        service, late["kind"], LATE[late["kind"]].format(**late), late["since"], late["subject"]
    )


async def _fetch_case_numbers(client: Client, subjects: Iterable[str]) -> dict[str, str]:
    """Return the case number for each of these ids that belongs to a registered application."""
    found: dict[str, str] = {}
    for subject in subjects:
        with suppress(Answered):
            events = await client.get(f"/api/intake/v1/facts/{subject}")
            found.update((subject, f["data"]["number"]) for f in events if f["type"] == "ApplicationRegistered")
    return found


def _pick_oldest_transaction(found: list[dict[str, Any]]) -> dict[str, Any] | None:
    """Return the oldest of the open database transactions that the services reported, or None.

    A service can see a transaction's start time and state only if the database session is its own. So reports without a
    start time are used only if no report has one.
    """
    with_start_time = [t for t in found if t["since"]]
    return min(with_start_time, key=lambda t: str(t["since"])) if with_start_time else next(iter(found), None)

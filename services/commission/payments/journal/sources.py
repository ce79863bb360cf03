"""Finds the journal's subjects that events touch, and loads everything that their entries follow from.

A subject is the unit whose entries are computed together:

- A chain of cases, named by its first application.
- A person on a list of recipients, named by their entitlement's key.
- A budget, a list's batch, a list's payment, an imported spending or an erased person's kept totals, named by its stream.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from functools import partial
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from pydantic_core import from_json

from shared.case.case import Case
from shared.case.loading import load_regulation_edition_contents
from shared.case.projections import ProjectionContext, load_projection_context
from shared.contracts.payment_orders import ORDERS_PATH
from shared.kernel.commands.aggregate import Aggregate, EventRegistry, build_event_envelope
from shared.kernel.commands.cache import get_cached_or_parse_event
from shared.kernel.node import ServiceNode
from shared.kernel.postgres.pool import DbPoolOrConnection
from shared.kernel.store.event_store import READ_STREAMS_SQL, START_POSITION, EventRow, EventStorePosition
from shared.kernel.store.read_sql import READ_EVENTS_BY_SUBJECT_SQL, SELECT_EVENTS_SQL
from shared.kernel.store.vault import KeyRing

PAYEE_STREAM_KINDS = ("entitlement", "contract", "payment-outcomes", "journal-kept")
WHOLE_STREAM_KINDS = ("granted", "paid-list", "kept-totals", "spent")
BUDGET_AMOUNT_EVENTS = ("budget.opened", "budget.changed")
BUDGET_SHARE_EVENTS = ("budget.reserved", "budget.freed", "budget.grant-set")
EVENTS_WITHOUT_MONEY = frozenset(
    {
        "contract.drawn",
        "contract.redrawn",
        "contract.signed",
        "contract.scan-replaced",
        "contract.declined",
        "contract.closed",
        "people.awaited",
        "people.withheld",
    }
)
FIRST_APPLICATION_SQL = "data::jsonb #>> '{predecessors,0,application}'"
CHAINS_SQL = f"""select subject, {FIRST_APPLICATION_SQL} as chain from ({READ_EVENTS_BY_SUBJECT_SQL} offset 0) events
  where type = 'ApplicationRegistered'"""
"""`offset 0` keeps the planner from also reading an index of all registrations."""
SUCCESSORS_SQL = f"""select subject, {FIRST_APPLICATION_SQL} as chain from events
  where type = 'ApplicationRegistered' and {FIRST_APPLICATION_SQL} = any((select $1::text[])::text[])"""
MONEY_EVENTS_SQL = f"""({READ_STREAMS_SQL})
  union all {SELECT_EVENTS_SQL} where type in {BUDGET_AMOUNT_EVENTS} and stream = any((select $2::text[])::text[])
  union all {SELECT_EVENTS_SQL} where type in {BUDGET_SHARE_EVENTS}
    and data::json ->> 'application' = any((select $3::text[])::text[])
  order by position"""
PROPOSALS_SQL = f"""{SELECT_EVENTS_SQL} where stream = any($1::text[])
  and type in ('sitting.sum-proposed', 'sitting.ranked') and data::json ->> 'application' = any($2::text[]) order by position"""
STREAM_STARTS_SQL = "select stream, position from events where stream = any($1::text[]) and version = 1"
MAX_COMMAND_DURATION = timedelta(minutes=1)
"""It tells commands apart whose caller reuses a correlation id while tracing is off."""
PAY_LISTS_PATH = f"{ORDERS_PATH}/pay-lists/"


class Step(NamedTuple):
    row: EventRow
    event: Any


@dataclass(frozen=True, slots=True)
class Sources:
    """The events of some subjects.

    `rows` holds domain events by stream, and a budget's events about one application under `shares:<application>`.
    A ranked successor's proposed sums are under `proposals:<application>`.
    `pay_list_positions` is keyed by the path of the order, and `zones` by provider.
    The journal holds the right entries for these subjects' events up to `posted_until`.
    """

    registry: EventRegistry
    context: ProjectionContext
    rows: Mapping[str, list[EventRow]]
    case_rows: Mapping[str, list[EventRow]]
    applications: Mapping[str, list[str]]
    pay_list_positions: Mapping[str, int]
    zones: Mapping[str, ZoneInfo]
    posted_until: EventStorePosition = START_POSITION

    def list_rows(self, subject: str) -> list[EventRow]:
        """Return the subject's domain events, in the order of the event store."""
        keys = self.applications[subject] if subject in self.applications[subject] else [subject]
        names = [subject, *(f"{kind}:{key}" for kind in (*PAYEE_STREAM_KINDS, "shares") for key in keys)]
        return sorted((row for name in names for row in self.rows.get(name, ())), key=lambda row: row.position)

    def list_cases(self, subject: str) -> list[Case]:
        """Return the cases of a chain, oldest first, or the case of a list. Raises EventDependencyMissing."""
        known = (application for application in self.applications[subject] if application in self.case_rows)
        cases = (self.context.get_case("commission", one, self.case_rows[one]) for one in known)
        return sorted(cases, key=lambda case: len(case.registered.predecessors))

    def parse(self, cls: type[Aggregate], name: str) -> list[Step]:
        keys = self.context.keys
        return [
            Step(row, get_cached_or_parse_event(row, keys, partial(parse_event, self.registry, keys, cls, row)))
            for row in self.rows.get(name, ())
        ]

    def find_day(self, subject: str, row: EventRow, case: Case) -> date:
        """Return the day that an event states, such as the bank's, or else the local day of its legal time.

        An event without a time takes that of the chain's event that was stored closest to it, in its own commit if
        there is one. Later commits are left out, so that the day never changes.
        """
        data = from_json(row.data)
        if stated := data.get("on") or (data.get("report") or {}).get("on"):
            return date.fromisoformat(stated)
        if "at" in data:
            return case.calendar.to_local_date(datetime.fromisoformat(data["at"]))
        rows = [other for one in self.applications[subject] for other in self.case_rows.get(one, ())]
        candidates = select_rows_of_command(rows, row) or [other for other in rows if other.position < row.position]
        closest = min(candidates, key=lambda other: (abs(other.at - row.at), other.position))
        return case.calendar.to_local_date(datetime.fromisoformat(from_json(closest.data)["happened_at"]))


def select_rows_of_command(rows: Iterable[EventRow], one: EventRow) -> list[EventRow]:
    """Return the rows that the same command or reaction wrote. `tx` cannot tell, because a restore resets it."""
    origin = _identify_origin(one)
    return [row for row in rows if abs(row.at - one.at) < MAX_COMMAND_DURATION and _identify_origin(row) == origin]


def _identify_origin(row: EventRow) -> list[str | None]:
    meta = from_json(row.meta)
    return [meta.get(name) for name in ("account", "correlation", "cause", "traceparent")]


def parse_event(registry: EventRegistry, keys: KeyRing, cls: type[Aggregate], row: EventRow) -> Any:
    envelope = build_event_envelope(cls, row.stream, row.version, row.at)
    return registry.deserialize_event(row.type, from_json(row.meta)["class_version"], row.data, envelope, keys)


async def find_touched_subjects(database: DbPoolOrConnection, rows: Iterable[EventRow]) -> set[str]:
    names = {name for row in rows if (name := get_touched_name(row))}
    return {*(await resolve_subjects(database, names)).values()}


async def resolve_subjects(database: DbPoolOrConnection, names: Collection[str]) -> dict[str, str]:
    """Return the subject of each of these streams and keys. It differs from the name only for a successor."""
    keys = [name for name in names if ":" not in name]
    chains = {row["subject"]: row["chain"] for row in await database.fetch(CHAINS_SQL, keys)} if keys else {}
    return {name: chains.get(name) or name for name in names}


def get_touched_name(row: EventRow) -> str | None:
    if row.subject:  # These move no money, but can change what an official has to settle.
        is_successor = row.type == "ApplicationRegistered" and from_json(row.data).get("anew_of")
        return row.subject if is_successor or row.type in ("ApplicationWithdrawn", "PaymentDetailsChanged") else None
    kind, _, key = row.stream.partition(":")
    if row.type in EVENTS_WITHOUT_MONEY:
        return None
    if row.type == "budget.grant-set":
        return str(from_json(row.data)["application"])
    if row.type in BUDGET_AMOUNT_EVENTS or kind in WHOLE_STREAM_KINDS:
        return row.stream
    return key if kind in PAYEE_STREAM_KINDS else None


async def load_sources(node: ServiceNode, database: DbPoolOrConnection, subjects: Collection[str]) -> Sources:
    """Read all stored events of these subjects, including those that the journal's checkpoint has not reached."""
    applications = {subject: [subject] for subject in subjects if ":" not in subject}
    for found in await database.fetch(SUCCESSORS_SQL, list(applications)) if applications else ():
        applications[found["chain"]].append(found["subject"])
    budgets = [subject for subject in subjects if subject.startswith("budget:")]
    whole = [subject for subject in subjects if subject.partition(":")[0] in WHOLE_STREAM_KINDS]
    keys = [key for chain in applications.values() for key in chain]
    streams = [*whole, *(f"{kind}:{key}" for kind in PAYEE_STREAM_KINDS for key in keys)]
    rows: list[EventRow] = await database.fetch(MONEY_EVENTS_SQL, streams, budgets, keys)
    rows_by_name = _group_money_events(rows)
    for subject in subjects:
        applications[subject] = _find_list(subject, rows_by_name) or applications.get(subject, [])
    case_rows = await database.fetch(READ_EVENTS_BY_SUBJECT_SQL, [*{a for one in applications.values() for a in one}])
    rows_by_case = defaultdict[str, list[EventRow]](list)
    for row in case_rows:
        rows_by_case[row.subject].append(row)
    for row in await _load_proposals(database, [one for one in case_rows if one.subject not in applications]):
        rows_by_name.setdefault(f"proposals:{from_json(row.data)['application']}", []).append(row)
    editions = await load_regulation_edition_contents(node.store) if budgets else []
    return Sources(
        node.service.event_registry,
        await load_projection_context(node.store, node.vault, [*rows, *case_rows]),
        rows_by_name,
        dict(rows_by_case),
        applications,
        await _load_pay_list_positions(database, rows),
        {edition.procedure.provider.code: ZoneInfo(edition.act.zone) for edition in reversed(editions)},
    )


async def _load_proposals(database: DbPoolOrConnection, successor_rows: Iterable[EventRow]) -> list[EventRow]:
    ranked = [row for row in successor_rows if row.type == "ApplicationDecided" and from_json(row.data).get("place")]
    sittings = [f"sitting:{from_json(row.data)['sitting']}" for row in ranked]
    return await database.fetch(PROPOSALS_SQL, sittings, [row.subject for row in ranked]) if ranked else []


def _group_money_events(rows: Iterable[EventRow]) -> dict[str, list[EventRow]]:
    rows_by_name = defaultdict[str, list[EventRow]](list)
    for row in rows:
        name = f"shares:{from_json(row.data)['application']}" if row.type in BUDGET_SHARE_EVENTS else row.stream
        rows_by_name[name].append(row)
    return dict(rows_by_name)


def _find_list(subject: str, rows: Mapping[str, list[EventRow]]) -> list[str]:
    """Return the application of the list that this batch, payment or person belongs to, if any."""
    if subject.startswith(("granted:", "paid-list:")):
        return [subject.split(":")[1]]
    if entitlement := rows.get(f"entitlement:{subject}"):
        granted = from_json(entitlement[0].data)
        return [granted["application"]] if granted.get("share") else []
    orders = (from_json(row.data)["order"] for row in rows.get(f"payment-outcomes:{subject}", [])[1:2])
    return [order.rpartition("/")[2] for order in orders if order.startswith(f"{ORDERS_PATH}/lists/")]


async def _load_pay_list_positions(database: DbPoolOrConnection, rows: Iterable[EventRow]) -> dict[str, int]:
    orders = {from_json(row.data)["order"] for row in rows if row.type == "payment-outcomes.reported"}
    paths_by_stream = {
        "pay-list:" + ":".join(order.removeprefix(PAY_LISTS_PATH).rsplit("/", 1)): order
        for order in orders
        if order.startswith(PAY_LISTS_PATH)
    }
    starts = await database.fetch(STREAM_STARTS_SQL, list(paths_by_stream)) if paths_by_stream else ()
    return {paths_by_stream[row["stream"]]: row["position"] for row in starts}

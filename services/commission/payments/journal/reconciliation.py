"""Compares the journal with records that it is not computed from: the budgets, the payment orders and the register."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Any, NamedTuple
from uuid import UUID

from pydantic_core import from_json

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.recipient_list.domain import GrantedRecipientBatch
from services.commission.contract.domain import GrantContract
from services.commission.payments.journal.entries import FIGURES, WITHHOLDING_GROUND, ZERO, Entry, Figure
from services.commission.payments.journal.fold import fold_subjects
from services.commission.payments.journal.projections import BUDGETED_SUMS_SQL, COMMITTED_SUM_SQL, SENT_SUMS_SQL
from services.commission.payments.journal.snapshot import open_snapshot
from services.commission.payments.journal.sources import (
    Sources,
    load_sources,
    parse_event,
    resolve_subjects,
    select_rows_of_command,
)
from services.commission.payments.order.pay_lists import load_payment_order_for_pay_list
from services.commission.payments.order.recipient_lists import load_payment_order_for_recipient_list
from shared.case.case import Case
from shared.case.disputes.complaints import is_money_revoked
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.loading import load_case
from shared.case.money.demands import get_sum_given_back, list_demands
from shared.case.money.granted_sum import get_granted_sum, get_sum_per_listed_person, has_ended_with_grant
from shared.contracts.payment_orders import build_contract_order_path
from shared.contracts.people import ListRecalculated, PeopleGranted, PeopleProposed, part_of
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.stored_snapshots import NO_SNAPSHOTS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.runtime.priority import give_way
from shared.kernel.store.event_store import READ_STREAM_SQL, EventRow
from shared.refusal import NotFound

UNFINISHED_LISTS_SQL = """select subject from events proposed
  where subject in (select data::json ->> 'application' from events where stream = $1) and type = 'PeopleProposed'
    and not exists(select from events where stream = 'granted:' || proposed.subject || ':'
      || (proposed.data::json ->> 'parts'))"""
"""A list's whole sum is reserved at once, but posted batch by batch."""
GRANT_EVENTS = ("entitlement.given", "entitlement.given-anew")
REBALANCING_EVENTS = (
    "entitlement.recalculated",
    "entitlement.debt-recovered",
    "entitlement.debt-share-set",
    "entitlement.sum-forfeited",
)
OVERPAYING_EVENTS = ("entitlement.sent-back-undone", "entitlement.return-undone", "contract.sum-forfeited")
"""These can leave a debt without a stop. A cancelled repayment does so if it was refunded."""
STOP_EVENTS = ("entitlement.stopped", "contract.revoked")
RESUMING_EVENTS = ("entitlement.resumed", "contract.restored")
DIFFERS_FROM_REGISTER = "the entries do not match the register's sum"
KEPT_SUBJECTS_SQL = "select substr(stream, 14) as subject from events where stream = any($1::text[])"


class OrderedPayment(NamedTuple):
    """What an order tells a bank to pay. `name` is the payee's key, or the stream of a list's payment."""

    order: str
    name: str
    key: UUID | None
    payment: int
    sum: Decimal


async def compare_with_budgets(node: ServiceNode, streams: list[str]) -> list[ConsistencyProblem]:
    """Outdated subjects are computed afresh. If one cannot be, the year is left out, because its sum is unknown."""
    [stream], (provider, _, year) = streams, streams[0].removeprefix("budget:").rpartition(":")
    async with open_snapshot(node.store) as (connection, outdated):
        rows = await connection.fetch(READ_STREAM_SQL, stream)
        unfinished = {row["subject"] for row in await connection.fetch(UNFINISHED_LISTS_SQL, stream)}
        stored = await connection.fetch(BUDGETED_SUMS_SQL, provider, int(year), outdated, unfinished)
        sources = await load_sources(node, connection, outdated)
    folded, sums = await fold_subjects(sources, outdated), defaultdict[str, Decimal](Decimal, map(tuple, stored))
    if any(
        from_json(row.data).get("provider") == provider
        for hold in folded.holds
        for application in sources.applications[hold.subject]
        for row in sources.case_rows.get(application, ())
    ):
        return []
    for _, entry in folded.iter_entries():
        is_counted = (entry.provider, entry.year, entry.is_budgeted) == (provider, int(year), True)
        if is_counted and str(entry.application) not in unfinished:
            sums[entry.kind] += entry.sum
    posted = {"amount": sums["budget"], "reserved": sums["committed"] - sums["repaid"], "earmarked": sums["earmarked"]}
    budget = await _replay_budget(node, provider, rows, unfinished)
    return [
        ConsistencyProblem("journal", f"{provider}/{year}", f"the entries do not match the budget's `{name}`")
        for name, amount in posted.items()
        if amount != getattr(budget, name)
    ]


async def _replay_budget(
    node: ServiceNode, provider: str, rows: Iterable[EventRow], left_out: set[str]
) -> YearlyBudget:
    """Return the budget without what it reserves for the applications `left_out`."""
    keys, budget = await node.vault.load_keys([derive_provider_encryption_key_id(provider)]), None
    for row in rows:
        await give_way()
        event: Any = parse_event(node.service.event_registry, keys, YearlyBudget, row)
        before = budget.reserved if budget else ZERO
        budget = event.mutate(budget)
        if str(vars(event).get("application")) in left_out:
            budget.reserved = before
    assert isinstance(budget, YearlyBudget)
    return budget


def differs_from_register(sources: Sources, subject: str, entries: Sequence[Entry]) -> bool:
    """Return whether a chain's entries contradict the register's row, which follows from the same cases.

    A listed person has no row. Their list is compared as a whole, and their own entries only with the budget.
    """
    if subject not in sources.applications[subject] or not any(entry.kind == "committed" for entry in entries):
        return False
    cases = sources.list_cases(subject)
    case = cases[-1]
    if find_standing_revocation(case) and is_money_revoked(case) and _is_more_than_refund_due(entries):
        return True
    if not (has_ended_with_grant(case) and (granted := get_granted_sum(case))):
        return False
    entries = [entry for entry in entries if entry.ground != WITHHOLDING_GROUND]  # The register knows of none.
    if any(row.type in REBALANCING_EVENTS for row in sources.list_rows(subject)):
        demanded = sum(demand.sum for one in cases for demand in list_demands(one) if demand.is_in_balance)
        entitled = max(Decimal(granted) - demanded - sum(map(get_sum_given_back, cases)), ZERO)
        return _differs_after_rebalancing(sources, subject, entries, entitled)
    states = _iter_states_with_whole_grant(sources, subject, cases, entries)
    given_back = sum(map(get_sum_given_back, cases), ZERO)
    return not all(_commits_grant(state, Decimal(granted), given_back, is_now=state is entries) for state in states)


def _commits_grant(entries: Sequence[Entry], granted: Decimal, given_back: Decimal, *, is_now: bool) -> bool:
    """Nothing is owed at this moment, so a repayment was either voluntary or a surplus, which is committed again.

    At an earlier moment, only a part of `given_back` may have come.
    """
    voluntary = _add_up(entries, FIGURES["repaid"]) - (_add_up(entries, FIGURES["committed"]) - granted)
    return voluntary == given_back if is_now else 0 <= voluntary <= given_back


def _is_more_than_refund_due(entries: Sequence[Entry]) -> bool:
    """A revoked grant has only one thing to pay: what was repaid beyond the money that the payee got."""
    by_case = defaultdict[UUID | None, list[Entry]](list)
    for entry in entries:
        by_case[entry.application].append(entry)
    refund = Figure({"repaid": 1, "returned": 1, "sent": -1})
    refunds = sum(max(_add_up(own, refund), ZERO) for own in by_case.values())
    return _add_up(entries, FIGURES["due"]) not in (ZERO, refunds)


def _differs_after_rebalancing(sources: Sources, subject: str, entries: Sequence[Entry], granted: Decimal) -> bool:
    """Unless it is stopped, the chain commits the register's new sum and what it has paid beyond that."""
    types = Counter(row.type for row in sources.list_rows(subject))
    is_stopped = types["entitlement.stopped"] > types["entitlement.resumed"]
    if is_stopped or types["entitlement.debt-left-unclaimed"] > types["entitlement.debt-claimed"]:
        return False
    claimed = sum((entry.sum for entry in entries if entry.kind == "claimed"), ZERO)
    return _add_up(entries, FIGURES["committed"]) - claimed != granted


def _iter_states_with_whole_grant(
    sources: Sources, subject: str, cases: Sequence[Case], entries: Sequence[Entry]
) -> Iterator[Sequence[Entry]]:
    """Yield the entries as of each moment at which they must commit exactly the register's sum.

    The register keeps the granted sum, and does not know what a stop, a revocation, a demand or a second payment leaves.
    So the moments are just before the first of those, and now if all were undone before anything was repaid. A decision
    that was made during a stop has no moment of the first kind, because its sum was never committed whole.
    """
    rows = sources.list_rows(subject)
    lasting_changes = [
        *(row.position for row in rows if row.type in OVERPAYING_EVENTS),
        *(entry.position for entry in entries if entry.kind == "sent" and not entry.benefit and entry.payment != 1),
    ]
    stops = [row for row in rows if row.type in STOP_EVENTS]
    standing = Counter(row.stream for row in stops) - Counter(row.stream for row in rows if row.type in RESUMING_EVENTS)
    if not (lasting_changes or standing or (stops and any(entry.kind == "repaid" for entry in entries))):
        yield entries
    first_change = min([*lasting_changes, *(row.position for row in stops)], default=None)
    if changing := next((row for row in rows if row.position == first_change), None):  # A commit is posted whole.
        first_change = min(row.position for row in select_rows_of_command(rows, changing))
    if first_change and _find_position_of_last_decision(sources, subject, cases) < first_change:
        yield [entry for entry in entries if entry.position < first_change]


def _find_position_of_last_decision(sources: Sources, subject: str, cases: Sequence[Case]) -> int:
    """Return a position by which the granted sum was posted. A successor posts it in several events, before its end."""
    if len(cases) == 1:
        return max((row.position for row in sources.list_rows(subject) if row.type in GRANT_EVENTS), default=0)
    ended = cases[-1].progress.ended
    assert ended
    [ending] = (row for row in sources.case_rows[cases[-1].subject] if row.id == ended.ending_event.id)
    return max(row.position for row in (ending, *select_rows_of_command(sources.list_rows(subject), ending)))


def _add_up(entries: Iterable[Entry], figure: Figure) -> Decimal:
    return sum((entry.sum * figure.signs.get(entry.kind, 0) for entry in entries), ZERO)


async def compare_lists_with_register(node: ServiceNode, streams: list[str]) -> list[ConsistencyProblem]:
    """Compare each list whose last batch is among these. Until that batch is granted, the register has no sum."""
    work, problems = await _begin_reading(node), []
    for stream in streams:
        _, application, part = stream.split(":")
        case = await load_case(work, application)
        listed = case.get_latest_event(PeopleProposed)
        if case.is_erased or not (listed and listed.parts == int(part) and has_ended_with_grant(case)):
            continue
        rows = await node.store.read_streams([f"commission:{part_of(case.application, listed.parts)}"])
        [people] = (from_json(row.data)["so_far"] for row in rows if row.type == PeopleGranted.name())
        batches = [GrantedRecipientBatch.create_id(case.application, one + 1) for one in range(listed.parts)]
        async with open_snapshot(node.store) as (connection, outdated):
            committed = await connection.fetchval(COMMITTED_SUM_SQL, batches)
        decided = case.copy_with_events(
            one for one in case.events.values() if not isinstance(one.body, ListRecalculated)
        )
        if outdated.isdisjoint(batches) and committed != (get_sum_per_listed_person(decided) or ZERO) * people:
            problems.append(ConsistencyProblem("journal", application, DIFFERS_FROM_REGISTER))
    return problems


async def compare_with_pay_lists(node: ServiceNode, streams: list[str]) -> list[ConsistencyProblem]:
    provider, _, number = streams[0].removeprefix("pay-list:").rpartition(":")
    work = await _begin_reading(node)
    order = await load_payment_order_for_pay_list(provider, int(number), work, None)
    payments = []
    async for numbers in iter_releasing_chunks(work, order.line_numbers):
        lines = [line for line in await order.source.load_lines(numbers) if line.payee.number]
        benefits = await order.source.load_benefits(lines)
        payments += [
            OrderedPayment(order.path, str(one.key), one.key, benefits[one.line].ordinal, Decimal(one.sum))
            for one in lines
        ]
    return await _compare_with_sent_entries(node, payments)


async def compare_with_paid_lists(node: ServiceNode, streams: list[str]) -> list[ConsistencyProblem]:
    application, payments = UUID(streams[0].partition(":")[2]), []
    with suppress(NotFound):  # not paid yet, or given in kind
        order = await load_payment_order_for_recipient_list(application, await _begin_reading(node), None)
        total = sum((Decimal(line.sum) for line in await order.source.load_lines(order.line_numbers[:1])), ZERO)
        payments.append(OrderedPayment(order.path, streams[0], None, 0, total * len(order.line_numbers)))
    return await _compare_with_sent_entries(node, payments)


async def compare_with_contracts(node: ServiceNode, streams: list[str]) -> list[ConsistencyProblem]:
    work, payments = await _begin_reading(node), []
    await work.prefetch_events((), streams)
    for stream in streams:
        contract = await work.load_aggregate(GrantContract, stream)
        key = contract.application
        if contract.orders and not (await load_case(work, key)).is_erased:
            payments += [
                OrderedPayment(build_contract_order_path(key, number), str(key), key, number, order.sum)
                for number, order in contract.orders.items()
            ]
    return await _compare_with_sent_entries(node, payments)


async def _begin_reading(node: ServiceNode) -> UnitOfWork:
    """A check also runs after an incomplete restore, which refuses an ordinary unit of work. It trusts no snapshot."""
    return UnitOfWork(node.store, replace(node.service, snapshots=NO_SNAPSHOTS), node.vault, await node.clock.now())


async def _compare_with_sent_entries(node: ServiceNode, payments: Sequence[OrderedPayment]) -> list[ConsistencyProblem]:
    """An order never changes, so one that was read before the snapshot is also in it."""
    if not payments:
        return []
    async with open_snapshot(node.store) as (connection, outdated):
        subjects = await resolve_subjects(connection, {payment.name for payment in payments})
        rows = await connection.fetch(SENT_SUMS_SQL, {*subjects.values()})
        kept = await connection.fetch(KEPT_SUBJECTS_SQL, [f"journal-kept:{subject}" for subject in subjects.values()])
    sent, skipped = {tuple(row)[:3]: row["sum"] for row in rows}, outdated | {row["subject"] for row in kept}
    orders = {
        payment.order
        for payment in payments
        if (subject := subjects[payment.name]) not in skipped
        and sent.get((subject, payment.key, payment.payment), ZERO) != payment.sum
    }
    return [
        ConsistencyProblem("journal", order, "the entries do not match the payment order") for order in sorted(orders)
    ]

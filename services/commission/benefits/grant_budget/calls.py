"""Loads a call for applications, with its cases and its budget.

Changing a call's dates or money publishes a new edition of the regulation. The applications of one call can therefore
belong to different editions, so a call is looked up by its code in all editions.
"""

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.budget import GrantShare
from services.commission.benefits.grant_budget.call_budget import CallBudget
from services.commission.benefits.grant_budget.shares import (
    find_applications_with_guaranteed_sums,
    load_sums_taken_from_budget_by_case,
)
from shared.case.case import Case
from shared.case.competition import find_call_for_applications
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.procedure.act import RegulationEdition
from shared.procedure.calls import Call, local_time_to_instant
from shared.refusal import NotFound

APPLICATIONS_FILED_IN_PERIOD_SQL = (
    "select subject from events where type = 'ApplicationRegistered' and data::jsonb ->> 'procedure' = $1"
    " and coalesce(data::jsonb #>> '{moments,applied}', data::jsonb #>> '{moments,receipt}')::timestamptz"
    " between $2 and $3"
)
"""Selects the applications filed for a procedure between two times.

It reads the event store, because a read model may lag, and a missed application would be left out of the ranking.
"""
APPLICATIONS_THAT_MAY_HOLD_MONEY_SQL = (
    f"{APPLICATIONS_FILED_IN_PERIOD_SQL} and (data::jsonb ->> 'anew_of' is not null or subject = any($4::text[])"
    " or exists(select from events vote where vote.subject = events.subject and vote.type = 'ApplicationDecided'))"
)
"""Selects only the successors and the applications that were voted on. `$4` names those whose vote may be uncommitted."""


class CallForApplicationsKey(NamedTuple):
    procedure: str
    code: str


@dataclass(frozen=True, slots=True)
class LatestCallDefinition:
    """A call for applications, as defined by the latest edition of the regulation that announces it.

    `period` runs from the earliest opening time to the latest closing time in any edition. `has_budget` is true if any
    edition ranks the call by points or gives it a money limit.
    """

    edition: RegulationEdition
    call: Call
    period: tuple[datetime, datetime]
    has_budget: bool

    @property
    def key(self) -> CallForApplicationsKey:
        return CallForApplicationsKey(self.edition.code, self.call.code)

    @property
    def opens(self) -> datetime:
        return local_time_to_instant(self.call.opens, self.edition.act.zone)

    @property
    def closes(self) -> datetime:
        return local_time_to_instant(self.call.closes, self.edition.act.zone)


async def load_latest_call_definitions(work: UnitOfWork) -> dict[CallForApplicationsKey, LatestCallDefinition]:
    calls: dict[CallForApplicationsKey, LatestCallDefinition] = {}
    for edition in await load_regulation_edition_contents(work.store):
        for call in edition.procedure.calls.announced if edition.procedure.calls else ():
            opens, closes = (local_time_to_instant(at, edition.act.zone) for at in (call.opens, call.closes))
            current = LatestCallDefinition(edition, call, (opens, closes), bool(call.tenge or edition.procedure.scores))
            if earlier := calls.get(current.key):
                period = min(opens, earlier.period[0]), max(closes, earlier.period[1])
                current = replace(current, period=period, has_budget=current.has_budget or earlier.has_budget)
            calls[current.key] = current
    return calls


async def load_latest_call_definition(work: UnitOfWork, key: CallForApplicationsKey) -> LatestCallDefinition:
    """Return the latest definition of one call for applications. Raises NotFound."""
    if (current := (await load_latest_call_definitions(work)).get(key)) is None:
        raise NotFound
    return current


async def load_cases_of_call_for_applications(work: UnitOfWork, current: LatestCallDefinition) -> list[Case]:
    """Return every case filed in this call for applications, including ended cases and their successors."""
    rows = await work.store.pool.fetch(APPLICATIONS_FILED_IN_PERIOD_SQL, current.key.procedure, *current.period)
    return await _load_cases_in_call(work, current, rows)


async def _load_cases_in_call(work: UnitOfWork, current: LatestCallDefinition, rows: Iterable[EventRow]) -> list[Case]:
    subjects = [row["subject"] for row in rows]
    await work.prefetch_events(subjects)
    cases = [await load_case(work, subject) for subject in subjects]
    return [case for case in cases if (call := find_call_for_applications(case)) and call.code == current.call.code]


async def load_call_budget(
    work: UnitOfWork, current: LatestCallDefinition, changing: Container[UUID] = ()
) -> CallBudget:
    """Return the stored budget of a call for applications, or build an unsaved one if none is stored.

    A new budget starts with the sums that commissions granted before the call had a money limit. The applications in
    `changing` are left out, because the caller is about to set their sums.
    """
    if stored := await work.find_aggregate(CallBudget, CallBudget.create_id(*current.key)):
        return stored
    budget = CallBudget(*current.key, current.edition.procedure.provider.code)
    if current.has_budget and not current.edition.procedure.scores:
        rows = await work.store.pool.fetch(
            APPLICATIONS_THAT_MAY_HOLD_MONEY_SQL, current.key.procedure, *current.period, list(work.loaded_subjects)
        )
        shares = await load_sums_taken_from_budget_by_case(work, await _load_cases_in_call(work, current, rows))
        budget.set_granted_sums(
            {c.application: share for c, share in shares.items() if c.application not in changing}, None
        )
    return budget


def calculate_remaining_call_budget(
    current: LatestCallDefinition, budget: CallBudget, without: Iterable[UUID] = ()
) -> Decimal | None:
    """Return how much money a call for applications can still grant, or None if the call has no money limit.

    Both reserved sums and earmarked sums (voted for, but not final yet) are subtracted.

    Sums granted to the applications in `without` count as free.
    """
    money = current.call.tenge
    return None if money is None else max(money - budget.calculate_total_granted(without=set(without)), Decimal(0))


async def record_granted_sums_in_call_budgets(
    work: UnitOfWork, shares: Mapping[Case, GrantShare], *, may_overdraw: bool
) -> None:
    """Record each case's granted sum in the budget of its call for applications. Raises CallMoneyExceeded.

    The money limit comes from the latest edition of the regulation, because it may have been added after the case was
    filed.
    """
    shares_by_call: dict[CallForApplicationsKey, dict[UUID, GrantShare]] = {}
    for case, share in shares.items():
        if case.procedure.awards_sum and (call := find_call_for_applications(case)):
            shares_by_call.setdefault(CallForApplicationsKey(case.registered.procedure, call.code), {})[
                case.application
            ] = share
    for key, call_shares in shares_by_call.items():
        current = await load_latest_call_definition(work, key)
        if not current.has_budget:
            continue
        budget = await load_call_budget(work, current, call_shares)
        money = None if may_overdraw else current.call.tenge
        budget.set_granted_sums(call_shares, money, find_applications_with_guaranteed_sums(shares))
        if budget.shares:
            await work.load_person_keys([budget.key_id])
            work.save_aggregate(budget)

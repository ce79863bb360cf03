"""Finds a call by its code across the editions of its procedure, with its applications and its budget.

Moving a call or changing its money publishes a new edition, so the applications of one call can have different ones.
"""

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from services.commission.award.call_budget import CallBudget
from services.commission.award.shares import find_kept_shares, load_grant_shares
from services.commission.entitlement.budget import GrantShare
from shared.case.case import Case
from shared.case.competition import find_call
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.calls import Call, local_time_to_instant
from shared.refusal import NotFound

APPLICATIONS_IN_PERIOD_SQL = (
    "select subject from events where type = 'ApplicationRegistered' and data::jsonb ->> 'procedure' = $1"
    " and coalesce(data::jsonb #>> '{moments,applied}', data::jsonb #>> '{moments,receipt}')::timestamptz"
    " between $2 and $3"
)
"""It reads the event store, because an application that a read model has not seen yet would be left out of a ranking."""


class CallKey(NamedTuple):
    procedure: str
    code: str


@dataclass(frozen=True, slots=True)
class CurrentCall:
    """A call as its latest edition states it. `period` spans the times that any edition has given it.

    `has_budget` is true if any edition has ranked the call or stated its money.
    """

    edition: RegulationEdition
    call: Call
    period: tuple[datetime, datetime]
    has_budget: bool

    @property
    def key(self) -> CallKey:
        return CallKey(self.edition.code, self.call.code)

    @property
    def opens(self) -> datetime:
        return local_time_to_instant(self.call.opens, self.edition.act.zone)

    @property
    def closes(self) -> datetime:
        return local_time_to_instant(self.call.closes, self.edition.act.zone)


async def load_current_calls(work: UnitOfWork) -> dict[CallKey, CurrentCall]:
    calls: dict[CallKey, CurrentCall] = {}
    for edition in await load_regulation_edition_contents(work.store):
        for call in edition.procedure.calls.announced if edition.procedure.calls else ():
            opens, closes = (local_time_to_instant(at, edition.act.zone) for at in (call.opens, call.closes))
            current = CurrentCall(edition, call, (opens, closes), bool(call.tenge or edition.procedure.scores))
            if earlier := calls.get(current.key):
                period = min(opens, earlier.period[0]), max(closes, earlier.period[1])
                current = replace(current, period=period, has_budget=current.has_budget or earlier.has_budget)
            calls[current.key] = current
    return calls


async def load_current_call(work: UnitOfWork, key: CallKey) -> CurrentCall:
    """Raises NotFound."""
    if (current := (await load_current_calls(work)).get(key)) is None:
        raise NotFound
    return current


async def load_cases_of_call(work: UnitOfWork, current: CurrentCall) -> list[Case]:
    """Return every case of the call that this service knows, including ended ones and successors."""
    rows = await work.store.pool.fetch(APPLICATIONS_IN_PERIOD_SQL, current.key.procedure, *current.period)
    subjects = [row["subject"] for row in rows]
    await work.prefetch_events(subjects)
    cases = [await load_case(work, subject) for subject in subjects]
    return [case for case in cases if (call := find_call(case)) and call.code == current.call.code]


async def load_call_budget(work: UnitOfWork, current: CurrentCall, changing: Container[UUID] = ()) -> CallBudget:
    """Return the call's budget, or else a new one that is not saved.

    A new one starts with what a body granted before the call stated any money, except to the `changing` applications.
    """
    if stored := await work.find_aggregate(CallBudget, CallBudget.create_id(*current.key)):
        return stored
    budget = CallBudget(*current.key, current.edition.procedure.provider.code)
    if current.has_budget and not current.edition.procedure.scores:
        shares = await load_grant_shares(work, await load_cases_of_call(work, current))
        budget.set_shares({c.application: share for c, share in shares.items() if c.application not in changing}, None)
    return budget


def calculate_free_money(current: CurrentCall, budget: CallBudget, without: Iterable[UUID] = ()) -> Decimal | None:
    """Return what is neither reserved nor earmarked, as if `without` had no shares. None means that there is no limit."""
    money = current.call.tenge
    return None if money is None else max(money - budget.sum_shares(without=set(without)), Decimal(0))


async def set_call_shares(work: UnitOfWork, shares: Mapping[Case, GrantShare]) -> None:
    """Record what these cases take from their calls' money. Raises CallMoneyExceeded.

    The latest edition says whether a call has money, because it may have been stated after a case was filed.
    """
    shares_by_call: dict[CallKey, dict[UUID, GrantShare]] = {}
    for case, share in shares.items():
        if case.procedure.awards_sum and (call := find_call(case)):
            shares_by_call.setdefault(CallKey(case.registered.procedure, call.code), {})[case.application] = share
    for key, call_shares in shares_by_call.items():
        current = await load_current_call(work, key)
        if not current.has_budget:
            continue
        budget = await load_call_budget(work, current, call_shares)
        budget.set_shares(call_shares, current.call.tenge, find_kept_shares(shares))
        if budget.shares:
            await work.load_person_keys([budget.key_id])
            work.save_aggregate(budget)

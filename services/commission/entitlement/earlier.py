"""What the same people were given for the same thing, by this act or an earlier one of the provider: no month is given twice."""

from datetime import date
from typing import NamedTuple
from uuid import UUID

from services.commission.entitlement.changing import recipients
from services.commission.entitlement.claim import Claim
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.paying import with_case
from services.commission.entitlement.recipient import Recipient
from services.commission.entitlement.refusals import MonthsGivenAnew
from shared.calendar.due import same_day_later
from shared.case.case import Case
from shared.case.giving import what_of
from shared.contracts.commission import ApplicationDetermined
from shared.kernel.work import UnitOfWork
from shared.procedure.gives import What


class Earlier(NamedTuple):
    """`number`: of its application; `year`: in which it was decided."""

    number: str
    year: int
    covers: set[date]


def marks_of(case: Case, what: What) -> list[str]:
    """Of the applicant, or of everybody in the household that it is given to."""
    relatives = case.registered.household if what.family else ()
    return [mark for mark in (case.registered.applicant.mark, *(one.mark for one in relatives)) if mark]


def claims_of(case: Case, what: What, year: int) -> dict[str, str]:
    """Their streams by mark."""
    return {mark: Claim.create_id(case.registered.procedure, what.code, year, mark) for mark in marks_of(case, what)}


async def note_with_all(work: UnitOfWork, case: Case, what: What) -> Recipient | None:
    """Everybody whom it is for is written to, so that of two who give at once the second knows of the first. Returns the
    applicant."""
    known, own = await recipients(work, case.registered.provider, marks_of(case, what)), case.registered.applicant.mark
    for mark, recipient in known.items():
        (recipient.entitle if mark == own else recipient.include)(case.application)
        work.save(recipient)
    return known[own] if own else None


async def given_before(work: UnitOfWork, case: Case, what: What) -> list[Earlier]:
    """By other applications than this one."""
    known = (await recipients(work, case.registered.provider, marks_of(case, what))).values()
    others = {key for one in known for key in one.applications | (one.households if what.family else set())}
    others |= await _claimed_lately(work, case, what) if what.every else set()
    found = [await with_case(work, key) for key in sorted(others - {case.application})]
    return [
        Earlier(old.registered.number, old.calendar.day_of(decided.happened_at).year, had.covers)
        for old, had in found
        if (old.procedure.code, had.gives.what) == (case.procedure.code, what.code)
        and not had.annulled
        and (decided := old.newest(ApplicationDetermined))
    ]


async def _claimed_lately(work: UnitOfWork, case: Case, what: What) -> set[UUID]:
    """By which applications. Of a relative, earlier releases kept nothing but the claim."""
    applied, now = (case.calendar.day_of(at).year for at in (case.registered.moments["receipt"], work.now))
    streams = [stream for year in range(applied - 1, now + 1) for stream in claims_of(case, what, year).values()]
    await work.expect((), streams)
    return {claim.application for stream in streams if (claim := await work.find(Claim, stream)) and claim.held}


def counted_from(case: Case, before: list[Earlier]) -> date:
    """The day of applying, or the first month after those that are given already: one may apply while they still run."""
    ends = [same_day_later(month, 1) for one in before for month in one.covers]
    return max([case.calendar.day_of(case.registered.moments["receipt"]), *ends])


async def must_be_alone(work: UnitOfWork, case: Case, resumed: Entitlement) -> None:
    """What a stop freed may have been applied for again since. Raises MonthsGivenAnew."""
    if not resumed.covers:
        return
    what = what_of(case.procedure, resumed.gives)
    for other in await given_before(work, case, what):
        if other.covers & resumed.covers:
            raise MonthsGivenAnew(number=other.number)
    await note_with_all(work, case, what)

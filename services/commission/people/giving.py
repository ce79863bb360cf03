"""A list that was approved is given part by part: each part follows from the one before, so that it goes on wherever it broke
off, and nobody gets the same day's sum from two lists."""

from datetime import date
from decimal import Decimal
from uuid import UUID

from services.commission.entitlement.changing import recipients
from services.commission.entitlement.handlers import free, reserve
from services.commission.entitlement.recipient import OnList
from services.commission.entitlement.reckoning import giving
from services.commission.people.domain import GrantedPart
from services.commission.people.refusals import NobodyLeft
from services.commission.people.shares import share_of, stop_where_known
from shared.case.case import Case
from shared.case.figures import entered_for
from shared.case.read_case import case_of
from shared.contracts.commission import ApplicationDetermined, Giving, Proposed
from shared.contracts.intake import ApplicationAdmitted
from shared.contracts.people import ListedPerson, PeopleGranted, PeopleListed, PeopleProposed, PersonStruck, part_of
from shared.kernel.follow import Waiting
from shared.kernel.log import Row
from shared.kernel.work import UnitOfWork
from shared.procedure.gives import Gives


async def give_to_all(work: UnitOfWork, case: Case, gives: Gives, said: Proposed) -> Giving:
    """What the whole list comes to, reserved at once. Raises NobodyLeft, and what `reserve` does."""
    admitted, day = case.newest(ApplicationAdmitted), day_of(case)
    if admitted is None or not admitted.people:
        raise NobodyLeft
    given = giving(gives, said, day, day, admitted.people, await entered_for(work, case.edition.act.code))
    await reserve(work, case, gives, given, day.year)
    return given


async def when_a_list_is_approved_then_give_its_first_part(work: UnitOfWork, row: Row) -> None:
    said = work.read(ApplicationDetermined, row)
    if said.gives and said.gives.people:
        await _give_part(work, UUID(row.subject), 1, 0)


async def when_a_part_is_given_then_give_the_next(work: UnitOfWork, row: Row) -> None:
    said = work.read(PeopleGranted, row)
    await _give_part(work, said.application, said.part + 1, said.so_far)


async def _give_part(work: UnitOfWork, application: UUID, part: int, so_far: int) -> None:
    """Raises Waiting while the part hasn't come, or anything else that is said of the list."""
    case = await case_of(work, application)
    determined, gives = case.newest(ApplicationDetermined), case.procedure.gives
    if determined is None or determined.gives is None or gives is None or part > _parts(case, determined.gives):
        return
    if await work.find(GrantedPart, GrantedPart.create_id(application, part)):
        return
    people, day, registered = await _people_in(work, case, part), day_of(case), case.registered
    known = await recipients(work, registered.provider, [one.mark for one in people])
    had = {one.person: known[one.mark].list_for(case.procedure.code, day) for one in people}
    doubled = {person: other.number for person, other in had.items() if other and gives.once_a_year}
    granted = {one.person: known[one.mark] for one in people if one.person not in doubled}
    if doubled:
        await free(work, case, gives, Decimal(determined.gives.sum) * len(doubled), day.year)
    said = (registered.number, day, determined.gives, tuple(granted), doubled, so_far + len(granted), work.now)
    work.save(GrantedPart(application, part, *said))
    on = OnList(application, part, registered.number, registered.procedure, day)
    for recipient in granted.values():
        recipient.list_in(on)
        work.save(recipient)
        if recipient.circumstances:
            await stop_where_known(work, *await share_of(work, on, recipient.mark), recipient.circumstances)


def _parts(case: Case, given: Giving) -> int:
    """Of the list, once all is known for whom it was approved. Raises Waiting while the list hasn't come, or that somebody was
    struck from it."""
    listed = case.newest(PeopleProposed)
    if listed is None or listed.people - len(_struck(case)) != given.people:
        raise Waiting(case.subject)
    return listed.parts


def _struck(case: Case) -> set[UUID]:
    return {fact.body.person for fact in case.facts.values() if isinstance(fact.body, PersonStruck)}


async def _people_in(work: UnitOfWork, case: Case, part: int) -> list[ListedPerson]:
    """Those of the part who weren't struck."""
    subject = part_of(case.application, part)
    rows = [row for row in await work.facts(subject) if row.type == PeopleListed.name()]
    if not rows:
        raise Waiting(subject)
    struck = _struck(case)
    return [one for one in work.read(PeopleListed, rows[0]).people if one.person not in struck]


def day_of(case: Case) -> date:
    """For which the list is."""
    return case.calendar.day_of(case.registered.moments["day"])

"""Grants an approved list part by part.

Each part is triggered by the previous one, so an interrupted run continues where it stopped. Nobody receives the sum
for the same day from two lists.
"""

from datetime import date
from decimal import Decimal
from uuid import UUID

from services.commission.entitlement.calculation import calculate_benefit
from services.commission.entitlement.handlers import release_in_budget, reserve_in_budget
from services.commission.entitlement.recipient import ListMembership
from services.commission.entitlement.updates import load_recipients
from services.commission.people.domain import GrantedPart
from services.commission.people.refusals import NobodyLeft
from services.commission.people.shares import load_share, stop_for_circumstances
from shared.case.case import Case
from shared.case.figures import load_entered_figures
from shared.case.loading import load_case
from shared.contracts.commission import ApplicationDetermined, Giving, Proposed
from shared.contracts.intake import ApplicationAdmitted
from shared.contracts.people import ListedPerson, PeopleGranted, PeopleListed, PeopleProposed, PersonStruck, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import DependencyMissing
from shared.procedure.benefits import Gives


async def grant_list_benefit(work: UnitOfWork, case: Case, gives: Gives, proposal: Proposed) -> Giving:
    """Calculate the benefit for the whole list and reserve it at once. Raises NobodyLeft, NoBudget or BudgetSpent."""
    admitted, day = case.get_latest_event(ApplicationAdmitted), get_list_day(case)
    if admitted is None or not admitted.people:
        raise NobodyLeft
    benefit = calculate_benefit(
        gives, proposal, day, day, admitted.people, await load_entered_figures(work, case.edition.act.code)
    )
    await reserve_in_budget(work, case, gives, benefit, day.year)
    return benefit


async def when_a_list_is_approved_then_grant_its_first_part(work: UnitOfWork, row: EventRow) -> None:
    determination = work.parse_event(ApplicationDetermined, row)
    if determination.gives and determination.gives.people:
        await _grant_part(work, UUID(row.subject), 1, 0)


async def when_a_part_is_granted_then_grant_the_next(work: UnitOfWork, row: EventRow) -> None:
    granted_part = work.parse_event(PeopleGranted, row)
    await _grant_part(work, granted_part.application, granted_part.part + 1, granted_part.so_far)


async def _grant_part(work: UnitOfWork, application: UUID, part: int, granted_so_far: int) -> None:
    """Grant one part of a list. Raises Waiting until that part and all other events about the list have arrived."""
    case = await load_case(work, application)
    determined, gives = case.get_latest_event(ApplicationDetermined), case.procedure.gives
    if determined is None or determined.gives is None or gives is None or part > _count_parts(case, determined.gives):
        return
    if await work.find(GrantedPart, GrantedPart.create_id(application, part)):
        return
    people, day, registered = await _load_part_people(work, case, part), get_list_day(case), case.registered
    recipients_by_mark = await load_recipients(
        work, registered.provider, [listed_person.mark for listed_person in people]
    )
    other_lists = {
        listed_person.person: recipients_by_mark[listed_person.mark].find_list_membership(case.procedure.code, day)
        for listed_person in people
    }
    doubled = {person: other.number for person, other in other_lists.items() if other and gives.once_a_year}
    granted = {
        listed_person.person: recipients_by_mark[listed_person.mark]
        for listed_person in people
        if listed_person.person not in doubled
    }
    if doubled:
        await release_in_budget(work, case, gives, Decimal(determined.gives.sum) * len(doubled), day.year)
    part_fields = (
        registered.number,
        day,
        determined.gives,
        tuple(granted),
        doubled,
        granted_so_far + len(granted),
        work.now,
    )
    work.save(GrantedPart(application, part, *part_fields))
    membership = ListMembership(application, part, registered.number, registered.procedure, day)
    for recipient in granted.values():
        recipient.add_to_list(membership)
        work.save(recipient)
        if recipient.circumstances:
            await stop_for_circumstances(
                work, *await load_share(work, membership, recipient.mark), recipient.circumstances
            )


def _count_parts(case: Case, benefit: Giving) -> int:
    """Return the number of parts in the list.

    Raises Waiting until the list and all its strike-outs have arrived, so that its size matches the approved one.
    """
    listed = case.get_latest_event(PeopleProposed)
    if listed is None or listed.people - len(_get_struck_people(case)) != benefit.people:
        raise DependencyMissing(case.subject)
    return listed.parts


def _get_struck_people(case: Case) -> set[UUID]:
    return {event.body.person for event in case.events.values() if isinstance(event.body, PersonStruck)}


async def _load_part_people(work: UnitOfWork, case: Case, part: int) -> list[ListedPerson]:
    """Return the people in one part of the list, without those who were struck out."""
    subject = part_of(case.application, part)
    rows = [row for row in await work.load_events(subject) if row.type == PeopleListed.name()]
    if not rows:
        raise DependencyMissing(subject)
    struck = _get_struck_people(case)
    return [
        listed_person
        for listed_person in work.parse_event(PeopleListed, rows[0]).people
        if listed_person.person not in struck
    ]


def get_list_day(case: Case) -> date:
    """Return the day (such as a holiday) for which the list grants the benefit."""
    return case.calendar.local_date(case.registered.moments["day"])

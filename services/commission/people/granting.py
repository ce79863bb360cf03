"""Grants an approved list part by part.

Each part is triggered by the previous one, so an interrupted run continues where it stopped. Nobody receives the sum
for the same day from two lists.
"""

from datetime import date
from decimal import Decimal
from uuid import UUID

from services.commission.entitlement.calculation import calculate_benefit
from services.commission.entitlement.handlers import release_in_budget, reserve_in_budget
from services.commission.entitlement.recipient import ListMembership, Recipient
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
    """Grant one part of a list. Raises DependencyMissing until that part and all other events about the list have arrived."""
    case = await load_case(work, application)
    determined, gives = case.get_latest_event(ApplicationDetermined), case.procedure.gives
    if determined is None or determined.gives is None or gives is None or part > _count_parts(case, determined.gives):
        return
    if await work.find(GrantedPart, GrantedPart.create_id(application, part)):
        return
    people, day, registered = await _load_part_people(work, case, part), get_list_day(case), case.registered
    recipients_by_mark = await load_recipients(work, registered.provider, [listed.mark for listed in people])
    duplicates = _find_duplicates(people, recipients_by_mark, case.procedure.code, day) if gives.once_a_year else {}
    granted = {listed.person: recipients_by_mark[listed.mark] for listed in people if listed.person not in duplicates}
    if duplicates:
        await release_in_budget(work, case, gives, Decimal(determined.gives.sum) * len(duplicates), day.year)
    total_granted = granted_so_far + len(granted)
    work.save(
        GrantedPart(
            application,
            part,
            registered.number,
            day,
            determined.gives,
            tuple(granted),
            duplicates,
            total_granted,
            work.now,
        )
    )
    membership = ListMembership(application, part, registered.number, registered.procedure, day)
    for recipient in granted.values():
        await _add_recipient_to_list(work, recipient, membership)


def _find_duplicates(
    people: list[ListedPerson], recipients_by_mark: dict[str, Recipient], procedure: str, day: date
) -> dict[UUID, str]:
    """Return the people who are already on a list for this procedure and day, each with that list's number."""
    return {
        listed.person: other_list.number
        for listed in people
        if (other_list := recipients_by_mark[listed.mark].find_list_membership(procedure, day))
    }


async def _add_recipient_to_list(work: UnitOfWork, recipient: Recipient, membership: ListMembership) -> None:
    """Record the recipient's membership of the list, and stop the new share if a recorded circumstance applies."""
    recipient.add_to_list(membership)
    work.save(recipient)
    if recipient.circumstances:
        case, share = await load_share(work, membership, recipient.mark)
        await stop_for_circumstances(work, case, share, recipient.circumstances)


def _count_parts(case: Case, benefit: Giving) -> int:
    """Return the number of parts in the list.

    Raises DependencyMissing until the list and all its strike-outs have arrived, so that its size matches the approved one.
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

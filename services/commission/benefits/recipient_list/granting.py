"""Grants a benefit to an approved list of recipients, one batch at a time.

Each batch is triggered by the previous one, so an interrupted run continues where it stopped. A person on two lists for
the same day (such as a holiday) receives the sum only once.
"""

from datetime import date
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.entitlement.handlers import release_money_reserved_in_budget, reserve_money_in_budget
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.recipient import BenefitRecipient, RecipientListMembership
from services.commission.benefits.entitlement.stop_rules import find_stop_ground
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.benefits.recipient_list.domain import GrantedRecipientBatch
from services.commission.benefits.recipient_list.refusals import NobodyLeftOnRecipientList
from services.commission.benefits.recipient_list.shares import (
    load_listed_person_entitlement,
    stop_benefit_for_recorded_reasons,
)
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.benefit_calculation import calculate_benefit
from shared.case.money.coverage import list_held_months
from shared.case.money.figures import load_entered_reference_amounts
from shared.contracts.commission import ApplicationDetermined, Giving, Proposed
from shared.contracts.intake import ApplicationAdmitted
from shared.contracts.money import ShareChanged
from shared.contracts.people import ListedPerson, PeopleGranted, PeopleListed, PeopleProposed, PersonStruck, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.procedure.benefits import BenefitRules


async def grant_benefit_to_recipient_list(
    work: UnitOfWork, case: Case, gives: BenefitRules, proposal: Proposed
) -> Giving:
    """Calculate the benefit for a whole list of recipients and reserve the total in the budget.

    Nothing is reserved for people who already got the benefit in an earlier, cancelled case on the same application.

    Raises NobodyLeftOnRecipientList, NoBudgetForYear or InsufficientBudget.
    """
    admitted, day = case.get_latest_event(ApplicationAdmitted), get_benefit_occasion_date(case)
    if admitted is None or not admitted.people:
        raise NobodyLeftOnRecipientList
    benefit = calculate_benefit(
        gives, proposal, day, day, admitted.people, await load_entered_reference_amounts(work, case.edition.act.code)
    )
    covered = await _count_people_granted_in_earlier_cases(work, case, benefit)
    needed = Decimal(benefit.total) - Decimal(benefit.sum) * covered
    await reserve_money_in_budget(work, case, gives, benefit.model_copy(update={"total": f"{needed:.2f}"}), day.year)
    return benefit


async def _count_people_granted_in_earlier_cases(work: UnitOfWork, case: Case, benefit: Giving) -> int:
    """Count the listed people who already got the benefit in an earlier, cancelled case on the same application.

    Raises EventDependencyMissing if part of the list has not reached this service yet.
    """
    count = 0
    for part in range(1, _count_recipient_batches(case, benefit) + 1) if case.registered.predecessors else ():
        people = await _load_people_in_batch(work, case, part)
        recipients = await load_benefit_recipients(work, case.registered.provider, [listed.mark for listed in people])
        count += len(_find_people_granted_in_earlier_cases(people, recipients, case))
    return count


async def when_recipient_list_is_approved_then_grant_first_batch(work: UnitOfWork, row: EventRow) -> None:
    determination = work.parse_event(ApplicationDetermined, row)
    if determination.gives and determination.gives.people:
        await _grant_benefit_to_batch_of_recipients(work, UUID(row.subject), 1, 0)


async def when_recipient_batch_is_granted_then_grant_next(work: UnitOfWork, row: EventRow) -> None:
    granted_part = work.parse_event(PeopleGranted, row)
    await _grant_benefit_to_batch_of_recipients(
        work, granted_part.application, granted_part.part + 1, granted_part.so_far
    )


async def _grant_benefit_to_batch_of_recipients(
    work: UnitOfWork, application: UUID, part: int, granted_so_far: int
) -> None:
    """Grant the benefit to one batch of a list of recipients.

    Raises EventDependencyMissing until that batch and all other events about the list have arrived.
    """
    case = await load_case(work, application)
    determined, gives = case.get_latest_event(ApplicationDetermined), case.procedure.gives
    if (
        determined is None
        or determined.gives is None
        or gives is None
        or part > _count_recipient_batches(case, determined.gives)
    ):
        return
    if await work.find_aggregate(GrantedRecipientBatch, GrantedRecipientBatch.create_id(application, part)):
        return
    await _grant_to_people_in_batch(work, case, application, gives, determined.gives, part, granted_so_far)


async def _grant_to_people_in_batch(
    work: UnitOfWork,
    case: Case,
    application: UUID,
    gives: BenefitRules,
    benefit: Giving,
    part: int,
    granted_so_far: int,
) -> None:
    """Grant the benefit to the people in one batch of a list of recipients.

    People who may not get it a second time are skipped, and any money reserved for them is released.
    """
    people = await _load_people_in_batch(work, case, part)
    day, registered = get_benefit_occasion_date(case), case.registered
    recipients_by_mark = await load_benefit_recipients(work, registered.provider, [listed.mark for listed in people])
    duplicates = unreserved = _find_people_granted_in_earlier_cases(people, recipients_by_mark, case)
    if gives.once_a_year:
        on_other_lists = await _find_people_already_on_recipient_list(
            work, people, recipients_by_mark, case.procedure.code, day
        )
        duplicates = on_other_lists | unreserved
    granted = {listed.person: recipients_by_mark[listed.mark] for listed in people if listed.person not in duplicates}
    if freed := len(duplicates) - len(unreserved):
        await release_money_reserved_in_budget(work, case, gives, Decimal(benefit.sum) * freed, day.year)
    total_granted = granted_so_far + len(granted)
    work.save_aggregate(
        GrantedRecipientBatch(
            application,
            part,
            registered.number,
            day,
            benefit,
            tuple(granted),
            duplicates,
            total_granted,
            work.now,
        )
    )
    membership = RecipientListMembership(application, part, registered.number, registered.procedure, day)
    for recipient in granted.values():
        await _add_recipient_to_list(work, recipient, membership)


async def _find_people_already_on_recipient_list(
    work: UnitOfWork,
    people: list[ListedPerson],
    recipients_by_mark: dict[str, BenefitRecipient],
    procedure: str,
    day: date,
) -> dict[UUID, str]:
    """Return the people who are already on a list of recipients for this procedure and day, each with that list's
    number.
    """
    memberships = [
        (listed, other)
        for listed in people
        if (other := recipients_by_mark[listed.mark].find_recipient_list_membership(procedure, day))
    ]
    batches = {part_of(other.application, other.part) for _, other in memberships}
    changed = {batch for batch in batches for row in await work.load_events(batch) if row.type == ShareChanged.name()}
    return {
        listed.person: other.number
        for listed, other in memberships
        if part_of(other.application, other.part) not in changed
        or not await _is_share_free(work, recipients_by_mark[listed.mark], other)
    }


async def _is_share_free(work: UnitOfWork, recipient: BenefitRecipient, membership: RecipientListMembership) -> bool:
    """Return whether the person's share of that list holds nothing, and no circumstance would stop a new one."""
    case, share = await load_listed_person_entitlement(work, membership, recipient.mark)
    if any(find_stop_ground(case, circumstance.ground) for circumstance in recipient.circumstances):
        return False
    return not (get_payee(case, share).is_personal_data_erased or list_held_months(share.gives, share.payment_status))


def _find_people_granted_in_earlier_cases(
    people: list[ListedPerson], recipients_by_mark: dict[str, BenefitRecipient], case: Case
) -> dict[UUID, str]:
    """Return the people who already got the benefit in an earlier, cancelled case, each with that case's number.

    Their grants stay valid, so they must not get the benefit again.
    """
    predecessors = {predecessor.application for predecessor in case.registered.predecessors}
    return {
        listed.person: membership.number
        for listed in people
        for membership in recipients_by_mark[listed.mark].lists
        if membership.application in predecessors
    }


async def _add_recipient_to_list(
    work: UnitOfWork, recipient: BenefitRecipient, membership: RecipientListMembership
) -> None:
    """Record that the person is on this list of benefit recipients.

    Stop their new payment if a recorded reason, such as death, applies.
    """
    recipient.add_to_recipient_list(membership)
    work.save_aggregate(recipient)
    if recipient.circumstances:
        case, share = await load_listed_person_entitlement(work, membership, recipient.mark)
        await stop_benefit_for_recorded_reasons(work, case, share, recipient.circumstances)


def _count_recipient_batches(case: Case, benefit: Giving) -> int:
    """Return the number of batches in the list of benefit recipients.

    Raises EventDependencyMissing until the list and all removals from it have arrived, so that its size matches the approved
    one.
    """
    listed = case.get_latest_event(PeopleProposed)
    if listed is None or listed.people - len(get_people_removed_from_recipient_list(case)) != benefit.people:
        raise EventDependencyMissing(case.subject)
    return listed.parts


def get_people_removed_from_recipient_list(case: Case) -> set[UUID]:
    return {event.body.person for event in case.events.values() if isinstance(event.body, PersonStruck)}


async def _load_people_in_batch(work: UnitOfWork, case: Case, part: int) -> list[ListedPerson]:
    """Return the people in one batch of the list of benefit recipients, except those who were removed from the list."""
    subject = part_of(case.application, part)
    rows = [row for row in await work.load_events(subject) if row.type == PeopleListed.name()]
    if not rows:
        raise EventDependencyMissing(subject)
    struck = get_people_removed_from_recipient_list(case)
    return [
        listed_person
        for listed_person in work.parse_event(PeopleListed, rows[0]).people
        if listed_person.person not in struck
    ]


def get_benefit_occasion_date(case: Case) -> date:
    """Return the day (such as a holiday) for which a list of recipients is granted the benefit."""
    return case.calendar.to_local_date(case.registered.moments["day"])

"""Finds the people on a list of benefit recipients who have no bank account, or whose account has returned a payment.

If the list is paid without them, each gets a separate `Entitlement` that records the money still due. There may be
thousands of such people, so the entitlements are created one batch at a time, and each batch triggers the next.
"""

from uuid import UUID

from services.commission.benefits.entitlement.payee import get_personal_text_or_empty
from services.commission.benefits.entitlement.returned_accounts import (
    has_bank_account_bounced_payment,
    query_entitlements_with_returned_payment,
)
from services.commission.benefits.entitlement.updates import (
    load_benefit_recipients,
    notify_recipient_if_payment_is_on_hold,
)
from services.commission.benefits.recipient_list.granting import get_people_removed_from_recipient_list
from services.commission.benefits.recipient_list.shares import (
    find_or_build_listed_person_entitlement,
    load_recipient_list_payment,
)
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.people import (
    ListedPerson,
    ListPaid,
    PeopleGranted,
    PeopleHeld,
    PeopleListed,
    PeopleProposed,
    part_of,
)
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow

UNBANKED_PEOPLE_SQL = """select (listed.data::json ->> 'part')::int as part, array(
    select (person ->> 'person')::uuid from jsonb_array_elements(listed.data::jsonb -> 'people') person
    where person ->> 'account' is null and not coalesce(doubled ? (person ->> 'person'), false)
  ) as people
  from events listed left join lateral (
    select data::jsonb -> 'doubled' as doubled from events where subject = listed.subject and type = 'PeopleGranted'
  ) granted on true
  where listed.subject = any($1::text[]) and listed.type = 'PeopleListed' order by 1"""


async def find_unbanked_people(work: UnitOfWork, case: Case) -> dict[UUID, int]:
    """Return each person on a list of recipients who has no bank account, with the number of their batch, in list order.

    The query decrypts nothing, because a list may have 200,000 people.
    """
    listed = case.get_latest_event(PeopleProposed)
    subjects = [part_of(case.application, part) for part in range(1, listed.parts + 1)] if listed else []
    excluded = get_people_removed_from_recipient_list(case) | (await load_recipient_list_payment(work, case)).withheld
    rows = await work.store.pool.fetch(UNBANKED_PEOPLE_SQL, subjects)
    return {person: row["part"] for row in rows for person in row["people"] if person not in excluded}


async def find_people_whose_account_bounced_payment(work: UnitOfWork, case: Case) -> list[tuple[int, ListedPerson]]:
    """Find the people on a list of recipients whose bank account has failed before: a payment to it was returned.

    Each person is returned with the number of their batch.
    """
    returned = await query_entitlements_with_returned_payment(work, case.registered.provider)
    recipients = await load_benefit_recipients(work, case.registered.provider, list(returned))
    memberships = (membership for recipient in recipients.values() for membership in recipient.lists)
    return [
        (part, person)
        for part in sorted({entry.part for entry in memberships if entry.application == case.application})
        for person in await load_payable_people(work, case, part)
        if await has_bank_account_bounced_payment(
            work, get_personal_text_or_empty(person.account), returned.get(person.mark, ())
        )
    ]


async def load_payable_people(work: UnitOfWork, case: Case, part: int) -> list[ListedPerson]:
    """Return the people in one batch of a list who were granted the benefit and were not excluded from the list's payment."""
    excluded = (await load_recipient_list_payment(work, case)).withheld
    return [person for person in await load_granted_people(work, case, part) if person.person not in excluded]


async def load_granted_people(work: UnitOfWork, case: Case, part: int) -> list[ListedPerson]:
    rows = {row.type: row for row in await work.load_events(part_of(case.application, part))}
    granted = set(work.parse_event(PeopleGranted, rows[PeopleGranted.name()]).granted)
    return [p for p in work.parse_event(PeopleListed, rows[PeopleListed.name()]).people if p.person in granted]


async def when_list_is_paid_then_hold_next_batch(work: UnitOfWork, row: EventRow) -> None:
    if row.type == PeopleHeld.name():
        done = PeopleHeld.model_validate_json(row.data)
        await _hold_unsendable_payments_in_next_batch(work, await load_case(work, done.application), done.part)
    elif ListPaid.model_validate_json(row.data).held:
        await _hold_unsendable_payments_in_next_batch(work, await load_case(work, row.subject or ""), 0)


async def _hold_unsendable_payments_in_next_batch(work: UnitOfWork, case: Case, previous_part: int) -> None:
    payment = await load_recipient_list_payment(work, case)
    if (part := next((part for part in payment.held_parts if part > previous_part), None)) is None:
        return
    subject = part_of(case.application, part)
    if any(row.type == PeopleHeld.name() for row in await work.load_events(subject)):
        return
    for person in await load_payable_people(work, case, part):
        if payment.is_held(person) and person.number.text:
            await notify_recipient_if_payment_is_on_hold(
                work, case, await find_or_build_listed_person_entitlement(work, case, part, person)
            )
    work.record_integration_event(subject, PeopleHeld(happened_at=work.now, application=case.application, part=part))

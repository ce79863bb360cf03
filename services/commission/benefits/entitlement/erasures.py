"""Finds out whether a benefit recipient's data was erased.

A recipient's stream is named after a pseudonym of the IIN, so it outlives an erasure. Without this lookup, any executor
who knows the IIN could still learn why the erased person's benefits were stopped.
"""

from collections.abc import Sequence

from services.commission.benefits.entitlement.recipient import BenefitRecipient
from shared.contracts.intake import ApplicantErased
from shared.contracts.people import PeopleListed, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork

APPLICANTS_BY_PSEUDONYM_SQL = (
    "select data::jsonb #>> '{applicant,person}' as person, data::jsonb #>> '{applicant,mark}' as mark from events"
    " where type = 'ApplicationRegistered' and data::jsonb #>> '{applicant,mark}' = any($1::text[])"
)


async def hide_benefit_stop_reasons_of_erased_people(work: UnitOfWork, recipients: Sequence[BenefitRecipient]) -> None:
    """Hide why benefits were stopped (such as death) for each recipient whose personal data was erased.

    Only reasons recorded before the erasure are removed, and only from the objects in memory.
    """
    by_mark = {recipient.mark: recipient for recipient in recipients if recipient.circumstances or recipient.lifted}
    if not by_mark:
        return
    applicants = await work.store.pool.fetch(APPLICANTS_BY_PSEUDONYM_SQL, list(by_mark))
    marks_by_person = {row["person"]: row["mark"] for row in applicants}
    parts = {part_of(on.application, on.part) for recipient in by_mark.values() for on in recipient.lists}
    for part in parts:
        listed = next(row for row in await work.load_events(part) if row.type == PeopleListed.name())
        people = work.parse_event(PeopleListed, listed).people
        marks_by_person |= {str(person.person): person.mark for person in people if person.mark in by_mark}
    for row in await work.store.read_integration_events_for_subjects(marks_by_person):
        if row.type == ApplicantErased.name() and row.subject:
            erased_at = work.parse_event(ApplicantErased, row).happened_at
            by_mark[marks_by_person[row.subject]].forget_stop_reasons_recorded_before(erased_at)

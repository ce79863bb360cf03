"""Log agencies' access to payment orders, and tell agencies when a person whose data they received is erased.

The event that discloses a person's data and the event that erases the person may be stored in either order. The handler
of each event searches for the other, so the agency is told in both orders.
"""

import json
from uuid import UUID, uuid5

from services.intake.identity.account import accounts
from shared.case.loading import load_case
from shared.contracts.disclosures import ErasurePassedOn, NamesDisclosed, PaymentOrderRead
from shared.identity.digests import derive_id_for_person_without_account
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.access_log import AgencyReadingPersonalData, record_agency_access
from shared.kernel.store.event_store import EventRow
from shared.web.agency_readings import group_people_by_case

SELECT_EVENTS_DISCLOSING_PERSON_SQL = (
    "select data from events where type = 'NamesDisclosed'"
    " and jsonb_path_query_array(data::jsonb, '$.people[*].person') @> $1::text::jsonb"
)
AGENCY_ACCESSES_TO_PEOPLE_SQL = "select distinct agency ->> 'name' as agency, subject from openings where people && $1"
ERASED_PEOPLE_SQL = "select subject from events where subject = any($1::text[]) and type = 'ApplicantErased'"


async def when_an_order_is_read_then_log_the_reading(work: UnitOfWork, row: EventRow) -> None:
    read = work.parse_event(PaymentOrderRead, row)
    reader = AgencyReadingPersonalData(account=read.account, name=read.agency, title=read.title, ground=read.ground)
    await record_agency_access(work.store.pool, reader, group_people_by_case(read.people), read.route, row.at)


async def when_a_person_is_erased_then_tell_agencies(work: UnitOfWork, row: EventRow) -> None:
    """Tell every agency that received this person's data that the person has been erased.

    `NamesDisclosed` events do not list household members, so the access log is searched too. That log lists a person
    under a pseudonym if they had no account when their data was read.
    """
    pool, erased = work.store.pool, UUID(row.subject)
    for found in await pool.fetch(SELECT_EVENTS_DISCLOSING_PERSON_SQL, json.dumps([row.subject])):
        event = NamesDisclosed.model_validate_json(found["data"])
        for disclosed in event.people:
            if disclosed.person == erased:
                await _notify_agency_of_erasure(work, event.agency, disclosed.application, erased)
    account = await accounts.load_account_by_current_or_former_id(work, erased)
    for reading in await pool.fetch(
        AGENCY_ACCESSES_TO_PEOPLE_SQL, [erased, derive_id_for_person_without_account(account.holder)]
    ):
        await _notify_agency_of_erasure(work, reading["agency"], UUID(reading["subject"]), erased)


async def when_names_are_disclosed_then_tell_of_earlier_erasures(work: UnitOfWork, row: EventRow) -> None:
    event = work.parse_event(NamesDisclosed, row)
    found = await work.store.pool.fetch(ERASED_PEOPLE_SQL, [str(disclosed.person) for disclosed in event.people])
    erased = {UUID(erasure["subject"]) for erasure in found}
    for disclosed in event.people:
        if disclosed.person in erased:
            await _notify_agency_of_erasure(work, event.agency, disclosed.application, disclosed.person)


async def _notify_agency_of_erasure(work: UnitOfWork, agency: str, application: UUID, person: UUID) -> None:
    """Publish `ErasurePassedOn`, once for each agency, case and person."""
    subject = f"erasure:{uuid5(application, f'{agency}:{person}')}"
    if any(row.subject == subject for row in work.pending_rows) or await work.load_events(subject):
        return
    registered = (await load_case(work, application)).registered
    event = ErasurePassedOn(
        happened_at=work.now,
        agency=agency,
        application=application,
        number=registered.number,
        procedure=registered.procedure,
        provider=registered.provider,
    )
    work.record_integration_event(subject, event)

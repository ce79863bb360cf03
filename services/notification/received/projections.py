"""The read model of monetary benefits: one row per person on a list of benefit recipients, and one per successful
applicant.
"""

from uuid import UUID

from shared.case.annulment import is_annulment_pending_or_done
from shared.case.money.payment_status import get_latest_payment_change_per_recipient
from shared.case.projections import ProjectionContext, load_projection_context
from shared.contracts.case import WithdrawalDeclined
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.intake import WithdrawalRequested
from shared.contracts.money import ShareChanged
from shared.contracts.people import PeopleGranted, PeopleListed
from shared.contracts.topics import collect_event_names
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.subscriptions.subscription import EventDependencyMissing

CREATE_TABLE_SQL = """
create table {table}(
  subject text not null, person uuid not null, application uuid not null, day date not null,
  gives json, -- by a list; of an application its case tells
  share json, -- where it went another way than the list
  primary key (subject, person)
);
create index on {table}(person, day desc);
"""
SELECT_BENEFITS_BY_PERSON_SQL = "select * from views.received where person = $1 order by day desc limit 100"
BATCH_EVENT_NAMES = {PeopleGranted.name(), ShareChanged.name()}
GRANT_EVENT_NAMES = collect_event_names(ApplicationDetermined)
CASE_EVENT_NAMES = {*GRANT_EVENT_NAMES, WithdrawalRequested.name(), WithdrawalDeclined.name()}
"""An annulment is a request to withdraw the application."""


def affects_received_benefits(row: EventRow) -> bool:
    return row.type in BATCH_EVENT_NAMES or row.type in CASE_EVENT_NAMES


def build_benefit_read_model_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    if any(row.type in BATCH_EVENT_NAMES for row in rows):
        return _build_rows_for_recipient_batch(subject, rows, context)
    if not any(row.type in GRANT_EVENT_NAMES for row in rows):
        return []
    case = context.get_case("notification", subject, rows)
    determination = case.get_latest_event(ApplicationDetermined)
    if (
        case.procedure.people
        or is_annulment_pending_or_done(case)
        or not (
            determination and determination.gives and determination.gives.payments and context.keys.has_key(case.person)
        )
    ):
        return []
    day = case.calendar.to_local_date(determination.happened_at)
    return [{"subject": subject, "person": case.person, "application": subject, "day": day}]


def _build_rows_for_recipient_batch(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    """Build one read model row for each person who was granted a benefit in one batch of a list of recipients.

    People whose data was erased get no row. A person's data counts as erased if their encryption key is gone. The keys
    can be looked up only after the PeopleListed event has named the people. Until that event arrives, raise
    EventDependencyMissing.
    """
    if not any(row.type == PeopleListed.name() for row in rows):
        raise EventDependencyMissing(subject)
    granted_parts = [PeopleGranted.model_validate_json(row.data) for row in rows if row.type == PeopleGranted.name()]
    share_by_person = {
        person: share.model_dump(
            mode="json", exclude={"payment", "paid_to", "movement", *([] if share.spared else ["spared"])}
        )
        for person, share in get_latest_payment_change_per_recipient(rows, context.keys).items()
    }
    return [
        {
            "subject": subject,
            "person": person,
            "application": part.application,
            "day": part.day,
            "gives": part.gives.model_dump(mode="json"),
            "share": share_by_person.get(person),
        }
        for part in granted_parts
        for person in part.granted
        if context.keys.has_key(person)
    ]


RECEIVED_BENEFITS_PROJECTION = Projection(
    "received",
    CREATE_TABLE_SQL,
    affects_received_benefits,
    load_projection_context,
    build_benefit_read_model_rows,
    person_column="person",
    fold_version=6,
)


async def fetch_benefits_of_person(store: EventStore, person: UUID) -> list[EventRow]:
    return await store.pool.fetch(SELECT_BENEFITS_BY_PERSON_SQL, person)

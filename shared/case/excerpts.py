"""Reads a few kinds of events of many cases in one query, for a list that shows personal data or must not lag.

The list can then call the same functions as the page of one case, and no read model has to store names or accounts.
"""

from collections import defaultdict
from collections.abc import Iterable
from uuid import UUID

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.loading import blank_sensitive_fields_if_erased, load_regulation_editions_for_events, parse_case_event
from shared.case.progress import CaseProgress
from shared.contracts.common import CaseFact
from shared.contracts.intake import AnyRegistered, RegistrationCorrected
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetailsChanged
from shared.contracts.topics import collect_event_names
from shared.kernel.commands.cache import find_person_ids_in_events
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.read_sql import READ_EVENTS_BY_SUBJECT_SQL

READ_EXCERPTS_SQL = f"{READ_EVENTS_BY_SUBJECT_SQL} and type = any((select $2::text[])::text[])"
CaseEventTypes = tuple[type[CaseFact], ...]
PAYEE_EVENT_TYPES = (ApplicantDetailsGiven, PaymentDetailsChanged)
"""The event types that say how the applicant is paid."""


class CaseExcerpt(Case):
    """A case with only the events of some types. Asking for its progress, or for the latest event of another type, fails.

    Code that iterates over `events` gets no such warning, so check which types it needs.
    """

    def __init__(self, case: Case, event_types: CaseEventTypes) -> None:
        super().__init__(case.service, case.subject, case.events.values(), case.registered, case.published)
        self.event_types = event_types

    @property
    def progress(self) -> CaseProgress:
        raise AssertionError("the progress needs the whole case")

    def get_latest_event[CaseEventBodyT: CaseFact](self, event_type: type[CaseEventBodyT]) -> CaseEventBodyT | None:
        assert issubclass(event_type, self.event_types), f"the excerpt lacks {event_type.__name__}"
        return super().get_latest_event(event_type)


async def load_case_excerpts(
    work: UnitOfWork, applications: Iterable[UUID], event_types: CaseEventTypes = ()
) -> dict[UUID, CaseExcerpt]:
    """Return each case with its registration, the corrections to it, and its events of these types.

    The registration and its edition must have reached this service.
    """
    if not (subjects := list(set(map(str, applications)))):
        return {}
    event_types = (AnyRegistered, RegistrationCorrected, *event_types)
    rows = await work.store.pool.fetch(READ_EXCERPTS_SQL, subjects, list(collect_event_names(*event_types)))
    await work.load_person_keys(find_person_ids_in_events(rows))
    editions = await load_regulation_editions_for_events(work.store, rows)
    events_by_subject = defaultdict[str, list[CaseEvent]](list)
    for row in sorted(rows, key=lambda row: row.version):
        if event := parse_case_event(row, work.key_ring):
            events_by_subject[row.subject or ""].append(event)
    excerpts = {}
    for subject, events in events_by_subject.items():
        [registered] = (event.body for event in events if isinstance(event.body, AnyRegistered))
        case = Case(work.service.name, subject, events, registered, editions[registered.edition])
        excerpts[case.application] = CaseExcerpt(blank_sensitive_fields_if_erased(case), event_types)
    return excerpts

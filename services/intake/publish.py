"""Translate the intake service's domain events into integration events.

Events about applications, lists of benefit recipients and absences are published. For an account, only the contact
details are published here; `account/notices.py` publishes the notices to its holder. Events that track
duplicate sets of documents are not published.
"""

from collections.abc import Iterable
from typing import Any

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.security_entries import record_agency_security_entry
from services.intake.cases.application.domain import Application
from services.intake.cases.application.publish import application_event_to_integration_events
from services.intake.cases.conversation.domain import Conversation
from services.intake.cases.conversation.publish import conversation_event_to_integration_events
from services.intake.cases.recipient_list.domain import BenefitRecipientList, RecipientListBatch
from services.intake.cases.recipient_list.publish import recipient_event_to_integration_events
from services.intake.disputes.complaint.domain import Complaint
from services.intake.disputes.complaint.publish import complaint_event_to_integration_events
from services.intake.identity.absence.domain import ExecutorAbsences
from services.intake.identity.account.domain import Account
from services.intake.identity.account.security_entries import record_account_security_entry
from services.intake.identity.account.strong_login.domain import SecondFactor
from services.intake.identity.account.strong_login.publish import record_second_factor_security_entry
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact
from shared.contracts.intake import Absence, AbsencesRecorded, ContactGiven
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def translate_to_integration_events(
    event: DomainEvent, aggregate: Any, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    """Yield the integration events for a domain event that is being saved.

    Each comes with its subject (the id of the application, account or other thing that it is about). The application's
    case, or the account's events, must already be loaded in the unit of work.
    """
    if isinstance(aggregate, Application):
        subject = str(aggregate.application)
        for stored_event in application_event_to_integration_events(event, aggregate, get_loaded_case(work, subject)):
            yield subject, stored_event
    if isinstance(aggregate, Conversation):
        yield from ((str(aggregate.application), e) for e in conversation_event_to_integration_events(event))
    if isinstance(aggregate, Complaint):
        yield from ((str(aggregate.application), e) for e in complaint_event_to_integration_events(event, aggregate))
    if isinstance(aggregate, Account):
        record_account_security_entry(event, aggregate, work)
    if isinstance(aggregate, Agency):
        record_agency_security_entry(event, aggregate, work)
    if isinstance(aggregate, SecondFactor):
        record_second_factor_security_entry(event, aggregate, work)
    if isinstance(aggregate, Account) and isinstance(event, Account.ContactDetailsSet):
        contact_event = ContactGiven(
            happened_at=work.now, email=event.email, language=event.language, counter_scope=event.counter_scope
        )
        yield str(aggregate.account), contact_event
    if isinstance(aggregate, BenefitRecipientList | RecipientListBatch):
        yield from recipient_event_to_integration_events(event, aggregate)
    if isinstance(aggregate, ExecutorAbsences):
        yield str(aggregate.executor), _build_absences_recorded_event(aggregate, work)


def _build_absences_recorded_event(absences: ExecutorAbsences, work: UnitOfWork) -> AbsencesRecorded:
    periods = tuple(Absence(**a._asdict()) for a in absences.periods)
    return AbsencesRecorded(happened_at=work.now, provider=absences.provider, absences=periods)

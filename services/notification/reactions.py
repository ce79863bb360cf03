"""The notification service's event handlers (reactions) for events about an application."""

from services.notification.deadline.domain import find_escalations_to_withdraw
from services.notification.delivery.handlers import record_notices_shown_in_cabinet
from services.notification.notice.handlers import send_automatic_notices
from services.notification.result_mail.handlers import request_result_files_for_email_if_due
from shared.case.erasure import when_a_person_is_erased_then_remove_their_documents
from shared.case.loading import load_case
from shared.contracts.common import CaseFact
from shared.contracts.intake import ApplicantErased
from shared.contracts.topics import TOPICS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.reactions import Reaction


async def when_case_changes_then_notify_and_withdraw_wrong_escalations(work: UnitOfWork, row: EventRow) -> None:
    """Send automatic notices and a requested result to the applicant, and withdraw escalations that were wrong.

    This runs for every event of a case. One event alone does not show which step becomes open, so the whole case is
    examined.
    """
    case = await load_case(work, row.subject or "")
    await send_automatic_notices(work, case)
    await record_notices_shown_in_cabinet(work, case)
    request_result_files_for_email_if_due(work, case)
    for event in list(find_escalations_to_withdraw(case, work.now)):
        work.record_integration_event(case.subject, event)


REACTIONS_BY_EVENT_NAME: dict[str, Reaction] = {
    **{
        topic.fact.name(): when_case_changes_then_notify_and_withdraw_wrong_escalations
        for topic in TOPICS
        if issubclass(topic.fact, CaseFact)
    },
    ApplicantErased.name(): when_a_person_is_erased_then_remove_their_documents,
}

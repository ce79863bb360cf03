"""What follows by itself when a fact about an application has come."""

from services.notification.deadline.domain import find_wrong_escalations
from services.notification.notice.handlers import send_automatic_notices
from shared.case.erasure import when_somebody_is_erased_then_forget_their_documents
from shared.case.loading import load_case
from shared.contracts.common import CaseFact
from shared.contracts.intake import ApplicantErased
from shared.contracts.topics import TOPICS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.reactions import Reaction


async def when_case_changes_then_notify_and_withdraw_wrong_escalations(work: UnitOfWork, row: EventRow) -> None:
    """Which step a fact opens only the case can say, so every fact is looked at."""
    case = await load_case(work, row.subject or "")
    await send_automatic_notices(work, case)
    for event in list(find_wrong_escalations(case, work.now)):
        work.record(case.subject, event)


REACTIONS: dict[str, Reaction] = {
    **{
        topic.fact.name(): when_case_changes_then_notify_and_withdraw_wrong_escalations
        for topic in TOPICS
        if issubclass(topic.fact, CaseFact)
    },
    ApplicantErased.name(): when_somebody_is_erased_then_forget_their_documents,
}

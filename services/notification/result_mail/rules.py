"""Pure rules for the result by e-mail: which service has the result, and how far a request has come."""

from typing import Literal

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.successors import find_cancellation
from shared.contracts.commission import ApplicationDetermined, ContractSigned
from shared.contracts.common import CaseFact
from shared.contracts.intake import ApplicationRefused
from shared.contracts.notification import ApplicantNotified, NoticeDelivered, NoticeNotDelivered
from shared.contracts.result import ResultIssued
from shared.contracts.result_mail import ResultByEmailChosen, ResultCopyOrdered, ResultIssuer
from shared.procedure.kinds import DECISION_OUTCOMES

ResultMailState = Literal["not-asked", "asked", "sending", "sent", "failed"]
ENDS_WITHOUT_RESULT = ("withdrawn", "declined", "closed")


def list_events(case: Case, event_type: type[CaseFact]) -> list[CaseEvent]:
    """Return the events of a type that one service publishes, oldest first."""
    return sorted((e for e in case.events.values() if isinstance(e.body, event_type)), key=lambda e: e.version)


def find_decision_notice(case: Case) -> CaseEvent | None:
    notices = reversed(list_events(case, ApplicantNotified))
    return next((e for e in notices if e.step and e.step.outcome in DECISION_OUTCOMES), None)


def find_result_issuer(case: Case) -> ResultIssuer | None:
    """Return the service that has the documents of an ended case's result, or None if no result stands.

    A body's decision that has no document of its own is given by the notice.
    """
    ended = case.progress.ended
    if ended is None or ended.outcome in ENDS_WITHOUT_RESULT or case.is_erased or find_cancellation(case):
        return None
    bodies = [event.body for event in case.progress.effective_events]
    if any(isinstance(body, ApplicationRefused) for body in (*bodies, ended.ending_event.body)):
        return "intake"
    if any(isinstance(body, ApplicationDetermined | ResultIssued | ContractSigned) for body in bodies):
        return "commission"
    return "notification" if find_decision_notice(case) else None


def find_open_request(case: Case) -> CaseEvent | None:
    """Return the applicant's request if it was neither taken back nor answered with an order."""
    choice, order = case.get_latest_event(ResultByEmailChosen), case.get_latest_event(ResultCopyOrdered)
    if choice is None or not choice.wanted:
        return None
    request = list_events(case, ResultByEmailChosen)[-1]
    return None if order and order.choice == request.id else request


def get_result_mail_state(case: Case) -> ResultMailState:
    """Return the state of the latest request. One in a case that ended without a result counts as not made."""
    if find_open_request(case) and (case.progress.ended is None or find_result_issuer(case)):
        return "asked"
    if not (orders := list_events(case, ResultCopyOrdered)):
        return "not-asked"
    for body in (event.body for event in case.events.values()):
        if isinstance(body, NoticeDelivered | NoticeNotDelivered) and body.message == orders[-1].id:
            return "sent" if isinstance(body, NoticeDelivered) else "failed"
    return "sending"

"""Rules for the result by e-mail: which service has the result, and how far a request has come."""

from datetime import datetime
from typing import Literal

from services.notification.mail.rules import load_mail_retry_settings
from shared.case.annulment import is_disowned
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.successors import find_awaited_cancellation, find_cancellation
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
    if ended is None or ended.outcome in ENDS_WITHOUT_RESULT or is_result_void(case):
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


def is_result_void(case: Case) -> bool:
    """Return whether an ordered copy must stay unsent: the decision was cancelled, or the case is not this person's."""
    return case.is_erased or is_disowned(case) or bool(find_cancellation(case) or find_awaited_cancellation(case))


def get_result_mail_state(case: Case, now: datetime) -> ResultMailState:
    """Return the state of the latest request. One for which no result stands counts as not made.

    An order that has grown too old to be e-mailed has failed, so the applicant can ask again.
    """
    if find_open_request(case) and (case.progress.ended is None or find_result_issuer(case)):
        return "asked"
    if not (orders := list_events(case, ResultCopyOrdered)):
        return "not-asked"
    order = orders[-1]
    if any(e.body.message == order.id for e in case.events.values() if isinstance(e.body, NoticeDelivered)):
        return "sent"
    if is_result_void(case):
        return "not-asked"
    is_given_up = any(
        e.body.message == order.id for e in case.events.values() if isinstance(e.body, NoticeNotDelivered)
    )
    return "failed" if is_given_up or now - order.at > load_mail_retry_settings().max_message_age else "sending"

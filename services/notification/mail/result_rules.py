"""Rules for e-mailing a case's result: which service holds the documents, and what state the applicant's request is in."""

from datetime import datetime
from typing import Literal

from services.notification.mail.rules import load_mail_retry_settings
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.successors import find_decision_cancelled_event, find_pending_decision_cancellation
from shared.case.takeover import has_taken_over_grant
from shared.contracts.commission import ApplicationDetermined, ContractSigned
from shared.contracts.common import CaseFact
from shared.contracts.intake import ApplicationRefused
from shared.contracts.notification import ApplicantNotified, NoticeDelivered, NoticeNotDelivered
from shared.contracts.result import ResultIssued
from shared.contracts.result_mail import ResultByEmailChosen, ResultCopyOrdered, ResultIssuer
from shared.procedure.kinds import DECISION_OUTCOMES

ResultMailState = Literal["not-asked", "asked", "sending", "sent", "failed"]
OUTCOMES_WITHOUT_RESULT_DOCUMENTS = ("withdrawn", "declined", "closed")


def list_case_events_of_type(case: Case, event_type: type[CaseFact]) -> list[CaseEvent]:
    """Return the case's events of one type, oldest first. All must come from one service, because they are sorted by version."""
    return sorted((e for e in case.events.values() if isinstance(e.body, event_type)), key=lambda e: e.version)


def find_decision_notice(case: Case) -> CaseEvent | None:
    notices = reversed(list_case_events_of_type(case, ApplicantNotified))
    return next((e for e in notices if e.step and e.step.outcome in DECISION_OUTCOMES), None)


def find_service_storing_result_documents(case: Case) -> ResultIssuer | None:
    """Return the service that holds the documents of an ended case's result, or None if the case has no valid result.

    If a commission's decision has no document of its own, the notice to the applicant serves as the result.
    """
    ended = case.progress.ended
    if ended is None or ended.outcome in OUTCOMES_WITHOUT_RESULT_DOCUMENTS or is_emailing_case_result_forbidden(case):
        return None
    if has_taken_over_grant(case):
        return None
    bodies = [event.body for event in case.progress.effective_events]
    if any(isinstance(body, ApplicationRefused) for body in (*bodies, ended.ending_event.body)):
        return "intake"
    if any(isinstance(body, ApplicationDetermined | ResultIssued | ContractSigned) for body in bodies):
        return "commission"
    return "notification" if find_decision_notice(case) else None


def find_pending_request_to_email_result(case: Case) -> CaseEvent | None:
    """Return the applicant's pending request to get the case's result by e-mail.

    Return None if there is no request, if it was withdrawn, or if sending has already begun.
    """
    choice, order = case.get_latest_event(ResultByEmailChosen), case.get_latest_event(ResultCopyOrdered)
    if choice is None or not choice.wanted:
        return None
    request = list_case_events_of_type(case, ResultByEmailChosen)[-1]
    return None if order and order.choice == request.id else request


def is_emailing_case_result_forbidden(case: Case) -> bool:
    """Return whether a case's result must not be e-mailed: the decision is cancelled, data is erased, or the IIN was wrong."""
    return (
        case.is_erased
        or is_annulment_pending_or_done(case)
        or bool(find_decision_cancelled_event(case) or find_pending_decision_cancellation(case))
    )


def get_result_mail_state(case: Case, now: datetime) -> ResultMailState:
    """Return the state of the applicant's latest request to get the result by e-mail.

    A request counts as `not-asked` if the case ended without a valid result. It counts as `failed` if its e-mail is
    still unsent after the maximum message age, so that the applicant can ask again.
    """
    if find_pending_request_to_email_result(case) and (
        case.progress.ended is None or find_service_storing_result_documents(case)
    ):
        return "asked"
    if not (orders := list_case_events_of_type(case, ResultCopyOrdered)):
        return "not-asked"
    order = orders[-1]
    if any(e.body.message == order.id for e in case.events.values() if isinstance(e.body, NoticeDelivered)):
        return "sent"
    if is_emailing_case_result_forbidden(case):
        return "not-asked"
    is_given_up = any(
        e.body.message == order.id for e in case.events.values() if isinstance(e.body, NoticeNotDelivered)
    )
    return "failed" if is_given_up or now - order.at > load_mail_retry_settings().max_message_age else "sending"

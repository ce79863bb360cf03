"""Works out what the applicant is asked to do now, by when, and which message asks for it."""

from collections.abc import Iterator
from datetime import datetime
from typing import Literal, NamedTuple
from uuid import UUID

from services.notification.cabinet.payment_messages import find_event_prompting_bank_account_request
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.conversation import list_case_messages, list_documents_awaited_from_applicant
from shared.case.delivery.requests import (
    find_invitation_to_sign,
    find_request_for_corrections,
    find_request_for_documents,
)
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.disputes.stops import find_stop_for_death
from shared.case.money.payment_details import find_payment_hold_reason
from shared.case.money.payment_orders import find_latest_news_of_contract_money
from shared.case.money.payment_status import calculate_payment_status, is_granted_in_kind
from shared.case.money.recalculations import get_current_benefit
from shared.case.obligations.grant import collect_grant_facts
from shared.case.obligations.reviews import list_open_reviews
from shared.case.obligations.unpaid_demands import iter_requests_to_repay
from shared.contracts.commission import PaymentSentBack
from shared.contracts.payment_details import PaymentHeld
from shared.contracts.payment_orders import ContractPaymentReturned
from shared.procedure.general_law import find_hearing_time_limits

ApplicantAction = Literal[
    "object",
    "correct-documents",
    "bring-documents",
    "sign-contract",
    "replace-document",
    "answer-expert",
    "give-account",
    "repay",
    "return-money",
    "report",
]


class ApplicantTurn(NamedTuple):
    """Something that the applicant is asked to do. `notice` is the id of the message that asks for it, if one does."""

    action: ApplicantAction
    notice: UUID | None
    due: datetime | None = None
    term: Term | None = None


def list_applicant_turns(case: Case) -> list[ApplicantTurn]:
    """Return what the applicant is asked to do now, the most important first."""
    if case.is_erased or find_stop_for_death(case):
        return list(_iter_open_hearings(case))  # The decision still waits for its announcement's delivery.
    return [
        *_iter_open_hearings(case),
        *_iter_turns_with_time_limit(case),
        *_iter_unanswered_questions(case),
        *_iter_account_requests(case),
        *_iter_unpaid_demands(case),
        *_iter_turns_of_reviews(case),
    ]


def find_turn_of_notice(case: Case, notice: UUID) -> ApplicantTurn | None:
    return next((turn for turn in list_applicant_turns(case) if turn.notice == notice), None)


def _iter_open_hearings(case: Case) -> Iterator[ApplicantTurn]:
    for hearing in (find_open_hearing_on_grant(case), find_latest_hearing(case)):
        if hearing and hearing.is_open and not hearing.has_reply:
            rule = find_hearing_time_limits(case.calendar.to_local_date(hearing.announcement.at))
            yield ApplicantTurn("object", hearing.announcement.id, hearing.object_until, rule.object if rule else None)


def _iter_turns_with_time_limit(case: Case) -> Iterator[ApplicantTurn]:
    if request := find_request_for_corrections(case):
        yield ApplicantTurn("correct-documents", request.notice, request.told_due, request.term)
    if request := find_request_for_documents(case):
        yield ApplicantTurn("bring-documents", request.notice, request.told_due, request.term)
    if request := find_invitation_to_sign(case):
        yield ApplicantTurn("sign-contract", request.notice, request.told_due, request.term)


def _iter_unanswered_questions(case: Case) -> Iterator[ApplicantTurn]:
    messages, ended = list_case_messages(case), case.progress.ended
    requests = {body.document: event.id for event, body in messages if not ended or event.at > ended.at}
    for document in list_documents_awaited_from_applicant(case):
        if not ended or document in requests:
            yield ApplicantTurn("replace-document", requests.get(document))
    if case.progress.custodian == "expertise" and not ended:
        for event, body in reversed([pair for pair in messages if pair[1].with_expert]):
            if body.sender == "applicant":
                break
            yield ApplicantTurn("answer-expert", event.id)


def _iter_account_requests(case: Case) -> Iterator[ApplicantTurn]:
    if not case.progress.ended:
        return
    events = sorted(case.events.values(), key=lambda event: event.version, reverse=True)
    news = find_latest_news_of_contract_money(case)
    if isinstance(news, ContractPaymentReturned) and news.is_due:
        yield ApplicantTurn("give-account", next(event.id for event in events if event.body is news))
    gives = get_current_benefit(case) if find_payment_hold_reason(case) and not is_granted_in_kind(case) else None
    if gives and calculate_payment_status(case, gives).due:
        requests = (
            event.id
            for event in events
            if isinstance(event.body, PaymentSentBack)
            or (isinstance(event.body, PaymentHeld) and find_event_prompting_bank_account_request(case, event))
        )
        yield ApplicantTurn("give-account", next(requests, None))


def _iter_unpaid_demands(case: Case) -> Iterator[ApplicantTurn]:
    for request in iter_requests_to_repay(case):
        yield ApplicantTurn("repay", request.notice, request.told_due, request.term)


def _iter_turns_of_reviews(case: Case) -> Iterator[ApplicantTurn]:
    """Before its reminder, a report is the next step only under a contract that is paid."""
    reviews = list_open_reviews(case)
    for review in (one for one in reviews if one.awaits_return):
        yield ApplicantTurn("return-money", next(event.id for event in review.events if event.body is review.report))
    for review in (one for one in reviews if one.awaits_report):
        if request := review.request:
            yield ApplicantTurn("report", request.notice, request.told_due, request.term)
        elif not case.procedure.gives and collect_grant_facts(case).paid:
            yield ApplicantTurn("report", None, review.due)

"""Derives the status of a case's fee from its events: the amount, and whether the fee was reported as paid."""

from typing import Literal, NamedTuple

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.questions import list_questions_to_agencies
from shared.contracts.intake import ApplicationAdmitted
from shared.contracts.questions import FEE_QUESTION, QuestionAnswered

FeeState = Literal["paid", "unpaid", "unconfirmed"]


class FeeStatus(NamedTuple):
    """The amount of a case's fee in tenge, and whether it was paid.

    `amount` is None if the fee depends on a monthly calculation index (MCI) that had not been entered when the payment
    gateway was asked.
    """

    amount: str | None
    state: FeeState


def find_fee_status(case: Case) -> FeeStatus | None:
    """Return the status of the case's fee, or None if there is no fee or the applicant's data was erased.

    A case that repeats a cancelled decision has no fee. One `yes` from a payment gateway outweighs any `no`, because
    the applicant may have paid later, or through another gateway.
    """
    if case.procedure.fee is None or case.is_erased or case.registered.anew_of:
        return None
    questions = [question for question in list_questions_to_agencies(case) if question.asked.question == FEE_QUESTION]
    if case.procedure.fee.amount is not None and not questions:  # Its formula gave zero.
        return None
    answers = {answer.answer for question in questions for answer in question.answers}
    state: FeeState = "paid" if "yes" in answers else "unpaid" if "no" in answers else "unconfirmed"
    return FeeStatus(questions[-1].asked.amount if questions else None, state)


def is_unpaid_fee_reported_after_admission(case: Case, event: CaseEvent) -> bool:
    """Return whether the event reports an unpaid fee after the application was admitted, when it is too late to refuse it."""
    body = event.body
    if not (isinstance(body, QuestionAnswered) and body.question == FEE_QUESTION and body.answer == "no"):
        return False
    earlier = [e.body for e in case.events.values() if e.source == event.source and e.version < event.version]
    was_paid = any(isinstance(b, QuestionAnswered) and (b.question, b.answer) == (FEE_QUESTION, "yes") for b in earlier)
    return not was_paid and any(isinstance(b, ApplicationAdmitted) for b in earlier)

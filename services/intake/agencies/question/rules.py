"""Rules for questions to outside agencies: which can be asked in a case, who answers, and when an answer causes a refusal."""

from collections.abc import Iterable

from services.intake.agencies.agency.domain import Agency
from shared.case.case import Case
from shared.case.money.fee import find_fee_status
from shared.case.questions import QuestionToAgency, list_questions_to_agencies
from shared.contracts.intake import ApplicationAdmitted
from shared.contracts.questions import FEE_QUESTION, QuestionCode

QUESTIONS_BY_APPLICANT_KIND: dict[str, tuple[QuestionCode, ...]] = {
    "citizen": ("alive", "resident", "tax-arrears"),
    "entrepreneur": ("alive", "resident", "small-business", "tax-arrears"),
    "legal-entity": ("resident", "small-business", "tax-arrears"),
}


def list_applicable_questions_for_agencies(case: Case) -> list[QuestionCode]:
    """Return the questions that outside agencies can be asked in this case.

    A case for a list of recipients has none, because the questions are about the applicant, who only submits the list.
    """
    if case.procedure.people:
        return []
    fee = find_fee_status(case)
    about_fee = [FEE_QUESTION] if fee and fee.state != "paid" else []
    return [*QUESTIONS_BY_APPLICANT_KIND[case.registered.applicant.kind], *about_fee]


def select_agencies_that_answer_question(
    agencies: Iterable[Agency], case: Case, question: QuestionCode
) -> list[Agency]:
    return [a for a in agencies if a.covers_procedure(case.registered.procedure) and question in a.settings.questions]


def is_question_waiting_for_answer(case: Case, code: QuestionCode) -> bool:
    return any(
        question.asked.question == code and not question.answers for question in list_questions_to_agencies(case)
    )


def must_refuse_for_unpaid_fee(case: Case, question: QuestionToAgency, gateways: Iterable[Agency]) -> bool:
    """Return whether the application must be refused because the payment gateways report its fee as unpaid.

    All of these conditions must hold:

    - Every gateway has answered `no`. One `no` is not enough, because the applicant may have paid through another.
    - The application was filed through a channel, such as the portal, that the regulation lists in `fee.refuses`.
    - The fee's amount was known when the gateways were asked. Otherwise the applicant could not be told what to pay.
    - No official has admitted or refused the application yet.
    - The intake service is responsible for the case and has never handed it over to another service. This refusal
      refers to no handover, so after a handover every service would ignore it as outdated.
    """
    fee, status = case.procedure.fee, find_fee_status(case)
    if not (fee and status and status.state == "unpaid" and question.asked.amount):
        return False
    answers = [question.get_answer_of_agency(gateway.name) for gateway in gateways]
    return (
        all(answer and answer.answer == "no" for answer in answers)
        and case.registered.channel in fee.refuses
        and case.is_this_service_responsible
        and case.progress.handover is None
        and case.get_latest_event(ApplicationAdmitted) is None
        and case.progress.get_step_completion(case.get_current_step("check").code) is None
    )

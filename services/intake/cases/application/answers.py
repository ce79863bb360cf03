"""Response schemas for an application's fee, and for what other agencies answered about the applicant."""

from datetime import date
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.case import Case
from shared.case.money.fee import FeeState, find_fee_status
from shared.case.questions import accepts_agency_answers, list_questions_to_agencies
from shared.contracts.questions import AnswerCode, QuestionAnswered, QuestionCode
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


class AgencyAnswerResponse(BaseModel):
    """An outside agency's answer to a question about the applicant, such as whether they have tax arrears."""

    id: UUID
    answer: AnswerCode
    says: str = Field(description="The answer as a sentence", examples=["The applicant has no tax arrears"])
    agency: str = Field(examples=["tax-register"])
    source: str = Field(description="The agency's title", examples=["State revenue department"])
    as_of: date | None = Field(description="The day on which the answer was true")
    reference: str | None = Field(description="The answer's number in the agency's own records")
    at: AwareDatetime


class CaseQuestionResponse(BaseModel):
    """A question that was put to other agencies, with their answers."""

    id: UUID
    question: QuestionCode
    title: str = Field(examples=["Does the applicant have tax arrears?"])
    asked_at: AwareDatetime
    waiting: bool = Field(description="No agency has answered yet, and the case is still running")
    answers: list[AgencyAnswerResponse] = Field(description="Oldest first")


class CaseFeeResponse(BaseModel):
    """The fee for the service, and what the payment gateway has reported."""

    amount: str | None = Field(
        description="The fee in tenge; null if the year's monthly calculation index was not entered",
        examples=["2525.00"],
    )
    paragraph: str | None
    state: FeeState


def build_fee_response(case: Case) -> CaseFeeResponse | None:
    fee, status = case.procedure.fee, find_fee_status(case)
    return (
        CaseFeeResponse(amount=status.amount, paragraph=fee.paragraph, state=status.state) if fee and status else None
    )


def describe_questions_asked_of_agencies(case: Case, language: Language) -> list[CaseQuestionResponse]:
    """Return the questions put to other agencies, oldest first. Return an empty list if the applicant's data was erased."""
    return [
        CaseQuestionResponse(
            id=question.id,
            question=question.asked.question,
            title=get_display_name_for_code("questions", question.asked.question, language),
            asked_at=case.format_local_time(question.asked.happened_at),
            waiting=not question.answers and accepts_agency_answers(case),
            answers=[_build_agency_answer_response(case, answer, language) for answer in question.answers],
        )
        for question in ([] if case.is_erased else list_questions_to_agencies(case))
    ]


def _build_agency_answer_response(case: Case, event: QuestionAnswered, language: Language) -> AgencyAnswerResponse:
    sentence = "unknown" if event.answer == "unknown" else f"{event.question}-{event.answer}"
    return AgencyAnswerResponse(
        id=next(stored.id for stored in case.events.values() if stored.body is event),
        answer=event.answer,
        says=get_display_name_for_code("answers", sentence, language),
        agency=event.agency,
        source=event.agency_title,
        as_of=event.as_of,
        reference=event.reference or None,
        at=case.format_local_time(event.happened_at),
    )

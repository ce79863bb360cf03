"""The questions that were put to other agencies in a case, with their answers."""

from collections.abc import Collection
from typing import NamedTuple
from uuid import UUID

from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.contracts.questions import QuestionAnswered, QuestionAsked


class QuestionToAgency(NamedTuple):
    """A question about the applicant that was sent to outside agencies, with their answers, oldest first.

    Each agency that is asked gives its own answer.
    """

    id: UUID
    asked: QuestionAsked
    answers: list[QuestionAnswered]

    def get_answer_of_agency(self, agency: str) -> QuestionAnswered | None:
        """Return the agency's latest answer to this question.

        An agency that first answered `unknown` may have answered again.
        """
        return next((answer for answer in reversed(self.answers) if answer.agency == agency), None)


def list_questions_to_agencies(case: Case) -> list[QuestionToAgency]:
    """Return the questions about the applicant that were sent to outside agencies in this case, oldest first."""
    questions: dict[UUID, QuestionToAgency] = {}
    events = [event for event in case.events.values() if isinstance(event.body, QuestionAsked | QuestionAnswered)]
    for event in sorted(events, key=lambda event: event.version):
        if isinstance(event.body, QuestionAsked):
            questions[event.id] = QuestionToAgency(event.id, event.body, [])
        elif isinstance(event.body, QuestionAnswered) and event.body.asked in questions:
            questions[event.body.asked].answers.append(event.body)
    return list(questions.values())


def accepts_agency_answers(case: Case) -> bool:
    """Return whether agencies may still answer the case's questions: it has not ended, been erased or been annulled."""
    return not (case.progress.ended or case.is_erased or is_annulment_pending_or_done(case))


def has_open_question_for_agency(case: Case, agency: str, answered_codes: Collection[str]) -> bool:
    """Return whether the case awaits this agency's answer to a question.

    `answered_codes` lists the kinds of question that the agency can answer.
    """
    return accepts_agency_answers(case) and any(
        question.asked.question in answered_codes and not question.get_answer_of_agency(agency)
        for question in list_questions_to_agencies(case)
    )


def build_url_path_for_agency_answer(application: UUID | str, asked: UUID) -> str:
    """Return the URL path to which an outside agency posts its answer to a question about the applicant.

    `asked` is the id of the `QuestionAsked` event.
    """
    return f"/api/agencies/v1/cases/{application}/questions/{asked}/answer"

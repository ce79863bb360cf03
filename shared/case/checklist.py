"""Builds the API response with the yes-or-no questions that an official answered when checking an application."""

from typing import Any

from pydantic import BaseModel, Field

from shared.case.case import Case
from shared.contracts.intake import ChecklistAnswered
from shared.procedure.checklist import list_checklist_questions
from shared.texts.languages import Language


class ChecklistAnswerResponse(BaseModel):
    """One question of the check with its answer."""

    code: str = Field(examples=["priority-sector"])
    title: str
    paragraph: str | None = Field(description="Null if no text states the question", examples=["annex 2 §5.2"])
    answer: bool | None = Field(description="Null if the official left the question open")


class ChecklistResponse(BaseModel):
    """What the official answered when checking the application, in the order of the procedure's questions."""

    answers: list[ChecklistAnswerResponse]
    note: str | None


def collect_checklist_answers(case: Case) -> dict[str, Any] | None:
    """Return the case's checklist as JSON data: each question in all languages, with the official's answer.

    Return None if no official has answered it, or if the applicant's data was erased.
    """
    answered = case.get_latest_event(ChecklistAnswered)
    if answered is None or case.is_erased:
        return None
    answers = [
        {
            "code": q.code,
            "title": q.title.text_by_language,
            "paragraph": q.paragraph,
            "answer": answered.answers.get(q.code),
        }
        for q in list_checklist_questions(case.edition)
    ]
    return {"answers": answers, "note": answered.note.text if answered.note else None}


def build_checklist_response(checklist: dict[str, Any] | None, language: Language) -> ChecklistResponse | None:
    """Return a checklist's questions in one language, with the official's answers."""
    if checklist is None:
        return None
    answers = [ChecklistAnswerResponse(**{**a, "title": a["title"][language]}) for a in checklist["answers"]]
    return ChecklistResponse(answers=answers, note=checklist["note"])

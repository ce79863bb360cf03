"""Adds the procedure's checklist to the forms that admit or refuse an application, and records the official's answers."""

from dataclasses import replace
from datetime import datetime
from typing import Any

from services.intake.cases.application.commands import AnswersChecklist
from services.intake.cases.application.refusals import ChecklistNotAnswered, UnknownChecklistQuestion
from shared.case.case import Case
from shared.contracts.intake import ChecklistAnswered
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.checklist import list_checklist_questions
from shared.procedure.form_fields import FormColumn
from shared.procedure.format import ChecklistQuestion
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.web.available_commands.fields import Option, choice_field, group_field
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.typed_fields import describe_typed_field


def record_checklist_answers(work: UnitOfWork, case: Case, command: AnswersChecklist, at: datetime) -> None:
    """Emit an event with the official's answers to the document checklist, if any were given. Raise UnknownChecklistQuestion."""
    if not (command.checklist or command.checklist_note):
        return
    known = [question.code for question in list_checklist_questions(case.edition)]
    if not known or command.checklist.keys() - known:
        raise UnknownChecklistQuestion(known=known or "–")
    note = Personal(person=case.person, text=command.checklist_note) if command.checklist_note else None
    work.record_integration_event(case.subject, ChecklistAnswered(happened_at=at, answers=command.checklist, note=note))


def require_whole_checklist(case: Case, command: AnswersChecklist) -> None:
    questions = list_checklist_questions(case.edition)
    if missing := [question.code for question in questions if question.code not in command.checklist]:
        raise ChecklistNotAnswered(missing=missing)


def add_checklist_to_form(
    offer: CandidateCommand, case: Case, language: Language, *, is_required: bool
) -> CandidateCommand:
    """Return the command to admit or refuse an application, with the procedure's checklist questions added to its form."""
    questions = list_checklist_questions(case.edition)
    if not questions:
        return replace(offer, preset_fields={**offer.preset_fields, "checklist": {}, "checklist_note": None})
    fields = {question.code: _describe_question(question, language) for question in questions}
    group = group_field(fields, required=[*fields], is_optional=not is_required)
    return replace(offer, schema={**offer.schema, "checklist": group})


def _describe_question(question: ChecklistQuestion, language: Language) -> dict[str, Any]:
    """A question is a yes-no field whose answer the released route takes as a boolean."""
    field = describe_typed_field(FormColumn(code="question", type="yes-no", title=question.title), language)
    options = [Option(const=option["const"] == "true", title=option["title"]) for option in field["oneOf"]]
    hint = format_paragraph_reference(question.paragraph, language) if question.paragraph else None
    return choice_field(options, value_type="boolean", title=field["title"], description=hint, typed=True)

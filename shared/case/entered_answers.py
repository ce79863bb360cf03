"""Checks the typed answers that a request brings, before they are stored."""

from collections.abc import Iterable, Mapping
from typing import Annotated

from pydantic import Field
from pydantic_core import to_json

from shared.case.answers import collect_answers_by_step, create_calculator_factory
from shared.case.case import Case
from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.answers import AnswerFault, check_answers, drop_unasked_answers
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.refusal import Refused

MAX_ANSWERS_KILOBYTES = 120
"""The limit on all of a case's typed answers as JSON. A decision stores them together, encrypted, in one event."""
AnswersByPath = Annotated[
    dict[str, str],
    Field(
        description="Answers to the typed fields that are entered in this step, by path",
        examples=[{"conditional": "true", "household.1.income": "90000"}],
    ),
]


class AnswersNotValid(Refused):
    """Answers to the procedure's typed fields are missing or wrong. The response lists each of them."""

    status = 422

    @classmethod
    def from_faults(cls, pointer: str, faults: Iterable[AnswerFault]) -> AnswersNotValid:
        refusal = cls()
        refusal.field_faults = [
            (f"{pointer}/{path.replace('~', '~0').replace('/', '~1')}", error_type, dict(params))
            for path, error_type, params in faults
        ]
        return refusal


class AnswersTooLarge(Refused):
    """The answers of a case would not fit into one event together."""

    status = 422
    param_names = ("kilobytes",)


def require_answers_fit_event(answers: Mapping[str, str]) -> None:
    if len(to_json(answers)) > MAX_ANSWERS_KILOBYTES * 1000:
        raise AnswersTooLarge(kilobytes=MAX_ANSWERS_KILOBYTES)


async def load_figures_for_answers(work: UnitOfWork, edition: RegulationEdition) -> OperatorEnteredReferenceAmounts:
    """Read nothing for a procedure that has neither typed fields nor conditions on its steps and documents."""
    procedure = edition.procedure
    conditions = (*(d.when for d in procedure.documents), *(step.when for _, step in procedure.steps.values()))
    is_needed = procedure.form.fields or any(conditions)
    return await load_entered_reference_amounts(work, edition.act.code) if is_needed else {}


async def accept_answers_of_step(
    work: UnitOfWork,
    case: Case,
    step: str,
    written: Mapping[str, str] | None,
    *,
    may_be_missing: bool,
    pointer: str = "/answers",
) -> dict[str, str]:
    """Return an official's answers in their stored form. None keeps those of the step that are still asked.

    Raise AnswersNotValid or AnswersTooLarge.
    """
    if not (written or case.procedure.form.has_fields_entered_in(step)):
        return {}
    create_calculator = create_calculator_factory(case, await load_figures_for_answers(work, case.edition))
    by_step = collect_answers_by_step(case)
    stored = by_step.pop(step, {})
    others = {path: text for answers in by_step.values() for path, text in answers.items()}
    current = drop_unasked_answers(others | stored, create_calculator)
    earlier = {path: text for path, text in current.items() if path not in stored}
    if written is None:
        written = {path: text for path, text in current.items() if path in stored}
    today = case.calendar.to_local_date(work.now)
    checked = check_answers(
        case.procedure,
        written,
        create_calculator,
        steps={step},
        earlier=earlier,
        may_be_missing=may_be_missing,
        today=today,
    )
    if checked.faults:
        raise AnswersNotValid.from_faults(pointer, checked.faults)
    require_answers_fit_event(others | checked.answers)
    return checked.answers

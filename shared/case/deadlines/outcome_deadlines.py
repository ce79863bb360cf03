"""Deadlines that apply to only one outcome of a step.

They let an official see from the start until when, for example, a refusal is still on time.
"""

from collections.abc import Callable, Iterable
from typing import Any

from pydantic import AwareDatetime, BaseModel, Field

from shared.calendar.reason import DeadlineReason
from shared.calendar.short_explanation import shorten_deadline_explanation
from shared.case.case import Case
from shared.case.progress import OpenStep
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names


@published_as("ByOutcome")
class StepOutcomeDeadline(BaseModel):
    """The deadline for one outcome of a step, where the act gives that outcome its own time limit."""

    outcome: str = Field(examples=["refused"])
    title: str = Field(examples=["a refusal"])
    due: AwareDatetime
    why: list[str] = Field(
        description="Human-readable explanation of the deadline", examples=[["Term: 2 working days"]]
    )


def build_outcome_deadlines(case: Case, open_step: OpenStep, language: Language) -> list[StepOutcomeDeadline]:
    zone = case.calendar.zone
    return [
        StepOutcomeDeadline(
            outcome=outcome,
            title=get_display_name_for_code("outcomes", outcome, language),
            due=deadline.at.astimezone(zone),
            why=[
                r.render(language, zone)
                for r in shorten_deadline_explanation(deadline.because, open_step.action.paragraph)
            ],
        )
        for outcome, deadline in case.calculate_outcome_deadlines(open_step).items()
    ]


def _get_outcome_titles(outcome: str) -> Any:
    return load_display_names("outcomes")[outcome].model_dump()


def serialize_deadline_reasons(reasons: Iterable[DeadlineReason]) -> list[Any]:
    return [{"reason": r.code, "params": r.params} for r in reasons]


def serialize_outcome_deadlines(
    case: Case,
    open_step: OpenStep,
    format_title: Callable[[str], Any] = _get_outcome_titles,
    format_reasons: Callable[[Iterable[DeadlineReason]], list[Any]] = serialize_deadline_reasons,
) -> list[dict[str, Any]]:
    """Return a step's outcome deadlines as language-independent JSON, for a read model.

    `format_title` and `format_reasons` produce the values that are stored instead of translated text.
    """
    return [
        {
            "outcome": outcome,
            "title": format_title(outcome),
            "due": case.format_local_time(deadline.at),
            "why": format_reasons(shorten_deadline_explanation(deadline.because, open_step.action.paragraph)),
        }
        for outcome, deadline in case.calculate_outcome_deadlines(open_step).items()
    ]

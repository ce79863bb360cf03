"""Describe the step that an available command performs, and its deadline."""

from collections.abc import Sequence

from pydantic import AwareDatetime, BaseModel, Field

from shared.calendar.short_explanation import shorten_deadline_explanation
from shared.case.case import Case
from shared.case.deadlines.outcome_deadlines import StepOutcomeDeadline, build_outcome_deadlines
from shared.contracts.schema_names import published_as
from shared.procedure.display_names import get_step_title
from shared.texts.languages import Language


@published_as("shared__web__offers__step__StepShown")
class StepShown(BaseModel):
    """The unfinished procedure step that a command would perform, with its deadline."""

    title: str
    step_title: str = Field(description="Tells the steps of one action apart, as in the work queue")
    paragraph: str | None
    due: AwareDatetime | None = Field(description="The deadline in the act's time zone; null if the step has none")
    because: list[str] = Field(description="A human-readable explanation of the deadline")
    by_outcome: list[StepOutcomeDeadline] = Field(
        description="Outcomes with an earlier deadline, or the only ones that have one"
    )


def describe_open_step(
    kind: str | None, item: str | None, cases: Sequence[Case], language: Language
) -> StepShown | None:
    """Describe the unfinished procedure step of this kind and its deadline, or return None if there is none.

    If `item` is an application id, search only that application's case. If `item` is None, search all the cases. For
    example, a command about a whole commission sitting has no `item`.
    """
    relevant_cases = [c for c in cases if item in (None, c.subject)]
    candidates = ((c, o) for c in relevant_cases for o in c.progress.open_steps if o.step.kind == kind)
    case, open_step = next(candidates, (None, None))
    if case is None or open_step is None:
        return None
    deadline = case.calculate_deadline(open_step)
    reasons = shorten_deadline_explanation(deadline.because, open_step.action.paragraph) if deadline else []
    return StepShown(
        title=getattr(open_step.action.title, language),
        step_title=getattr(get_step_title(case.procedure, open_step.step.code), language),
        paragraph=open_step.action.paragraph,
        due=deadline.at.astimezone(case.calendar.zone) if deadline else None,
        because=[reason.render(language, case.calendar.zone) for reason in reasons],
        by_outcome=build_outcome_deadlines(case, open_step, language),
    )

"""The step that a command does, and until when."""

from collections.abc import Sequence

from pydantic import AwareDatetime, BaseModel, Field

from shared.calendar.brief import in_short
from shared.case.case import Case
from shared.case.outcomes import ByOutcome, by_outcome
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language


@published_as("shared__web__offers__step__StepShown")
class StepShown(BaseModel):
    """The step that a command does: what waits for the caller."""

    title: str
    paragraph: str | None
    due: AwareDatetime | None = Field(description="In the act's zone; null: the step has no term")
    because: list[str] = Field(description="Why it is due then, for people")
    by_outcome: list[ByOutcome] = Field(description="Outcomes that are due sooner, or alone have a term")


def step_done(kind: str | None, item: str | None, cases: Sequence[Case], language: Language) -> StepShown | None:
    """The open step of this kind, in the item's own case or, where a command is about a whole sitting, in any."""
    about = [c for c in cases if item in (None, c.subject)]
    found = ((c, o) for c in about for o in c.progress.open if o.step.kind == kind)
    case, opened = next(found, (None, None))
    if case is None or opened is None:
        return None
    limit = case.deadline(opened)
    why = in_short(limit.because, opened.action.paragraph) if limit else []
    return StepShown(
        title=getattr(opened.action.title, language),
        paragraph=opened.action.paragraph,
        due=limit.at.astimezone(case.calendar.zone) if limit else None,
        because=[reason.render(language, case.calendar.zone) for reason in why],
        by_outcome=by_outcome(case, opened, language),
    )

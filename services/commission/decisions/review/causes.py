"""Why a benefit needs a review. Causes are derived from what the office knows, and are never stored."""

from dataclasses import dataclass, field
from datetime import date
from typing import Literal

from services.commission.decisions.recalculation.facts import Edits
from shared.texts.languages import Language
from shared.texts.texts import format_months, load_display_names

CauseKind = Literal[
    "member-reported",
    "report-withdrawn",
    "figure-corrected",
    "recalculation-not-repeated",
    "answer-not-carried-on",
    "refusal-outdated",
    "refusal-not-calculated",
    "member-covered-elsewhere",
    "month-freed",
    "member-freed",
    "list-outdated",
]
SUM_DIFFERS_TEXT = "sum-differs"


@dataclass(frozen=True, slots=True)
class Cause:
    """One change that a benefit does not reflect.

    - `origin`: identifies the change, so that it stays closed once an official has kept the benefit.
    - `edits`: the months concerned, each with the edits that would bring its facts up to date.
    - `params`: the placeholders of its text.
    - `left_on`: the day on which a member left the household, if that is the change.
    - `text`: the code of its text, if that differs from `kind`.
    - `lacks_removal`: the official must remove the covered members. `edits` keep them, because a later month would fall.
    - `split_at`: the month that must start a new period first, because another grant covers the added member in it.
    - `has_stopped_months`: it would concern further months, if they were not stopped.
    """

    kind: CauseKind
    origin: str
    edits: dict[date, Edits]
    params: dict[str, object] = field(default_factory=dict)
    left_on: date | None = None
    text: str | None = None
    lacks_removal: bool = False
    split_at: date | None = None
    has_stopped_months: bool = False

    @property
    def key(self) -> str:
        return f"{self.kind} {self.origin}"

    def get_key_of_month(self, month: date) -> str:
        return f"{self.key} {month}"

    @property
    def keys_to_close(self) -> list[str]:
        """Close only the shown months if others are stopped, or if another period's figure may get the same correction."""
        if self.has_stopped_months or self.kind == "figure-corrected":
            return [self.get_key_of_month(month) for month in sorted(self.edits)]
        return [self.key]

    @property
    def since(self) -> date:
        return min(self.edits)

    def describe(self, language: Language) -> str:
        months = format_months(sorted(self.edits), language)
        text = load_display_names("review-causes")[self.text or self.kind]
        return text.render(language, {**self.params, "months": months})

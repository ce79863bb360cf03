"""One computed part of the evaluation sheet: a row for each scored criterion, the total, and the missing facts."""

from dataclasses import dataclass
from typing import Literal

from services.scoring.sheet.schemas import MissingReportedFactResponse, RowShown
from shared.procedure.basics import TrilingualName
from shared.texts.languages import Language


@dataclass(frozen=True, slots=True)
class MissingReportedFact:
    """A missing or contradictory fact that prevents a row of the evaluation sheet from being scored.

    - `organisation`: the organisation's business id (BIN). It is None if there is no organisation to name.
    - `fact`: the fact's key, such as `solvency`.
    - `whom`: who can supply the fact.
    """

    row: str
    organisation: str | None
    fact: str
    why: Literal["not-reported", "contradictory"]
    what: TrilingualName
    whom: TrilingualName

    def to_response(self, language: Language) -> MissingReportedFactResponse:
        what, whom = getattr(self.what, language), getattr(self.whom, language)
        return MissingReportedFactResponse(
            row=self.row, organisation=self.organisation, fact=self.fact, why=self.why, what=what, whom=whom
        )


@dataclass(frozen=True, slots=True)
class SheetRow:
    """One scored row of the evaluation sheet.

    - `outcome`, `points`: the row's result. Both are None if facts are missing.
    - `paragraph`: the paragraph of the scoring scale (annex 1) that was applied.
    - `organisations`: how many organisations determined the outcome.
    - `named`: the business ids (BINs) of the first few of those organisations.
    - `assumed`: for how many organisations a fact was assumed instead of reported.
    """

    number: str
    criterion: TrilingualName
    outcome: str | None
    points: int | None
    max: int
    paragraph: str
    because: TrilingualName
    organisations: int
    named: tuple[str, ...]
    assumed: int

    def to_response(self, language: Language, max_listed: int | None = None) -> RowShown:
        """Return the API response for this row in one language.

        `max_listed` limits how many organisation ids it includes.
        """
        return RowShown(
            number=self.number,
            criterion=getattr(self.criterion, language),
            outcome=self.outcome,
            points=self.points,
            max=self.max,
            paragraph=self.paragraph,
            because=getattr(self.because, language),
            organisations=list(self.named[:max_listed]),
            decided=self.organisations,
            assumed=self.assumed,
        )


@dataclass(frozen=True, slots=True)
class ComputedSheetPart:
    """One part of the evaluation sheet for one year.

    `edition` is the digest of the scoring rules used. `total` is None while facts are missing.
    """

    edition: str
    part: str
    period: int
    rows: tuple[SheetRow, ...]
    max: int
    missing: tuple[MissingReportedFact, ...]

    @property
    def total(self) -> int | None:
        points = [row.points for row in self.rows]
        return None if None in points else sum(p for p in points if p is not None)

"""The sheet as it is computed: a row for each scored indicator of a part, its total, and what is missing."""

from dataclasses import dataclass
from typing import Literal

from services.scoring.sheet.schemas import MissingShown, RowShown
from shared.procedure.basics import Names
from shared.texts.languages import Language


@dataclass(frozen=True, slots=True)
class MissingFact:
    """A fact that a row can't be scored without: of which organisation (BIN; None: there is none at all), which fact (its key),
    whether it is missing or contradictory (to be settled), and who has it."""

    row: str
    organisation: str | None
    fact: str
    why: Literal["not-reported", "contradictory"]
    what: Names
    whom: Names

    def to_response(self, language: Language) -> MissingShown:
        what, whom = getattr(self.what, language), getattr(self.whom, language)
        return MissingShown(
            row=self.row, organisation=self.organisation, fact=self.fact, why=self.why, what=what, whom=whom
        )


@dataclass(frozen=True, slots=True)
class SheetRow:
    """One scored row. `outcome` and `points` are None where the facts aren't enough. `paragraph`: of the scale, annex 1.
    `organisations`: how many decided it; `named`: the BINs of the first of them, in order; `assumed`: how many stand by an
    assumed fact."""

    number: str
    criterion: Names
    outcome: str | None
    points: int | None
    max: int
    paragraph: str
    because: Names
    organisations: int
    named: tuple[str, ...]
    assumed: int

    def to_response(self, language: Language, max_listed: int | None = None) -> RowShown:
        """`most`: how many organisations are named, if not all that are known."""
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
class Sheet:
    """The evaluation sheet of one part and period under one edition (its digest). `total` is None while something is missing."""

    edition: str
    part: str
    period: int
    rows: tuple[SheetRow, ...]
    max: int
    missing: tuple[MissingFact, ...]

    @property
    def total(self) -> int | None:
        points = [row.points for row in self.rows]
        return None if None in points else sum(p for p in points if p is not None)

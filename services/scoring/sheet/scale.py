"""The format of an evaluation's data: the scale (annex 1) and the parts of the sheet (annex 2), row by row."""

from decimal import Decimal
from typing import Annotated, Literal, Self

from pydantic import Field, StringConstraints, model_validator

from services.scoring.sheet.facts import Norm, OrganisationKind
from shared.procedure.basics import Code, Names, Paragraph, RegulationModel
from shared.procedure.format import Contradiction

FactKind = Literal[
    "net-result", "transfer", "audits", "objects", "plans", "reports", "plan-quality", "indicators", "solvency"
]
"""What a criterion asks of each organisation, named as the fact that answers it."""
ScoringRule = Literal[
    "share-of-organisations", "all-or-nothing", "compared-with-last-year", "violated-none-or-not-audited"
]
"""How the outcome follows from the count of the answers."""
RowNumber = Annotated[str, StringConstraints(pattern=r"^[1-9]\d?(\.[1-9]\d?)?$")]

OUTCOMES_BY_RULE: dict[ScoringRule, tuple[str, ...]] = {
    "all-or-nothing": ("all", "not-all"),
    "compared-with-last-year": ("none", "fewer", "not-fewer"),
    "violated-none-or-not-audited": ("none", "not-audited", "violated"),
}
"""The outcomes that a rule can have, best first. A share has as many as the data say."""
ALLOWED_CHOICES: dict[str, frozenset[str]] = {
    "no-organisation": frozenset({"not-enough-data", "as-counted"}),
    "last-year-unknown": frozenset({"not-enough-data", "as-not-negative"}),
    "some-audited": frozenset({"none", "not-audited"}),
    "objects-counted": frozenset({"passporting", "all-three"}),
    "given-late": frozenset({"given", "not-given"}),
    "nothing-due": frozenset({"none-failed", "not-enough-data"}),
    "equal-counts": frozenset({"not-fewer", "fewer"}),
}
"""What the calculation has to know beside the criteria, and the answers that it understands."""
REASON_PLACEHOLDERS = ("outcome", "paragraph", "against", "kept", "apart", "missing", "before", "all")
"""What a reason may have filled in."""


class Question(RegulationModel):
    asks: FactKind
    norm: Norm | None = None

    @model_validator(mode="after")
    def check_norm_only_for_audits(self) -> Self:
        if (self.norm is not None) != (self.asks == "audits"):
            raise ValueError("a norm goes with audits, and with nothing else")
        return self


class ScaleOutcome(RegulationModel):
    """An outcome with its points, as printed; `read_as`: what it must mean where the print can't be meant.
    `at_most`: the greatest share of organisations that failed, for a rule of shares."""

    code: Code
    points: int = Field(ge=0, le=100)
    at_most: Decimal | None = Field(default=None, ge=0, le=1)
    says: Names
    read_as: Names | None = None


class Heading(RegulationModel):
    """A numbered line. `follows`: the contradictions of the text that it is written by, each with the reading that it follows."""

    number: RowNumber
    paragraph: Paragraph
    title: Names
    follows: dict[Code, str] = Field(default_factory=dict)


class Criterion(Heading):
    """A criterion of annex 1: question, rule, and the outcomes best first. `cites`: the norm that it rests on."""

    cites: Names | None = None
    question: Question
    rule: ScoringRule
    outcomes: tuple[ScaleOutcome, ...] = Field(min_length=2)

    @property
    def max(self) -> int:
        return max(scored.points for scored in self.outcomes)

    def get_outcome(self, code: str) -> ScaleOutcome:
        return next(scored for scored in self.outcomes if scored.code == code)

    @model_validator(mode="after")
    def check_outcomes_match_rule(self) -> Self:
        codes = tuple(scored.code for scored in self.outcomes)
        if codes != OUTCOMES_BY_RULE.get(self.rule, codes):
            raise ValueError(f"{self.rule} has the outcomes {', '.join(OUTCOMES_BY_RULE[self.rule])}, in this order")
        points = [scored.points for scored in self.outcomes]
        if points != sorted(points, reverse=True):
            raise ValueError("outcomes stand best first, so their points never rise")
        return self

    @model_validator(mode="after")
    def check_share_limits(self) -> Self:
        bounds = [scored.at_most for scored in self.outcomes]
        if self.rule != "share-of-organisations":
            if any(bound is not None for bound in bounds):
                raise ValueError("at_most goes with a rule of shares alone")
        elif None in bounds or bounds[-1] != 1 or bounds != sorted(set(bounds), key=lambda b: b or 0):
            raise ValueError("each outcome says at_most, rising, and the last is 1")
        return self

    @model_validator(mode="after")
    def check_only_net_result_is_compared(self) -> Self:
        if self.rule == "compared-with-last-year" and self.question.asks != "net-result":
            raise ValueError("only a net result is of a year; nothing else can be compared with the year before")
        return self


class FactWords(RegulationModel):
    """What a fact is called, and from whom it is to be had."""

    what: Names
    whom: Names


class Scale(RegulationModel):
    """Annex 1, with what the text leaves open. `facts`: by the fact's name, and `organisation` for one at all. `choices`: what
    the calculation asks; `contradictions`: what criteria and rows are written by."""

    parts: tuple[Code, ...] = Field(min_length=1)
    facts: dict[FactKind | Literal["organisation"], FactWords]
    reasons: dict[ScoringRule | Literal["not-enough-data"], Names]
    headings: tuple[Heading, ...] = ()
    criteria: tuple[Criterion, ...] = Field(min_length=1)
    choices: tuple[Contradiction, ...]
    contradictions: tuple[Contradiction, ...] = ()

    @property
    def choices_in_use(self) -> dict[str, str]:
        """The answer in use for each choice."""
        return {choice.code: choice.in_use for choice in self.choices}

    def criterion(self, number: str) -> Criterion:
        return next(c for c in self.criteria if c.number == number)


class PartLine(Heading):
    """A row of the sheet. `scored_by`: the number of the criterion that gives its points; a heading has none."""

    scored_by: RowNumber | None = None
    cites: Names | None = None


class Part(RegulationModel):
    """A part of the sheet, over the organisations of one kind. `max`: the greatest total."""

    code: Code
    kind: OrganisationKind
    title: Names
    max: int = Field(ge=1)
    rows: tuple[PartLine, ...] = Field(min_length=1)

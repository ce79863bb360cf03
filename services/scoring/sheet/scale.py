"""File format of the scoring rules: the scoring scale (order 47, annex 1) and the evaluation sheet's parts (annex
2).
"""

from decimal import Decimal
from typing import Annotated, Literal, Self

from pydantic import Field, StringConstraints, model_validator

from services.scoring.sheet.facts import AuditedResourceLimitKind, OrganisationKind
from shared.procedure.basics import Code, Paragraph, RegulationModel, TrilingualName
from shared.procedure.format import LegalTextContradiction

ReportedFactKind = Literal[
    "net-result", "transfer", "audits", "objects", "plans", "reports", "plan-quality", "indicators", "solvency"
]
"""The kind of fact that a criterion requires of each organisation."""
ScopeFactKind = Literal["state-control", "departure"]
"""The kind of fact that decides whether an organisation counts at all."""
ScoringRule = Literal[
    "share-of-organisations", "all-or-nothing", "compared-with-last-year", "violated-none-or-not-audited"
]
"""Name of the rule that turns the organisations' pass or fail results into the outcome of an evaluation sheet row."""
RowNumber = Annotated[str, StringConstraints(pattern=r"^[1-9]\d?(\.[1-9]\d?)?$")]

OUTCOMES_BY_RULE: dict[ScoringRule, tuple[str, ...]] = {
    "all-or-nothing": ("all", "not-all"),
    "compared-with-last-year": ("none", "fewer", "not-fewer"),
    "violated-none-or-not-audited": ("none", "not-audited", "violated"),
}
"""The possible outcomes of each scoring rule, best first.

The rule "share-of-organisations" takes its outcomes from the scoring scale's file instead.
"""
ALLOWED_LEGAL_INTERPRETATIONS: dict[str, frozenset[str]] = {
    "no-organisation": frozenset({"not-enough-data", "as-counted"}),
    "last-year-unknown": frozenset({"not-enough-data", "as-not-negative"}),
    "some-audited": frozenset({"none", "not-audited"}),
    "objects-counted": frozenset({"passporting", "all-three"}),
    "given-late": frozenset({"given", "not-given"}),
    "nothing-due": frozenset({"none-failed", "not-enough-data"}),
    "equal-counts": frozenset({"not-fewer", "fewer"}),
}
"""The ambiguous points of the legal text, each with the interpretations that the scoring code supports.

The scoring scale must select one interpretation for each point.
"""
SCORE_EXPLANATION_PLACEHOLDERS = ("outcome", "paragraph", "against", "kept", "apart", "missing", "before", "all")
"""Placeholders allowed in the text that explains a row's score."""


class CriterionDataRequirement(RegulationModel):
    asks: ReportedFactKind
    norm: AuditedResourceLimitKind | None = None

    @model_validator(mode="after")
    def check_resource_limit_only_for_audits(self) -> Self:
        if (self.norm is not None) != (self.asks == "audits"):
            raise ValueError("a norm is required for audits and not allowed for other facts")
        return self


class ScoringCriterionOutcome(RegulationModel):
    """A possible outcome of a scoring criterion, with its points, as printed in the legal act.

    - `read_as`: the intended meaning, if the act's wording is evidently a mistake.
    - `at_most`: the highest share of failing organisations that still gives this outcome. Only the rule
      "share-of-organisations" uses it.
    """

    code: Code
    points: int = Field(ge=0, le=100)
    at_most: Decimal | None = Field(default=None, ge=0, le=1)
    says: TrilingualName
    read_as: TrilingualName | None = None


class NumberedScoringLine(RegulationModel):
    """A numbered line of the scoring scale or of the evaluation sheet.

    The legal act contradicts itself in places. If such a contradiction affects this line, `follows` maps the
    contradiction's code to the reading that the line uses.
    """

    number: RowNumber
    paragraph: Paragraph
    title: TrilingualName
    follows: dict[Code, str] = Field(default_factory=dict)


class ScoringCriterion(NumberedScoringLine):
    """A scoring criterion (annex 1): the fact that it asks for, its scoring rule, and its outcomes, best first.

    `cites` is the legal provision behind it.
    """

    cites: TrilingualName | None = None
    question: CriterionDataRequirement
    rule: ScoringRule
    outcomes: tuple[ScoringCriterionOutcome, ...] = Field(min_length=2)

    @property
    def max(self) -> int:
        return max(scored.points for scored in self.outcomes)

    def get_outcome(self, code: str) -> ScoringCriterionOutcome:
        return next(scored for scored in self.outcomes if scored.code == code)

    @model_validator(mode="after")
    def check_outcomes_match_rule(self) -> Self:
        codes = tuple(scored.code for scored in self.outcomes)
        if codes != OUTCOMES_BY_RULE.get(self.rule, codes):
            raise ValueError(f"{self.rule} has the outcomes {', '.join(OUTCOMES_BY_RULE[self.rule])}, in this order")
        points = [scored.points for scored in self.outcomes]
        if points != sorted(points, reverse=True):
            raise ValueError("list the outcomes best first, so that their points never rise")
        return self

    @model_validator(mode="after")
    def check_outcome_share_thresholds(self) -> Self:
        bounds = [scored.at_most for scored in self.outcomes]
        if self.rule != "share-of-organisations":
            if any(bound is not None for bound in bounds):
                raise ValueError("at_most is allowed only with the rule share-of-organisations")
        elif None in bounds or bounds[-1] != 1 or bounds != sorted(set(bounds), key=lambda b: b or 0):
            raise ValueError("every outcome needs at_most, in ascending order, so that the last is 1")
        return self

    @model_validator(mode="after")
    def check_only_net_result_is_compared(self) -> Self:
        if self.rule == "compared-with-last-year" and self.question.asks != "net-result":
            raise ValueError("only a net result can be compared with the year before")
        return self


class ReportedFactDescription(RegulationModel):
    """The wording that tells users about one kind of fact that must be reported.

    - `what`: the name of the fact.
    - `whom`: who can supply the fact.
    """

    what: TrilingualName
    whom: TrilingualName


class ScopeQuestion(ReportedFactDescription):
    """A question whose answer can take an organisation of one of these `kinds` out of the count."""

    paragraph: Paragraph
    kinds: tuple[OrganisationKind, ...] = Field(min_length=1)


class EvaluationScope(RegulationModel):
    """Which organisations count in the evaluation sheet.

    - `not_counted`: the label of the number of other organisations, in a row's explanation.
    - `contradictions`: replacements for the scale's contradictions with the same codes.
    """

    questions: dict[ScopeFactKind, ScopeQuestion]
    not_counted: TrilingualName
    contradictions: tuple[LegalTextContradiction, ...] = ()


class EvaluationScoringScale(RegulationModel):
    """The scoring scale (annex 1): the criteria by which a state body earns points.

    - `facts`: the name and supplier of each kind of fact. The extra entry `organisation` is shown if no organisation
      has been reported at all.
    - `choices`: unclear points of the legal act, each with a selected reading. The scoring code looks up the reading at
      run time.
    - `contradictions`: unclear points whose selected reading is already written into the criteria and rows. Another
      reading needs other criteria or rows.
    - `scope`: which organisations count. Without it, every reported organisation does.
    """

    parts: tuple[Code, ...] = Field(min_length=1)
    facts: dict[ReportedFactKind | Literal["organisation"], ReportedFactDescription]
    reasons: dict[ScoringRule | Literal["not-enough-data"], TrilingualName]
    headings: tuple[NumberedScoringLine, ...] = ()
    criteria: tuple[ScoringCriterion, ...] = Field(min_length=1)
    choices: tuple[LegalTextContradiction, ...]
    contradictions: tuple[LegalTextContradiction, ...] = ()
    scope: EvaluationScope | None = None

    def with_scope(self, scope: EvaluationScope) -> Self:
        """Return the scoring scale with these rules on which organisations count. Their legal interpretations replace its own."""
        revised = {contradiction.code: contradiction for contradiction in scope.contradictions}
        readings = {code: contradiction.in_use for code, contradiction in revised.items()}
        criteria = tuple(
            c.model_copy(update={"follows": {code: readings.get(code, old) for code, old in c.follows.items()}})
            for c in self.criteria
        )
        contradictions = tuple(({c.code: c for c in self.contradictions} | revised).values())
        return self.model_copy(update={"scope": scope, "criteria": criteria, "contradictions": contradictions})

    def get_scope_questions(self, kind: OrganisationKind | None = None) -> dict[str, ScopeQuestion]:
        """Return the questions that decide whether an organisation counts in the scores: all, or those for one legal form."""
        questions = self.scope.questions.items() if self.scope else ()
        return {key: question for key, question in questions if kind is None or kind in question.kinds}

    @property
    def selected_interpretations(self) -> dict[str, str]:
        """The selected interpretation of each ambiguous point in the legal text, by the point's code."""
        return {choice.code: choice.in_use for choice in self.choices}

    def get_criterion(self, number: str) -> ScoringCriterion:
        return next(c for c in self.criteria if c.number == number)


class EvaluationSheetLineDefinition(NumberedScoringLine):
    """A row of the evaluation sheet.

    `scored_by` is the number of the criterion that awards its points, or None for a heading.
    """

    scored_by: RowNumber | None = None
    cites: TrilingualName | None = None


class EvaluationSheetPartDefinition(RegulationModel):
    """A part of the evaluation sheet, covering one kind of organisation. `max` is the highest possible total score."""

    code: Code
    kind: OrganisationKind
    title: TrilingualName
    max: int = Field(ge=1)
    rows: tuple[EvaluationSheetLineDefinition, ...] = Field(min_length=1)

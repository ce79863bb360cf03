"""The rules by which a commission ranks competing applications by points (the YAML key `body.scores`)."""

from decimal import Decimal
from typing import Annotated, Literal, Self

from pydantic import Field, StringConstraints, model_validator

from shared.contracts.schema_names import published_as
from shared.procedure.basics import Code, RegulationModel, RuleWithLegalSource, TrilingualName
from shared.texts.sentences import translate_message

MAX_SCORING_CRITERIA = 30


@published_as("Criterion")
class ScoringCriterion(RegulationModel):
    """A criterion that experts or members of a commission score with points from 0 to `most`."""

    code: Code
    title: TrilingualName
    most: int = Field(ge=1, le=100)


class WinnersRule(RegulationModel):
    """The rule that selects the winners of a competition. Set either `within` or `one_for`.

    - `within: call`: as many win, from the top, as the call's money (`tenge`) allows.
    - `one_for`: a field of the form that names what is on offer, such as a lot. The best application for each wins.
    - `among`: with `one_for`, the fewest applications that must compete for one lot. With fewer, nobody wins it.
    """

    within: Literal["call"] | None = None
    one_for: Annotated[str, StringConstraints(min_length=1, max_length=64)] | None = None
    among: int = Field(1, ge=1, le=100)

    @model_validator(mode="after")
    def check_exactly_one_winner_rule_is_set(self) -> Self:
        if (self.within is None) == (self.one_for is None):
            raise ValueError(translate_message("give exactly one of within and one_for"))
        if self.within and self.among != 1:
            raise ValueError(translate_message("among counts the applications for one lot; use it only with one_for"))
        return self


class ScoringRules(RuleWithLegalSource):
    """The rules of a competition by points. Each member scores each criterion, and the mean of their totals counts.

    - `at_least`: the lowest mean with which an application can win.
    - `tie`: which of two equal means goes first: the `earlier` application, or the one to which the `chair` gave more.
    """

    criteria: tuple[ScoringCriterion, ...] = Field(min_length=1, max_length=MAX_SCORING_CRITERIA)
    at_least: Decimal = Field(Decimal(0), ge=0, decimal_places=1)
    tie: Literal["earlier", "chair"]
    winners: WinnersRule

    @property
    def most(self) -> int:
        """The most points that one member can give to an application."""
        return sum(criterion.most for criterion in self.criteria)

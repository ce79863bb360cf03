"""Models of a procedure's commission or council: its voting rules and who signs its protocol (minutes)."""

import math
import re
from decimal import Decimal
from fractions import Fraction
from typing import Any, Literal, Self

from pydantic import ConfigDict, Field, field_serializer, field_validator, model_validator

from shared.contracts.schema_names import published_as
from shared.procedure.basics import Code, RegulationModel, RuleWithLegalSource, TrilingualName
from shared.procedure.scores import ScoringRules
from shared.texts.sentences import translate_message

QUORUM_FRACTION_PATTERN = re.compile(r"[0-9]{1,3}/[1-9][0-9]{0,2}|[01](\.[0-9]{1,4})?")


@published_as("Quorum")
class QuorumRule(RegulationModel):
    """The quorum rule of a commission or council: the share of its members that must be present.

    Set either `more_than`, or `at_least`, which can be an exact fraction such as "2/3". The membership is taken as of
    the day of the sitting.
    """

    model_config = ConfigDict(json_schema_serialization_defaults_required=True)

    more_than: Decimal | None = Field(None, ge=0, lt=1)
    at_least: str | None = Field(None, examples=["2/3", "0.5"])

    @field_validator("at_least", mode="before")
    @classmethod
    def check_is_valid_fraction(cls, value: object) -> str | None:
        if value is None:
            return None
        if not (QUORUM_FRACTION_PATTERN.fullmatch(share := str(value)) and 0 < Fraction(share) <= 1):
            raise ValueError(translate_message("write a share of the members above 0 and up to 1, such as 2/3 or 0.5"))
        return share

    @model_validator(mode="after")
    def check_exactly_one_threshold(self) -> Self:
        if (self.more_than is None) == (self.at_least is None):
            raise ValueError(translate_message("give exactly one of more_than and at_least"))
        return self

    @field_serializer("more_than", when_used="json")
    def serialize_more_than_threshold(self, more_than: Decimal | None) -> str:
        """Always include the quorum's `more_than` share in API responses, because released clients rely on that field.

        For `at_least`, it is the next lower share with six decimals, which gives the same quorum in any real body.
        """
        if more_than is not None:
            return str(more_than)
        return str(Decimal(math.ceil(Fraction(self.at_least or 1) * 10**6) - 1).scaleb(-6))


@published_as("BodyRules")
class QuorumAndVotingRules(RuleWithLegalSource):
    """The quorum and voting rules of a commission or council.

    - `majority`: a proposal needs more votes for than against.
    - `tie`: with `chair`, the chair decides a tie. With `against`, the proposal fails.
    - `acting_chair`: who presides if the chair is absent.
    """

    quorum: QuorumRule
    recused_count_for_quorum: bool
    abstention: bool
    majority: Literal["more-for-than-against"]
    tie: Literal["chair", "against"]
    acting_chair: Literal["deputy"]


@published_as("Signers")
class MinutesSignersRule(RuleWithLegalSource):
    """Who signs the protocol: `all` who are members on the sitting's day, or only those `present`.

    If a member cannot sign, the secretary records why.
    """

    who: Literal["all", "present"]

    @model_validator(mode="before")
    @classmethod
    def convert_legacy_signers_format(cls, value: Any) -> Any:
        """Convert the rule on who signs a commission's minutes from its old format to the current one.

        The old format lists two interpretations of the legal act and names the one in use. Only that one is kept.
        """
        if not (isinstance(value, dict) and "in_use" in value):
            return value
        reading = next(r for r in value["readings"] if r["value"] == value["in_use"])
        return {
            "who": reading["value"],
            "paragraph": reading.get("paragraph"),
            "assumed": reading.get("assumed", False),
        }


class MinimumBodySizeRule(RuleWithLegalSource):
    """The fewest voting members that a commission or council may have."""

    members: int = Field(ge=1)


ASSUMED_MINIMUM_MEMBER_COUNT = MinimumBodySizeRule(members=3, assumed=True)
"""A commission's minimum size if the act names none. Three is the smallest in which the members can outvote the chair."""


@published_as("Body")
class DecisionMakingBody(RegulationModel):
    """The commission or council that decides in a procedure, with its voting rules and the signers of its minutes.

    Set `secretary_signs` if the secretary also signs the protocol (minutes). If the procedure has no step for approving
    the protocol, the signatures alone complete it. Set `minimum_size` if the act names one; otherwise three members
    are assumed. With `scores`, the members give points instead of votes. A provider's procedures with the same `kind`
    share one body.
    """

    kind: Code = Field(examples=["competition-commission", "regional-coordination-council", "special-commission"])
    title: TrilingualName
    rules: QuorumAndVotingRules
    signers: MinutesSignersRule
    secretary_signs: RuleWithLegalSource | None = None
    minimum_size: MinimumBodySizeRule | None = None
    scores: ScoringRules | None = None

    @property
    def minimum_size_rule(self) -> MinimumBodySizeRule:
        return self.minimum_size or ASSUMED_MINIMUM_MEMBER_COUNT

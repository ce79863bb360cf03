"""Models of a procedure's commission or council: its voting rules and who signs its protocol (minutes)."""

from decimal import Decimal
from typing import Any, Literal

from pydantic import Field, model_validator

from shared.contracts.schema_names import published_as
from shared.procedure.basics import RegulationModel, RuleWithLegalSource, TrilingualName


@published_as("Quorum")
class QuorumRule(RegulationModel):
    """The quorum rule of a commission or council: more than this share of its members must be present.

    The membership is taken as of the day of the sitting.
    """

    more_than: Decimal = Field(ge=0, lt=1)


@published_as("BodyRules")
class QuorumAndVotingRules(RuleWithLegalSource):
    """The quorum and voting rules of a commission or council."""

    quorum: QuorumRule
    recused_count_for_quorum: bool
    abstention: bool
    majority: Literal["more-for-than-against"]
    tie: Literal["chair", "against"]
    acting_chair: Literal["deputy"]


@published_as("Signers")
class MinutesSignersRule(RuleWithLegalSource):
    """Which commission members sign the protocol (minutes): all members as of the sitting's day, or only those
    present.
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
    """The fewest voting members that a commission or council may have under the policy `separate-duties`."""

    members: int = Field(ge=1)


ASSUMED_MINIMUM_BODY_SIZE = MinimumBodySizeRule(members=3, assumed=True)
"""Applies if the act names no size. Three is the smallest body in which two members can outvote the chair."""


@published_as("Body")
class DecisionMakingBody(RegulationModel):
    """The commission or council that decides in a procedure, with its voting rules and the signers of its minutes.

    Set `secretary_signs` if the secretary also signs the protocol (minutes). If the procedure has no step for approving
    the protocol, the signatures alone complete it. Set `minimum_size` if the act names one; otherwise three members
    are assumed.
    """

    kind: Literal["competition-commission", "regional-coordination-council", "special-commission"]
    title: TrilingualName
    rules: QuorumAndVotingRules
    signers: MinutesSignersRule
    secretary_signs: RuleWithLegalSource | None = None
    minimum_size: MinimumBodySizeRule | None = None

    @property
    def minimum_size_rule(self) -> MinimumBodySizeRule:
        return self.minimum_size or ASSUMED_MINIMUM_BODY_SIZE

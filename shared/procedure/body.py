"""Models of a procedure's decision-making body: its voting rules and the signers of its protocol."""

from decimal import Decimal
from typing import Any, Literal

from pydantic import Field, model_validator

from shared.procedure.basics import Names, RegulationModel, Sourced


class Quorum(RegulationModel):
    """The quorum rule: more than this share of the members on the day of the sitting must be present."""

    more_than: Decimal = Field(ge=0, lt=1)


class BodyRules(Sourced):
    """The quorum and voting rules of a decision-making body."""

    quorum: Quorum
    recused_count_for_quorum: bool
    abstention: bool
    majority: Literal["more-for-than-against"]
    tie: Literal["chair", "against"]
    acting_chair: Literal["deputy"]


class Signers(Sourced):
    """Which members sign the protocol: all members on the day of the sitting, or only those present."""

    who: Literal["all", "present"]

    @model_validator(mode="before")
    @classmethod
    def convert_legacy_signers_format(cls, value: Any) -> Any:
        """Accept the format of older editions, which list two readings of the act and name the one in use."""
        if not (isinstance(value, dict) and "in_use" in value):
            return value
        reading = next(r for r in value["readings"] if r["value"] == value["in_use"])
        return {
            "who": reading["value"],
            "paragraph": reading.get("paragraph"),
            "assumed": reading.get("assumed", False),
        }


class Body(RegulationModel):
    """The decision-making body of a procedure: its kind, title, voting rules and protocol signers.

    Set `secretary_signs` if the secretary also signs the protocol. If the procedure has no approval step, everyone
    signs and nobody approves.
    """

    kind: Literal["competition-commission", "regional-coordination-council", "special-commission"]
    title: Names
    rules: BodyRules
    signers: Signers
    secretary_signs: Sourced | None = None

"""The body that decides in a procedure: how it votes, and who signs its protocol."""

from decimal import Decimal
from typing import Any, Literal

from pydantic import Field, model_validator

from shared.procedure.basics import Names, RegulationModel, Sourced


class Quorum(RegulationModel):
    """A sitting has a quorum when those present are more than this share of the members of that day."""

    more_than: Decimal = Field(ge=0, lt=1)


class BodyRules(Sourced):
    """How the body decides."""

    quorum: Quorum
    recused_count_for_quorum: bool
    abstention: bool
    majority: Literal["more-for-than-against"]
    tie: Literal["chair", "against"]
    acting_chair: Literal["deputy"]


class Signers(Sourced):
    """Who of the members signs the protocol: all of that day, or those present at the sitting."""

    who: Literal["all", "present"]

    @model_validator(mode="before")
    @classmethod
    def convert_legacy_readings(cls, value: Any) -> Any:
        """Editions published earlier say it as two readings, one of them in use."""
        if not (isinstance(value, dict) and "in_use" in value):
            return value
        reading = next(r for r in value["readings"] if r["value"] == value["in_use"])
        return {
            "who": reading["value"],
            "paragraph": reading.get("paragraph"),
            "assumed": reading.get("assumed", False),
        }


class Body(RegulationModel):
    """The body that decides: its kind, names, rules, and who signs its protocol.

    `secretary_signs`: where the secretary signs it too. Where no step approves it, all sign and nobody approves.
    """

    kind: Literal["competition-commission", "regional-coordination-council", "special-commission"]
    title: Names
    rules: BodyRules
    signers: Signers
    secretary_signs: Sourced | None = None

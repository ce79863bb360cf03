"""By what terms a body sits: how it decides, who signs, who arranges its agenda. Each edition's data say it."""

from datetime import date, datetime
from decimal import Decimal
from typing import Literal
from zoneinfo import ZoneInfo

from pydantic import BaseModel, ConfigDict

from shared.case.case import Case
from shared.identity.roles import Role


class Quorum(BaseModel):
    """Those present must be more than this share of the members."""

    model_config = ConfigDict(frozen=True)

    more_than: Decimal


class Rules(BaseModel):
    """How the body decides, as it was when the sitting was convened: what else the edition's data say is left out."""

    model_config = ConfigDict(frozen=True)

    quorum: Quorum
    recused_count_for_quorum: bool
    abstention: bool
    tie: Literal["chair", "against"]


class SittingTerms(BaseModel):
    """How the body decides, who signs, and where its days begin, by the edition's data; the same for all items.

    `approved`: whether somebody approves the protocol, who then isn't one of its signers. `secretary_signs`: beside the
    members. `convener`: the role that arranges the agenda.
    """

    model_config = ConfigDict(frozen=True)

    rules: Rules
    signers: Literal["all", "present"]
    zone: str
    approved: bool = True
    secretary_signs: bool = False
    convener: Role = Role.EXECUTOR

    def to_local_time(self, at: datetime) -> datetime:
        """An instant by the clock of the place where the body sits."""
        return at.astimezone(ZoneInfo(self.zone))

    def to_local_date(self, at: datetime) -> date:
        """The day of an instant there."""
        return self.to_local_time(at).date()


def get_sitting_terms(case: Case) -> SittingTerms:
    """By which rules the body decides this application."""
    definition = case.procedure.sitting_body
    return SittingTerms.model_validate(
        {
            "rules": definition.rules.model_dump(),
            "signers": definition.signers.who,
            "zone": case.edition.act.zone,
            "approved": bool(case.get_steps_of_kind("approve-protocol")),
            "secretary_signs": definition.secretary_signs is not None,
            "convener": case.get_current_step("convene").role,
        }
    )

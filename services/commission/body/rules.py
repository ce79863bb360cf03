"""The rules for sittings of a commission or council, from the regulation: voting, who signs and who arranges the
agenda.
"""

from datetime import date, datetime
from decimal import Decimal
from fractions import Fraction
from typing import Literal
from zoneinfo import ZoneInfo

from pydantic import BaseModel, ConfigDict

from shared.case.case import Case
from shared.case.competition import find_call_for_applications
from shared.identity.roles import Role


class Quorum(BaseModel):
    """The quorum of a sitting: more than, or at least, a fraction of the members must be present."""

    model_config = ConfigDict(frozen=True)

    more_than: Decimal | None = None
    at_least: str | None = None

    def is_reached(self, members: int, present: int) -> bool:
        if self.at_least:
            return present >= members * Fraction(self.at_least)
        return present > members * (self.more_than or 0)


class CommissionVotingRules(BaseModel):
    """The voting rules of a commission or council, as they were when the sitting was convened.

    Other data from the regulation is left out.
    """

    model_config = ConfigDict(frozen=True)

    quorum: Quorum
    recused_count_for_quorum: bool
    abstention: bool
    tie: Literal["chair", "against"]


class CompetitionRules(BaseModel):
    """The rules by which a sitting ranks the applications of one call by points.

    - `criteria`: the maximum points for each criterion, by code.
    - `at_least`: the fewest points that can win.
    - `tie`: whether the earlier application or the chair's points break a tie.
    - `one_for`: set if each lot has only one winner.
    - `among`: the fewest competitors that are needed for anybody to win.
    """

    model_config = ConfigDict(frozen=True)

    procedure: str
    call: str
    criteria: dict[str, int]
    at_least: Decimal
    tie: Literal["earlier", "chair"]
    one_for: str | None = None
    among: int = 1


class SittingRules(BaseModel):
    """The voting rules, signers and time zone of a sitting, taken from the regulation.

    They apply to all agenda items.

    - `approved`: whether the protocol (minutes) needs approval. The approver is then not one of its signers.
    - `secretary_signs`: whether the secretary signs as well as the members.
    - `convener`: the role that arranges the agenda.
    - `competition`: set if the sitting ranks one call by points instead of voting.
    """

    model_config = ConfigDict(frozen=True)

    rules: CommissionVotingRules
    signers: Literal["all", "present"]
    zone: str
    approved: bool = True
    secretary_signs: bool = False
    convener: Role = Role.EXECUTOR
    competition: CompetitionRules | None = None

    def to_local_time(self, at: datetime) -> datetime:
        """Convert an instant to the local time zone of the commission or council."""
        return at.astimezone(ZoneInfo(self.zone))

    def to_local_date(self, at: datetime) -> date:
        """Return the date of an instant in the local time zone of the commission or council."""
        return self.to_local_time(at).date()


def get_sitting_rules(case: Case) -> SittingRules:
    """Return the rules of the sitting at which a commission or council decides this application."""
    definition = case.procedure.deciding_body
    return SittingRules(
        rules=CommissionVotingRules.model_validate(definition.rules.model_dump()),
        signers=definition.signers.who,
        zone=case.edition.act.zone,
        approved=bool(case.get_steps_of_kind("approve-protocol")),
        secretary_signs=definition.secretary_signs is not None,
        convener=case.get_current_step("convene").role,
        competition=get_competition_rules(case),
    )


def get_competition_rules(case: Case) -> CompetitionRules | None:
    """Return the rules for ranking the case by points, or None if the commission decides the case by vote."""
    scores = case.procedure.scores
    if scores is None or (call := find_call_for_applications(case)) is None:
        return None
    return CompetitionRules(
        procedure=case.registered.procedure,
        call=call.code,
        criteria={criterion.code: criterion.most for criterion in scores.criteria},
        at_least=scores.at_least,
        tie=scores.tie,
        one_for=scores.winners.one_for,
        among=scores.winners.among,
    )

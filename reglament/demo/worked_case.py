"""What a worked case says: who does what when, and what must come of it."""

from datetime import datetime
from typing import Annotated, Literal
from zoneinfo import ZoneInfo

from pydantic import AfterValidator, Field

from shared.procedure.basics import Code, RegulationModel
from shared.procedure.format import Names
from shared.procedure.kinds import STEP_KINDS

OUTCOME_BY_OPTIONAL_ACTION = {"withdraw": "withdrawn", "decline": "declined", "close": "closed"}
"""What an applicant or the provider may choose to do besides the steps, and how the case ends by it."""
CORRECTION_ACTIONS = ("ask-for-corrections", "correct-package")
"""Corrections asked of the applicant, and the answer."""
OVERDUE = "overdue"
"""Nobody does anything: what is overdue by then has been escalated."""
BACKDATABLE_ACTIONS = ("check", "draw-protocol", "approve-protocol")


def _validate_action_kind(do: str) -> str:
    known = (*STEP_KINDS, *OUTCOME_BY_OPTIONAL_ACTION, *CORRECTION_ACTIONS, OVERDUE)
    if do not in known:
        raise ValueError(f"nothing is called {do}; known: {', '.join(known)}")
    return do


def _validate_local_time(at: str) -> str:
    try:
        moment = datetime.fromisoformat(at)
    except ValueError:
        raise ValueError('write day and hour as "2019-11-25 10:00"') from None
    if moment.tzinfo:
        raise ValueError("write the local time of the act's zone, without an offset")
    return at


LocalTime = Annotated[str, AfterValidator(_validate_local_time)]
"""Day and hour in the act's zone, in quotes."""


class CaseAct(RegulationModel):
    """One thing that somebody does. `do`: the kind of a step, or withdraw, decline, close, ask-for-corrections,
    correct-package; `overdue` waits until what is overdue has been escalated. `step`: which, where several are of that kind.
    `stated`: when it happened, where it was entered only later. `counter`: where it is registered, if there are several;
    `what`, `count`: what is proposed or given, and how much of it. Instants are in the act's zone."""

    do: Annotated[str, AfterValidator(_validate_action_kind)]
    at: LocalTime
    step: Code | None = None
    stated: LocalTime | None = None
    receipt: LocalTime | None = None
    outcome: Literal["admitted", "missed", "positive", "negative", "complete", "asked", "granted", "refused"] | None = (
        None
    )
    ground: str | None = None
    sitting: LocalTime | None = None
    absent: int = 0
    in_favour: int = 0
    against: int = 0
    party: str | None = None
    counter: Code | None = None
    what: Code | None = None
    count: str | None = None


class ExpectedAction(RegulationModel):
    code: str
    started_at: LocalTime
    due_at: LocalTime
    completed_at: LocalTime


class ExpectedEscalation(RegulationModel):
    """An action that was told to the head as overdue, or such a telling withdrawn."""

    event: Literal["ActionEscalated", "EscalationWithdrawn"]
    action: str
    due_at: LocalTime


class ExpectedCase(RegulationModel):
    """`escalations`: in their order; left out where nobody waited for them."""

    outcome: str
    actions: tuple[ExpectedAction, ...]
    escalations: tuple[ExpectedEscalation, ...] = ()


class WorkedCase(RegulationModel):
    """One worked case of a procedure."""

    title: Names
    channel: Literal["paper", "portal"]
    acts: tuple[CaseAct, ...] = Field(min_length=1)
    expect: ExpectedCase


def parse_local_time(text: str, zone: str) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=ZoneInfo(zone))

"""File format of an example case: a script of who does what and when, and the expected result."""

from datetime import datetime
from typing import Annotated, Literal
from zoneinfo import ZoneInfo

from pydantic import AfterValidator, Field

from shared.procedure.basics import Code, RegulationModel
from shared.procedure.format import TrilingualName
from shared.procedure.kinds import STEP_KINDS

OUTCOME_BY_OPTIONAL_ACTION = {"withdraw": "withdrawn", "decline": "declined", "close": "closed"}
"""Maps each optional action to the outcome with which it ends the case, such as `withdraw` to `withdrawn`.

The applicant or the service provider may take these actions, although they are not steps of the procedure.
"""
CORRECTION_ACTIONS = ("ask-for-corrections", "correct-package")
"""The two script actions for correcting documents: the official's request and the applicant's reply."""
WAIT_FOR_ESCALATION_ACTION = "overdue"
"""The action in an example case's script that only waits until the overdue steps have been escalated."""
BACKDATABLE_ACTIONS = ("check", "draw-protocol", "approve-protocol")


def _validate_action_kind(do: str) -> str:
    known = (*STEP_KINDS, *OUTCOME_BY_OPTIONAL_ACTION, *CORRECTION_ACTIONS, WAIT_FOR_ESCALATION_ACTION)
    if do not in known:
        raise ValueError(f"unknown action {do}; known: {', '.join(known)}")
    return do


def _validate_local_time(at: str) -> str:
    try:
        moment = datetime.fromisoformat(at)
    except ValueError:
        raise ValueError('write the date and time as "2019-11-25 10:00"') from None
    if moment.tzinfo:
        raise ValueError("write the local time of the act's zone, without an offset")
    return at


LocalTime = Annotated[str, AfterValidator(_validate_local_time)]
"""Date and time in the act's time zone, written in quotes."""


class ScriptedCaseAction(RegulationModel):
    """One action in the script of an example case. Times are in the time zone of the legal act.

    - `do`: a kind of procedure step, or one of withdraw, decline, close, ask-for-corrections and correct-package. The
      value `overdue` only waits until the overdue steps have been escalated.
    - `step`: the code of the step, if the procedure has several steps of that kind.
    - `stated`: when the action really happened, if it is recorded later.
    - `counter`: where the application is registered, if there are several such places.
    - `what`: the benefit that is proposed or granted.
    - `count`: the quantity of that benefit.
    """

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
    """An escalation event that an example case must produce.

    `ActionEscalated` reports an overdue action to the head of the office. `EscalationWithdrawn` cancels that report.
    """

    event: Literal["ActionEscalated", "EscalationWithdrawn"]
    action: str
    due_at: LocalTime


class ExpectedCaseResult(RegulationModel):
    """The expected result of an example case.

    `escalations` lists the expected escalations of overdue actions, in order. It is omitted if the script does not wait
    for any.
    """

    outcome: str
    actions: tuple[ExpectedAction, ...]
    escalations: tuple[ExpectedEscalation, ...] = ()


class ExampleCase(RegulationModel):
    """An example case of a procedure: a script of actions, and the expected result, calculated by hand from the legal
    act.
    """

    title: TrilingualName
    channel: Literal["paper", "portal"]
    acts: tuple[ScriptedCaseAction, ...] = Field(min_length=1)
    expect: ExpectedCaseResult


def parse_local_time(text: str, zone: str) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=ZoneInfo(zone))

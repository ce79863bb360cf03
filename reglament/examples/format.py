"""File format of an example case: a script of who does what and when, and the expected result."""

from datetime import date, datetime
from decimal import Decimal
from typing import Annotated, Literal
from zoneinfo import ZoneInfo

from pydantic import AfterValidator, Field, JsonValue

from shared.case.obligations.reviews import ReviewState
from shared.procedure.basics import Code, RegulationModel
from shared.procedure.format import TrilingualName
from shared.procedure.kinds import STEP_KINDS

COMMISSION_MEMBER_USERNAMES = ("chair", "deputy", "member-1", "member-2", "member-3")
CASE_OUTCOME_BY_ENDING_ACTION = {"withdraw": "withdrawn", "decline": "declined", "close": "closed"}
"""Maps each optional action to the outcome with which it ends the case, such as `withdraw` to `withdrawn`.

The applicant or the service provider may take these actions, although they are not steps of the procedure.
"""
CORRECTION_ACTIONS = ("ask-for-corrections", "correct-package")
"""The two script actions for correcting documents: the official's request and the applicant's reply."""
WAIT_FOR_ESCALATION_ACTION = "overdue"
"""The action in an example case's script that only waits until the overdue steps have been escalated."""
HEARING_ACTIONS = ("intend-refusal", "object", "waive-hearing")
COMPLAINT_ACTIONS = ("complain", "decide-complaint")
COMPLAINT_OUTCOMES = ("cancelled", "dismissed", "unconsidered")
SCORE_ACTION = "score"
EXCLUDE_ACTION = "exclude"
REPORT_ACTIONS = ("hand-in-report", "accept-report", "record-breach")
DEMAND_ACTIONS = ("intend-demand", "demand-repayment", "repay")
ACTIONS_OUTSIDE_PROCEDURE_STEPS = (
    *HEARING_ACTIONS,
    *COMPLAINT_ACTIONS,
    *REPORT_ACTIONS,
    *DEMAND_ACTIONS,
    SCORE_ACTION,
    EXCLUDE_ACTION,
)
RUNNING_CASE_OUTCOME = "in-progress"
"""The value of `expect.outcome` for an example case that is still open when its script ends."""
BACKDATABLE_ACTIONS = ("check", "draw-protocol", "approve-protocol")
"""The script actions that can be recorded with a time in the past, which is given in `stated`."""
SCRIPTED_ACTION_KINDS = (
    *STEP_KINDS,
    *CASE_OUTCOME_BY_ENDING_ACTION,
    *CORRECTION_ACTIONS,
    *ACTIONS_OUTSIDE_PROCEDURE_STEPS,
    WAIT_FOR_ESCALATION_ACTION,
)


def _validate_action_kind(do: str) -> str:
    if do not in SCRIPTED_ACTION_KINDS:
        raise ValueError(f"unknown action {do}; known: {', '.join(SCRIPTED_ACTION_KINDS)}")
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
ScriptedOutcome = Literal[
    "admitted", "missed", "positive", "negative", "complete", "asked", "granted", "refused",
    "cancelled", "dismissed", "unconsidered",
]  # fmt: skip
Tenge = Annotated[Decimal, Field(ge=0, max_digits=15, decimal_places=2)]
CommissionMemberScores = tuple[Annotated[int, Field(ge=0)], ...]
"""Each commission member's total score for one application. Members who have no entry in the list recuse themselves."""


class ScriptedCaseAction(RegulationModel):
    """One action in the script of an example case. Times are in the time zone of the legal act.

    - `do`: a kind of procedure step, or something that people do beside the steps, such as withdraw or complain. The
      value `overdue` only waits until the overdue steps have been escalated.
    - `step`: the code of the step, if the procedure has several steps of that kind. For a report or a demand, the
      code of the obligation.
    - `stated`: when the action really happened, if it is recorded later.
    - `counter`: where the application is registered, if there are several such places.
    - `what`: the benefit that is proposed or granted.
    - `count`: the quantity of that benefit.
    - `amount`: the sum that the application asks for, or that is demanded or repaid.
    - `answers`: answers to the typed fields of `register`, `check`, `report` or `hand-in-report`, with rows as lists.
      Without it, the demo invents them.
    - `refused_with`: the error code with which the action must be refused. The script then goes on.
    """

    do: Annotated[str, AfterValidator(_validate_action_kind)]
    at: LocalTime
    step: Code | None = None
    stated: LocalTime | None = None
    receipt: LocalTime | None = None
    outcome: ScriptedOutcome | None = None
    ground: str | None = None
    sitting: LocalTime | None = None
    absent: int = 0
    in_favour: int = 0
    against: int = 0
    party: str | None = None
    counter: Code | None = None
    what: Code | None = None
    count: str | None = None
    amount: Tenge | None = None
    points: CommissionMemberScores | None = Field(None, min_length=1)
    answers: dict[str, JsonValue] | None = None
    refused_with: Code | None = None

    @property
    def cancels_decision(self) -> bool:
        return self.do == "decide-complaint" and self.outcome in (None, "cancelled") and not self.refused_with


class Rival(RegulationModel):
    """An application that competes with the example case for a grant. By default it is filed right after the example case."""

    name: str = Field(min_length=1, max_length=100)
    amount: Tenge | None = None
    points: CommissionMemberScores = Field(min_length=1)
    at: LocalTime | None = None
    answers: dict[str, JsonValue] | None = None

    def __hash__(self) -> int:
        return hash(self.name)


class EnteredFigure(RegulationModel):
    """A value that the operator enters for the act."""

    figure: Code
    since: date
    tenge: Tenge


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


class ExpectedHearing(RegulationModel):
    """The deadlines that an example case expects for the hearing before its refusal. Omitted fields are not compared."""

    object_until: LocalTime | None = None
    refuse_from: LocalTime | None = None


class ExpectedComplaint(RegulationModel):
    """The deadlines that an example case expects for its last complaint. Omitted fields are not compared."""

    complain_by: date | None = None
    late: bool | None = None
    pass_on_by: LocalTime | None = None
    answer_by: LocalTime | None = None


class ExpectedObligations(RegulationModel):
    """What an example case expects after the grant. Omitted fields are not compared.

    `report_by` and `state` are those of the last review, and `repay_by` is that of the last demand. `demanded` adds up
    the demands that stand.
    """

    report_by: LocalTime | None = None
    state: ReviewState | None = None
    demanded: Tenge | None = None
    repay_by: LocalTime | None = None
    owed: Tenge | None = None


class ExpectedPlace(RegulationModel):
    """One expected row of a ranking. `name` names a competing application, and is omitted for the example's own."""

    name: str | None = None
    points: Decimal | None = Field(None, description="Omitted for an excluded application")
    outcome: Literal["granted", "refused"]


class ExpectedCaseResult(RegulationModel):
    """The expected result of an example case. Omitted fields are not compared.

    `escalations` lists the expected escalations of overdue actions, in order. It is omitted if the script does not wait
    for any. `payments` are the amounts that the script's `pay` actions sent. `ranking` starts with the first place, and
    `left` is the money that the call for applications has left after the awards. `reserved` is how much of the first
    year's budget the script has used.
    """

    outcome: str
    actions: tuple[ExpectedAction, ...] | None = None
    escalations: tuple[ExpectedEscalation, ...] = ()
    hearing: ExpectedHearing | None = None
    complaint: ExpectedComplaint | None = None
    ranking: tuple[ExpectedPlace, ...] | None = None
    left: Tenge | None = None
    pay_by: LocalTime | None = None
    payments: tuple[Tenge, ...] | None = None
    reserved: Tenge | None = None
    obligations: ExpectedObligations | None = None


class ExampleCase(RegulationModel):
    """An example case of a procedure: a script of actions, and the expected result, calculated by hand from the legal
    act.

    - `figures`: the figures that the operator enters before the case begins, such as a quarter's poverty line.
    - `members`: the size of the commission or council.
    """

    title: TrilingualName
    channel: Literal["paper", "portal"]
    members: int = Field(len(COMMISSION_MEMBER_USERNAMES), ge=3, le=len(COMMISSION_MEMBER_USERNAMES))
    figures: tuple[EnteredFigure, ...] = ()
    rivals: tuple[Rival, ...] = Field((), max_length=50)
    acts: tuple[ScriptedCaseAction, ...] = Field(min_length=1)
    expect: ExpectedCaseResult

    @property
    def has_action_that_cancels_decision(self) -> bool:
        return any(act.cancels_decision for act in self.acts)

    @property
    def member_usernames(self) -> tuple[str, ...]:
        return COMMISSION_MEMBER_USERNAMES[: self.members]


def parse_local_time(text: str, zone: str) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=ZoneInfo(zone))

"""The CloudEvents that outside agencies receive in their feed. They contain no person's name.

Each field is listed here, so a new field of an integration event never reaches an agency by itself.
"""

from datetime import date
from typing import Annotated, Any, ClassVar, Literal
from uuid import UUID

from pydantic import BaseModel, Field

from shared.contracts.common import Contract, Instant

CLOUD_EVENT_MEDIA_TYPE = "application/cloudevents+json"

Tenge = Annotated[
    str | None,
    Field(
        description="Tenge with two decimals. Only agencies with the permission `money` or `pay` get this field. "
        "It is null if no money is involved, or if the applicant's data was erased.",
    ),
]
ActionCode = Annotated[str, Field(description="The action's code in the procedure")]
Outcome = Annotated[
    str,
    Field(description="An end of the procedure, such as `contract`, `refused`, `withdrawn`, `declined` or `closed`"),
]
AnewOf = Annotated[
    UUID | None,
    Field(description="Only in a successor: the id of the case whose cancelled decision it makes again"),
]


class AgencyEvent(BaseModel):
    """One event of an agency's feed, as a CloudEvent. Its `type` decides the fields of its `data`."""

    specversion: Literal["1.0"]
    id: UUID = Field(description="The same whenever and however the event is delivered")
    source: str = Field(description="The installation", examples=["https://grants.example.kz"])
    type: str = Field(examples=["reglament.case.ended.v1"])
    subject: str = Field(description="The application's id, unless the event is about a pay list or an evaluation")
    time: Instant = Field(description="When it happened, in legal time")
    data: dict[str, Any] = Field(examples=[{"number": "KRG/2019/000001", "outcome": "contract"}])


class AgencyEventData(Contract):
    """Base class of a feed event's `data`. An agency gets the event if it has one of the permissions in `rights`."""

    name: ClassVar[str]
    rights: ClassVar[tuple[str, ...]]

    @classmethod
    def get_type(cls) -> str:
        return f"reglament.{cls.name}.v1"


class CaseEventData(AgencyEventData):
    """Base class of the data of events about a case."""

    number: str = Field(description="The application's number")
    procedure: str
    provider: str


class CaseRegisteredData(CaseEventData):
    """An application was registered."""

    name = "case.registered"
    rights = ("cases", "applications")

    due: Instant | None = Field(description="The deadline of the whole service, if the act sets one")
    anew_of: AnewOf = None
    taken_over_at: Instant | None = Field(
        None, description="Only in a case that began outside Reglament: when it was imported from the office's table"
    )
    taken_over_from: str | None = Field(None, description="Only in such a case: the SHA-256 of the imported file")


class CaseEndedData(CaseEventData):
    """The case ended. Only this event reports the case's result. `sum` is the total that was granted.

    If the case repeats a cancelled decision, `sum` includes and replaces the sums of the earlier cases.
    """

    name = "case.ended"
    rights = ("cases", "applications", "benefits")

    outcome: Outcome
    sum: Tenge = None
    anew_of: AnewOf = None


class CaseReopenedData(CaseEventData):
    """An ended case was reopened by a correction. `outcome` and `sum` give the earlier result, which is now void."""

    name = "case.reopened"
    rights = ("cases", "applications", "benefits")

    outcome: Outcome
    sum: Tenge = None


class RefusalAnnouncedData(CaseEventData):
    """The applicant was told of an intended refusal and may object. This is no result: the case may still be granted.

    The event is sent again if the ground changes, or if the periods move because a letter arrived later.
    """

    name = "refusal.announced"
    rights = ("cases",)

    object_until: Instant
    refuse_from: Instant


class HearingAnsweredData(CaseEventData):
    """The applicant objected to an announced refusal, or waived the hearing."""

    name = "hearing.answered"
    rights = ("cases",)

    answer: Literal["objection", "waiver"]


class ComplaintEventData(CaseEventData):
    """Base class of the data of events about a complaint."""

    rights = ("cases",)

    complaint: str = Field(description="The complaint's number")


class ComplaintRegisteredData(ComplaintEventData):
    """The applicant complained. `due` is the deadline of the answer."""

    name = "complaint.registered"

    about: str = Field(description="`decision`, `stop`, `reduction`, `demand`, `revocation` or `silence`")
    late: bool = Field(description="The complaint came after the time to complain")
    due: Instant


class ComplaintForwardedData(ComplaintEventData):
    """The provider passed the complaint to the higher body."""

    name = "complaint.forwarded"


class ComplaintExtendedData(ComplaintEventData):
    """The deadline of the complaint's answer moved to `due`."""

    name = "complaint.extended"

    due: Instant


class ComplaintDecidedData(ComplaintEventData):
    """The complaint has ended. The event is sent again if a court decides on it later."""

    name = "complaint.decided"

    outcome: str = Field(description="`cancelled` if it was satisfied, or else `dismissed` or `unconsidered`")


class ComplaintDecisionRetractedData(ComplaintEventData):
    """The latest `complaint.decided` was recorded by mistake. The complaint returns to its previous state."""

    name = "complaint.decision-retracted"


class SuccessorEventData(CaseEventData):
    """Base class of the data of events that name the successor: the case in which a decision is made again."""

    successor: UUID
    successor_number: str


class DecisionCancelledData(SuccessorEventData):
    """The case's decision was cancelled. The case stays ended, and its grant stays valid until it is replaced."""

    name = "decision.cancelled"
    rights = ("cases", "applications", "benefits")


class GrantReplacedData(SuccessorEventData):
    """A benefit granted in a later case (`successor`) replaced this case's benefit. This case pays nothing more."""

    name = "grant.replaced"
    rights = ("money", "benefits")


class GrantReinstatedData(CaseEventData):
    """This case's benefit is valid again, because the later decision that replaced it was taken back.

    That happened before the applicant was notified of the later decision.
    """

    name = "grant.reinstated"
    rights = ("money", "benefits")


class ActionDoneData(CaseEventData):
    """An action that had a time limit was completed. If it is undone and done anew, the event is sent again."""

    name = "action.done"
    rights = ("terms",)

    action: ActionCode
    paragraph: str | None = Field(description="The paragraph of the act that prescribes the action")
    due: Instant
    late: bool


class TermMissedData(CaseEventData):
    """An action's deadline passed before it was done. The action `total` is the whole service."""

    name = "term.missed"
    rights = ("terms",)

    action: ActionCode
    due: Instant


class TermClearedData(CaseEventData):
    """A report of a missed deadline (`term.missed`) was wrong: the action was on time, or its deadline had moved."""

    name = "term.cleared"
    rights = ("terms",)

    action: ActionCode
    due: Instant


class PaymentOrderedData(AgencyEventData):
    """A payment order is ready. A pay list belongs to no case, so it has no `number` and no `procedure`."""

    name = "payment.ordered"
    rights = ("pay",)

    number: str | None = None
    procedure: str | None = None
    provider: str
    order: str = Field(description="The path at which the order's lines are read")
    lines: int = Field(description="The number of lines in the agency's procedures")
    sum: Tenge = None


class PaymentConfirmedData(CaseEventData):
    """The treasury reported a payment as made. On a list of recipients, each person's payment is one event."""

    name = "payment.confirmed"
    rights = ("money", "pay")

    sum: Tenge = None


class PaymentReturnedData(CaseEventData):
    """A payment came back from the bank, and is due again."""

    name = "payment.returned"
    rights = ("money", "pay")

    sum: Tenge = None


class PaymentReturnCancelledData(CaseEventData):
    """A `payment.returned` was a mistake, so `sum` counts as paid again."""

    name = "payment.return-cancelled"
    rights = ("money", "pay")

    sum: Tenge = None


class PaymentRecordedData(CaseEventData):
    """The provider paid a benefit outside the payment orders, or handed over goods of this value."""

    name = "payment.recorded"
    rights = ("money", "pay")

    sum: Tenge = None


class RepaymentRecordedData(CaseEventData):
    """The recipient gave back overpaid or demanded money, or a part of the grant voluntarily."""

    name = "repayment.recorded"
    rights = ("money", "pay")

    sum: Tenge = None


class RepaymentCancelledData(CaseEventData):
    """A `repayment.recorded` was a mistake, so `sum` is owed again."""

    name = "repayment.cancelled"
    rights = ("money", "pay")

    sum: Tenge = None


class GrantStoppedData(CaseEventData):
    """A granted benefit stops on the day `since`. On a list of recipients, it is one person's benefit."""

    name = "grant.stopped"
    rights = ("money", "benefits")

    since: date


class GrantResumedData(CaseEventData):
    """A benefit that was stopped by mistake is valid again, from the day on which it was stopped (`since`)."""

    name = "grant.resumed"
    rights = ("money", "benefits")

    since: date


class GrantRecalculatedData(CaseEventData):
    """A benefit was recalculated or indexed. `sum` is its new total, and replaces that of `case.ended`."""

    name = "grant.recalculated"
    rights = ("money", "benefits")

    sum: Tenge = None


class RepaymentDemandedData(CaseEventData):
    """The head demanded `sum` of a grant back. It is zero if the decision only stops a benefit."""

    name = "repayment.demanded"
    rights = ("money", "pay")

    sum: Tenge = None


class DemandLiftedData(CaseEventData):
    """A demand for `sum` was withdrawn or quashed. What was repaid because of it is due to the recipient again."""

    name = "repayment.demand-lifted"
    rights = ("money", "pay")

    sum: Tenge = None


class QuestionAskedData(CaseEventData):
    """The agency is asked a question about an applicant, either by an official or automatically by the procedure."""

    name = "question.asked"
    rights = ("answers",)

    question: str
    answer: str = Field(description="The path to which the answer is posted")
    amount: str | None = Field(None, description="Only for `fee-paid`: the fee in tenge")


class EvaluationApprovedData(AgencyEventData):
    """A state body's evaluation sheet was approved. A corrected sheet is a new event with the same `subject`."""

    name = "evaluation.approved"
    rights = ("evaluations",)

    bin: str = Field(description="The state body's business identification number")
    period: int = Field(description="The evaluated year")
    part: str
    total: int
    max: int


class PersonErasedData(CaseEventData):
    """A person's data was erased. The agency received that data in this case, and must delete its copy.

    The event needs no permission. It is sent even if the agency no longer has access to the procedure.
    """

    name = "person.erased"
    rights = ()


EVENT_DATA_CLASSES: tuple[type[AgencyEventData], ...] = (
    CaseRegisteredData,
    CaseEndedData,
    CaseReopenedData,
    RefusalAnnouncedData,
    HearingAnsweredData,
    ComplaintRegisteredData,
    ComplaintForwardedData,
    ComplaintExtendedData,
    ComplaintDecidedData,
    ComplaintDecisionRetractedData,
    DecisionCancelledData,
    ActionDoneData,
    TermMissedData,
    TermClearedData,
    PaymentOrderedData,
    PaymentConfirmedData,
    PaymentReturnedData,
    PaymentReturnCancelledData,
    PaymentRecordedData,
    RepaymentRecordedData,
    RepaymentCancelledData,
    GrantStoppedData,
    GrantResumedData,
    GrantRecalculatedData,
    RepaymentDemandedData,
    DemandLiftedData,
    GrantReplacedData,
    GrantReinstatedData,
    QuestionAskedData,
    EvaluationApprovedData,
    PersonErasedData,
)
RIGHTS_THAT_SHOW_SUMS = ("money", "pay")

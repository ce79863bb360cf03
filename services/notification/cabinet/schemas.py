"""Response schemas of the applicant's cabinet (personal account page), in the reader's language.

Timestamps carry the offset of the legal act's time zone.
"""

from datetime import date, datetime
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field
from pydantic_core import from_json, to_json

from services.notification.cabinet.complaints import OpenComplaintResponse
from services.notification.cabinet.hearing import HearingResponse
from services.notification.cabinet.next_step import NextStepResponse
from services.notification.cabinet.payment_details import PaymentDestinationResponse, PaymentDetailsResponse
from services.notification.cabinet.payments import GrantPaymentResponse
from services.notification.cabinet.placeholders import PLACEHOLDER_END, PLACEHOLDER_START, render_placeholder
from services.notification.cabinet.projections import ApplicationStateRow
from services.notification.cabinet.renderer import LocalisedValueRenderer
from services.notification.cabinet.standing import StandingResponse
from services.notification.cabinet.succession import SuccessionResponse
from services.notification.deadline.refusal_schedule import RefusalScheduleResponse
from shared.case.deadlines.completed_steps import TimelineEventStatus
from shared.case.deadlines.outcome_deadlines import StepOutcomeDeadline
from shared.case.deadlines.step_states import CasePath
from shared.case.deadlines.timeline import CaseDeadline, FiledApplicationDocument, Stop
from shared.case.money.carry_out import PaymentDueResponse
from shared.case.money.payment_details import PaymentHoldReason
from shared.case.people.officials import Official
from shared.case.reports import ReportAttachmentResponse
from shared.case.takeover import TakeoverResponse
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language
from shared.web.codes import CaseFinalStatusCode, CaseStatusCode, RoleCode, StepKindCode, StepOutcomeCode


@published_as("Named")
class CodeWithLocalisedTitle(BaseModel):
    """A code with its title in the reader's language."""

    code: str = Field(examples=["karaganda-2019/new-business-ideas"])
    title: str = Field(examples=["Granting state grants to small-business entities for new business ideas"])


@published_as("Service")
class PublicServiceTitleResponse(CodeWithLocalisedTitle):
    """A procedure, with its official title and its short everyday name."""

    short: str = Field(examples=["Grant for a new business idea"])


@published_as("StatusShown")
class ApplicationStatusResponse(CodeWithLocalisedTitle):
    """The status of an application, with its title."""

    code: CaseStatusCode = Field(examples=["in-progress"])


@published_as("Applicant")
class ApplicantSummaryResponse(BaseModel):
    """The applicant's kind (such as entrepreneur) and name."""

    kind: str = Field(examples=["entrepreneur"])
    name: str | None = Field(description="Null after the person's data is erased", examples=["Алия Сериккызы"])


@published_as("RepresentedBy")
class ApplicantRepresentativeResponse(BaseModel):
    """The applicant's representative.

    `until` is the last day on which they can act online. If it is null, they can act only in person, at the office
    counter.
    """

    name: str | None = Field(description="Null after the person's data is erased", examples=["Дана Серікова"])
    until: date | None


@published_as("Answer")
class FormFieldAnswerResponse(BaseModel):
    """One field of the application form with the applicant's answer."""

    field: str = Field(examples=["kind_of_activity"])
    title: str = Field(examples=["Kind of activity"])
    value: str | None = Field(description="Includes corrections. Null after erasure", examples=["10.71"])


@published_as("Withdrawal")
class PendingWithdrawalResponse(BaseModel):
    """A request to withdraw the application that has not been answered yet."""

    status: str = Field(examples=["asked"])
    asked_at: AwareDatetime


@published_as("CorrectionsAsked")
class RequestedCorrectionsResponse(BaseModel):
    """The office's request that the applicant correct some documents by the deadline `until`.

    The case's time limits are paused until the applicant responds or that deadline passes.
    """

    documents: str
    reasons: str | None
    asked_at: AwareDatetime
    until: AwareDatetime


@published_as("Pause")
class TimeLimitPauseResponse(BaseModel):
    """A period in which the case's time limits do not run. It includes `start` and excludes `end`."""

    start: AwareDatetime
    end: AwareDatetime


@published_as("Sitting")
class ScheduledSittingResponse(BaseModel):
    """The time and place of the commission or council sitting that has this application on its agenda."""

    id: UUID
    starts_at: AwareDatetime
    place: str


@published_as("IncomeShown")
class HouseholdIncomeResponse(BaseModel):
    """A household's monthly income per person, in tenge, and the income limit (`at_most`).

    The limit is a percentage of a reference amount set by law, such as the subsistence minimum.
    """

    members: int
    months: int
    per_head: str | None = Field(description="Null after the person's data is erased", examples=["11400.00"])
    at_most: str = Field(examples=["12818.40"])
    percent: int
    of: str
    figure: str
    source: str


@published_as("Gives")
class BenefitAmountResponse(BaseModel):
    """A granted benefit: its name, its amount and how the amount was calculated.

    - `reckoning`: the calculation, if it uses a reference amount such as the monthly calculation index.
    - `sum`: the amount; null for a non-monetary right.
    - `last`: the last day on which such a right is valid.
    - `renew`: the first day on which the applicant can apply for the right again.
    """

    what: str = Field(examples=["Трудная жизненная ситуация"])
    sum: str | None = Field(None, examples=["118 920 тенге"])
    reckoning: str | None = Field(None, examples=["60 МРП × 1 982 тенге, подпункт 11) пункта 9"])
    months: str | None = Field(
        None, description="The period of a recurring payment", examples=["январь 2016 – декабрь 2016"]
    )
    limit: str | None = Field(None, description="Why the amount is not higher")
    last: str | None = Field(None, examples=["25 марта 2027 г."])
    renew: str | None = Field(None, examples=["24 февраля 2027 г."])


@published_as("Payment")
class BenefitPaymentListItem(BaseModel):
    """One payment of a benefit. `back` is true if this entry records that the bank returned it.

    `at` is when the payment was sent, or when its return was recorded. Only `paid_on` says that the money arrived.
    """

    at: AwareDatetime
    sum: str = Field(examples=["46449.90"])
    back: bool
    to: PaymentDestinationResponse | None = Field(description="Where it was sent, if that is known")
    months: list[date]
    paid_on: date | None = Field(None, description="The day on which the treasury paid it, unless it came back later")
    returned_on: date | None = Field(None, description="The day on which the money came back, if that was recorded")
    reference: str | None = Field(None, description="The bank's number of that transfer or return", examples=["TR-1"])


@published_as("Stopped")
class BenefitStopDetailsResponse(BaseModel):
    """Why a benefit was stopped, and from which day. For money, `since` is the first day of a month."""

    title: str
    since: date


@published_as("Given")
class BenefitWithPaymentsResponse(BaseModel):
    """A granted benefit with its payments.

    - `goods`: the goods provided instead of the money.
    - `overpaid`: the amount in tenge that was paid in excess.
    - `returned`: the part of that amount that the recipient has repaid.
    - `owed`: the part that is still to be repaid.
    """

    gives: BenefitAmountResponse
    goods: str | None
    payments: list[BenefitPaymentListItem]
    pay_by: PaymentDueResponse | None = None
    held: PaymentHoldReason | None = Field(description="Why money that is due cannot be sent")
    stopped: BenefitStopDetailsResponse | None
    overpaid: str = Field(examples=["92899.80"])
    withheld: str = Field("0.00", description="The part of `overpaid` that was withheld from later payments")
    written_off: str = Field("0.00", description="The part of `overpaid` that the office no longer claims")
    returned: str = Field(examples=["50000.00"])
    owed: str = Field(examples=["42899.80"])
    disputed: bool = Field(False, description="The debt is not claimed, because the stop is under complaint")


@published_as("PeopleShown")
class RecipientListSummaryResponse(BaseModel):
    """A summary of a list of benefit recipients.

    It states the benefit and the day for which it is given. It also gives the numbers of people who were proposed,
    removed from the list (`struck`) and paid, and the total amount in tenge.
    """

    what: str
    day: date
    proposed: int
    struck: int
    paid: int | None
    held: int = Field(description="People left out of the payment for lack of a usable account. They stay due")
    sum: str | None = Field(examples=["12704790.00"])


class ProcedureStepReference(BaseModel):
    """Identifies a step of the procedure, and the legally prescribed action that the step belongs to."""

    step: str = Field(examples=["check"])
    kind: StepKindCode = Field(examples=["check"])
    action: str = Field(examples=["check"])
    title: str = Field(description="The title of the action", examples=["Checking the documents"])


@published_as("ReportShown")
class CaseReportListItem(ProcedureStepReference):
    """A report filed by an official who examined the case."""

    outcome: StepOutcomeCode = Field(examples=["positive"])
    outcome_title: str = Field(examples=["a positive report"])
    findings: str | None = Field(description="Null after the person's data is erased")
    income: HouseholdIncomeResponse | None
    attachments: list[ReportAttachmentResponse] = Field(default_factory=list)
    at: AwareDatetime


@published_as("Open")
class OpenStepResponse(ProcedureStepReference):
    """A step that can be done now, with the responsible role, the deadline and its explanation.

    `overdue` is evaluated for each request, on the clock used for legal deadlines. If the step was done before its
    deadline and was later reopened, `overdue` stays false even after that deadline.
    """

    step_title: str = Field(description="Tells the steps of one action apart, as in the work queue")
    role: RoleCode
    role_name: str
    paragraph: str | None = Field(examples=["§5.2"])
    missing: list[str] = Field(description="The parties or members who have not responded yet")
    waiting_for: list[str] = Field(description="The titles of the missing parties. Members of a body are not named")
    since: AwareDatetime | None = Field(description="When the time limit started; null if there is none")
    due: AwareDatetime | None
    because: list[str]
    why: list[str] = Field(description="A short version of `because`, for display")
    by_outcome: list[StepOutcomeDeadline]
    provisional: bool = Field(description="The official calendar is not yet confirmed up to the deadline")
    once_in_time: bool = Field(description="The step was already done on time under this time limit")
    overdue: bool
    escalated: bool
    assumed: bool = Field(description="The step is assumed: no legal text states it")


@published_as("Entry")
class CaseTimelineEntryResponse(ProcedureStepReference):
    """One event in the timeline of a case: a step was completed or undone.

    `standing` is the event's current status:

    - `stands`: the event is in effect.
    - `fell`: the event was superseded.
    - `undid`: the event undid its step.
    - `later`: the event was recorded after the case had moved to another service.
    - `waits`: an event that this one depends on has not arrived.
    """

    fact: UUID
    event: str = Field(examples=["ApplicationAdmitted"])
    role: RoleCode
    role_name: str
    paragraph: str | None
    part: str | None
    outcome: StepOutcomeCode
    at: AwareDatetime
    since: AwareDatetime | None
    due: AwareDatetime | None
    because: list[str]
    late: bool
    standing: TimelineEventStatus
    assumed: bool


@published_as("ActionDone")
class CompletedActionResponse(BaseModel):
    """A completed action that had a time limit, with its start, deadline and completion time."""

    code: str
    title: str
    actor: str
    started_at: AwareDatetime
    due_at: AwareDatetime
    completed_at: AwareDatetime
    late: bool
    paragraph: str | None
    because: list[str]
    event: str


@published_as("Escalation")
class EscalationEventResponse(ProcedureStepReference):
    """A record that an overdue action was escalated to the head of the office, or that the escalation was withdrawn.

    `event` is `ActionEscalated` or `EscalationWithdrawn`.
    """

    event: str = Field(examples=["ActionEscalated"])
    due: AwareDatetime
    at: AwareDatetime


@published_as("Message")
class ApplicantMessageResponse(BaseModel):
    """A message to the applicant."""

    id: UUID
    at: AwareDatetime
    event: str
    template: str
    title: str
    text: str


@published_as("Result")
class CaseOutcomeResponse(BaseModel):
    """How the case ended: the outcome, the legal ground and reasons for a refusal, and the issued documents with their
    numbers.
    """

    outcome: CaseFinalStatusCode = Field(examples=["contract"])
    at: AwareDatetime
    event: str
    papers: dict[str, str | None] = Field(default_factory=dict, examples=[{"extract": "KRG-1/2019"}])
    href: str | None = Field(None, description="The API path of the result documents")
    protocol: str | None = None
    ground: str | None = None
    reasons: str | None = None


@published_as("Reading")
class LegalInterpretationResponse(BaseModel):
    """One possible interpretation of a contradictory legal text."""

    value: str
    says: str
    paragraph: str | None
    assumed: bool


@published_as("Contradiction")
class LegalContradictionResponse(BaseModel):
    """A contradiction in a legal act's text, with its possible interpretations and the one that the system uses."""

    code: str
    about: str
    in_use: str
    why: str
    readings: list[LegalInterpretationResponse]


@published_as("State")
class ApplicationStateResponse(BaseModel):
    """The full state of one application. `version` is the number of events that it was built from."""

    id: UUID
    version: int
    number: str = Field(examples=["KRG/2019/000001"])
    provider: CodeWithLocalisedTitle
    procedure: PublicServiceTitleResponse
    edition: str = Field(description="Digest of the procedure edition that the case runs on")
    zone: str
    channel: str
    applicant: ApplicantSummaryResponse
    unit: str | None = Field(description="The settlement whose offices handle the case")
    household: list[str | None] = Field(description="Names of household members; null for an erased person")
    needs_household: bool = Field(
        False, description="The case was imported without its family, which a clerk must enter"
    )
    payment: PaymentDetailsResponse | None = Field(description="How the applicant is to be paid, if they said so")
    representative: ApplicantRepresentativeResponse | None
    project: dict[str, str | None] = Field(
        description="The answers to the application form, including corrections. Amounts are in tenge",
        examples=[{"title": "Пекарня", "kind_of_activity": "10.71", "amount": "3000000.00"}],
    )
    answers: list[FormFieldAnswerResponse] = Field(
        description="The fields of `project` with their titles, except the project title"
    )
    status: ApplicationStatusResponse
    is_revoked: bool | None = Field(False, description="The grant was revoked, which leaves `status` as it was")
    withdrawal: PendingWithdrawalResponse | None
    corrections_asked: RequestedCorrectionsResponse | None
    hearing: HearingResponse | None = None
    open_complaint: OpenComplaintResponse | None = None
    next_step: NextStepResponse | None = None
    pauses: list[TimeLimitPauseResponse]
    deadlines: list[CaseDeadline] = Field(description="The time limits that are running or were missed, by deadline")
    decision_due: AwareDatetime | None = Field(description="The deadline of the decision, while it is awaited")
    total_due: AwareDatetime | None
    total_because: list[str]
    total_why: list[str]
    succession: SuccessionResponse | None = Field(None, description="Set if the case is or has a successor")
    takeover: TakeoverResponse | None = Field(None, description="Set if the case began outside Reglament")
    sitting: ScheduledSittingResponse | None
    way: list[Stop]
    path: CasePath
    documents: list[FiledApplicationDocument]
    reports: list[CaseReportListItem]
    awarded: str | None = Field(None, description="The sum in tenge that a commission granted, once it is announced")
    standing: StandingResponse | None = Field(None, description="In a competition, once the result is announced")
    grant_payment: GrantPaymentResponse | None = None
    given: BenefitWithPaymentsResponse | None
    people: RecipientListSummaryResponse | None
    open: list[OpenStepResponse]
    actions: list[CompletedActionResponse]
    timeline: list[CaseTimelineEntryResponse]
    offices: list[str] = Field(description="The offices other than the provider that the case has reached")
    reopened: list[str]
    escalations: list[EscalationEventResponse]
    messages: list[ApplicantMessageResponse]
    result: CaseOutcomeResponse | None
    contradictions: list[LegalContradictionResponse]
    has_obligations: bool = Field(False, description="Intake has obligations, demands or voluntary returns to show")
    is_calculated: bool = Field(False, description="The commission service explains its `calculations`")
    involved_services: list[str] = Field(
        default_factory=list,
        description="The services that may have commands or documents for it. Only the applicant's own GET has it",
        examples=[["intake", "notification"]],
        exclude_if=lambda services: not services,
    )
    how_to_repay: str | None = Field(
        None,
        description="The account and the payment's purpose for a debt. Only the applicant's own GET has it",
        exclude_if=lambda text: text is None,
    )


@published_as("Opened")
class ApplicationStateForOfficialResponse(ApplicationStateResponse):
    """The full state of an application as officials see it, including its executor (the responsible official)."""

    executor: Official | None = Field(description="The assigned executor, or else the last one who acted")
    withheld: bool = Field(description="The fields about people are empty, because the caller is only an operator")
    refusal_schedule: RefusalScheduleResponse | None = Field(None, description="If a refusal needs a hearing")
    active_services: list[str] = Field(
        [], description="The services that may have commands that are due", examples=[["intake", "notification"]]
    )


@published_as("Summary")
class MyApplicationListItem(BaseModel):
    """One entry in the applicant's list of applications."""

    id: UUID
    version: int
    number: str
    procedure: PublicServiceTitleResponse
    status: ApplicationStatusResponse
    is_revoked: bool = Field(False, description="The grant was revoked, which leaves `status` as it was")
    grant_payment: GrantPaymentResponse | None = None
    about: str | None = Field(description="The title of the project", examples=["Наубайхана"])
    registered_at: AwareDatetime
    total_due: AwareDatetime | None
    decision_due: AwareDatetime | None = Field(description="The deadline of the decision, while it is awaited")
    overdue: bool
    succession: SuccessionResponse | None = Field(None, description="Set if the case is or has a successor")
    open_complaint: OpenComplaintResponse | None = None
    next_step: NextStepResponse | None = None
    object_until: AwareDatetime | None = Field(
        None, description="The time to object, while the applicant has not replied to an announced refusal"
    )


def render_application_state(row: ApplicationStateRow, language: Language, now: datetime) -> str:
    """Return an application's state as JSON in this language.

    `overdue` is evaluated against `now`, the current time on the clock used for legal deadlines.
    """
    edition = row.edition.text
    first, *others = row.state.split(PLACEHOLDER_START)
    pieces = [first]
    for other in others:
        placeholder, _, rest = other.partition(PLACEHOLDER_END)
        pieces += (
            render_placeholder(placeholder, edition, language)
            or _render_uncached_placeholder(placeholder, row, language, now),
            rest,
        )
    return f'{"".join(pieces)[:-1]},"version":{row.version}}}'


def _render_uncached_placeholder(placeholder: str, row: ApplicationStateRow, language: Language, now: datetime) -> str:
    """Render a placeholder whose value cannot be cached.

    There are two: the messages, which contain user text, and the flag that says whether a deadline has passed.
    """
    kind, _, instant = placeholder.partition(":")
    if kind == "past":
        return "true" if datetime.fromisoformat(instant) < now else "false"
    return to_json(
        LocalisedValueRenderer(language, row.edition.edition.provider_calendar.zone).render(from_json(row.messages))
    ).decode()

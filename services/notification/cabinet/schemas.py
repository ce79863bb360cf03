"""What the cabinet answers, in the reader's language. Instants carry the offset of the act's zone."""

from datetime import date, datetime
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field
from pydantic_core import from_json, to_json

from services.notification.cabinet.money_schemas import Given, IncomeShown, PeopleShown
from services.notification.cabinet.placeholders import PLACEHOLDER_END, PLACEHOLDER_START, render_placeholder
from services.notification.cabinet.projections import CabinetRow
from services.notification.cabinet.renderer import Renderer
from services.notification.cabinet.timeline import Standing
from shared.case.officials import Official
from shared.case.outcome_deadlines import ByOutcome
from shared.case.timeline import Paper, Stop
from shared.texts.languages import Language
from shared.web.codes import CaseStatusCode, EndCode, RoleCode, StepKindCode, StepOutcomeCode


class Named(BaseModel):
    code: str = Field(examples=["karaganda-2019/new-business-ideas"])
    title: str = Field(examples=["Granting state grants to small-business entities for new business ideas"])


class Service(Named):
    """A procedure, with what people call it."""

    short: str = Field(examples=["Grant for a new business idea"])


class StatusShown(Named):
    code: CaseStatusCode = Field(examples=["in-progress"])


class Applicant(BaseModel):
    kind: str = Field(examples=["entrepreneur"])
    name: str | None = Field(description="Absent once it was erased", examples=["Алия Сериккызы"])


class RepresentedBy(BaseModel):
    """Who acts for the applicant. `until`: the last day on which they do it here; none: at the counter alone."""

    name: str | None = Field(description="Absent once it was erased", examples=["Дана Серікова"])
    until: date | None


class Answer(BaseModel):
    """What the procedure's form asked, and was answered."""

    field: str = Field(examples=["kind_of_activity"])
    title: str = Field(examples=["Kind of activity"])
    value: str | None = Field(description="As corrected; absent once it was erased", examples=["10.71"])


class Withdrawal(BaseModel):
    """The applicant asked to withdraw and hasn't been answered."""

    status: str = Field(examples=["asked"])
    asked_at: AwareDatetime


class CorrectionsAsked(BaseModel):
    """Documents that the applicant is asked to put right; `until` when. The clock stands still until the answer, or then."""

    documents: str
    reasons: str | None
    asked_at: AwareDatetime
    until: AwareDatetime


class Pause(BaseModel):
    """No term of the case runs from `start` until just before `end`."""

    start: AwareDatetime
    end: AwareDatetime


class Sitting(BaseModel):
    id: UUID
    starts_at: AwareDatetime
    place: str


class OfStep(BaseModel):
    """A step, and the action of the act that it carries."""

    step: str = Field(examples=["check"])
    kind: StepKindCode = Field(examples=["check"])
    action: str = Field(examples=["check"])
    title: str = Field(description="What the action is called", examples=["Checking the documents"])


class ReportShown(OfStep):
    """What was found by an official who looked into the case."""

    outcome: StepOutcomeCode = Field(examples=["positive"])
    outcome_title: str = Field(examples=["a positive report"])
    findings: str | None = Field(description="Absent once it was erased")
    income: IncomeShown | None
    at: AwareDatetime


class Open(OfStep):
    """What can be done now: who, until when, why. `overdue` by legal time at the moment of reading; never of what was
    done in time and is only to be done again."""

    role: RoleCode
    role_name: str
    paragraph: str | None = Field(examples=["§5.2"])
    missing: list[str] = Field(description="Parts that haven't answered: parties, members")
    since: AwareDatetime | None = Field(description="From when the term runs; absent for one without a term")
    due: AwareDatetime | None
    because: list[str]
    why: list[str] = Field(description="The same in the few lines that people need")
    by_outcome: list[ByOutcome]
    provisional: bool = Field(description="The calendar isn't confirmed that far")
    once_in_time: bool = Field(description="It was done in time before, under the same term")
    overdue: bool
    escalated: bool
    assumed: bool = Field(description="No text names this step")


class Entry(OfStep):
    """Something done about a step. Standing: stands, fell, undid, later (after a hand-over) or waits."""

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
    standing: Standing
    assumed: bool


class ActionDone(BaseModel):
    """A timed action that is complete, as the act counts it."""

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


class Escalation(OfStep):
    event: str = Field(examples=["ActionEscalated"])
    due: AwareDatetime
    at: AwareDatetime


class Message(BaseModel):
    """What the applicant was told."""

    id: UUID
    at: AwareDatetime
    event: str
    template: str
    title: str
    text: str


class Result(BaseModel):
    """How the case ended; ground and reasons of a refusal; the papers that were issued, with their numbers."""

    outcome: EndCode = Field(examples=["contract"])
    at: AwareDatetime
    event: str
    papers: dict[str, str | None] = Field(default_factory=dict, examples=[{"extract": "KRG-1/2019"}])
    href: str | None = Field(None, description="Where its papers are read")
    protocol: str | None = None
    ground: str | None = None
    reasons: str | None = None


class Reading(BaseModel):
    value: str
    says: str
    paragraph: str | None
    assumed: bool


class Contradiction(BaseModel):
    """Where the act contradicts itself, every reading and the one in use."""

    code: str
    about: str
    in_use: str
    why: str
    readings: list[Reading]


class State(BaseModel):
    """One application, whole. `version` counts the facts that it is made of."""

    id: UUID
    version: int
    number: str = Field(examples=["KRG/2019/000001"])
    provider: Named
    procedure: Service
    edition: str = Field(description="Digest of the procedure's text that the case runs on")
    zone: str
    channel: str
    applicant: Applicant
    unit: str | None = Field(description="The settlement whose offices act")
    household: list[str | None] = Field(description="Who lives with the applicant; each absent once it was erased")
    representative: RepresentedBy | None
    project: dict[str, str | None] = Field(
        description="What the procedure's form asks, as corrected; amounts in tenge",
        examples=[{"title": "Пекарня", "kind_of_activity": "10.71", "amount": "3000000.00"}],
    )
    answers: list[Answer] = Field(description="The same in words, all but the title")
    status: StatusShown
    withdrawal: Withdrawal | None
    corrections_asked: CorrectionsAsked | None
    pauses: list[Pause]
    total_due: AwareDatetime | None
    total_because: list[str]
    total_why: list[str]
    sitting: Sitting | None
    way: list[Stop]
    documents: list[Paper]
    reports: list[ReportShown]
    given: Given | None
    people: PeopleShown | None
    open: list[Open]
    actions: list[ActionDone]
    timeline: list[Entry]
    offices: list[str] = Field(description="Beside the provider, whose turn in it has come")
    reopened: list[str]
    escalations: list[Escalation]
    messages: list[Message]
    result: Result | None
    contradictions: list[Contradiction]


class Opened(State):
    """The same for officials."""

    executor: Official | None = Field(description="Whom the head named, or else who acted last as executor")


class Summary(BaseModel):
    """One line of the applicant's list."""

    id: UUID
    version: int
    number: str
    procedure: Service
    status: StatusShown
    about: str | None = Field(description="What the project is called", examples=["Наубайхана"])
    registered_at: AwareDatetime
    total_due: AwareDatetime | None
    overdue: bool


def render_state(row: CabinetRow, language: Language, now: datetime) -> str:
    """The state as one reads it, as JSON. Overdue is told against legal time `now`."""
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


def _render_uncached_placeholder(placeholder: str, row: CabinetRow, language: Language, now: datetime) -> str:
    """What says something else each time: the messages, with people's words, and whether an instant has passed."""
    kind, _, instant = placeholder.partition(":")
    if kind == "past":
        return "true" if datetime.fromisoformat(instant) < now else "false"
    return to_json(
        Renderer(language, row.edition.edition.provider_calendar.zone).render(from_json(row.messages))
    ).decode()

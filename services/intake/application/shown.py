"""An application as those see it who work on it or filed it: folded from its facts, corrections taken in."""

from collections.abc import Iterable
from datetime import date, datetime
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.application.registration import Correctable
from shared.case.case import Case, reasons
from shared.case.outcomes import ByOutcome, by_outcome
from shared.case.progress import OpenStep
from shared.case.representation import called, representative_of
from shared.case.total import total_of
from shared.case.way import Stop, papers, said, way
from shared.contracts.common import Because
from shared.contracts.intake import Document, RegistrationCorrected
from shared.contracts.schema_names import published_as
from shared.procedure.words import words_of
from shared.texts.languages import Language
from shared.web.codes import RoleCode, Running

Text = str | None
"""A personal value; none when the person was erased."""


class Deadline(BaseModel):
    """Until when and why, in the caller's language."""

    action: str
    paragraph: str | None
    due: AwareDatetime | None
    because: list[str] = Field(examples=[["20 minutes", "due 25 November 2019, 10:25"]])


class ApplicantShown(BaseModel):
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    account: UUID
    number: Text
    name: Text
    phone: Text
    email: Text
    language: Text


class RepresentativeShown(BaseModel):
    name: Text
    number: Text
    power_of_attorney: str
    until: date | None = Field(description="The last day of the power of attorney; none: they act at the counter alone")
    signs: bool = Field(description="Whether they may sign the contract")


class CorrectionShown(BaseModel):
    field: str
    was: Text
    now: Text
    reason: str
    at: AwareDatetime


@published_as("services__intake__application__reads__StepShown")
class StepShown(Deadline):
    """A step that can be done now, and by which role."""

    step: str
    role: RoleCode
    since: AwareDatetime | None
    by_outcome: list[ByOutcome]


class DocumentShown(Document):
    title: str = Field(examples=["Business plan"])


class ApplicationShown(BaseModel):
    """One application. `state`: running, or how it ended. `version` is what If-Match takes."""

    id: UUID
    number: str = Field(examples=["KRG/2019/000001"])
    procedure: str
    service: str = Field(description="What people call the procedure", examples=["Grant for a new business idea"])
    edition: str
    provider: str
    channel: str
    applicant: ApplicantShown
    representative: RepresentativeShown | None
    project: dict[str, str]
    documents: list[DocumentShown]
    received_at: AwareDatetime
    registered_at: AwareDatetime
    total_due: AwareDatetime | None
    state: Running = Field(examples=["running"])
    custodian: str
    way: list[Stop]
    open: list[StepShown]
    corrections: list[CorrectionShown]
    version: int


def version_of(case: Case) -> int:
    """Grows with every fact that intake learns about the application."""
    return len(case.facts)


def corrections(case: Case) -> list[RegistrationCorrected]:
    """Every correction, oldest first."""
    facts = sorted(case.facts.values(), key=lambda f: f.version)
    return [f.body for f in facts if isinstance(f.body, RegistrationCorrected)]


def fields_now(case: Case) -> dict[str, str]:
    """What of the registration can be put right, as it stands after all corrections."""
    return Correctable.model_validate(case.registered).by_field() | {
        field: text or "" for field, text in case.corrected.items()
    }


def application_shown(case: Case, language: Language) -> ApplicationShown:
    registered, stands = case.registered, case.progress
    fields = fields_now(case)
    return ApplicationShown(
        id=case.application,
        number=registered.number,
        procedure=registered.procedure,
        service=getattr(words_of(case.edition).short, language),
        edition=registered.edition,
        provider=registered.provider,
        channel=registered.channel,
        applicant=_applicant(case, fields),
        representative=_representative(case),
        project={name.removeprefix("project."): v for name, v in fields.items() if name.startswith("project.")},
        documents=[DocumentShown.model_validate(said(paper, language)) for paper in papers(case)],
        received_at=registered.moments["receipt"],
        registered_at=registered.happened_at,
        total_due=_local(case, total_of(case)[0]),
        state=stands.ended.outcome if stands.ended else "running",
        custodian=stands.custodian,
        way=[Stop.model_validate(said(stop, language)) for stop in way(case)],
        open=[_step(case, opened, language) for opened in stands.open],
        corrections=[_correction(c) for c in corrections(case)],
        version=version_of(case),
    )


def sentences(case: Case, because: Iterable[Because], language: Language) -> list[str]:
    """An explanation in words, with instants in the act's zone."""
    return [reason.render(language, case.calendar.zone) for reason in reasons(because)]


def _applicant(case: Case, fields: dict[str, str]) -> ApplicantShown:
    given = case.registered.applicant
    own = {name: fields[f"applicant.{name}"] or None for name in ("name", "phone", "email", "language")}
    return ApplicantShown(kind=given.kind, account=given.account, number=given.number.text, **own)


def _representative(case: Case) -> RepresentativeShown | None:
    given = representative_of(case)
    if given is None:
        return None
    return RepresentativeShown(
        name=called(case, given),
        number=given.number.text,
        power_of_attorney=given.power_of_attorney,
        until=given.until,
        signs=given.signs,
    )


def _correction(fact: RegistrationCorrected) -> CorrectionShown:
    return CorrectionShown(
        field=fact.field, was=fact.was.text, now=fact.now.text, reason=fact.reason, at=fact.happened_at
    )


def _step(case: Case, opened: OpenStep, language: Language) -> StepShown:
    deadline = case.deadline(opened)
    return StepShown(
        step=opened.step.code,
        role=opened.step.role,
        action=opened.action.code,
        paragraph=opened.action.paragraph,
        since=_local(case, opened.since),
        by_outcome=by_outcome(case, opened, language),
        due=_local(case, deadline.at if deadline else None),
        because=[r.render(language, case.calendar.zone) for r in deadline.because] if deadline else [],
    )


def _local(case: Case, at: datetime | None) -> datetime | None:
    return at and at.astimezone(case.calendar.zone)

"""Response schemas for an application, built from its events with all corrections applied."""

from collections.abc import Iterable
from datetime import date, datetime
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field
from pydantic_core import from_json

from services.intake.cases.application.answers import (
    CaseFeeResponse,
    CaseQuestionResponse,
    build_fee_response,
    describe_questions_asked_of_agencies,
)
from services.intake.cases.application.complaints_summary import ComplaintsSummaryResponse
from services.intake.cases.application.findings import (
    FiledReportResponse,
    RemediesResponse,
    describe_reports_filed_in_case,
)
from services.intake.cases.application.registration import CorrectableRegistrationFields
from shared.case.answers import collect_case_answers, list_household_row_names
from shared.case.case import Case, decode_deadline_reasons
from shared.case.checklist import ChecklistResponse, build_checklist_response, collect_checklist_answers
from shared.case.deadlines.limits import list_time_limits
from shared.case.deadlines.outcome_deadlines import StepOutcomeDeadline, build_outcome_deadlines
from shared.case.deadlines.step_states import CasePath, describe_case_step_states_and_ending
from shared.case.deadlines.timeline import (
    CaseDeadline,
    Stop,
    build_action_timeline,
    list_case_deadlines,
    list_filed_application_documents,
    localize_entry_texts,
)
from shared.case.deadlines.total_deadline import get_overall_case_deadline
from shared.case.people.address import get_applicant_address
from shared.case.people.representation import get_representative, get_representative_name
from shared.case.progress import OpenStep
from shared.contracts.common import Because
from shared.contracts.intake import CORRECTED_HOUSEHOLD_FIELD, Document, RegistrationCorrected
from shared.contracts.schema_names import published_as
from shared.procedure.answer_tables import LaidOutAnswers, lay_out_answers
from shared.procedure.display_names import get_display_names
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.texts.languages import Language
from shared.web.codes import CaseRunningOrFinalStatusCode, RoleCode

PersonalText = str | None
"""A text field with personal data. It is None if the person's data was erased."""


@published_as("Deadline")
class DeadlineWithExplanation(BaseModel):
    """A deadline and the explanation of how it was calculated, in the caller's language."""

    action: str
    paragraph: str | None
    due: AwareDatetime | None
    because: list[str] = Field(examples=[["20 minutes", "due 25 November 2019, 10:25"]])


@published_as("ApplicantShown")
class ApplicantResponse(BaseModel):
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    account: UUID
    number: PersonalText
    name: PersonalText
    phone: PersonalText
    email: PersonalText
    language: PersonalText


@published_as("RepresentativeShown")
class RepresentativeResponse(BaseModel):
    name: PersonalText
    number: PersonalText
    power_of_attorney: str
    until: date | None = Field(description="Last day of the power of attorney; if null, they act only at the counter")
    signs: bool = Field(description="Whether they may sign the contract")


@published_as("CorrectionShown")
class RegistrationCorrectionResponse(BaseModel):
    field: str
    was: PersonalText
    now: PersonalText
    reason: str
    at: AwareDatetime


@published_as("services__intake__application__reads__StepShown")
class StepShown(DeadlineWithExplanation):
    """A step of the procedure that can be done now, with its deadline and the role that may do it."""

    step: str
    role: RoleCode
    since: AwareDatetime | None
    by_outcome: list[StepOutcomeDeadline]


@published_as("DocumentShown")
class ApplicationDocumentResponse(Document):
    title: str = Field(examples=["Business plan"])


class OwnCaseListItem(BaseModel):
    id: UUID
    number: str


@published_as("ApplicationShown")
class ApplicationResponse(BaseModel):
    """An application. `state` is "running" or the outcome of the case. `version` is the value to send in If-Match."""

    id: UUID
    number: str = Field(examples=["KRG/2019/000001"])
    procedure: str
    service: str = Field(description="Short name of the procedure", examples=["Grant for a new business idea"])
    edition: str
    provider: str
    channel: str
    applicant: ApplicantResponse
    address: PersonalText = Field(None, description="Where the applicant lives; null if it was not given")
    representative: RepresentativeResponse | None
    project: dict[str, str]
    has_own_title: bool = Field(
        True, description="If false, the form asks for no title, and `project` has the procedure's"
    )
    typed_answers: LaidOutAnswers | None = Field(
        None, description="Everybody's answers to typed fields, if there are any"
    )
    documents: list[ApplicationDocumentResponse]
    received_at: AwareDatetime
    registered_at: AwareDatetime
    total_due: AwareDatetime | None
    state: CaseRunningOrFinalStatusCode = Field(examples=["running"])
    custodian: str
    way: list[Stop]
    path: CasePath
    deadlines: list[CaseDeadline]
    open: list[StepShown]
    corrections: list[RegistrationCorrectionResponse]
    reports: list[FiledReportResponse] = Field(default_factory=list)
    checklist: ChecklistResponse | None = Field(None, description="Only if the check's questions were answered")
    remedies: RemediesResponse | None = Field(None, description="Only after a refusal")
    complaints: ComplaintsSummaryResponse | None = Field(None, description="Only if there is or can be a complaint")
    fee: CaseFeeResponse | None = Field(None, description="Only if the procedure has a fee")
    questions: list[CaseQuestionResponse] = Field(default_factory=list, description="Put to other agencies")
    version: int


def list_registration_corrections(case: Case) -> list[RegistrationCorrected]:
    """Return all corrections of the registration, oldest first."""
    events = sorted(case.events.values(), key=lambda f: f.version)
    return [f.body for f in events if isinstance(f.body, RegistrationCorrected)]


def get_corrected_registration_fields(case: Case) -> dict[str, str]:
    """Return the registration's correctable fields with all corrections applied."""
    return CorrectableRegistrationFields.model_validate(case.registered).as_flat_fields() | {
        field: text or "" for field, text in case.corrected_fields.items()
    }


def get_corrected_form_answers(case: Case) -> dict[str, str]:
    """Return the answers to the procedure's form with all corrections applied."""
    fields = get_corrected_registration_fields(case).items()
    answers = {name.removeprefix("project."): text for name, text in fields if name.startswith("project.")}
    return {name: text for name, text in answers.items() if text or not case.procedure.form.is_typed_path(name)}


def build_application_response(
    case: Case,
    language: Language,
    remedies: RemediesResponse | None,
    complaints: ComplaintsSummaryResponse | None,
    figures: OperatorEnteredReferenceAmounts,
    *,
    with_progress: bool = True,
) -> ApplicationResponse:
    registered, progress = case.registered, case.progress
    documents = list_filed_application_documents(case)
    way, deadlines, open_steps = (
        (build_action_timeline(case), list_case_deadlines(case, list_time_limits(case)), progress.open_steps)
        if with_progress
        else ((), (), ())
    )
    return ApplicationResponse(
        id=case.application,
        number=registered.number,
        procedure=registered.procedure,
        service=getattr(get_display_names(case.edition).short, language),
        edition=registered.edition,
        provider=registered.provider,
        channel=registered.channel,
        applicant=_build_applicant_response(case, get_corrected_registration_fields(case)),
        address=get_applicant_address(case),
        representative=_build_representative_response(case),
        project=get_corrected_form_answers(case),
        has_own_title=case.procedure.form.has_field("title"),
        typed_answers=_lay_out_case_answers(case, figures, language),
        documents=[ApplicationDocumentResponse.model_validate(localize_entry_texts(d, language)) for d in documents],
        received_at=registered.moments["receipt"],
        registered_at=registered.happened_at,
        total_due=_to_local_time(case, get_overall_case_deadline(case)[0]),
        state=progress.ended.outcome if progress.ended else "running",
        custodian=progress.custodian,
        way=[Stop.model_validate(localize_entry_texts(stop, language)) for stop in way],
        path=CasePath.model_validate(describe_case_step_states_and_ending(case)),
        deadlines=[CaseDeadline.model_validate(localize_entry_texts(deadline, language)) for deadline in deadlines],
        open=[_build_open_step_response(case, open_step, language) for open_step in open_steps],
        corrections=[one for c in list_registration_corrections(case) for one in _build_correction_responses(c)],
        reports=describe_reports_filed_in_case(case, language),
        checklist=build_checklist_response(collect_checklist_answers(case), language),
        remedies=remedies,
        complaints=complaints,
        fee=build_fee_response(case),
        questions=describe_questions_asked_of_agencies(case, language),
        version=len(case.events),
    )


def _lay_out_case_answers(
    case: Case, figures: OperatorEnteredReferenceAmounts, language: Language
) -> LaidOutAnswers | None:
    answers = collect_case_answers(case, figures)
    return lay_out_answers(case.procedure.form, answers, list_household_row_names(case), language) if answers else None


def render_deadline_explanation(case: Case, because: Iterable[Because], language: Language) -> list[str]:
    """Return the explanation of a deadline as sentences, with times in the act's time zone."""
    return [reason.render(language, case.calendar.zone) for reason in decode_deadline_reasons(because)]


def _build_applicant_response(case: Case, fields: dict[str, str]) -> ApplicantResponse:
    filed = case.registered.applicant
    values = {name: fields[f"applicant.{name}"] or None for name in ("name", "phone", "email", "language")}
    return ApplicantResponse(kind=filed.kind, account=filed.account, number=filed.number.text, **values)


def _build_representative_response(case: Case) -> RepresentativeResponse | None:
    filed = get_representative(case)
    if filed is None:
        return None
    return RepresentativeResponse(
        name=get_representative_name(case, filed),
        number=filed.number.text,
        power_of_attorney=filed.power_of_attorney,
        until=filed.until,
        signs=filed.signs,
    )


def _build_correction_responses(event: RegistrationCorrected) -> Iterable[RegistrationCorrectionResponse]:
    for field, was, now in event.list_changes():
        texts = map(_describe_household, (was, now)) if field == CORRECTED_HOUSEHOLD_FIELD else (was, now)
        old, new = texts
        yield RegistrationCorrectionResponse(field=field, was=old, now=new, reason=event.reason, at=event.happened_at)


def _describe_household(stored: str | None) -> str | None:
    return stored and ", ".join(f"{member['name']} ({member['number']})" for member in from_json(stored))


def _build_open_step_response(case: Case, open_step: OpenStep, language: Language) -> StepShown:
    deadline = case.calculate_deadline(open_step)
    return StepShown(
        step=open_step.step.code,
        role=open_step.step.role,
        action=open_step.action.code,
        paragraph=open_step.action.paragraph,
        since=_to_local_time(case, open_step.since),
        by_outcome=build_outcome_deadlines(case, open_step, language),
        due=_to_local_time(case, deadline.at if deadline else None),
        because=[r.render(language, case.calendar.zone) for r in deadline.because] if deadline else [],
    )


def _to_local_time(case: Case, at: datetime | None) -> datetime | None:
    return at and at.astimezone(case.calendar.zone)

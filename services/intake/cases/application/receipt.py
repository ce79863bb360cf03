"""The receipt that an applicant gets for their submitted documents. It is built from the case on each request."""

from typing import NamedTuple
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.cases.application.registration import StoredFormAnswers
from services.intake.cases.application.schemas import DeadlineWithExplanation, render_deadline_explanation
from shared.case.answers import is_past_last_decision
from shared.case.birth_dates import build_birth_date_warning
from shared.case.case import Case
from shared.contracts.common import StepDone
from shared.contracts.intake import Document
from shared.contracts.schema_names import published_as
from shared.identity.number import find_iin_or_bin_warning
from shared.procedure.calculation_summary import describe_holding_grounds
from shared.procedure.calculator import Calculator
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


class OneTimeCodeOnReceipt(NamedTuple):
    """A one-time password code printed on a receipt.

    `holder` names the person whose account the code is for. It is None for the code that the applicant got at
    registration. `unconfirmed` is true while the code waits for a second official.
    """

    code: str
    holder: str | None = None
    unconfirmed: bool = False


@published_as("Receipt")
class ApplicationReceiptResponse(BaseModel):
    """The applicant's receipt for an application.

    It shows the documents received, the clerk, the times, the deadlines and the code that activates the applicant's
    cabinet (personal account page).
    """

    id: UUID
    number: str = Field(examples=["KRG/2019/000001"])
    procedure: str
    title: str = Field(description="The public service, as the act names it")
    short: str = Field(description="Short name of the procedure", examples=["Grant for a new business idea"])
    provider: str
    received_at: AwareDatetime
    registered_at: AwareDatetime
    registered_by: UUID | None = Field(description="The account of the clerk")
    documents: tuple[Document, ...]
    requested_sum: str | None = Field(None, description="In tenge, as it was registered", examples=["3000000.00"])
    register_by: DeadlineWithExplanation | None
    total: DeadlineWithExplanation | None
    code: str | None = Field(description="One-time cabinet code; null if none is needed", examples=["7K3QD-M0XRT-9AB"])
    code_for: str | None = Field(None, description="Name of the cabinet's owner; null for the applicant")
    code_unconfirmed: bool = Field(
        False, description="The code sets a new password only once a second official confirms"
    )
    warning: str | None = Field(
        description="For the clerk: an anomaly in the applicant's IIN or BIN, or a date of birth that differs from an IIN"
    )
    grounds: dict[str, str] = Field(
        default_factory=dict, description="For the clerk: the grounds of refusal that the answers make true, by code"
    )


def build_receipt_response(
    case: Case, clerk: UUID | None, code: OneTimeCodeOnReceipt | None, calculator: Calculator, language: Language
) -> ApplicationReceiptResponse:
    registered = case.registered
    return ApplicationReceiptResponse(
        id=case.application,
        number=registered.number,
        procedure=registered.procedure,
        title=getattr(get_display_names(case.edition).service, language),
        short=getattr(get_display_names(case.edition).short, language),
        provider=getattr(case.procedure.provider.title, language),
        received_at=registered.moments["receipt"],
        registered_at=registered.happened_at,
        registered_by=clerk,
        documents=registered.documents,
        requested_sum=get_registered_sum(case),
        register_by=_build_step_deadline(case, registered.step, language) if registered.step else None,
        total=_build_deadline_of_whole_service(case, language) if registered.total_due else None,
        code=code and code.code,
        code_for=code and code.holder,
        code_unconfirmed=bool(code and code.unconfirmed),
        warning=_get_iin_or_bin_warning(case, language) or build_birth_date_warning(case, language),
        grounds={} if is_past_last_decision(case) else describe_holding_grounds(calculator, language),
    )


def get_registered_sum(case: Case) -> str | None:
    """Return the requested sum without later corrections, which a receipt does not show."""
    return None if case.is_erased else StoredFormAnswers.model_validate(case.registered.project).amount


def _get_iin_or_bin_warning(case: Case, language: Language) -> str | None:
    applicant = case.registered.applicant
    warning_code = find_iin_or_bin_warning(applicant.number.text, applicant.kind) if applicant.number.text else None
    return get_display_name_for_code("number-warnings", warning_code, language) if warning_code else None


def _build_step_deadline(case: Case, step: StepDone, language: Language) -> DeadlineWithExplanation:
    because = render_deadline_explanation(case, step.because, language)
    return DeadlineWithExplanation(action=step.action, paragraph=step.paragraph, due=step.due, because=because)


def _build_deadline_of_whole_service(case: Case, language: Language) -> DeadlineWithExplanation:
    time_limit, registered = case.procedure.total, case.registered
    because = render_deadline_explanation(case, registered.total_because, language)
    paragraph = time_limit.paragraph if time_limit else None
    return DeadlineWithExplanation(action="total", paragraph=paragraph, due=registered.total_due, because=because)

"""Request bodies of the commands on an application."""

from collections.abc import Iterator
from datetime import date
from typing import Annotated, Literal, Self
from uuid import UUID

from pydantic import (
    AfterValidator,
    BeforeValidator,
    ConfigDict,
    Field,
    JsonValue,
    ValidationInfo,
    ValidatorFunctionWrapHandler,
    WrapValidator,
    model_validator,
)
from pydantic_core import PydanticCustomError

from services.intake.cases.application.form_answers import normalize_form_answers
from services.intake.cases.application.refusals import EitherScanOrPageCountRequired
from services.intake.identity.account.commands import Email
from shared.case.entered_answers import AnswersByPath
from shared.contracts.common import Digest
from shared.contracts.schema_names import published_as
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT, require_allowed_file_count
from shared.procedure.format import MAX_CHECKLIST_QUESTIONS
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.texts.languages import Language
from shared.texts.pasted import trim_invisible_characters_at_ends
from shared.texts.phones import PHONE_PATTERN, has_valid_phone_length, normalize_phone
from shared.web.commands import (
    NORMALIZE_PASTED_TEXT,
    STORABLE_TEXT_PATTERN,
    STORED_INPUT_VALIDATION_CONTEXT,
    Command,
    NonEmptyInputText,
    PlausibleDatetime,
    Signature,
)
from shared.web.hearing_routes import ObjectionAnswers
from shared.web.household import HouseholdInput
from shared.web.person_fields import IinOrBin, NameText
from shared.web.printed_text import PRINTABLE_TEXT_VALIDATOR


def _require_valid_phone_length(phone: str, info: ValidationInfo) -> str:
    if info.context is not STORED_INPUT_VALIDATION_CONTEXT and not has_valid_phone_length(phone):
        raise PydanticCustomError("string_pattern_mismatch", "+7 must be followed by ten digits")
    return phone


Phone = Annotated[
    str,
    BeforeValidator(normalize_phone),
    Field(pattern=PHONE_PATTERN, examples=["+77015550123"]),
    AfterValidator(_require_valid_phone_length),
]


def _accept_words_for_no_phone(value: object, check: ValidatorFunctionWrapHandler) -> object:
    return "" if isinstance(value, str) and is_placeholder_for_no_value(value) else check(value)


PhoneOrBlank = Annotated[Phone, WrapValidator(_accept_words_for_no_phone)]
"""A person's number. An empty text, a dash or a word such as «нет» is read as an empty text."""
OptionalPhone = Annotated[
    PhoneOrBlank | None, Field(description="Omit it, or send an empty text, if the person has no telephone")
]
EXAMPLE_SCAN_DIGEST = "9f86d081884c7d659a2feaa0c55ad015" * 2
ScanDigest = Annotated[Digest, Field(examples=[EXAMPLE_SCAN_DIGEST])]


def _require_allowed_total_file_count(more_digests: object) -> object:
    """Raise TooManyFiles if the first file and `more_digests` together exceed the number of files allowed per document.

    This runs before Pydantic's own length check, whose message would state a limit that is one too low.
    """
    if isinstance(more_digests, list):
        require_allowed_file_count(1 + len(more_digests))
    return more_digests


MoreScanDigests = Annotated[
    tuple[ScanDigest, ...],
    Field(max_length=MAX_FILES_PER_DOCUMENT - 1, description="The document's further files after `digest`, in order"),
    BeforeValidator(_require_allowed_total_file_count),
]
AllScanDigests = Annotated[tuple[ScanDigest, ...], Field(min_length=1, max_length=MAX_FILES_PER_DOCUMENT)]
ProcedureDefinedCode = Annotated[str, Field(max_length=64, pattern=r"^[a-z0-9-]+$")]
"""A request field that holds a code defined by the procedure, such as a document code.

Only its syntax is checked here, not whether the code exists.
"""
FormField = Annotated[
    str, BeforeValidator(trim_invisible_characters_at_ends), Field(max_length=2000, pattern=STORABLE_TEXT_PATTERN)
]
"""A field of the procedure's form, which may be left empty."""
FormAnswers = Annotated[dict[str, FormField], AfterValidator(normalize_form_answers)]
ReasonsText = Annotated[
    str,
    BeforeValidator(trim_invisible_characters_at_ends),
    Field(
        min_length=1, max_length=10_000, pattern=STORABLE_TEXT_PATTERN, examples=["The business plan lacks the budget."]
    ),
]
AddressText = Annotated[
    str,
    BeforeValidator(trim_invisible_characters_at_ends),
    Field(min_length=1, max_length=300, pattern=STORABLE_TEXT_PATTERN, examples=["Шу ауылы, Абай көшесі, 14"]),
]
NameConfirmation = Annotated[
    bool | None,
    Field(description="A person has confirmed an IIN that is known under a wholly different name"),
]
EffectiveTime = Annotated[
    PlausibleDatetime | None, Field(description="Legal time of an action first done on paper; defaults to now")
]


@published_as("ApplicantGiven")
class ApplicantInput(Command):
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    number: IinOrBin
    name: NameText
    phone: OptionalPhone = None
    email: Email | None = Field(None, description="If absent, notices go to the cabinet and on paper")
    language: Language


@published_as("RepresentativeGiven")
class RepresentativeInput(Command):
    """A person who acts for the applicant under a power of attorney.

    `power_of_attorney` is the document code of the power of attorney among the application's documents.
    """

    name: NameText
    number: IinOrBin
    power_of_attorney: ProcedureDefinedCode = "power-of-attorney"
    until: Annotated[date, Field(lt=date(2099, 1, 1)), NORMALIZE_PASTED_TEXT] | None = Field(
        None,
        description="Last day of the power of attorney; if absent, they can act only at the counter",
    )
    signs: bool = Field(False, description="Whether they may sign or decline the contract")


class PaymentInput(Command):
    """How the applicant is to be paid: give either `iban` or `"cash": true`."""

    iban: str | None = Field(None, max_length=64, examples=["KZ86125KZT5004100100"])
    cash: bool = False


SCAN_OR_PAGE_COUNT_SCHEMA: list[JsonValue] = [
    {"required": [name], "properties": {name: {"type": kind}}}
    for name, kind in (("digest", "string"), ("sheets", "integer"))
]


@published_as("DocumentGiven")
class SubmittedDocumentInput(Command):
    """A submitted document: either the digest of an uploaded scan or a number of paper sheets.

    `compared` means that the clerk compared it with the original and returned the original.
    """

    model_config = ConfigDict(json_schema_extra={"oneOf": SCAN_OR_PAGE_COUNT_SCHEMA})

    code: ProcedureDefinedCode = Field(examples=["business-plan"])
    digest: ScanDigest | None = None
    more_digests: MoreScanDigests = ()
    sheets: Annotated[int, Field(ge=1, le=10_000, examples=[12])] | None = None
    compared: bool = False

    @model_validator(mode="after")
    def require_scan_or_page_count(self) -> Self:
        if (self.digest is None) == (self.sheets is None) or (self.more_digests and self.digest is None):
            raise EitherScanOrPageCountRequired
        return self

    @property
    def digests(self) -> tuple[str, ...]:
        return (self.digest, *self.more_digests) if self.digest else ()


class RegisterApplication(Command):
    """Request to register an application that was submitted on paper.

    - `receipt`: the time when the documents were handed in. By default, it is the time of the registration.
    - `unit`: the code of the applicant's town or village. It is needed if each town or village has its own office.
    - `counter`: the code of the service counter. It is needed if the clerk works at several counters.
    """

    procedure: str = Field(max_length=130, examples=["karaganda-2019/new-business-ideas"])
    receipt: PlausibleDatetime | None = Field(None, examples=["2019-11-25T10:05:00+06:00"])
    at: EffectiveTime = None
    applicant: ApplicantInput
    representative: RepresentativeInput | None = None
    project: FormAnswers = Field(
        description="Answers to the procedure's form",
        examples=[{"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "3000000.00"}],
    )
    consent: bool = Field(description="Consent to the processing of personal data")
    documents: tuple[SubmittedDocumentInput, ...] = Field(min_length=1, max_length=100)
    unit: ProcedureDefinedCode | None = None
    counter: ProcedureDefinedCode | None = None
    what: ProcedureDefinedCode | None = Field(
        None, description="For a list of people: code of the benefit they will receive"
    )
    household: HouseholdInput = Field((), description="Household members, if the procedure needs them")
    payment: PaymentInput | None = Field(None, description="Without it, granted money stays due until it is entered")
    address: AddressText | None = Field(None, description="Where the applicant lives; a site commission goes there")
    same_person: NameConfirmation = None


class CorrectRegistration(Command):
    """Correct data-entry errors in a registration. Only the given fields change."""

    reason: Annotated[NonEmptyInputText, Field(max_length=300, examples=["misspelt at the counter"])]
    name: NameText | None = None
    phone: PhoneOrBlank | None = Field(
        None,
        description="An empty text removes the number. It alone can also be corrected after the case has ended",
        json_schema_extra={"send_blank": True},
    )
    address: AddressText | None = None
    email: Annotated[Email, WrapValidator(lambda text, check: check(text) if text != "" else text)] | None = Field(
        None, description="An empty text removes the address", json_schema_extra={"send_blank": True}
    )
    language: Language | None = None
    representative_name: NameText | None = None
    project: FormAnswers | None = Field(None, examples=[{"title": "Наубайхана мен дүкен"}])
    household: HouseholdInput | None = Field(
        None, description="All members, if the form has the rows `household`, or an imported case has an income test"
    )
    payment: PaymentInput | None = None
    at: EffectiveTime = None

    @property
    def changes_only_phone(self) -> bool:
        return {name for name, value in self if value is not None} <= {"reason", "at", "phone"}

    def changed_fields(self) -> Iterator[tuple[str, str]]:
        """Yield the name and new value of each field set in this request, except the application form's answers
        (`project`).
        """
        for name in ("name", "phone", "email", "language"):
            if (value := getattr(self, name)) is not None:
                yield f"applicant.{name}", value
        if self.representative_name is not None:
            yield "representative.name", self.representative_name


@published_as("NameRepresentative")
class SetApplicantRepresentative(Command):
    """Request to set or remove the applicant's representative.

    To set one, send `representative` and attach the new power of attorney in `documents`. If the power of attorney was
    revoked, omit both fields.
    """

    representative: RepresentativeInput | None = None
    same_person: NameConfirmation = None
    documents: tuple[SubmittedDocumentInput, ...] = Field((), max_length=1)


@published_as("NameExecutor")
class AssignApplicationExecutor(Command):
    executor: UUID
    at: EffectiveTime = None


@published_as("AskForCorrections")
class RequestDocumentCorrections(Command):
    """Ask the applicant to correct documents. `reasons` is sent to the applicant. Time limits are paused meanwhile."""

    documents: tuple[ProcedureDefinedCode, ...] = Field(min_length=1, max_length=100, examples=[["business-plan"]])
    reasons: ReasonsText
    at: EffectiveTime = None


@published_as("CorrectPackage")
class SubmitCorrectedDocuments(Command):
    """Submit a new version of each document for which corrections were requested.

    `at` is when the documents were handed in at the counter. For online submissions it is always the current time.
    """

    documents: tuple[SubmittedDocumentInput, ...] = Field(min_length=1, max_length=100)
    at: EffectiveTime = None


@published_as("BringDocuments")
class SubmitRequestedDocuments(Command):
    """Submit the documents that the procedure's current step requires from the applicant.

    `at` is when the documents were handed in at the counter. For online submissions it is always the current time.
    """

    documents: tuple[SubmittedDocumentInput, ...] = Field(min_length=1, max_length=100)
    at: EffectiveTime = None


@published_as("RecordMissed")
class RecordMissedDocumentDeadline(Command):
    """Record that the applicant submitted no documents before the deadline."""


class AnswersChecklist(Command):
    """Base class of the commands that admit or refuse an application. An admission must answer the whole checklist."""

    checklist: dict[ProcedureDefinedCode, bool] = Field(
        default_factory=dict,
        max_length=MAX_CHECKLIST_QUESTIONS,
        description="Yes or no, by the code of a question in the procedure's checklist",
    )
    checklist_note: Annotated[NonEmptyInputText, Field(max_length=2000)] | None = None


@published_as("Admit")
class AdmitApplication(AnswersChecklist):
    """Request to admit an application for further processing after its documents were checked."""

    answers: AnswersByPath = Field(default_factory=dict)
    at: EffectiveTime = None


@published_as("Refuse")
class RefuseApplicationAtIntake(AnswersChecklist):
    """Refuse the application.

    `ground` is the code of one of the procedure's legal grounds for refusal. `reasons` is sent to the applicant.
    """

    ground: ProcedureDefinedCode = Field(examples=["incomplete-package"])
    reasons: Annotated[ReasonsText, PRINTABLE_TEXT_VALIDATOR]
    answers: ObjectionAnswers = Field(default_factory=dict)
    field_answers: AnswersByPath = Field(default_factory=dict)
    at: EffectiveTime = None
    signature: Signature | None = None


@published_as("SendMaterials")
class SendDocumentsForExpertReview(Command):
    """Send the application's documents to the national institute for expert review.

    `scans` maps each paper-only document to the digest of its uploaded scan, or to the digests of its files.
    """

    scans: dict[ProcedureDefinedCode, ScanDigest | AllScanDigests] = Field(default_factory=dict, max_length=100)
    at: EffectiveTime = None


@published_as("AskToWithdraw")
class RequestApplicationWithdrawal(Command):
    """Ask to withdraw the application.

    `at` is when the applicant asked at the counter. For online requests it is always the current time.
    """

    at: EffectiveTime = None

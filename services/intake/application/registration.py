"""What was registered, as the application's own facts hold it: a form of its own, so that the public one may change.

Values of the public form are read too: their fields have the same names.
"""

from datetime import date
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from shared.contracts.common import Instant
from shared.contracts.personal import Personal
from shared.texts.languages import Language

COMMON_PROJECT_FIELDS = ("title", "kind_of_activity", "amount")
"""What the forms of most procedures ask of a project; the rest is the one procedure's own."""

APPLICATION_FORM = "application-form"
"""The document of a package that nobody brings from home: what is filled in and signed there is drawn as this."""


class Filed(BaseModel):
    model_config = ConfigDict(frozen=True, extra="ignore", from_attributes=True)


class ApplicantFiled(Filed):
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    account: UUID
    person: UUID
    number: Personal
    name: Personal
    phone: Personal
    email: Personal
    language: Language
    mark: str | None = None


class RelativeFiled(Filed):
    number: Personal
    name: Personal
    mark: str


class RepresentativeFiled(Filed):
    name: Personal
    number: Personal
    power_of_attorney: str
    account: UUID | None = None
    until: date | None = None
    signs: bool = False


class ProjectFiled(Filed):
    """`amount`: tenge, two decimals. `other`: what else the procedure's form asks."""

    title: str
    kind_of_activity: str | None = None
    amount: str | None = None
    other: dict[str, str] = {}

    def as_form(self) -> dict[str, str]:
        """As the procedure's form has it: a flat object of texts."""
        named = {name: getattr(self, name) for name in COMMON_PROJECT_FIELDS}
        return {name: text for name, text in named.items() if text is not None} | self.other


class DocumentFiled(Filed):
    """A scan by its digest, or a count of paper sheets."""

    code: str
    digest: str | None = None
    media_type: str | None = None
    size: int | None = None
    sheets: int | None = None
    compared: bool = False


class CorrectableFields(Filed):
    """The part of a registration that can be put right."""

    applicant: ApplicantFiled
    representative: RepresentativeFiled | None = None
    project: ProjectFiled

    def as_flat_fields(self) -> dict[str, str]:
        """As text; empty where the person was erased."""
        applicant, representative = self.applicant, self.representative
        fields = {
            "applicant.name": applicant.name.text,
            "applicant.phone": applicant.phone.text,
            "applicant.email": applicant.email.text,
            "applicant.language": applicant.language,
            **({"representative.name": representative.name.text} if representative else {}),
            **{f"project.{name}": text for name, text in self.project.as_form().items()},
        }
        return {field: text or "" for field, text in fields.items()}


class Registration(CorrectableFields):
    """`step`, `ends` and the total term are said by the public fact alone: here they are empty, and stored so."""

    happened_at: Instant
    step: None = None
    moments: dict[str, Instant] = {}
    ends: None = None
    number: str
    edition: str
    procedure: str
    provider: str
    channel: Literal["paper", "portal"]
    documents: tuple[DocumentFiled, ...]
    received_by: str | None = None
    unit: str | None = None
    what: str | None = None
    household: tuple[RelativeFiled, ...] = ()
    total_due: None = None
    total_because: tuple[()] = ()

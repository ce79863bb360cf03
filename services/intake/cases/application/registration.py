"""The models in which an application's domain events store the registration data.

The integration event for other services has its own schema, which can therefore change without affecting stored events.
Both use the same field names, so these models can also be built from the integration event.
"""

from datetime import date
from typing import Annotated, Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from shared.contracts.common import Instant
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel
from shared.contracts.successors import HeldGrant, Predecessor
from shared.contracts.takeover import OldRecord, Takeover
from shared.texts.languages import Language

COMMON_APPLICATION_FORM_FIELDS = ("title", "kind_of_activity", "amount")
"""The fields that the application forms of most procedures have. Other fields are specific to one procedure."""

APPLICATION_FORM_DOCUMENT_CODE = "application-form"
"""The document code of the application form.

For an online application it is rendered from the answers, not uploaded.
"""


class StoredRegistrationBaseModel(BaseModel):
    """The base class of the immutable models that a registration is stored in."""

    model_config = ConfigDict(frozen=True, extra="ignore", from_attributes=True)


class StoredApplicant(StoredRegistrationBaseModel):
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    account: UUID
    person: UUID
    number: Personal
    name: Personal
    phone: Personal
    email: Personal
    language: Language
    mark: str | None = None


class StoredHouseholdMember(StoredRegistrationBaseModel):
    number: Personal
    name: Personal
    mark: str


class StoredRepresentative(StoredRegistrationBaseModel):
    name: Personal
    number: Personal
    power_of_attorney: str
    account: UUID | None = None
    until: date | None = None
    signs: bool = False


class StoredFormAnswers(StoredRegistrationBaseModel):
    """The stored answers to the procedure's form.

    `amount` is in tenge with two decimals. `other` holds all other fields.
    """

    title: str
    kind_of_activity: str | None = None
    amount: str | None = None
    other: dict[str, str] = {}

    def as_flat_form_answers(self) -> dict[str, str]:
        """Return the stored answers as a flat dictionary of strings, in the shape of the application form."""
        named = {name: getattr(self, name) for name in COMMON_APPLICATION_FORM_FIELDS}
        return {name: text for name, text in named.items() if text is not None} | self.other


class StoredFiledDocument(StoredRegistrationBaseModel):
    """A filed document: either a scan, identified by the digests of its files, or a number of paper sheets."""

    code: str
    digest: str | None = None
    media_type: str | None = None
    size: int | None = None
    sheets: int | None = None
    compared: bool = False
    more_digests: tuple[str, ...] = ()


class CorrectableRegistrationFields(StoredRegistrationBaseModel):
    """The parts of a registration that a clerk can correct."""

    applicant: StoredApplicant
    representative: StoredRepresentative | None = None
    project: StoredFormAnswers

    def as_flat_fields(self) -> dict[str, str]:
        """Return each correctable value as text, keyed by its dotted field name.

        An erased person's values are empty.
        """
        applicant, representative = self.applicant, self.representative
        fields = {
            "applicant.name": applicant.name.text,
            "applicant.phone": applicant.phone.text,
            "applicant.email": applicant.email.text,
            "applicant.language": applicant.language,
            **({"representative.name": representative.name.text} if representative else {}),
            **{f"project.{name}": text for name, text in self.project.as_flat_form_answers().items()},
        }
        return {field: text or "" for field, text in fields.items()}


class StoredApplicationRegistration(CorrectableRegistrationFields, SensitiveModel):
    """The data of a registered application, as stored in its domain event.

    `step`, `ends` and the total deadline are always empty here. Only the integration event fills them in.
    """

    project: Annotated[StoredFormAnswers, Sensitive(StoredFormAnswers(title=""))]
    happened_at: Instant
    step: None = None
    moments: dict[str, Instant] = {}
    ends: None = None
    number: str
    edition: str
    procedure: str
    provider: str
    channel: Literal["paper", "portal"]
    documents: tuple[StoredFiledDocument, ...]
    received_by: str | None = None
    unit: str | None = None
    what: str | None = None
    household: Annotated[tuple[StoredHouseholdMember, ...], Sensitive(())] = ()
    total_due: None = None
    total_because: tuple[()] = ()
    skipped_steps: Annotated[tuple[str, ...], Sensitive(())] = ()
    anew_of: UUID | None = None
    predecessors: tuple[Predecessor, ...] = ()
    after_complaint: bool = False
    held: Annotated[HeldGrant | None, Sensitive(None)] = None
    takeover: Takeover | None = None
    old_record: Annotated[OldRecord | None, Sensitive(None, is_free_text=True)] = None

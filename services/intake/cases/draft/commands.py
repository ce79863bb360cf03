"""Request bodies of the commands that start, fill in and file a draft application.

`digest` is the digest of the content that the client last read. It stops one device from overwriting another device's
changes.
"""

from typing import Annotated, Literal
from uuid import UUID

from pydantic import Field

from services.intake.cases.application.commands import (
    AddressText,
    FormAnswers,
    FormField,
    MoreScanDigests,
    OptionalPhone,
    PaymentInput,
    ProcedureDefinedCode,
    RepresentativeInput,
    ScanDigest,
)
from services.intake.identity.account.commands import Email
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language
from shared.web.commands import Command, Sha256HexDigest, Signature
from shared.web.household import HouseholdInput
from shared.web.person_fields import NameText

ExpectedDraftDigest = Sha256HexDigest | None


@published_as("BeginApplication")
class StartDraftApplication(Command):
    """Start a draft application. An applicant has one draft per procedure, so an existing draft is resumed."""

    procedure: str = Field(max_length=130, examples=["karaganda-2019/new-business-ideas"])
    previous: UUID | None = Field(
        None,
        description="An own earlier application. The draft's forms suggest its contacts, address, household and title."
        " Documents, other answers, the bank account and the consent must be given anew",
    )
    estimated: dict[str, FormField] = Field(
        {},
        description="The answers of an estimate. The draft's form suggests those that it asks for, unless it is saved",
    )


@published_as("ScanGiven")
class AttachedScanInput(Command):
    """A scan attached to a draft, identified by the digest that its upload returned."""

    code: ProcedureDefinedCode = Field(examples=["business-plan"])
    digest: ScanDigest
    more_digests: MoreScanDigests = ()
    append: bool = Field(False, description="Add these files to those that the document has, instead of replacing them")

    @property
    def digests(self) -> tuple[str, ...]:
        return (self.digest, *self.more_digests)


class AttachedFileInput(Command):
    """One file of a document that is attached to a draft."""

    code: ProcedureDefinedCode = Field(examples=["identity"])
    digest: ScanDigest


@published_as("GiveOwnData")
class SetDraftApplicantDetails(Command):
    """Set the applicant's details in a draft. The IIN or BIN comes from the account."""

    digest: ExpectedDraftDigest = None
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    name: NameText
    phone: OptionalPhone = None
    email: Email
    language: Language
    unit: ProcedureDefinedCode | None = None
    household: HouseholdInput = ()
    payment: PaymentInput | None = None
    address: AddressText | None = None


@published_as("GiveProject")
class SetDraftFormAnswers(Command):
    """Request to save the applicant's answers to the application form in a draft."""

    digest: ExpectedDraftDigest = None
    project: FormAnswers = Field(description="Answers to the procedure's form", examples=[{"title": "Наубайхана"}])
    household: HouseholdInput | None = Field(
        None, description="Replaces the members, if the form has the rows `household`"
    )


@published_as("GiveDocuments")
class UpdateDraftDocuments(Command):
    """Attach or remove documents.

    A document replaces an earlier one with the same code, unless it has `append`. `removed` lists the codes of whole
    documents to remove, and `removed_files` single files.
    """

    documents: tuple[AttachedScanInput, ...] = Field((), max_length=100)
    removed: Annotated[tuple[ProcedureDefinedCode, ...], Field(max_length=100)] = ()
    removed_files: Annotated[tuple[AttachedFileInput, ...], Field(max_length=500)] = ()


@published_as("GiveRepresentative")
class SetDraftRepresentative(Command):
    """Set the draft's representative. Omit `representative` to remove them."""

    digest: ExpectedDraftDigest = None
    representative: RepresentativeInput | None = None


@published_as("FileApplication")
class SignAndSubmitApplication(Command):
    """Sign and file a draft. `digest` is the digest of the whole draft as the client last read it."""

    digest: Sha256HexDigest
    consent: bool = Field(description="Consent to the processing of personal data")
    signature: Signature | None = None


class DiscardDraft(Command):
    """Delete a draft and everything entered in it."""

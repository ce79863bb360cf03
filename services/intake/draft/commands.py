"""What may be asked of a draft: begun, filled in part by part, filed. `digest`: of what stood there when that began, so that one
device doesn't overwrite another."""

from typing import Annotated, Literal

from pydantic import Field

from services.intake.account.commands import Email, Name
from services.intake.application.commands import (
    CodeInput,
    FormField,
    Phone,
    RelativeGiven,
    RepresentativeGiven,
    ScanDigest,
)
from shared.texts.languages import Language
from shared.web.commands import Command, Digest, Signature

ExpectedDigest = Digest | None


class BeginApplication(Command):
    """One for each procedure: whoever has begun already goes on."""

    procedure: str = Field(max_length=130, examples=["karaganda-2019/new-business-ideas"])


class ScanGiven(Command):
    """By the digest that its upload was answered with."""

    code: CodeInput = Field(examples=["business-plan"])
    digest: ScanDigest


class GiveOwnData(Command):
    """Who applies; their number is that of the account."""

    digest: ExpectedDigest = None
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    name: Name
    phone: Phone
    email: Email
    language: Language
    unit: CodeInput | None = None
    household: tuple[RelativeGiven, ...] = Field((), max_length=30)


class GiveProject(Command):
    digest: ExpectedDigest = None
    project: dict[str, FormField] = Field(
        description="As the procedure's form asks", examples=[{"title": "Наубайхана"}]
    )


class GiveDocuments(Command):
    """Those given take the place of earlier ones with the same code; `removed`: by their codes."""

    documents: tuple[ScanGiven, ...] = Field((), max_length=100)
    removed: Annotated[tuple[CodeInput, ...], Field(max_length=100)] = ()


class GiveRepresentative(Command):
    """Nobody, where it is left out."""

    digest: ExpectedDigest = None
    representative: RepresentativeGiven | None = None


class FileApplication(Command):
    """`digest`: of the whole draft, as it was read."""

    digest: Digest
    consent: bool = Field(description="To the processing of personal data")
    signature: Signature | None = None


class DiscardDraft(Command):
    """What was filled in is deleted."""

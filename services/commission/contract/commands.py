"""Request bodies of the commands on a grant contract."""

from typing import Annotated

from pydantic import AfterValidator, Field

from shared.identity.number import parse_bin
from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText, Sha256HexDigest, Signature
from shared.web.printed_text import PrintedText

PartyDetailText = Annotated[PrintedText, Field(max_length=200)]


class PartyRequisitesInput(Command):
    """The name, BIN, address and bank account of one contract party. They never replace values that the operator has set."""

    name: PartyDetailText | None = None
    bin: Annotated[str, Field(max_length=64), AfterValidator(parse_bin)] | None = None
    address: PartyDetailText | None = None
    account: str | None = Field(None, max_length=64, description="IBAN", examples=["KZ86125KZT5004100100"])
    signatory: PartyDetailText | None = Field(
        None, description="The post and name of who signs for an applicant that is a company"
    )


EnteredPartyDetails = Annotated[
    dict[Annotated[str, Field(max_length=64)], PartyRequisitesInput], Field(max_length=8, description="By party")
]


class CompleteContract(Command):
    """Drafts the contract again, using the parties' details from the operator's current settings and from this request."""

    requisites: EnteredPartyDetails = Field({})


class SignContract(BackdatableCommand):
    party: str = Field(max_length=64, examples=["financial-agency"])
    digest: Sha256HexDigest
    signature: Signature | None = None


class RecordPaperSignature(BackdatableCommand):
    digest: Sha256HexDigest


class DeclineContract(BackdatableCommand):
    reason: NonEmptyInputText | None = None


class CloseCase(Command):
    reason: NonEmptyInputText

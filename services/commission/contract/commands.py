"""Request bodies of the commands on a grant contract."""

from pydantic import Field

from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText, Sha256HexDigest, Signature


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

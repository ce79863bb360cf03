"""Request bodies of the commands on a grant contract."""

from pydantic import Field

from shared.web.commands import BackdatableCommand, Command, Digest, Signature, Text


class SignContract(BackdatableCommand):
    party: str = Field(max_length=64, examples=["financial-agency"])
    digest: Digest
    signature: Signature | None = None


class RecordPaperSignature(BackdatableCommand):
    digest: Digest


class DeclineContract(BackdatableCommand):
    reason: Text | None = None


class CloseCase(Command):
    reason: Text

"""Request bodies of the commands that convene and hold a sitting, sign its protocol and correct its record."""

from uuid import UUID

from pydantic import Field

from services.commission.entitlement.commands import BenefitQuantity
from services.commission.sitting.voting import Choice
from shared.web.commands import (
    BackdatableCommand,
    Command,
    LegalDatetime,
    NonEmptyInputText,
    Sha256HexDigest,
    Signature,
)


class ConveneSitting(BackdatableCommand):
    body: UUID
    starts_at: LegalDatetime = Field(examples=["2019-12-10T10:00:00+06:00"])
    place: NonEmptyInputText = Field(examples=["Қарағанды, 3-кабинет"])
    agenda: tuple[UUID, ...] = Field(
        min_length=1, max_length=200, description="Applications, in the order of the agenda"
    )


class PostponeSitting(Command):
    starts_at: LegalDatetime | None = Field(None, description="The new date; null empties the agenda")
    reason: NonEmptyInputText


class CancelSitting(Command):
    reason: NonEmptyInputText


class AddItem(BackdatableCommand):
    application: UUID


class MoveItem(Command):
    sitting: UUID = Field(description="The sitting to which the application goes")


class CallRoll(BackdatableCommand):
    """Records which members are present at the sitting."""

    present: tuple[UUID, ...] = Field(max_length=1000, description="The members who are present")


class Recuse(Command):
    """Excludes a member from the vote on one agenda item."""

    reason: NonEmptyInputText


class Discuss(BackdatableCommand):
    """Records the discussion of one agenda item."""

    note: NonEmptyInputText


class ProposeHelp(Command):
    """Proposes a benefit for the commission to vote on.

    `what`: one of the procedure's benefits; `count`: the quantity, if the act lets the commission choose it.
    """

    what: str = Field(max_length=64, examples=["hardship"])
    count: BenefitQuantity | None = None


class Vote(Command):
    choice: Choice


class CloseVote(BackdatableCommand):
    reasons: NonEmptyInputText = Field(description="Why the grant is given or not")
    silent: tuple[UUID, ...] = Field((), max_length=1000, description="Present and not voting: counted as abstaining")
    conclusion: Sha256HexDigest | None = Field(
        None, description="The version voted on, if a later one has arrived since"
    )


class DrawProtocol(BackdatableCommand):
    """Drafts the protocol (minutes) of the sitting for signing."""

    pass


class SignProtocol(BackdatableCommand):
    digest: Sha256HexDigest
    dissent: NonEmptyInputText | None = Field(None, description="A dissenting opinion, to stand beside the signature")
    signature: Signature | None = None


class RecordNotSigned(BackdatableCommand):
    """Records that a member refuses or is unable to sign the sitting's protocol (minutes)."""

    member: UUID
    reason: NonEmptyInputText


class ApproveProtocol(BackdatableCommand):
    digest: Sha256HexDigest
    signature: Signature | None = None


class CorrectRollCall(Command):
    present: tuple[UUID, ...] = Field(max_length=1000, description="Members who were there")
    reason: NonEmptyInputText
    reasons: dict[UUID, NonEmptyInputText] = Field(
        {}, description="New reasons, by application, if the correction reverses an outcome"
    )


class CorrectNote(Command):
    note: NonEmptyInputText
    reason: NonEmptyInputText


class CorrectVote(Command):
    member: UUID
    choice: Choice
    reason: NonEmptyInputText
    reasons: NonEmptyInputText | None = Field(None, description="New reasons, if the correction reverses the outcome")


class CorrectReasons(Command):
    reasons: NonEmptyInputText
    reason: NonEmptyInputText

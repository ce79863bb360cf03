"""Request bodies of the commands that convene and hold a sitting, sign its protocol and correct its record."""

from typing import Annotated, Any
from uuid import UUID

from pydantic import Field, model_validator

from services.commission.benefits.entitlement.commands import BenefitQuantity, GrantSum
from services.commission.sitting.model.voting import MemberVoteChoice
from shared.contracts.schema_names import published_as
from shared.web.commands import (
    BackdatableCommand,
    Command,
    NonEmptyInputText,
    PlausibleDatetime,
    Sha256HexDigest,
    Signature,
)
from shared.web.printed_text import PrintedText

MAX_AGENDA_ITEMS = 200
MemberIds = Annotated[tuple[UUID, ...], Field(max_length=1000)]
RefusalGroundCode = Annotated[
    str | None,
    Field(min_length=1, max_length=64, description="The legal ground of a refusal; it is ignored for a grant"),
]


class ConveneSitting(BackdatableCommand):
    body: UUID
    starts_at: PlausibleDatetime = Field(examples=["2019-12-10T10:00:00+06:00"])
    place: PrintedText = Field(examples=["Қарағанды, 3-кабинет"])
    agenda: tuple[UUID, ...] = Field(
        min_length=1, max_length=MAX_AGENDA_ITEMS, description="Applications, in the order of the agenda"
    )


class PostponeSitting(Command):
    starts_at: PlausibleDatetime | None = Field(None, description="The new date; null empties the agenda")
    reason: NonEmptyInputText


class CancelSitting(Command):
    reason: NonEmptyInputText


@published_as("AddItem")
class AddAgendaItem(BackdatableCommand):
    application: UUID


@published_as("MoveItem")
class MoveAgendaItem(Command):
    sitting: UUID = Field(description="The sitting to which the application goes")


@published_as("CallRoll")
class RecordSittingAttendance(BackdatableCommand):
    """Records which members are present at the sitting."""

    present: tuple[UUID, ...] = Field(max_length=1000, description="The members who are present")


@published_as("Recuse")
class ExcludeMemberFromVote(Command):
    """Excludes a member from the vote on one agenda item."""

    reason: NonEmptyInputText


@published_as("Discuss")
class RecordAgendaItemDiscussion(BackdatableCommand):
    """Records the discussion of one agenda item."""

    note: PrintedText


@published_as("ProposeHelp")
class ProposeBenefit(Command):
    """Proposes a benefit or a sum for the commission to vote on.

    - `what`: the code of one of the procedure's benefits.
    - `count`: the quantity of the benefit, if the act lets the commission choose it.
    - `sum`: for a procedure without benefits, the sum to grant in tenge. It defaults to the sum requested.
    """

    what: str | None = Field(None, max_length=64, examples=["hardship"])
    count: BenefitQuantity | None = None
    sum: GrantSum | None = None
    reason: PrintedText | None = Field(None, description="Why `sum` is less than the sum requested")


@published_as("Vote")
class VoteOnAgendaItem(Command):
    choice: MemberVoteChoice


class CloseVote(BackdatableCommand):
    reasons: PrintedText = Field(description="Why the grant is given or not")
    ground: RefusalGroundCode = None
    silent: tuple[UUID, ...] = Field((), max_length=1000, description="Present and not voting: counted as abstaining")
    conclusion: Sha256HexDigest | None = Field(
        None, description="The version voted on, if a later one has arrived since"
    )


class AgendaItemResult(Command):
    """What the sitting did with one agenda item: a vote by a show of hands, or a deferral."""

    application: UUID
    what: str | None = Field(None, max_length=64, description="The proposed benefit; a refusal needs none")
    count: BenefitQuantity | None = None
    sum: GrantSum | None = Field(None, description="Where there are no benefits; defaults to the sum requested")
    votes: MemberVoteChoice | Annotated[dict[UUID, MemberVoteChoice], Field(max_length=1000)] = Field(
        {}, description="The vote of each member, or one choice for all who may vote and have not voted themselves"
    )
    recused: MemberIds | Annotated[dict[UUID, NonEmptyInputText], Field(max_length=1000)] = Field(
        (), description="The members who step aside, optionally each with a reason"
    )
    note: PrintedText | None = Field(None, description="The discussion, unless it is already recorded")
    reasons: PrintedText | None = Field(None, description="Required unless everybody votes in favour")
    ground: RefusalGroundCode = None
    conclusion: Sha256HexDigest | None = Field(
        None, description="The version discussed earlier, if a later one has arrived since"
    )
    deferred: bool = Field(False, description="Takes the application off the agenda; nothing else is recorded for it")

    @model_validator(mode="before")
    @classmethod
    def drop_empty_cells(cls, row: Any) -> Any:
        """Drop the fields that are null, because the secretary's table form sends a value for every cell of a row."""
        return {name: value for name, value in row.items() if value is not None} if isinstance(row, dict) else row


class RecordSittingResults(BackdatableCommand):
    """Records the results of several agenda items, all or none. Items that are not listed stay as they are."""

    present: MemberIds | None = Field(None, description="The members who are present, if the roll was not called yet")
    items: tuple[AgendaItemResult, ...] = Field(min_length=1, max_length=MAX_AGENDA_ITEMS)


class ReopenVote(Command):
    """Clears the votes on one agenda item, so that the commission or council can vote again."""

    reason: NonEmptyInputText


class DeferAgendaItem(Command):
    """Undoes the vote on one agenda item, and takes the item off the agenda."""

    reason: NonEmptyInputText


class AnswerObjections(Command):
    """Records why the commission still refuses an application in spite of the applicant's objections."""

    answers: dict[UUID, PrintedText] = Field(min_length=1, max_length=100, description="By the id of the objection")


@published_as("DrawProtocol")
class DraftSittingProtocol(BackdatableCommand):
    """Drafts the protocol (minutes) of the sitting for signing."""

    pass


class SignProtocol(BackdatableCommand):
    digest: Sha256HexDigest
    dissent: PrintedText | None = Field(None, description="A dissenting opinion, to stand beside the signature")
    signature: Signature | None = None


class RecordPaperSignatures(BackdatableCommand):
    """Records that these signers have signed the printed protocol, and whether it was approved on paper."""

    digest: Sha256HexDigest
    members: tuple[UUID, ...] = ()
    dissenting: tuple[UUID, ...] = ()
    approved: bool = False


@published_as("RecordNotSigned")
class RecordMemberDidNotSign(BackdatableCommand):
    """Records that a member refuses or is unable to sign the sitting's protocol (minutes)."""

    member: UUID
    reason: NonEmptyInputText


class ApproveProtocol(BackdatableCommand):
    digest: Sha256HexDigest
    signature: Signature | None = None


class CorrectRollCall(Command):
    present: tuple[UUID, ...] = Field(max_length=1000, description="Members who were there")
    reason: NonEmptyInputText
    reasons: dict[UUID, PrintedText] = Field(
        {}, description="New reasons, by application, if the correction reverses an outcome"
    )


@published_as("CorrectNote")
class CorrectDiscussionNote(Command):
    note: PrintedText
    reason: NonEmptyInputText


class CorrectVote(Command):
    member: UUID
    choice: MemberVoteChoice
    reason: NonEmptyInputText
    reasons: PrintedText | None = Field(None, description="New reasons, if the correction reverses the outcome")
    ground: RefusalGroundCode = None


@published_as("CorrectReasons")
class CorrectDecisionReasons(Command):
    reasons: PrintedText
    ground: RefusalGroundCode = None
    reason: NonEmptyInputText

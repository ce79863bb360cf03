"""The value objects in a sitting's state: agenda items, the roll call and the protocol."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from fractions import Fraction
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from services.commission.body.domain import DecidingBodyMembership
from services.commission.sitting.model.voting import MemberVoteChoice, VoteCountResult
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving, Proposed
from shared.contracts.personal import Personal

AgendaRemovalReason = Literal["cancelled", "postponed", "no-quorum", "taken-off", "moved", "withdrawn"]


class Score(BaseModel):
    """An application's exact result in a competition.

    `mean` is the average of the members' total points, as a fraction such as `44/3`. `added` holds the bonus points
    that the competition's rules give. `chair` is the presiding member's total, which can break a tie.
    """

    model_config = ConfigDict(frozen=True)

    mean: str
    added: int = 0
    chair: int | None = None

    @property
    def points(self) -> Fraction:
        return Fraction(self.mean) + self.added

    @property
    def rounded(self) -> str:
        """The points with two decimals, for display only. Halves are rounded up."""
        whole, hundredths = divmod(int(self.points * 100 + Fraction(1, 2)), 100)
        return f"{whole}.{hundredths:02}"


class KeptScore(BaseModel):
    """The competition score that a case inherits from an earlier case (`number`) on the same application.

    `may_change` is true if a complaint led to the new case, so that the members may score the application again.
    """

    model_config = ConfigDict(frozen=True)

    score: Score
    number: str
    may_change: bool


class Standing(BaseModel):
    """An application's result and place in the closed ranking of its call."""

    model_config = ConfigDict(frozen=True)

    score: Score
    place: int


@dataclass(frozen=True, slots=True)
class AddedPoints:
    points: int
    reason: Personal


class AgendaEntry(BaseModel):
    """An application as it is put on an agenda.

    `person` is the applicant, whose key encrypts its notes and reasons. `conclusion` is the digest of the expert
    conclusion at that time.
    """

    model_config = ConfigDict(frozen=True)

    application: UUID
    person: UUID
    conclusion: str | None = None
    kept: KeptScore | None = None


@dataclass(frozen=True, slots=True)
class RollCall:
    """A sitting's roll call: the commission's or council's members on that day, who is present, and whether there is a
    quorum.
    """

    composition: DecidingBodyMembership
    present: tuple[UUID, ...]
    quorum: bool
    at: datetime


@dataclass(slots=True)
class AgendaItem:
    """An application on the agenda and its progress at the sitting.

    - `proposed`: the benefit being voted on, if the procedure grants benefits.
    - `sum`: otherwise, the proposed sum in tenge. If it is None, the vote is on the sum requested.
    - `calculated`: the proposed benefit's payments when the vote was last closed.
    - `calculation`: what the rules advised at the last refusal or exclusion, if the body's decision is final.
    - `conclusion`: the digest of the expert conclusion when the item was put on the agenda, updated when it is
      discussed.
    - `revote_reason`: why the vote was last reopened.
    - `is_sent_back`: the item stays in the final protocol, but another sitting must decide the case again.
    - `answers`: the commission's answers to the applicant's objections, by the id of the objection.

    In a competition, `sheets` holds each member's points by criterion, and `vote_count` holds only the outcome. A
    ranking may change `sum`, so `sum_before_ranking` keeps what the secretary proposed. An item that `is_excluded` has no
    `standing`, and has its `ground` and `reasons` before the ranking refuses it.
    """

    application: UUID
    person: UUID
    conclusion: str | None = None
    kept: KeptScore | None = None
    removal_reason: AgendaRemovalReason | None = None
    recused: dict[UUID, Personal] = field(default_factory=dict)
    note: Personal | None = None
    proposed: Proposed | None = None
    calculated: Giving | None = None
    calculation: Calculation | None = None
    sum: str | None = None
    discussed_at: datetime | None = None
    votes: dict[UUID, MemberVoteChoice] = field(default_factory=dict)
    vote_count: VoteCountResult | None = None
    reasons: Personal | None = None
    ground: str | None = None
    decided_at: datetime | None = None
    revote_reason: str | None = None
    is_sent_back: bool = False
    sheets: dict[UUID, dict[str, int]] = field(default_factory=dict)
    added: AddedPoints | None = None
    standing: Standing | None = None
    sum_before_ranking: str | None = None
    answers: dict[UUID, Personal] = field(default_factory=dict)
    sum_reason: Personal | None = None
    is_excluded: bool = False

    @property
    def is_refused(self) -> bool:
        """Whether the commission refused the application, and the item was neither taken off the agenda nor sent back."""
        is_against = self.vote_count is not None and self.vote_count.outcome == "refused"
        return is_against and not (self.removal_reason or self.is_sent_back)


@dataclass(frozen=True, slots=True)
class ProtocolSignatureOrRefusal:
    """A signer's answer to a protocol: a signature with an optional dissenting opinion, or the reason for not
    signing. `scans` are the digests of the files that show a signature on paper, and `entered_by` is the secretary
    who recorded it.
    """

    signed: bool
    at: datetime
    dissent: Personal | None = None
    reason: Personal | None = None
    scans: tuple[str, ...] = ()
    entered_by: UUID | None = None


@dataclass(frozen=True, slots=True)
class ProtocolExclusions:
    """The participants who may not sign or approve a protocol, because they are barred from one of its cases."""

    from_signing: frozenset[UUID] = frozenset()
    from_approving: frozenset[UUID] = frozenset()


NO_EXCLUSIONS = ProtocolExclusions()


@dataclass(frozen=True, slots=True)
class ScanAddition:
    """The secretary who added a file to a protocol's scan after the signatures, and when."""

    by: UUID
    at: datetime


@dataclass(slots=True)
class SittingProtocol:
    """The drafted protocol (minutes) of a sitting, with who has signed or refused to sign.

    `form` is the format number of its signed text. `approver` is None if signatures are enough. `files` holds the
    digests of its documents; annexes are keyed by application id. `scans` has every file of the signed paper, by digest.
    """

    number: str
    digest: str
    signers: tuple[UUID, ...]
    approver: UUID | None
    form: int = 1
    files: Mapping[str, str] = field(default_factory=dict)
    answers: dict[UUID, ProtocolSignatureOrRefusal] = field(default_factory=dict)
    approval: ProtocolSignatureOrRefusal | None = None
    scans: dict[str, ScanAddition | None] = field(default_factory=dict)

    @property
    def is_approved(self) -> bool:
        return self.approval is not None

    @property
    def answers_with_approval(self) -> dict[UUID, ProtocolSignatureOrRefusal]:
        """The signers' answers in the order in which they were recorded, and then the approval."""
        return self.answers | ({self.approver: self.approval} if self.approver and self.approval else {})

    @property
    def pending_signers(self) -> list[UUID]:
        return [s for s in self.signers if s not in self.answers]

    @property
    def awaits_approval(self) -> bool:
        """Whether every signer has signed or been recorded as not signing, so that only the protocol's approval is
        missing.
        """
        return self.approver is not None and not self.is_approved and not self.pending_signers

    @property
    def is_final(self) -> bool:
        """Whether the protocol can no longer be corrected: it is approved, or it needs no approval and all signers have
        answered.
        """
        return self.is_approved or (self.approver is None and not self.pending_signers)

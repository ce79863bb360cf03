"""What a sitting remembers: its agenda, the roll call, each item, and the protocol."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from services.commission.body.domain import Composition
from services.commission.sitting.voting import Choice, Count
from shared.contracts.commission import Proposed
from shared.contracts.personal import Personal

RemovalReason = Literal["cancelled", "postponed", "no-quorum", "taken-off", "moved", "withdrawn"]


class AgendaEntry(BaseModel):
    """An application on the agenda; `person`: whose key its notes and reasons are sealed under; `conclusion`: the digest
    of the expertise's conclusion that lay there when it was put on."""

    model_config = ConfigDict(frozen=True)

    application: UUID
    person: UUID
    conclusion: str | None = None


@dataclass(frozen=True, slots=True)
class RollCall:
    """The roll call: the body as composed on that day, who of it was there, and whether that is a quorum."""

    composition: Composition
    present: tuple[UUID, ...]
    quorum: bool
    at: datetime


@dataclass(slots=True)
class AgendaItem:
    """An application on the agenda and what has happened to it at the sitting. `off`: why it isn't on it any more; `proposed`:
    what the vote is on, where the procedure gives something;
    `conclusion`: what the expertise had concluded when it was put on the agenda, then when it was discussed."""

    application: UUID
    person: UUID
    conclusion: str | None = None
    removal_reason: RemovalReason | None = None
    recused: dict[UUID, Personal] = field(default_factory=dict)
    note: Personal | None = None
    proposed: Proposed | None = None
    discussed_at: datetime | None = None
    votes: dict[UUID, Choice] = field(default_factory=dict)
    vote_count: Count | None = None
    reasons: Personal | None = None
    decided_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class SignerAnswer:
    """A signer's answer: signed, perhaps with a dissenting opinion beside it, or the recorded reason why not."""

    signed: bool
    at: datetime
    dissent: Personal | None = None
    reason: Personal | None = None


@dataclass(slots=True)
class Protocol:
    """A protocol as it was drawn, and who has answered. `form`: how its text is put together; `approver`: none where the
    signatures suffice; `files`: the digests of its papers, by application those of the annexes."""

    number: str
    digest: str
    signers: tuple[UUID, ...]
    approver: UUID | None
    form: int = 1
    files: Mapping[str, str] = field(default_factory=dict)
    answers: dict[UUID, SignerAnswer] = field(default_factory=dict)
    approved_at: datetime | None = None

    @property
    def approved(self) -> bool:
        return self.approved_at is not None

    @property
    def pending_signers(self) -> list[UUID]:
        return [s for s in self.signers if s not in self.answers]

    @property
    def awaits_approval(self) -> bool:
        """Every signer has answered, and only the approval is missing."""
        return self.approver is not None and not self.approved and not self.pending_signers

    @property
    def is_final(self) -> bool:
        """Nothing in it is corrected any more: it is approved, or nobody approves and all have answered."""
        return self.approved or (self.approver is None and not self.pending_signers)

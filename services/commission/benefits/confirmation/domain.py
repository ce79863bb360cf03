"""Aggregates for a command about money that waits for a second official."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.commission.benefits.confirmation.refusals import ConfirmationAlreadyClosed, SecondOfficialNeeded
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent

ConfirmationKind = Literal[
    "account",
    "cash",
    "sent-back",
    "sent-back-undone",
    "sent-back-confirmed",
    "payment",
    "repayment",
    "repayment-undone",
    "write-off",
    "write-off-undone",
    "balance-correction",
    "resumption",
    "lifting",
    "pay-list",
    "list-payment",
    "contract-account",
    "contract-cash",
    "contract-payment",
    "contract-return",
    "contract-repayment",
    "contract-write-off",
    "contract-reversal",
    "contract-restoration",
    "demand-lifting",
    "departure",
    "raise",
]
ConfirmationState = Literal["waiting", "confirmed", "rejected", "replaced"]
COMMAND_KINDS_DEDUPLICATED_BY_PAYLOAD = ("repayment", "contract-repayment", "lifting")
"""The kinds of queued command that count as duplicates only if their request bodies are equal too.

One recipient may have several of these waiting. They share one `target`, because the target is stored unencrypted and
so must not contain the sum or the reason that tells them apart.
"""
GRANT_KINDS = ("departure", "raise")
"""The kinds of request that have no command. The decision or the recalculation is made, and only the payments wait."""
MAX_REJECTED_REQUESTS_KEPT_IN_QUEUE = 10


class Proposal(BaseModel):
    """The unencrypted description of a command that waits for a second official's confirmation. It holds no personal
    data.

    - `target`: what the command changes. A newer command that repeats this one has the same target.
    - `pinned_versions`: the versions of the entitlements that the official saw. For a contract, it holds the version of
      the payment order.
    - `is_correction`: the account comes from a correction of the registration, so no entitlement may exist yet.
    - `confirmed_version`: the entitlement's version before the first raise that the request covers.
    - `list_recalculations`: how often a list had been recalculated when its payment was asked for.
    - `may_be_from_clerk`: it was sent as the applicant, with a password that a clerk could have chosen.
    """

    model_config = ConfigDict(frozen=True)

    provider: str
    kind: ConfirmationKind
    target: str
    application: UUID | None = None
    entitlement: UUID | None = None
    pinned_versions: dict[UUID, int] = {}
    is_correction: bool = False
    confirmed_version: int = 0
    list_recalculations: int = 0
    may_be_from_clerk: bool = False


class ConfirmationRequest(Aggregate):
    """A command that takes effect only when another official confirms it.

    `command` is the command's request body as JSON, and `recipient` is the name of the person whom the command
    concerns. Both are None for a command that creates a pay list, whose payments are listed in
    `proposal.pinned_versions`. The `GRANT_KINDS` have no command either.
    """

    class ConfirmationRequested(Aggregate.Created):
        request: UUID
        proposal: Proposal
        command: Personal | None
        recipient: Personal | None
        by: UUID
        at: datetime

    class RequestClosed(Aggregate.Event):
        """A queued command was confirmed, rejected or replaced by a newer one.

        `note` is the reason for a rejection, or the reference of the bank document that the confirming official saw.
        """

        state: ConfirmationState
        note: Personal | None
        by: UUID
        at: datetime

    @staticmethod
    def create_id(request: UUID) -> str:
        return f"confirmation:{request}"

    @event(ConfirmationRequested)
    def __init__(
        self,
        request: UUID,
        proposal: Proposal,
        command: Personal | None,
        recipient: Personal | None,
        by: UUID,
        at: datetime,
    ) -> None:
        self.request, self.proposal, self.command, self.recipient = request, proposal, command, recipient
        self.requested_by, self.requested_at = by, at
        self.state: ConfirmationState = "waiting"
        self.note: Personal | None = None
        self.closed_by: UUID | None = None

    @property
    def application(self) -> UUID:
        assert self.proposal.application, "a pay list concerns no single case"
        return self.proposal.application

    @property
    def entitlement(self) -> UUID:
        assert self.proposal.entitlement, "the request concerns no single benefit"
        return self.proposal.entitlement

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner | None:
        """Return the person whom the queued command concerns.

        An event that has a data owner is padded, so that its stored length does not reveal a reason or a sum.
        """
        return DataOwner(self.command.person) if self.command else None

    def list_applications(self) -> list[UUID]:
        return [self.proposal.application] if self.proposal.application else []

    def is_duplicate_of(self, older: ConfirmationRequest) -> bool:
        """Return whether this queued command duplicates `older`, and so replaces it. Both must have the same target."""
        return self.proposal.kind not in COMMAND_KINDS_DEDUPLICATED_BY_PAYLOAD or self.command == older.command

    def require_awaiting_confirmation(self) -> None:
        """Raise ConfirmationAlreadyClosed if the command was already confirmed, rejected or replaced."""
        if self.state != "waiting":
            raise ConfirmationAlreadyClosed

    def may_have_been_sent_by(self, official: Caller) -> bool:
        is_clerk = official.has_role(Role.CHANCELLERY, provider=self.proposal.provider)
        return official.account == self.requested_by or (self.proposal.may_be_from_clerk and is_clerk)

    def require_may_confirm(self, official: Caller) -> None:
        """Check that this official may confirm the queued command.

        Raises ConfirmationAlreadyClosed, or SecondOfficialNeeded for whoever may be its author.
        """
        self.require_awaiting_confirmation()
        if self.may_have_been_sent_by(official):
            raise SecondOfficialNeeded

    @event(RequestClosed)
    def close(self, state: ConfirmationState, note: Personal | None, by: UUID, at: datetime) -> None:
        self.state, self.note, self.closed_by = state, note, by


class QueuedRequest(BaseModel):
    """An entry in the confirmation queue: the id of a waiting command, and the fields by which it can be looked up."""

    model_config = ConfigDict(frozen=True)

    request: UUID
    kind: ConfirmationKind
    target: str
    application: UUID | None
    entitlement: UUID | None


class ConfirmationQueue(Aggregate):
    """A provider's commands that wait for a second official, oldest first, and the most recently rejected ones.

    Every command is queued through this one stream, so two duplicates can never wait at the same time.
    `unconfirmed_grants` holds the request of each application whose departure or raise waits or was rejected.
    """

    is_cached = True

    class QueueOpened(Aggregate.Created):
        provider: str

    class RequestQueued(Aggregate.Event):
        entry: QueuedRequest

    class RequestDequeued(Aggregate.Event):
        request: UUID
        state: ConfirmationState

    class RejectedGrantForgotten(Aggregate.Event):
        application: UUID

    @staticmethod
    def create_id(provider: str) -> str:
        return f"confirmation-queue:{provider}"

    @event(QueueOpened)
    def __init__(self, provider: str) -> None:
        self.waiting: dict[UUID, QueuedRequest] = {}
        self.rejected: list[UUID] = []
        self.unconfirmed_grants: dict[UUID, QueuedRequest] = {}

    @event(RequestQueued)
    def add_request(self, entry: QueuedRequest) -> None:
        self.waiting[entry.request] = entry
        if entry.kind in GRANT_KINDS and entry.application:
            self.unconfirmed_grants[entry.application] = entry

    @event(RequestDequeued)
    def remove_request(self, request: UUID, state: ConfirmationState) -> None:
        entry = self.waiting.pop(request)
        if entry.kind in GRANT_KINDS and entry.application and state != "rejected":
            del self.unconfirmed_grants[entry.application]
        if state == "rejected":
            self.rejected = [request, *self.rejected][:MAX_REJECTED_REQUESTS_KEPT_IN_QUEUE]

    @event(RejectedGrantForgotten)
    def forget_rejected_grant(self, application: UUID) -> None:
        del self.unconfirmed_grants[application]


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "confirmation.requested": ConfirmationRequest.ConfirmationRequested,
    "confirmation.closed": ConfirmationRequest.RequestClosed,
    "confirmation-queue.opened": ConfirmationQueue.QueueOpened,
    "confirmation-queue.added": ConfirmationQueue.RequestQueued,
    "confirmation-queue.removed": ConfirmationQueue.RequestDequeued,
    "confirmation-queue.grant-forgotten": ConfirmationQueue.RejectedGrantForgotten,
}

"""Manages the queue of payment-related commands that wait for a second official's confirmation."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from uuid import UUID

from services.commission.benefits.confirmation.domain import (
    ConfirmationQueue,
    ConfirmationRequest,
    ConfirmationState,
    QueuedRequest,
)
from services.commission.benefits.confirmation.refusals import ConfirmationAlreadyClosed
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


@dataclass(frozen=True, slots=True)
class ConfirmingOfficialContext(ActorContext):
    """The context in which a command runs when a second official, the `caller`, confirms it.

    `account` is the official who first sent the command, so the events name that official as their author. The author's
    role was checked when the command was queued. The caller's role is checked before this context is built.
    """

    author: UUID = field(kw_only=True)
    issuer: DocumentIssuer = field(kw_only=True)

    @property
    def account(self) -> UUID:
        return self.author


def get_confirming_official(acting: ActorContext) -> UUID | None:
    return acting.caller.account if isinstance(acting, ConfirmingOfficialContext) else None


async def queue_if_effective(
    work: UnitOfWork, run: Callable[[UnitOfWork], Awaitable[object]], request: ConfirmationRequest
) -> None:
    """Rehearse a command, so that its author sees a refusal, and queue it unless it would change nothing.

    `run` gets a unit of work of its own, so it must load what it changes.
    """
    if await run_command_without_commit(work, run):
        await queue_for_confirmation(work, request)


async def run_command_without_commit(work: UnitOfWork, handler: Callable[[UnitOfWork], Awaitable[object]]) -> bool:
    """Raise the handler's refusal, or return whether it would write any event."""
    rehearsal = work.begin_rehearsal()
    await handler(rehearsal)
    work.actor = rehearsal.actor
    return bool(rehearsal.pending_rows)


async def load_confirmation_queue(work: UnitOfWork, provider: str) -> ConfirmationQueue:
    stored = await work.find_aggregate(ConfirmationQueue, ConfirmationQueue.create_id(provider))
    return stored or ConfirmationQueue(provider)


async def load_confirmation_request(work: UnitOfWork, request: UUID) -> ConfirmationRequest:
    return await work.load_aggregate(ConfirmationRequest, ConfirmationRequest.create_id(request))


async def queue_for_confirmation(work: UnitOfWork, request: ConfirmationRequest) -> None:
    """Queue a command for a second official's confirmation, and close any waiting duplicates of it."""
    await close_duplicate_confirmation_requests(work, request)
    queue = await load_confirmation_queue(work, request.proposal.provider)
    keys = request.proposal.model_dump(include=set(QueuedRequest.model_fields))
    queue.add_request(QueuedRequest(request=request.request, **keys))
    work.save_aggregate(queue)
    work.save_aggregate(request)


async def close_duplicate_confirmation_requests(work: UnitOfWork, newer: ConfirmationRequest) -> None:
    """Close the queued commands that the command `newer` replaces, so that they can no longer be confirmed."""
    for older in await list_duplicate_confirmation_requests(work, newer):
        await close_confirmation_request(work, older, "replaced", None, newer.requested_by)


async def list_duplicate_confirmation_requests(
    work: UnitOfWork, newer: ConfirmationRequest
) -> list[ConfirmationRequest]:
    queue = await load_confirmation_queue(work, newer.proposal.provider)
    entries = [entry for entry in queue.waiting.values() if entry.target == newer.proposal.target]
    waiting = [await load_confirmation_request(work, entry.request) for entry in entries]
    return [older for older in waiting if newer.is_duplicate_of(older)]


async def close_confirmation_request(
    work: UnitOfWork, request: ConfirmationRequest, state: ConfirmationState, note: Personal | None, by: UUID
) -> None:
    """Give a queued command its final `state` and remove it from the queue. Raises ConfirmationAlreadyClosed."""
    queue = await load_confirmation_queue(work, request.proposal.provider)
    if request.request not in queue.waiting:
        raise ConfirmationAlreadyClosed
    request.close(state, note, by, work.now)
    queue.remove_request(request.request, state)
    work.save_aggregate(queue)
    work.save_aggregate(request)

"""Command handlers with which a second official confirms or rejects a command about money.

A confirmed command runs through its ordinary handler, so every rule is checked again on the current state.
"""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.handlers import (
    ConfirmingOfficialContext,
    close_confirmation_request,
    load_confirmation_request,
)
from services.commission.benefits.confirmation.refusals import (
    BankReferenceMissing,
    ConfirmationOutdated,
)
from services.commission.payments.payment.commands import ConfirmRequest, RejectRequest
from services.commission.payments.payment.confirmables import get_confirmable
from shared.case.loading import load_case
from shared.case.people.parties import require_caller_not_party_to_case
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

ROLES_THAT_CONFIRM_QUEUED_COMMANDS = (Role.EXECUTOR, Role.HEAD)

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["confirmations"])


@router.command(
    "/confirmations/{confirmation}/approval",
    "Confirm another official's command about money",
    roles=ROLES_THAT_CONFIRM_QUEUED_COMMANDS,
    status_code=201,
    description="Runs the queued command, and returns the response that the command gives when it needs no "
    "confirmation.",
)
async def confirm_request(
    work: UnitOfWork, acting: ActorContext, confirmation_id: UUID, command: ConfirmRequest, issuer: DocumentIssuer
) -> str:
    """Confirm, as the second official, a command that waits for confirmation. Run it and return its result.

    Raises SecondOfficialNeeded, ConfirmationAlreadyClosed, ConfirmationOutdated, BankReferenceMissing or any refusal of
    the command itself.
    """
    request = await _load_queued_command_for_official(work, acting, confirmation_id)
    request.require_may_confirm(acting.caller)
    confirmable = get_confirmable(request)
    if await confirmable.is_subject_gone(work, request):
        raise ConfirmationOutdated
    queued = confirmable.parse_command(request)
    await confirmable.require_current(work, request, queued)
    confirming = ConfirmingOfficialContext(
        acting.caller, None, acting.secret, author=request.requested_by, issuer=issuer
    )
    result = await confirmable.run(work, confirming, request, queued)
    if confirmable.needs_bank_reference and not command.reference:
        raise BankReferenceMissing
    await close_confirmation_request(
        work, request, "confirmed", await _wrap_note_as_personal_data(work, request, command.reference), acting.account
    )
    return result


@router.command(
    "/confirmations/{confirmation}/rejection",
    "Reject or withdraw a queued command",
    roles=ROLES_THAT_CONFIRM_QUEUED_COMMANDS,
    status_code=201,
)
async def reject_request(work: UnitOfWork, acting: ActorContext, confirmation_id: UUID, command: RejectRequest) -> str:
    """Remove a queued command from the queue without running it.

    Raises ConfirmationAlreadyClosed, DepartureStillGrants or RaiseStillGrants.
    """
    request = await _load_queued_command_for_official(work, acting, confirmation_id)
    request.require_awaiting_confirmation()
    if require_rejectable := get_confirmable(request).require_rejectable:
        await require_rejectable(work, request)
    await close_confirmation_request(
        work, request, "rejected", await _wrap_note_as_personal_data(work, request, command.reason), acting.account
    )
    return str(confirmation_id)


async def _load_queued_command_for_official(
    work: UnitOfWork, acting: ActorContext, confirmation_id: UUID
) -> ConfirmationRequest:
    """Load a queued command. The caller must be an executor or the head at its provider, and not a party to its case."""
    request = await load_confirmation_request(work, confirmation_id)
    work.actor = build_event_actor(
        acting.caller, *ROLES_THAT_CONFIRM_QUEUED_COMMANDS, provider=request.proposal.provider
    )
    if application := request.proposal.application:
        await require_caller_not_party_to_case(work, acting.identity, await load_case(work, application))
    return request


async def _wrap_note_as_personal_data(
    work: UnitOfWork, request: ConfirmationRequest, text: str | None
) -> Personal | None:
    """Mark an official's note as personal data, so that it is stored encrypted.

    The recipient's key is used, or the provider's key if the request has no recipient.
    """
    if text is None:
        return None
    if request.command and request.command.text:
        return Personal(person=request.command.person, text=text)
    key = derive_provider_encryption_key_id(request.proposal.provider)
    await work.load_person_keys([key])
    return Personal(person=key, text=text)

"""Command handlers with which a second official confirms or rejects a command about money.

A confirmed command runs through its ordinary handler, so every rule is checked again on the current state.
"""

from typing import Any
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.confirmation.domain import GRANT_KINDS, ConfirmationKind, ConfirmationRequest
from services.commission.benefits.confirmation.handlers import (
    ConfirmingOfficialContext,
    close_confirmation_request,
    load_confirmation_request,
)
from services.commission.benefits.confirmation.refusals import (
    BankReferenceMissing,
    ConfirmationOutdated,
    DepartureStillGrants,
    RaiseStillGrants,
)
from services.commission.benefits.entitlement import payment_handlers, returns
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import RecordPaymentReturnedByBank
from services.commission.benefits.entitlement.corrections import apply_corrected_payment_details
from services.commission.benefits.entitlement.four_eyes import CONFIRMATION_KIND_BY_COMMAND_TYPE, EntitlementHandler
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from services.commission.benefits.recipient_list.commands import PayListedRecipients
from services.commission.benefits.recipient_list.handlers import pay_approved_recipient_list
from services.commission.benefits.stop.commands import CancelReasonToStopBenefits
from services.commission.benefits.stop.handlers import cancel_reason_to_stop_benefits
from services.commission.benefits.stop.manual_stops import resume_payments
from services.commission.payments.contract.four_eyes import (
    CONTRACT_COMMAND_TYPE_BY_KIND,
    run_confirmed_contract_command,
)
from services.commission.payments.outcome.domain import PaymentOutcomes
from services.commission.payments.payment.commands import ConfirmRequest, RejectRequest
from services.commission.payments.payment.handlers import load_queued_pay_list_payments, record_payments_on_new_pay_list
from shared.case.annulment import is_annulled
from shared.case.loading import load_case
from shared.case.people.parties import require_caller_not_party_to_case
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.people import part_of
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import STORED_INPUT_VALIDATION_CONTEXT, ActorContext

ROLES_THAT_CONFIRM_QUEUED_COMMANDS = (Role.EXECUTOR, Role.HEAD)
COMMAND_TYPE_BY_CONFIRMATION_KIND: dict[ConfirmationKind, type[Any]] = {
    **{kind: command_type for command_type, kind in CONFIRMATION_KIND_BY_COMMAND_TYPE.items()},
    "lifting": CancelReasonToStopBenefits,
    "list-payment": PayListedRecipients,
    **CONTRACT_COMMAND_TYPE_BY_KIND,
}
HANDLER_BY_CONFIRMATION_KIND: dict[ConfirmationKind, EntitlementHandler[Any]] = {
    "account": payment_handlers.set_payment_details,
    "cash": payment_handlers.set_payment_details,
    "sent-back": returns.record_payment_returned_by_bank,
    "sent-back-undone": returns.cancel_payment_return,
    "sent-back-confirmed": returns.confirm_payment_return,
    "payment": payment_handlers.record_payment,
    "repayment": payment_handlers.record_repayment,
    "repayment-undone": payment_handlers.undo_repayment,
    "resumption": resume_payments,
}
ORDERS_PAID_SINCE_REQUEST_SQL = """select data::json ->> 'order' as path from events
  where stream = $1 and type = 'payment-outcomes.reported' and data::json ->> 'outcome' = 'paid'
    and position > (select position from events where stream = $2 and version = 1)"""

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["confirmations"])


def parse_queued_command(request: ConfirmationRequest) -> Any:
    """Parse the request body of a queued command. Return None for a pay list, or if the recipient's data was erased."""
    text = request.command.text if request.command else None
    if not text:
        return None
    return COMMAND_TYPE_BY_CONFIRMATION_KIND[request.proposal.kind].model_validate_json(
        text, context=STORED_INPUT_VALIDATION_CONTEXT
    )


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
    request.require_may_confirm(acting.account)
    await _require_import_not_reversed(work, request)
    confirming = ConfirmingOfficialContext(acting.caller, None, acting.secret, author=request.requested_by)
    if request.proposal.kind in CONTRACT_COMMAND_TYPE_BY_KIND:
        result = await run_confirmed_contract_command(work, confirming, request, parse_queued_command(request), issuer)
    else:
        result = await _run_queued_command(work, confirming, request)
    if request.proposal.kind == "sent-back" and not command.reference:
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
    if request.proposal.kind in GRANT_KINDS and request.proposal.entitlement:
        chain = await load_chain(work, await load_case(work, request.proposal.entitlement))
        if any(entitlement.due_sum_by_month for entitlement in chain.entitlements):
            raise RaiseStillGrants if request.proposal.kind == "raise" else DepartureStillGrants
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


async def _run_queued_command(work: UnitOfWork, acting: ConfirmingOfficialContext, request: ConfirmationRequest) -> str:
    proposal, command = request.proposal, parse_queued_command(request)
    if proposal.kind in GRANT_KINDS:
        return str(proposal.application)
    if proposal.kind == "pay-list":
        drawn = await load_queued_pay_list_payments(work, request, list(proposal.pinned_versions))
        if not (payments := [payment for payment in drawn if payment.months]):
            raise ConfirmationOutdated
        return await record_payments_on_new_pay_list(work, acting, proposal.provider, payments)
    if command is None or proposal.application is None:
        raise ConfirmationOutdated
    if proposal.kind == "lifting":
        return await cancel_reason_to_stop_benefits(work, acting, acting.secret, proposal.provider, command)
    if proposal.entitlement is None:
        return await pay_approved_recipient_list(work, acting, proposal.application, command)
    if proposal.is_correction:
        return await _apply_payment_details_correction(
            work, acting, request, proposal.application, getattr(command, "iban", None)
        )
    await _require_entitlement_unchanged(work, request)
    if proposal.kind == "sent-back":
        await _require_not_reported_paid_since(work, request, proposal.entitlement, command)
    return await HANDLER_BY_CONFIRMATION_KIND[proposal.kind](work, acting, proposal.entitlement, command)


async def _require_import_not_reversed(work: UnitOfWork, request: ConfirmationRequest) -> None:
    """Raise ConfirmationOutdated if the request's case was imported and has since been reversed.

    Lifting a circumstance stays valid, because it concerns all of the person's benefits.
    """
    if request.proposal.application and request.proposal.kind != "lifting":
        case = await load_case(work, request.proposal.application)
        if case.registered.takeover and is_annulled(case):
            raise ConfirmationOutdated


async def _require_entitlement_unchanged(work: UnitOfWork, request: ConfirmationRequest) -> None:
    """Raise ConfirmationOutdated if the entitlement, or the months due for payment, changed after the command was queued."""
    for key, version in request.proposal.pinned_versions.items():
        case, entitlement = await payment_handlers.load_entitlement_with_case(work, key)
        due_then, due_now = (
            entitlement.get_months_due_for_payment(case.calendar.to_local_date(at))
            for at in (request.requested_at, work.now)
        )
        if entitlement.version != version or (request.proposal.kind == "payment" and due_then != due_now):
            raise ConfirmationOutdated


async def _require_not_reported_paid_since(
    work: UnitOfWork, request: ConfirmationRequest, key: UUID, command: RecordPaymentReturnedByBank
) -> None:
    """Raise ConfirmationOutdated if the treasury has reported the payment as paid since its return was queued.

    A report does not change the entitlement's version. It is published in the case or the list's batch, which is read
    first, so a concurrent one conflicts. An earlier release's pay list names no payment, so its report always counts.
    """
    case, entitlement = await payment_handlers.load_entitlement_with_case(work, key)
    if entitlement.share:
        await work.load_stream_version_before_append(part_of(case.application, entitlement.share.part))
    sent = await returns.identify_returned_payment(work, case, entitlement, command)
    other_orders = {path for ordinal, path in entitlement.payment_orders.items() if ordinal != sent.ordinal}
    reports = await work.store.pool.fetch(ORDERS_PAID_SINCE_REQUEST_SQL, PaymentOutcomes.create_id(key), request.id)
    if any(report["path"] not in other_orders for report in reports):
        raise ConfirmationOutdated


async def _apply_payment_details_correction(
    work: UnitOfWork,
    acting: ConfirmingOfficialContext,
    request: ConfirmationRequest,
    application: UUID,
    iban: str | None,
) -> str:
    case = await load_case(work, application)
    change = PaymentDetailsChange(
        payment=PaymentDetails(iban=Personal(person=case.person, text=iban) if iban else None, cash=not iban),
        by=acting.author,
        happened_at=work.now,
        confirmed_by=acting.caller.account,
        correction=request.request,
    )
    await apply_corrected_payment_details(work, case, change)
    return case.subject

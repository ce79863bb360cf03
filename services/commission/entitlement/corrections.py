"""Applies a clerk's correction of the applicant's payment details, which is a changed account like any other."""

from uuid import UUID

from services.commission.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.confirmation.handlers import close_repeated_requests, is_confirmation_required, queue_request
from services.commission.duties import is_barred_decider
from services.commission.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.four_eyes import KIND_BY_COMMAND_TYPE, make_target
from services.commission.entitlement.payee import get_applicant_name, get_personal_text_or_empty
from services.commission.entitlement.succession import load_newest_entitlement
from services.commission.entitlement.values import PaymentDetailsChange
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.payment_details import pays_money_to_applicant
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails, PaymentDetailsChanged
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


async def when_payment_details_are_corrected_then_change_them(work: UnitOfWork, row: EventRow) -> None:
    """Apply a correction, or queue it for a second official. The request gets the id of the correction's event.

    Under `separate-duties`, a clerk who also decided the case may not say where its money goes. Intake has already
    accepted the correction, so it is queued even without the policy `four-eyes`.
    """
    if (clerk := ApplicantDetailsGiven.model_validate_json(row.data).corrected_by) is None:
        return
    case = await load_case(work, row.subject or "")
    payment = work.parse_event(ApplicantDetailsGiven, row).payment
    is_relevant = pays_money_to_applicant(case.procedure) and work.key_ring.has_key(case.person)
    if payment is None or not is_relevant or await _is_correction_handled(work, case, row.id):
        return
    request = _build_correction_request(work, case, payment, row.id, clerk)
    if await is_confirmation_required(work, case.registered.provider) or await is_barred_decider(work, case, clerk):
        await queue_request(work, request)
    else:
        change = PaymentDetailsChange(payment=payment, by=clerk, happened_at=work.now, correction=row.id)
        await apply_corrected_payment_details(work, case, change)
        await close_repeated_requests(work, request)


async def _is_correction_handled(work: UnitOfWork, case: Case, correction: UUID) -> bool:
    bodies = (event.body for event in case.events.values())
    if any(isinstance(body, PaymentDetailsChanged) and body.correction == correction for body in bodies):
        return True
    return await work.find_aggregate(ConfirmationRequest, ConfirmationRequest.create_id(correction)) is not None


def _build_correction_request(
    work: UnitOfWork, case: Case, payment: PaymentDetails, request: UUID, clerk: UUID
) -> ConfirmationRequest:
    command = ChooseCashPayment() if payment.cash else SetBankAccount(iban=get_personal_text_or_empty(payment.iban))
    proposal = Proposal(
        provider=case.registered.provider,
        kind=KIND_BY_COMMAND_TYPE[type(command)],
        target=make_target(case.application, command),
        application=case.application,
        entitlement=case.application,
        is_correction=True,
    )
    body, name = (Personal(person=case.person, text=t) for t in (command.model_dump_json(), get_applicant_name(case)))
    return ConfirmationRequest(request, proposal, body, name, clerk, work.now)


async def apply_corrected_payment_details(work: UnitOfWork, case: Case, change: PaymentDetailsChange) -> None:
    """Make the corrected details count. Before the decision there is no entitlement, so only the case records them.

    If a successor has replaced the benefit, the money is paid there, so that one gets the details too.
    """
    if entitlement := await work.find_aggregate(Entitlement, Entitlement.create_id(case.application)):
        entitlement.set_payment_details(change)
        work.save_aggregate(entitlement)
        _, newest = await load_newest_entitlement(work, case, entitlement)
        if newest is not entitlement:
            newest.set_payment_details(change)
            work.save_aggregate(newest)
    else:
        work.record_integration_event(case.subject, PaymentDetailsChanged(**dict(change)))

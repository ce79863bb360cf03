"""Applies a clerk's correction of an applicant's payment details, with the same safeguards as any change of bank account."""

from uuid import UUID

from services.commission.benefits.confirmation.domain import ConfirmationRequest, Proposal
from services.commission.benefits.confirmation.handlers import get_confirming_official, queue_for_confirmation
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.benefits.entitlement.four_eyes import build_details_target
from services.commission.benefits.entitlement.payee import get_applicant_name, get_personal_text_or_empty
from services.commission.benefits.entitlement.updates import change_payment_details
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.payment_details import pays_money_to_applicant
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails, PaymentDetailsChanged
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.web.commands import ActorContext


async def when_payment_details_are_corrected_then_change_them(work: UnitOfWork, row: EventRow) -> None:
    """Queue a clerk's correction of the applicant's payment details for a second official's confirmation.

    The request gets the id of the correction's event.
    """
    if (clerk := ApplicantDetailsGiven.model_validate_json(row.data).corrected_by) is None:
        return
    case = await load_case(work, row.subject or "")
    payment = work.parse_event(ApplicantDetailsGiven, row).payment
    is_relevant = pays_money_to_applicant(case.procedure) and work.key_ring.has_key(case.person)
    if payment is None or not is_relevant or await _is_correction_applied_or_queued(work, case, row.id):
        return
    await queue_for_confirmation(work, _build_request_to_confirm_correction(work, case, payment, row.id, clerk))


async def _is_correction_applied_or_queued(work: UnitOfWork, case: Case, correction: UUID) -> bool:
    bodies = (event.body for event in case.events.values())
    if any(isinstance(body, PaymentDetailsChanged) and body.correction == correction for body in bodies):
        return True
    return await work.find_aggregate(ConfirmationRequest, ConfirmationRequest.create_id(correction)) is not None


def _build_request_to_confirm_correction(
    work: UnitOfWork, case: Case, payment: PaymentDetails, request: UUID, clerk: UUID
) -> ConfirmationRequest:
    command = ChooseCashPayment() if payment.cash else SetBankAccount(iban=get_personal_text_or_empty(payment.iban))
    proposal = Proposal(
        provider=case.registered.provider,
        kind="cash" if payment.cash else "account",
        target=build_details_target(case),
        application=case.application,
        entitlement=case.application,
        is_correction=True,
    )
    body, name = (Personal(person=case.person, text=t) for t in (command.model_dump_json(), get_applicant_name(case)))
    return ConfirmationRequest(request, proposal, body, name, clerk, work.now)


async def apply_confirmed_correction(
    work: UnitOfWork, acting: ActorContext, request: ConfirmationRequest, iban: str | None
) -> str:
    case = await load_case(work, request.application)
    change = PaymentDetailsChange(
        payment=PaymentDetails(iban=Personal(person=case.person, text=iban) if iban else None, cash=not iban),
        by=acting.account,
        happened_at=work.now,
        confirmed_by=get_confirming_official(acting),
        correction=request.request,
    )
    await change_payment_details(work, await load_chain(work, case), change)
    return case.subject

"""Describes a queued command about a benefit. What its body does not state is known only while it waits."""

from decimal import Decimal
from typing import Any

from services.commission.benefits.confirmation.confirmable import QueuedCommandDetails
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import (
    CancelLastRepayment,
    CancelWriteOff,
    ChooseCashPayment,
    QueuedRepayment,
    RecordPaymentReturnedByBank,
    SetBankAccount,
)
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import format_payment_details, get_paid_in_cash_label, get_payee
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.payout import describe_payouts, plan_payout
from services.commission.benefits.entitlement.rebalancing import calculate_error_of_earlier_release
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.payment_details import get_payment_details
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.iban import parse_iban
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.commands import Command


async def describe_fields(
    work: UnitOfWork, request: ConfirmationRequest, command: Command, language: Language
) -> QueuedCommandDetails:
    fields = dict(command)
    values = name_voluntary_return(command, language)
    if fields.get("month"):
        values["month"] = f"{fields['month']:%m.%Y}"
    if fields.get("sent_on"):
        values["sent_on"] = fields["sent_on"]
    if fields.get("on"):
        values["came_on"] = fields["on"]
    if fields.get("reference"):
        values["bank_paper"] = fields["reference"]
    if "sum" in fields:
        values["total"] = f"{fields['sum']:.2f}"
    if "ground" in fields:
        grounds = (await load_payer(work, request.proposal.provider)).stop_grounds
        values["ground"] = getattr(grounds[fields["ground"]], language)
    if "why" in fields:
        values["why"] = get_choice_titles([fields["why"]], language)[fields["why"]]
    return values | {name: fields[name] for name in ("number", "reason") if name in fields}


def name_voluntary_return(command: Command, language: Language) -> QueuedCommandDetails:
    """It shares its kind of request with an ordinary repayment."""
    title = get_display_name_for_code("confirmations", "voluntary-return", language)
    return {"change": title} if dict(command).get("voluntary") else {}


async def describe_payment_details(
    work: UnitOfWork, request: ConfirmationRequest, command: SetBankAccount | ChooseCashPayment, language: Language
) -> QueuedCommandDetails:
    new = parse_iban(command.iban) if isinstance(command, SetBankAccount) else get_paid_in_cash_label(language)
    if request.state != "waiting":
        return {"new_account": new}
    case = await load_case(work, request.application)
    entitlement = await work.find_aggregate(Entitlement, Entitlement.create_id(request.entitlement))
    details = get_payee(case, entitlement).details if entitlement else get_payment_details(case)
    return {"new_account": new, "account": format_payment_details(details, language)}


async def describe_payment(
    work: UnitOfWork, request: ConfirmationRequest, command: Command, language: Language
) -> QueuedCommandDetails:
    values = await describe_fields(work, request, command, language)
    if request.state == "waiting":
        case, entitlement = await load_entitlement_with_case(work, request.entitlement)
        payout = await plan_payout(work, case, entitlement, case.calendar.to_local_date(request.requested_at))
        values |= describe_payouts([payout])
        if not payout.is_in_kind:
            values["account"] = format_payment_details(get_payee(case, entitlement).details, language)
    return values


async def describe_repayment(
    work: UnitOfWork, request: ConfirmationRequest, command: QueuedRepayment, language: Language
) -> QueuedCommandDetails:
    values = await describe_fields(work, request, command, language)
    if request.state == "waiting" and not command.voluntary:
        case, entitlement = await load_entitlement_with_case(work, request.entitlement)
        values |= describe_surplus(
            (await load_chain(work, case, entitlement)).calculate_surplus(entitlement, command.sum)
        )
    return values


def describe_surplus(surplus: Decimal) -> QueuedCommandDetails:
    return {"surplus": f"{surplus:.2f}"} if surplus else {}


async def describe_cancelled_repayment(
    work: UnitOfWork, request: ConfirmationRequest, command: CancelLastRepayment, language: Language
) -> QueuedCommandDetails:
    values = await describe_fields(work, request, command, language)
    _, entitlement = await load_entitlement_with_case(work, request.entitlement)
    if request.state == "waiting" and (repayment := entitlement.find_repayment(command.repayment)):
        values["total"] = f"{repayment.sum:.2f}"
    return values


async def describe_cancelled_write_off(
    work: UnitOfWork, request: ConfirmationRequest, command: CancelWriteOff, language: Language
) -> QueuedCommandDetails:
    values = await describe_fields(work, request, command, language)
    _, entitlement = await load_entitlement_with_case(work, request.entitlement)
    if write_off := entitlement.write_offs.get(command.write_off):
        values["total"] = f"{sum(write_off.sums.values()):.2f}"
    return values


async def describe_correction(
    work: UnitOfWork, request: ConfirmationRequest, command: Command, language: Language
) -> QueuedCommandDetails:
    values = await describe_fields(work, request, command, language)
    chain = await load_chain(work, await load_case(work, request.application))
    return values | describe_error(calculate_error_of_earlier_release(chain.entitlements))


def describe_error(debt: Decimal) -> QueuedCommandDetails:
    return {"overlooked" if debt > 0 else "underpaid": f"{abs(debt):.2f}"} if debt else {}


async def describe_return(
    work: UnitOfWork, request: ConfirmationRequest, command: Command, language: Language
) -> QueuedCommandDetails:
    values = await describe_fields(work, request, command, language)
    if request.state == "waiting":
        case, entitlement = await load_entitlement_with_case(work, request.entitlement)
        values |= _describe_returned_payment(case, entitlement, command, language)
    return values


def _describe_returned_payment(
    case: Case, entitlement: Entitlement, command: Any, language: Language
) -> QueuedCommandDetails:
    """Return the sum of the payment that a command about a return means, and where its months were sent."""
    month = command.month.replace(day=1) if getattr(command, "month", None) else None
    if month and isinstance(command, RecordPaymentReturnedByBank):
        sent = entitlement.find_payment_not_returned_by_bank(month, command.payment)
        if command.payment is None and command.sent_on:  # queued by an earlier release
            sent = entitlement.find_payment_sent_on(month, command.sent_on, case.calendar.zone)
        parts = [sent] if sent else []
    else:
        parts = [p for p in entitlement.list_returned_parts_of_payment(command.payment) if month in (None, p.month)]
    if not parts:
        return {}
    sent_to = [payment.to for payment in entitlement.sent_payments if payment.month == parts[0].month]
    return {
        "total": f"{sum(part.sum for part in parts):.2f}",
        "sent_on": case.calendar.to_local_date(parts[0].at),
        "sent_to": tuple(format_payment_details(to, language) for to in sent_to),
    }

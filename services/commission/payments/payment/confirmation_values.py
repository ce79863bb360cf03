"""Describes a queued command, so that the second official sees exactly what would take effect."""

from decimal import Decimal
from typing import Any

from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import RecordPaymentReturnedByBank
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import get_payee, get_personal_text_or_empty
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.benefits.recipient_list.bank_table import get_paid_in_cash_label
from services.commission.benefits.recipient_list.handlers import calculate_recipient_list_payment
from services.commission.payments.contract.confirmation_values import describe_contract_command
from services.commission.payments.contract.four_eyes import CONTRACT_COMMAND_TYPE_BY_KIND
from services.commission.payments.payment.confirming import parse_queued_command
from services.commission.payments.payment.handlers import (
    find_cases_whose_account_bounced_payment,
    load_queued_pay_list_payments,
)
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.payment_details import get_payment_details
from shared.case.money.payment_status import is_granted_in_kind
from shared.case.money.recalculations import is_recalculation_by_official, list_recalculations
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_official_name
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.payment_details import PaymentDetails
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation_summary import summarise_calculation
from shared.tables.iban import parse_iban
from shared.texts.amounts import format_money
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

QueuedCommandDetails = dict[str, object]


def format_payment_details(details: PaymentDetails | None, language: Language) -> str:
    """Format payment details for display: the full IBAN, the word for cash, or a dash if there is neither."""
    if details and details.cash:
        return get_paid_in_cash_label(language)
    return get_personal_text_or_empty(details.iban if details else None) or UNKNOWN_NAME_PLACEHOLDER


async def describe_queued_command(
    work: UnitOfWork, request: ConfirmationRequest, language: Language
) -> QueuedCommandDetails:
    """Return the details, such as recipient and sum, that a second official checks before confirming a command.

    The keys are the codes of the labels in the `confirm-request` form.
    """
    proposal = request.proposal
    values: QueuedCommandDetails = {
        "change": get_display_name_for_code("confirmations", proposal.kind, language),
        "author": await load_official_name(work, request.requested_by),
    }
    if proposal.application is None:
        return values | (await _describe_queued_pay_list(work, request) if request.state == "waiting" else {})
    case = await load_case(work, proposal.application)
    values["case"] = case.registered.number
    if request.recipient:
        values["recipient"] = request.recipient.text or UNKNOWN_NAME_PLACEHOLDER
    if proposal.kind == "departure" and request.state != "replaced":
        return values | await describe_departure(work, case, language)
    if proposal.kind == "raise" and request.state == "waiting":
        return values | await _describe_raise(work, case, language)
    if parse_queued_command(request) is None:
        return values
    if proposal.kind in CONTRACT_COMMAND_TYPE_BY_KIND:
        command = parse_queued_command(request)
        return values | await describe_contract_command(work, case, command, format_payment_details, language)
    if proposal.kind == "list-payment":
        return values | await _describe_payment_of_recipient_list(work, request, case, language)
    values |= await _describe_fields_of_queued_command(work, request, language)
    return values | (
        await _describe_affected_sum_and_account(work, request, case, language) if request.state == "waiting" else {}
    )


async def describe_departure(work: UnitOfWork, case: Case, language: Language) -> dict[str, str]:
    """Return what the calculation advised, what is granted now, and the head's reasons. An erasure leaves nothing."""
    decision = case.get_latest_event(ApplicationDetermined)
    if not (decision and decision.departure and decision.departure.reasons.text):
        return {}
    values = {}
    if decision.calculation:
        summary = summarise_calculation(case.procedure, decision.calculation, language)
        advice = f"{format_money(summary.total)}\N{NO-BREAK SPACE}₸" if summary.payments else "; ".join(summary.causes)
        values["calculated"] = f"{summary.headline} {advice}".strip()
    if decision.gives and decision.gives.payments:
        entitlements = (await load_chain(work, case)).entitlements
        values["total"] = (entitlements[-1].gives if entitlements else decision.gives).total
    return values | {"departure": decision.departure.reasons.text}


async def _describe_raise(work: UnitOfWork, case: Case, language: Language) -> QueuedCommandDetails:
    """Return the decision's total, what is granted now, and why it was recalculated. An erasure leaves nothing."""
    decision = case.get_latest_event(ApplicationDetermined)
    if case.is_erased or not (decision and decision.gives):
        return {}
    gives = (await load_chain(work, case)).entitlements[-1].gives
    changes = filter(is_recalculation_by_official, list_recalculations(case))
    return {
        "decided_total": decision.gives.total,
        "total": gives.total,
        "new_payments": describe_benefit(case.procedure, gives)["sum"][language],
        "reason": tuple(get_personal_text_or_empty(change.reasons) for change in changes),
    }


async def _describe_queued_pay_list(work: UnitOfWork, request: ConfirmationRequest) -> QueuedCommandDetails:
    drawn = await load_queued_pay_list_payments(work, request, list(request.proposal.pinned_versions))
    sums = [payment.entitlement.calculate_unpaid_sum_for_months(payment.months) for payment in drawn if payment.months]
    left_off = {"changed_since": len(drawn) - len(sums)} if len(sums) < len(drawn) else {}
    payer, numbers = await load_payer(work, request.proposal.provider), {p.case.registered.number for p in drawn}
    returned = numbers.intersection(await find_cases_whose_account_bounced_payment(work, payer.code, payer.today))
    warning = {"returned_cases": tuple(sorted(returned))} if returned else {}
    return {"recipients": len(sums), **left_off, "total": f"{sum(sums, Decimal(0)):.2f}", **warning}


async def _describe_payment_of_recipient_list(
    work: UnitOfWork, request: ConfirmationRequest, case: Case, language: Language
) -> QueuedCommandDetails:
    if (due := await calculate_recipient_list_payment(work, case)) is None:
        return {}
    command = parse_queued_command(request)
    rule = due.resolve_rule_for_people_without_account(command.unbanked)
    people = due.people - len(due.returned) - (len(due.unbanked) if rule == "stay-due" else 0)
    values: QueuedCommandDetails = {"recipients": people, "total": due.calculate_total(people)}
    if due.unbanked:
        values["without_account"] = len(due.unbanked)
        values |= {"unbanked": get_choice_titles([rule], language)[rule]} if rule else {}
    values |= {"returned_accounts": len(due.returned)} if due.returned else {}
    return values | ({"dated": case.calendar.to_local_date(command.at)} if command.at else {})


async def _describe_fields_of_queued_command(
    work: UnitOfWork, request: ConfirmationRequest, language: Language
) -> QueuedCommandDetails:
    fields, values = dict(parse_queued_command(request)), QueuedCommandDetails()
    if request.proposal.kind in ("account", "cash"):
        values["new_account"] = parse_iban(fields["iban"]) if fields else get_paid_in_cash_label(language)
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


async def _describe_affected_sum_and_account(
    work: UnitOfWork, request: ConfirmationRequest, case: Case, language: Language
) -> QueuedCommandDetails:
    """Return the sum and the bank account that a queued command affects, if its request body does not state them."""
    kind, key = request.proposal.kind, request.proposal.entitlement
    entitlement = await work.find_aggregate(Entitlement, Entitlement.create_id(key)) if key else None
    details = get_payee(case, entitlement).details if entitlement else get_payment_details(case)
    account: QueuedCommandDetails = {"account": format_payment_details(details, language)}
    if entitlement and kind == "payment":
        months = entitlement.get_months_due_for_payment(case.calendar.to_local_date(request.requested_at))
        total: QueuedCommandDetails = {"total": f"{entitlement.calculate_unpaid_sum_for_months(months):.2f}"}
        return total if is_granted_in_kind(case) else total | account
    if entitlement and kind.startswith("sent-back"):
        return _describe_returned_payment(case, entitlement, parse_queued_command(request), language)
    if entitlement and kind == "repayment-undone":
        repayment = entitlement.find_repayment(parse_queued_command(request).repayment)
        return {"total": f"{repayment.sum:.2f}"} if repayment else {}
    return account if kind in ("account", "cash") else {}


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

"""Describes a queued command about a contract, so that the second official sees exactly what would take effect."""

from services.commission.benefits.confirmation.confirmable import QueuedCommandDetails
from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.benefits.entitlement.confirmation_values import describe_surplus, name_voluntary_return
from services.commission.benefits.entitlement.payee import format_payment_details, get_paid_in_cash_label
from services.commission.contract.account import load_latest_account
from services.commission.contract.values import MoneyEntry
from services.commission.payments.contract.money import find_contract_money, load_contract_money
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.commands import Command

CONFIRMATION_KIND_BY_ENTRY_KIND = {
    "paid": "contract-payment",
    "returned": "contract-return",
    "repaid": "contract-repayment",
    "given-back": "voluntary-return",
    "written-off": "contract-write-off",
}


async def describe_contract_account(
    work: UnitOfWork, request: ConfirmationRequest, command: SetBankAccount | ChooseCashPayment, language: Language
) -> QueuedCommandDetails:
    case = await load_case(work, request.application)
    money = await find_contract_money(work, case)
    current = money.account if money else await load_latest_account(work, case)
    new = command.iban if isinstance(command, SetBankAccount) else get_paid_in_cash_label(language)
    return {"account": format_payment_details(current, language), "new_account": new}


async def describe_contract_command(
    work: UnitOfWork, request: ConfirmationRequest, command: Command, language: Language
) -> QueuedCommandDetails:
    money = await load_contract_money(work, request.application)
    fields = dict(command)
    reason = {"reason": fields["reason"]} if "reason" in fields else {}
    if "entry" in fields:
        return describe_entry(money.contract.entries[fields["entry"]], language) | reason
    if "on" not in fields:
        return {"total": f"{fields.get('sum', money.balance.granted):.2f}", **reason}
    document = {"moved_on": fields["on"], "bank_document": fields["reference"], **reason}
    if "sum" in fields:
        repayment = {"total": f"{fields['sum']:.2f}", **document, **name_voluntary_return(command, language)}
        is_open = request.state == "waiting" and not fields["voluntary"]
        return repayment | describe_surplus(money.balance.calculate_surplus(fields["sum"])) if is_open else repayment
    order = money.contract.orders[fields["order"]]
    sent_to = format_payment_details(money.get_account_of_order(order), language)
    return {"total": f"{order.sum:.2f}", "sent_to": sent_to, **document}


def describe_entry(entry: MoneyEntry, language: Language) -> dict[str, object]:
    return {
        "reversed": get_display_name_for_code("confirmations", CONFIRMATION_KIND_BY_ENTRY_KIND[entry.kind], language),
        "total": f"{entry.sum:.2f}",
        **({} if entry.kind == "written-off" else {"moved_on": entry.on, "bank_document": entry.reference}),
    }

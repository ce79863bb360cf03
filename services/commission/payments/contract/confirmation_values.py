"""Describes a queued command about a contract, so that the second official sees exactly what would take effect."""

from collections.abc import Callable
from typing import Any

from services.commission.benefits.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.contract.account import load_latest_account
from services.commission.contract.values import MoneyEntry
from services.commission.payments.contract.money import find_contract_money
from shared.case.case import Case
from shared.contracts.payment_details import PaymentDetails
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

CONFIRMATION_KIND_BY_ENTRY_KIND = {
    "paid": "contract-payment",
    "returned": "contract-return",
    "repaid": "contract-repayment",
}


async def describe_contract_command(
    work: UnitOfWork,
    case: Case,
    command: Any,
    format_details: Callable[[PaymentDetails | None, Language], str],
    language: Language,
) -> dict[str, object]:
    money, fields = await find_contract_money(work, case), dict(command)
    if isinstance(command, SetBankAccount | ChooseCashPayment):
        current = money.account if money else await load_latest_account(work, case)
        new = fields.get("iban") or format_details(PaymentDetails(cash=True), language)
        return {"account": format_details(current, language), "new_account": new}
    if money is None:  # The contract's import was reversed after the command was queued.
        return {}
    reason = {"reason": fields["reason"]} if "reason" in fields else {}
    if "entry" in fields:
        return describe_entry(money.contract.entries[fields["entry"]], language) | reason
    if "on" not in fields:
        return {"total": f"{money.balance.granted:.2f}"}
    document = {"moved_on": fields["on"], "bank_document": fields["reference"], **reason}
    if "sum" in fields:
        return {"total": f"{fields['sum']:.2f}", **document}
    order = money.contract.orders[fields["order"]]
    sent_to = format_details(money.get_account_of_order(order), language)
    return {"total": f"{order.sum:.2f}", "sent_to": sent_to, **document}


def describe_entry(entry: MoneyEntry, language: Language) -> dict[str, object]:
    return {
        "reversed": get_display_name_for_code("confirmations", CONFIRMATION_KIND_BY_ENTRY_KIND[entry.kind], language),
        "total": f"{entry.sum:.2f}",
        "moved_on": entry.on,
        "bank_document": entry.reference,
    }

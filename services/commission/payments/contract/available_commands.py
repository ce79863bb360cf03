"""The commands that are available on a contract's money."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from services.commission.contract.domain import GrantContract
from services.commission.payments.contract import api
from services.commission.payments.contract.confirmation_values import describe_entry
from services.commission.payments.contract.money import ContractMoney, find_contract_money
from services.commission.payments.contract.refusals import ContractEntryRepeated, ContractRepaymentExceedsDebt
from shared.case.case import Case
from shared.case.disputes.revocation import is_revoked_in_chain
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.available_commands.fields import checkbox_field
from shared.web.available_commands.offer import CandidateCommand


async def offer_contract_money_commands(
    work: UnitOfWork, case: Case, contract: GrantContract, language: Language
) -> list[CandidateCommand]:
    if case.is_erased or not (contract.signatures or contract.in_force):
        return []
    path = {"application": case.application}
    # A valid example might be the current account, and a command that changes nothing is not offered.
    offers = [CandidateCommand("set-contract-account", api.set_contract_account, path, example={"iban": "KZ"})]
    if money := await find_contract_money(work, case):
        offers += _offer_entry_commands(money, case.calendar.to_local_date(work.now), language)
        if contract.is_revoked and not await is_revoked_in_chain(work, case):
            offers.append(CandidateCommand("restore-grant", api.restore_grant, path, explain_any_refusal=True))
    return offers


def _offer_entry_commands(money: ContractMoney, today: date, language: Language) -> Iterator[CandidateCommand]:
    path, balance = {"application": money.case.application}, money.balance
    example = {"on": today.isoformat(), "reference": "–"}
    for number, state in balance.orders.items():
        values = {"order_number": str(number), "total": f"{state.order.sum:.2f}"}
        for command in (
            CandidateCommand("record-contract-payment", api.record_contract_payment, path, example=example),
            CandidateCommand("record-contract-return", api.record_contract_return, path, example=example),
        ):
            yield replace(command, preset_fields={"order": number}, item=str(number), summary_values=values)
    if balance.paid:
        yield replace(
            CandidateCommand("record-contract-repayment", api.record_contract_repayment, path)
            if balance.owed
            else CandidateCommand("record-contract-surplus", api.record_contract_repayment, path),
            example=example | {"sum": "0.01", "reference": "0", "surplus_confirmed": True},
            example_refusals=(ContractEntryRepeated,),
            schema={"surplus_confirmed": checkbox_field(is_optional=True, shown_after=ContractRepaymentExceedsDebt)},
            omitted_fields=("voluntary",),
        )
    if balance.owed:
        debt = {"total": f"{balance.owed:.2f}"}
        yield CandidateCommand(
            "write-off-contract-debt", api.write_off_contract_debt, path, example={"sum": None}, summary_values=debt
        )
    if balance.kept:
        yield CandidateCommand(
            "record-voluntary-contract-return",
            api.record_contract_repayment,
            path,
            {"voluntary": True},
            example=example | {"sum": "0.01", "voluntary": True},
            omitted_fields=("surplus_confirmed",),
            summary_values={"kept_sum": f"{balance.kept:.2f}"},
        )
    for entry in money.contract.entries.values():
        if entry.reversal is None:
            yield CandidateCommand(
                "reverse-contract-entry",
                api.reverse_contract_entry,
                path,
                {"entry": entry.number},
                item=str(entry.number),
                summary_values=describe_entry(entry, language),
                explain_any_refusal=True,
            )

"""Takes a demanded sum from an application's contracts, and gives it back."""

from datetime import datetime
from decimal import Decimal
from uuid import UUID

from services.commission.payments.contract.money import ContractMoney, find_contract_money, save_contract_money
from shared.case.case import Case
from shared.case.loading import load_case_with_predecessors
from shared.kernel.commands.unit_of_work import UnitOfWork


async def forfeit_from_contracts(work: UnitOfWork, case: Case, demand: UUID, amount: Decimal, by: UUID) -> Decimal:
    """Take the sum from the newest contract first. Return how much of it the payee still had."""
    rest = amount
    for money in await _load_contracts_newest_first(work, case):
        before = money.balance
        if part := min(rest, before.kept):
            money.contract.forfeit(demand, case.registered.provider, f"{part:.2f}", by, work.now)
            await save_contract_money(work, money, before, "demanded")
            rest -= part
    return amount - rest


async def lift_forfeit_from_contracts(work: UnitOfWork, case: Case, demand: UUID, by: UUID) -> None:
    """Raises InsufficientBudget or CallMoneyExceeded if a repayment that is due back has gone to others."""
    for money in await _load_contracts_newest_first(work, case):
        if demand in money.contract.forfeits:
            before = money.balance
            money.contract.lift_forfeit(demand, by, work.now)
            _let_needless_write_offs_lapse(money, work.now)
            await save_contract_money(work, money, before, "lifted")


def _let_needless_write_offs_lapse(money: ContractMoney, now: datetime) -> None:
    balance = money.balance
    needless = sum(balance.write_offs.values()) - balance.written_off
    for entry, amount in reversed(balance.write_offs.items()):
        if part := min(needless, amount):
            money.contract.let_write_off_lapse(entry, money.case.registered.provider, f"{part:.2f}", now)
            needless -= part


async def _load_contracts_newest_first(work: UnitOfWork, case: Case) -> list[ContractMoney]:
    cases = sorted(await load_case_with_predecessors(work, case), key=lambda one: -len(one.registered.predecessors))
    return [money for one in cases if (money := await find_contract_money(work, one))]

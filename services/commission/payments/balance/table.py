"""Lays out a chain's balance by month."""

from collections.abc import Sequence

from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.chain_balance import balance_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import (
    ZERO,
    MonthlySums,
    add,
    cap,
    deduct,
    take,
    total,
)
from services.commission.benefits.entitlement.payout import Payout
from services.commission.payments.balance.reasons import (
    explain_decisions,
    explain_movements,
    explain_stop,
    explain_sums,
    explain_write_offs,
)
from services.commission.payments.balance.schemas import BalanceMonth, BalanceSums, BenefitBalance, CaseDebt
from shared.case.case import Case
from shared.case.collection import DebtHold
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.payment_status import withholds_debts
from shared.texts.languages import Language


def build_balance_table(
    number: str,
    grants: Sequence[tuple[Case, Entitlement]],
    waiting: MonthlySums,
    payout: Payout,
    hold: DebtHold | None,
    language: Language,
) -> BenefitBalance:
    """`grants` may lack a successor that the reader does not know of yet.

    `waiting` is an unconfirmed raise, and `payout` is the plan for all the remaining months.
    """
    case, newest = grants[-1]
    balances = [entitlement.balance for _, entitlement in grants]
    if newest.replaced_by:
        balances = balance_chain(balances)
    columns = _calculate_columns(balances, add(*(entitlement.withheld_sums for _, entitlement in grants)))
    reasons = list(explain_decisions([decided for decided, _ in grants]))
    reasons += explain_sums("forfeited", deduct(newest.granted_sums, balances[-1].entitled))
    reasons += explain_stop(case, newest, deduct(balances[-1].entitled, columns["granted"]), language)
    for grant, balance in zip(grants, balances, strict=True):
        reasons += explain_movements(*grant, balance)
    reasons += explain_write_offs(grants, balances)
    filled = add(_sum_kept_money(balances), balances[-1].gaps)
    reasons += explain_sums("counted-elsewhere", deduct(filled, columns["granted"]))
    reasons += explain_sums("counted-here", deduct(columns["granted"], filled))
    reasons += explain_sums("waiting", cap(waiting, columns["due"]))
    reasons += explain_sums("postponed", add(*(one.sums for one in payout.postponed)))
    for planned in payout.withholdings:
        reasons += explain_sums("to-be-withheld", planned.sums, number=planned.number)
    return BenefitBalance(
        number=number,
        title=getattr(get_benefit_definition(case.procedure, newest.gives).title, language),
        months=[
            BalanceMonth(
                month=month,
                why=[reason.render(language) for reason in reasons if reason.month == month],
                **{name: f"{sums.get(month, ZERO):.2f}" for name, sums in columns.items()},
            )
            for month in sorted({reason.month for reason in reasons}.union(*columns.values()))
        ],
        total=BalanceSums(**{name: f"{total(sums):.2f}" for name, sums in columns.items()}),
        debts=[_describe_debt(grant[0], one) for grant, one in zip(grants, balances, strict=True) if one.owed],
        withholds=withholds_debts(case, newest.gives),
        hold=hold.cause if hold else None,
    )


def _calculate_columns(balances: Sequence[CaseBalance], withheld: MonthlySums) -> dict[str, MonthlySums]:
    """A stopped month stays granted as far as the stop has spared its money."""
    newest = balances[-1]
    running = newest.select_running(newest.entitled)
    spared = total(_sum_kept_money(balances)) + total(newest.gaps) - total(running)
    return {
        "granted": add(running, take(deduct(newest.entitled, running), spared)),
        "sent": deduct(add(*(add(one.paid, one.refunded) for one in balances)), withheld),
        "withheld": withheld,
        "due": newest.due,
        "repaid": add(newest.refund, *(one.settled for one in balances)),
        "written_off": add(*(deduct(one.unsettled, one.owed) for one in balances)),
        "owed": add(*(one.owed for one in balances)),
    }


def _sum_kept_money(balances: Sequence[CaseBalance]) -> MonthlySums:
    return add(*(deduct(add(one.paid, one.refunded), one.excess) for one in balances))


def _describe_debt(case: Case, balance: CaseBalance) -> CaseDebt:
    return CaseDebt(
        application=case.application,
        number=case.registered.number,
        owed=f"{total(balance.owed):.2f}",
        disputed=is_overpayment_debt_disputed(case),
    )

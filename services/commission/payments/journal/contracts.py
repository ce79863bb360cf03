"""Posts a commission's grant: its shares in the budgets, and the changes of its contract's balance."""

from dataclasses import dataclass, field
from decimal import Decimal

from services.commission.benefits.entitlement.budget import GrantShare, YearlyBudget
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.payments.contract.balance import ContractBalance
from services.commission.payments.journal.entries import ZERO
from services.commission.payments.journal.posting import (
    Balance,
    Fund,
    Ledger,
    Position,
    Sums,
    add_sums,
    get_fund_of_budget,
    merge_steps,
    split_balance,
)
from services.commission.payments.journal.sources import Step, select_rows_of_command
from services.commission.payments.outcome.domain import PaymentOutcomes


def post_contract(ledger: Ledger) -> ContractBalance | None:
    """Post the case's shares and contract. Return the contract's balance if it has a payment order."""
    sources, application = ledger.sources, ledger.case.application
    in_budgets = sources.parse(YearlyBudget, f"shares:{application}")
    shares = [step for step in in_budgets if isinstance(step.event, YearlyBudget.GrantShareSet)]
    contract = sources.parse(GrantContract, contract_stream_id(application))
    reports = sources.parse(PaymentOutcomes, PaymentOutcomes.create_id(application)) if contract else []
    replay, cause = _Replay(ledger), None
    for step in merge_steps(shares, contract, reports):
        if not (cause and replay.is_share_that_follows(step, cause)):
            if cause:
                replay.post(cause)
            cause = step
        replay.apply(step)
    if cause:
        replay.post(cause)
    return replay.posted


@dataclass
class _Replay:
    """`capacities` holds the most that each budget has held for the contract in force. `year` takes any excess."""

    ledger: Ledger
    contract: GrantContract | None = None
    outcomes: PaymentOutcomes | None = None
    shares: dict[Fund, GrantShare] = field(default_factory=dict)
    capacities: dict[Fund, Decimal] = field(default_factory=dict)
    year: int = 0
    posted: ContractBalance | None = None

    @property
    def is_in_force(self) -> bool:
        return bool(self.contract and self.contract.orders)

    def is_share_that_follows(self, step: Step, cause: Step) -> bool:
        """Once a contract is in force, its share only follows its balance, unless a new budget begins to count it."""
        if not (self.is_in_force and isinstance(step.event, YearlyBudget.GrantShareSet)):
            return False
        return get_fund_of_budget(step.row.stream) in self.shares or bool(select_rows_of_command([cause.row], step.row))

    def apply(self, step: Step) -> None:
        event = step.event
        if isinstance(event, YearlyBudget.GrantShareSet):
            self.shares[get_fund_of_budget(step.row.stream)] = GrantShare(Decimal(event.sum), event.is_final)
        elif isinstance(event, PaymentOutcomes.OutcomesOpened | PaymentOutcomes.OutcomeReported):
            self.outcomes = event.mutate(self.outcomes)
        else:
            self.contract = event.mutate(self.contract)

    def post(self, step: Step) -> None:
        earmarked, reserved = self._select_shares(is_final=False), self._select_shares(is_final=True)
        if not (self.contract and self.contract.orders):
            self.ledger.post(step, {"earmarked": earmarked, "committed": reserved})
            return
        before, after = self.posted, ContractBalance(self.contract, self.outcomes)
        self.posted = after
        self.capacities |= {fund: max(held, self.capacities.get(fund, ZERO)) for fund, held in reserved.items()}
        signed_in = self.ledger.case.calendar.to_local_date(self.contract.orders[1].at).year
        self.year = self.year or max((fund.year for fund in reserved), default=signed_in)
        earlier = {number: state.outcome for number, state in before.orders.items()} if before else {}
        changed = (state for n, state in after.orders.items() if (n, state.outcome) not in earlier.items())
        state = next(changed, None)
        self.ledger.post(
            step,
            {"earmarked": earmarked, **self._calculate_position(after, reserved)},
            is_return=after.returned != (before.returned if before else 0),
            payment=state and state.order.number,
            order_path=None if isinstance(step.event, GrantContract.TakenOver) else state and state.path,
        )

    def _select_shares(self, *, is_final: bool) -> Sums:
        return {fund: share.sum for fund, share in self.shares.items() if share.sum and share.is_final == is_final}

    def _calculate_position(self, money: ContractBalance, reserved: Sums) -> Position:
        balance = Balance(money.due, money.sent + money.paid, money.paid, money.owed, money.repaid, money.written_off)
        excess = {Fund(self.year, is_budgeted=False): money.due + money.outstanding - sum(reserved.values())}
        return split_balance(balance, add_sums(reserved, excess), self._spread)

    def _spread(self, amount: Decimal) -> Sums:
        sums = {}
        for fund, capacity in sorted(self.capacities.items()):
            sums[fund] = min(amount, capacity)
            amount -= sums[fund]
        return sums | {Fund(self.year, is_budgeted=False): amount}

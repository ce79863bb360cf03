"""What an entitlement reserves in each yearly budget."""

from collections.abc import Mapping
from copy import copy
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.balance import EntitlementBalance
from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, add, deduct, take, total

BudgetSums = Mapping[str, Decimal]
"""Sums by the stream id of a yearly budget."""


def add_by_budget(*parts: BudgetSums) -> dict[str, Decimal]:
    sums: dict[str, Decimal] = {}
    for part in parts:
        for budget, amount in part.items():
            sums[budget] = sums.get(budget, ZERO) + amount
    return sums


def negate(sums: BudgetSums) -> dict[str, Decimal]:
    return {budget: -amount for budget, amount in sums.items()}


class EntitlementReservations(EntitlementBalance):
    """The base class of `Entitlement`. The journal replays stored events through it, as it does through `CaseBalance`.

    - `earlier_reservations`: what this benefit may use of the money that cancelled decisions reserved.
    - `returned_by_budget`: this case's voluntary returns of money that earlier cases sent.
    - `moved_repayments`: how much more, or less, of the chain's repayments each budget gets.
    - `withheld_by_budget`: what each budget did not have to send, because it was withheld.
    - `charges_debts_to_later_budgets`, `charges_debts_to_earlier_budgets`: earlier releases charged all to `budget`.
    """

    budget: str | None
    by_payment_year: bool
    earlier_reservations: dict[str, Decimal]
    returned_by_budget: dict[str, Decimal]
    moved_repayments: dict[str, Decimal]
    withheld_by_budget: dict[str, Decimal]
    charges_debts_to_later_budgets: bool
    charges_debts_to_earlier_budgets: bool

    @property
    def cost_to_budget(self) -> Decimal:
        """Everything that was sent and not repaid, plus all future payments."""
        return self.balance.cost - total(self.withheld_sums)

    @property
    def reservations(self) -> dict[str, Decimal]:
        """What lies outside the grant, such as a double payment or a refund, stays here when a successor takes the rest."""
        if self.budget is None:
            return {}
        balance = self.balance
        excess = deduct(balance.beyond_grant, self.repaid_excess)
        other = balance.cost - balance.cost_within_grant - total(excess) + sum(self.returned_by_budget.values())
        freed = add_by_budget(self.returned_by_budget, self.moved_repayments, self.withheld_by_budget)
        granted = {} if self.replaced_by else self.spread_over_budgets(balance.cost_within_grant)
        return add_by_budget(granted, self.spread_outside_grant(excess, other), negate(freed))

    @property
    def repaid_excess(self) -> dict[date, Decimal]:
        """The money beyond the grant that this case's repayments have brought back."""
        if not self.recorded_repayments:
            return {}
        balance = self.balance
        repaid = balance.repaid - total(balance.refunded) - sum(self.returned_by_budget.values())
        own_part = total(balance.voluntary_excess) - balance.share.returned_elsewhere
        voluntary = take(balance.voluntary_excess, min(repaid, own_part))
        debt = deduct(balance.beyond_grant, balance.voluntary_excess)
        return add(voluntary, take(debt, repaid - total(voluntary), latest_first=True))

    @property
    def unrepaid_excess(self) -> dict[date, Decimal]:
        """It also leaves out what other cases' voluntary returns have brought back."""
        excess = deduct(self.balance.beyond_grant, self.repaid_excess)
        return deduct(excess, take(excess, self.chain_share.returned_elsewhere))

    @property
    def uses_current_debt_rule(self) -> bool:
        is_corrected = self.charges_debts_to_later_budgets and self.charges_debts_to_earlier_budgets
        return is_corrected or not (self.by_payment_year or self.earlier_reservations.keys() - {self.budget})

    @property
    def misplaced_debt(self) -> dict[str, Decimal]:
        """How much more, or less, each budget has overpaid than an earlier release charged to it, before repayments."""
        if self.uses_current_debt_rule:
            return {}
        excess = self.balance.beyond_grant
        right = copy(self)
        right.charges_debts_to_later_budgets = right.charges_debts_to_earlier_budgets = True
        error = add_by_budget(right.spread_outside_grant(excess), negate(self.spread_outside_grant(excess)))
        return {budget: amount for budget, amount in error.items() if amount}

    def spread_outside_grant(self, excess: MonthlySums, other: Decimal = ZERO) -> dict[str, Decimal]:
        """Give each later year the excess of its months. The rest fills the other budgets after the grant itself.

        `other` is negative for repayments that are no longer owed here. They free the grant's last budgets.
        """
        if self.budget is None or not (excess or other):
            return {}
        shares = add_by_budget({self.budget: total(excess)}, self.move_to_later_budgets(excess))
        if not self.charges_debts_to_earlier_budgets:
            return add_by_budget(shares, {self.budget: other})
        kept = self.spread_over_budgets(self.balance.cost_within_grant + min(other, ZERO))
        shares = add_by_budget(shares, kept, {self.budget: max(other, ZERO)})
        later = {budget: amount for budget, amount in shares.items() if self._is_later_budget(budget)}
        filled = self._fill_budgets(sum(shares.values(), ZERO) - sum(later.values()))
        return add_by_budget(later, filled, negate(self.transferable_reservations))

    def move_to_later_budgets(self, beyond_grant: MonthlySums) -> dict[str, Decimal]:
        """Return the changes that take these sums from this benefit's budget to those of the years that paid them."""
        later = self.select_sums_of_later_budgets(beyond_grant) if self.charges_debts_to_later_budgets else {}
        return later | {self.budget: -sum(later.values(), ZERO)} if later and self.budget else {}

    @property
    def transferable_reservations(self) -> dict[str, Decimal]:
        """The reservations that a successor takes over.

        They stay in their original budgets even after the year ends, so resending an old returned payment needs no new
        money.
        """
        return self.spread_over_budgets(self.balance.cost_within_grant)

    def spread_over_budgets(self, amount: Decimal) -> dict[str, Decimal]:
        """Charge an amount first to the reservations of the cancelled decisions, and the rest to this benefit's budget.

        With `by_payment_year`, what exceeds the months up to that budget's year goes to the later years, in order.
        """
        if self.budget is None:
            return {}
        charged = self.charged_sum_by_month if self.by_payment_year else {}
        later = self.select_sums_of_later_budgets(charged)
        excess = max(amount - sum(charged.values()) + sum(later.values()), Decimal(0))
        for budget in sorted(later):
            later[budget] = min(excess, later[budget])
            excess -= later[budget]
        return self._fill_budgets(amount - sum(later.values())) | later

    def _fill_budgets(self, rest: Decimal) -> dict[str, Decimal]:
        assert self.budget
        shares = {}
        for budget, reserved in self.earlier_reservations.items():
            if not self._is_later_budget(budget):
                shares[budget] = min(rest, reserved)
                rest -= shares[budget]
        return add_by_budget(shares, {self.budget: rest})

    def _is_later_budget(self, budget: str) -> bool:
        assert self.budget
        return self.by_payment_year and budget > self.budget

    def split_months_over_budgets(self, sums: MonthlySums, before: MonthlySums) -> dict[str, Decimal]:
        """Give each later year its own months. The other months fill the earlier budgets, after those of `before`."""
        later = self.select_sums_of_later_budgets(sums)
        start = total(before) - sum(self.select_sums_of_later_budgets(before).values())
        filled = self.spread_over_budgets(start)
        shares = self.spread_over_budgets(start + total(sums) - sum(later.values()))
        return add_by_budget(shares, negate(filled), later)

    @property
    def charged_sum_by_month(self) -> dict[date, Decimal]:
        """What each month has got or will get within its grant, before repayments."""
        balance = self.balance
        return deduct(add(balance.received, balance.gaps), balance.beyond_grant)

    def select_sums_of_later_budgets(self, sums_by_month: Mapping[date, Decimal]) -> dict[str, Decimal]:
        """Add up the months that a later year's budget pays for, by that budget's stream id."""
        sums: dict[str, Decimal] = {}
        if self.budget and self.by_payment_year:
            prefix, _, own_year = self.budget.rpartition(":")
            for month, amount in sums_by_month.items():
                if month.year > int(own_year):
                    sums[f"{prefix}:{month.year}"] = sums.get(f"{prefix}:{month.year}", 0) + amount
        return sums

"""What entitlements reserve in each year's budget, alone and as a rebalanced chain."""

from datetime import UTC
from decimal import Decimal

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.rebalancing import (
    add_reservations,
    calculate_error_of_earlier_release,
    correct_balance_of_earlier_release,
    rebalance_chain,
)
from shared.contracts.personal import Personal
from tests.commission.chains import Chain
from tests.commission.entitlements import (
    BUDGET_2026,
    BUDGET_2027,
    BUDGET_2028,
    MONTHS,
    NOW,
    NUMBER,
    OFFICIAL,
    by_month,
    grant,
    pay,
    recalculate,
)


def hand_over_unbalanced(earlier: Entitlement, successor: Entitlement, counted: list[int]) -> Entitlement:
    """Count the given sums for the successor, as an earlier release did, without balancing the chain."""
    successor.take_over(earlier.transferable_reservations, by_month(counted), NOW)
    earlier.hand_over(successor.application, NUMBER, NOW)
    return successor


def list_debts(chain: list[Entitlement]) -> list[Decimal]:
    return [entitlement.overpaid_amount for entitlement in chain]


class TestOneCase:
    def test_benefit_without_a_budget_reserves_nothing(self) -> None:
        entitlement = grant([10], budget=None)
        assert entitlement.reservations == entitlement.transferable_reservations == {}

    def test_each_year_reserves_its_own_months(self) -> None:
        assert grant([10, 20, 30, 40, 50]).reservations == {BUDGET_2026: 30, BUDGET_2027: 70, BUDGET_2028: 50}

    def test_month_before_the_grants_year_is_charged_to_that_year(self) -> None:
        assert grant([10, 20, 30], BUDGET_2027).reservations == {BUDGET_2027: 60}

    def test_part_of_the_sum_fills_the_years_in_order(self) -> None:
        entitlement = grant([10, 20, 30, 40, 50])
        assert entitlement.spread_over_budgets(Decimal(25)) == {BUDGET_2026: 25, BUDGET_2027: 0, BUDGET_2028: 0}
        assert entitlement.spread_over_budgets(Decimal(105)) == {BUDGET_2026: 30, BUDGET_2027: 70, BUDGET_2028: 5}

    def test_overpayment_stays_reserved_until_it_is_repaid(self) -> None:
        entitlement = recalculate(pay(grant([60, 0, 60]), [60]), [40, 0, 40])
        entitlement.record_repayment(Decimal(5), OFFICIAL, NOW)
        assert entitlement.reservations == {BUDGET_2026: 55, BUDGET_2027: 40}

    def test_withheld_money_is_freed_in_the_year_of_its_month(self) -> None:
        entitlement = grant([10, 20, 30])
        entitlement.withhold_payment(by_month([10, 20, 5]), NUMBER, OFFICIAL, NOW)
        assert entitlement.reservations == {BUDGET_2026: 0, BUDGET_2027: 25}
        assert entitlement.cost_to_budget == 25

    def test_grant_charged_to_one_year_frees_withheld_money_there(self) -> None:
        entitlement = grant([10, 20, 30], by_payment_year=False)
        entitlement.withhold_payment(by_month([10, 20, 5]), NUMBER, OFFICIAL, NOW)
        assert entitlement.reservations == {BUDGET_2026: 25}

    def test_stopped_month_still_belongs_to_its_year(self) -> None:
        entitlement = grant([10, 20, 30])
        entitlement.stop_benefit("death", MONTHS[2], OFFICIAL, NOW, UTC)
        assert entitlement.split_months_over_budgets(by_month([0, 20, 30]), {}) == {BUDGET_2026: 20, BUDGET_2027: 30}


class TestSuccessor:
    def test_new_year_pays_only_the_difference(self) -> None:
        successor = Chain(grant([60]), NOW).replace_with(grant([70], BUDGET_2027))
        assert successor.reservations == {BUDGET_2026: 60, BUDGET_2027: 10}

    def test_months_use_up_the_earlier_reservation_first(self) -> None:
        """November has taken 50 of the 60 that were reserved in 2026."""
        successor = Chain(grant([30, 30]), NOW).replace_with(grant([50, 50, 0, 0, 7], BUDGET_2027))
        shares = successor.split_months_over_budgets(by_month([0, 50]), before=by_month([50, 0, 0, 0, 7]))
        assert shares == {BUDGET_2026: 10, BUDGET_2027: 40, BUDGET_2028: 0}

    def test_raise_is_not_charged_to_next_years_reservation(self) -> None:
        successor = Chain(grant([60, 0, 60]), NOW).replace_with(grant([70, 0, 60]))
        assert successor.reservations == {BUDGET_2026: 70, BUDGET_2027: 60}

    def test_grant_charged_to_one_year_takes_over_every_years_reservation(self) -> None:
        successor = Chain(grant([60, 0, 60]), NOW).replace_with(grant([130], by_payment_year=False))
        assert successor.reservations == {BUDGET_2026: 70, BUDGET_2027: 60}

    def test_overpayment_stays_reserved_by_the_case_that_sent_it(self) -> None:
        first = pay(grant([60, 60]), [60])
        chain = [first, recalculate(Chain(first, NOW).replace_with(grant([60, 60])), [40, 40])]
        rebalance_chain(chain, NOW)
        assert first.reservations == {BUDGET_2026: 20}
        assert add_reservations(chain) == {BUDGET_2026: 100}

    def test_withheld_money_is_not_reserved_again(self) -> None:
        first = grant([60])
        first.withhold_payment(by_month([5]), NUMBER, OFFICIAL, NOW)
        assert add_reservations([first, Chain(first, NOW).replace_with(grant([70]))]) == {BUDGET_2026: 65}

    def test_annulled_successor_causes_no_debt(self) -> None:
        chain = [pay(grant([60]), [60]), grant([70])]
        chain[1].annul_grant()
        rebalance_chain(chain, NOW)
        assert list_debts(chain) == [0, 0]


class TestChainOfEarlierRelease:
    def test_single_case_has_no_error(self) -> None:
        assert calculate_error_of_earlier_release([grant([60])]) == 0

    def test_overlooked_debt_is_not_owed_until_it_is_claimed(self) -> None:
        first = pay(grant([60, 60]), [60])
        chain = [first, recalculate(hand_over_unbalanced(first, grant([60, 60]), [40]), [40, 40])]
        assert calculate_error_of_earlier_release(chain) == 20
        correct_balance_of_earlier_release(chain, NOW)
        assert (list_debts(chain), calculate_error_of_earlier_release(chain)) == ([0, 0], 20)
        first.claim_debt(Personal(person=OFFICIAL, text="Checked."), OFFICIAL, NOW)
        assert (list_debts(chain), calculate_error_of_earlier_release(chain)) == ([20, 0], 0)

    def test_underpayment_is_a_negative_error(self) -> None:
        first = pay(grant([60]), [45])
        assert calculate_error_of_earlier_release([first, hand_over_unbalanced(first, grant([70]), [60])]) == -15

    def test_only_the_net_error_is_left_unclaimed(self) -> None:
        """November got 80 instead of 30. The release counted 10 of the excess for December, and overlooked 40."""
        first = pay(grant([60]), [60])
        second = pay(hand_over_unbalanced(first, grant([80]), [60]), [20])
        chain = [first, second, recalculate(hand_over_unbalanced(second, grant([80, 10]), [30, 10]), [30, 10])]
        assert calculate_error_of_earlier_release(chain) == 40
        correct_balance_of_earlier_release(chain, NOW)
        assert (list_debts(chain), chain[-1].due_sum_by_month) == ([0, 10, 0], by_month([0, 10]))

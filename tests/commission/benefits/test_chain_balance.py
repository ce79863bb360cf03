"""The pure balance of a chain. A list of sums means January, February and March."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from random import Random
from typing import Any

from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.chain_balance import balance_chain
from services.commission.benefits.entitlement.monthly_sums import cap, take

MONTHS = JANUARY, FEBRUARY, MARCH = [date(2026, month, 1) for month in (1, 2, 3)]


def by_month(sums: list[int]) -> dict[date, Decimal]:
    return {month: Decimal(amount) for month, amount in zip(MONTHS, sums, strict=False) if amount}


def build_case(granted: list[int], **facts: Any) -> CaseBalance:
    facts = {"granted": granted, "decided": granted, "refund_month": JANUARY} | facts
    return CaseBalance(**{name: by_month(fact) if isinstance(fact, list) else fact for name, fact in facts.items()})


def stop(since: date | None, *cases: CaseBalance) -> list[CaseBalance]:
    return [
        replace(case, stopped_since=since, stopped={m: paid for m, paid in case.paid.items() if since and m >= since})
        for case in cases
    ]


def find_debts_and_due(*cases: CaseBalance) -> tuple[list[Decimal], list[Decimal]]:
    """Return the debt of each case, and what is due in each month."""
    balanced = balance_chain(cases)
    assert not any(case.due for case in balanced[:-1])
    return [sum(case.owed.values()) for case in balanced], [balanced[-1].due.get(month, 0) for month in MONTHS]


def build_random_chain(random: Random, *, may_cut: bool) -> list[CaseBalance]:
    def draw() -> list[int]:
        return [random.choice([0, 0, 20, 40, 60, 90]) for _ in MONTHS]

    cases = [
        build_case(draw(), decided=draw() if may_cut else [90] * 3, paid=draw(), repaid=random.choice([0, 0, 5, 70]))
        for _ in range(random.randint(1, 3))
    ]
    since = random.choice([None, None, *MONTHS])
    return stop(since, *(replace(case, repaid_before_hand_over=random.choice([0, case.repaid])) for case in cases))


def list_gaps(cases: list[CaseBalance]) -> list[Decimal]:
    entitled = {m: each for m, each in cases[-1].granted.items() if m < (cases[-1].stopped_since or date.max)}
    return [entitled.get(month, 0) - sum(case.paid.get(month, 0) for case in cases) for month in MONTHS]


def test_chain_owes_its_excess_and_is_due_its_gaps() -> None:
    for seed in range(400):
        cases = build_random_chain(Random(seed), may_cut=False)
        cases = [*(replace(case, repaid=0, repaid_before_hand_over=0) for case in cases[:-1]), cases[-1]]
        gaps = list_gaps(cases)
        debt = sum(-gap for gap in gaps if gap < 0) - cases[-1].repaid
        debts, due = find_debts_and_due(*cases)
        assert (sum(debts), sum(due)) == (max(debt, 0), sum(gap for gap in gaps if gap > 0) + max(-debt, 0)), seed


def test_write_off_counts_whichever_case_recorded_it() -> None:
    for seed in range(400):
        random = Random(seed)
        cases = [
            replace(case, repaid=0, repaid_before_hand_over=0, write_offs=by_month(random.choices([0, 10, 50], k=3)))
            for case in build_random_chain(random, may_cut=False)
        ]
        cases[-1] = replace(cases[-1], repaid=random.choice([0, 30]))
        forgiven = [sum(case.write_offs.get(month, 0) for case in cases) for month in MONTHS]
        debt = sum(max(-gap - each, 0) for gap, each in zip(list_gaps(cases), forgiven, strict=True))
        assert sum(find_debts_and_due(*cases)[0]) == max(debt - cases[-1].repaid, 0), seed


def test_offsets_neither_lose_nor_make_money() -> None:
    for seed in range(400):
        cases = build_random_chain(Random(seed), may_cut=True)
        repaid = sum(case.repaid for case in cases)
        debts, due = find_debts_and_due(*cases)
        assert sum(due) - sum(debts) == sum(list_gaps(cases)) + repaid, seed
        *replaced, newest = balance_chain(cases)
        reserved = newest.cost + sum(case.cost - case.cost_within_grant for case in replaced)
        assert reserved == sum(sum(case.paid.values()) for case in cases) - repaid + sum(due), seed


def test_sum_that_a_successor_moves_fills_the_earliest_months() -> None:
    first = build_case([0, 1, 7], paid=[0, 1, 7])
    assert find_debts_and_due(first, build_case([3, 3, 3])) == ([0, 0], [0, 1, 0])


def test_moved_sum_is_owed_if_its_new_month_is_stopped() -> None:
    cases = stop(FEBRUARY, build_case([60, 60], paid=[60]), build_case([50, 80]))
    assert find_debts_and_due(*cases) == ([10, 0], [0, 0, 0])


def test_stopped_money_fills_no_earlier_month() -> None:
    cases = stop(FEBRUARY, build_case([60, 60], paid=[60, 60]), build_case([100, 30]))
    assert find_debts_and_due(*cases) == ([60, 0], [40, 0, 0])


def test_spared_one_time_sum_stays_with_the_recipient() -> None:
    first = build_case([100], paid=[100], is_one_time=True, stopped_since=JANUARY)
    assert find_debts_and_due(first, build_case([40, 40, 40], stopped_since=FEBRUARY)) == ([0, 0], [0, 0, 0])


def test_claimed_one_time_sum_fills_no_running_month() -> None:
    [first] = stop(JANUARY, build_case([100], paid=[100], is_one_time=True))
    assert find_debts_and_due(first, build_case([40, 40, 40], stopped_since=FEBRUARY)) == ([100, 0], [40, 0, 0])


def test_one_time_sum_has_one_slot_whatever_its_month() -> None:
    reduced = build_case([40], paid=[100], is_one_time=True)
    assert find_debts_and_due(reduced, build_case([0, 120], is_one_time=True)) == ([0, 0], [0, 20, 0])


def test_second_payment_is_owed_in_the_case_that_sent_it() -> None:
    cases = build_case([60], paid=[60]), build_case([70], paid=[70]), build_case([80], paid=[10])
    assert find_debts_and_due(*cases) == ([0, 60, 0], [0, 0, 0])


def test_offset_of_an_earlier_release_stands() -> None:
    first = build_case([40, 40, 40], paid=[90], credited=[50])
    assert find_debts_and_due(first, build_case([40, 40, 40])) == ([0, 0], [0, 0, 30])


def test_repayment_settles_what_is_claimed_before_what_is_forgiven() -> None:
    case = build_case([], paid=[60, 60], write_offs=[0, 60], repaid=70)
    assert (case.owed, case.written_off, case.due) == ({}, {FEBRUARY: 50}, {})


def test_write_off_forgives_only_its_own_months() -> None:
    assert build_case([60], paid=[60, 60], write_offs=[60]).owed == {FEBRUARY: 60}


def test_surplus_is_refunded_only_beyond_what_the_chain_forgave() -> None:
    first = build_case([40], paid=[60], write_offs=[20])
    assert find_debts_and_due(first, build_case([40], repaid=25)) == ([0, 0], [5, 0, 0])


def test_refund_waits_with_a_raise() -> None:
    case = build_case([60, 60, 60], paid=[60], repaid=20)
    assert case.select_payable(FEBRUARY, by_month([20, 20, 20])) == ({FEBRUARY: 40}, {})
    assert case.select_payable(JANUARY, {}) == ({}, {JANUARY: 20})


def test_refund_is_payable_from_its_month() -> None:
    case = build_case([], repaid=20, refund_month=FEBRUARY)
    assert [case.select_payable(month, {})[1] for month in MONTHS] == [{}, {FEBRUARY: 20}, {FEBRUARY: 20}]


def test_replaced_case_pays_no_refund() -> None:
    assert build_case([60], repaid=20, is_replaced=True).due == {}


def test_refund_cancels_its_repayment_in_the_cost() -> None:
    assert build_case([60, 60], paid=[60], repaid=20, refunded=[20]).cost == 120


def test_money_given_back_settles_the_latest_months_first() -> None:
    assert build_case([], paid=[60, 60], repaid=40, recovered=30).owed == {JANUARY: 50}


def test_repayment_settles_an_unclaimed_debt_last() -> None:
    assert build_case([], paid=[60, 60], unclaimed=[0, 60], repaid=50).owed == {JANUARY: 10}


def test_repayment_frees_stopped_months_after_what_lies_outside_the_grant() -> None:
    """Of the 85, January's excess takes 10 and the refund 5."""
    [case] = stop(FEBRUARY, build_case([60, 60, 60], paid=[70, 60, 60], refunded=[5], repaid=85))
    assert case.repaid_within_grant == {FEBRUARY: 10, MARCH: 60}


def test_excess_that_was_given_back_is_due_again_in_its_own_month() -> None:
    """The recipient still has 100 − 20 − 10 + 5 = 75."""
    first = build_case([0, 40], paid=[0, 100], repaid=20, repaid_before_hand_over=20, recovered=10, refunded=[0, 5])
    assert find_debts_and_due(first, build_case([0, 100])) == ([0, 0], [0, 25, 0])


def test_successor_takes_over_the_reservation_of_stopped_money() -> None:
    cases = stop(JANUARY, build_case([40], paid=[60], credited=[20]), build_case([80], paid=[20]), build_case([90]))
    assert find_debts_and_due(*cases) == ([60, 20, 0], [0, 0, 0])
    assert balance_chain(cases)[-1].cost_within_grant == 80


def test_month_without_money_has_no_key() -> None:
    sums = by_month([60, 60])
    assert take(sums, Decimal(10)) == cap(sums, by_month([10])) == {JANUARY: 10}


def test_negative_amount_takes_nothing() -> None:
    assert take(by_month([60]), Decimal(-10)) == {}


def test_chain_without_its_successor_still_shows_what_is_due() -> None:
    assert find_debts_and_due(build_case([60, 60], paid=[60], is_replaced=True)) == ([0], [0, 60, 0])


def test_refunded_repayment_settles_no_later_debt() -> None:
    cases = stop(JANUARY, build_case([60], paid=[60], repaid=10), build_case([100], paid=[40], refunded=[10]))
    assert find_debts_and_due(*cases) == ([60, 40], [0, 0, 0])

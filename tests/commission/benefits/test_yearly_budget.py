"""The `YearlyBudget` aggregate: reservations, the sums that votes earmark, and overdrafts."""

from datetime import UTC, datetime
from decimal import Decimal
from uuid import UUID, uuid4

import pytest

from services.commission.benefits.entitlement.budget import ZERO_GRANT_SHARE, GrantShare, YearlyBudget
from services.commission.benefits.entitlement.refusals import BudgetBelowReservedAmount, InsufficientBudget
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner

HEAD = UUID(int=1)
APPLICATION = UUID(int=2)
NOW = datetime(2026, 1, 20, tzinfo=UTC)


def open_budget(amount: int, *, spent: int = 0) -> YearlyBudget:
    budget = YearlyBudget("sozak-social", 2026, f"{amount}.00", HEAD, NOW)
    budget.reserve_spent_money(uuid4(), Decimal(spent))
    budget.collect_events()
    return budget


def vote(budget: YearlyBudget, amount: int, *, is_final: bool = False, application: UUID = APPLICATION) -> None:
    budget.set_grant_share(application, GrantShare(Decimal(amount), is_final), budget.overdraft)


def test_earmarked_money_cannot_be_reserved() -> None:
    budget = open_budget(100, spent=10)
    vote(budget, 60)
    with pytest.raises(InsufficientBudget) as refused:
        budget.reserve_money(uuid4(), Decimal("30.01"))
    assert refused.value.params["left"] == "30.00"


def test_amount_cannot_fall_below_the_earmarked_money() -> None:
    budget = open_budget(100, spent=10)
    vote(budget, 60)
    with pytest.raises(BudgetBelowReservedAmount) as refused:
        budget.change_budget_amount(Decimal("69.99"), HEAD, NOW)
    assert refused.value.params == {"reserved": "70.00"}


def test_final_share_replaces_only_its_own_earmark() -> None:
    budget = open_budget(100, spent=10)
    vote(budget, 20, application=uuid4())
    vote(budget, 60)
    vote(budget, 50, is_final=True)
    assert (budget.reserved, budget.earmarked, budget.overdraft) == (60, 20, 0)


def test_share_can_grow_by_what_is_available() -> None:
    budget = open_budget(100, spent=10)
    vote(budget, 60)
    with pytest.raises(InsufficientBudget) as refused:
        vote(budget, 91)
    assert refused.value.params == {"year": 2026, "left": "90.00", "needed": "91.00"}
    vote(budget, 90)
    assert budget.available_amount == 0


def test_share_becomes_final_in_an_overdrawn_budget() -> None:
    budget = open_budget(100)
    vote(budget, 60)
    budget.reserve_spent_money(uuid4(), Decimal(70))
    vote(budget, 60, is_final=True)
    assert (budget.reserved, budget.overdraft) == (130, 30)


def test_overdrawn_budget_has_nothing_left() -> None:
    with pytest.raises(InsufficientBudget) as refused:
        open_budget(100, spent=130).reserve_money(uuid4(), Decimal("0.01"))
    assert refused.value.params["left"] == "0.00"


def test_overdraft_can_be_covered_in_part() -> None:
    budget = open_budget(100, spent=130)
    budget.change_budget_amount(Decimal(110), HEAD, NOW)
    assert budget.overdraft == 20


def test_released_money_is_available_again() -> None:
    budget = open_budget(100, spent=70)
    budget.release_reserved_money(APPLICATION, Decimal(20))
    assert budget.available_amount == 50


def test_unchanged_sums_record_no_event() -> None:
    budget = open_budget(100)
    budget.change_budget_amount(Decimal(100), HEAD, NOW)
    budget.set_grant_share(APPLICATION, ZERO_GRANT_SHARE, Decimal(0))
    assert not budget.collect_events()


def test_zero_counts_as_the_awaited_amount() -> None:
    budget = YearlyBudget("sozak-social", 2026, "0.00", HEAD, NOW, awaits_amount=True)
    assert budget.awaits_amount
    budget.change_budget_amount(Decimal(0), HEAD, NOW)
    assert not budget.awaits_amount


def test_sums_are_encrypted_with_the_providers_key() -> None:
    budget = open_budget(100)
    budget.reserve_money(APPLICATION, Decimal(20))
    [event] = budget.collect_events()
    owner = budget.get_data_owner(event, lambda _: DataOwner(uuid4()))
    assert owner == DataOwner(derive_provider_encryption_key_id("sozak-social"))

"""The System page asks only for the budgets that this year needs."""

import pytest

from services.portal.operator.system import lacks_this_years_budget


@pytest.mark.parametrize(
    ("since", "is_set", "is_lacking"),
    [("2026-12-31", False, True), ("2026-12-31", True, False), ("2027-01-01", False, False)],
)
def test_a_budget_is_asked_for_from_the_year_in_which_the_act_starts(since, is_set, is_lacking):
    provider = {"provider": "district", "is_active": True, "years": [{"year": 2026, "is_set": is_set}]}
    procedures = [
        {"provider": "district", "interval": {"since": since}},
        {"provider": "another", "interval": {"since": "2020-01-01"}},
    ]
    assert lacks_this_years_budget(provider, procedures) == is_lacking

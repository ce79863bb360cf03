"""A ground says whether its own month is due. The applications arrive on 11 April 2016, and get 1,000 tenge a month."""

from datetime import date
from typing import Any

import pytest

from shared.case.money.demands import find_first_stopped_day
from shared.contracts.demands import DemandIntended
from tests.commission.district import District
from tests.commission.office import EXECUTOR, CommissionDriver
from tests.commission.successors import BENEFITS, TITLE, get_entitlement, load_current_case, replace_grant

DUE = {"own_month": {"due": True, "assumed": True}}


async def open_district(office: CommissionDriver, stated: dict[str, Any]) -> District:
    office.grants.clear()
    district = await District(office).set_up()
    stops = [{"code": "moved-away", **TITLE, **stated}]
    await district.publish_edition(False, what=BENEFITS, once_a_year=None, stops=stops)
    return district


@pytest.mark.parametrize(
    ("stated", "since", "owed"),
    [
        ({}, "2016-05-01", "1000.00"),
        ({"own_month": {"due": False, "assumed": True}}, "2016-05-01", "1000.00"),
        (DUE, "2016-06-01", "0.00"),
    ],
)
async def test_ground_says_whether_its_own_month_is_due_by_either_form(
    shared_office: CommissionDriver, stated: dict[str, Any], since: str, owed: str
) -> None:
    district = await open_district(shared_office, stated)
    grants = [await district.create_grant(person, "monthly", count="1000") for person in (0, 1)]
    district.set_date(5, 31)
    await district.issue_pay_list()
    await shared_office.post_ok(EXECUTOR, f"/entitlements/{grants[0]}/stop", ground="moved-away", since="2016-05-31")
    await district.record_circumstance(1, "2016-05-31", "moved-away")
    for grant in grants:
        shown = await get_entitlement(district, grant)
        assert (shown["since"], shown["owed"], shown["next"]) == (since, owed, None)
    intent = DemandIntended.model_construct(ground="moved-away", stop_since=date(2016, 5, 31))
    assert find_first_stopped_day(await load_current_case(district, grants[0]), intent) == date.fromisoformat(since)


@pytest.mark.parametrize(
    ("benefit", "arose", "due"),
    [("monthly", "2016-04-11", "1000.00"), ("monthly", "2016-04-10", "0.00"), ("once", "2016-04-11", "0.00")],
)
async def test_own_month_is_due_only_of_periodic_payments_that_were_applied_for_by_then(
    shared_office: CommissionDriver, benefit: str, arose: str, due: str
) -> None:
    district = await open_district(shared_office, DUE)
    grant = await district.create_grant(0, benefit, count="1000")
    await shared_office.post_ok(EXECUTOR, f"/entitlements/{grant}/stop", ground="moved-away", since=arose)
    assert (await get_entitlement(district, grant))["due"] == due


async def test_successor_keeps_the_own_month_of_an_earlier_stop(shared_office: CommissionDriver) -> None:
    district = await open_district(shared_office, DUE)
    old = await district.create_grant(0, "monthly", count="1000")
    await shared_office.post_ok(EXECUTOR, f"/entitlements/{old}/stop", ground="moved-away", since="2016-04-15")
    shown = await get_entitlement(district, await replace_grant(district, old, "monthly", count="1500"))
    assert (shown["since"], shown["due"]) == ("2016-05-01", "1500.00")


async def test_ground_in_the_last_month_stops_nothing(shared_office: CommissionDriver) -> None:
    district = await open_district(shared_office, DUE)
    grant = await district.create_grant(0, "monthly", count="1000")
    district.set_date(12, 31)
    stop = {"ground": "moved-away", "since": "2016-12-31"}
    assert await shared_office.post_refused(EXECUTOR, f"/entitlements/{grant}/stop", **stop) == "nothing-to-stop"

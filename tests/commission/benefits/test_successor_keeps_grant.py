"""A successor that may not be refused can always repeat what the cancelled decision gave."""

from pathlib import Path

import pytest

from shared.case.money.payment_status import get_granted_benefit
from tests.commission.calculated import MONTHLY, require_journal_to_agree
from tests.commission.district import District
from tests.commission.office import CommissionDriver
from tests.commission.successors import create_successor, grant, load_current_case, replace_grant

BENEFITS = [
    {"code": "fixed", "mci": "1", **MONTHLY},
    {"code": "chosen", "mci": "2", "up_to": True, **MONTHLY},
    {"code": "capped", "amount": "mci", "up_to": True, **MONTHLY},
]


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office).set_up()
    await district.publish_edition(False, what=BENEFITS, once_a_year=None)
    return district


@pytest.mark.parametrize(
    ("what", "before", "most", "kept"),
    [("fixed", None, None, "2121.00"), ("chosen", "2", "2", "4242.00"), ("capped", "2121", "2000", "2121.00")],
)
async def test_successor_keeps_a_sum_above_what_the_act_gives_now(
    district: District, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, what: str, before: str, most: str, kept: str
) -> None:
    successor = await create_successor(district, await district.create_grant(0, what, count=before))
    figures = tmp_path / "figures.yaml"
    figures.write_text("mci: {title: {kk: a, ru: a, en: a}, since: {2016-01-01: {tenge: '2000', source: a}}}")
    monkeypatch.setenv("REGLAMENT_FIGURES", str(figures))
    if most:
        assert await grant(district, successor, what, count="1") == "less-than-before"
    assert await grant(district, successor, what, count=most) is None
    assert await district.issue_pay_list() == [(0, kept)]


@pytest.mark.parametrize("left", ["2016-04-15", "2016-05-03"])
async def test_months_of_a_new_application_stay_stopped_in_the_successor(district: District, left: str) -> None:
    old = await district.create_grant(0, "fixed")
    district.set_date(6, 1)
    await district.record_circumstance(0, left, "moved-away")
    anew = await district.create_application(0, received_at=district.office.clock.at)
    assert await grant(district, anew, "fixed") is None
    await district.issue_pay_list()
    gives = get_granted_benefit(await load_current_case(district, await replace_grant(district, old, "fixed")))
    assert gives
    assert gives.total == "19089.00"
    assert await district.issue_pay_list() == []
    assert await district.lift_circumstance(0, "mistaken", "moved-away") == "months-given-anew"
    await require_journal_to_agree(district)

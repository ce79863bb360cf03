"""Departures, recalculations and successors of one benefit, which pays its rate from April to July 2016."""

from typing import Any
from uuid import UUID

import pytest

from shared.case.money.recalculations import get_current_benefit
from tests.commission.calculated import FIELDS, MONTHLY, apply, recalculate, require_journal_to_agree
from tests.commission.confirmations import set_policy
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import create_successor, grant, load_current_case, replace_grant

BENEFITS = [
    {"code": "plain", "amount": "rate", "times": 4, **MONTHLY},
    {"code": "capped", "amount": "rate", "up_to": True, "times": 4, **MONTHLY},
]


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year=None)
    return district


async def depart(district: District) -> UUID:
    application = await apply(district, rate="100")
    await set_policy(district, "four-eyes", on=True)
    assert await grant(district, application, "plain", departure_sum="700", departure="-") is None
    await set_policy(district, "four-eyes", on=False)
    return application


async def send(district: District, path: str, **fields: Any) -> str | None:
    response = await district.office.post(EXECUTOR, path, **fields)
    return None if response.is_success else str(response.json()["code"])


async def answer_request(district: District, answer: str, **fields: Any) -> str | None:
    [request] = (await district.office.get_json(EXECUTOR, f"{district.payments_path}/confirmations"))["waiting"]
    return await send(district, f"/confirmations/{request['id']}/{answer}", **fields)


async def get_review(district: District) -> Any:
    return await district.office.get_json(HEAD, f"{district.payments_path}/review")


async def pay_and_reduce(district: District, what: str = "plain", **fields: Any) -> UUID:
    application = await apply(district, rate="900")
    assert await grant(district, application, what, **fields) is None
    assert await district.issue_pay_list()
    assert await recalculate(district, application, "2016-04-01", rate="400") is None
    return application


async def test_successor_waits_for_the_departure_whose_sum_it_keeps(district: District) -> None:
    old = await depart(district)
    successor = await replace_grant(
        district, await replace_grant(district, old, "plain"), "plain", departure_sum="800", departure="-"
    )
    assert await send(district, f"/entitlements/{successor}/payments") == "departure-not-confirmed"
    assert await answer_request(district, "rejection", reason="-") == "departure-still-grants"
    assert {finding["total"] for finding in (await get_review(district))["departures"]} == {"3200.00"}
    assert await answer_request(district, "approval") is None
    assert await district.issue_pay_list() == [(0, "800.00")]


@pytest.mark.parametrize("has_successor", [False, True])
async def test_rejected_departure_waits_again_once_money_is_due(district: District, has_successor: bool) -> None:
    application = await depart(district)
    await district.record_circumstance(0, "2016-04-02")
    assert await answer_request(district, "rejection", reason="-") is None
    if has_successor:
        application = await replace_grant(district, application, "plain")
    await district.lift_circumstance(0, "mistaken")
    assert await send(district, f"/entitlements/{application}/payments") == "departure-not-confirmed"
    assert await answer_request(district, "approval") is None
    assert await district.issue_pay_list() == [(0, "700.00")]


async def test_correction_ends_a_rejected_departure(district: District) -> None:
    await district.publish_edition(False, notifies=True, what=BENEFITS, fields=FIELDS, once_a_year=None)
    application = await depart(district)
    await district.record_circumstance(0, "2016-04-02")
    assert await answer_request(district, "rejection", reason="-") is None
    await district.office.post_ok(
        HEAD, f"/determinations/{application}/corrections/grant", what="plain", correction="-"
    )
    await district.lift_circumstance(0, "mistaken")
    assert (await district.office.get_json(EXECUTOR, f"{district.payments_path}/confirmations"))["waiting"] == []


async def test_raise_waits_for_the_departure_and_is_reviewed(district: District) -> None:
    application = await depart(district)
    assert await recalculate(district, application, "2016-04-01", rate="2000") == "departure-not-confirmed"
    assert await answer_request(district, "approval") is None
    assert await recalculate(district, application, "2016-04-01", rate="500") is None
    assert (await get_review(district))["raised_benefits"] == []
    assert await recalculate(district, application, "2016-07-01", rate="2000") is None
    [finding] = (await get_review(district))["raised_benefits"]
    assert [(one["before"], one["total"]) for one in finding["raises"]] == [("2000.00", "3500.00")]


@pytest.mark.parametrize(("repaid", "due"), [(None, []), ("200", [(0, "200.00")])])
async def test_successor_counts_the_excess_of_a_reduction(
    district: District, repaid: str | None, due: list[tuple[int, str]]
) -> None:
    old = await pay_and_reduce(district)
    if repaid:
        assert await send(district, f"/entitlements/{old}/returns", sum=repaid) is None
    successor = await create_successor(district, old)
    assert "recalculated_before" in str(await district.office.get_json(HEAD, f"/applications/{successor}/commands"))
    assert await grant(district, successor, "plain") is None
    assert await district.issue_pay_list() == due
    assert await district.get_reserved_and_owed() == ("3600.00", "0.00")
    await require_journal_to_agree(district)


async def test_debt_returns_with_a_corrected_successor(district: District) -> None:
    await district.publish_edition(False, notifies=True, what=BENEFITS, fields=FIELDS, once_a_year=None)
    old = await apply(district, rate="900")
    assert await grant(district, old, "capped", count="900") is None
    await district.office.notify_applicant(old, "granted")
    district.set_date(7, 5)
    assert await district.issue_pay_list() == [(0, "3600.00")]
    assert await recalculate(district, old, "2016-04-01", rate="400") is None
    successor = await replace_grant(district, old, "capped", count="900")
    assert await district.get_reserved_and_owed() == ("3600.00", "0.00")
    path = f"/determinations/{successor}/corrections/grant"
    await district.office.post_ok(HEAD, path, what="capped", count="600", correction="-")
    assert await district.get_reserved_and_owed() == ("3600.00", "1200.00")
    await require_journal_to_agree(district)


async def test_excess_beyond_the_successors_total_stays_owed(district: District) -> None:
    district.set_date(7, 5)
    await replace_grant(district, await pay_and_reduce(district, "capped", count="900"), "capped", count="600")
    assert await district.issue_pay_list() == []
    assert await district.get_reserved_and_owed() == ("3600.00", "1200.00")
    await require_journal_to_agree(district)


async def test_successor_counts_a_month_that_was_reduced_to_nothing(district: District) -> None:
    district.set_date(7, 5)
    old = await pay_and_reduce(district)
    assert await recalculate(district, old, "2016-06-01", rate="0") is None
    await replace_grant(district, old, "plain")
    assert await district.issue_pay_list() == []
    assert await district.get_reserved_and_owed() == ("3600.00", "0.00")
    await require_journal_to_agree(district)


async def test_recalculation_applies_until_the_next_one(district: District) -> None:
    application = await apply(district, rate="900")
    assert await grant(district, application, "plain") is None
    assert await recalculate(district, application, "2016-06-01", rate="100") is None
    path = f"/determinations/{application}/recalculations"
    response = await district.office.post(HEAD, path, since="2016-04-01", reasons="-")
    assert response.json()["code"] == "recalculation-changes-nothing"
    assert await recalculate(district, application, "2016-04-01", rate="800") is None
    assert await recalculate(district, application, "2016-07-01", rate="100") == "recalculation-changes-nothing"
    gives = get_current_benefit(await load_current_case(district, application))
    assert gives
    assert [payment.sum for payment in gives.schedule or ()] == ["800.00", "800.00", "100.00", "100.00"]

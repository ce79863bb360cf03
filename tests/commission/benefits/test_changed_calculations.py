"""Departures, recalculations and successors of one benefit, which pays its rate from April to July 2016."""

from datetime import UTC, datetime
from typing import Any
from uuid import UUID

import pytest

from shared.case.disputes.hearing import find_latest_hearing
from shared.case.money.recalculations import get_current_benefit
from shared.contracts.hearing import ApplicantObjected
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.calculated import FIELDS, MONTHLY, apply, get_decision, recalculate, require_journal_to_agree
from tests.commission.confirmations import get_waiting_paths, hold_requests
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
    await hold_requests(district)
    assert await grant(district, application, "plain", departure_sum="700", departure="-") is None
    await hold_requests(district, on=False)
    return application


async def send(district: District, path: str, **fields: Any) -> str | None:
    response = await district.office.post(EXECUTOR, path, **fields)
    return None if response.is_success else str(response.json()["code"])


async def answer_request(district: District, answer: str, **fields: Any) -> str | None:
    [request] = (await district.office.get_json(EXECUTOR, f"{district.payments_path}/confirmations"))["waiting"]
    return await send(district, f"/confirmations/{request['id']}/{answer}", **fields)


async def get_review(district: District) -> Any:
    return await district.office.get_json(HEAD, f"{district.payments_path}/review")


async def pay_and_reduce(district: District) -> UUID:
    application = await apply(district, rate="900")
    assert await grant(district, application, "plain") is None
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
    await hold_requests(district)
    await district.lift_circumstance(0, "mistaken")
    [lifting] = await get_waiting_paths(district)
    await district.office.post_ok(HEAD, f"{lifting}/approval")
    await hold_requests(district, on=False)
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
    assert await recalculate(district, application, "2016-04-01", rate="500", replace_stated=True) is None
    assert (await get_review(district))["raised_benefits"] == []
    assert await recalculate(district, application, "2016-07-01", rate="2000") is None
    [finding] = (await get_review(district))["raised_benefits"]
    assert [(one["before"], one["total"]) for one in finding["raises"]] == [("2000.00", "3500.00")]


async def test_successor_counts_the_excess_of_a_reduction(district: District) -> None:
    old = await pay_and_reduce(district)
    successor = await create_successor(district, old)
    assert "recalculated_before" in str(await district.office.get_json(HEAD, f"/applications/{successor}/commands"))
    assert await grant(district, successor, "plain") is None
    assert await district.issue_pay_list() == []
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


async def test_only_a_head_replaces_a_stated_sum(district: District) -> None:
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year=None, decider="executor")
    for official in (EXECUTOR, HEAD):
        district.office.grants[official] += (AccountRoleGrant(role=Role.EXECUTOR, provider="akimat"),)
    application = await apply(district, rate="100")
    assert await grant(district, application, "plain", departure_sum="700", departure="-") is None
    path, change = (
        f"/determinations/{application}/recalculations",
        {"answers": {"rate": "800"}, "reasons": "-", "total_confirmed": True},
    )
    assert await send(district, path, since="2016-06-01", **change) == "stated-sum-would-be-replaced"
    assert await send(district, path, since="2016-06-01", replace_stated=True, **change) == "not-your-provider"
    assert await recalculate(district, application, "2016-06-01", rate="800", replace_stated=True) is None


async def test_stated_sum_is_replaced_only_on_request(district: District) -> None:
    application = await apply(district, rate="100")
    assert await grant(district, application, "plain", departure_sum="700", departure="-") is None
    assert await recalculate(district, application, "2016-06-01", rate="800") == "stated-sum-would-be-replaced"
    assert await recalculate(district, application, "2016-06-01", rate="800", replace_stated=True) is None
    assert await recalculate(district, application, "2016-07-01", rate="900") is None
    assert await district.get_reserved_and_owed() == ("3100.00", "0.00")
    successor = await replace_grant(district, application, "plain")
    assert await recalculate(district, successor, "2016-05-01", rate="200") == "stated-sum-would-be-replaced"


async def raise_unconfirmed(district: District) -> UUID:
    application = await apply(district, rate="900")
    assert await grant(district, application, "plain") is None
    await hold_requests(district)
    assert await recalculate(district, application, "2016-06-01", rate="100") is None
    assert await get_waiting_paths(district) == []
    assert await recalculate(district, application, "2016-04-01", rate="9000") is None
    return application


async def test_raise_is_not_paid_until_a_second_official_confirms_it(district: District) -> None:
    application = await raise_unconfirmed(district)
    [seen] = await get_waiting_paths(district)
    assert await recalculate(district, application, "2016-04-01", rate="9500") is None
    assert await send(district, f"{seen}/approval") == "confirmation-already-closed"
    await hold_requests(district, on=False)
    assert await district.issue_pay_list() == [(0, "900.00")]
    assert await send(district, f"/entitlements/{application}/payments") == "raise-not-confirmed"
    await district.office.wait_until_processed()
    assert await send(district, f"{district.payments_path}/pay-lists") == "raise-not-confirmed"
    assert await answer_request(district, "rejection", reason="-") == "raise-still-grants"
    assert await recalculate(district, application, "2016-04-01", rate="950") is None
    [path] = await get_waiting_paths(district)
    shown = str(await district.office.get_json(EXECUTOR, path))
    assert all(total in shown for total in ("3600.00", "2100.00")), shown
    assert await district.office.post_refused(HEAD, f"{path}/approval") == "second-official-needed"
    assert await answer_request(district, "approval") is None
    assert await district.issue_pay_list() == [(0, "50.00")]


async def test_successor_waits_for_the_raise_that_it_keeps(district: District) -> None:
    successor = await replace_grant(district, await raise_unconfirmed(district), "plain")
    await hold_requests(district, on=False)
    assert await district.issue_pay_list() == [(0, "900.00")]
    assert await send(district, f"/entitlements/{successor}/payments") == "raise-not-confirmed"
    assert await answer_request(district, "approval") is None
    assert await district.issue_pay_list() == [(0, "8100.00")]


async def test_each_period_has_a_form_with_its_own_answers(district: District) -> None:
    application = await apply(district, rate="900")
    assert await grant(district, application, "plain") is None
    assert await recalculate(district, application, "2016-06-01", rate="100") is None
    commands = await district.office.get_json(HEAD, f"/applications/{application}/commands")
    forms = [command["form"]["properties"] for command in commands if command["name"] == "recalculate-benefit"]
    assert [
        ([one["const"][5:7] for one in form["since"]["oneOf"]], form["answers"]["properties"]["rate"]["default"])
        for form in forms
    ] == [(["06", "07"], "100.00"), (["04", "05"], "900")]


async def test_raise_of_one_month_waits_even_if_the_total_falls(district: District) -> None:
    """April rises from 400 to 900, and the other three months fall from 600 to 100."""
    benefit = {"code": "tilted", "amount": "rate if month <= received else 1000 - rate", "times": 4, **MONTHLY}
    await district.publish_edition(False, what=[benefit], fields=FIELDS)
    application = await apply(district, rate="400")
    assert await grant(district, application, "tilted") is None
    assert await district.issue_pay_list() == [(0, "400.00")]
    await hold_requests(district)
    assert await recalculate(district, application, "2016-04-01", rate="900") is None
    await hold_requests(district, on=False)
    assert await send(district, f"/entitlements/{application}/payments") == "raise-not-confirmed"
    assert await answer_request(district, "approval") is None
    assert await district.issue_pay_list() == [(0, "500.00")]


async def test_stated_sum_below_the_calculation_needs_the_hearing(district: District) -> None:
    office, lower = district.office, {"departure_sum": "0.01", "departure": "-"}
    application, other = await apply(district, rate="900"), await apply(district, 1, rate="900")
    office.clock.at = at = datetime(2022, 4, 11, 5, tzinfo=UTC)
    assert await grant(district, other, "plain", departure_sum="901", departure="-") is None
    assert await grant(district, application, "plain", **lower) == "lower-sum-not-announced"
    path = f"/determinations/{application}"
    await office.post_ok(HEAD, f"{path}/announcements", ground="not-as-required", reasons="-")
    hearing = find_latest_hearing(await load_current_case(district, application))
    assert hearing
    text = Personal(person=application, text="Аз.")
    objection = ApplicantObjected(
        happened_at=at, announcement=hearing.announcement.id, text=text, handed_in_through="cabinet"
    )
    await office.deliver_event("intake", str(application), objection)
    assert await grant(district, application, "plain", **lower) == "not-heard-yet"
    office.clock.at = hearing.refuse_from
    assert await grant(district, application, "plain", **lower) == "objection-not-answered"
    commands = await office.get_json(HEAD, f"/applications/{application}/commands")
    [offer] = [command for command in commands if command["name"] == "grant-departing"]
    replies = dict.fromkeys(offer["form"]["properties"]["replies"]["properties"], "Ереже қате.")
    assert await grant(district, application, "plain", **lower, replies=replies) is None
    assert [one.text and one.text.text for one in (await get_decision(district, application)).answers] == [
        "Ереже қате."
    ]


async def test_recalculation_leaves_out_stopped_months_while_another_grant_has_them(district: District) -> None:
    """The second grant takes June and July, so the first gets two months of 1,200, and later all four."""
    first, second = await apply(district), await apply(district)
    assert await grant(district, first, "plain") is None
    district.set_date(6, 1)
    assert await send(district, f"/entitlements/{first}/stop", ground="moved-away", since="2016-06-01") is None
    assert await grant(district, second, "plain") is None
    assert await recalculate(district, first, "2016-04-01", rate="1200") is None
    benefit = get_current_benefit(await load_current_case(district, first))
    assert benefit.total == "2400.00"

    assert await send(district, f"/entitlements/{second}/stop", ground="moved-away", since="2016-06-01") is None
    assert await send(district, f"/entitlements/{first}/resumption", ground="moved-away", reason="-") is None
    assert await recalculate(district, first, "2016-04-01", rate="1200") is None
    district.set_date(7, 5)
    assert await district.issue_pay_list() == [(0, "4800.00")]
    await require_journal_to_agree(district)

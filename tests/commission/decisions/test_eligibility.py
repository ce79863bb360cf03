"""Conditions on grounds and benefits, and the head's departure. A rate above 2,000 is a ground of refusal."""

from typing import Any
from uuid import UUID

import pytest

from tests.commission.calculated import FIELDS, MONTHLY, apply, get_decision, list_payments
from tests.commission.confirmations import hold_requests
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import TITLE, grant

BENEFITS = [
    {"code": "plain", "amount": "rate", "times": 2, **MONTHLY},
    {"code": "small", "tenge": "10", "when": "rate < 500", **TITLE},
    {"code": "broken", "amount": "1 / (rate - rate)", **TITLE},
]
GROUNDS = [
    {"code": "rich", "when": "rate > 2000", "title": TITLE["title"], "paragraph": "§7"},
    {"code": "other", **TITLE},
]
WHY = {"departure": "Ереже қате."}


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, grounds=GROUNDS, once_a_year=None)
    return district


async def send(district: District, account: UUID, path: str, **fields: Any) -> str | None:
    response = await district.office.post(account, path, **fields)
    return None if response.is_success else str(response.json()["code"])


async def refuse(district: District, application: UUID, ground: str, **fields: Any) -> str | None:
    return await send(district, HEAD, f"/determinations/{application}/refusal", ground=ground, reasons="-", **fields)


async def list_choices(district: District, application: UUID, field: str) -> dict[str, list[str]]:
    commands = await district.office.get_json(HEAD, f"/applications/{application}/commands")
    schemas = {command["name"]: command["form"]["properties"].get(field) for command in commands}
    return {name: [one["const"] for one in schema["oneOf"]] for name, schema in schemas.items() if schema}


async def test_ground_that_holds_prevents_a_grant(district: District) -> None:
    application = await apply(district, rate="2000.01")
    problem = (await district.office.post(HEAD, f"/determinations/{application}/grant", what="plain")).json()
    assert problem["code"] == "ground-applies"
    assert "7" in problem["detail"].partition("(")[2]
    assert await refuse(district, application, "rich", **WHY) == "nothing-to-depart-from"
    assert await refuse(district, application, "rich") is None


async def test_unknown_ground_prevents_a_grant_but_no_refusal(district: District) -> None:
    application = await district.create_application(0)
    assert await grant(district, application, "small") == "answers-missing"
    assert await refuse(district, application, "rich") is None


async def test_false_ground_is_left_to_a_departure(district: District) -> None:
    application = await apply(district, rate="2000")
    choices = await list_choices(district, application, "ground")
    assert (choices["refuse-service"][0], choices["refuse-departing"]) == ("other", ["rich"])
    assert await refuse(district, application, "rich") == "ground-does-not-apply"
    assert await refuse(district, application, "rich", **WHY) is None
    [shown] = await district.office.get_json(HEAD, f"/applications/{application}/calculations")
    assert (shown["basis"], shown["outcome"], shown["departure"]) == ("decision", "grant", WHY["departure"])


async def test_correction_of_a_decision_can_depart_too(district: District) -> None:
    await district.publish_edition(False, notifies=True, what=BENEFITS, fields=FIELDS, grounds=GROUNDS)
    application = await apply(district, rate="2000")
    assert await grant(district, application, "plain") is None
    commands = await district.office.get_json(HEAD, f"/applications/{application}/commands")
    offered = {c["name"]: c["href"].partition(f"{application}/")[2] for c in commands if "departing" in c["name"]}
    assert offered == {"grant-departing": "corrections/grant", "refuse-departing": "corrections/refusal"}


async def test_benefit_is_granted_only_while_its_condition_holds(district: District) -> None:
    application = await apply(district, rate="500")
    assert (await list_choices(district, application, "what"))["grant-service"] == ["plain", "broken"]
    assert await grant(district, application, "small") == "benefit-does-not-apply"
    assert await grant(district, await apply(district, 1, rate="499"), "small") is None


async def test_failed_formula_leaves_a_refusal_and_a_departure_open(district: District) -> None:
    await district.publish_edition(False, what=BENEFITS[2:], fields=FIELDS, grounds=GROUNDS)
    refused, granted = await apply(district), await apply(district, 1)
    [shown] = await district.office.get_json(HEAD, f"/applications/{refused}/calculations")
    assert (shown["basis"], shown["outcome"]) == ("current", "incomplete")
    assert await grant(district, refused, "broken") == "calculation-failed"
    assert await refuse(district, refused, "rich") == "ground-does-not-apply"
    assert await refuse(district, refused, "other") is None
    assert await grant(district, granted, "broken", departure_sum="70", **WHY) is None
    assert await list_payments(district, granted) == [(4, "70.00")]


async def test_departure_needs_reasons_and_a_real_difference(district: District) -> None:
    application = await apply(district)
    assert await grant(district, application, "plain", departure_sum="900") == "departure-needs-reasons"
    assert await grant(district, application, "plain", **WHY) == "nothing-to-depart-from"
    assert await grant(district, application, "plain", departure_sum="1000", **WHY) == "nothing-to-depart-from"
    assert await grant(district, application, "small", departure_sum="900", **WHY) == "sum-not-calculated"
    assert await grant(district, application, "plain", departure_sum="900", **WHY) is None
    assert await list_payments(district, application) == [(4, "900.00"), (5, "900.00")]
    calculation = (await get_decision(district, application)).calculation
    assert calculation
    assert calculation.total == "2000.00"


async def test_departure_is_not_paid_until_a_second_official_confirms_it(district: District) -> None:
    application = await apply(district, rate="3000")
    await hold_requests(district)
    assert await grant(district, application, "plain", **WHY) is None
    await hold_requests(district, on=False)
    assert await send(district, EXECUTOR, f"/entitlements/{application}/payments") == "departure-not-confirmed"
    [finding] = (await district.office.get_json(HEAD, f"{district.payments_path}/review"))["departures"]
    assert (finding["total"], finding["departure"], finding["is_waiting"]) == ("6000.00", WHY["departure"], True)
    [request] = (await district.office.get_json(EXECUTOR, f"{district.payments_path}/confirmations"))["waiting"]
    path = f"/confirmations/{request['id']}"
    assert await send(district, HEAD, f"{path}/approval") == "second-official-needed"
    assert await send(district, EXECUTOR, f"{path}/rejection", reason="-") == "departure-still-grants"
    assert await send(district, EXECUTOR, f"{path}/approval") is None
    assert await district.issue_pay_list() == [(0, "3000.00")]


async def test_correction_follows_the_rules_and_withdraws_the_departure(district: District) -> None:
    await district.publish_edition(False, notifies=True, what=BENEFITS, fields=FIELDS, grounds=GROUNDS)
    application = await apply(district, rate="3000")
    await hold_requests(district)
    assert await grant(district, application, "plain", **WHY) is None
    path = f"/determinations/{application}/corrections"
    assert await send(district, HEAD, f"{path}/grant", what="plain", correction="-") == "ground-applies"
    assert await send(district, HEAD, f"{path}/refusal", ground="rich", reasons="-", correction="-") is None
    assert (await district.office.get_json(EXECUTOR, f"{district.payments_path}/confirmations"))["waiting"] == []
    assert (await district.office.get_json(HEAD, f"{district.payments_path}/review"))["departures"] == []

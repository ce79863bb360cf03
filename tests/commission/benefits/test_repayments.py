"""Money from a recipient is recorded whatever its sum. The benefit is 600 tenge a month from April to June."""

import re
from uuid import UUID

import pytest

from services.notification.cabinet.messages import build_applicant_messages
from tests.commission.calculated import apply
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.debts import pay_april, pay_until_june, post, read_totals, set_rate, stop_from
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import grant, load_current_case, replace_grant

CONFIRMED = {"reference": "ПП №17", "surplus_confirmed": True}


@pytest.fixture
async def district(office: CommissionDriver) -> District:
    return await District(office, applicant_kind="citizen").set_up()


@pytest.fixture
async def indebted(district: District) -> UUID:
    """April is paid, and then every month falls to 400."""
    application = await pay_april(district, withheld=True)
    await set_rate(district, application, 400)
    return application


async def ask_about_surplus(district: District, application: UUID, tenge: int) -> list[str]:
    """Return what is owed and what would be paid back, as the refusal states them."""
    problem = (
        await district.office.post(EXECUTOR, f"/entitlements/{application}/returns", sum=str(tenge), reference="PP-21")
    ).json()
    assert problem["code"] == "returned-too-much"
    return re.findall(r"\d+", problem["detail"])


async def test_repayment_of_a_withheld_debt_is_paid_back(district: District, indebted: UUID) -> None:
    district.set_date(5, 20)
    assert await district.issue_pay_list() == [(0, "200.00")]
    offered = await district.office.get_json(EXECUTOR, f"/entitlements/{indebted}/commands")
    assert "record-surplus" in [command["name"] for command in offered if not command["blocked"]]
    assert (
        await post(district, indebted, "returns", sum="150", reference="PP-22", on="2016-05-19", voluntary=True)
        == "debt-was-open"
    )
    assert await post(district, indebted, "returns", sum="150", on="2016-05-19", **CONFIRMED) is None
    assert await pay_until_june(district) == ["550.00"]
    assert await read_totals(district) == {"committed": 1350, "sent": 1350, "repaid": 150}


async def test_surplus_needs_a_confirmation_and_a_document(district: District, indebted: UUID) -> None:
    assert await ask_about_surplus(district, indebted, 250) == ["200", "50"]
    assert (
        await post(district, indebted, "returns", sum="250", reference="-", surplus_confirmed=True)
        == "surplus-needs-reference"
    )


async def test_surplus_is_shown_to_all_who_answer_for_it(district: District, indebted: UUID) -> None:
    office = district.office
    await hold_requests(district)
    assert await post(district, indebted, "returns", sum="250", **CONFIRMED) is None
    [request] = await get_waiting_paths(district)
    assert {line["name"]: line["value"] for line in (await office.get_json(HEAD, request))["says"]}[
        "surplus"
    ] == "50.00"
    await office.post_ok(HEAD, f"{request}/approval")
    [finding] = (await office.get_json(HEAD, f"{district.payments_path}/review"))["surpluses"]
    assert [(one["sum"], one["surplus"]) for one in finding["repayments"]] == [("250.00", "50.00")]
    assert build_applicant_messages(await load_current_case(district, indebted))[-1]["params"]["surplus"] == "50"


async def test_surplus_leaves_out_what_settles_a_write_off(district: District, indebted: UUID) -> None:
    assert await post(district, indebted, "write-offs", sum="120", reason="-") is None
    assert await ask_about_surplus(district, indebted, 250) == ["80", "50"]
    assert await post(district, indebted, "returns", sum="250", **CONFIRMED) is None
    assert await pay_until_june(district) == ["850.00"]
    assert await read_totals(district) == {"committed": 1450, "sent": 1450, "repaid": 250}


async def test_document_counts_once_in_all_cases_of_an_application(district: District) -> None:
    first = await pay_april(district)
    successor = await replace_grant(district, first, "quarter")
    await set_rate(district, successor, 400)
    assert await ask_about_surplus(district, successor, 250) == ["200", "50"]
    assert await post(district, first, "returns", sum="250", **CONFIRMED) is None
    again = CONFIRMED | {"reference": "пп № 17"}
    assert await post(district, successor, "returns", sum="250", **again) == "repayment-already-recorded"
    assert await pay_until_june(district) == ["850.00"]


async def test_surplus_of_an_unchanged_grant_agrees_with_the_journal(district: District) -> None:
    application = await pay_april(district)
    assert await post(district, application, "returns", sum="100", **CONFIRMED) is None
    assert await read_totals(district) == {"committed": 1900, "sent": 600, "due": 1300, "repaid": 100}


async def test_money_for_a_debt_is_not_paid_back_under_another_application(district: District) -> None:
    first = await pay_april(district)
    await stop_from(district, first, 4)
    second = await apply(district, rate="700")
    assert await grant(district, second, "quarter") is None
    district.set_date(5, 20)
    await district.issue_pay_list()
    assert await post(district, second, "returns", sum="600", **CONFIRMED) == "debt-is-in-another-case"
    assert await post(district, first, "returns", sum="600", **CONFIRMED) is None
    district.set_date(5, 22)
    assert await post(district, second, "returns", sum="600", **CONFIRMED) == "repayment-already-recorded"


async def test_pay_list_does_not_block_a_waiting_repayment(district: District, indebted: UUID) -> None:
    await hold_requests(district)
    assert await post(district, indebted, "returns", sum="200", reference="17") is None
    await hold_requests(district, on=False)
    assert await pay_until_june(district) == ["600.00"]
    [request] = await get_waiting_paths(district)
    await district.office.post_ok(HEAD, f"{request}/approval")
    assert await pay_until_june(district) == ["200.00"]


async def test_review_keeps_a_cancelled_surplus(district: District, indebted: UUID) -> None:
    assert await post(district, indebted, "returns", sum="250", **CONFIRMED) is None
    assert await post(district, indebted, "returns/undone", reason="-") is None
    [finding] = (await district.office.get_json(HEAD, f"{district.payments_path}/review"))["surpluses"]
    assert [(one["surplus"], one["is_cancelled"]) for one in finding["repayments"]] == [("50.00", True)]

"""Tests of the payments page and the yearly statement."""

import pytest
from starlette.responses import JSONResponse

from tests.portal.stubs import fake_token, portal_browser, stub_api

PAYMENTS = {
    "provider": "district", "short_title": "District", "due": "777.00",
    "payable": "777.00", "owed": "0.00", "disputed": "0.00",
    "counts": {"due": 1, "payable": 1}, "budgets": {}, "pay_lists": [], "accounts_withheld": False,
    "contracts": 0, "contradicted": [],
}  # fmt: skip


@pytest.mark.parametrize("is_behind", [True, False])
async def test_outdated_sum_is_left_out_and_the_page_reloads_with_its_token(is_behind: bool) -> None:
    payments = JSONResponse(PAYMENTS, headers={"Reglament-Behind": "true"} if is_behind else None)
    api, _ = stub_api(district=payments, entitlements={"items": [], "next": None}, commands=[])
    page = await portal_browser(api, session=fake_token(role="executor")).get(
        "/payments/district", params={"after": "commission:case@7"}, headers={"Accept-Language": "en"}
    )
    assert ("To be paid: 777" in page.text) != is_behind
    assert ("The sums are being recalculated" in page.text) == is_behind
    assert page.headers.get("Refresh") == ("2; url=?after=commission%3Acase%407" if is_behind else None)


async def test_unknown_tab_leads_to_the_first_one() -> None:
    api, _ = stub_api(district=PAYMENTS, entitlements=422, commands=[])
    page = await portal_browser(api, session=fake_token(role="executor")).get("/payments/district?part=old")
    assert page.headers.get("location") == "/payments/district"


async def test_contract_that_awaits_restoration_shows_no_debt_to_collect() -> None:
    contract = {"application": "1", "number": "A/1", "task": "owed", "due": "0.00", "owed": "500.00"}
    contracts = {"items": [contract | {"disputed": True, "awaits_restoration": True}], "next": None}
    empty = {"items": [], "next": None}
    api, _ = stub_api(district=PAYMENTS | {"contracts": 1}, entitlements=empty, commands=[], contracts=contracts)
    page = await portal_browser(api, session=fake_token(role="executor")).get("/payments/district?lang=en")
    assert all(words in page.text for words in ("Disputed: 500", "has not been restored yet"))
    assert not any(words in page.text for words in ("To be repaid", "owes money"))


async def test_statement_leaves_out_a_month_with_only_earmarks() -> None:
    zero = dict.fromkeys(
        ("earmarked", "committed", "sent", "paid", "returned", "due", "owed", "repaid", "written_off"), "0.00"
    )
    granted = zero | {"committed": "9.00", "due": "9.00"}
    months = [zero | {"month": "2026-08-01", "earmarked": "9.00"}, granted | {"month": "2026-09-01"}]
    statement = {"title": "District", "year": 2026, "total": granted, "benefits": [granted | {"title": "Grant"}]}
    api, _ = stub_api(statement=statement | {"months": months})
    page = await portal_browser(api, session=fake_token()).get("/payments/district/statement?lang=en")
    assert ("August" in page.text, "September" in page.text, ">+9" in page.text) == (False, True, True)

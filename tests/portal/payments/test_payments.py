"""Tests of the payments page while its read model catches up with a new pay list."""

import pytest
from starlette.responses import JSONResponse

from tests.portal.stubs import fake_token, portal_browser, stub_api

PAYMENTS = {
    "provider": "district", "title": "District", "due": "777.00", "payable": "777.00", "owed": "0.00", "disputed": "0.00",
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

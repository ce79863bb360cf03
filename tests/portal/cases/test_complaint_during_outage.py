"""A complaint can be filed in the portal while every service but intake is down."""

import pytest

from tests.browser.plain_page import PlainPage
from tests.portal.stubs import CASE_ID, COMMAND, fake_token, portal_browser, stub_api

CASE = f"/applications/{CASE_ID}"
COMPLAIN = COMMAND | {"name": "complain", "title": "File a complaint", "href": f"/api/intake/v1{CASE}/complaints"}
COMPLAIN |= {"blocked": None, "caution": None, "papers": [], "says": []}
INTAKE = {
    "/api/intake/v1/accounts/me/applications": [{"id": CASE_ID, "number": "SZK/2026/000042"}],
    f"/api/intake/v1{CASE}/commands": [COMPLAIN],
}
DOWN = dict.fromkeys(("applications", "received", "commands", "channels", "papers", "deliveries", CASE_ID), 503)


@pytest.mark.parametrize(
    ("path", "link"), [("/", f"/cases/{CASE_ID}"), (f"/cases/{CASE_ID}", f"/cases/{CASE_ID}/complain")]
)
async def test_failed_page_leads_on_to_the_complaint(path, link):
    others = {"drafts": [], "mine": {"items": []}, "security": 503}
    browser = portal_browser(stub_api(**DOWN, **INTAKE, **others)[0], session=fake_token(role="applicant"))
    response = await browser.get(path)
    assert (response.status_code, f'href="{link}"' in response.text) == (503, True)


async def test_form_needs_only_intake():
    page = PlainPage(portal_browser(stub_api(**DOWN, **INTAKE)[0], session=fake_token(role="applicant")))
    await page.goto(f"/cases/{CASE_ID}/complain")
    assert (page.response.status_code, 'name="reasons"' in page.response.text) == (200, True)

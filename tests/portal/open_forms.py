"""Opens a form whose offer the test can change before it is sent."""

from typing import Any

from starlette.responses import JSONResponse

from tests.browser.plain_page import PlainPage
from tests.portal.stubs import fake_token, portal_browser, stub_api

NOT_SENT_BEFORE = JSONResponse({"title": "No", "code": "not-sent-before"}, 412, media_type="application/problem+json")


async def open_form(offers: list[dict[str, Any]]) -> tuple[PlainPage, list[Any]]:
    api, requests = stub_api(commands=offers, refusal=NOT_SENT_BEFORE)
    page = PlainPage(portal_browser(api, session=fake_token()))
    await page.goto("/people/refuse")
    return page, requests

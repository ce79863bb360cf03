"""Tests of the pages that follow an uploaded table: its result, and the confirmation of differing names."""

from typing import Any

import httpx
from starlette.responses import JSONResponse

from services.portal.form_signing import FormSigner
from services.portal.forms import build_form_fields, build_request_body
from tests.portal.stubs import fake_token, portal_browser, stub_api

CONFIRMED_IINS = {"type": "string", "title": "Checked", "shown_after": "name-differs"}
COMMAND = {
    "name": "send-registry", "title": "Send", "method": "POST", "href": "/tables", "zone": None, "papers": [],
    "media_type": "multipart/form-data",
    "form": {"required": ["table"], "properties": {"table": {"format": "file"}, "same_people": CONFIRMED_IINS}},
}  # fmt: skip


async def send_table(answer: Any) -> httpx.Response:
    return await portal_browser(stub_api(tables=answer)[0], session=fake_token(role="executor")).post(
        "/payments/district/send-registry",
        data={"command": FormSigner(b"secret").sign("a1", COMMAND), "key": "k"},
        files={"table": ("registry.csv", b"IIN", "text/csv")},
        headers={"Accept-Language": "en"},
    )


async def test_page_says_whom_a_table_stopped_and_what_was_ignored() -> None:
    people = [{"number": "900101300017", "name": "Ким Дина"}]
    answer = {"id": "district", "after": "", "rows": 7, "stopped": 1, "people": people, "remarks": ["Column <D>"]}
    page = (await send_table(answer)).text
    for expected in ("People in the table: 7", "it has stopped: 1", "900101300017", "Ким Дина", "Column &lt;D&gt;"):
        assert expected in page


async def test_confirmation_is_offered_only_after_a_differing_name() -> None:
    for code, is_offered in (("name-differs", True), ("no-day", False)):
        errors = [{"pointer": "/file/B2", "what": "Wrong", "how": "Correct it.", "code": code}]
        response = await send_table(
            JSONResponse({"title": "No", "errors": errors}, 422, media_type="application/problem+json")
        )
        assert ('name="same_people"' in response.text) == is_offered


async def test_unticked_confirmation_asks_the_api_to_compare_names() -> None:
    schema = {"properties": {"same_person": {"type": "boolean", "shown_after": "name-not-confirmed"}}}
    fields = await build_form_fields(schema, None)
    assert build_request_body(schema, fields, {}, None) == {"same_person": False}

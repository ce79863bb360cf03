"""Closing a ranking in the portal also drafts the protocol."""

import httpx
import pytest

from services.portal.form_signing import FormSigner
from tests.portal.stubs import CASE_ID, fake_token, portal_browser, stub_api


@pytest.mark.parametrize(
    ("needs_signatures", "protocol", "commands"),
    [(True, {}, ["ranking", "protocol"]), (True, 409, ["ranking", "protocol"]), (False, {}, ["ranking"])],
)
async def test_closing_drafts_only_a_protocol_that_will_be_signed(needs_signatures, protocol, commands):
    api, requests = stub_api(ranking={"needs_signatures": needs_signatures}, protocol=protocol)
    form = {"version": FormSigner(b"secret").sign("a1", "7"), "key": "k"}
    browser = portal_browser(api, session=fake_token(role="secretary"))
    response = await browser.post(f"/sittings/{CASE_ID}/ranking/closing?lang=en", data=form)
    assert response.status_code == 303
    message = FormSigner(b"secret").verify("a1", httpx.URL(response.headers["location"]).params["done"])
    assert ("could not be drawn up" in message) == (protocol == 409)
    assert [path.rpartition("/")[2] for method, path, _ in requests if method == "POST"] == commands

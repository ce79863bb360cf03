"""Closing a ranking in the portal also drafts the protocol."""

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
    assert (await browser.post(f"/sittings/{CASE_ID}/ranking/closing", data=form)).status_code == 303
    assert [path.rpartition("/")[2] for method, path, _ in requests if method == "POST"] == commands

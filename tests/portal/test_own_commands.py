"""After a command, the portal leads to the page that shows its effect, and its lists wait for it."""

from urllib.parse import unquote

import httpx
import pytest

from services.portal.form_signing import FormSigner
from tests.portal.stubs import CASE_ID, COMMAND, fake_token, portal_browser, stub_api

AFTER = f"intake:{CASE_ID}@7"


async def send_command(name, href):
    """Return the browser, its response, and the addresses that the API gets from now on."""
    api, _ = stub_api(**{href: {"id": "other", "after": AFTER}})
    browser, addresses = portal_browser(api, session=fake_token(role="executor")), []
    command = FormSigner(b"secret").sign("a1", {**COMMAND, "name": name, "href": href})
    response = await browser.post(f"/cases/{CASE_ID}/{name}", data={"command": command, "key": "k", "reasons": "x"})

    async def record(request):
        addresses.extend(map(unquote, request.url.params.get_list("path") or [str(request.url)]))

    api.event_hooks["request"].append(record)
    return browser, response, addresses


@pytest.mark.parametrize(("page", "route"), [("/", "/notification/v1/current-work?"), ("/cases", "/v1/register?")])
@pytest.mark.parametrize(("href", "waits"), [(f"/applications/{CASE_ID}/refusal", True), ("/accounts/me", False)])
async def test_a_list_waits_for_the_users_command_on_a_case(page, route, href, waits):
    browser, _, addresses = await send_command("refuse", href)
    await browser.get(page)
    [address] = [address for address in addresses if route in address]
    assert (f"after={AFTER}" in address) == waits


async def test_an_inquiry_leads_to_the_documents_to_print():
    _, response, _ = await send_command("write-inquiry", f"/applications/{CASE_ID}/inquiries")
    url = httpx.URL(response.headers["location"])
    assert (url.path, url.params["part"]) == (f"/cases/{CASE_ID}", "papers")

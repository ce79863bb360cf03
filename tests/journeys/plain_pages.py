"""Opens a page as the user of an API client."""

import httpx

from reglament.client.client import Client
from tests.browser.plain_page import PlainPage
from tests.journeys.installation import Installation


async def open_page(installation: Installation, reader: Client, path: str) -> PlainPage:
    cookies = {"session": reader.token, "lang": "en"}
    http = httpx.AsyncClient(
        base_url=installation.url, transport=installation.transport, cookies=cookies, follow_redirects=True, timeout=60
    )
    page = PlainPage(http)
    await page.goto(path)
    return page

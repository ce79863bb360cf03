"""Waits for a filling as a browser without JavaScript does."""

import asyncio

from tests.browser.plain_page import PlainPage


async def follow_refreshes(page: PlainPage) -> None:
    while page.select("noscript meta[http-equiv=refresh]"):
        await asyncio.sleep(0.2)
        await page.reload()

"""Browser sessions of test users. Each user logs in once and then opens pages in any language and width."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from playwright.async_api import Browser, BrowserContext, Page

from reglament.demo.people import DEMO_OFFICIALS, DEMO_PASSWORD
from shared.texts.languages import Language

VIEWPORT_HEIGHT_BY_WIDTH = {360: 740, 1280: 900}
ACTION_TIMEOUT_MILLISECONDS = 20_000
PAGE_CLOSE_TIMEOUT_SECONDS = 10
"""Chromium occasionally never confirms that a page closed. Such a page is closed later with its browser context."""


@dataclass(frozen=True)
class DisplaySettings:
    """The language and screen width with which a user views the pages."""

    language: Language = "kk"
    width: int = 1280

    def __str__(self) -> str:
        return f"{self.language}-{self.width}"


@dataclass
class Visitors:
    """The browser contexts of test users, one per user.

    `numbers` maps each user's handle to their IIN; an empty handle is a user who is not logged in. `options` are passed
    to each new context.
    """

    browser: Browser
    url: str
    options: dict[str, Any] = field(default_factory=dict)
    numbers: dict[str, str] = field(default_factory=lambda: {person.handle: person.number for person in DEMO_OFFICIALS})
    _contexts: dict[str, BrowserContext] = field(default_factory=dict)

    async def get_context(self, handle: str) -> BrowserContext:
        """Return the user's browser context, logging them in on first use."""
        number = self.numbers.get(handle, "")
        if number not in self._contexts:
            self._contexts[number] = context = await self.browser.new_context(base_url=self.url, **self.options)
            context.set_default_timeout(ACTION_TIMEOUT_MILLISECONDS)
            if number:
                page = await context.new_page()
                await self.log_in(page, handle)
                await close_page(page)
        return self._contexts[number]

    async def log_in(self, page: Page, handle: str) -> None:
        await page.goto("/login")
        await self.submit_credentials(page, handle)
        await page.wait_for_url(lambda url: not url.endswith("/login"))

    async def submit_credentials(self, page: Page, handle: str) -> None:
        """Fill in and submit the login form on the current page."""
        await page.fill("[name=number]", self.numbers[handle])
        await page.fill("[name=password]", DEMO_PASSWORD)
        await page.press("[name=password]", "Enter")

    @asynccontextmanager
    async def page(self, handle: str, look: DisplaySettings) -> AsyncIterator[Page]:
        context = await self.get_context(handle)
        await context.add_cookies([{"name": "lang", "value": look.language, "url": self.url}])
        page = await context.new_page()
        await page.set_viewport_size({"width": look.width, "height": VIEWPORT_HEIGHT_BY_WIDTH[look.width]})
        try:
            yield page
        finally:
            await close_page(page)

    async def close(self) -> None:
        for context in self._contexts.values():
            await context.close()
        self._contexts.clear()


async def close_page(page: Page) -> None:
    with suppress(TimeoutError):
        async with asyncio.timeout(PAGE_CLOSE_TIMEOUT_SECONDS):
            await page.close()

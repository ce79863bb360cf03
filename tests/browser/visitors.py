"""The sessions of test users, who open pages in Chromium or over plain HTTP."""

from collections import defaultdict
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

import httpx
from playwright.async_api import Browser, Page

from reglament.demo.people import DEMO_OFFICIALS, DEMO_PASSWORD
from shared.texts.languages import Language
from tests.browser.plain_page import PlainPage

VIEWPORT_HEIGHT_BY_WIDTH = {360: 740, 1280: 900}
ACTION_TIMEOUT_MILLISECONDS = 20_000
SESSION_COOKIES = ("session", "renewal")


@dataclass(frozen=True)
class DisplaySettings:
    """How a user views the pages."""

    language: Language = "kk"
    width: int = 1280
    has_script: bool = True

    def __str__(self) -> str:
        return f"{self.language}-{self.width}"


class Visitors:
    """Test users, each logged in on first use. `numbers` maps a handle to an IIN; the empty handle is not logged in.

    A new tab costs as much as two page loads, so the users take turns at the same tabs and bring their own cookies.
    """

    def __init__(self, browser: Browser) -> None:
        self.browser = browser
        self.url = ""
        self._idle_tabs: dict[bool, list[Page]] = defaultdict(list)
        self.forget_users()

    def forget_users(self) -> None:
        """Drop all sessions. A user gets a new role only by logging in again."""
        self.numbers = {person.handle: person.number for person in DEMO_OFFICIALS}
        self._cookies: dict[str, list[Any]] = {}
        self._clients: dict[str, httpx.AsyncClient] = {}

    async def switch_site(self, url: str, transport: httpx.AsyncBaseTransport) -> None:
        """Start afresh at this URL. The tabs stay open if it is the same, because each is bound to its base URL."""
        if url != self.url:
            await self.aclose()
        self.url = url
        self._transport = transport
        self.forget_users()

    async def open_plain(self, handle: str, address: str, language: Language = "en", status: int = 200) -> PlainPage:
        """Open a page without the browser."""
        page = await self.open_blank(handle, language)
        await page.goto(address, status)
        return page

    async def open_blank(self, handle: str, language: Language) -> PlainPage:
        page = PlainPage(await self.get_client(handle))
        page.http.cookies.set("lang", language, domain=page.http.base_url.host)
        return page

    async def get_client(self, handle: str) -> httpx.AsyncClient:
        number = handle and self.numbers[handle]
        if number in self._clients:
            return self._clients[number]
        client = httpx.AsyncClient(base_url=self.url, transport=self._transport, follow_redirects=True, timeout=60)
        if number:
            credentials = self.get_credentials(handle)
            assert (await client.post("/login", data=credentials, follow_redirects=False)).status_code == 303
            self._clients[number] = client
        return client

    @asynccontextmanager
    async def page(self, handle: str, look: DisplaySettings) -> AsyncIterator[Page]:
        """Lend the user a tab in Chromium."""
        number = handle and self.numbers[handle]
        async with self._borrow_tab(look) as page:
            if number and number not in self._cookies:
                credentials = self.get_credentials(handle)
                assert (await page.request.post("/login", form=credentials, max_redirects=0)).status == 303
            language = {"name": "lang", "value": look.language, "url": self.url}
            await page.context.add_cookies([*self._cookies.get(number, ()), language])
            yield page
            if number:
                self._cookies[number] = [cookie for cookie in await page.context.cookies() if cookie["name"] != "lang"]

    @asynccontextmanager
    async def _borrow_tab(self, look: DisplaySettings) -> AsyncIterator[Page]:
        if idle := self._idle_tabs[look.has_script]:
            page = idle.pop()
        else:
            page = await self.browser.new_page(
                base_url=self.url, java_script_enabled=look.has_script, reduced_motion="reduce"
            )
            page.set_default_timeout(ACTION_TIMEOUT_MILLISECONDS)
        try:
            await resize_screen(page, look.width)
            yield page
            await page.unroute_all(behavior="ignoreErrors")
            await page.goto("about:blank")  # A live page would go on updating itself.
            await page.context.clear_cookies()
        except BaseException:
            await page.context.close()
            raise
        idle.append(page)

    def get_credentials(self, handle: str) -> dict[str, str]:
        return {"number": self.numbers[handle], "password": DEMO_PASSWORD}

    async def aclose(self) -> None:
        for tabs in self._idle_tabs.values():
            while tabs:
                await tabs.pop().context.close()


def end_session(page: PlainPage) -> None:
    for name in SESSION_COOKIES:
        del page.http.cookies[name]


async def resize_screen(page: Page, width: int) -> None:
    size = {"width": width, "height": VIEWPORT_HEIGHT_BY_WIDTH[width]}
    if page.viewport_size != size:
        await page.set_viewport_size(size)

"""The real NCALayer listens on the visitor's own machine, and the page comes from elsewhere by https. So here somebody answers
where NCALayer would, and the browser takes the page for one from the internet."""

import json
import ssl
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

import pytest
import pytest_asyncio
import websockets
from playwright.async_api import Browser, BrowserContext, Page

from reglament.demo.authority import DemonstrationAuthority
from reglament.demo.ncalayer import HELLO, answer
from reglament.demo.people import PEOPLE
from services.portal.visit import NCALAYER
from tests.browser.chromium import chromium
from tests.journeys.town import Town
from tests.support.certificates import certified
from tests.support.tunnel import by_tls

ALLOWED = ["local-network-access"]
Answer = Callable[[Any], Any]


class FarAway(NamedTuple):
    """A browser, and the pages as if they came from the internet."""

    browser: Browser
    address: str
    tls: ssl.SSLContext


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def far_away(town: Town, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[FarAway]:
    _, tls = certified(tmp_path_factory.mktemp("tls"))
    async with (
        by_tls(int(town.url.rsplit(":", 1)[1]), tls) as port,
        chromium(f"--ip-address-space-overrides=127.0.0.1:{port}=public") as browser,
    ):
        yield FarAway(browser, f"https://127.0.0.1:{port}", tls)


@asynccontextmanager
async def at_log_in(far_away: FarAway, *allowed: str) -> AsyncIterator[tuple[BrowserContext, Page]]:
    """`allowed`: to this site by the visitor."""
    context = await far_away.browser.new_context(base_url=far_away.address, ignore_https_errors=True, locale="ru")
    await context.grant_permissions([*allowed])
    page = await context.new_page()
    await page.goto("/login")
    await page.locator("[data-eds]").evaluate("(button, at) => { button.dataset.eds = at }", NCALAYER)
    await page.fill("[name=number]", PEOPLE["executor"].number)
    try:
        yield context, page
    finally:
        await context.close()


@asynccontextmanager
async def listening(far_away: FarAway, answered: Answer) -> AsyncIterator[None]:
    """Somebody where NCALayer would be."""

    async def talk(socket: Any) -> None:
        await socket.send(json.dumps(HELLO))
        async for message in socket:
            await socket.send(json.dumps(await answered(json.loads(message))))

    async with websockets.serve(talk, "127.0.0.1", 13579, ssl=far_away.tls):
        yield


async def test_one_logs_in_with_a_key_of_the_own_machine(town: Town, far_away: FarAway) -> None:
    clock = town.system.nodes["intake"].clock
    authority = DemonstrationAuthority(town.home.secret, clock)

    async def signs(message: Any) -> Any:
        return answer(message, authority, await clock.now())

    async with listening(far_away, signs), at_log_in(far_away, *ALLOWED) as (_, page):
        await page.click("[data-eds]")
        await page.get_by_text(PEOPLE["executor"].name).wait_for()


class TestThePageSaysWhatToDo:
    async def test_where_nobody_listens(self, far_away: FarAway) -> None:
        async with at_log_in(far_away, *ALLOWED) as (_, page):
            await page.click("[data-eds]")
            await page.get_by_text("NCALayer не отвечает. Запустите программу").wait_for()

    async def test_where_the_visitor_forbade_it(self, far_away: FarAway) -> None:
        """Somebody listens, so it is the browser that stands between them."""

        async def cancels(_: Any) -> Any:
            return {"status": True, "body": {}}

        async with listening(far_away, cancels), at_log_in(far_away) as (context, page):
            session = await context.new_cdp_session(page)
            denied = {"permission": {"name": "loopback-network"}, "setting": "denied"}
            await session.send("Browser.setPermission", denied)
            await page.click("[data-eds]")
            await page.get_by_text("Браузер не пускает этот сайт к NCALayer").wait_for()

    @pytest.mark.parametrize(
        ("said", "told"),
        [
            ({"status": True, "body": {}}, "Вы не подписали, ничего не отправлено"),
            ({"status": False, "code": "INVOCATION_ERROR", "message": ""}, "NCALayer не смог подписать"),
        ],
    )
    async def test_where_it_signs_nothing(self, far_away: FarAway, said: Any, told: str) -> None:
        async def refuses(_: Any) -> Any:
            return said

        async with listening(far_away, refuses), at_log_in(far_away, *ALLOWED) as (_, page):
            await page.click("[data-eds]")
            await page.get_by_text(told).wait_for()

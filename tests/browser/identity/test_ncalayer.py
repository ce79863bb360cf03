"""Browser tests of signing with NCALayer, which listens on the user's machine while the page comes over HTTPS.

A fake server listens on NCALayer's port, and the browser treats the page as coming from the internet.
"""

import json
import ssl
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

import pytest
import pytest_asyncio
import websockets
from playwright.async_api import Browser, BrowserContext, Page

from reglament.demo.certificate_authority import DemoCertificateAuthority
from reglament.demo.ncalayer import NCALAYER_GREETING_MESSAGE, handle_ncalayer_message
from reglament.demo.people import DEMO_USERS
from services.portal.visit import NCALAYER_URL
from tests.browser.chromium import launch_chromium
from tests.journeys.installation import Installation
from tests.support.certificates import create_self_signed_certificate
from tests.support.tunnel import open_tls_tunnel

LOCAL_NETWORK_PERMISSIONS = ["local-network-access"]
MessageHandler = Callable[[Any], Any]


class PublicSite(NamedTuple):
    """A browser, and the portal served over TLS as if it were on the internet."""

    browser: Browser
    address: str
    tls: ssl.SSLContext


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def public_site(
    installation: Installation, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[PublicSite]:
    _, tls = create_self_signed_certificate(tmp_path_factory.mktemp("tls"))
    async with (
        open_tls_tunnel(int(installation.url.rsplit(":", 1)[1]), tls) as port,
        launch_chromium(f"--ip-address-space-overrides=127.0.0.1:{port}=public") as browser,
    ):
        yield PublicSite(browser, f"https://127.0.0.1:{port}", tls)


@asynccontextmanager
async def open_login_page(public_site: PublicSite, *permissions: str) -> AsyncIterator[tuple[BrowserContext, Page]]:
    """Open the login page. `permissions` are those that the user has granted to the site."""
    context = await public_site.browser.new_context(base_url=public_site.address, ignore_https_errors=True, locale="ru")
    await context.grant_permissions([*permissions])
    page = await context.new_page()
    await page.goto("/login")
    await page.locator("[data-eds]").evaluate("(button, at) => { button.dataset.eds = at }", NCALAYER_URL)
    await page.fill("[name=number]", DEMO_USERS["executor"].number)
    try:
        yield context, page
    finally:
        await context.close()


@asynccontextmanager
async def fake_ncalayer(public_site: PublicSite, handler: MessageHandler) -> AsyncIterator[None]:
    """Run a fake NCALayer server that answers each message with the handler's result."""

    async def serve_socket(socket: Any) -> None:
        await socket.send(json.dumps(NCALAYER_GREETING_MESSAGE))
        async for message in socket:
            await socket.send(json.dumps(await handler(json.loads(message))))

    async with websockets.serve(serve_socket, "127.0.0.1", 13579, ssl=public_site.tls):
        yield


async def test_user_logs_in_through_ncalayer_on_their_own_machine(
    installation: Installation, public_site: PublicSite
) -> None:
    clock = installation.system.nodes["intake"].clock
    authority = DemoCertificateAuthority(installation.home.secret, clock)

    async def sign_message(message: Any) -> Any:
        assert message["args"]["signerParams"]["chain"] == []  # NCALayer does not know the demo's authority
        return handle_ncalayer_message(message, authority, await clock.now())

    async with (
        fake_ncalayer(public_site, sign_message),
        open_login_page(public_site, *LOCAL_NETWORK_PERMISSIONS) as (_, page),
    ):
        await page.click("[data-eds]")
        await page.get_by_text(DEMO_USERS["executor"].name).wait_for()


FAILED, CANCELLED = {"status": False, "code": "INVOCATION_ERROR"}, {"status": True, "body": {}}


@pytest.mark.parametrize(
    ("replies", "expected"),
    [
        ([FAILED, CANCELLED], "Вы не подписали"),
        ([{"status": False, "code": "action.canceled"}], "Вы не подписали, ничего не отправлено"),
        ([{"success": False}], "NCALayer не смог подписать"),
        pytest.param([CANCELLED], "Вы не подписали, ничего не отправлено", marks=pytest.mark.exhaustive),
        pytest.param([FAILED, FAILED], "NCALayer не смог подписать", marks=pytest.mark.exhaustive),
    ],
)
async def test_page_asks_again_without_a_time_stamp_only_after_a_failure(
    public_site: PublicSite, replies: list[Any], expected: str
) -> None:
    requests = []

    async def send_reply(message: Any) -> Any:
        requests.append(message["args"])
        return replies[len(requests) - 1]

    async with (
        fake_ncalayer(public_site, send_reply),
        open_login_page(public_site, *LOCAL_NETWORK_PERMISSIONS) as (_, page),
    ):
        signing_request = {"text": "a document", "whose": {}, "stamp": True}
        await page.route(lambda url: url.endswith("?text"), lambda route: route.fulfill(json=signing_request))
        await page.click("[data-eds]")
        await page.get_by_text(expected).wait_for()
    assert ["tsaProfile" in request["signingParams"] for request in requests] == [True, False][: len(replies)]
    assert "chain" not in requests[0]["signerParams"]


class TestNcalayerErrorMessages:
    async def test_page_explains_that_ncalayer_is_not_running(self, public_site: PublicSite) -> None:
        async with open_login_page(public_site, *LOCAL_NETWORK_PERMISSIONS) as (_, page):
            await page.click("[data-eds]")
            await page.get_by_text("NCALayer не отвечает. Запустите программу").wait_for()

    async def test_page_explains_that_the_browser_blocks_ncalayer(self, public_site: PublicSite) -> None:
        """NCALayer is running, so only the browser's denied permission blocks the connection."""

        async def cancel_signing(_: Any) -> Any:
            return {"status": True, "body": {}}

        async with fake_ncalayer(public_site, cancel_signing), open_login_page(public_site) as (context, page):
            session = await context.new_cdp_session(page)
            denied = {"permission": {"name": "loopback-network"}, "setting": "denied"}
            await session.send("Browser.setPermission", denied)
            await page.click("[data-eds]")
            await page.get_by_text("Браузер не пускает этот сайт к NCALayer").wait_for()

    @pytest.mark.exhaustive
    async def test_page_explains_that_signing_failed(self, public_site: PublicSite) -> None:
        async def send_reply(_: Any) -> Any:
            return FAILED

        async with (
            fake_ncalayer(public_site, send_reply),
            open_login_page(public_site, *LOCAL_NETWORK_PERMISSIONS) as (_, page),
        ):
            await page.click("[data-eds]")
            await page.get_by_text("NCALayer не смог подписать").wait_for()

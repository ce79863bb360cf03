"""The manual's TypeScript example, started by its own commands and used in Chromium from another origin."""

import json
import re
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest
from playwright.async_api import Browser, Page, Route, WebSocketRoute, expect

from deploy.kafka.addresses import find_free_ports
from tests.browser.example_frontend import (
    EXAMPLE,
    file_application,
    install_example,
    log_in,
    run_program,
    serve_example,
)
from tests.journeys.installation import Installation
from tests.support.messages import list_step_messages
from tests.support.whole_system import run_installation

SOURCES = sorted(EXAMPLE.glob("src/*.ts"))
FIND_UNCHECKED_TYPES_SCRIPT = """
import { readFileSync } from "node:fs";
import ts from "typescript";
const { AnyKeyword, AsExpression, NonNullExpression, TypeAssertionExpression } = ts.SyntaxKind;
const visit = (node) => {
  const isUnchecked = [AnyKeyword, AsExpression, NonNullExpression, TypeAssertionExpression].includes(node.kind);
  if (isUnchecked || node.exclamationToken) console.log(node.getSourceFile().fileName, node.getText());
  ts.forEachChild(node, visit);
};
for (const file of process.argv.slice(1)) visit(ts.createSourceFile(file, readFileSync(file, "utf8"), 99, true));
"""

pytestmark = [pytest.mark.exhaustive, pytest.mark.server, pytest.mark.own_installation]


@pytest.fixture(scope="module")
def port() -> int:
    return find_free_ports(1)[0]


@pytest.fixture(scope="module")
async def installation(port: int, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Installation]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ORIGINS", f"http://127.0.0.1:{port}")
        async with run_installation("embedded", None, tmp_path_factory.mktemp("installation")) as installation:
            yield installation


@pytest.fixture(scope="module")
async def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("example") / "frontend"
    await install_example(folder)
    return folder


@pytest.fixture(scope="module")
async def address(project: Path, installation: Installation, port: int) -> AsyncIterator[str]:
    async with serve_example(project, installation.url, port) as url:
        yield url


@pytest.fixture
async def page(browser: Browser, address: str) -> AsyncIterator[Page]:
    async with await browser.new_context(base_url=address) as context:
        yield await context.new_page()


class CabinetLink:
    """Stands between the page and the cabinet's WebSocket. It records their messages, and can be cut."""

    def __init__(self) -> None:
        self.is_up = True
        self.sent: list[dict[str, Any]] = []
        self.received: list[dict[str, Any]] = []

    async def connect(self, browser_side: WebSocketRoute) -> None:
        if not self.is_up:
            await browser_side.close()
            return
        self.browser_side, self.server_side = browser_side, browser_side.connect_to_server()
        browser_side.on_message(lambda text: (self.sent.append(json.loads(text)), self.server_side.send(text)))
        self.server_side.on_message(lambda text: (self.received.append(json.loads(text)), browser_side.send(text)))

    async def cut(self, code: int) -> None:
        self.is_up = False
        await self.browser_side.close(code=code)


async def test_example_has_no_unchecked_types(project: Path) -> None:
    script = ("node", "--input-type=module", "--eval", FIND_UNCHECKED_TYPES_SCRIPT)
    assert await run_program(project, *script, *map(str, SOURCES)) == ""
    assert [source.name for source in SOURCES if "@ts-" in source.read_text()] == []


async def test_change_during_an_outage_arrives_after_it(page: Page, installation: Installation) -> None:
    link = CabinetLink()
    await page.route_web_socket(re.compile("/api/cabinet/v1/live"), link.connect)
    await log_in(page)
    application = await file_application(page, "<b>A mill</b>")
    card, path = page.locator("article", has_text="A mill"), f"/api/intake/v1/applications/{application}"
    await expect(card.get_by_role("heading")).to_have_text(re.compile(r"KRG/2019/\d+: <b>A mill</b>"))
    await installation.wait_until_consistent(application)

    await link.cut(4401)  # The token has expired.
    await expect(page.locator("#connection")).to_have_text("Reconnecting…")
    await installation.send_ok("clerk", f"{path}/withdrawal", {})
    await installation.wait_until_consistent(application)
    state = await installation.get("head", f"/api/notification/v1/applications/{application}")
    await expect(card).not_to_contain_text(list_step_messages(state)[-1]["title"])
    link.is_up = True

    await expect(card).to_contain_text(list_step_messages(state)[-1]["title"], timeout=90_000)
    first, resumed = link.sent
    assert resumed["cursor"] in [message["cursor"] for message in link.received]
    assert resumed["token"] != first["token"]


async def test_filing_whose_response_is_lost_is_registered_once_with_its_signature(page: Page) -> None:
    filings = []

    async def lose_first_response(route: Route) -> None:
        if "idempotency-key" not in route.request.headers:
            await route.continue_()
            return
        response = await route.fetch()
        filings.append((route.request.headers["idempotency-key"], route.request.post_data_json, response.status))
        await (route.abort() if len(filings) == 1 else route.fulfill(response=response))

    await page.route("**/filing", lose_first_response)
    await log_in(page)
    await file_application(page, "A dairy")
    await expect(page.locator("#filed")).to_have_text("Your application is filed.")
    (key, body, status), repeated = filings
    assert (body["signature"].startswith("-----BEGIN CMS"), status, repeated) == (True, 200, (key, body, status))


async def test_refusal_is_shown_in_the_servers_words(page: Page) -> None:
    await page.goto("/")
    await page.get_by_label("IIN or BIN").fill("900514400218")
    await page.get_by_role("button", name="Log in").click()
    await expect(page.get_by_role("alert")).to_contain_text("digit")

"""Fixtures for the browser tests: one browser per worker, and one installation per folder."""

from collections.abc import AsyncIterator
from contextlib import aclosing

import pytest
import pytest_asyncio
from playwright.async_api import Browser, expect

from tests.browser.chromium import launch_chromium
from tests.browser.page_checks import LayoutChecker
from tests.browser.visitors import ACTION_TIMEOUT_MILLISECONDS, Visitors
from tests.journeys.installation import Installation
from tests.journeys.paper_sittings import paper_sittings  # noqa: F401 - a fixture
from tests.support.area_installations import get_area_installation
from tests.support.in_process_jobs import in_process_jobs  # noqa: F401 - a fixture
from tests.support.typesetting import skip_typesetting  # noqa: F401 - a fixture


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def browser() -> AsyncIterator[Browser]:
    expect.set_options(timeout=ACTION_TIMEOUT_MILLISECONDS)  # the default is five seconds
    async with launch_chromium() as browser:
        yield browser


@pytest.fixture(scope="session")
def layout(browser: Browser, pytestconfig: pytest.Config) -> LayoutChecker:
    return LayoutChecker(browser, is_exhaustive=pytestconfig.getoption("exhaustive"))


@pytest.fixture(scope="module")
def mode(request: pytest.FixtureRequest) -> str:
    return str(getattr(request, "param", "embedded"))


@pytest.fixture(scope="module")
def bootstrap(mode: str, request: pytest.FixtureRequest) -> str | None:
    return str(request.getfixturevalue("kafka")) if mode == "kafka" else None


@pytest.fixture(scope="module")
async def installation(
    mode: str, bootstrap: str | None, request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Installation:
    return await get_area_installation(request.node.parent, mode, bootstrap, tmp_path_factory)


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def session_visitors(browser: Browser) -> AsyncIterator[Visitors]:
    async with aclosing(Visitors(browser)) as visitors:
        yield visitors


@pytest.fixture(scope="module")
async def module_visitors(installation: Installation, session_visitors: Visitors) -> Visitors:
    """The files that share an installation also share its open tabs."""
    await session_visitors.switch_site(installation.url, installation.transport)
    return session_visitors


@pytest.fixture
async def visitors(installation: Installation, module_visitors: Visitors) -> AsyncIterator[Visitors]:
    """Users who have not logged in yet. The clock is put back after the test, because the installation is shared."""
    clock = installation.system.nodes["intake"].clock
    before = await clock.now()
    yield module_visitors
    module_visitors.forget_users()
    await clock.set_time(before)

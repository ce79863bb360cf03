"""Fixtures for the browser tests: one browser per worker, and one installation shared by all but the example cases."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio
from playwright.async_api import Browser, expect

from tests.browser.chromium import launch_chromium
from tests.browser.sample_pages import MARKUP_INPUT, SamplePage, prepare_sample_pages
from tests.browser.visitors import ACTION_TIMEOUT_MILLISECONDS, Visitors
from tests.journeys.installation import Installation
from tests.support.whole_system import run_installation


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def browser() -> AsyncIterator[Browser]:
    expect.set_options(timeout=ACTION_TIMEOUT_MILLISECONDS)  # the default is five seconds
    async with launch_chromium() as browser:
        yield browser


@pytest.fixture(scope="session")
def mode(request: pytest.FixtureRequest) -> str:
    return str(getattr(request, "param", "embedded"))


@pytest.fixture(scope="session")
def bootstrap(mode: str, request: pytest.FixtureRequest) -> str | None:
    return str(request.getfixturevalue("kafka")) if mode == "kafka" else None


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def installation(
    mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Installation]:
    async with run_installation(mode, bootstrap, tmp_path_factory.mktemp("pages")) as installation:
        yield installation


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def visitors(installation: Installation, browser: Browser) -> AsyncIterator[Visitors]:
    visitors = Visitors(browser, installation.url)
    yield visitors
    await visitors.close()


@pytest_asyncio.fixture(scope="session", loop_scope="session")
async def all_pages(installation: Installation, visitors: Visitors) -> dict[str, SamplePage]:
    """The sample data can be created only once per installation, so all tests share it, with markup as the user's text."""
    pages = await prepare_sample_pages(installation, visitors.numbers, MARKUP_INPUT)
    await visitors.close()  # users whom earlier tests logged in must log in again to get their new roles
    return pages

"""Play each procedure's hand-calculated example cases in a browser and compare the results with the expected ones."""

from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime
from typing import Any

import pytest
import pytest_asyncio
from playwright.async_api import Browser

from reglament.demo.case_runner import build_example_case_json_output, compare_case_with_expected_result
from reglament.examples.format import parse_local_time
from reglament.examples.loading import find_example_case_files, load_example_case
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.procedure.editions import load_all_editions
from shared.texts.languages import LANGUAGES
from tests.browser.case_player import BrowserCasePlayer
from tests.browser.input_methods import KeyboardInput, PointerInput
from tests.browser.visitors import VIEWPORT_HEIGHT_BY_WIDTH, DisplaySettings, Visitors
from tests.browser.walker import PageWalker
from tests.journeys.installation import Installation
from tests.support.variations import exhaustive_case
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

ALL_COUNTER_CASES = [
    (code, name)
    for code in sorted(load_all_editions())
    for name in sorted(find_example_case_files(code))
    if not name.startswith("portal-") and not code.startswith("example-2026/")
]
"""All example cases of real acts that start at the counter. Online filing is covered by test_filing.py."""
CASE_WITHOUT_JAVASCRIPT = ("karaganda-2019/new-business-ideas", "granted")
REFUSED = ("karaganda-2019/new-business-ideas", "refused")
CASES_BY_KEYBOARD = [REFUSED, ("shymkent-2019/new-business-ideas", "granted")]
EMBEDDED_SAMPLE = [CASE_WITHOUT_JAVASCRIPT]
"""`make test` clicks through this sample. `make test-all` clicks through every case in both modes."""


def with_display_settings(sample: list[tuple[str, str]]) -> list[Any]:
    """Return every case with a language and a screen width, taken in turn. Cases outside `sample` are exhaustive."""
    widths = list(VIEWPORT_HEIGHT_BY_WIDTH)
    ordered = [*sample, *(case for case in ALL_COUNTER_CASES if case not in sample)]
    looks = {case: DisplaySettings(LANGUAGES[i % 3], widths[(i + i // 2) % 2]) for i, case in enumerate(ordered)}
    return [
        (*case, looks[case]) if case in sample else exhaustive_case(*case, looks[case]) for case in ALL_COUNTER_CASES
    ]


@pytest.fixture(scope="module")
def slow_time() -> Iterator[None]:
    """Make legal time run a hundred times slower, so that each act happens within its minute even on a busy machine."""
    moved = {"to": datetime.now(UTC), "since": datetime.now(UTC)}

    async def now(_: DemonstrationClock) -> datetime:
        return moved["to"] + (datetime.now(UTC) - moved["since"]) / 100

    async def set_time(_: DemonstrationClock, moment: datetime) -> None:
        moved.update(to=moment.astimezone(UTC), since=datetime.now(UTC))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(DemonstrationClock, "now", now)
        patch.setattr(DemonstrationClock, "set_time", set_time)
        yield


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def installation(
    mode: str, bootstrap: str | None, slow_time: None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Installation]:
    """An installation whose clock is moved only by the example cases."""
    async with run_installation(mode, bootstrap, tmp_path_factory.mktemp("clicked")) as installation:
        yield installation


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def visitors(installation: Installation, browser: Browser, exhaustive: bool) -> AsyncIterator[Visitors]:
    """Browser users who log in once, after they have been granted their roles for every procedure that is played."""
    for code in load_all_editions() if exhaustive else {code for code, _ in EMBEDDED_SAMPLE}:
        await installation.get_stage(
            code, parse_local_time("2015-01-05 09:00", "Asia/Almaty")
        )  # before the first of their cases
    visitors = Visitors(browser, installation.url)
    yield visitors
    await visitors.close()


async def play_and_compare(
    installation: Installation, visitors: Visitors, code: str, name: str, look: DisplaySettings
) -> None:
    if (code, name) == CASE_WITHOUT_JAVASCRIPT:
        visitors = Visitors(visitors.browser, installation.url, {"java_script_enabled": False})
    hands = KeyboardInput() if (code, name) in CASES_BY_KEYBOARD else PointerInput()
    published, example_case = load_example_case(code, name)
    first = example_case.acts[0]
    stage = await installation.get_stage(code, parse_local_time(first.receipt or first.at, published.edition.act.zone))
    state = await BrowserCasePlayer(installation, stage, example_case, PageWalker(visitors, look, hands)).play()
    assert (
        compare_case_with_expected_result(
            build_example_case_json_output(state, published, seconds=0), published, example_case
        )
        == []
    )
    assert state["status"]["code"] == example_case.expect.outcome


@pytest.mark.parametrize("mode", ["embedded"], indirect=True, scope="session")
class TestExampleCase:
    @pytest.mark.parametrize(("code", "name", "look"), with_display_settings(EMBEDDED_SAMPLE), ids=str)
    async def test_example_case_played_in_a_browser_gives_the_expected_result(
        self, installation: Installation, visitors: Visitors, code: str, name: str, look: DisplaySettings
    ) -> None:
        await play_and_compare(installation, visitors, code, name, look)


@pytest.mark.parametrize("mode", ["kafka"], indirect=True, scope="session")
class TestExampleCaseOverKafka:
    @pytest.mark.parametrize(("code", "name", "look"), with_display_settings(sample=[]), ids=str)
    async def test_example_case_played_over_kafka_gives_the_expected_result(
        self, installation: Installation, visitors: Visitors, code: str, name: str, look: DisplaySettings
    ) -> None:
        await play_and_compare(installation, visitors, code, name, look)

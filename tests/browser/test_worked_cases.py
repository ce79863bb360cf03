"""The cases worked by hand beside each procedure's data, clicked in a browser, come out as worked."""

from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime
from typing import Any

import pytest
import pytest_asyncio
from playwright.async_api import Browser

from reglament.demo.played_case import differences, told
from reglament.demo.worked_case import instant
from reglament.demo.worked_cases import cases_of, load
from shared.kernel.demonstration_clock import DemonstrationClock
from shared.procedure.editions import load_all
from shared.texts.languages import LANGUAGES
from tests.browser.clicked import Clicked
from tests.browser.hands import Hands, Keys
from tests.browser.visitors import HEIGHTS, Look, Visitors
from tests.browser.walker import Walker
from tests.journeys.conftest import installed
from tests.journeys.town import Town
from tests.support.variations import exhaustive_case

pytestmark = pytest.mark.own_installation

EVERY = [
    (code, name) for code in sorted(load_all()) for name in sorted(cases_of(code)) if not name.startswith("portal-")
]
"""From the counter on; test_filing.py has the way from home."""
WITH_AN_EXPERTISE = ("karaganda-2019/innovation-projects", "granted")
WITHOUT_SCRIPT = ("karaganda-2019/new-business-ideas", "granted")
BY_KEYBOARD = ("shymkent-2019/new-business-ideas", "granted")
ASSISTANCE = ("sozak-2015/hardship", "granted")
REFUSED = ("karaganda-2019/new-business-ideas", "refused")
EMBEDDED_SAMPLE = [WITHOUT_SCRIPT, BY_KEYBOARD, ASSISTANCE, REFUSED]
KAFKA_SAMPLE = [WITH_AN_EXPERTISE]
"""`make test` clicks through the two samples. `make test-all` clicks through every case in both modes."""


def seen(sample: list[tuple[str, str]]) -> list[Any]:
    """Return every case with a language and a screen width, taken in turn. Cases outside `sample` are exhaustive."""
    widths = list(HEIGHTS)
    ordered = [*sample, *(case for case in EVERY if case not in sample)]
    looks = {case: Look(LANGUAGES[i % 3], widths[(i + i // 2) % 2]) for i, case in enumerate(ordered)}
    return [(*case, looks[case]) if case in sample else exhaustive_case(*case, looks[case]) for case in EVERY]


@pytest.fixture(scope="module")
def slow_time() -> Iterator[None]:
    """Legal time goes on a hundred times slower than the machine's: however busy that is, an act is done in its minute."""
    moved = {"to": datetime.now(UTC), "since": datetime.now(UTC)}

    async def now(_: DemonstrationClock) -> datetime:
        return moved["to"] + (datetime.now(UTC) - moved["since"]) / 100

    async def set_to(_: DemonstrationClock, moment: datetime) -> None:
        moved.update(to=moment.astimezone(UTC), since=datetime.now(UTC))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(DemonstrationClock, "now", now)
        patch.setattr(DemonstrationClock, "set_to", set_to)
        yield


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def town(
    mode: str, bootstrap: str | None, slow_time: None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Town]:
    """One whose clock the cases alone move."""
    async with installed(mode, bootstrap, tmp_path_factory.mktemp("clicked")) as town:
        yield town


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def visitors(town: Town, browser: Browser) -> AsyncIterator[Visitors]:
    """They log in once, with the roles that they have for every procedure."""
    for code in load_all():
        await town.stage_of(code, instant("2015-01-05 09:00", "Asia/Almaty"))  # before the first of their cases
    visitors = Visitors(browser, town.url)
    yield visitors
    await visitors.leave()


async def comes_out_as_worked(town: Town, visitors: Visitors, code: str, name: str, look: Look) -> None:
    if (code, name) == WITHOUT_SCRIPT:
        visitors = Visitors(visitors.browser, town.url, {"java_script_enabled": False})
    hands = Keys() if (code, name) == BY_KEYBOARD else Hands()
    published, worked = load(code, name)
    first = worked.acts[0]
    stage = await town.stage_of(code, instant(first.receipt or first.at, published.edition.act.zone))
    state = await Clicked(town, stage, worked, Walker(visitors, look, hands)).play()
    assert differences(told(state, published, seconds=0), published, worked) == []
    assert state["status"]["code"] == worked.expect.outcome


@pytest.mark.parametrize("mode", ["embedded"], indirect=True, scope="session")
class TestAWorkedCase:
    @pytest.mark.parametrize(("code", "name", "look"), seen(EMBEDDED_SAMPLE), ids=str)
    async def test_clicked_comes_out_as_worked_by_hand(
        self, town: Town, visitors: Visitors, code: str, name: str, look: Look
    ) -> None:
        await comes_out_as_worked(town, visitors, code, name, look)


@pytest.mark.parametrize("mode", ["kafka"], indirect=True, scope="session")
class TestAWorkedCaseOverKafka:
    @pytest.mark.parametrize(("code", "name", "look"), seen(KAFKA_SAMPLE), ids=str)
    async def test_clicked_comes_out_so_too(
        self, town: Town, visitors: Visitors, code: str, name: str, look: Look
    ) -> None:
        await comes_out_as_worked(town, visitors, code, name, look)

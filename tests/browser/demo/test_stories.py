"""A visitor opens the demo's stories, and each keeps its own time."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Iterator
from dataclasses import replace
from datetime import datetime

import pytest
import pytest_asyncio

from reglament.client.client import Client
from reglament.demo import playback
from reglament.demo.clock_reservation import reserve_demo_clock
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.stories.competition import CompetitionSender
from reglament.demo.stories.grant_office import GrantOfficeSender
from reglament.demo.stories.grant_office_plan import load_competition_plan
from services.notification.queues.sweep import escalate_overdue_actions
from shared.telemetry.recording import record_spans
from tests.browser.demo.sample_stories import SAMPLE_SIZES, WHOLE_SIZES, StorySizes, shorten_stories
from tests.browser.demo.waiting import follow_refreshes
from tests.browser.page_checks import LayoutChecker, assert_page_is_small
from tests.browser.plain_page import PlainPage
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.filing import INTAKE
from tests.journeys.installation import Installation, Json
from tests.support.waiting import eventually
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

DEMONSTRATION = "/api/demonstration/v1"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def installation(
    mode: str, bootstrap: str | None, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Installation]:
    with record_spans(None):
        async with run_installation(mode, bootstrap, tmp_path_factory.mktemp("stories")) as installation:
            yield installation


async def open_story(visitors: Visitors, person: str) -> PlainPage:
    page = await visitors.open_plain("", "/demonstration")
    await page.press(page.find(f"button[value={person}]"), {})
    await follow_refreshes(page)
    return page


async def log_in(installation: Installation, handle: str) -> Client:
    session = await installation.http.post(f"{DEMONSTRATION}/people/{handle}/sessions")
    return Client(installation.http, session.json()["token"])


async def get_play(installation: Installation) -> Json:
    return (await installation.http.get(f"{DEMONSTRATION}/plays")).json()[0]


async def wait_until_played(installation: Installation) -> None:
    async with asyncio.timeout(120):
        while (play := await get_play(installation))["state"] == "playing":
            await asyncio.sleep(0.1)
    assert play["state"] == "ended", play["problem"]


async def test_story_waits_for_a_script_that_has_the_clock(installation: Installation, monkeypatch) -> None:
    has_started = asyncio.Event()

    async def note_start(_self, _driver) -> None:
        has_started.set()

    monkeypatch.setattr(playback.ExampleCasePlayback, "_perform_scripted_actions", note_start)
    async with reserve_demo_clock(installation.operator):
        (await installation.http.post(f"{DEMONSTRATION}/stories/grant/openings")).raise_for_status()
        assert (await get_play(installation))["state"] == "playing"
        assert not has_started.is_set()
    await has_started.wait()


@pytest.mark.parametrize("mode", ["embedded", pytest.param("kafka", marks=pytest.mark.exhaustive)], indirect=True)
async def test_first_story_shows_the_cabinet_and_the_events_until_the_payment(
    installation: Installation, module_visitors: Visitors, layout: LayoutChecker, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(playback, "PAUSE_BETWEEN_ACTIONS_SECONDS", 60.0)
    async with module_visitors.page("", DisplaySettings("en")) as page:
        await page.goto("/")
        await page.get_by_role("button", name="Watch it").click()
        await page.locator("iframe").wait_for()
        await page.get_by_role("button", name="Pause").click()
        await page.get_by_role("button", name="Play").wait_for()
        cabinet = page.frame_locator("iframe")
        await cabinet.get_by_text("Checking the documents").first.wait_for()
        play = f"{DEMONSTRATION}/plays/{(await get_play(installation))['id']}"
        await installation.http.post(f"{play}/step")  # The page does not reload, so only the socket can bring the news.
        await cabinet.locator("#timeline .now", has_text="Sending the materials").wait_for()
        await page.locator(".flow", has_text="ApplicationAdmitted").wait_for()
        assert not [cookie for cookie in await page.context.cookies() if cookie["name"] == "session"]
    assert (await get_play(installation))["people"][0]["handle"] == "grant-executor"
    monkeypatch.setattr(playback, "PAUSE_BETWEEN_ACTIONS_SECONDS", 0.0)
    await installation.http.post(f"{play}/resume")
    await wait_until_played(installation)
    await installation.wait_until_consistent((await get_play(installation))["application"])

    events = {event["type"]: event for event in (await installation.http.get(f"{play}/events")).json()}
    named = [events[name] for name in ("ApplicationRegistered", "ProtocolApproved", "ContractSigned")]
    assert [(event["source"], len(event["received_by"])) for event in named] == [
        ("intake", 3),
        ("commission", 3),
        ("commission", 3),
    ]
    stage = await module_visitors.open_plain("", "/demonstration/play")
    assert_page_is_small(stage)
    await layout.assert_fits_and_is_accessible(stage)
    await layout.assert_fits(stage, 1280)
    await stage.press(stage.find("button[value=grant-applicant]"), {})
    assert "12 000 000 tenge was paid" in stage.read("section.now")
    await layout.assert_status_is_on_the_first_of_four_screens(stage)

    onlooker = await open_story(module_visitors, "operator")
    assert "reglament.payment.confirmed.v1" in onlooker.read()
    await layout.assert_fits_and_is_accessible(onlooker)
    await onlooker.follow("a[href*=/traces/]")
    await onlooker.follow("a[href*=?trace=]")  # The page opens a slow request first, and that may be a read.
    assert "POST /api/" in onlooker.read(".waterfall")
    await layout.assert_fits_and_is_accessible(onlooker)


@pytest.fixture(scope="module")
def sizes(exhaustive: bool) -> Iterator[StorySizes]:
    with pytest.MonkeyPatch.context() as patch:
        if not exhaustive:
            shorten_stories(patch)
        yield WHOLE_SIZES if exhaustive else SAMPLE_SIZES


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def grant_office(installation: Installation, module_visitors: Visitors, sizes: StorySizes) -> Client:
    """Fill the grant office, with an interruption after its first cases, and return its head."""
    with pytest.MonkeyPatch.context() as interruption:
        interruption.setattr(GrantOfficeSender, "name_experts", fail)
        assert "The filling has stopped" in (await open_story(module_visitors, "sitting-head")).read("[role=alert]")
    assert f"{sizes.agenda_items} items" in (await open_story(module_visitors, "sitting-secretary")).read()
    head = await log_in(installation, "sitting-head")
    for row in await list_register(head):
        await installation.wait_until_consistent(row["id"])
    return head


async def fail(*_: object) -> None:
    raise ConnectionError


async def list_register(head: Client, **filters: str) -> list[Json]:
    return (await head.get(f"{INTAKE}/register", limit=200, **filters))["items"]


async def test_grant_office_has_every_stage_and_keeps_its_time_in_a_later_year(
    installation: Installation, grant_office: Client, sizes: StorySizes
) -> None:
    async def count_escalated() -> int:
        pool = installation.system.nodes["notification"].store.pool
        escalated = await pool.fetch("select subject from views.queue where escalated")
        return len({task["subject"] for task in escalated} & {row["id"] for row in rows})

    rows = await list_register(grant_office)
    report = await grant_office.get(f"{INTAKE}/register/report", provider="shymkent-entrepreneurship")
    assert Counter(row["outcome"] for row in rows) == sizes.grants_by_outcome
    assert (report["totals"]["overdue"], report["totals"]["late"]) == (1, 1)
    await eventually(count_escalated)

    await installation.operator.put(f"{DEMONSTRATION}/clock", {"now": "2026-10-08T11:10:00+05:00"})
    assert await escalate_overdue_actions(installation.system.nodes["notification"]) == 0
    assert await count_escalated() == 1
    assert await grant_office.get(f"{INTAKE}/register/report", provider="shymkent-entrepreneurship") == report

    newest = max(rows, key=lambda row: row["received_at"])["id"]
    executor, refusal = await log_in(installation, "sitting-executor"), {"ground": "court-ban", "reasons": "Сот шешімі"}
    await executor.command(f"{INTAKE}/applications/{newest}/refusal", refusal)
    await installation.wait_until_consistent(newest)
    facts = await installation.operator.get(f"/api/notification/v1/facts/{newest}")
    told = next(fact["data"]["happened_at"] for fact in facts if fact["type"] == "ApplicantNotified")
    assert datetime.fromisoformat(told).date().isoformat() == "2020-11-12"


async def test_evaluation_story_opens_the_board(module_visitors: Visitors, sizes: StorySizes) -> None:
    assert len((await open_story(module_visitors, "evaluator")).select("#board tbody tr")) == sizes.evaluated_bodies
    assert len((await open_story(module_visitors, "evaluated-body")).select("#board tbody tr")) == 1


async def test_complaint_story_fills_without_the_main_office(
    installation: Installation, module_visitors: Visitors, sizes: StorySizes
) -> None:
    page = await open_story(module_visitors, "example-head")
    assert page.select("a[href*=/cases/]")
    assert len(await list_register(await log_in(installation, "example-head"))) == sizes.example_office_applications
    assert (await installation.http.get(f"{DEMONSTRATION}/office")).json()["filling"] is None


@pytest.mark.usefixtures("grant_office")
async def test_competition_story_leaves_its_sitting_to_the_visitor(
    installation: Installation, module_visitors: Visitors
) -> None:
    page = await open_story(module_visitors, "call-member")
    await page.follow("main a[href*=/sittings/]")
    await page.follow("[data-command=score]")
    assert all(
        text in page.read() for text in ("Drying mare's milk", "Materials and testing", "documents fully confirm")
    )
    for _ in range(3):
        assert not page.select("[value=call-secretary]")
        await page.submit({field.get("name"): "7" for field in page.select("main form [required]")})
    await page.submit(button="Continue as the secretary")
    assert "3 of 3 members have finished" in page.read()
    assert "A drone that monitors pastures" in page.read("#ranking")
    rows = await list_register(await log_in(installation, "call-head"))
    assert Counter(row["outcome"] for row in rows) == {"granted": 2, "running": 4}
    after_restart = CompetitionSender("call", load_competition_plan(), LoggedInDemoClients(installation.operator))
    assert await after_restart.has_last_sitting_begun()
    assert not await replace(after_restart, story="sitting").has_last_sitting_begun()

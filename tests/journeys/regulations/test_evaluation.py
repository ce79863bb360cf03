"""An evaluation across the whole installation: accounts in intake, facts and score sheet in scoring, a public
approval.
"""

import asyncio
import json
from collections import Counter
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any, get_args

import pytest

from reglament.client.client import Client
from reglament.client.verify import Verification
from reglament.demo import evaluation as demonstration
from reglament.demo.filling.jobs import FillingJob
from reglament.demo.stories.evaluation.filling import create_evaluation_accounts, fill_evaluations
from reglament.demo.stories.evaluation.story import EvaluationStory, SheetStage, load_evaluation_story
from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.evaluations import (
    CODE,
    INTAKE,
    SCORING,
    create_and_log_in,
    open_evaluation,
)
from tests.journeys.filing import create_registered_application
from tests.journeys.installation import Installation
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually
from tests.support.whole_system import run_installation

AWAITED_IN_WHOLE_STORY = {
    "facts": 2, "missing-facts": 4, "closing": 5, "sending": 4, "delivery": 4, "body": 6, "answer": 1, "approval": 3,
    "nothing": 9,
}  # fmt: skip
AWAITED_IN_SHORT_STORY = dict.fromkeys(AWAITED_IN_WHOLE_STORY, 1) | {"body": 2, "nothing": 2}
"""How many sheets of the demo story's last year wait for each step."""


async def wait_for_copied_events(installation: Installation, evaluation: str) -> list[dict[str, Any]]:
    """Wait until intake has both integration events of the evaluation (sent and approved), and return them."""
    store = installation.system.nodes["intake"].store
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while len(rows := [r for r in await store.read_integration_events_for_subjects([evaluation]) if r.origin]) < 2:
            await asyncio.sleep(0.02)
    rows = sorted(rows, key=lambda r: r.version)
    return [{"type": r.type, "origin": r.origin, "data": json.loads(r.data)} for r in rows]


class TestEvaluation:
    async def test_evaluation_goes_from_an_imported_table_to_a_published_approval(
        self, installation: Installation
    ) -> None:
        driver = await open_evaluation(installation)
        done = await driver.run_to_approval()
        assert done["after"] == f"scoring:{driver.evaluation}@2"
        sent, approved_event = await wait_for_copied_events(installation, driver.evaluation)
        expected = demonstration.load_sample_evaluations()[CODE].expect
        assert (sent["type"], sent["data"]["body"]) == ("SheetSent", driver.body)
        assert (approved_event["type"], approved_event["origin"]) == ("EvaluationApproved", "scoring")
        assert (approved_event["data"]["total"], approved_event["data"]["max"]) == (expected.total, expected.max)
        assert {r["number"]: r["points"] for r in approved_event["data"]["rows"]} == {
            n: r.points for n, r in expected.rows.items()
        }

    async def test_reporter_sees_only_their_own_organisation(self, installation: Installation) -> None:
        driver = await open_evaluation(installation)
        await driver.import_table()
        listed = await driver.authority.get(driver.path("organisations"), fresh=True)
        first, second, *_ = [o["bin"] for o in listed["items"]]
        reporter = await create_and_log_in(installation, {"role": "reporter", "body": driver.body, "provider": first})
        assert [o["bin"] for o in (await reporter.get(driver.path("organisations")))["items"]] == [first]
        at = driver.path("organisations", second)
        await installation.send_refused(reporter, at, code="not-your-organisation", status=403, method="GET")


@pytest.mark.server
async def test_email_to_the_bodys_user_delivers_the_sheet(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async with FakeSmtpServer().open() as smtp:
        monkeypatch.setenv("SMTP_HOST", "127.0.0.1")
        monkeypatch.setenv("SMTP_PORT", str(smtp.port))
        async with run_installation("embedded", None, tmp_path) as installation:
            stranger, driver = await open_evaluation(installation), await open_evaluation(installation)
            for client, address in ((stranger.body_client, "other@example.kz"), (driver.body_client, "own@example.kz")):
                await client.command(f"{INTAKE}/accounts/me/contact", {"email": address, "language": "en"})
            await driver.import_table()
            await driver.compute_and_send()

            async def is_delivered() -> bool:
                return (await driver.authority.get(driver.path()))["delivery"] == {"way": "email", "on": "2023-04-03"}

            await eventually(is_delivered)
            await create_registered_application(installation)  # Its notices must stay out of scoring's store.
            assert (await Verification(installation.operator, print, TEST_TIMEOUT_SECONDS).run())["clean"]
            copies = await installation.system.nodes["scoring"].store.pool.fetch(
                "select type from events where origin > ''"
            )
            assert [copy["type"] for copy in copies] == ["SheetMailed"]
    [mail] = [mail for mail in smtp.accepted if "Evaluation sheet" in mail["Subject"]]
    assert (mail["To"], mail["Subject"]) == ("own@example.kz", "Evaluation sheet for 2022: Enterprises")
    assert "at least until 17 April 2023" in mail.get_content()


def shorten_story(story: EvaluationStory) -> EvaluationStory:
    """Keep three of the ten bodies, and give them every stage. They also have every fault."""
    stages_by_position = {
        0: ("objected", "received", "missing", "empty"),
        2: ("approved", "agreed", "complete", "not-begun"),
        3: ("on-paper", "undelivered", "computed", "approved"),
    }
    bodies = [story.bodies[n].model_copy(update={"stages": stages}) for n, stages in stages_by_position.items()]
    assert {stage for body in bodies for stage in body.stages} == set(get_args(SheetStage))
    assert {fault for body in bodies for faults in body.faults.values() for fault in faults} == story.faults.keys()
    return story.model_copy(update={"bodies": tuple(bodies)})


async def test_demo_story_continues_after_an_interruption(
    installation: Installation, monkeypatch: pytest.MonkeyPatch, exhaustive: bool
) -> None:
    """Three commands lose their responses, and the story starts again each time. `make test-all` fills all of it."""
    story, awaited = load_evaluation_story(), AWAITED_IN_WHOLE_STORY
    if not exhaustive:
        story, awaited = shorten_story(story), AWAITED_IN_SHORT_STORY
    monkeypatch.setattr("reglament.demo.stories.evaluation.filling.load_evaluation_story", lambda: story)
    send, sent = Client.command, Counter[str]()

    async def send_and_sometimes_fail(client: Client, path: str, *args: Any, **options: Any) -> dict[str, Any]:
        result = await send(client, path, *args, **options)
        if "/evaluations/" in path and not path.endswith("/openings"):
            sent[f"{path} {args}"] += 1
            if sent.total() in (1, 3, 6):
                raise ConnectionError
        return result

    fill = partial(
        fill_evaluations, installation.system.nodes["intake"].clock, installation.operator, FillingJob("test")
    )
    await create_evaluation_accounts(installation.operator)
    monkeypatch.setattr(Client, "command", send_and_sometimes_fail)
    for _ in range(3):
        with pytest.raises(ConnectionError):
            await fill()
    assert await fill() == datetime.fromisoformat("2024-03-11T10:00+05:00")
    await fill()
    assert set(sent.values()) == {1}
    auditor = installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR))
    bins, steps = set(map(story.make_bin, story.bodies)), {}
    for year in (2022, 2023):
        bodies = (await auditor.get(f"{SCORING}/board", period=year, fresh=True))["bodies"]
        steps[year] = Counter(s["awaits"] for body in bodies if body["bin"] in bins for s in body["sheets"].values())
    assert steps == {2022: {"nothing": len(story.bodies) * len(story.parts)}, 2023: awaited}

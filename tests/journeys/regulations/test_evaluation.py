"""An evaluation across the whole installation: accounts in intake, facts and score sheet in scoring, a public
approval.
"""

import asyncio
import json
from typing import Any

from reglament.demo import evaluation as demonstration
from tests.journeys.evaluations import (
    CODE,
    create_and_log_in,
    open_evaluation,
)
from tests.journeys.installation import Installation
from tests.support.waiting import TEST_TIMEOUT_SECONDS


async def wait_for_copied_events(installation: Installation, evaluation: str) -> list[dict[str, Any]]:
    """Wait until intake has both integration events of the evaluation (sent and approved), and return them."""
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while (
            len(
                rows := await installation.system.nodes["intake"].store.read_integration_events_for_subjects(
                    [evaluation]
                )
            )
            < 2
        ):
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

"""Tests that a case whose edition has not arrived is deferred, names that edition, and blocks no other case."""

from datetime import timedelta
from uuid import uuid4

import httpx
import pytest

from services.notification.main import create_notification_app
from shared.identity.roles import Role
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import to_published_edition
from tests.notification.harness import SECRET, SIGNING_KEY, NotificationHarness, make_token
from tests.notification.story import PROVIDER, CaseStory

SELECT_AWAITED_SQL = "select awaits from held where reader = 'cabinet' and subject = $1"


@pytest.fixture
async def case_without_edition(harness: NotificationHarness, story: CaseStory) -> CaseStory:
    """A case registered under an edition that this service has not received. The process caches editions."""
    waiting = await harness.new_story()
    edition = story.published.edition
    other = edition.procedure.model_copy(update={"code": f"ideas-{uuid4().hex[:8]}"})
    waiting.published = to_published_edition(RegulationEdition(act=edition.act, procedure=other))
    await waiting.register()
    await harness.wait_until_idle()
    return waiting


class TestMissingEdition:
    async def test_case_is_deferred_and_names_the_missing_edition(
        self, harness: NotificationHarness, case_without_edition: CaseStory
    ) -> None:
        assert await harness.cabinet_row(case_without_edition) is None
        assert await harness.store.pool.fetchval(SELECT_AWAITED_SQL, case_without_edition.subject) == [
            case_without_edition.published.digest
        ]

    async def test_command_for_a_case_without_its_edition_gets_retry_after(
        self, harness: NotificationHarness, case_without_edition: CaseStory
    ) -> None:
        app = create_notification_app(harness.node, SIGNING_KEY.public_key(), SECRET)
        headers = {
            "Authorization": f"Bearer {make_token(uuid4(), Role.CHANCELLERY, provider=PROVIDER)}",
            "Idempotency-Key": str(uuid4()),
            "Accept-Language": "en",
        }
        async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test") as client:
            path = f"/api/notification/v1/applications/{case_without_edition.application}/notices"
            response = await client.post(path, json={"channel": "paper"}, headers=headers)
        assert (response.status_code, response.json()["code"]) == (409, "not-open-yet")
        assert response.headers["retry-after"] == "1"

    async def test_missing_edition_does_not_block_other_cases(
        self, harness: NotificationHarness, story: CaseStory, case_without_edition: CaseStory
    ) -> None:
        await story.register(shift=timedelta(minutes=1))
        row = await harness.cabinet_row(story)
        assert row is not None
        assert row["number"] == "KRG/2019/000001"

    async def test_case_is_projected_once_its_edition_arrives(
        self, harness: NotificationHarness, case_without_edition: CaseStory
    ) -> None:
        await case_without_edition.publish_edition()
        assert await harness.cabinet_row(case_without_edition) is not None

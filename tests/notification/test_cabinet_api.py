"""Tests of the personal cabinet's HTTP API."""

import asyncio
from collections.abc import AsyncIterator
from datetime import timedelta
from uuid import UUID, uuid4

import httpx
import pytest

from services.notification.main import create_applicant_account_api_app, create_notification_app
from shared.identity.roles import Role
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from shared.refusal import InvalidAfterQueryParameter
from shared.web.access import find_routes_without_access_rule
from shared.web.idempotency import find_routes_without_idempotency_key
from shared.web.read_your_writes import wait_for_consistency_token
from tests.notification.harness import SECRET, SIGNING_KEY, NotificationHarness, make_token
from tests.notification.story import CaseStory
from tests.support.apis import build_with_borrowed_routes
from tests.support.waiting import eventually

ALIYA = UUID(int=101)


@pytest.fixture
async def cabinet_client(harness: NotificationHarness) -> AsyncIterator[httpx.AsyncClient]:
    app = build_with_borrowed_routes(create_applicant_account_api_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test/api/cabinet/v1") as client:
        client.headers["Authorization"] = f"Bearer {make_token(ALIYA, Role.APPLICANT)}"
        yield client


class TestRoutes:
    def test_every_route_declares_roles_and_every_command_needs_an_idempotency_key(
        self, harness: NotificationHarness
    ) -> None:
        for app in (
            create_applicant_account_api_app(harness.node, SIGNING_KEY.public_key(), SECRET),
            create_notification_app(harness.node, SIGNING_KEY.public_key(), SECRET),
        ):
            assert find_routes_without_access_rule(app) == []
            assert find_routes_without_idempotency_key(app) == []
            assert app.openapi()["openapi"] == "3.1.0"


class TestReadingApplications:
    @pytest.fixture(autouse=True)
    async def two_applications(self, harness: NotificationHarness, story: CaseStory) -> None:
        self.older, self.newer, other = story, await harness.new_story(ALIYA), await harness.new_story()
        story.account = ALIYA
        await story.register()
        await self.newer.register(shift=timedelta(hours=1))
        await other.register()
        await harness.wait_until_idle()

    async def test_list_has_only_own_applications_newest_first(self, cabinet_client: httpx.AsyncClient) -> None:
        items = (await cabinet_client.get("/applications", headers={"Accept-Language": "en"})).json()["items"]
        assert [i["id"] for i in items] == [self.newer.subject, self.older.subject]
        assert items[0]["status"] == {"code": "in-progress", "title": "Under consideration"}

    async def test_application_list_is_paginated(self, cabinet_client: httpx.AsyncClient) -> None:
        first = (await cabinet_client.get("/applications?limit=1")).json()
        second = (await cabinet_client.get("/applications", params={"cursor": first["next"]})).json()
        assert [i["id"] for i in (*first["items"], *second["items"])] == [self.newer.subject, self.older.subject]
        assert second["next"] is None

    async def test_application_is_returned_with_full_state_and_etag(self, cabinet_client: httpx.AsyncClient) -> None:
        response = await cabinet_client.get(f"/applications/{self.older.subject}", headers={"Accept-Language": "ru"})
        assert (response.status_code, response.headers["ETag"], response.headers["Content-Language"]) == (
            200,
            '"1"',
            "ru",
        )
        state = response.json()
        assert state["timeline"][0]["because"] == ["Начало отсчёта: 25 ноября 2019\u202fг., 10:00"]
        assert state["total_due"] == "2020-01-10T18:30:00+06:00"
        assert [a["code"] for a in state["actions"]] == ["register"]
        assert [o["step"] for o in state["open"]] == ["check"]

    async def test_another_persons_application_is_not_found(self, cabinet_client: httpx.AsyncClient) -> None:
        cabinet_client.headers["Authorization"] = f"Bearer {make_token(uuid4(), Role.APPLICANT)}"
        response = await cabinet_client.get(f"/applications/{self.older.subject}", headers={"Accept-Language": "kk"})
        assert (response.status_code, response.json()["title"]) == (404, "Мұндай жазба табылмады")


class TestReadYourWrites:
    @pytest.fixture
    def short_wait(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr("shared.web.read_your_writes.MAX_WAIT_SECONDS", 0.1)

    async def test_read_with_after_token_waits_for_the_event(
        self, cabinet_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        story.account, story.hold_back_events = ALIYA, True
        registration = await story.register()
        after = f"intake:{story.subject}@1"
        reading = asyncio.create_task(cabinet_client.get(f"/applications/{story.subject}", params={"after": after}))
        await eventually(lambda: _is_request_waiting(harness))
        await story.deliver(registration)
        response = await reading
        assert (response.status_code, response.json()["version"]) == (200, 1)
        assert "Reglament-Behind" not in response.headers

    @pytest.mark.usefixtures("short_wait")
    async def test_response_is_marked_behind_if_the_event_does_not_arrive(
        self, cabinet_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        story.account = ALIYA
        await story.register()
        await harness.wait_until_idle()
        response = await cabinet_client.get(f"/applications/{story.subject}?after=intake:{story.subject}@2")
        assert (response.status_code, response.headers["Reglament-Behind"]) == (200, "true")

    @pytest.mark.usefixtures("short_wait")
    async def test_application_that_has_not_arrived_gives_404_with_retry_after(
        self, cabinet_client: httpx.AsyncClient, story: CaseStory
    ) -> None:
        path = f"/applications/{story.subject}"
        response = await cabinet_client.get(path, params={"after": f"intake:{story.subject}@1"})
        assert (response.status_code, response.headers["Retry-After"]) == (404, "1")
        assert "Retry-After" not in (await cabinet_client.get(path)).headers

    async def test_event_after_a_version_gap_counts_as_not_yet_projected(
        self, harness: NotificationHarness, story: CaseStory, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        await story.register()
        story.hold_back_events = True
        missing, newest = await story.admit(), await story.request_withdrawal(harness.clock.at)
        await story.deliver(newest)
        await harness.wait_until_idle()
        with monkeypatch.context() as patch:
            patch.setattr("shared.web.read_your_writes.MAX_WAIT_SECONDS", 0.01)
            assert not await wait_for_consistency_token(harness.store, "cabinet", f"intake:{story.subject}@3")
        await story.deliver(missing)
        assert await wait_for_consistency_token(harness.store, "cabinet", f"intake:{story.subject}@3")

    async def test_after_token_is_still_satisfied_after_a_rebuild(
        self, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.register()
        await harness.wait_until_idle()
        await rebuild_read_model(harness.node.read_model_projectors[0])
        assert await wait_for_consistency_token(harness.store, "cabinet", f"intake:{story.subject}@1")

    @pytest.mark.parametrize(
        "invalid_token", ["x", "intake:x@0", "intake:x@-1", "@1", "intake:x@1 ", "intake:x@9999999999"]
    )
    async def test_malformed_after_token_is_rejected(self, harness: NotificationHarness, invalid_token: str) -> None:
        with pytest.raises(InvalidAfterQueryParameter):
            await wait_for_consistency_token(harness.store, "cabinet", invalid_token)


async def _is_request_waiting(harness: NotificationHarness) -> bool:
    """Return True once a request is waiting for a commit notification."""
    await get_or_create_checkpoint(harness.store, "cabinet")
    return bool(harness.store.reader_wakeups)

"""Tests of the live cabinet WebSocket, on a real server."""

import asyncio
import json
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID, uuid4

import pytest
import uvicorn
from httpx import AsyncClient
from websockets.asyncio.client import ClientConnection, connect

from services.notification.cabinet import live, projections
from services.notification.cabinet.dispatch import ApplicationUpdatesDispatcher
from services.notification.cabinet.projections import ApplicationStateRow
from services.notification.cabinet.schemas import ApplicationStateResponse, render_application_state
from services.notification.main import create_applicant_account_api_app
from shared.identity.roles import Role
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.store.event_store import EventStore, EventStorePosition
from shared.texts.languages import Language
from shared.web.live_socket import WebSocketTimingSettings
from tests.notification.harness import SECRET, SIGNING_KEY, NotificationHarness, make_token
from tests.notification.story import CaseStory
from tests.support.apis import build_with_borrowed_routes
from tests.support.sockets import receive_frame, record_socket_expiries, renew_token, wait_for_close
from tests.support.waiting import eventually

ALIYA = UUID(int=101)
SOCKET_BUFFER_BYTES = 128 * 1024
"""Fixed, so that a state of two megabytes fills the buffers of a client that does not read."""
NO_HEARTBEAT_SETTINGS = WebSocketTimingSettings(heartbeat_seconds=600, send_seconds=30)
FAST_HEARTBEAT_SETTINGS = WebSocketTimingSettings(heartbeat_seconds=0.05, send_seconds=30)
SHORT_SEND_TIMEOUT_SETTINGS = WebSocketTimingSettings(heartbeat_seconds=600, send_seconds=0.3, close_seconds=60)


@dataclass
class CabinetServer:
    """The cabinet app running on a local port, with its dispatcher exposed for inspection."""

    port: int
    dispatcher: ApplicationUpdatesDispatcher

    @asynccontextmanager
    async def open_socket(self, **hello: str) -> AsyncIterator[ClientConnection]:
        address = f"ws://127.0.0.1:{self.port}/api/cabinet/v1/live"
        async with connect(address, max_size=None, compression=None) as ws:
            ws.transport.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, SOCKET_BUFFER_BYTES)
            await ws.send(json.dumps({"token": make_token(ALIYA, Role.APPLICANT), **hello}))
            yield ws


@asynccontextmanager
async def serve_cabinet(
    harness: NotificationHarness, settings: WebSocketTimingSettings
) -> AsyncIterator[CabinetServer]:
    app = build_with_borrowed_routes(create_applicant_account_api_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    app.state.sockets = settings
    listener = socket.create_server(("127.0.0.1", 0))
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, SOCKET_BUFFER_BYTES)
    config = uvicorn.Config(app, log_config=None, http="h11", lifespan="off")
    config.load()
    server = uvicorn.Server(config)
    server.lifespan = config.lifespan_class(config)
    await server.startup([listener])  # `serve` would sleep for 0.2 seconds when it stops
    try:
        yield CabinetServer(listener.getsockname()[1], app.state.live.dispatcher)
    finally:
        server.servers[0].close()
        await eventually(lambda: asyncio.sleep(0, not (server.server_state.tasks or server.server_state.connections)))


@pytest.fixture
async def server(harness: NotificationHarness) -> AsyncIterator[CabinetServer]:
    async with serve_cabinet(harness, NO_HEARTBEAT_SETTINGS) as served:
        yield served


async def read_until_version(ws: ClientConnection, version: int) -> dict[str, Any]:
    message = await receive_frame(ws)
    while message["version"] < version:
        message = await receive_frame(ws)
    return message


class TestLiveCabinet:
    @pytest.fixture(autouse=True)
    async def registered_application(self, harness: NotificationHarness, story: CaseStory) -> None:
        story.account = ALIYA
        await story.register()
        await harness.wait_until_idle()

    async def test_first_frame_is_the_current_state(self, server: CabinetServer, story: CaseStory) -> None:
        async with server.open_socket(language="ru") as ws:
            first = await receive_frame(ws)
        assert (first["application"], first["version"]) == (story.subject, 1)
        assert first["state"]["status"]["title"] == "На рассмотрении"
        assert [o["step"] for o in first["state"]["open"]] == ["check"]
        assert ApplicationStateResponse.model_validate(first["state"]).version == 1

    async def test_each_change_is_sent_as_a_newer_state(self, server: CabinetServer, story: CaseStory) -> None:
        async with server.open_socket() as ws:
            versions = [(await receive_frame(ws))["version"]]
            await story.admit()
            while versions[-1] < 3:  # the admission and its notice, in one frame or in two
                versions.append((await receive_frame(ws))["version"])
        assert versions in ([1, 2, 3], [1, 3])

    async def test_state_is_rendered_once_for_all_subscribers(
        self, server: CabinetServer, story: CaseStory, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        rendered_versions: list[int] = []

        def counting_render(row: ApplicationStateRow, language: Language, now: datetime) -> str:
            rendered_versions.append(row.version)
            return render_application_state(row, language, now)

        async with server.open_socket() as first, server.open_socket() as other:
            assert await receive_frame(first) == await receive_frame(other)
            monkeypatch.setattr(live, "render_application_state", counting_render)
            await story.admit()
            newest = [await read_until_version(ws, version=3) for ws in (first, other)]
        assert newest[0] == newest[1]
        assert rendered_versions.count(3) == 1

    async def test_resuming_client_gets_only_later_changes(
        self, server: CabinetServer, harness: NotificationHarness, story: CaseStory
    ) -> None:
        async with server.open_socket() as ws:
            cursor = (await receive_frame(ws))["cursor"]
        other = await harness.new_story(ALIYA)
        await other.register()
        async with server.open_socket(cursor=cursor) as ws:
            since = await receive_frame(ws)
            assert (since["application"], since["version"]) == (other.subject, 1)
            await story.admit()
            assert (await receive_frame(ws))["application"] == story.subject

    async def test_cursor_stays_valid_after_a_rebuild(
        self, server: CabinetServer, harness: NotificationHarness, story: CaseStory
    ) -> None:
        async with server.open_socket() as ws:
            cursor = (await receive_frame(ws))["cursor"]
        await rebuild_read_model(harness.node.read_model_projectors[0])
        async with server.open_socket(cursor=cursor) as ws:
            await story.admit()
            assert (await receive_frame(ws))["version"] > 1

    async def test_a_rebuild_sends_nothing_twice(
        self, server: CabinetServer, harness: NotificationHarness, story: CaseStory
    ) -> None:
        async with server.open_socket() as ws:
            await receive_frame(ws)
            await rebuild_read_model(harness.node.read_model_projectors[0])
            await story.admit()
            assert (await receive_frame(ws))["version"] > 1

    async def test_cursor_from_another_store_gives_all_states(self, server: CabinetServer, story: CaseStory) -> None:
        async with server.open_socket(cursor="ffffffff.9.9") as ws:
            assert (await receive_frame(ws))["application"] == story.subject

    async def test_applicant_receives_only_their_own_applications(
        self, server: CabinetServer, harness: NotificationHarness, story: CaseStory
    ) -> None:
        stranger = await harness.new_story()
        async with server.open_socket() as ws:
            await receive_frame(ws)
            await stranger.register()
            await harness.wait_until_idle()
            await story.admit()
            assert (await receive_frame(ws))["application"] == story.subject

    async def test_change_reaches_every_open_socket(self, server: CabinetServer, story: CaseStory) -> None:
        async with server.open_socket() as one, server.open_socket() as two, server.open_socket() as three:
            for ws in (one, two, three):
                await receive_frame(ws)
            await story.admit()
            assert {(await receive_frame(ws))["application"] for ws in (one, two, three)} == {story.subject}

    async def test_dispatcher_survives_a_read_error(
        self, server: CabinetServer, story: CaseStory, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        real_fetch, failed = projections.fetch_changed_applications, 0

        async def fail_once(
            store: EventStore, after: EventStorePosition, now: datetime
        ) -> tuple[list[ApplicationStateRow], EventStorePosition]:
            nonlocal failed
            failed += 1
            if failed == 1:
                raise ValueError
            return await real_fetch(store, after, now)

        async with server.open_socket() as ws:
            await receive_frame(ws)
            monkeypatch.setattr(projections, "fetch_changed_applications", fail_once)
            await story.admit()
            assert (await receive_frame(ws))["version"] > 1
        assert failed > 1

    async def test_stopped_dispatcher_restarts_without_missing_changes(
        self, server: CabinetServer, story: CaseStory
    ) -> None:
        async with server.open_socket() as ws:
            await receive_frame(ws)
            assert server.dispatcher.poller._task
            server.dispatcher.poller._task.cancel()
            await story.admit()
            async with server.open_socket() as another:
                await receive_frame(another)
                assert (await receive_frame(ws))["version"] > 1

    async def test_providers_official_can_subscribe_and_the_access_is_logged(
        self, server: CabinetServer, harness: NotificationHarness, story: CaseStory
    ) -> None:
        executor = uuid4()
        async with server.open_socket(token=make_token(executor, Role.EXECUTOR), application=story.subject) as ws:
            assert (await receive_frame(ws))["application"] == story.subject
        logged = await harness.store.pool.fetchrow("select account, subject, route from openings")
        assert tuple(logged or ()) == (executor, story.subject, "WEBSOCKET /live")

    async def test_official_of_another_provider_cannot_subscribe(self, server: CabinetServer, story: CaseStory) -> None:
        stranger = make_token(uuid4(), Role.EXECUTOR, provider="elsewhere")
        async with server.open_socket(token=stranger, application=story.subject) as ws:
            assert await wait_for_close(ws) == (4403, "not-your-provider")

    async def test_subscribing_to_another_persons_application_gives_not_found(
        self, server: CabinetServer, story: CaseStory
    ) -> None:
        async with server.open_socket(token=make_token(uuid4(), Role.APPLICANT), application=story.subject) as ws:
            assert await wait_for_close(ws) == (4404, "not-found")

    async def test_subscribing_to_an_unknown_application_gives_not_found(self, server: CabinetServer) -> None:
        async with server.open_socket(application=str(uuid4())) as ws:
            assert await wait_for_close(ws) == (4404, "not-found")

    async def test_the_socket_closes_when_the_token_expires(self, server: CabinetServer) -> None:
        async with server.open_socket(token=make_token(ALIYA, Role.APPLICANT, seconds=2)) as ws:
            assert await wait_for_close(ws) == (4401, "token-expired")

    async def test_renewed_token_keeps_the_socket_open(
        self, server: CabinetServer, story: CaseStory, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        expiries = record_socket_expiries(monkeypatch)
        async with server.open_socket(token=make_token(ALIYA, Role.APPLICANT, seconds=300)) as ws:
            await receive_frame(ws)
            await renew_token(ws, make_token(ALIYA, Role.APPLICANT, seconds=900), *expiries)
            await story.admit()
            assert (await receive_frame(ws))["version"] > 1

    async def test_renewed_token_of_another_account_closes_the_socket(self, server: CabinetServer) -> None:
        async with server.open_socket() as ws:
            await ws.send(json.dumps({"token": make_token(uuid4(), Role.APPLICANT)}))
            assert await wait_for_close(ws) == (4401, "token-invalid")

    async def test_socket_closes_when_the_renewed_token_lacks_the_role(
        self, server: CabinetServer, story: CaseStory
    ) -> None:
        executor = uuid4()
        async with server.open_socket(token=make_token(executor, Role.EXECUTOR), application=story.subject) as ws:
            await receive_frame(ws)
            await ws.send(json.dumps({"token": make_token(executor, Role.EXECUTOR, provider="elsewhere")}))
            assert await wait_for_close(ws) == (4403, "not-your-provider")

    async def test_later_message_without_a_token_is_ignored(self, server: CabinetServer, story: CaseStory) -> None:
        async with server.open_socket() as ws:
            for message in ("ping", "{}", b"\xff"):
                await ws.send(message)
            await receive_frame(ws)
            await story.admit()
            assert (await receive_frame(ws))["version"] > 1

    async def test_invalid_token_closes_the_socket(self, server: CabinetServer) -> None:
        async with server.open_socket(token="x") as ws:
            assert await wait_for_close(ws) == (4401, "token-invalid")

    @pytest.mark.parametrize("first", ["", "{}", "[1]", '{"token": "x", "more": 1}', b"\xff", "😀"])
    async def test_malformed_first_message_closes_the_socket(self, server: CabinetServer, first: str | bytes) -> None:
        async with connect(f"ws://127.0.0.1:{server.port}/api/cabinet/v1/live") as ws:
            await ws.send(first)
            assert (await wait_for_close(ws))[0] == 4400

    async def test_plain_http_request_gets_upgrade_required(self, server: CabinetServer) -> None:
        async with AsyncClient() as http:
            response = await http.get(f"http://127.0.0.1:{server.port}/api/cabinet/v1/live")
        assert (response.status_code, response.headers["upgrade"]) == (426, "websocket")

    async def test_idle_socket_gets_a_ping_with_its_cursor(self, harness: NotificationHarness) -> None:
        async with serve_cabinet(harness, FAST_HEARTBEAT_SETTINGS) as busy, busy.open_socket() as ws:
            while "ping" in (last := await receive_frame(ws)):  # the state may take longer than a heartbeat
                pass
            ping = await receive_frame(ws)
        assert set(ping) == {"ping", "cursor"}
        assert ping["cursor"] == last["cursor"]

    async def test_ping_moves_the_cursor_past_other_peoples_changes(self, harness: NotificationHarness) -> None:
        async with serve_cabinet(harness, FAST_HEARTBEAT_SETTINGS) as busy, busy.open_socket() as ws:
            while "ping" in (last := await receive_frame(ws)):
                pass
            await (await harness.new_story()).register()
            async with asyncio.timeout(60):
                while (ping := await receive_frame(ws))["cursor"] == last["cursor"]:
                    pass
        assert set(ping) == {"ping", "cursor"}

    async def test_slow_client_is_disconnected_with_a_resume_cursor(self, harness: NotificationHarness) -> None:
        huge_state_sql = """('{"fat":"' || repeat('x', 2000000) || '",' || substr(state, 2))"""
        await harness.store.pool.execute(f"update views.cabinet set state = {huge_state_sql}")
        async with serve_cabinet(harness, SHORT_SEND_TIMEOUT_SETTINGS) as impatient:
            async with impatient.open_socket() as ws:
                first = await receive_frame(ws)
                ws.transport.pause_reading()
                for version in range(2, 5):
                    await bump_version(harness, version)

                async def is_disconnected() -> bool:
                    return not impatient.dispatcher.poller.watchers

                await eventually(is_disconnected)
                ws.transport.resume_reading()
                code, cursor = await wait_for_close(ws)
            assert (code, cursor.split(".")[0]) == (4408, first["cursor"].split(".")[0])
            async with impatient.open_socket(cursor=cursor) as ws:
                assert (await receive_frame(ws))["version"] == 4


async def bump_version(harness: NotificationHarness, version: int) -> None:
    await harness.store.pool.execute(
        "update views.cabinet set version = $1, tx = tx + 1, position = position + 1", version
    )
    harness.store.notify_commit()
    await asyncio.sleep(0.1)

"""Tests of the live work queue WebSocket: it sends the full first page on each change, and only to its owner."""

import asyncio
from uuid import UUID

import pytest

from services.notification.main import create_notification_app
from services.notification.queues import live, my_work
from shared.identity.roles import Role
from shared.web.live_socket import WebSocketTimingSettings
from tests.notification.harness import SECRET, SIGNING_KEY, make_token
from tests.support.apis import build_with_borrowed_routes
from tests.support.sockets import open_live_socket, receive_frame, wait_for_close
from tests.support.waiting import eventually

ERLAN = UUID(int=93)
SOCKET_PATH = "/api/notification/v1/work/live"


@pytest.fixture
def app(harness, monkeypatch):
    monkeypatch.setattr(live, "MIN_UPDATE_INTERVAL_SECONDS", 0.01)
    app_under_test = build_with_borrowed_routes(create_notification_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    app_under_test.state.sockets = WebSocketTimingSettings(heartbeat_seconds=0.2)
    return app_under_test


async def test_queue_is_sent_on_connect_and_again_for_a_new_task(app, story):
    async with open_live_socket(app, SOCKET_PATH, token=make_token(ERLAN, Role.EXECUTOR), language="ru") as socket:
        assert (await receive_frame(socket))["counts"]["all"] == 0
        await story.register()
        page = await receive_frame(socket)
        async with asyncio.timeout(60):
            while "ping" in page:
                page = await receive_frame(socket)
    assert (page["counts"]["all"], page["items"][0]["title"]) == (1, "Проверка документов")


async def test_counts_and_items_come_from_the_same_snapshot(app, story, harness, monkeypatch):
    real_count_tasks = my_work.count_tasks

    async def count_then_add_task(*args):
        counts = await real_count_tasks(*args)
        monkeypatch.setattr(my_work, "count_tasks", real_count_tasks)
        await story.register()
        await eventually(lambda: harness.node.store.pool.fetchval("select exists(select from views.queue)"))
        return counts

    monkeypatch.setattr(my_work, "count_tasks", count_then_add_task)
    async with open_live_socket(app, SOCKET_PATH, token=make_token(ERLAN, Role.EXECUTOR)) as socket:
        page = await receive_frame(socket)
    assert (page["counts"]["all"], page["items"]) == (0, [])


async def test_idle_queue_socket_gets_pings(app):
    async with open_live_socket(app, SOCKET_PATH, token=make_token(ERLAN, Role.EXECUTOR)) as socket:
        assert [list(await receive_frame(socket)) for _ in range(3)] == [
            ["items", "next", "counts", "own"],
            ["ping"],
            ["ping"],
        ]


async def test_socket_gets_pings_while_only_other_queues_change(app, monkeypatch):
    async def always_notified(*_):
        await asyncio.sleep(0.01)
        return True

    monkeypatch.setattr("shared.web.live_socket.wait_for_wakeup", always_notified)
    async with open_live_socket(app, SOCKET_PATH, token=make_token(ERLAN, Role.EXECUTOR)) as socket:
        assert [list(await receive_frame(socket)) for _ in range(2)] == [["items", "next", "counts", "own"], ["ping"]]


async def test_client_may_ask_for_versions_only(app, story):
    async with open_live_socket(app, SOCKET_PATH, token=make_token(ERLAN, Role.EXECUTOR), only="version") as socket:
        assert await receive_frame(socket) == {"latest": "0"}
        await story.register()
        async with asyncio.timeout(60):
            while "ping" in (frame := await receive_frame(socket)):
                pass
    assert frame.keys() == {"latest"}
    assert frame["latest"] != "0"


async def test_role_without_a_queue_is_refused(app):
    async with open_live_socket(app, SOCKET_PATH, token=make_token(ERLAN, Role.APPLICANT)) as socket:
        assert await wait_for_close(socket) == (4403, "wrong-role")


async def test_malformed_first_message_closes_the_queue_socket(app):
    async with open_live_socket(app, SOCKET_PATH, application="x") as socket:
        assert await wait_for_close(socket) == (4400, "first message: {token, language?, only?}")

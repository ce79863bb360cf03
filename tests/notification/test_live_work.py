"""Somebody's open work over a socket: sent whole when it changes, and to nobody whose it isn't."""

from uuid import UUID

import pytest

from services.notification.main import notification_app
from services.notification.queues import live, mine
from shared.identity.roles import Role
from shared.web.live import LiveSettings
from tests.notification.conftest import KEY, SECRET, token
from tests.support.sockets import closed, frame, watching
from tests.support.waiting import eventually

ERLAN = UUID(int=93)
PATH = "/api/notification/v1/work/live"


@pytest.fixture
def app(house, monkeypatch):
    monkeypatch.setattr(live, "APART", 0.01)
    made = notification_app(house.node, KEY.public_key(), SECRET)
    made.state.sockets = LiveSettings(heartbeat_seconds=0.2)
    return made


async def test_it_comes_at_once_and_again_when_something_new_waits(app, story):
    async with watching(app, PATH, token=token(ERLAN, Role.EXECUTOR), language="ru") as socket:
        assert (await frame(socket))["counts"]["all"] == 0
        await story.registered()
        page = await frame(socket)
        while "ping" in page:
            page = await frame(socket)
    assert (page["counts"]["all"], page["items"][0]["title"]) == (1, "Проверка документов")


async def test_what_comes_while_it_is_counted_is_neither_counted_nor_listed(app, story, house, monkeypatch):
    count_work = mine.count_work

    async def overtaken(*asked):
        counted = await count_work(*asked)
        monkeypatch.setattr(mine, "count_work", count_work)
        await story.registered()
        await eventually(lambda: house.node.log.pool.fetchval("select exists(select from views.queue)"))
        return counted

    monkeypatch.setattr(mine, "count_work", overtaken)
    async with watching(app, PATH, token=token(ERLAN, Role.EXECUTOR)) as socket:
        page = await frame(socket)
    assert (page["counts"]["all"], page["items"]) == (0, [])


async def test_where_nothing_changes_there_is_a_sign_of_life(app):
    async with watching(app, PATH, token=token(ERLAN, Role.EXECUTOR)) as socket:
        assert [list(await frame(socket)) for _ in range(3)] == [["items", "next", "counts"], ["ping"], ["ping"]]


async def test_there_is_one_too_while_only_the_work_of_others_changes(app, monkeypatch):
    async def always(*_):
        return True

    monkeypatch.setattr("shared.web.live.rung", always)
    async with watching(app, PATH, token=token(ERLAN, Role.EXECUTOR)) as socket:
        assert [list(await frame(socket)) for _ in range(2)] == [["items", "next", "counts"], ["ping"]]


async def test_who_has_no_queue_is_refused(app):
    async with watching(app, PATH, token=token(ERLAN, Role.APPLICANT)) as socket:
        assert await closed(socket) == (4403, "wrong-role")


async def test_without_a_first_message_of_this_form_nothing_is_told(app):
    async with watching(app, PATH, application="x") as socket:
        assert await closed(socket) == (4400, "first message: {token, language?}")

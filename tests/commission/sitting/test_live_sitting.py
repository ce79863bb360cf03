"""The live sitting WebSocket: every reader of a sitting sees each step as it happens."""

from datetime import timedelta
from uuid import UUID, uuid4

import pytest

from services.commission.main import app as commission
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.web.live_socket import WebSocketTimingSettings
from tests.commission.office import CLERK, EXECUTOR, MEMBERS, PREFIX, PROVIDER, SECRET, TOKEN_SIGNING_KEY
from tests.support.apis import borrow_routes
from tests.support.sockets import open_live_socket, receive_frame, wait_for_close


def make_role_token(account, role, provider=PROVIDER):
    return issue_token(
        TOKEN_SIGNING_KEY,
        account=account,
        grants=(AccountRoleGrant(role=role, provider=provider),),
        language="ru",
        lifetime=timedelta(minutes=5),
    )


@pytest.fixture
def app(office):
    application = borrow_routes(commission(office.node, TOKEN_SIGNING_KEY.public_key(), SECRET))
    application.state.sockets = WebSocketTimingSettings(heartbeat_seconds=60)
    return application


async def test_member_sees_the_roll_call_and_discussion_live(office, app):
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    async with open_live_socket(
        app, f"{PREFIX}/sittings/{sitting}/live", token=make_role_token(MEMBERS[2], Role.MEMBER)
    ) as socket:
        first = await receive_frame(socket)
        assert (first["state"], first["items"][0]["note"]) == ("scheduled", None)
        await office.begin_sitting(sitting)
        assert (await receive_frame(socket))["state_name"] == "идёт"
        await office.discuss_item(sitting, application)
        assert (await receive_frame(socket))["items"][0]["note"] == "heard"


async def test_member_may_ask_for_versions_only(office, app):
    sitting = await office.convene_sitting(await office.create_admitted_application())
    path, token = f"{PREFIX}/sittings/{sitting}/live", make_role_token(MEMBERS[2], Role.MEMBER)
    async with (
        open_live_socket(app, path, token=token, only="version") as versions,
        open_live_socket(app, path, token=token) as states,
    ):
        assert await receive_frame(versions) == {"latest": str((await receive_frame(states))["version"])}
        await office.begin_sitting(sitting)
        assert await receive_frame(versions) == {"latest": str((await receive_frame(states))["version"])}


async def test_watcher_is_recorded_once_in_the_access_log(office, app):
    application, watcher = await office.create_admitted_application(), EXECUTOR
    sitting = await office.convene_sitting(application)
    async with open_live_socket(
        app, f"{PREFIX}/sittings/{sitting}/live", token=make_role_token(watcher, Role.EXECUTOR)
    ) as socket:
        await receive_frame(socket)
    query = "select account, route from openings where subject = $1"
    [log_entry] = await office.store.pool.fetch(query, str(application))
    assert tuple(log_entry) == (watcher, "WEBSOCKET /sittings/{sitting}/live")


@pytest.mark.parametrize(
    ("role", "provider", "why"),
    [
        (Role.APPLICANT, None, (4403, "wrong-role")),
        (Role.MEMBER, "elsewhere", (4403, "not-your-body")),
    ],
)
async def test_caller_without_read_access_cannot_watch_the_sitting(office, app, role, provider, why):
    sitting = await office.convene_sitting(await office.create_admitted_application())
    async with open_live_socket(
        app, f"{PREFIX}/sittings/{sitting}/live", token=make_role_token(UUID(int=99), role, provider)
    ) as socket:
        assert await wait_for_close(socket) == why


async def test_unknown_sitting_cannot_be_watched(app):
    async with open_live_socket(
        app, f"{PREFIX}/sittings/{uuid4()}/live", token=make_role_token(CLERK, Role.CHANCELLERY)
    ) as socket:
        assert await wait_for_close(socket) == (4404, "not-found")

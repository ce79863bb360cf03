"""Neither an operator nor a session that was left open can take over an account."""

from uuid import uuid4

import pytest
from httpx import Response

from reglament.client.client import Answered, Client
from shared.identity.roles import Role
from tests.intake.identity.logins import EXECUTOR_GRANT, PASSWORD, create_official, log_in_new_device
from tests.intake.intake_client import IIN, OTHER_IIN, PREFIX, IntakeClient, count_events
from tests.intake.online_applicant import OnlineApplicant
from tests.support.login_attempts import get_outcome

pytestmark = pytest.mark.usefixtures("password_only_logins")

CONTACT = {"email": "other@example.kz", "language": "en"}


async def post_as_operator(counter: IntakeClient, path: str, **body: object) -> Response:
    return await counter.post(path, body, Role.OPERATOR, provider=None, account=uuid4())


async def send(client: Client, path: str, **body: object) -> str:
    try:
        await client.command(f"{PREFIX}/accounts/me/{path}", body)
    except Answered as refusal:
        return str(refusal.problem["code"])
    return "ok"


async def test_operator_sets_no_password(counter: IntakeClient) -> None:
    account = await create_official(counter)
    refused = [
        await post_as_operator(counter, f"/accounts/{account}/password", password=PASSWORD),
        await post_as_operator(counter, "/accounts", number=OTHER_IIN, name="Дана", password=PASSWORD),
    ]
    assert [*map(get_outcome, refused)] == ["operator-may-not-set-password"] * 2


async def test_operator_gives_codes_and_addresses_only_to_officials(counter: IntakeClient) -> None:
    applicant = (await counter.get_application(await counter.register_application()))["applicant"]
    official = await create_official(counter, OTHER_IIN)
    for account, number, name, outcome in (
        (applicant["account"], IIN, applicant["name"], "account-of-citizen"),
        (official, OTHER_IIN, "Ерлан Ахметов", "ok"),
    ):
        responses = [
            await post_as_operator(counter, "/accounts/codes", number=number),
            await post_as_operator(counter, f"/accounts/{account}/codes"),
            await post_as_operator(counter, f"/accounts/{account}/contact", **CONTACT),
            await post_as_operator(counter, "/accounts", number=number, name=name, **CONTACT),
        ]
        assert [*map(get_outcome, responses)] == [outcome] * 4


async def test_role_does_not_open_a_citizens_cabinet_to_the_operator(counter: IntakeClient) -> None:
    name = (await counter.get_application(await counter.register_application()))["applicant"]["name"]
    assert (
        get_outcome(await post_as_operator(counter, "/accounts", number=IIN, name=name, grants=[EXECUTOR_GRANT]))
        == "ok"
    )
    assert get_outcome(await post_as_operator(counter, "/accounts/codes", number=IIN)) == "account-of-citizen"


async def test_stranger_gets_no_role_until_the_other_name_is_confirmed(counter: IntakeClient) -> None:
    await counter.register_application()
    body = {"number": IIN, "name": "Образцов Пётр", "grants": [EXECUTOR_GRANT]}
    assert get_outcome(await post_as_operator(counter, "/accounts", **body)) == "name-not-confirmed"
    assert await count_events(counter, "account.granted") == 0
    assert get_outcome(await post_as_operator(counter, "/accounts", **body, same_person=True)) == "ok"


async def test_new_address_needs_the_password_or_a_fresh_login(counter: IntakeClient) -> None:
    await create_official(counter)
    device = await log_in_new_device(counter)
    client = Client(counter.client, device.token)
    assert await send(client, "contact", email="own@example.kz", language="kk") == "ok"
    await device.advance_time(minutes=16)
    assert await send(client, "contact", email="own@example.kz", language="ru") == "ok"
    assert await send(client, "contact", **CONTACT) == "fresh-login-needed"
    assert await send(client, "contact", **CONTACT, password="a wrong guess") == "old-password-wrong"
    assert await send(client, "contact", **CONTACT, password=PASSWORD) == "ok"


async def test_first_password_needs_a_fresh_login(counter: IntakeClient, visitor: OnlineApplicant) -> None:
    client = Client(counter.client, (await visitor.log_in(IIN)).json()["token"])
    await counter.node.store.pool.execute("update sessions set since = since - interval '16 minutes'")
    assert await send(client, "password", new=PASSWORD) == "fresh-login-needed"


@pytest.mark.parametrize(("minutes", "outcome"), [(59, "ok"), (61, "session-over")])
async def test_officials_session_ends_after_an_idle_hour(counter: IntakeClient, minutes: int, outcome: str) -> None:
    await create_official(counter)
    device = await log_in_new_device(counter)
    await device.advance_time(minutes=minutes)
    assert get_outcome(await device.renew()) == outcome

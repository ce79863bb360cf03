"""Which access tokens intake revokes, as seen by a process that has just started."""

from uuid import UUID

import asyncpg
import pytest

from services.intake.identity.account import sessions
from services.intake.identity.account.revocations import relay_pending_token_revocations
from shared.identity.roles import Role
from shared.identity.tokens import Caller, TokenRevoked
from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.kernel.store.revocations import RevocationList
from shared.refusal import DatabaseUnavailable
from tests.intake.identity.logins import EXECUTOR_GRANT, HEAD_GRANT, NEW_PASSWORD, create_official, log_in_new_device
from tests.intake.intake_client import IIN, IntakeClient

pytestmark = pytest.mark.usefixtures("password_only_logins")


@pytest.fixture
async def account(counter: IntakeClient) -> str:
    return await create_official(counter)


async def get_roles(counter: IntakeClient, caller: Caller) -> list[Role] | None:
    """Return the roles that another process still allows the caller, or None if it refuses their token."""
    await relay_pending_token_revocations(counter.node)
    try:
        return [grant.role for grant in (await RevocationList(counter.node.vault.pool).check_caller(caller)).grants]
    except TokenRevoked:
        return None


async def test_only_the_taken_role_is_lost_and_it_can_be_granted_again(counter: IntakeClient, account: str) -> None:
    await counter.post(f"/accounts/{account}/grants", HEAD_GRANT, Role.OPERATOR)
    device = await log_in_new_device(counter)
    token_of_earlier_release = device.caller.model_copy(update={"session": None, "account_version": 0})
    await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR)
    assert await get_roles(counter, device.caller) == [Role.HEAD]
    assert await get_roles(counter, token_of_earlier_release) == [Role.HEAD]
    await counter.post(f"/accounts/{account}/grants", EXECUTOR_GRANT, Role.OPERATOR)
    await device.renew()
    assert await get_roles(counter, device.caller) == [Role.HEAD, Role.EXECUTOR]


@pytest.mark.usefixtures("account")
async def test_new_password_revokes_the_tokens_of_all_other_sessions(counter: IntakeClient) -> None:
    device, phone = await log_in_new_device(counter), await log_in_new_device(counter)
    await device.change_password()
    assert await get_roles(counter, phone.caller) is None
    assert await get_roles(counter, device.caller) == [Role.EXECUTOR]
    await phone.log_in(password=NEW_PASSWORD)
    assert await get_roles(counter, phone.caller) == [Role.EXECUTOR]


async def test_login_that_overlaps_a_password_change_is_revoked(counter: IntakeClient, account: str) -> None:
    caller = (await log_in_new_device(counter)).caller
    await counter.post(f"/accounts/{account}/password", {"password": NEW_PASSWORD}, Role.OPERATOR)
    await relay_pending_token_revocations(counter.node)
    assert await get_roles(counter, caller.model_copy(update={"session": UUID(int=7)})) is None


@pytest.mark.usefixtures("account")
async def test_reused_refresh_token_revokes_the_access_token(counter: IntakeClient) -> None:
    device = await log_in_new_device(counter)
    stolen = device.renewal
    await device.renew()
    await device.renew()
    assert await get_roles(counter, device.caller) == [Role.EXECUTOR]
    await device.renew(stolen)
    assert await get_roles(counter, device.caller) is None


@pytest.mark.usefixtures("account")
async def test_session_over_the_limit_keeps_its_access_token_until_the_holder_ends_it(
    counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sessions, "MAX_SESSIONS_PER_ACCOUNT", 1)
    first, second = await log_in_new_device(counter), await log_in_new_device(counter)
    assert await get_roles(counter, first.caller) == [Role.EXECUTOR]
    await second.end("others")
    assert await get_roles(counter, first.caller) is None


@pytest.mark.usefixtures("account")
async def test_opening_the_account_again_revokes_tokens_only_for_another_password(counter: IntakeClient) -> None:
    device = await log_in_new_device(counter)
    await create_official(counter)
    assert await get_roles(counter, device.caller) == [Role.EXECUTOR]
    await counter.post("/accounts", {"number": IIN, "name": "Ерлан Сағатов", "password": NEW_PASSWORD}, Role.OPERATOR)
    assert await get_roles(counter, device.caller) is None


async def test_erasure_revokes_the_tokens(counter: IntakeClient, account: str) -> None:
    device = await log_in_new_device(counter)
    await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR)
    assert await get_roles(counter, device.caller) == []
    assert (await counter.post(f"/persons/{account}/erasure", None, Role.OPERATOR)).is_success
    assert await get_roles(counter, device.caller) is None


@pytest.mark.usefixtures("account")
async def test_only_a_token_without_a_session_works_while_the_list_cannot_be_read(counter: IntakeClient) -> None:
    async def fail_to_connect() -> asyncpg.Connection:
        raise ConnectionRefusedError

    revocations, caller = (
        RevocationList(DatabaseConnectionPool(1, fail_to_connect)),
        (await log_in_new_device(counter)).caller,
    )
    with pytest.raises(DatabaseUnavailable):
        await revocations.check_caller(caller)
    command_line = caller.model_copy(update={"session": None})
    assert await revocations.check_caller(command_line) == command_line

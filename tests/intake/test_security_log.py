"""The entries that intake writes to the security log."""

import json
from typing import Any

import asyncpg
import pytest

from shared.identity.roles import Role
from shared.kernel.store.security_log import LoginWay, SecurityEntryKind, write_security_entry
from tests.intake.intake_client import IntakeClient
from tests.intake.test_sessions import EXECUTOR_GRANT, create_official


async def read_entries(counter: IntakeClient) -> list[dict[str, Any]]:
    rows = await counter.node.store.pool.fetch("select row_to_json(security_log)::text from security_log order by at")
    return [json.loads(row[0]) for row in rows]


async def test_grant_and_password_are_recorded_with_actor_and_source(counter: IntakeClient) -> None:
    account = await create_official(counter)
    await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR, provider=None)
    entries = await read_entries(counter)
    assert [(e["kind"], e["details"]) for e in entries] == [
        ("role-granted", EXECUTOR_GRANT),
        ("password-set", {}),
        ("role-revoked", EXECUTOR_GRANT),
    ]
    assert {(e["subject"], e["source"]) for e in entries} == {(account, "127.0.0.1")}
    assert all(e["actor"] for e in entries)


@pytest.mark.parametrize("statement", ["delete from security_log", "update security_log set keep_until = now()"])
async def test_service_cannot_change_an_entry(counter: IntakeClient, statement: str) -> None:
    await write_security_entry(counter.node.store.pool, SecurityEntryKind.LOGIN_FAILED, way=LoginWay.PASSWORD)
    with pytest.raises(asyncpg.InsufficientPrivilegeError):
        await counter.node.store.pool.execute(statement)
    assert [(e["kind"], e["way"]) for e in await read_entries(counter)] == [("login-failed", "password")]

"""The entries that intake writes to the security log."""

import json
from datetime import timedelta
from itertools import chain
from typing import Any
from uuid import uuid4

import asyncpg
import pytest

from services.portal.identity.logs.security_log import ENTRY_KINDS_BY_FILTER_OPTION
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.store.security_log import (
    INSERT_SECURITY_ENTRIES_SQL,
    LoginWay,
    SecurityEntryKind,
    build_security_entry,
    delete_expired_security_entries,
    serialize_security_entries,
    write_security_entry,
)
from shared.refusal import NotFound
from shared.texts.texts import load_display_names
from shared.web import refusal_log
from tests.intake.identity.logins import EXECUTOR_GRANT, create_official
from tests.intake.intake_client import PREFIX, IntakeClient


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


async def test_only_entries_older_than_three_years_are_deleted(counter: IntakeClient) -> None:
    pool, entry = counter.node.store.pool, build_security_entry(SecurityEntryKind.LOGIN, None, None, None, {})
    aged = [
        entry._replace(id=uuid4(), keep_until=entry.keep_until - timedelta(days=days), details={"days": str(days)})
        for days in (3 * 365, 3 * 365 + 2)
    ]
    await pool.execute(INSERT_SECURITY_ENTRIES_SQL % 1, serialize_security_entries(aged))
    await delete_expired_security_entries(pool)
    assert [e["details"] for e in await read_entries(counter)] == [{"days": "1095"}]


async def test_refused_command_leaves_no_entry_of_a_grant(counter: IntakeClient) -> None:
    async def grant_and_fail(work: UnitOfWork) -> str:
        work.record_security_log_entry(SecurityEntryKind.ROLE_GRANTED)
        raise NotFound

    with pytest.raises(NotFound):
        await counter.node.execute_command(grant_and_fail, SYSTEM_ACTOR)
    assert await read_entries(counter) == []


async def test_refusals_of_one_account_are_recorded_up_to_a_limit(counter: IntakeClient, monkeypatch) -> None:
    monkeypatch.setattr(refusal_log, "MAX_LOG_ENTRIES_PER_CALLER", 2)
    forged_marker = {"Reglament-Optional": "127.0.0.1 0"}
    first, second = (counter.auth_headers(Role.EXECUTOR, account=uuid4()) | forged_marker for _ in range(2))
    for headers in (first, first, first, first, first, second):
        assert (await counter.client.get(f"{PREFIX}/accounts/{uuid4()}", headers=headers)).status_code == 403
    kinds = [e["kind"] for e in await read_entries(counter)]
    assert kinds == ["access-refused", "access-refused", "refusals-omitted", "access-refused"]


def test_anonymous_refusals_from_many_addresses_share_a_limit() -> None:
    quota = refusal_log.DeniedAccessLogQuota()
    recorded = [quota.choose_log_entry_kind(None, f"2001:db8::{n:x}", "a route") for n in range(2000)]
    assert len([*filter(None, recorded)]) == refusal_log.MAX_ANONYMOUS_LOG_ENTRIES + 1
    assert quota.choose_log_entry_kind(uuid4(), "2001:db8::1", "a route") == SecurityEntryKind.ACCESS_REFUSED


def test_every_kind_and_way_has_a_title_and_every_kind_a_filter() -> None:
    assert {*SecurityEntryKind, *LoginWay} <= load_display_names("security_log").keys()
    assert sorted(chain(*ENTRY_KINDS_BY_FILTER_OPTION.values())) == sorted(SecurityEntryKind)


@pytest.mark.parametrize(
    ("name", "time", "what"),
    [
        ("since", "0001-01-01T00:00:00+06:00", "The date is too early"),
        ("until", "9999-12-31T23:00:00-06:00", "The date is too late"),
    ],
)
async def test_time_out_of_range_names_its_parameter(counter: IntakeClient, name: str, time: str, what: str) -> None:
    refused = await counter.get("/security-log", Role.AUDITOR, provider=None, **{name: time})
    assert [(e["in"], e["pointer"], e["what"]) for e in refused.json()["errors"]] == [("query", f"/{name}", what)]
    in_range = await counter.get("/security-log", Role.AUDITOR, provider=None, **{name: time[:-6] + "Z"})
    assert in_range.status_code == 200

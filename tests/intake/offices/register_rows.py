"""Writes rows directly into the register, for tests of the reports."""

from datetime import date, datetime, time, timedelta
from typing import Any
from uuid import uuid4

from pydantic_core import to_json

from shared.identity.roles import Role
from shared.procedure.editions import load_all_editions
from tests.intake.intake_client import MONDAY, PREFIX, IntakeClient

HARDSHIP, SOZAK = "sozak-2015/hardship", "sozak-social"
YESTERDAY, TOMORROW = MONDAY - timedelta(days=1), MONDAY + timedelta(days=1)
INSERT_ROWS_SQL = "insert into views.register select * from json_populate_recordset(null::views.register, $1::json)"
INSERT_SEARCH_ROWS_SQL = """insert into views.applications(
    subject, person, number, provider, procedure, edition, received_at, state, status, open, words, office, earlier)
  select subject, person, subject, provider, procedure, edition, received_at, outcome, outcome, '{}', '{}', provider, '{}'
  from views.register on conflict do nothing"""
EDITIONS = load_all_editions()


def build_row(outcome: str, received: str = "2019-11-04", procedure: str = HARDSHIP, **columns: Any) -> dict[str, Any]:
    day, published = date.fromisoformat(received), EDITIONS[procedure]
    end = (
        {} if outcome == "running" else {"ended_on": day + timedelta(days=8), "ended_at": YESTERDAY, "working_days": 6}
    )
    identity = {"subject": uuid4(), "person": uuid4(), "name_key": "", "unanswered": False, "offices": []}
    identity |= {"heard": False, "has_open_complaint": False, "channel": "paper", "words": []}
    service = {
        "procedure": procedure,
        "edition": published.digest,
        "provider": published.edition.procedure.provider.code,
    }
    receipt = {"received_on": day, "received_at": datetime.combine(day, time(6), MONDAY.tzinfo)}
    return {**identity, **service, **receipt, "outcome": outcome, **end, **columns}


async def insert_rows(counter: IntakeClient, *rows: dict[str, Any]) -> None:
    await counter.node.store.pool.execute(INSERT_ROWS_SQL, to_json(rows).decode())
    await counter.node.store.pool.execute(INSERT_SEARCH_ROWS_SQL)


async def fetch_as_head(counter: IntakeClient, path: str, **params: str) -> Any:
    headers = counter.auth_headers(Role.HEAD, SOZAK) | {"Accept-Language": "en"}
    return (await counter.client.get(PREFIX + path, headers=headers, params=params)).raise_for_status().json()

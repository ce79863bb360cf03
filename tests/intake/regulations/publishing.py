"""Publishes acts, regional copies and calls as the operator."""

from typing import Any
from uuid import uuid4

from httpx import Response

from shared.identity.roles import Role
from tests.intake.intake_client import PREFIX, IntakeClient

COUNT_PUBLISHED_SQL = "select count(*) from events where type in ('EditionPublished', 'ActPapersPublished')"
GRANTS_PROCEDURE = "shymkent-2019/new-business-ideas"
"""A procedure with calls from 4 to 15 November 2019 and from 3 February 2020."""
NEW_CALL = {"opens": "2019-11-25T09:00:00+06:00", "closes": "2019-12-06T18:00:00+06:00"}
REGION_DETAILS = {
    "code": "abai-2019",
    "name": {"kk": "Абай басқармасы", "ru": "Управление Абая", "en": "Department of Abai"},
    "prefix": "ABA",
    "number": "12/3",
    "adopted": "2019-10-01",
    "registered": "2019-10-08",
    "registered_as": "7001",
    "since": "2019-11-01",
}


async def upload_act(
    counter: IntakeClient, archive: bytes, route: str = "/acts", role: Role = Role.OPERATOR, language: str = "en"
) -> Response:
    headers = counter.auth_headers(role, None) | {"Accept-Language": language}
    headers |= {} if route.endswith("checks") else {"Idempotency-Key": str(uuid4())}
    files = {"file": ("act.zip", archive, "application/zip")}
    return await counter.client.post(PREFIX + route, files=files, headers=headers)


async def count_published_events(counter: IntakeClient) -> int:
    return int(await counter.node.store.pool.fetchval(COUNT_PUBLISHED_SQL))


async def announce_call(counter: IntakeClient, procedure: str = GRANTS_PROCEDURE, **call: str) -> tuple[int, str]:
    """Announce a call and return the HTTP status and the error code, if any."""
    response = await counter.post(f"/procedures/{procedure}/calls", NEW_CALL | call, Role.OPERATOR, provider=None)
    return response.status_code, response.json().get("code", "")


async def get_as_operator(counter: IntakeClient, path: str) -> Any:
    return (await counter.get(path, Role.OPERATOR, provider=None)).json()

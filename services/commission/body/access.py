"""Loads deciding bodies and checks who may see their work."""

import json
from datetime import date
from uuid import UUID

from services.commission.access import PROVIDER_ROLES
from services.commission.body.domain import Body
from shared.identity.roles import Role
from shared.identity.tokens import Caller, NotYourBody
from shared.kernel.commands.unit_of_work import UnitOfWork

BODY_STREAMS_SQL = "select stream from events where type = 'body.formed' and data::jsonb @> $1::jsonb order by stream"


async def find_body_streams(work: UnitOfWork, **filters: str) -> list[str]:
    """Return the stream ids of all bodies, optionally filtered by `kind` and `provider`."""
    return [row["stream"] for row in await work.store.pool.fetch(BODY_STREAMS_SQL, json.dumps(filters))]


async def load_all_bodies(work: UnitOfWork) -> list[Body]:
    """Load all deciding bodies, reading their streams in one query."""
    streams = await find_body_streams(work)
    await work.prefetch((), streams)
    return [await work.load(Body, stream) for stream in streams]


async def load_body(work: UnitOfWork, body_id: UUID) -> Body:
    """Load a deciding body by id. Raises NotFound."""
    return await work.load(Body, Body.create_id(body_id))


def require_body_access(caller: Caller, body: Body, *days: date) -> None:
    """Raise NotYourBody unless the caller is the provider's official, the auditor, or has a seat on one of these
    days.
    """
    seated = any(t.account == caller.account and t.is_held_on(day) for t in body.tenures for day in days)
    official = any(caller.has_role(role, provider=body.provider) for role in PROVIDER_ROLES)
    if not (seated or official or caller.has_role(Role.AUDITOR)):
        raise NotYourBody(role=Role.MEMBER)

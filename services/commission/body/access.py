"""Loads commissions and councils (deciding bodies) and checks who may see their work."""

import json
from collections.abc import Iterable
from datetime import date, datetime
from uuid import UUID

from services.commission.body.domain import DecidingBody
from shared.calendar.today import date_in_default_zone
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInCommissionOrCouncil
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition

DECIDING_BODY_STREAMS_SQL = (
    "select stream from events where type = 'body.formed' and data::jsonb @> $1::jsonb order by stream"
)


async def find_deciding_body_stream_ids(work: UnitOfWork, **filters: str) -> list[str]:
    """Return the stream ids of all commissions and councils, optionally filtered by `kind` and `provider`."""
    return [row["stream"] for row in await work.store.pool.fetch(DECIDING_BODY_STREAMS_SQL, json.dumps(filters))]


async def load_all_deciding_bodies(work: UnitOfWork) -> list[DecidingBody]:
    """Load all deciding bodies, reading their streams in one query."""
    streams = await find_deciding_body_stream_ids(work)
    await work.prefetch_events((), streams)
    return [await work.load_aggregate(DecidingBody, stream) for stream in streams]


async def load_deciding_body(work: UnitOfWork, body_id: UUID) -> DecidingBody:
    """Load a deciding body by id. Raises NotFound."""
    return await work.load_aggregate(DecidingBody, DecidingBody.create_id(body_id))


def get_local_date_of_body(body: DecidingBody, editions: Iterable[RegulationEdition], at: datetime) -> date:
    """Return the date of an instant in the time zone of the provider's latest act."""
    acts = [edition.act for edition in editions if edition.procedure.provider.code == body.provider]
    return acts[-1].get_local_date(at) if acts else date_in_default_zone(at)


def require_deciding_body_access(caller: Caller, body: DecidingBody, *days: date) -> None:
    """Raise CallerLacksRoleInCommissionOrCouncil unless the caller may see the work of this commission or council.

    The caller must be an official of its service provider, be the auditor, or hold a seat in it on one of the given
    days.
    """
    if not can_see_deciding_body(caller, body, *days):
        raise CallerLacksRoleInCommissionOrCouncil(role=Role.MEMBER)


def can_see_deciding_body(caller: Caller, body: DecidingBody, *days: date) -> bool:
    """Return whether the caller may read the work of a commission or council.

    The caller needs either a seat on one of `days`, or a role that may read the provider's sittings. A seat does not
    count when an external portal calls, because a portal acts only for applicants.
    """
    seated = any(t.account == caller.account and t.includes_day(day) for t in body.tenures for day in days)
    return (seated and caller.portal is None) or can_read_case_part(
        caller, CasePart.SITTINGS, CaseAccessScope(body.provider)
    )


async def list_own_deciding_bodies(work: UnitOfWork, caller: Caller) -> list[UUID]:
    """Return the ids of the commissions and councils that the caller may read by role, or ever had a seat in."""
    return [
        body.body
        for body in await load_all_deciding_bodies(work)
        if can_see_deciding_body(caller, body) or any(tenure.account == caller.account for tenure in body.tenures)
    ]

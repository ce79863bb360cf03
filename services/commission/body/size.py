"""The minimum size of a commission or council."""

from collections.abc import Iterable
from datetime import date

from services.commission.body.domain import DecidingBody, DecidingBodyMembership
from services.commission.body.refusals import BodyTooSmall
from shared.case.loading import load_regulation_edition_contents
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.format import Procedure


def require_minimum_member_count(composition: DecidingBodyMembership, procedures: Iterable[Procedure]) -> None:
    """Raise BodyTooSmall if a commission has fewer members than one of these procedures requires."""
    for rule in (procedure.deciding_body.minimum_size_rule for procedure in procedures):
        if len(composition.members) < rule.members:
            raise BodyTooSmall(members=len(composition.members), minimum=rule.members, paragraph=rule.paragraph)


async def load_minimum_member_count(work: UnitOfWork, body: DecidingBody) -> int:
    """Return how many members the body needs to hear new cases of all its procedures."""
    latest = {e.code: e.procedure for e in await load_regulation_edition_contents(work.store, work.now)}
    return max(
        (p.deciding_body.minimum_size_rule.members for p in latest.values() if _is_decided_by(p, body)), default=1
    )


def _is_decided_by(procedure: Procedure, body: DecidingBody) -> bool:
    return procedure.body is not None and (procedure.body.kind, procedure.provider.code) == (body.kind, body.provider)


def list_current_and_future_memberships(body: DecidingBody, day: date) -> dict[date, DecidingBodyMembership]:
    """Return who sits on the commission or council on this day, and on each later day on which a member leaves."""
    days = {day, *(tenure.until for tenure in body.tenures if tenure.until and tenure.until > day)}
    return {each: body.get_membership_on_day(each) for each in days}


async def require_enough_members_after_removal(
    work: UnitOfWork, body: DecidingBody, before: dict[date, DecidingBodyMembership]
) -> None:
    """Raise BodyTooSmall if removing a member has taken a commission or council below its minimum size.

    `before` holds the membership before the removal, for each day to check. A day on which the commission was already
    too small is skipped, so that a mistaken appointment can be undone while a new commission is being filled.
    """
    procedures = [
        procedure
        for procedure in (e.procedure for e in await load_regulation_edition_contents(work.store, work.now))
        if _is_decided_by(procedure, body)
    ]
    for day, earlier in before.items():
        satisfied = [p for p in procedures if len(earlier.members) >= p.deciding_body.minimum_size_rule.members]
        require_minimum_member_count(body.get_membership_on_day(day), satisfied)

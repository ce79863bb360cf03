"""Queues for a second official the money that a satisfied complaint releases."""

from collections.abc import Awaitable, Callable, Iterable
from uuid import UUID, uuid5

from pydantic_core import from_json

from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.handlers import (
    queue_for_confirmation,
    run_command_without_commit,
)
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyGrantedThisYear,
    InsufficientBudget,
    MonthsAlreadyCoveredByLaterGrant,
    ValueAlreadyPaidFor,
)
from services.commission.benefits.grant_budget.refusals import CallMoneyExceeded
from shared.case.case import Case
from shared.kernel.commands.unit_of_work import UnitOfWork

OBSTACLES = (
    BenefitAlreadyGrantedThisYear,
    InsufficientBudget,
    CallMoneyExceeded,
    MonthsAlreadyCoveredByLaterGrant,
    ValueAlreadyPaidFor,
)
"""An official must remove these first, and sees the error on confirming the request."""


async def was_ruling_handled(work: UnitOfWork, cases: list[Case], ruling: UUID) -> bool:
    """Return whether the ruling was carried out or queued, even if the request was rejected or a new stop followed."""
    own_events = (event for case in cases for event in case.events.values() if event.source == case.service)
    causes = {from_json(event.meta).get("cause") for event in own_events}
    requests = [ConfirmationRequest.create_id(uuid5(ruling, case.subject)) for case in cases]
    return str(ruling) in causes or await work.store.find_existing_stream(requests) is not None


async def queue_ruling(work: UnitOfWork, requests: Iterable[ConfirmationRequest], ruling: UUID) -> None:
    """Queue the requests under ids that derive from the ruling, so that `was_ruling_handled` finds them."""
    for one in requests:
        key = uuid5(ruling, str(one.application))
        await queue_for_confirmation(
            work, ConfirmationRequest(key, one.proposal, one.command, one.recipient, one.requested_by, work.now)
        )


async def has_obstacle(work: UnitOfWork, carry_out: Callable[[UnitOfWork], Awaitable[str]]) -> bool:
    """Rehearse the ruling, because a refusal comes halfway and must leave nothing behind."""
    try:
        await run_command_without_commit(work, carry_out)
    except OBSTACLES:
        return True
    return False

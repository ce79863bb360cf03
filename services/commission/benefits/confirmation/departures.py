"""Once a departure from a calculation is queued, its chain is not paid until a second official has confirmed it."""

from uuid import UUID, uuid4

from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.handlers import (
    load_confirmation_queue,
    load_confirmation_request,
    queue_for_confirmation,
)
from services.commission.benefits.confirmation.refusals import DepartureNotConfirmed
from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from shared.kernel.commands.unit_of_work import UnitOfWork


async def find_unconfirmed_departures(work: UnitOfWork, case: Case) -> dict[UUID, UUID]:
    """Return the waiting and rejected requests of the case and its predecessors, by application.

    A successor keeps the sum of a cancelled decision, so it needs that decision's confirmation too.
    """
    decision = case.get_latest_event(ApplicationDetermined)
    if not (case.registered.predecessors or (decision and decision.departure)):
        return {}
    unconfirmed = (await load_confirmation_queue(work, case.registered.provider)).unconfirmed_departures
    return {application: unconfirmed[application] for application in _number_cases(case) if application in unconfirmed}


async def require_departure_confirmed(work: UnitOfWork, case: Case) -> None:
    if unconfirmed := await find_unconfirmed_departures(work, case):
        raise DepartureNotConfirmed(number=_number_cases(case)[next(iter(unconfirmed))])


async def queue_rejected_departures_again(work: UnitOfWork, case: Case) -> None:
    """Call this when money becomes due. A departure is rejected only while none is, and nobody could pay it otherwise."""
    for request in (await find_unconfirmed_departures(work, case)).values():
        old = await load_confirmation_request(work, request)
        if old.state == "rejected":
            await queue_for_confirmation(
                work, ConfirmationRequest(uuid4(), old.proposal, None, old.recipient, old.requested_by, work.now)
            )


def _number_cases(case: Case) -> dict[UUID, str]:
    earlier = {predecessor.application: predecessor.number for predecessor in case.registered.predecessors}
    return earlier | {case.application: case.registered.number}

"""A grant that departs from its calculation is not paid while it waits in the queue for a second official."""

from uuid import UUID

from services.commission.benefits.confirmation.handlers import load_confirmation_queue
from services.commission.benefits.confirmation.refusals import DepartureNotConfirmed
from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from shared.kernel.commands.unit_of_work import UnitOfWork


def build_departure_target(case: Case) -> str:
    return f"departure:{case.application}"


async def find_waiting_departure(work: UnitOfWork, case: Case) -> UUID | None:
    """Return the id of the request to confirm the case's departure. Read nothing if the decision has none."""
    decision = case.get_latest_event(ApplicationDetermined)
    if not (decision and decision.departure):
        return None
    queue, target = await load_confirmation_queue(work, case.registered.provider), build_departure_target(case)
    return next((entry.request for entry in queue.waiting.values() if entry.target == target), None)


async def require_departure_confirmed(work: UnitOfWork, case: Case) -> None:
    if await find_waiting_departure(work, case):
        raise DepartureNotConfirmed(number=case.registered.number)

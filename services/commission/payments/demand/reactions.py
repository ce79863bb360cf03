"""Carries out the head's demand, its withdrawal, and a complaint that quashes it."""

from services.commission.benefits.stop.rulings import queue_ruling, was_ruling_handled
from services.commission.payments.demand.balance import apply_demand
from services.commission.payments.demand.commands import LiftDemand
from services.commission.payments.demand.confirmables import build_lifting_request
from shared.case.disputes.complaints import find_complaint
from shared.case.loading import load_case
from shared.case.money.demands import find_demand, list_demands_to_lift
from shared.contracts.complaints import ComplaintDecided
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing


async def when_repayment_is_demanded_then_apply_it(work: UnitOfWork, row: EventRow) -> None:
    case = await load_case(work, row.subject or "")
    if (demand := find_demand(case, row.id)) is None:  # each event type has its own topic
        raise EventDependencyMissing(case.subject)
    if not (case.is_erased or demand.applied or demand.cancellation):
        await apply_demand(work, case, demand)


async def when_demand_is_cancelled_then_lift_it(work: UnitOfWork, row: EventRow) -> None:
    """Queue the lifting for a second official."""
    case = await load_case(work, row.subject or "")
    ruling = case.events[row.id]
    body = ruling.body
    if isinstance(body, ComplaintDecided) and body.about == "demand" and not find_complaint(case, body.complaint):
        raise EventDependencyMissing(case.subject)
    demand = next((one for one in list_demands_to_lift(case) if one.cancellation is ruling), None)
    if case.is_erased or not (demand and ruling.author) or await was_ruling_handled(work, [case], row.id):
        return
    request = build_lifting_request(work, case, LiftDemand(demand=demand.id), ruling.author)
    await queue_ruling(work, [request], row.id)

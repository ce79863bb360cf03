"""Raises benefits to corrected figures on the head's order, a batch at a time.

A correction moves no money by itself, because the new value can be mistyped as easily as the old one.
"""

from collections.abc import Sequence
from uuid import UUID

from services.commission.benefits.entitlement import indexation
from services.commission.benefits.entitlement.payment_handlers import (
    iter_entitlements_with_cases,
)
from services.commission.benefits.entitlement.updates import reapply_reasons_to_stop_benefit
from services.commission.decisions.review.commands import ApplyCorrectedFigures
from services.commission.decisions.review.domain import CorrectionQueue
from services.commission.decisions.review.projections import query_benefits_to_raise
from services.commission.decisions.review.refusals import NoBenefitToRaise
from services.commission.decisions.review.review import load_review
from shared.case.loading import load_case
from shared.identity.roles import Role
from shared.kernel.commands.chunks import split_into_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.web.commands import ActorContext


async def order_raises(work: UnitOfWork, acting: ActorContext, provider: str, _: ApplyCorrectedFigures) -> str:
    acting.caller.require_service_provider_role(Role.HEAD, provider=provider)
    acting.set_actor_role(work, Role.HEAD, provider=provider)
    queue = await _load_queue(work, provider)
    if not (applications := await query_benefits_to_raise(work.store, provider)):
        raise NoBenefitToRaise
    queue.order_raises(applications, acting.account, work.now)
    work.save_aggregate(queue)
    return provider


async def when_benefit_is_raised_then_raise_next(work: UnitOfWork, row: EventRow) -> None:
    await raise_next_benefits(work, (await load_case(work, row.subject or "")).registered.provider)


async def raise_next_benefits(work: UnitOfWork, provider: str) -> str:
    """Review each benefit again, because it or the figure may have changed since the order."""
    queue = await _load_queue(work, provider)
    if not queue.waiting or indexation.has_batch_in_commit(work, queue):
        return provider
    taken = 0
    for chunk in split_into_chunks(queue.waiting):
        taken += len(chunk)
        if await _raise_chunk(work, chunk):
            break
    queue.take_benefits(taken)
    work.save_aggregate(queue)
    return provider


async def _raise_chunk(work: UnitOfWork, applications: Sequence[UUID]) -> bool:
    """Return whether any benefit was raised."""
    has_raised = False
    async for case, entitlement in iter_entitlements_with_cases(work, applications):
        for change in (await load_review(work, case)).indexations:
            work.record_integration_event(case.subject, await indexation.apply_recalculation(work, entitlement, change))
            await reapply_reasons_to_stop_benefit(work, case, entitlement)
            has_raised = True
    return has_raised


async def _load_queue(work: UnitOfWork, provider: str) -> CorrectionQueue:
    return await work.find_aggregate(CorrectionQueue, CorrectionQueue.create_id(provider)) or CorrectionQueue(provider)

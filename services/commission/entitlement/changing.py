"""An entitlement is changed in one commit with its budget; and what a circumstance of its recipient does to it."""

from collections.abc import AsyncIterator, Iterable, Sequence
from contextlib import asynccontextmanager

from services.commission.entitlement.budget import Budget
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.recipient import Circumstance, Recipient
from shared.case.case import Case
from shared.contracts.people import part_of
from shared.kernel.work import UnitOfWork


@asynccontextmanager
async def changing(work: UnitOfWork, entitlement: Entitlement) -> AsyncIterator[None]:
    """Saves it afterwards; the budget then holds what it costs now. Its case has been read. Raises BudgetSpent."""
    before = entitlement.cost
    yield
    if entitlement.budget and (more := entitlement.cost - before):
        budget = await work.load(Budget, entitlement.budget)
        (budget.reserve if more > 0 else budget.free)(entitlement.application, abs(more))
        work.save(budget)
    if entitlement.share:
        await work.about(part_of(entitlement.application, entitlement.share.part))
    work.save(entitlement)


async def recipients(work: UnitOfWork, provider: str, marks: Sequence[str]) -> dict[str, Recipient]:
    """By mark, those too whom the provider doesn't know yet."""
    streams = {mark: Recipient.create_id(provider, mark) for mark in marks}
    await work.expect((), streams.values())
    return {mark: await work.find(Recipient, stream) or Recipient(provider, mark) for mark, stream in streams.items()}


async def heed(work: UnitOfWork, case: Case, entitlement: Entitlement, known: Iterable[Circumstance]) -> None:
    for circumstance in known:
        if stops(case, entitlement, circumstance):
            async with changing(work, entitlement):
                entitlement.stop(*circumstance, work.now, case.calendar.zone)


async def heed_known(work: UnitOfWork, case: Case, entitlement: Entitlement) -> None:
    """After the bank sent a single sum back: what left it alone as paid may stop it now."""
    if (mark := mark_of_payee(case, entitlement)) and not entitlement.gives.every:
        recipient = (await recipients(work, case.registered.provider, [mark]))[mark]
        recipient.miss(entitlement.key)
        work.save(recipient)
        await heed(work, case, entitlement, recipient.circumstances)


def mark_of_payee(case: Case, entitlement: Entitlement) -> str | None:
    return entitlement.share.of.mark if entitlement.share else case.registered.applicant.mark


def stops(case: Case, entitlement: Entitlement, circumstance: Circumstance) -> bool:
    """Where the procedure's data know the ground. Assumed: not a single sum that was paid by then, nor what somebody applied for
    afterwards, when it was looked into anew, unless the ground is for good."""
    (ground, since, _), gives, zone = circumstance, case.procedure.gives, case.calendar.zone
    if gives is None or (known := gives.stop(ground)) is None:
        return False
    if not (known.for_good or entitlement.share) and since < case.calendar.day_of(case.registered.moments["receipt"]):
        return False
    if not entitlement.gives.every and entitlement.paid_by(since, zone):
        return False
    return entitlement.stops_from(since, zone) <= entitlement.last and not entitlement.stop_for(ground, since)

"""Updates an entitlement and its budget in one commit, and applies the recipient's circumstances to the entitlement."""

from collections.abc import AsyncIterator, Iterable, Sequence
from contextlib import asynccontextmanager

from services.commission.entitlement.budget import Budget
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.recipient import Circumstance, Recipient
from shared.case.case import Case
from shared.contracts.people import part_of
from shared.kernel.commands.unit_of_work import UnitOfWork


@asynccontextmanager
async def updating_entitlement(work: UnitOfWork, entitlement: Entitlement) -> AsyncIterator[None]:
    """Save the entitlement on exit, and adjust its budget reservation to its new cost.

    The entitlement's case must already be loaded. Raises BudgetSpent.
    """
    cost_before = entitlement.cost
    yield
    if entitlement.budget and (difference := entitlement.cost - cost_before):
        budget = await work.load(Budget, entitlement.budget)
        (budget.reserve if difference > 0 else budget.release)(entitlement.application, abs(difference))
        work.save(budget)
    if entitlement.share:
        await work.prepare_to_record(part_of(entitlement.application, entitlement.share.part))
    work.save(entitlement)


async def load_recipients(work: UnitOfWork, provider: str, marks: Sequence[str]) -> dict[str, Recipient]:
    """Return the provider's recipients by mark (pseudonymous person id).

    Unknown people get a new, unsaved recipient.
    """
    streams = {mark: Recipient.create_id(provider, mark) for mark in marks}
    await work.prefetch((), streams.values())
    return {mark: await work.find(Recipient, stream) or Recipient(provider, mark) for mark, stream in streams.items()}


async def apply_circumstances(
    work: UnitOfWork, case: Case, entitlement: Entitlement, circumstances: Iterable[Circumstance]
) -> None:
    for circumstance in circumstances:
        if is_stopped_by(case, entitlement, circumstance):
            async with updating_entitlement(work, entitlement):
                entitlement.stop(*circumstance, work.now, case.calendar.zone)


async def reapply_circumstances(work: UnitOfWork, case: Case, entitlement: Entitlement) -> None:
    """Apply the recipient's circumstances again after the bank has sent back a one-time payment.

    A circumstance that was ignored because the sum had been paid may now stop it.
    """
    if (mark := get_payee_mark(case, entitlement)) and not entitlement.gives.every:
        recipient = (await load_recipients(work, case.registered.provider, [mark]))[mark]
        recipient.record_missed_payment(entitlement.key)
        work.save(recipient)
        await apply_circumstances(work, case, entitlement, recipient.circumstances)


def get_payee_mark(case: Case, entitlement: Entitlement) -> str | None:
    return entitlement.share.of.mark if entitlement.share else case.registered.applicant.mark


def is_stopped_by(case: Case, entitlement: Entitlement, circumstance: Circumstance) -> bool:
    """Return whether the circumstance stops the entitlement. The procedure must list its ground.

    We assume that it does not stop a one-time sum that was paid by then. Unless the ground is permanent, it also does
    not stop a benefit applied for later, because that application was examined afresh.
    """
    (ground, since, _), gives, zone = circumstance, case.procedure.gives, case.calendar.zone
    if gives is None or (stop_ground := gives.find_stop_ground(ground)) is None:
        return False
    if not (stop_ground.for_good or entitlement.share) and since < case.calendar.local_date(
        case.registered.moments["receipt"]
    ):
        return False
    if not entitlement.gives.every and entitlement.was_paid_by(since, zone):
        return False
    return entitlement.calculate_stop_start(since, zone) <= entitlement.last_date and not entitlement.find_stop(
        ground, since
    )

"""One entitlement is stopped, or goes on. A ground that is for good is the person's, so it concerns all that they have."""

from datetime import timedelta
from uuid import UUID

from services.commission.circumstance.handlers import resume_all, stop_all
from services.commission.entitlement.changing import mark_of_payee, recipients
from services.commission.entitlement.commands import ResumePayments, StopPayments
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.earlier import must_be_alone
from services.commission.entitlement.payee import payee_of
from services.commission.entitlement.paying import granted
from services.commission.entitlement.recipient import Circumstance, Recipient
from services.commission.entitlement.refusals import BeforeApplying, NotArisenYet
from shared.case.case import Case
from shared.case.refusals import UnknownGround
from shared.kernel.work import UnitOfWork
from shared.web.commands import Acting

YEAR = timedelta(days=365)


async def stop(work: UnitOfWork, acting: Acting, key: UUID, command: StopPayments) -> str:
    """Raises UnknownGround, NotArisenYet, BeforeApplying."""
    async with granted(work, acting, key) as (case, entitlement):
        if not (case.procedure.gives and case.procedure.gives.stop(command.ground)):
            raise UnknownGround
        if command.since > case.calendar.day_of(work.now):
            raise NotArisenYet
        if command.since < case.calendar.day_of(case.registered.moments["receipt"]) - YEAR:
            raise BeforeApplying
        entitlement.stop(command.ground, command.since, acting.account, work.now, case.calendar.zone)
    if recipient := await _concerned(work, case, entitlement, command.ground):
        await stop_all(work, recipient, Circumstance(command.ground, command.since, acting.account))
    return str(key)


async def resume(work: UnitOfWork, acting: Acting, key: UUID, command: ResumePayments) -> str:
    """Raises BudgetSpent where what the stop freed was given to others, MonthsGivenAnew where to the same person."""
    async with granted(work, acting, key) as (case, entitlement):
        reason, mistake = payee_of(case, entitlement).sealed(command.reason), entitlement.stop_for(command.ground)
        entitlement.resume(mistake, reason, acting.account, work.now)
    await must_be_alone(work, case, entitlement)
    if mistake and (recipient := await _concerned(work, case, entitlement, command.ground)):
        recipient.take_back(mistake.ground, mistake.arose, acting.account, work.now)
        work.save(recipient)
        await resume_all(work, recipient, Circumstance(mistake.ground, mistake.arose, acting.account), command.reason)
    return str(key)


async def _concerned(work: UnitOfWork, case: Case, entitlement: Entitlement, ground: str) -> Recipient | None:
    """None where the ground may be about this entitlement alone."""
    known, mark = case.procedure.gives and case.procedure.gives.stop(ground), mark_of_payee(case, entitlement)
    if not (known and known.for_good and mark):
        return None
    return (await recipients(work, case.registered.provider, [mark]))[mark]

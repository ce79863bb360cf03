"""A circumstance is told once, and in the same commit stops all that the person has from this provider."""

from collections.abc import AsyncIterator, Sequence

from services.commission.circumstance.commands import LiftCircumstance
from services.commission.circumstance.registry import Entry
from services.commission.entitlement.changing import changing, recipients
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.earlier import must_be_alone
from services.commission.entitlement.payee import payee_of
from services.commission.entitlement.payer import Payer, payer_of
from services.commission.entitlement.paying import as_executor, with_case
from services.commission.entitlement.recipient import Circumstance, Recipient
from services.commission.entitlement.refusals import NotArisenYet
from services.commission.people.shares import share_of, stop_where_known
from shared.case.case import Case
from shared.case.refusals import UnknownGround
from shared.identity.digests import mark_of
from shared.kernel.work import UnitOfWork
from shared.web.commands import Acting


async def tell(
    work: UnitOfWork, acting: Acting, secret: bytes, provider: str, ground: str, entries: Sequence[Entry]
) -> str:
    """Also of those who have nothing yet: a list may name them later. The same again changes nothing. Raises NotArisenYet."""
    today = (await open_for(work, acting, provider, ground)).today
    if any(entry.since > today for entry in entries):
        raise NotArisenYet
    marks = [mark_of(secret, entry.iin) for entry in entries]
    known = await recipients(work, provider, marks)
    for mark, entry in zip(marks, entries, strict=True):
        await stop_all(work, known[mark], Circumstance(ground, entry.since, acting.account))
    return provider


async def stop_all(work: UnitOfWork, recipient: Recipient, circumstance: Circumstance) -> None:
    if recipient.tell(circumstance, work.now):
        work.save(recipient)
        async for case, entitlement in _held(work, recipient):
            await stop_where_known(work, case, entitlement, [circumstance])


async def lift(work: UnitOfWork, acting: Acting, secret: bytes, provider: str, command: LiftCircumstance) -> str:
    """Raises NotStopped, GivenBackAlready, BudgetSpent, MonthsGivenAnew."""
    await open_for(work, acting, provider, command.ground)
    mark, mistaken = mark_of(secret, command.number), command.why == "mistaken"
    recipient = (await recipients(work, provider, [mark]))[mark]
    lifted = recipient.lift(command.ground, mistaken, acting.account, work.now)
    work.save(recipient)
    if mistaken:
        await resume_all(work, recipient, lifted._replace(by=acting.account), command.reason)
    return provider


async def resume_all(work: UnitOfWork, recipient: Recipient, mistake: Circumstance, reason: str) -> None:
    """What it stopped; its `by` is who takes it back."""
    async for case, entitlement in _held(work, recipient):
        if stop := entitlement.stop_for(mistake.ground, mistake.since):
            async with changing(work, entitlement):
                entitlement.resume(stop, payee_of(case, entitlement).sealed(reason), mistake.by, work.now)
            await must_be_alone(work, case, entitlement)


async def open_for(work: UnitOfWork, acting: Acting, provider: str, ground: str) -> Payer:
    """Raises NotYourProvider, NotFound, UnknownGround."""
    as_executor(work, acting, provider)
    payer = await payer_of(work, provider)
    if ground not in payer.grounds:
        raise UnknownGround
    return payer


async def _held(work: UnitOfWork, recipient: Recipient) -> AsyncIterator[tuple[Case, Entitlement]]:
    """By their own applications, and by lists."""
    own = [await with_case(work, application) for application in sorted(recipient.applications)]
    listed = [await share_of(work, on, recipient.mark) for on in recipient.lists]
    for case, entitlement in own + listed:
        if not payee_of(case, entitlement).erased:
            yield case, entitlement

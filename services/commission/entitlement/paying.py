"""Commands on what was granted: paid, sent back by the bank, stopped, and given back where it was too much."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from uuid import UUID

from services.commission.entitlement.changing import changing, heed_known
from services.commission.entitlement.commands import (
    NameAccount,
    RecordPayment,
    RecordReturn,
    RecordSentBack,
    UndoReturn,
)
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.payee import payee_of
from services.commission.entitlement.refusals import NoBankAccount, NotToldYet
from shared.case.case import Case
from shared.case.read_case import case_of
from shared.identity.roles import Role
from shared.kernel.work import UnitOfWork
from shared.refusal import NotFound
from shared.tables import people
from shared.web.commands import Acting


async def pay(work: UnitOfWork, acting: Acting, key: UUID, _: RecordPayment) -> str:
    """Nothing is paid before the applicant was told. Raises NothingDue, NotToldYet."""
    async with granted(work, acting, key) as (case, entitlement):
        today = case.calendar.day_of(work.now)
        if entitlement.due(today) and not (case.progress.ended or entitlement.share):
            raise NotToldYet
        entitlement.pay(today, acting.account, work.now)
    return str(key)


async def name_account(work: UnitOfWork, acting: Acting, key: UUID, command: NameAccount) -> str:
    """Raises NoBankAccount."""
    async with granted(work, acting, key) as (case, entitlement):
        try:
            account = people.account(command.iban)
        except (people.NoAccount, people.WrongAccount) as wrong:
            raise NoBankAccount from wrong
        if not account:
            raise NoBankAccount
        entitlement.name_account(payee_of(case, entitlement).sealed(account), acting.account, work.now)
    return str(key)


async def send_back(work: UnitOfWork, acting: Acting, key: UUID, command: RecordSentBack) -> str:
    async with granted(work, acting, key) as (case, entitlement):
        reason = payee_of(case, entitlement).sealed(command.reason)
        entitlement.send_back(command.month.replace(day=1), reason, acting.account, work.now)
    await heed_known(work, case, entitlement)
    return str(key)


async def give_back(work: UnitOfWork, acting: Acting, key: UUID, command: RecordReturn) -> str:
    async with granted(work, acting, key) as (_, entitlement):
        entitlement.give_back(command.sum, acting.account, work.now)
    return str(key)


async def undo_return(work: UnitOfWork, acting: Acting, key: UUID, command: UndoReturn) -> str:
    """Raises BudgetSpent where what it freed was given to others."""
    async with granted(work, acting, key) as (case, entitlement):
        entitlement.undo_return(payee_of(case, entitlement).sealed(command.reason), acting.account, work.now)
    return str(key)


def as_executor(work: UnitOfWork, acting: Acting, provider: str) -> None:
    """Who pays no text says: any executor of the provider. Raises NotYourProvider."""
    acting.caller.must(Role.EXECUTOR, provider=provider)
    acting.writes(work, Role.EXECUTOR, provider=provider)


async def with_case(work: UnitOfWork, key: UUID) -> tuple[Case, Entitlement]:
    """Raises NotFound."""
    entitlement = await work.load(Entitlement, Entitlement.create_id(key))
    return await case_of(work, entitlement.application), entitlement


@asynccontextmanager
async def granted(work: UnitOfWork, acting: Acting, key: UUID) -> AsyncIterator[tuple[Case, Entitlement]]:
    """To be changed. Raises NotYourProvider, and NotFound, also where its recipient was erased."""
    case, entitlement = await with_case(work, key)
    as_executor(work, acting, case.registered.provider)
    if payee_of(case, entitlement).erased:
        raise NotFound
    async with changing(work, entitlement):
        yield case, entitlement

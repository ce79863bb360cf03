"""Commands on an approved list: paid, and sent back by the bank for somebody on it."""

from decimal import Decimal
from uuid import UUID

from services.commission.entitlement.changing import changing, heed_known, recipients
from services.commission.entitlement.payee import payee_of
from services.commission.entitlement.paying import as_executor
from services.commission.people.commands import PayList, RecordShareSentBack
from services.commission.people.domain import GrantedPart
from services.commission.people.refusals import NotPaidByList, StillGiving
from services.commission.people.shares import payment_of, share_of
from shared.case.case import Case
from shared.case.read_case import case_of
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.people import PeopleProposed
from shared.identity.digests import mark_of
from shared.kernel.work import UnitOfWork
from shared.web.commands import Acting

STEP = "pay"


async def pay(work: UnitOfWork, acting: Acting, application: UUID, command: PayList) -> str:
    """Raises StillGiving, and what `Case.open_for` refuses with."""
    at, case = command.instant(work), await case_of(work, application)
    step = case.step_of_kind(STEP)
    case.open_for(step.code, acting.caller, at, work.now)
    await acting.does(work, case, step, at)
    if (due := await to_be_paid(work, case)) is None:
        raise StillGiving
    payment = await payment_of(work, case)
    payment.pay(*due, acting.account, at)
    work.save(payment)
    return str(application)


async def to_be_paid(work: UnitOfWork, case: Case) -> tuple[int, str] | None:
    """To how many people, and how much in all; None until everybody on the list was given it."""
    listed, determined = case.newest(PeopleProposed), case.newest(ApplicationDetermined)
    last = await work.find(GrantedPart, GrantedPart.create_id(case.application, listed.parts)) if listed else None
    if last is None or determined is None or determined.gives is None:
        return None
    people = last.so_far - len((await payment_of(work, case)).withheld)
    return people, f"{Decimal(determined.gives.sum) * people:.2f}"


async def send_back(
    work: UnitOfWork, acting: Acting, secret: bytes, application: UUID, command: RecordShareSentBack
) -> str:
    """Returns the entitlement by which it is due again. Raises NotPaidByList."""
    provider, mark = (await case_of(work, application)).registered.provider, mark_of(secret, command.number)
    as_executor(work, acting, provider)
    recipient = (await recipients(work, provider, [mark]))[mark]
    on = next((on for on in recipient.lists if on.application == application), None)
    if on is None:
        raise NotPaidByList
    case, share = await share_of(work, on, mark)
    if (payee := payee_of(case, share)).erased or not share.paid:
        raise NotPaidByList
    async with changing(work, share):
        share.send_back(share.paid[0], payee.sealed(command.reason), acting.account, work.now)
    await heed_known(work, case, share)
    return str(share.key)

"""Scans come one by one, before the command that names them by digest.

Before a registration the applicant's number comes with each: whoever isn't known by it yet gets an account without a name,
whose key the scan is sealed under. Once there is an application, that says whose they are.
"""

from uuid import UUID

from services.intake.account import accounts, drafts
from services.intake.account.refusals import UnknownAccount
from shared.case.read_case import case_of
from shared.case.readers import must_see
from shared.identity.roles import OFFICIALS
from shared.kernel import documents
from shared.kernel.work import UnitOfWork
from shared.web.commands import Acting


async def keep_document(work: UnitOfWork, acting: Acting, secret: bytes, number: str, content: bytes) -> str:
    """Keep a scan for the holder of this IIN or BIN; returns its digest. Raises UnknownAccount for an applicant who gives
    another number than their own."""
    is_official = any(acting.caller.holds(role) for role in OFFICIALS)
    if not is_official and await accounts.person_of(work, secret, number) != acting.account:
        raise UnknownAccount
    account = await accounts.open_for(work, secret, number)
    digest = await kept_for(work, account.account, content)
    work.save(account)
    return digest


async def keep_document_for(work: UnitOfWork, acting: Acting, application: UUID, content: bytes) -> str:
    """Keep a scan for the applicant; returns its digest."""
    case = await case_of(work, application)
    await must_see(work.log, case, acting.caller, work.now)
    return await kept_for(work, case.person, content)


async def kept_for(work: UnitOfWork, person: UUID, content: bytes) -> str:
    """Its digest. The same bytes may be left of a draft, and mustn't be deleted with that before a command names them."""
    await work.learn_persons([person])
    digest = (await documents.keep(work.log.pool, work.keys, person, content)).digest
    await drafts.leave_scan(work.log.pool, person, digest)
    return digest

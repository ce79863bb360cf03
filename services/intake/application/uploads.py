"""Scans come one by one, before the command that names them by digest.

Before a registration the applicant's number comes with each: whoever isn't known by it yet gets an account without a name,
whose key the scan is sealed under. Once there is an application, that says whose they are.
"""

from uuid import UUID

from services.intake.account import accounts, draft_store
from services.intake.account.refusals import UnknownAccount
from shared.case.loading import load_case
from shared.case.read_access import require_read_access
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.web.commands import ActorContext


async def store_scan_by_number(
    work: UnitOfWork, acting: ActorContext, secret: bytes, number: str, content: bytes
) -> str:
    """Keep a scan for the holder of this IIN or BIN; returns its digest. Raises UnknownAccount for an applicant who gives
    another number than their own."""
    is_official = any(acting.caller.has_role(role) for role in OFFICIAL_ROLES)
    if not is_official and await accounts.resolve_person_id(work, secret, number) != acting.account:
        raise UnknownAccount
    account = await accounts.get_or_open(work, secret, number)
    digest = await store_scan(work, account.account, content)
    work.save(account)
    return digest


async def store_scan_for_application(work: UnitOfWork, acting: ActorContext, application: UUID, content: bytes) -> str:
    """Keep a scan for the applicant; returns its digest."""
    case = await load_case(work, application)
    await require_read_access(work.store, case, acting.caller, work.now)
    return await store_scan(work, case.person, content)


async def store_scan(work: UnitOfWork, person: UUID, content: bytes) -> str:
    """Its digest. The same bytes may be left of a draft, and mustn't be deleted with that before a command names them."""
    await work.load_person_keys([person])
    digest = (await documents.store_document(work.store.pool, work.keys, person, content)).digest
    await draft_store.untrack_scan(work.store.pool, person, digest)
    return digest

"""Store scanned documents. Each scan is uploaded first, and a later command refers to it by its digest.

Before registration, each upload carries the applicant's IIN or BIN. If that number has no account, one is opened
without a name, and its key encrypts the scan. After registration, the application identifies the scan's owner.
"""

from typing import Self
from uuid import UUID

from pydantic import Field

from services.intake.cases.application.commands import EXAMPLE_SCAN_DIGEST
from services.intake.identity.account import accounts, draft_store
from services.intake.identity.account.refusals import UnknownAccount
from shared.case.loading import load_case
from shared.case.people.read_access import require_read_access
from shared.case.people.representation import can_act_for_applicant
from shared.case.uploads import build_upload_subject
from shared.contracts.conversation import FileUploaded
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.kernel.store import documents
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.commands import ActorContext


class ScanUploadedResponse(CommandAcceptedResponse):
    """The scan is stored. Attach it with a command that names its `digest`."""

    id: str = Field(description="The same as `digest`", examples=[EXAMPLE_SCAN_DIGEST])
    digest: str = Field(description="The SHA-256 digest of the file, in hex", examples=[EXAMPLE_SCAN_DIGEST])

    @classmethod
    def from_accepted(cls, accepted: CommandAcceptedResponse) -> Self:
        return cls(id=accepted.id, after=accepted.after, digest=accepted.id)


async def store_scan_by_iin_or_bin(
    work: UnitOfWork, acting: ActorContext, secret: bytes, number: str, content: bytes
) -> str:
    """Store a scan for the holder of this IIN or BIN and return its digest.

    Raise UnknownAccount if an applicant gives a number that is not their own.
    """
    is_official = any(acting.caller.has_role(role) for role in OFFICIAL_ROLES)
    if not is_official and await accounts.find_or_generate_person_id(work, secret, number) != acting.account:
        raise UnknownAccount
    account = await accounts.get_or_open_account(work, secret, number)
    digest = await store_scan(work, account.account, content)
    if account.applications:
        await _announce_upload(work, account.account, digest)
    work.save_aggregate(account)
    return digest


async def store_scan_for_application(work: UnitOfWork, acting: ActorContext, application: UUID, content: bytes) -> str:
    """Store a scan for the application's applicant and return its digest."""
    case = await load_case(work, application)
    await require_read_access(work.store, case, acting.caller, work.now)
    if can_act_for_applicant(case, acting.caller, work.now):  # an official who applies uploads as the applicant
        work.actor = EventActor(acting.account, Role.APPLICANT, via=acting.caller.via)
    case.require_not_erased()
    digest = await store_scan(work, case.person, content)
    await _announce_upload(work, case.person, digest)
    return digest


async def _announce_upload(work: UnitOfWork, person: UUID, digest: str) -> None:
    subject = build_upload_subject(person, digest)
    if not await work.load_events(subject):
        work.record_integration_event(subject, FileUploaded(happened_at=work.now))


async def store_scan(work: UnitOfWork, person: UUID, content: bytes) -> str:
    """Store a person's scan and return its digest.

    The same file may also belong to a draft. It is exempted from draft cleanup, so that it survives until a command
    refers to it.
    """
    await work.load_person_keys([person])
    digest = (await documents.store_document(work.store.pool, work.key_ring, person, content)).digest
    await draft_store.exempt_scan_from_cleanup(work.store.pool, person, digest)
    return digest

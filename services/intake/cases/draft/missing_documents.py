"""Record which required documents an online draft application lacks, as a clerk does for a paper application."""

from uuid import UUID

from services.intake.cases.application import submission
from services.intake.cases.draft.handlers import LoadedDraftApplication, load_editable_draft
from services.intake.cases.incomplete.domain import IncompletePackage, IncompletePackageRecord, build_stream_id
from services.intake.cases.incomplete.refusals import NoDocumentMissing
from services.intake.regulations.edition.editions import load_edition_in_force
from shared.contracts.personal import Personal
from shared.identity.digests import compute_keyed_digest
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def record_documents_missing_from_draft(
    work: UnitOfWork, acting: ActorContext, secret: bytes, draft: UUID
) -> str:
    """Record which required documents a draft lacks, and return the record's id. Raise NoDocumentMissing.

    Repeating this on the same day with the same missing documents returns the existing record.
    """
    current = await load_editable_draft(work, acting, draft)
    await load_edition_in_force(work.store, current.edition.code, work.now)
    absent = current.content.list_missing_documents(current.asked_documents)
    if not (missing := [document.code for document in current.edition.procedure.documents if document.code in absent]):
        raise NoDocumentMissing
    day = current.edition.provider_calendar.to_local_date(work.now)
    # Use a keyed hash: from a plain hash, the encrypted list of missing documents could be guessed.
    package = UUID(compute_keyed_digest(secret, "incomplete", f"{draft}/{day}/{','.join(missing)}")[:32])
    if await work.find_aggregate(IncompletePackage, build_stream_id(package)) is None:
        work.save_aggregate(IncompletePackage(_build_record_of_incomplete_draft(work, package, current, missing)))
    return str(package)


def _build_record_of_incomplete_draft(
    work: UnitOfWork, package: UUID, draft: LoadedDraftApplication, missing: list[str]
) -> IncompletePackageRecord:
    account, provider = draft.account, draft.edition.procedure.provider.code
    name = (draft.content.applicant or {}).get("name") or (account.name and account.name.text) or ""
    return IncompletePackageRecord(
        id=package,
        at=work.now,
        edition=draft.published.digest,
        provider=provider,
        office=provider,
        channel=submission.PORTAL_CHANNEL,
        person=account.account,
        number=account.number,
        name=Personal(person=account.account, text=name),
        missing=tuple(missing),
        draft=draft.id,
    )

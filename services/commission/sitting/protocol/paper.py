"""Records a protocol that was signed and approved on paper, with its scan."""

from collections.abc import Iterable
from uuid import UUID

from services.commission.body.domain import DecidingBody
from services.commission.body.members_without_account import wrap_member_texts_as_personal_data
from services.commission.sitting.access import load_cases, load_sitting_as_secretary
from services.commission.sitting.commands import RecordPaperSignatures
from services.commission.sitting.conflicts import find_conflicts_of_interest, get_people_barred_from_signing_protocol
from services.commission.sitting.handlers import check_cases_and_save_sitting
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import (
    ApproverIsBarred,
    NoPaperSignatureNamed,
    NotAProtocolSigner,
    PaperSignaturesNotAccepted,
    ProtocolNeedsNoApproval,
    ProtocolNotSignedOnPaper,
)
from services.commission.sitting.protocol.handlers import draft_contracts_if_protocol_is_final
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.documents.issuing import DocumentIssuer
from shared.documents.scans import check_and_hash_scans
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.texts import load_display_names
from shared.web.commands import ActorContext


def require_paper_signatures_allowed(issuer: DocumentIssuer) -> None:
    """Raise PaperSignaturesNotAccepted if the operator requires an electronic signature of every official."""
    if issuer.pen.notary.trust.signatures == "eds":
        raise PaperSignaturesNotAccepted


async def record_paper_signatures(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    command: RecordPaperSignatures,
    files: list[bytes],
    issuer: DocumentIssuer,
) -> str:
    """Record the signatures and the approval on the printed protocol, all or none.

    The scan of the protocol is stored as proof. It names every application of the sitting, so it is encrypted with the
    provider's key instead of one applicant's.
    """
    at = command.resolve_action_time(work)
    sitting, body = await load_sitting_as_secretary(work, sitting_id, acting, only=())
    require_paper_signatures_allowed(issuer)
    signers = list(dict.fromkeys((*command.members, *command.dissenting)))
    await _require_members_may_sign_on_paper(work, sitting, signers, command.approved)
    files_by_digest = await check_and_hash_scans(files, "/scan")
    scans, note = tuple(files_by_digest), load_display_names("sitting-record")["dissent"]
    dissents = await wrap_member_texts_as_personal_data(
        work, body, dict.fromkeys(command.dissenting, f"{note.kk}\n{note.ru}")
    )
    pending = sitting.drafted_protocol.pending_signers
    for member in sorted(signers, key=pending.__contains__):  # the last missing signature may make the protocol final
        sitting.sign_protocol(member, command.digest, at, dissents.get(member), scans, acting.account)
    if command.approved and (approver := sitting.drafted_protocol.approver):
        sitting.approve_protocol(approver, command.digest, at, scans, acting.account)
    if not sitting.pending_events:  # all of it was recorded before, perhaps with another scan
        return await _add_protocol_scan_and_save(work, acting, sitting, body, command.digest, files_by_digest)
    await _store_protocol_scan_files(work, body, files_by_digest.values())
    await check_cases_and_save_sitting(work, sitting, "sign-protocol" if signers else "approve-protocol", at)
    await draft_contracts_if_protocol_is_final(work, issuer, sitting, at)
    return str(sitting_id)


async def add_protocol_scan(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, digest: str, files: list[bytes]
) -> str:
    """Add files, such as a forgotten page, to the scan of a protocol signed on paper. Raises ProtocolNotSignedOnPaper."""
    sitting, body = await load_sitting_as_secretary(work, sitting_id, acting)
    if not sitting.drafted_protocol.scans:
        raise ProtocolNotSignedOnPaper
    return await _add_protocol_scan_and_save(
        work, acting, sitting, body, digest, await check_and_hash_scans(files, "/scan")
    )


async def _add_protocol_scan_and_save(
    work: UnitOfWork,
    acting: ActorContext,
    sitting: Sitting,
    body: DecidingBody,
    digest: str,
    files_by_digest: dict[str, bytes],
) -> str:
    sitting.add_protocol_scans(digest, files_by_digest, acting.account, work.now)
    if sitting.pending_events:
        await _store_protocol_scan_files(work, body, files_by_digest.values())
        work.save_aggregate(sitting)
    return str(sitting.sitting)


async def _require_members_may_sign_on_paper(
    work: UnitOfWork, sitting: Sitting, signers: list[UUID], is_approved: bool
) -> None:
    """Check that these members may sign the protocol on paper and, if `is_approved`, that the approver may approve it.

    Conflicts of interest are checked again, because one can arise after the protocol is drafted.
    """
    approver = sitting.drafted_protocol.approver
    if not (signers or is_approved):
        raise NoPaperSignatureNamed
    if is_approved and approver is None:
        raise ProtocolNeedsNoApproval
    cases = await load_cases(work, [item.application for item in sitting.active_agenda_items])
    excluded = get_people_barred_from_signing_protocol(await find_conflicts_of_interest(work, sitting, cases))
    if excluded.from_signing.intersection(signers):
        raise NotAProtocolSigner
    if is_approved and approver in excluded.from_approving:
        raise ApproverIsBarred


async def _store_protocol_scan_files(work: UnitOfWork, body: DecidingBody, files: Iterable[bytes]) -> None:
    office = derive_provider_encryption_key_id(body.provider)
    await work.load_person_keys([office])
    for file in files:
        work.add_document(office, file)

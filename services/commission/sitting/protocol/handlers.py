"""Command handlers of a protocol. The secretary drafts it, the members sign it, and the chair approves it."""

from datetime import datetime
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX, SITTING_PARTICIPANT_ROLES
from services.commission.body.access import load_deciding_body
from services.commission.body.members_without_account import wrap_member_texts_as_personal_data
from services.commission.contract.handlers import draft_contracts_if_granted
from services.commission.duties import require_not_barred_from_deciding_case
from services.commission.sitting.access import (
    load_cases,
    load_sitting_as_participant,
    load_sitting_as_secretary,
)
from services.commission.sitting.commands import (
    ApproveProtocol,
    DraftSittingProtocol,
    RecordMemberDidNotSign,
    SignProtocol,
)
from services.commission.sitting.conflicts import (
    find_conflicts_of_interest,
    get_people_barred_from_signing_protocol,
)
from services.commission.sitting.handlers import check_cases_and_save_sitting
from services.commission.sitting.hearings.rules import (
    is_protocol_final_once_drafted,
    require_refusal_hearings_completed,
)
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.protocol_text import build_protocol_json_to_sign
from services.commission.sitting.protocol import documents
from shared.case.people.parties import require_caller_not_party_to_case
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/sittings/{sitting}", tags=["protocols"])


@router.command("/protocol", "Draft the protocol from the sitting's record", roles=[Role.SECRETARY], name="draw")
async def draft_protocol(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: DraftSittingProtocol, issuer: DocumentIssuer
) -> str:
    at = command.resolve_action_time(work)
    sitting, body = await load_sitting_as_secretary(work, sitting_id, acting, only=())
    protocol = sitting.prepare_protocol(body.sittings[sitting_id].number)
    if sitting.protocol is None:
        cases = await load_cases(work, [item.application for item in sitting.active_agenda_items])
        for case in cases:  # before the documents are stored, where a dry run ends
            await require_caller_not_party_to_case(work, acting.identity, case)
        if any(map(is_protocol_final_once_drafted, cases)):
            require_refusal_hearings_completed(sitting, cases, at)
        excluded = get_people_barred_from_signing_protocol(await find_conflicts_of_interest(work, sitting, cases))
        protocol = sitting.prepare_protocol(protocol.number, excluded)
        files = await documents.store_protocol_documents(work, issuer, sitting, protocol, body)
        sitting.draft_protocol(protocol.number, files, at, excluded)
    await check_cases_and_save_sitting(work, sitting, "draw-protocol", at)
    return str(sitting_id)


@router.command("/protocol/signatures", "Sign the protocol, as a member", roles=SITTING_PARTICIPANT_ROLES, name="sign")
async def sign_protocol(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: SignProtocol, issuer: DocumentIssuer
) -> str:
    at = command.resolve_action_time(work)
    sitting = await load_sitting_as_participant(work, sitting_id, acting, *SITTING_PARTICIPANT_ROLES, only=())
    await work.load_person_keys([acting.account])
    dissent = Personal(person=acting.account, text=command.dissent) if command.dissent else None
    sitting.sign_protocol(acting.account, command.digest, at, dissent)
    await _record_digital_signature(work, issuer, sitting, command.signature, command.dissent)
    await check_cases_and_save_sitting(work, sitting, "sign-protocol", at)
    await draft_contracts_if_protocol_is_final(work, issuer, sitting, at)
    return str(sitting_id)


@router.command(
    "/protocol/refusals",
    "Record that a member refuses or isn't able to sign",
    roles=[Role.SECRETARY],
    name="not_signed",
)
async def record_member_did_not_sign(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: RecordMemberDidNotSign, issuer: DocumentIssuer
) -> str:
    at = command.resolve_action_time(work)
    sitting, body = await load_sitting_as_secretary(work, sitting_id, acting, only=())
    reasons = await wrap_member_texts_as_personal_data(work, body, {command.member: command.reason})
    sitting.record_member_did_not_sign(command.member, reasons[command.member], at)
    await check_cases_and_save_sitting(work, sitting, "sign-protocol", at)
    await draft_contracts_if_protocol_is_final(work, issuer, sitting, at)
    return str(sitting_id)


@router.command(
    "/protocol/approval", "Approve the protocol after all signatures", roles=SITTING_PARTICIPANT_ROLES, name="approve"
)
async def approve_protocol(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: ApproveProtocol, issuer: DocumentIssuer
) -> str:
    """Approve the protocol after all other signatures, and draft the contracts for the granted applications.

    See the Karaganda 2019 act, §5.6 and §5.8.
    """
    at = command.resolve_action_time(work)
    sitting = await load_sitting_as_participant(
        work, sitting_id, acting, Role.CHAIR, *SITTING_PARTICIPANT_ROLES, only=()
    )
    sitting.approve_protocol(acting.account, command.digest, at)
    for case in await load_cases(work, [item.application for item in sitting.active_agenda_items]):
        await require_not_barred_from_deciding_case(work, case, acting.account)
    await _record_digital_signature(work, issuer, sitting, command.signature)
    await check_cases_and_save_sitting(work, sitting, "approve-protocol", at)
    await draft_contracts_if_protocol_is_final(work, issuer, sitting, at)
    return str(sitting_id)


async def _record_digital_signature(
    work: UnitOfWork, issuer: DocumentIssuer, sitting: Sitting, signature: str | None, dissent: str | None = None
) -> None:
    """Verify and store a participant's electronic signature of the protocol, if a certificate signature is needed.

    The signature is encrypted with the service provider's key, not with the signer's personal key, because members sign
    in an official role.
    """
    if sitting.pending_events and issuer.pen.requires_certificate_signature(signature):
        office = derive_provider_encryption_key_id((await load_deciding_body(work, sitting.body)).provider)
        await issuer.pen.verify_and_store_signature(
            work, signature, office, build_protocol_json_to_sign(sitting, sitting.drafted_protocol), dissent=dissent
        )


async def draft_contracts_if_protocol_is_final(
    work: UnitOfWork, issuer: DocumentIssuer, sitting: Sitting, at: datetime
) -> None:
    """Draft the contracts of the granted applications, if the protocol is final."""
    if (protocol := sitting.drafted_protocol).is_final:
        cases = await load_cases(work, [i.application for i in sitting.active_agenda_items if not i.is_sent_back])
        await draft_contracts_if_granted(work, issuer, cases, protocol.number, protocol.digest, at)

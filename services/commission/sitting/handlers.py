"""Command handlers for a sitting and its protocol. The secretary records, members vote and sign, the chair approves."""

from collections.abc import Collection, Iterable
from datetime import datetime
from uuid import UUID

from services.commission.access import SITTING_PARTICIPANT_ROLES
from services.commission.benefits.grant_budget.budget import record_grants_in_budgets
from services.commission.body.access import load_deciding_body
from services.commission.body.domain import DecidingBody
from services.commission.body.members_without_account import wrap_member_texts_as_personal_data
from services.commission.contract.handlers import draft_contracts_if_granted
from services.commission.duties import require_not_barred_from_deciding_case
from services.commission.sitting.access import (
    load_cases,
    load_sitting_as_participant,
    load_sitting_as_secretary,
    require_benefit_proposal,
    require_benefit_proposed_for_granted_items,
    require_still_voting_member,
)
from services.commission.sitting.commands import (
    ApproveProtocol,
    CloseVote,
    DraftSittingProtocol,
    ExcludeMemberFromVote,
    ProposeBenefit,
    RecordAgendaItemDiscussion,
    RecordMemberDidNotSign,
    RecordSittingAttendance,
    SignProtocol,
    VoteOnAgendaItem,
)
from services.commission.sitting.conclusions import get_latest_expert_conclusion_digest
from services.commission.sitting.conflicts import (
    check_commission_may_decide_cases,
    find_conflicts_of_interest,
    get_people_barred_from_signing_protocol,
    recuse_members_with_conflict_of_interest,
)
from services.commission.sitting.decisions import check_decisions_and_apply_their_effects
from services.commission.sitting.hearings.rules import (
    is_protocol_final_once_drafted,
    require_refusal_hearings_completed,
)
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.protocol_text import build_protocol_json_to_sign
from services.commission.sitting.proposal import set_proposed_benefit_or_sum_on_item
from services.commission.sitting.protocol import documents
from shared.case.loading import load_case
from shared.case.people.parties import require_caller_not_party_to_case
from shared.case.withdrawal import PROTOCOL_STEP_KINDS, answer_withdrawal_requests
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def record_roll_call(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: RecordSittingAttendance
) -> str:
    at = command.resolve_action_time(work)
    sitting, body = await load_sitting_as_secretary(work, sitting_id, acting)
    await take_roll_call(work, acting, sitting, body, command.present, at)
    work.save_aggregate(sitting)
    return str(sitting_id)


async def take_roll_call(
    work: UnitOfWork, acting: ActorContext, sitting: Sitting, body: DecidingBody, present: Iterable[UUID], at: datetime
) -> None:
    """Record who is present, and recuse the members who may not decide an item."""
    composition = body.get_membership_on_day(sitting.terms.to_local_date(at))
    sitting.take_roll_call(present, composition, at)
    if sitting.pending_events:
        cases = await load_cases(work, [item.application for item in sitting.active_agenda_items])
        conflicts = await check_commission_may_decide_cases(work, sitting, composition, cases)
        recuse_members_with_conflict_of_interest(sitting, conflicts, acting.caller.language)


async def record_member_recusal(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    application: UUID,
    member: UUID,
    command: ExcludeMemberFromVote,
) -> str:
    """Record that a member steps aside from one agenda item (recusal).

    The member does this, or the secretary at their request.
    """
    if member == acting.account:
        sitting = await load_sitting_as_participant(
            work, sitting_id, acting, *SITTING_PARTICIPANT_ROLES, only=[application]
        )
    else:
        sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, [application])
    reasons = await wrap_member_texts_as_personal_data(
        work, await load_deciding_body(work, sitting.body), {member: command.reason}
    )
    sitting.recuse_member(application, member, reasons[member])
    work.save_aggregate(sitting)
    return str(sitting_id)


async def record_agenda_item_discussion(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: RecordAgendaItemDiscussion
) -> str:
    at = command.resolve_action_time(work)
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, [application])
    note = sitting.as_personal_data(application, command.note)
    sitting.discuss_agenda_item(
        application, note, at, get_latest_expert_conclusion_digest(await load_case(work, application))
    )
    await check_cases_and_save_sitting(work, sitting, "sit", at, [application])
    return str(sitting_id)


async def propose_benefit(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: ProposeBenefit
) -> str:
    """Record the benefit or the sum on which the commission will vote."""
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, [application])
    await set_proposed_benefit_or_sum_on_item(
        work, sitting, await load_case(work, application), command.what, command.count, command.sum
    )
    work.save_aggregate(sitting)
    return str(sitting_id)


async def vote_on_agenda_item(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: VoteOnAgendaItem
) -> str:
    sitting = await load_sitting_as_participant(
        work, sitting_id, acting, *SITTING_PARTICIPANT_ROLES, only=[application]
    )
    await require_benefit_proposal(work, sitting, application)
    await require_not_barred_from_deciding_case(work, await load_case(work, application), acting.account)
    sitting.cast_vote(application, acting.account, command.choice)
    await require_still_voting_member(work, sitting, acting.account)
    work.save_aggregate(sitting)
    return str(sitting_id)


async def close_vote(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    application: UUID,
    command: CloseVote,
    issuer: DocumentIssuer,
) -> str:
    at = command.resolve_action_time(work)
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, [application])
    reasons = sitting.as_personal_data(application, command.reasons)
    case = await load_case(work, application)
    conflicts = await find_conflicts_of_interest(work, sitting, [case])
    recuse_members_with_conflict_of_interest(
        sitting, conflicts, acting.caller.language
    )  # a conflict can arise after the roll call
    latest_conclusion = get_latest_expert_conclusion_digest(case)
    sitting.close_vote(application, reasons, at, command.silent, latest_conclusion, command.conclusion, command.ground)
    await require_benefit_proposed_for_granted_items(work, sitting, [application])
    case.require_case_not_ended()
    case.validate_step_completion_time(at, work.now, case.get_current_step("decide").code)
    work.save_aggregate(sitting)
    await check_decisions_and_apply_their_effects(work, issuer, sitting, [application], at)
    return str(sitting_id)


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
            await require_refusal_hearings_completed(work, sitting, cases, at)
        excluded = get_people_barred_from_signing_protocol(await find_conflicts_of_interest(work, sitting, cases))
        protocol = sitting.prepare_protocol(protocol.number, excluded)
        files = await documents.store_protocol_documents(work, issuer, sitting, protocol, body)
        sitting.draft_protocol(protocol.number, files, at, excluded)
    await check_cases_and_save_sitting(work, sitting, "draw-protocol", at)
    return str(sitting_id)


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


async def check_cases_and_save_sitting(
    work: UnitOfWork, sitting: Sitting, kind: str, at: datetime, applications: Collection[UUID] | None = None
) -> None:
    """Save the sitting's new events after checking the cases concerned (by default, all on the agenda).

    Raises CaseEnded if a case has ended, or StepTimeBeforePrerequisite if `at` is before the prerequisites of the step of this
    kind. Whether the step is open is checked later, when its integration event is built.
    """
    concerned = applications or [item.application for item in sitting.active_agenda_items if not item.is_sent_back]
    cases = await load_cases(work, concerned) if sitting.pending_events else []
    for case in cases:
        case.require_case_not_ended()
        case.validate_step_completion_time(at, work.now, case.get_current_step(kind).code)
    if sitting.protocol and sitting.protocol.is_final:
        await require_refusal_hearings_completed(work, sitting, cases, at)
    work.save_aggregate(sitting)
    for case in cases if kind in PROTOCOL_STEP_KINDS else ():  # a withdrawal may have waited for the protocol
        await answer_withdrawal_requests(work, case)
    await record_grants_in_budgets(work, cases)

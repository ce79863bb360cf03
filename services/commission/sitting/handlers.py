"""Command handlers for a sitting in session. The secretary records, and the members vote."""

from collections.abc import Collection, Iterable
from datetime import datetime
from uuid import UUID

from services.commission.access import (
    AGENDA_ITEM_URL_PATH,
    COMMISSION_API_PREFIX,
    SITTING_PARTICIPANT_ROLES,
    SITTING_PATH,
)
from services.commission.benefits.grant_budget.budget import record_grants_in_budgets
from services.commission.body.access import load_deciding_body
from services.commission.body.domain import DecidingBody
from services.commission.body.members_without_account import wrap_member_texts_as_personal_data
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
    CloseVote,
    ExcludeMemberFromVote,
    ProposeBenefit,
    RecordAgendaItemDiscussion,
    RecordSittingAttendance,
    VoteOnAgendaItem,
)
from services.commission.sitting.conclusions import get_latest_expert_conclusion_digest
from services.commission.sitting.conflicts import (
    check_commission_may_decide_cases,
    find_conflicts_of_interest,
    recuse_members_with_conflict_of_interest,
)
from services.commission.sitting.decisions import check_decisions_and_apply_their_effects
from services.commission.sitting.grounds import record_calculation_of_item
from services.commission.sitting.hearings.rules import (
    require_refusal_hearings_completed,
)
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.proposal import calculate_recurring_proposal, set_proposed_benefit_or_sum_on_item
from shared.case.loading import load_case
from shared.case.people.imported_household import require_income_of_whole_family
from shared.case.withdrawal import PROTOCOL_STEP_KINDS, answer_withdrawal_requests
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["sittings"])


@router.command(f"{SITTING_PATH}/roll-call", "Call the roll", roles=[Role.SECRETARY], name="roll_call")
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


@router.command(f"{AGENDA_ITEM_URL_PATH}/note", "Note the discussion of an item", roles=[Role.SECRETARY], name="note")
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


@router.command(
    f"{AGENDA_ITEM_URL_PATH}/proposal",
    "Propose the benefit on which the body votes",
    roles=[Role.SECRETARY],
    name="proposal",
)
async def propose_benefit(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: ProposeBenefit
) -> str:
    """Record the benefit or the sum on which the commission will vote."""
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, [application])
    await set_proposed_benefit_or_sum_on_item(
        work, sitting, await load_case(work, application), command.what, command.count, command.sum, command.reason
    )
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    f"{AGENDA_ITEM_URL_PATH}/votes", "Vote on an item, as a member", roles=SITTING_PARTICIPANT_ROLES, name="vote"
)
async def vote_on_agenda_item(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: VoteOnAgendaItem
) -> str:
    sitting = await load_sitting_as_participant(
        work, sitting_id, acting, *SITTING_PARTICIPANT_ROLES, only=[application]
    )
    await require_benefit_proposal(work, sitting, application)
    case = await load_case(work, application)
    await require_not_barred_from_deciding_case(work, case, acting.account)
    require_income_of_whole_family(case)
    sitting.cast_vote(application, acting.account, command.choice)
    await require_still_voting_member(work, sitting, acting.account)
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    f"{AGENDA_ITEM_URL_PATH}/decision",
    "Close the vote, count it and record the decision",
    roles=[Role.SECRETARY],
    name="decision",
)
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
    require_income_of_whole_family(case)
    conflicts = await find_conflicts_of_interest(work, sitting, [case])
    recuse_members_with_conflict_of_interest(
        sitting, conflicts, acting.caller.language
    )  # a conflict can arise after the roll call
    latest_conclusion = get_latest_expert_conclusion_digest(case)
    calculated = await calculate_recurring_proposal(work, sitting, case)
    sitting.close_vote(
        application, reasons, at, command.silent, latest_conclusion, command.conclusion, command.ground, calculated
    )
    await record_calculation_of_item(work, sitting, case, at)
    await require_benefit_proposed_for_granted_items(work, sitting, [application])
    case.require_case_not_ended()
    case.validate_step_completion_time(at, work.now, case.get_current_step("decide").code)
    work.save_aggregate(sitting)
    await check_decisions_and_apply_their_effects(work, issuer, sitting, [application], at)
    return str(sitting_id)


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
        require_refusal_hearings_completed(sitting, cases, at)
    work.save_aggregate(sitting)
    for case in cases if kind in PROTOCOL_STEP_KINDS else ():  # a withdrawal may have waited for the protocol
        await answer_withdrawal_requests(work, case)
    await record_grants_in_budgets(work, cases)

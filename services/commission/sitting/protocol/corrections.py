"""Command handlers with which the secretary corrects a sitting's record, until the protocol is approved."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.grant_budget.budget import release_money_if_no_longer_granted
from services.commission.sitting.access import (
    load_cases,
    load_sitting_as_secretary,
    require_benefit_proposed_for_granted_items,
)
from services.commission.sitting.commands import (
    CorrectDecisionReasons,
    CorrectDiscussionNote,
    CorrectRollCall,
    CorrectVote,
    ReopenVote,
)
from services.commission.sitting.competition.handlers import recalculate_ranking_and_save_sitting
from services.commission.sitting.decisions import check_decisions_and_apply_their_effects
from services.commission.sitting.grounds import record_calculation_of_item
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.withdrawal import take_case_off_agenda
from shared.case.loading import load_case
from shared.case.withdrawal import answer_withdrawal_requests
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/sittings/{sitting}", tags=["protocols"])


@router.command("/corrections/roll-call", "Correct the roll call", roles=[Role.SECRETARY], name="roll_call")
async def correct_roll_call(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, command: CorrectRollCall, issuer: DocumentIssuer
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    reasons = {
        application: sitting.as_personal_data(application, text) for application, text in command.reasons.items()
    }
    voted_on = [item.application for item in sitting.active_agenda_items if item.vote_count]
    sitting.correct_roll_call(command.present, command.reason, work.now, reasons)
    if sitting.end_reason:
        work.save_aggregate(sitting)
        for case in await load_cases(work, voted_on):
            await answer_withdrawal_requests(work, case)  # it may have waited for the protocol
            await release_money_if_no_longer_granted(work, case)
    elif sitting.terms.competition:
        await recalculate_ranking_and_save_sitting(work, issuer, sitting)
    else:
        await require_benefit_proposed_for_granted_items(work, sitting, voted_on)
        work.save_aggregate(sitting)
        await check_decisions_and_apply_their_effects(work, issuer, sitting, voted_on, work.now, takes_grounds=False)
    return str(sitting_id)


@router.command(
    "/corrections/{application}/note", "Correct the note of a discussion", roles=[Role.SECRETARY], name="note"
)
async def correct_discussion_note(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: CorrectDiscussionNote
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    sitting.correct_discussion_note(
        application, sitting.as_personal_data(application, command.note), command.reason, work.now
    )
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command("/corrections/{application}/vote", "Correct a recorded vote", roles=[Role.SECRETARY], name="vote")
async def correct_vote(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    application: UUID,
    command: CorrectVote,
    issuer: DocumentIssuer,
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    reasons = sitting.as_personal_data(application, command.reasons) if command.reasons else None
    async with _recalculate_changed_refusal(work, sitting, application):
        sitting.correct_vote(
            application, command.member, command.choice, command.reason, work.now, reasons, command.ground
        )
    await require_benefit_proposed_for_granted_items(work, sitting, [application])
    work.save_aggregate(sitting)
    await check_decisions_and_apply_their_effects(work, issuer, sitting, [application], work.now)
    return str(sitting_id)


@router.command(
    "/corrections/{application}/reasons", "Correct the reasons of a decision", roles=[Role.SECRETARY], name="reasons"
)
async def correct_decision_reasons(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    application: UUID,
    command: CorrectDecisionReasons,
    issuer: DocumentIssuer,
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    reasons = sitting.as_personal_data(application, command.reasons)
    async with _recalculate_changed_refusal(work, sitting, application):
        sitting.correct_decision_reasons(application, reasons, command.reason, work.now, command.ground)
    work.save_aggregate(sitting)
    await check_decisions_and_apply_their_effects(work, issuer, sitting, [application], work.now)
    return str(sitting_id)


@asynccontextmanager
async def _recalculate_changed_refusal(work: UnitOfWork, sitting: Sitting, application: UUID) -> AsyncIterator[None]:
    """A correction that leaves the outcome and the ground keeps the figures on which the body voted."""
    item = sitting.items.get(application)
    before = item and (item.is_refused, item.ground)
    yield
    if item and (item.is_refused, item.ground) != before:
        await record_calculation_of_item(work, sitting, await load_case(work, application), work.now)


@router.command(
    "/items/{application}/revote", "Clear the votes on an item, to vote on it again", roles=[Role.SECRETARY]
)
async def reopen_vote(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: ReopenVote
) -> str:
    """Clear the votes on an agenda item, so that the commission or council can vote again, for example on another sum."""
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    sitting.reopen_vote(application, command.reason, work.now)
    case = await load_case(work, application)
    case.require_case_not_ended()
    work.save_aggregate(sitting)
    await answer_withdrawal_requests(work, case, take_case_off_agenda)  # it may have waited for the protocol
    await release_money_if_no_longer_granted(work, case)
    return str(sitting_id)

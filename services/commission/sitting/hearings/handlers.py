"""Command handlers for the hearing (chance to object) of an applicant whom a commission has voted to refuse."""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.grant_budget.budget import release_money_if_no_longer_granted
from services.commission.sitting.access import load_sitting_as_secretary
from services.commission.sitting.commands import AnswerObjections, DeferAgendaItem
from services.commission.sitting.hearings.rules import (
    is_hearing_required_before_refusal,
    issue_preliminary_refusal_decisions,
)
from services.commission.sitting.model.refusals import ItemsWithoutGround
from services.commission.steps import require_no_later_step_done
from shared.case.disputes.hearing_guard import require_open_hearing
from shared.case.disputes.hearing_refusals import HearingNotRequired, UnknownObjection
from shared.case.loading import load_case
from shared.case.withdrawal import answer_withdrawal_requests
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/sittings/{sitting}", tags=["sittings"])


@router.command(
    "/items/{application}/announcement",
    "Announce a vote against that was closed without a hearing",
    roles=[Role.SECRETARY],
    description="Notify the applicant that the commission voted to refuse the application, so that they can object.\n\n"
    "This is needed only for a vote that an earlier release closed without a hearing. Other "
    "votes are announced automatically.",
)
async def announce_vote(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, issuer: DocumentIssuer
) -> str:
    """Start the applicant's hearing for a refusal that was voted on before hearings were required.

    Signatures on the protocol stay valid.
    """
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, [application])
    item, case = sitting.get_agenda_item(application), await load_case(work, application)
    case.require_case_not_ended()
    if not is_hearing_required_before_refusal(item, case, work.now):
        raise HearingNotRequired
    if not item.ground:
        raise ItemsWithoutGround(numbers=case.registered.number)
    await issue_preliminary_refusal_decisions(work, issuer, sitting, [case], work.now)
    return str(sitting_id)


@router.command(
    "/items/{application}/answers", "Record the body's answers to the applicant's objections", roles=[Role.SECRETARY]
)
async def answer_objections(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: AnswerObjections
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting, [application])
    answers = {objection: sitting.as_personal_data(application, text) for objection, text in command.answers.items()}
    hearing = require_open_hearing(await load_case(work, application))
    if hearing.intent.sitting != sitting_id or answers.keys() - {objection.id for objection in hearing.objections}:
        raise UnknownObjection
    for objection, answer in answers.items():
        sitting.answer_objection(application, objection, answer)
    work.save_aggregate(sitting)
    return str(sitting_id)


@router.command(
    "/items/{application}/deferral",
    "Undo the vote on an item, and leave it to another sitting",
    roles=[Role.SECRETARY],
    description="Undo the vote on an agenda item and take the item off the agenda.\n\nSignatures on a drafted protocol "
    "become void. The other agenda items keep their decisions and their hearings.",
)
async def defer_item(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: DeferAgendaItem
) -> str:
    """Leave an application to a later sitting: undo its vote and remove it from this agenda.

    The protocol can then become final without waiting for this applicant's hearing.
    """
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    if sitting.get_agenda_item_removal_reason(application) == "taken-off":
        return str(sitting_id)
    sitting.reopen_vote(application, command.reason, work.now)
    case = await load_case(work, application)
    case.require_case_not_ended()
    require_no_later_step_done(case, "convene")
    sitting.remove_agenda_item(application, "taken-off", work.now)
    work.save_aggregate(sitting)
    await answer_withdrawal_requests(work, case)  # it may have waited for the protocol
    await release_money_if_no_longer_granted(work, case)
    return str(sitting_id)

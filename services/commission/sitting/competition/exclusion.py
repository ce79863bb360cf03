"""Command handlers that exclude an application from a competition, and take the exclusion back."""

from uuid import UUID

from services.commission.access import AGENDA_ITEM_URL_PATH, COMMISSION_API_PREFIX
from services.commission.sitting.access import load_sitting_as_secretary
from services.commission.sitting.competition.commands import ExcludeApplication, ReinstateApplication
from services.commission.sitting.competition.handlers import recalculate_ranking_and_save_sitting
from services.commission.sitting.conflicts import find_conflicts_of_interest, recuse_members_with_conflict_of_interest
from services.commission.sitting.grounds import list_grounds_open_to_body, record_calculation_of_item
from services.commission.sitting.model.competition_refusals import NotAGroundForExclusion
from services.commission.sitting.withdrawal import take_case_off_agenda
from shared.case.case import Case
from shared.case.competition import CompetitionLossReason
from shared.case.disputes.refusal_grounds import require_applicable_refusal_ground
from shared.case.eligibility import require_ground_not_excluded
from shared.case.loading import load_case
from shared.case.money.held_grant import forbid_refusal_if_granted_before_complaint
from shared.case.withdrawal import answer_withdrawal_requests
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.texts import get_display_name_for_code
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + AGENDA_ITEM_URL_PATH, tags=["competitions"])


@router.command(
    "/exclusion",
    "Exclude an application from the competition",
    roles=[Role.SECRETARY],
    description="The application needs no points and takes no place. Closing the ranking refuses it on `ground`, with "
    "the usual hearing. If the ranking is closed, it is refused now, and the others are ranked again.",
)
async def exclude_application(
    work: UnitOfWork,
    acting: ActorContext,
    sitting_id: UUID,
    application: UUID,
    command: ExcludeApplication,
    issuer: DocumentIssuer,
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    case = await load_case(work, sitting.get_agenda_item(application).application)
    case.require_case_not_ended()
    conflicts = await find_conflicts_of_interest(work, sitting, [case])
    recuse_members_with_conflict_of_interest(sitting, conflicts, acting.caller.language)
    opening = get_display_name_for_code("sitting-record", "excluded", case.registered.applicant.language)
    reasons = sitting.as_personal_data(application, f"{opening} {command.reasons}")
    sitting.exclude_application(application, command.ground, reasons, work.now)
    forbid_refusal_if_granted_before_complaint(case)
    await _require_ground_for_exclusion(work, case, command.ground)
    await record_calculation_of_item(work, sitting, case, work.now)
    await recalculate_ranking_and_save_sitting(work, issuer, sitting)
    return str(sitting_id)


@router.command(
    "/reinstatement",
    "Take an exclusion back",
    roles=[Role.SECRETARY],
    description="The application competes again, with the points that it has. An announced refusal lapses, and the "
    "ranking must be closed again.",
)
async def reinstate_application(
    work: UnitOfWork, acting: ActorContext, sitting_id: UUID, application: UUID, command: ReinstateApplication
) -> str:
    sitting, _ = await load_sitting_as_secretary(work, sitting_id, acting)
    sitting.reinstate_application(application, command.reason, work.now)
    case = await load_case(work, application)
    case.require_case_not_ended()
    work.save_aggregate(sitting)
    await answer_withdrawal_requests(work, case, take_case_off_agenda)  # it may have waited for the protocol
    return str(sitting_id)


async def _require_ground_for_exclusion(work: UnitOfWork, case: Case, ground: str) -> None:
    if ground in tuple(CompetitionLossReason):
        raise NotAGroundForExclusion
    if ground not in await list_grounds_open_to_body(work, case, "en"):
        require_applicable_refusal_ground(case, ground, work.now)
    await require_ground_not_excluded(work, case, ground, work.now)

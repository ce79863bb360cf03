"""Announces that the official who decides an application is going to refuse it."""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.decisions.determination.commands import AnnounceRefusalOfService
from services.commission.decisions.determination.corrections import (
    get_correctable_official_decision,
    list_official_decisions,
)
from services.commission.decisions.determination.departure import require_head_if_departing
from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from services.commission.duties import require_not_barred_from_deciding_case
from shared.case.loading import load_case
from shared.case.people.imported_household import require_income_of_whole_family
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.hearing_routes import announce_refusal_in_step

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/determinations/{application}", tags=["determinations"])


@router.command("/announcements", "Announce that the application is going to be refused", roles=OFFICIAL_ROLES)
async def announce_refusal(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: AnnounceRefusalOfService, issuer: DocumentIssuer
) -> str:
    """Tell the applicant that the official intends to refuse the application, so that the applicant can object.

    If the refusal would correct an earlier decision, the earlier decision stays in force until the correction is made.
    """
    case = await load_case(work, application)
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND)
    acting.caller.require_service_provider_role(step.role, provider=case.get_step_office(step))
    require_head_if_departing(acting, case, step, command.departure)
    if list_official_decisions(case):
        get_correctable_official_decision(case, step)
    else:
        case.require_open_step(step.code, acting.caller, work.now, work.now)
    await acting.set_event_actor_for_procedure_step(work, case, step, work.now)
    await require_not_barred_from_deciding_case(work, case, acting.account)
    require_income_of_whole_family(case)
    return await announce_refusal_in_step(work, case, step.code, command, issuer, command.departure)

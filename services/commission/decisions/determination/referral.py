"""Lets the deciding official send an application back to the commission or council for a new vote.

The deciding official may neither change the commission's sum nor grant against its advice. Without this command, a
mistake in a final protocol would force the official either to grant wrongly or to refuse for an untrue reason.
"""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.grant_budget.budget import release_money_if_no_longer_granted
from services.commission.decisions.determination.commands import SendApplicationBack
from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from services.commission.decisions.determination.refusals import NoConclusionToSendBack
from services.commission.duties import require_not_barred_from_deciding_case
from services.commission.projections import get_scheduled_sitting_id
from services.commission.sitting.access import load_sitting
from services.commission.steps import require_no_later_step_done
from shared.case.case import Case
from shared.case.loading import load_case
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/determinations/{application}", tags=["determinations"])


@router.command(
    "/referral", "Send the application back to the body, for another sitting", roles=OFFICIAL_ROLES, status_code=201
)
async def send_application_back(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: SendApplicationBack
) -> str:
    case = await load_case(work, application)
    step = case.get_current_step(OFFICIAL_DECISION_STEP_KIND)
    case.require_open_step(step.code, acting.caller, work.now, work.now)
    await acting.set_event_actor_for_procedure_step(work, case, step, work.now)
    await require_not_barred_from_deciding_case(work, case, acting.account)
    if (sitting_id := find_advisory_commission_sitting(case)) is None:
        raise NoConclusionToSendBack
    require_no_later_step_done(case, "convene")
    sitting = await load_sitting(work, sitting_id, only=[application])
    sitting.send_item_back(application, sitting.as_personal_data(application, command.reason), work.now)
    work.save_aggregate(sitting)
    await release_money_if_no_longer_granted(work, case)
    return case.subject


def find_advisory_commission_sitting(case: Case) -> UUID | None:
    """Return the id of the sitting at which a commission voted on the case before an official's final decision.

    Return None if there was no such advisory vote.
    """
    earlier = case.procedure.preceding_steps[case.get_current_step(OFFICIAL_DECISION_STEP_KIND).code]
    is_advised = any(done.step.kind == "decide" and done.step.code in earlier for done in case.progress.done)
    return get_scheduled_sitting_id(case) if is_advised else None

"""The checks and the hearing that a revocation and a demand share."""

from datetime import datetime
from uuid import UUID

from services.intake.cases.application.handlers import load_current_case
from services.intake.disputes.revocation import refusals
from services.intake.disputes.successor.refusals import DecisionAlreadyCancelled
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.disputes.complaints import list_complaints, list_complaints_that_suspend_debt
from shared.case.disputes.hearing_guard import require_end_of_hearing, resolve_announcement_delivery_time
from shared.case.disputes.hearing_periods import HearingPeriods, calculate_hearing_periods
from shared.case.disputes.revocation import (
    RevocationHearing,
    find_open_revocation_hearing,
    find_standing_revocation,
    has_revocable_grant,
)
from shared.case.loading import load_case_with_predecessors
from shared.case.money.demands import list_standing_demands
from shared.case.successors import find_decision_cancelled_event
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import find_hearing_time_limits
from shared.web.command_execution import build_event_actor
from shared.web.commands import ActorContext


async def load_case_as_head(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    case = await load_current_case(work, acting, application)
    work.actor = build_event_actor(acting.caller, Role.HEAD, provider=case.registered.provider)
    case.require_not_erased()
    return case


def require_grant_in_force(case: Case) -> None:
    require_no_annulment_request(case)
    if cancellation := find_decision_cancelled_event(case):
        raise DecisionAlreadyCancelled(number=cancellation.number)
    if not has_revocable_grant(case) or find_standing_revocation(case):
        raise refusals.NoGrantToRevoke


async def load_uncontested_chain(work: UnitOfWork, case: Case) -> list[Case]:
    """Return the case and its predecessors. A satisfied complaint would grant the money again, so none may be open.

    The benefit, and so the complaint, is in an earlier case if this one ended without a decision.
    """
    for complaint in list_complaints(case):
        if complaint.about == "decision" and (complaint.is_open or complaint.outcome == "cancelled"):
            raise refusals.GrantContested(number=complaint.number)
    chain = await load_case_with_predecessors(work, case)
    for one in chain:
        for complaint in list_complaints_that_suspend_debt(one):
            if complaint.about != "revocation":
                raise refusals.GrantContested(number=complaint.number)
        if any(demand.applied is None for demand in list_standing_demands(one)):
            raise refusals.DemandNotInBalanceYet
    return chain


def plan_hearing(case: Case, now: datetime, stated_delivery: datetime | None) -> tuple[datetime, HearingPeriods]:
    """Return when the applicant is told, and the periods that run from then."""
    if find_open_revocation_hearing(case):
        raise refusals.RevocationAlreadyAnnounced
    if (rule := find_hearing_time_limits(case.calendar.to_local_date(now))) is None:
        raise refusals.NoGrantToRevoke
    told_at = resolve_announcement_delivery_time(case, now, stated_delivery or now)
    return told_at, calculate_hearing_periods(rule, case.calendar, told_at)


async def require_heard(work: UnitOfWork, case: Case, hearing: RevocationHearing) -> None:
    if work.now < (end := require_end_of_hearing(case, hearing)):
        raise refusals.RevocationNotHeardYet(revoke_from=case.format_local_time(end))

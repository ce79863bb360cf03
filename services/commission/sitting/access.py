"""Loads a sitting with its commission or council and the cases on its agenda, and checks the caller's right to act on
it.
"""

from collections.abc import Collection, Iterable
from datetime import datetime
from uuid import UUID

from services.commission.benefits.entitlement.refusals import NoBenefitProposed
from services.commission.body.access import can_see_deciding_body, load_deciding_body, require_deciding_body_access
from services.commission.body.domain import DecidingBody
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.projections import SittingSummary
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.assignees import is_account_allowed_by_case_assignment
from shared.case.people.parties import require_caller_not_party_to_case
from shared.case.refusals import CaseAssignedToAnotherExecutor
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInCommissionOrCouncil
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def load_sitting(
    work: UnitOfWork, sitting_id: UUID, acting: ActorContext | None = None, only: Collection[UUID] | None = None
) -> Sitting:
    """Load a sitting and prefetch its commission or council and the cases on its agenda. Raises NotFound or Stale.

    `only` limits the cases to those that the command decides on. A command that needs all cases passes an empty `only`
    and calls `load_cases` after its own checks have passed.
    """
    sitting = await work.load_aggregate(Sitting, Sitting.create_id(sitting_id))
    if acting:
        acting.require_current_version(sitting)
    cases = [item.application for item in sitting.active_agenda_items if only is None or item.application in only]
    if not sitting.active_agenda_items:  # A text about the whole sitting still needs an applicant's key.
        cases = list(sitting.items)
    await work.prefetch_events(map(str, (sitting_id, *cases)), [DecidingBody.create_id(sitting.body)])
    await work.load_stream_version_before_append(str(sitting_id))
    await load_cases(work, cases)
    return sitting


async def load_cases(work: UnitOfWork, applications: Collection[UUID]) -> list[Case]:
    """Load the cases of these applications in one query."""
    await work.prefetch_events(map(str, applications))
    return [await load_case(work, application) for application in applications]


async def load_sittings(work: UnitOfWork, ids: Iterable[UUID]) -> list[Sitting]:
    """Load these sittings in one query, without their commissions, councils or cases. Raises NotFound."""
    streams = [Sitting.create_id(sitting) for sitting in ids]
    await work.prefetch_events((), streams)
    return [await work.load_aggregate(Sitting, stream) for stream in streams]


async def load_sitting_for_reader(work: UnitOfWork, sitting_id: UUID, caller: Caller) -> tuple[Sitting, DecidingBody]:
    """Load a sitting and its commission or council, for a caller who has access today or had it on the sitting's day.

    Raises NotFound or CallerLacksRoleInCommissionOrCouncil.
    """
    sitting = await work.load_aggregate(Sitting, Sitting.create_id(sitting_id))
    body = await load_deciding_body(work, sitting.body)
    require_deciding_body_access(
        caller, body, sitting.to_local_date(work.now), sitting.to_local_date(sitting.starts_at)
    )
    return sitting, body


async def can_read_sitting(work: UnitOfWork, sitting: Sitting | SittingSummary, caller: Caller) -> bool:
    """Return whether the caller may read the sitting: by role, or as a member of its commission today or on its date."""
    days = sitting.to_local_date(work.now), sitting.to_local_date(sitting.starts_at)
    return can_see_deciding_body(caller, await load_deciding_body(work, sitting.body), *days)


async def load_sitting_as_convener(
    work: UnitOfWork, sitting_id: UUID, acting: ActorContext, only: Collection[UUID] | None = None
) -> tuple[Sitting, DecidingBody]:
    """Load a sitting and its commission or council, for the official who convenes sittings.

    Raises CallerLacksRoleInGovernmentOffice.
    """
    sitting = await load_sitting(work, sitting_id, acting, only)
    body = await load_deciding_body(work, sitting.body)
    acting.caller.require_service_provider_role(sitting.terms.convener, provider=body.provider)
    acting.set_actor_role(work, sitting.terms.convener, provider=body.provider)
    return sitting, body


async def require_caller_handles_case_on_agenda(work: UnitOfWork, acting: ActorContext, sitting: Sitting) -> None:
    """Raise CaseAssignedToAnotherExecutor unless the caller may act on at least one application on the agenda.

    This stops an unrelated executor from postponing or cancelling the sitting.
    """
    cases, role = (
        await load_cases(work, [item.application for item in sitting.active_agenda_items]),
        sitting.terms.convener,
    )
    if cases and not any(
        [await is_account_allowed_by_case_assignment(work, acting.account, case, role, work.now) for case in cases]
    ):
        raise CaseAssignedToAnotherExecutor


async def require_may_schedule_cases(
    work: UnitOfWork, acting: ActorContext, cases: Iterable[Case], at: datetime
) -> None:
    """Raise CaseAssignedToAnotherExecutor unless the caller may put each of these cases on an agenda or take it off.

    The deputy of an absent executor may do so too.
    """
    for case in cases:
        await require_caller_not_party_to_case(work, acting.identity, case)
        await acting.set_event_actor_for_procedure_step(work, case, case.get_current_step("convene"), at)


async def require_benefit_proposal(work: UnitOfWork, sitting: Sitting, application: UUID) -> None:
    """Raise NoBenefitProposed if the procedure grants a benefit and none has been proposed for this item.

    Without a proposal, a positive vote could not be carried out.
    """
    if sitting.get_agenda_item(application).proposed is None and (await load_case(work, application)).procedure.gives:
        raise NoBenefitProposed


async def require_benefit_proposed_for_granted_items(
    work: UnitOfWork, sitting: Sitting, applications: Iterable[UUID]
) -> None:
    """Raise NoBenefitProposed if the commission granted one of these applications without a proposed benefit to vote on."""
    for application in applications:
        count = sitting.get_agenda_item(application).vote_count
        if count and count.outcome == "granted":
            await require_benefit_proposal(work, sitting, application)


async def load_sitting_as_secretary(
    work: UnitOfWork, sitting_id: UUID, acting: ActorContext, only: Collection[UUID] | None = None
) -> tuple[Sitting, DecidingBody]:
    """Load a sitting and its commission or council, for its current secretary.

    Raises CallerLacksRoleInCommissionOrCouncil for any other caller.
    """
    sitting = await load_sitting(work, sitting_id, acting, only)
    body = await load_deciding_body(work, sitting.body)
    if not body.is_secretary(acting.account, sitting.to_local_date(work.now)):
        raise CallerLacksRoleInCommissionOrCouncil(role=Role.SECRETARY)
    acting.set_actor_role(work, Role.SECRETARY, provider=body.provider)
    return sitting, body


async def load_sitting_as_participant(
    work: UnitOfWork, sitting_id: UUID, acting: ActorContext, *roles: Role, only: Collection[UUID] | None = None
) -> Sitting:
    """Load a sitting for a participant, such as a member or the chair.

    The command's events will record that the caller acted in the first of `roles` that the caller holds.
    """
    sitting = await load_sitting(work, sitting_id, acting, only)
    acting.set_actor_role(work, *roles, provider=(await load_deciding_body(work, sitting.body)).provider)
    return sitting


async def require_still_voting_member(work: UnitOfWork, sitting: Sitting, account: UUID) -> None:
    """Raise CallerLacksRoleInCommissionOrCouncil unless the account is still a voting member of the commission today.

    Being present at the roll call is not enough, because a member may be removed from the commission afterwards.
    """
    body = await load_deciding_body(work, sitting.body)
    if account not in body.get_membership_on_day(sitting.to_local_date(work.now)).members:
        raise CallerLacksRoleInCommissionOrCouncil(role=Role.MEMBER)

"""A sitting, its body and the cases on its agenda, for who may decide on them."""

from collections.abc import Collection, Iterable
from datetime import datetime
from uuid import UUID

from services.commission.body.access import load_body, require_body_access
from services.commission.body.domain import Body
from services.commission.entitlement.refusals import NothingProposed
from services.commission.sitting.domain import Sitting
from shared.case.assignment import may_act
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.refusals import AssignedToAnother
from shared.identity.roles import Role
from shared.identity.tokens import Caller, NotYourBody
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def load_sitting(
    work: UnitOfWork, sitting_id: UUID, acting: ActorContext | None = None, only: Collection[UUID] | None = None
) -> Sitting:
    """The sitting; its body and the cases that are on its agenda are read too, or of these `only` those that are decided on;
    none where all of them wait until nothing refuses the command (`cases_of`). Raises NotFound, Stale."""
    sitting = await work.load(Sitting, Sitting.create_id(sitting_id))
    if acting:
        acting.require_current_version(sitting)
    cases = [item.application for item in sitting.active_items if only is None or item.application in only]
    await work.prefetch(map(str, (sitting_id, *cases)), [Body.create_id(sitting.body)])
    await work.prepare_to_record(str(sitting_id))
    await load_cases(work, cases)
    return sitting


async def load_cases(work: UnitOfWork, applications: Collection[UUID]) -> list[Case]:
    """These cases, read at once."""
    await work.prefetch(map(str, applications))
    return [await load_case(work, application) for application in applications]


async def load_sittings(work: UnitOfWork, ids: Iterable[UUID]) -> list[Sitting]:
    """The sittings alone, read at once. Raises NotFound."""
    streams = [Sitting.create_id(sitting) for sitting in ids]
    await work.prefetch((), streams)
    return [await work.load(Sitting, stream) for stream in streams]


async def load_sitting_for_reader(work: UnitOfWork, sitting_id: UUID, caller: Caller) -> tuple[Sitting, Body]:
    """The sitting, for who may read it: now, or on its day. Raises NotFound, NotYourBody."""
    sitting = await work.load(Sitting, Sitting.create_id(sitting_id))
    body = await load_body(work, sitting.body)
    require_body_access(caller, body, sitting.to_local_date(work.now), sitting.to_local_date(sitting.starts_at))
    return sitting, body


async def load_sitting_as_convener(work: UnitOfWork, sitting_id: UUID, acting: ActorContext) -> tuple[Sitting, Body]:
    """The sitting, for whoever convenes for the body's provider. Raises NotYourProvider."""
    sitting = await load_sitting(work, sitting_id, acting)
    body = await load_body(work, sitting.body)
    acting.caller.require_provider_role(sitting.terms.convener, provider=body.provider)
    acting.act_as(work, sitting.terms.convener, provider=body.provider)
    return sitting, body


async def require_case_on_agenda(work: UnitOfWork, acting: ActorContext, sitting: Sitting) -> None:
    """Of executors, only one of an application on the agenda puts the sitting off. Raises AssignedToAnother."""
    cases, role = await load_cases(work, [item.application for item in sitting.active_items]), sitting.terms.convener
    if cases and not any([await may_act(work, acting.account, case, role, work.now) for case in cases]):
        raise AssignedToAnother


async def require_may_schedule(work: UnitOfWork, acting: ActorContext, cases: Iterable[Case], at: datetime) -> None:
    """These applications are put on an agenda, or taken off, by who convenes for each of them, perhaps for an executor
    who is away. Raises AssignedToAnother."""
    for case in cases:
        await acting.act_for_step(work, case, case.get_current_step("convene"), at)


async def require_benefit_proposal(work: UnitOfWork, sitting: Sitting, application: UUID) -> None:
    """No vote is entered or counted before it is said what is to be given, else nobody could give it. Raises NothingProposed."""
    if sitting.get_item(application).proposed is None and (await load_case(work, application)).procedure.gives:
        raise NothingProposed


async def load_sitting_as_secretary(
    work: UnitOfWork, sitting_id: UUID, acting: ActorContext, only: Collection[UUID] | None = None
) -> tuple[Sitting, Body]:
    """The sitting, for who is the body's secretary today. Raises NotYourBody."""
    sitting = await load_sitting(work, sitting_id, acting, only)
    body = await load_body(work, sitting.body)
    if not body.is_secretary(acting.account, sitting.to_local_date(work.now)):
        raise NotYourBody(role=Role.SECRETARY)
    acting.act_as(work, Role.SECRETARY, provider=body.provider)
    return sitting, body


async def load_sitting_as_participant(
    work: UnitOfWork, sitting_id: UUID, acting: ActorContext, *roles: Role, only: Collection[UUID] | None = None
) -> Sitting:
    """The sitting, for who takes part in it, in the first of these roles that they hold there."""
    sitting = await load_sitting(work, sitting_id, acting, only)
    acting.act_as(work, *roles, provider=(await load_body(work, sitting.body)).provider)
    return sitting

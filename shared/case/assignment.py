"""Whom the facts of a case name, as far as this service knows: the executor and the experts.

A step of the executor's is done by whoever the head named last, by their deputy while they are away, by any executor of the
provider where nobody is named. What another role carries isn't held to the named one.
"""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from pydantic_core import from_json

from shared.case.case import Case
from shared.case.refusals import AssignedToAnother
from shared.contracts.expertise import ExpertsNamed
from shared.contracts.intake import AbsencesRecorded, ExecutorAssigned
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


def get_involved_offices(case: Case) -> set[str]:
    """The offices beside the provider whose turn in this case has come."""
    steps = [s for _, s in case.procedure.steps.values() if s.office]
    involved = {
        case.get_step_office(s)
        for s in steps
        if case.progress.get_open_step(s.code) or case.progress.get_completion(s.code)
    }
    return involved - {case.registered.provider}


def get_assigned_executor(case: Case) -> UUID | None:
    """Whom the head named last."""
    assigned = case.get_latest_event(ExecutorAssigned)
    return assigned.executor if assigned else None


def get_responsible_executor(case: Case, rows: Iterable[EventRow]) -> UUID | None:
    """The provider's executor of the case: whom the head named, or, where nobody was, who did something in that role last."""
    if assigned := get_assigned_executor(case):
        return assigned
    other_offices, metas = get_involved_offices(case), ((row.at, from_json(row.meta)) for row in rows)
    executor_actions = [
        (at, m["account"])
        for at, m in metas
        if m.get("role") == Role.EXECUTOR and m.get("provider") not in other_offices
    ]
    return UUID(max(executor_actions)[1]) if executor_actions else None


def get_assigned_experts(case: Case) -> tuple[UUID, ...]:
    """Who examines at the institute, as they are now."""
    assigned = case.get_latest_event(ExpertsNamed)
    return assigned.experts if assigned else ()


async def may_act(work: UnitOfWork, account: UUID, case: Case, role: Role, at: datetime) -> bool:
    """Whether a step of this role is the account's to do at that instant, as far as the head named somebody."""
    assigned = _get_assignee_for_role(case, role)
    return assigned in (None, account) or account in await _load_deputies(work, assigned, case, at)


async def resolve_on_behalf_of(work: UnitOfWork, account: UUID, case: Case, role: Role, at: datetime) -> UUID | None:
    """The executor on whose behalf the account acts at that instant; none when it acts for itself. Raises
    AssignedToAnother."""
    if not await may_act(work, account, case, role, at):
        raise AssignedToAnother
    assigned = _get_assignee_for_role(case, role)
    return None if assigned == account else assigned


def _get_assignee_for_role(case: Case, role: Role) -> UUID | None:
    return get_assigned_executor(case) if role == Role.EXECUTOR else None


async def _load_deputies(work: UnitOfWork, executor: UUID | None, case: Case, at: datetime) -> set[UUID]:
    """Who acts for the executor on the day of that instant, where the provider is."""
    day = at.astimezone(case.calendar.zone).date()
    rows = [r for r in await work.load_events(str(executor)) if r.type == AbsencesRecorded.name()]
    records = [work.parse_event(AbsencesRecorded, r) for r in sorted(rows, key=lambda r: r.version)]
    provider_records = [s for s in records if s.provider == case.registered.provider]
    return {
        absence.deputy
        for absence in (provider_records[-1].absences if provider_records else ())
        if absence.since <= day < absence.until
    }

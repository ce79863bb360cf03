"""The executor and experts assigned to a case, according to the events that this service has received.

An executor's step is done by the executor whom the head assigned last, or by that executor's deputy during an absence.
If no executor is assigned, any executor of the provider may do it. Steps of other roles are not restricted to one
person.
"""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from pydantic_core import from_json

from shared.case.case import Case
from shared.case.refusals import CaseAssignedToAnotherExecutor
from shared.contracts.conversation import DocumentRemoved, MessagePosted
from shared.contracts.expertise import ExpertsNamed
from shared.contracts.intake import AbsencesRecorded, ExecutorAssigned
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


def get_involved_offices_except_provider(case: Case) -> set[str]:
    """Return the offices, other than the provider, that have an open or completed step in this case."""
    steps = [s for _, s in case.procedure.steps.values() if s.office]
    involved = {
        case.get_step_office(s)
        for s in steps
        if case.progress.get_open_step(s.code) or case.progress.get_step_completion(s.code)
    }
    return involved - {case.registered.provider}


def get_assigned_executor(case: Case) -> UUID | None:
    """Return the account of the executor (case officer) whom the head of the office last assigned to the case, if any."""
    assigned = case.get_latest_event(ExecutorAssigned)
    return assigned.executor if assigned else None


def find_assigned_or_last_executor(case: Case, rows: Iterable[EventRow]) -> UUID | None:
    """Return the executor (case officer) assigned to the case or, if there is none, the one who last acted on it.

    A colleague who only answers a question or removes a wrong file does not take the case over.
    """
    if assigned := get_assigned_executor(case):
        return assigned
    steps = (row for row in rows if row.type not in (MessagePosted.name(), DocumentRemoved.name()))
    other_offices, metas = get_involved_offices_except_provider(case), ((row.at, from_json(row.meta)) for row in steps)
    executor_actions = [
        (at, m["account"])
        for at, m in metas
        if m.get("role") == Role.EXECUTOR and m.get("provider") not in other_offices
    ]
    return UUID(max(executor_actions)[1]) if executor_actions else None


def get_assigned_experts(case: Case) -> tuple[UUID, ...]:
    """Return the accounts of the institute's experts who are currently assigned to the case."""
    assigned = case.get_latest_event(ExpertsNamed)
    return assigned.experts if assigned else ()


async def is_account_allowed_by_case_assignment(
    work: UnitOfWork, account: UUID, case: Case, role: Role, at: datetime
) -> bool:
    """Return whether this account may do a step of this role at the given time.

    The answer depends on which executor the head of the office assigned to the case.
    """
    assigned = _get_assignee_for_role(case, role)
    return assigned in (None, account) or account in await _load_deputies(work, assigned, case, at)


async def resolve_executor_replaced_by_deputy(
    work: UnitOfWork, account: UUID, case: Case, role: Role, at: datetime
) -> UUID | None:
    """Return the executor for whom the account acts as deputy, or None if the account acts for itself.

    Raises CaseAssignedToAnotherExecutor if the account is neither the assigned executor nor the deputy.
    """
    if not await is_account_allowed_by_case_assignment(work, account, case, role, at):
        raise CaseAssignedToAnotherExecutor
    assigned = _get_assignee_for_role(case, role)
    return None if assigned == account else assigned


def _get_assignee_for_role(case: Case, role: Role) -> UUID | None:
    return get_assigned_executor(case) if role == Role.EXECUTOR else None


async def _load_deputies(work: UnitOfWork, executor: UUID | None, case: Case, at: datetime) -> set[UUID]:
    """Return the accounts of the deputies who replace an absent executor (case officer) at the time `at`."""
    day = at.astimezone(case.calendar.zone).date()
    rows = [r for r in await work.load_events(str(executor)) if r.type == AbsencesRecorded.name()]
    records = [work.parse_event(AbsencesRecorded, r) for r in sorted(rows, key=lambda r: r.version)]
    provider_records = [s for s in records if s.provider == case.registered.provider]
    return {
        absence.deputy
        for absence in (provider_records[-1].absences if provider_records else ())
        if absence.since <= day < absence.until
    }

"""Command handlers that record the absence and return of an executor (the official who handles cases).

The head of the office sends these commands and names a deputy, who acts on behalf of the absent executor.
"""

from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.absence.commands import RecordExecutorAbsence, RecordExecutorReturn
from services.intake.identity.absence.domain import ExecutorAbsences, validate_absence
from services.intake.identity.account.accounts import load_account_by_id
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/executors/{{executor}}", tags=["executors"])


@router.command(
    "/absences",
    "Record that an executor is away, and who acts for them",
    roles=[Role.HEAD],
    dry_run=False,
    name="absence",
)
async def record_absence(work: UnitOfWork, acting: ActorContext, executor: UUID, command: RecordExecutorAbsence) -> str:
    """Record an executor's absence and deputy.

    Raise CallerLacksRoleInGovernmentOffice, AssigneeLacksExecutorRole, or one of the refusals in `absence.refusals`.
    """
    work.actor = build_event_actor(acting.caller, Role.HEAD, provider=command.provider)
    validate_absence(executor, command.deputy, command.since, command.until)
    for account in (executor, command.deputy):
        (await load_account_by_id(work, account)).require_executor_role(command.provider)
    await work.load_stream_version_before_append(str(executor))
    absences = await work.find_aggregate(ExecutorAbsences, ExecutorAbsences.create_id(executor, command.provider))
    if absences is None:
        absences = ExecutorAbsences(executor, command.provider, command.deputy, command.since, command.until)
    else:
        absences.add_absence(command.deputy, command.since, command.until)
    work.save_aggregate(absences)
    return str(executor)


@router.command(
    "/return", "Record that an executor returned earlier than planned", roles=[Role.HEAD], dry_run=False, name="back"
)
async def record_executor_return(
    work: UnitOfWork, acting: ActorContext, executor: UUID, command: RecordExecutorReturn
) -> str:
    work.actor = build_event_actor(acting.caller, Role.HEAD, provider=command.provider)
    await work.load_stream_version_before_append(str(executor))
    absences = await work.load_aggregate(ExecutorAbsences, ExecutorAbsences.create_id(executor, command.provider))
    absences.end_absence_early(command.day)
    work.save_aggregate(absences)
    return str(executor)

"""The routes that list what waits for the caller: sittings, votes, signatures, payments, confirmations and reviews."""

from collections.abc import Iterable
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.commission.access import COMMISSION_API_PREFIX, SITTING_PARTICIPANT_ROLES
from services.commission.body.access import load_deciding_body
from services.commission.projections import (
    SIGN_CONTRACT_STEP,
    query_cases_on_agenda,
    query_sittings_with_unapproved_protocol,
    query_unsigned_contracts,
)
from services.commission.sitting.access import load_sittings
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.projections import SittingSummary, query_sittings_by_id
from services.commission.sitting.tasks import (
    OwnTasksAtSitting,
    SittingTask,
    iter_tasks_during_meeting,
    iter_tasks_outside_meeting,
)
from services.commission.waiting.hearings import apply_hearings_to_tasks, awaits_last_signature, is_being_signed
from services.commission.waiting.money import load_money_work
from services.commission.waiting.reviews import load_review_work
from services.commission.waiting.schemas import CurrentCommissionWork, PendingCommissionTask, build_task_response
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.access_log import share_reads
from shared.pagination import Page
from shared.procedure.kinds import SIGNER_ROLE_BY_CONTRACT_PARTY
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, identify_caller
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites
from shared.web.work_groups import CountsOnly, WorkPart, disclose_work_groups

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["queues"])


@router.get(
    "/waiting",
    name="waiting",
    summary="My votes, signatures and sittings to come, the most urgent first",
    dependencies=[Depends(ReadYourWrites("docket"))],
)
async def list_my_tasks(
    request: Request,
    response: Response,
    caller: Annotated[
        Caller, Depends(allow_roles(*SITTING_PARTICIPANT_ROLES, *SIGNER_ROLE_BY_CONTRACT_PARTY.values()))
    ],
    language: RequestLanguage,
) -> Page[PendingCommissionTask]:
    work = await begin_unit_of_work_for_reading(request, caller)
    response.headers["Reglament-Now"] = work.now.isoformat()
    tasks = [
        build_task_response(
            SittingTask(
                SIGN_CONTRACT_STEP, SIGNER_ROLE_BY_CONTRACT_PARTY[party], (e.application,), party, SIGN_CONTRACT_STEP
            ),
            [e],
            work.now,
            language,
        )
        for party, e in await query_unsigned_contracts(work.store, caller)
    ]
    tasks += await _describe_tasks_at_sittings(work, await _list_tasks_at_sittings(work, caller), language)
    return Page(items=sorted(tasks, key=lambda w: (w.due is None, w.due)))


@router.get(
    "/current-work",
    summary="My tasks at sittings, and the payments, confirmations and reviews that I can do now",
    dependencies=[Depends(ReadYourWrites("docket")), Depends(ReadYourWrites("contract_tasks"))],
)
async def list_current_work(
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(*OFFICIAL_ROLES, Role.MEMBER, Role.CHAIR))],
    language: RequestLanguage,
    part: WorkPart = "all",
    counts_only: CountsOnly = False,
) -> CurrentCommissionWork:
    """Unlike `/waiting`, leave out a sitting before its day, and a signature that a hearing blocks.

    Contracts to sign are steps, which the notification service lists. `counts_only` affects only `groups`, and
    `part` selects which reviews are listed.
    """
    async with share_reads(get_service_node(request).store.pool):
        work = await begin_unit_of_work_for_reading(request, caller)
        groups = [
            *await load_money_work(work, identify_caller(request, caller), language),
            *await load_review_work(work, caller, part),
        ]
        at_sittings = [await _select_current_tasks(work, own) for own in await _list_tasks_at_sittings(work, caller)]
        return CurrentCommissionWork(
            sitting_tasks=await _describe_tasks_at_sittings(work, at_sittings, language),
            groups=await disclose_work_groups(request, caller, groups, counts_only=counts_only),
        )


async def _select_current_tasks(work: UnitOfWork, own: OwnTasksAtSitting) -> OwnTasksAtSitting:
    sitting, is_secretary, tasks = own
    if sitting.state == "scheduled" and sitting.starts_at.date() > sitting.to_local_date(work.now):
        tasks = []
    elif (is_secretary and is_being_signed(sitting)) or (tasks and awaits_last_signature(sitting)):
        tasks = await apply_hearings_to_tasks(work, sitting, tasks, is_secretary=is_secretary)
    return own._replace(tasks=tasks)


async def _describe_tasks_at_sittings(
    work: UnitOfWork, sittings: Iterable[OwnTasksAtSitting], language: Language
) -> list[PendingCommissionTask]:
    at_sittings = [(own.sitting, task) for own in sittings for task in own.tasks]
    tasks = []
    applications = {application for _, task in at_sittings for application in task.applications}
    cases = await query_cases_on_agenda(work.store, applications) if applications else []
    for sitting, task in at_sittings:
        if entries := [e for e in cases if e.sitting == sitting.sitting and e.application in task.applications]:
            tasks.append(build_task_response(task, entries, work.now, language, sitting))
    return tasks


async def _list_tasks_at_sittings(work: UnitOfWork, caller: Caller) -> list[OwnTasksAtSitting]:
    """Return the caller's tasks at the unfinished sittings of their service providers."""
    providers = {g.provider for g in caller.grants if g.role in SITTING_PARTICIPANT_ROLES and g.provider}
    ids = await query_sittings_with_unapproved_protocol(work.store, providers) if providers else []
    sittings = await query_sittings_by_id(work, ids)
    under_way = await _load_sittings_under_way(work, sittings)
    found = []
    for sitting in sittings:
        day = sitting.to_local_date(work.now)
        body = await load_deciding_body(work, sitting.body) if caller.has_role(Role.SECRETARY) else None
        is_secretary = body is not None and body.is_secretary(caller.account, day)
        pending = (
            iter_tasks_during_meeting(under_way[sitting.sitting], caller.account, is_secretary)
            if sitting.sitting in under_way
            else iter_tasks_outside_meeting(sitting, caller.account, is_secretary, body.without_account if body else ())
        )
        found.append(OwnTasksAtSitting(sitting, is_secretary, list(pending)))
    return found


async def _load_sittings_under_way(work: UnitOfWork, sittings: Iterable[SittingSummary]) -> dict[UUID, Sitting]:
    """Load the sittings whose tasks change with every vote, which the read model does not follow."""
    loaded = await load_sittings(work, [sitting.sitting for sitting in sittings if sitting.state == "begun"])
    return {sitting.sitting: sitting for sitting in loaded}

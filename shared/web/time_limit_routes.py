"""Routes that suspend or resume a case, or extend a time limit.

Every service that can be responsible for a case has these routes.
"""

from collections.abc import Callable
from functools import cache
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter
from pydantic import Field

from shared.calendar.term import Term
from shared.case.deadlines import deadline_changes
from shared.case.loading import load_case
from shared.contracts.common import CaseFact
from shared.contracts.schema_names import published_as
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.case_version import require_expected_case_version
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, command_request_for_roles
from shared.web.commands import ActorContext, BackdatableCommand, NonEmptyInputText, PlausibleDatetime

ROLES_THAT_MAY_CHANGE_TIME_LIMITS = (Role.HEAD, Role.EXECUTOR, Role.CHANCELLERY, Role.SECRETARY, Role.INSTITUTE_HEAD)
"""All roles that can be permitted to change a case's time limits. Each procedure permits some of them."""
OfficialCommandRequest = Annotated[CommandRequest, command_request_for_roles(*ROLES_THAT_MAY_CHANGE_TIME_LIMITS)]


class TimeLimitChange(BackdatableCommand):
    """The base of commands that change a case's time limits. The applicant is shown the `reason`."""

    reason: NonEmptyInputText = Field(examples=["A court has to decide first."])


class SuspendCase(TimeLimitChange):
    """Suspend all of the case's time limits until the given time."""

    until: PlausibleDatetime = Field(examples=["2019-12-20T18:30:00+06:00"])


class ResumeCase(TimeLimitChange):
    pass


@published_as("ExtendTerm")
class ExtendCaseTimeLimit(TimeLimitChange):
    """A command that extends the time limit of one action in a case, such as checking the application.

    `term` is the new total length, not the extra time. It is counted from the start of the original time limit.
    """

    action: str = Field(max_length=64, examples=["check"])
    term: Term = Field(examples=[{"working_days": 5}])


@cache
def build_time_limit_router(prefix: str) -> APIRouter:
    """Build the routes that suspend a case, resume it or extend its time limits."""
    router = APIRouter(prefix=f"{prefix}/applications/{{application}}", tags=["terms"])
    router.post("/suspension", summary="Suspend the case until a given time")(suspend)
    router.post("/resumption", summary="Resume a suspended case early")(resume)
    router.post("/extensions", summary="Extend the time limit of an open action")(extend)
    return router


async def suspend(application: UUID, by: OfficialCommandRequest, command: SuspendCase) -> CommandAcceptedResponse:
    return await by.execute(
        _apply_time_limit_change, application, command, deadline_changes.suspend_case, command.until
    )


async def resume(application: UUID, by: OfficialCommandRequest, command: ResumeCase) -> CommandAcceptedResponse:
    return await by.execute(_apply_time_limit_change, application, command, deadline_changes.resume_case)


async def extend(
    application: UUID, by: OfficialCommandRequest, command: ExtendCaseTimeLimit
) -> CommandAcceptedResponse:
    return await by.execute(
        _apply_time_limit_change, application, command, deadline_changes.extend_time_limit, command.action, command.term
    )


async def _apply_time_limit_change(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    command: TimeLimitChange,
    build_event: Callable[..., CaseFact],
    *arguments: object,
) -> str:
    case = await load_case(work, application)
    await require_expected_case_version(work, case, acting.expected_versions)
    at = command.resolve_action_time(work)
    acting.set_actor_role(work, *ROLES_THAT_MAY_CHANGE_TIME_LIMITS, provider=case.registered.provider)
    work.record_integration_event(case.subject, build_event(case, acting.caller, *arguments, command.reason, at))
    return case.subject

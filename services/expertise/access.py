"""The URL prefix, role checks and read access rules that the expertise service's routes share."""

from typing import Annotated

from fastapi import Depends

from services.expertise.refusals import NotAnAssignedExpert
from shared.case.assignment import get_assigned_experts
from shared.case.case import Case
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.web.access import allow_roles
from shared.web.command_request import CommandRequest, command_request_for_roles

API_PREFIX = "/api/expertise/v1"
SUPERVISOR_ROLES = (Role.INSTITUTE_HEAD, Role.EXECUTOR, Role.HEAD)

InstituteHeadCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.INSTITUTE_HEAD)]
ExpertCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.INSTITUTE_EXPERT)]
CallerWithReadAccess = Annotated[Caller, Depends(allow_roles(*SUPERVISOR_ROLES, Role.INSTITUTE_EXPERT, Role.AUDITOR))]


def require_expert_examination_access(caller: Caller, case: Case) -> None:
    """Check that the caller may read a case's expert examination.

    Allowed are the supervising officials of the case's service provider (government office), the case's experts and the
    auditor. Raises NotAnAssignedExpert or CallerLacksRoleInGovernmentOffice.
    """
    provider = case.registered.provider
    if caller.has_role(Role.AUDITOR) or any(caller.has_role(role, provider=provider) for role in SUPERVISOR_ROLES):
        return
    if caller.has_role(Role.INSTITUTE_EXPERT):
        if caller.account not in get_assigned_experts(case):
            raise NotAnAssignedExpert
        return
    held_role = next(role for role in SUPERVISOR_ROLES if caller.has_role(role))
    raise CallerLacksRoleInGovernmentOffice(role=held_role)

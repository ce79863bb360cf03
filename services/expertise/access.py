"""The URL prefix, role checks and read access rules that the expertise service's routes share."""

from typing import Annotated

from fastapi import Depends

from services.expertise.refusals import ExpertsWithheld, NotAnAssignedExpert
from shared.case.case import Case
from shared.case.people.expert_secrecy import can_know_experts
from shared.case.people.parties import CallerIdentity
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.access import allow_roles

API_PREFIX = "/api/expertise/v1"

CallerWithReadAccess = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.EXAMINATION]))]


async def require_expert_examination_access(work: UnitOfWork, identity: CallerIdentity, case: Case) -> None:
    """Check that the caller may read a case's expert examination.

    Raises NotAnAssignedExpert, ExpertsWithheld or CallerLacksRoleInGovernmentOffice.
    """
    caller, scope = identity.caller, CaseAccessScope.from_case(case)
    if caller.has_role(Role.INSTITUTE_EXPERT) and not can_read_case_part(caller, CasePart.EXAMINATION, scope):
        raise NotAnAssignedExpert
    require_may_read_case_part(caller, CasePart.EXAMINATION, scope)
    if not await can_know_experts(work, identity, case, CasePart.EXAMINATION):
        raise ExpertsWithheld

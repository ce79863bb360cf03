"""The URL prefix, role checks and read access rules that the expertise service's routes share."""

from datetime import datetime
from typing import Annotated

from fastapi import Depends

from services.expertise.refusals import ExpertsWithheld, NotAnAssignedExpert
from shared.case.case import Case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles

API_PREFIX = "/api/expertise/v1"

CallerWithReadAccess = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.EXAMINATION]))]


def require_expert_examination_access(caller: Caller, case: Case, now: datetime) -> None:
    """Check that the caller may read a case's expert examination.

    Raises NotAnAssignedExpert, ExpertsWithheld or CallerLacksRoleInGovernmentOffice.
    """
    scope = CaseAccessScope.from_case(case)
    if caller.has_role(Role.INSTITUTE_EXPERT) and not can_read_case_part(caller, CasePart.EXAMINATION, scope):
        raise NotAnAssignedExpert
    require_may_read_case_part(caller, CasePart.EXAMINATION, scope)
    if can_act_for_applicant(case, caller, now):
        raise ExpertsWithheld

"""Who reads a list of people: whoever proposed it, officials of its provider and of offices whose turn has come, the auditor."""

from datetime import datetime
from typing import Annotated

from fastapi import Depends

from shared.case.case import Case
from shared.case.read_access import is_involved_official
from shared.case.refusals import UnknownApplication
from shared.case.representation import can_act_for_applicant
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller, NotYourProvider
from shared.web.access import allow

ListReader = Annotated[Caller, Depends(allow(*OFFICIAL_ROLES, Role.APPLICANT, Role.AUDITOR))]


def require_list_access(case: Case, caller: Caller, now: datetime) -> None:
    """Raises NotYourProvider for an official, UnknownApplication for anybody else."""
    if (
        caller.has_role(Role.AUDITOR)
        or is_involved_official(case, caller)
        or can_act_for_applicant(case, caller.account, now)
    ):
        return
    role = next((role for role in OFFICIAL_ROLES if caller.has_role(role)), None)
    raise NotYourProvider(role=role) if role else UnknownApplication

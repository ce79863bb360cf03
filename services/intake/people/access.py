"""Access rules for an application's list of people.

It can be read by the proposer, by officials of the provider and of offices that the case has reached, and by the
auditor.
"""

from datetime import datetime
from typing import Annotated

from fastapi import Depends

from shared.case.case import Case
from shared.case.read_access import is_involved_official
from shared.case.refusals import UnknownApplication
from shared.case.representation import can_act_for_applicant
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller, NotYourProvider
from shared.web.access import allow_roles

CallerAllowedToReadRecipients = Annotated[Caller, Depends(allow_roles(*OFFICIAL_ROLES, Role.APPLICANT, Role.AUDITOR))]


def require_recipient_list_access(case: Case, caller: Caller, now: datetime) -> None:
    """Check that the caller may read the list.

    Otherwise raise NotYourProvider for an official, or UnknownApplication.
    """
    if (
        caller.has_role(Role.AUDITOR)
        or is_involved_official(case, caller)
        or can_act_for_applicant(case, caller.account, now)
    ):
        return
    role = next((role for role in OFFICIAL_ROLES if caller.has_role(role)), None)
    raise NotYourProvider(role=role) if role else UnknownApplication

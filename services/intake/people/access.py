"""Access rules for the list of benefit recipients in an application.

The list can be read by the organisation that proposed it and by the auditor. Officials can read it if they work for the
service provider or for an office that the case has reached.
"""

from datetime import datetime
from typing import Annotated

from fastapi import Depends

from shared.case.case import Case
from shared.case.read_access import is_involved_official
from shared.case.refusals import UnknownApplication
from shared.case.representation import can_act_for_applicant
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller, CallerLacksRoleInGovernmentOffice
from shared.web.access import allow_roles

CallerAllowedToReadRecipients = Annotated[Caller, Depends(allow_roles(*OFFICIAL_ROLES, Role.APPLICANT, Role.AUDITOR))]


def require_recipient_list_access(case: Case, caller: Caller, now: datetime) -> None:
    """Check that the user may read the application's list of benefit recipients.

    If not, raise CallerLacksRoleInGovernmentOffice for an official, or UnknownApplication for anyone else.
    """
    if caller.has_role(Role.AUDITOR) or is_involved_official(case, caller) or can_act_for_applicant(case, caller, now):
        return
    role = next((role for role in OFFICIAL_ROLES if caller.has_role(role)), None)
    raise CallerLacksRoleInGovernmentOffice(role=role) if role else UnknownApplication

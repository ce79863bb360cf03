"""The URL prefix and role checks that all routes of the commission service share."""

from typing import Annotated

from fastapi import Depends

from shared.case.people.read_access import READER_ROLES_BY_CASE_PART, CasePart
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import CommandRequest, command_request_for_roles

COMMISSION_API_PREFIX = "/api/commission/v1"
SITTING_PATH = "/sittings/{sitting}"
AGENDA_ITEM_URL_PATH = "/sittings/{sitting}/items/{application}"

SITTING_PARTICIPANT_ROLES = (Role.MEMBER, Role.CHAIR, Role.SECRETARY)
PROVIDER_OFFICIAL_ROLES = (Role.EXECUTOR, Role.HEAD, Role.CHANCELLERY)
SITTING_CONVENER_ROLES = (*PROVIDER_OFFICIAL_ROLES, Role.SECRETARY)
"""The roles that may arrange a sitting's agenda in at least one procedure.

For a particular case, the step in its procedure names the one role that does so.
"""
SITTING_VIEWER_ROLES = (*READER_ROLES_BY_CASE_PART[CasePart.SITTINGS], *SITTING_PARTICIPANT_ROLES)

OperatorOrAuditorCaller = Annotated[Caller, Depends(allow_roles(Role.OPERATOR, Role.AUDITOR))]
SecretaryCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.SECRETARY)]
SittingParticipantCaller = Annotated[Caller, Depends(allow_roles(*SITTING_PARTICIPANT_ROLES))]
SittingViewerCaller = Annotated[Caller, Depends(allow_roles(*SITTING_VIEWER_ROLES))]

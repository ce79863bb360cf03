"""The URL prefix and the role-checking FastAPI dependencies shared by all intake routes."""

from typing import Annotated

from fastapi import Depends

from shared.identity.roles import ACCOUNT_ROLES, OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import CommandRequest, command_request_for_roles, command_request_without_dry_run

INTAKE_API_PREFIX = "/api/intake/v1"

AnyCaller = Annotated[Caller, Depends(allow_roles(*ACCOUNT_ROLES))]
OfficeHeadCaller = Annotated[Caller, Depends(allow_roles(Role.HEAD))]
OfficialCaller = Annotated[Caller, Depends(allow_roles(*OFFICIAL_ROLES))]
"""An authenticated user who holds any official role.

The exact role that a command requires is checked later, against the step of the procedure.
"""
OperatorCaller = Annotated[Caller, Depends(allow_roles(Role.OPERATOR))]
OperatorOrAuditorCaller = Annotated[Caller, Depends(allow_roles(Role.OPERATOR, Role.AUDITOR))]
AnyCallerCommandRequest = Annotated[CommandRequest, command_request_without_dry_run(*ACCOUNT_ROLES)]
ChancelleryCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.CHANCELLERY)]
OfficialCommandRequest = Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)]
OperatorCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.OPERATOR)]
OperatorRequestWithoutDryRun = Annotated[CommandRequest, command_request_without_dry_run(Role.OPERATOR)]

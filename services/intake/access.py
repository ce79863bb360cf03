"""The URL prefix and the role-checking FastAPI dependencies shared by all intake routes."""

from typing import Annotated

from fastapi import Depends

from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.web.access import allow
from shared.web.command_request import CommandRequest, command_from, plain_command_from

PREFIX = "/api/intake/v1"

AnyCaller = Annotated[Caller, Depends(allow(*Role))]
HeadCaller = Annotated[Caller, Depends(allow(Role.HEAD))]
OfficialCaller = Annotated[Caller, Depends(allow(*OFFICIAL_ROLES))]
"""A caller who holds any official role. The procedure's step decides which role a command requires."""
OperatorCaller = Annotated[Caller, Depends(allow(Role.OPERATOR))]
OperatorOrAuditorCaller = Annotated[Caller, Depends(allow(Role.OPERATOR, Role.AUDITOR))]
ByAnyCaller = Annotated[CommandRequest, plain_command_from(*Role)]
ByChancellery = Annotated[CommandRequest, command_from(Role.CHANCELLERY)]
ByHead = Annotated[CommandRequest, plain_command_from(Role.HEAD)]
ByOfficial = Annotated[CommandRequest, command_from(*OFFICIAL_ROLES)]
ByOperator = Annotated[CommandRequest, command_from(Role.OPERATOR)]
ByOperatorNoDryRun = Annotated[CommandRequest, plain_command_from(Role.OPERATOR)]

"""The URL prefix and role checks that all routes of the commission service share."""

from typing import Annotated

from fastapi import Depends

from shared.case.refusals import UnknownApplication
from shared.identity.roles import Role
from shared.identity.tokens import Caller, NotYourProvider
from shared.web.access import allow
from shared.web.command_request import CommandRequest, command_from

PREFIX = "/api/commission/v1"

SEATED_ROLES = (Role.MEMBER, Role.CHAIR, Role.SECRETARY)
PROVIDER_ROLES = (Role.EXECUTOR, Role.HEAD, Role.CHANCELLERY)
CONVENER_ROLES = (*PROVIDER_ROLES, Role.SECRETARY)
"""The roles that arrange agendas in at least one procedure. A case's own step says which of them applies."""
VIEWER_ROLES = (*PROVIDER_ROLES, *SEATED_ROLES, Role.AUDITOR)

OperatorOrAuditor = Annotated[Caller, Depends(allow(Role.OPERATOR, Role.AUDITOR))]
ByOperator = Annotated[CommandRequest, command_from(Role.OPERATOR)]
ByConvener = Annotated[CommandRequest, command_from(*CONVENER_ROLES)]
BySecretary = Annotated[CommandRequest, command_from(Role.SECRETARY)]
ByMember = Annotated[CommandRequest, command_from(*SEATED_ROLES)]
ByChancellery = Annotated[CommandRequest, command_from(Role.CHANCELLERY)]
ByHead = Annotated[CommandRequest, command_from(Role.HEAD)]
Member = Annotated[Caller, Depends(allow(*SEATED_ROLES))]
Viewer = Annotated[Caller, Depends(allow(*VIEWER_ROLES))]


def require_provider_official(caller: Caller, provider: str, *roles: Role) -> None:
    """Check that the caller is the auditor or holds one of these roles at the provider.

    Raises UnknownApplication if the caller has none of the roles (another applicant, for example), and NotYourProvider
    if the role is held at another provider.
    """
    held_roles = [role for role in (*roles, Role.AUDITOR) if caller.has_role(role)]
    if not held_roles:
        raise UnknownApplication
    if Role.AUDITOR not in held_roles and not any(caller.has_role(role, provider=provider) for role in held_roles):
        raise NotYourProvider(role=held_roles[0])

"""Limits what another agency's portal may do with an applicant's token that it got by OAuth token exchange.

The portal may read all of the applicant's cases. If the operator has listed procedures for it, it may send commands
only in those. It may never manage the applicant's account.
"""

import re
from collections.abc import Mapping
from uuid import UUID

from shared.case.loading import load_case
from shared.case.people.representation import can_act_for_applicant
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Forbidden

ACCOUNT_ROUTE_PATTERN = re.compile(r"/api/\w+/v1/(sessions|accounts/me)(/|$)")
AGENCY_PORTAL_ASGI_SCOPE_KEY = "reglament.portal"
"""The key in the ASGI scope that holds the name of the portal that sent the request, or None."""


class AccountClosedToPortals(Forbidden):
    """Another agency's portal may not access the user's sessions, password, contact details or access log."""


class ProcedureClosedToPortal(Forbidden):
    """The request came through another agency's portal, which has no permission to use this procedure."""


def require_portal_may_use_route(caller: Caller, route: str) -> None:
    """Raise AccountClosedToPortals if the caller came through a portal and the route is about their own account."""
    if caller.portal and ACCOUNT_ROUTE_PATTERN.match(route):
        raise AccountClosedToPortals


def require_portal_may_use_procedure(caller: Caller, procedure: str) -> None:
    """Raise ProcedureClosedToPortal if the caller uses another agency's portal that may not use this procedure."""
    if caller.portal and not caller.portal.covers_procedure(procedure):
        raise ProcedureClosedToPortal


async def require_portal_may_act_on_case(work: UnitOfWork, caller: Caller, path_params: Mapping[str, object]) -> None:
    """Raise ProcedureClosedToPortal if a portal sends a command about a case in a procedure that it may not use.

    Another person's case is not checked here. The command refuses it without revealing that the case exists.
    """
    if caller.portal and "application" in path_params:
        case = await load_case(work, UUID(str(path_params["application"])))
        if can_act_for_applicant(case, caller, work.now):
            require_portal_may_use_procedure(caller, case.registered.procedure)

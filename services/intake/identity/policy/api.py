"""Routes to list the providers' policies."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.policy.queries import list_provider_policies
from services.intake.identity.policy.schemas import ProviderPolicyResponse
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.documents import is_demo_installation
from shared.web.language import RequestLanguage

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["policies"])


@router.get("/policies", summary="List the policies of service providers")
async def list_policies(
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(Role.OPERATOR, Role.AUDITOR, Role.HEAD))],
    language: RequestLanguage,
) -> list[ProviderPolicyResponse]:
    """Operators and auditors get the policies of all providers. A head gets those of their own provider."""
    work = await begin_unit_of_work_for_reading(request, caller)
    policies = await list_provider_policies(work, language, is_demo_installation(request))
    if caller.has_role(Role.OPERATOR) or caller.has_role(Role.AUDITOR):
        return policies
    return [policy for policy in policies if caller.has_role(Role.HEAD, provider=policy.provider)]

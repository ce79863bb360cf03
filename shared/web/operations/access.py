"""The roles that may use the operator's and auditor's routes."""

from typing import Annotated

from fastapi import Depends
from pydantic import BaseModel

from shared.contracts.schema_names import published_as
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.idempotency import require_idempotency_key

OperatorCaller = Annotated[Caller, Depends(allow_roles(Role.OPERATOR))]
OperatorOrAuditorCaller = Annotated[Caller, Depends(allow_roles(Role.OPERATOR, Role.AUDITOR))]
AuditorCaller = Annotated[Caller, Depends(allow_roles(Role.AUDITOR))]
REQUIRE_IDEMPOTENCY_KEY = [Depends(require_idempotency_key)]
"""Route dependencies that require an Idempotency-Key header but do not store it. The routes are safe to repeat."""


@published_as("Done")
class OperatorActionResponse(BaseModel):
    """The response to a successful operator action. `id` identifies what the action was applied to."""

    id: str

"""The roles that may use the operator's and auditor's routes."""

from typing import Annotated

from fastapi import Depends
from pydantic import BaseModel

from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow
from shared.web.idempotency import require_idempotency_key

Operator = Annotated[Caller, Depends(allow(Role.OPERATOR))]
OperatorOrAuditor = Annotated[Caller, Depends(allow(Role.OPERATOR, Role.AUDITOR))]
Auditor = Annotated[Caller, Depends(allow(Role.AUDITOR))]
REQUIRE_IDEMPOTENCY_KEY = [Depends(require_idempotency_key)]
"""Requires an Idempotency-Key but stores no record, because these operations are safe to repeat."""


class Done(BaseModel):
    """Confirms that an operation succeeded. `id` identifies the affected item."""

    id: str

"""Read from an account's events when it held each role, and who granted and revoked the role."""

import json
from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple

from services.intake.identity.account.domain import Account
from shared.identity.roles import AccountRoleGrant
from shared.kernel.commands.unit_of_work import UnitOfWork


class RolePeriod(NamedTuple):
    grant: AccountRoleGrant
    since: datetime
    granted_by: str | None
    until: datetime | None = None
    revoked_by: str | None = None


async def read_role_periods(work: UnitOfWork, account: Account) -> Iterable[RolePeriod]:
    ended: list[RolePeriod] = []
    current: dict[AccountRoleGrant, RolePeriod] = {}
    for row in await work.store.read_stream(account.id):
        event_class = work.service.event_registry.classes[row.type]
        if issubclass(event_class, Account.AccountReopened):
            ended, current = [], {}  # The earlier roles belong to the erased person id.
        elif issubclass(event_class, Account.RoleGranted | Account.RoleRevoked):
            grant, actor = AccountRoleGrant(**json.loads(row.data)["grant"]), json.loads(row.meta).get("account")
            if grant in current:
                ended.append(current.pop(grant)._replace(until=row.at, revoked_by=actor))
            else:
                current[grant] = RolePeriod(grant, row.at, actor)
    return [*ended, *current.values()]

"""A test treasury that reads payment orders and reports on them."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

import httpx

from shared.identity.agencies import AgencyIdentity
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from tests.commission.district import District
from tests.commission.office import PREFIX, TOKEN_SIGNING_KEY, CommissionDriver

IBAN = "KZ86125KZT5004100100"
PAID_BY_TREASURY = "ТӨЛЕМЕҢІЗ: қазынашылық төлейді"


@dataclass
class Treasury:
    """An agency with the permission `pay`. Orders are named by their path below the service's prefix."""

    office: CommissionDriver
    procedures: tuple[str, ...]

    async def send(self, method: str, path: str, **options: Any) -> httpx.Response:
        token = issue_token(
            TOKEN_SIGNING_KEY,
            account=UUID(int=99),
            grants=(AccountRoleGrant(role=Role.AGENCY), AccountRoleGrant(role=Role.PAYER, provider="any")),
            language="en",
            lifetime=timedelta(minutes=5),
            agency=AgencyIdentity(name="treasury", title="Treasury", ground="Agreement 7", procedures=self.procedures),
        )
        headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": str(uuid4())}
        return await self.office.client.request(method, PREFIX + path, headers=headers, **options)

    async def read(self, order: str, limit: int = 100) -> list[Any]:
        lines, params = list[Any](), dict[str, Any](limit=limit)
        while params.get("cursor", True):
            page = (await self.send("GET", order, params=params)).raise_for_status().json()
            lines, params["cursor"] = lines + page["items"], page["next"]
        return lines

    async def report(self, order: str, *lines: tuple[int, str], **fields: str) -> list[tuple[str, str]]:
        """Report (line, outcome) pairs for today, and return the code and the pointer of each refused line."""
        defaults = {"on": str(self.office.clock.at.date()), "reference": "TR-1"}
        body = {"lines": [{"line": line, "outcome": outcome, **defaults, **fields} for line, outcome in lines]}
        response = await self.send("POST", f"{order}/outcomes", json=body)
        return [] if response.is_success else [(error["code"], error["pointer"]) for error in response.json()["errors"]]


def name_pay_list(district: District, number: int = 1) -> str:
    return f"/orders/pay-lists/{district.code}/{number}"

"""The accounts and logins of the fictional people who work on the demo's sample cases.

These people have no passwords. Each is logged in on first use, with a certificate from the demo's certificate
authority.
"""

import asyncio
from dataclasses import dataclass, field
from time import monotonic

from reglament.client.client import Client
from reglament.demo.environment import MAX_CACHED_LOGIN_AGE_SECONDS
from reglament.demo.filling.example_office import load_example_office
from reglament.demo.filling.office import DemoOffice, load_demo_office
from reglament.demo.login import log_in_with_certificate
from reglament.demo.people import DEMO_USERS
from shared.identity.roles import Role

ACCOUNTS_PATH = "/api/intake/v1/accounts"


def find_office_by_username(handle: str) -> DemoOffice | None:
    """Return the demo office (main or example) that has a person with this username, or None."""
    return next(
        (office for office in (load_demo_office(), load_example_office().office) if handle in office.people), None
    )


async def create_office_accounts(operator: Client, office: DemoOffice) -> None:
    """Create the accounts of the office's people, or restore their names and roles."""
    for person in office.people.values():
        scope = {} if person.role == Role.APPLICANT else {"provider": person.office or office.provider}
        roles = (Role.MEMBER, Role.CHAIR) if person.role == Role.CHAIR else (person.role,)
        account = {"number": person.iin, "name": person.name, "grants": [{"role": role, **scope} for role in roles]}
        await operator.command(ACCOUNTS_PATH, account)


@dataclass
class LoggedInDemoClients:
    """Logged-in API clients for the demo offices' people. All share the operator's HTTP connection and language."""

    operator: Client
    _clients: dict[str, tuple[Client, float]] = field(default_factory=dict)
    _accounts: dict[str, str] = field(default_factory=dict)
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def get_official_client(self, handle: str) -> Client:
        """Return a logged-in API client for this username, which names a person of a demo office or a standard demo user."""
        office = find_office_by_username(handle)
        return await self.get_client(office.people[handle].iin if office else DEMO_USERS[handle].number)

    async def get_client(self, iin: str) -> Client:
        async with self._lock:
            client, until = self._clients.get(iin, (None, 0.0))
            if client is None or monotonic() > until:
                client = await log_in_with_certificate(self.operator.http, iin)
                client.language = self.operator.language
                self._clients[iin] = client, monotonic() + MAX_CACHED_LOGIN_AGE_SECONDS
            return client

    async def get_account_id(self, handle: str) -> str:
        if handle not in self._accounts:
            self._accounts[handle] = (await (await self.get_official_client(handle)).get(f"{ACCOUNTS_PATH}/me"))[
                "account"
            ]
        return self._accounts[handle]

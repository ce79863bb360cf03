"""The accounts and logins of the fictional people who work on the demo's sample cases.

These people have no passwords. Each is logged in on first use, with a certificate from the demo's certificate
authority.
"""

import asyncio
from dataclasses import dataclass, field
from time import monotonic

from reglament.client.client import Client
from reglament.demo.environment import MAX_CACHED_LOGIN_AGE_SECONDS
from reglament.demo.filling.office import OfficePerson, OfficeStaff
from reglament.demo.filling.story_staff import find_story_person
from reglament.demo.login import log_in_with_certificate
from reglament.demo.people import DEMO_USERS
from shared.identity.roles import Role

ACCOUNTS_PATH = "/api/intake/v1/accounts"


async def create_office_accounts(operator: Client, office: OfficeStaff) -> dict[str, str]:
    """Create the accounts of the office's people, or restore their names and roles. Return their ids by username."""

    async def create_account(person: OfficePerson) -> str:
        scope = {} if person.role == Role.APPLICANT else {"provider": person.office or office.provider}
        roles = (Role.MEMBER, Role.CHAIR) if person.role == Role.CHAIR else (person.role,)
        account = {"number": person.iin, "name": person.name, "grants": [{"role": role, **scope} for role in roles]}
        return str((await operator.command(ACCOUNTS_PATH, account))["id"])

    return {handle: await create_account(person) for handle, person in office.people.items()}


@dataclass
class LoggedInDemoClients:
    """Logged-in API clients for the demo offices' people. All share the operator's HTTP connection and language."""

    operator: Client
    _clients: dict[str, tuple[Client, float]] = field(default_factory=dict)
    _accounts: dict[str, str] = field(default_factory=dict)
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def get_official_client(self, handle: str) -> Client:
        """Return a logged-in API client for this username, which names a person of a demo office or a standard demo user."""
        person = find_story_person(handle)
        return await self.get_client(person.iin if person else DEMO_USERS[handle].number)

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

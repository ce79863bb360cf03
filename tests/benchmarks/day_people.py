"""Part of the `day` benchmark: the logged-in browsers of officials and applicants."""

from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import timedelta
from uuid import UUID

import httpx

from shared.identity.digests import compute_iin_or_bin_digest
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from tests.benchmarks.day_browser import Browser
from tests.benchmarks.day_offices import Official
from tests.benchmarks.day_stack import RunningStack
from tests.benchmarks.town import make_access_token

REQUEST_TIMEOUT_SECONDS = 60


@dataclass
class Browsers:
    """An official keeps their connections, as a browser does. An applicant comes with a new one."""

    stack: RunningStack
    exits: AsyncExitStack
    _by_official: dict[Official, Browser] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._tls = httpx.create_ssl_context()  # Each client would otherwise load the system's certificates.

    def get(self, official: Official) -> Browser:
        if official not in self._by_official:
            http = self.create_client(session=self._make_official_token(official))
            self.exits.push_async_callback(http.aclose)
            self._by_official[official] = Browser(http)
        return self._by_official[official]

    def make_applicant_token(self, account: UUID) -> str:
        return make_access_token(self.stack.home.private_key, account, Role.APPLICANT, provider=None)

    async def open_as_applicant(self, account: UUID, path: str) -> None:
        async with self.create_client(session=self.make_applicant_token(account)) as http:
            await Browser(http).open_page(path)

    def create_client(self, **cookies: str) -> httpx.AsyncClient:
        return httpx.AsyncClient(
            base_url=self.stack.url, cookies=cookies, timeout=REQUEST_TIMEOUT_SECONDS, verify=self._tls, trust_env=False
        )

    def count_running_reloads(self) -> int:
        return sum(browser.running_reloads for browser in self._by_official.values())

    def _make_official_token(self, official: Official) -> str:
        home = self.stack.home
        return issue_token(
            home.private_key,
            account=UUID(official.account),
            grants=tuple(AccountRoleGrant(role=role, provider=official.provider) for role in official.roles),
            language="kk",
            lifetime=timedelta(hours=6),
            holder=compute_iin_or_bin_digest(home.secret, official.number),
        )

"""In-memory state of the demo API. It creates the demo data by calling the public REST API as the operator."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from functools import cache
from ssl import SSLContext

import httpx

from reglament.client.client import Answered, Client
from reglament.demo.filling.office import DemoOffice
from reglament.demo.filling.runner import OfficeFiller
from reglament.demo.filling.staff import create_office_accounts
from reglament.demo.people import DEMO_USERS
from reglament.demo.playback import ExampleCasePlaybackRegistry
from reglament.demo.seed_data import (
    create_accounts,
    ensure_commission_or_council_exists,
    ensure_demo_budgets_exist,
    list_provider_codes,
)
from reglament.storage.demonstration_start import get_demo_start_time
from shared.procedure.editions import PublishedEdition, load_all_editions
from shared.texts.languages import Language

CONNECTION_LIMITS = httpx.Limits(keepalive_expiry=3)
"""Connection limits that make the HTTP client drop an idle connection after three seconds.

The servers close idle connections after five seconds. A request sent at that moment could fail.
"""


@cache
def _get_ssl_context() -> SSLContext:
    """Return a shared SSL context. Creating one takes longer than a request."""
    return httpx.create_ssl_context(trust_env=False)


@dataclass
class DemoSession:
    """State of the demo API: the example cases being played, the job that creates sample cases, and whether demo data exists.

    `token` returns the operator's access token.
    """

    token: Callable[[], str]
    filler: OfficeFiller
    plays: ExampleCasePlaybackRegistry = field(default_factory=ExampleCasePlaybackRegistry)
    _is_seeded: bool = False
    _offices_with_accounts: set[str] = field(default_factory=set)
    _seeding_task: asyncio.Task[None] | None = None
    _seeding_lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    @asynccontextmanager
    async def operator_client(self, address: str, language: Language) -> AsyncIterator[Client]:
        async with httpx.AsyncClient(
            base_url=address, timeout=30, trust_env=False, verify=_get_ssl_context(), limits=CONNECTION_LIMITS
        ) as http:
            yield Client(http, self.token(), language)

    def start_seeding_demo_data(self, address: str, language: Language) -> None:
        """Start creating the demo data in the background, while the user is still reading the list of demo accounts."""
        if self._seeding_task is None:
            self._seeding_task = asyncio.create_task(self._seed_demo_data_ignoring_errors(address, language))

    async def _seed_demo_data_ignoring_errors(self, address: str, language: Language) -> None:
        with suppress(Answered, httpx.HTTPError):  # The next request that needs the data tries again.
            async with self.operator_client_with_demo_data(address, language):
                pass

    @asynccontextmanager
    async def operator_client_with_demo_data(self, address: str, language: Language) -> AsyncIterator[Client]:
        """Yield the operator's client once the demo data for all procedures exists. Seeding runs once per process."""
        async with self.operator_client(address, language) as operator:
            async with self._seeding_lock:
                if not self._is_seeded:
                    await _seed_demo_data(operator, list(load_all_editions().values()))
                    self._is_seeded = True
            yield operator

    @asynccontextmanager
    async def operator_client_with_office_accounts(
        self, address: str, language: Language, offices: Iterable[DemoOffice]
    ) -> AsyncIterator[Client]:
        """Create accounts for the people of these demo offices, if not done yet, and yield the operator's API client."""
        async with self.operator_client_with_demo_data(address, language) as operator:
            async with self._seeding_lock:
                for office in offices:
                    if office.provider not in self._offices_with_accounts:
                        await create_office_accounts(operator, office)
                        self._offices_with_accounts.add(office.provider)
            yield operator


async def _seed_demo_data(operator: Client, procedures: list[PublishedEdition]) -> None:
    """Create the demo accounts, commissions, councils and budgets.

    Each procedure has its own demo start date. A commission or council that serves several procedures is formed on the
    earliest of these dates.
    """
    editions = [p.edition for p in procedures]
    providers = dict.fromkeys(place for e in editions for place in list_provider_codes(e))
    accounts = await create_accounts(operator, list(DEMO_USERS.values()), providers)
    latest_first = sorted(procedures, key=get_demo_start_time, reverse=True)
    sitting = [(p.edition.procedure.body, p) for p in latest_first]
    firsts = {(body.kind, p.edition.procedure.provider.code): p for body, p in sitting if body}.values()
    await asyncio.gather(
        *(
            ensure_commission_or_council_exists(operator, accounts, p.edition.procedure, get_demo_start_time(p))
            for p in firsts
        )
    )
    for published in procedures:
        await ensure_demo_budgets_exist(operator, published.edition, get_demo_start_time(published))

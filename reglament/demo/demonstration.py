"""In-memory state of the demo API. It creates the demo data by calling the public REST API as the operator."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, asynccontextmanager, suppress
from dataclasses import dataclass, field
from functools import cache
from ssl import SSLContext
from time import monotonic

import httpx

from reglament.client.client import Answered, Client
from reglament.demo.environment import MAX_CACHED_LOGIN_AGE_SECONDS
from reglament.demo.filling.example_office import choose_sample_cases_and_competitions
from reglament.demo.filling.jobs import FillingJobs
from reglament.demo.filling.runner import OfficeFiller
from reglament.demo.filling.staff import create_office_accounts
from reglament.demo.filling.story_staff import load_staff_by_story
from reglament.demo.login import log_in_with_certificate
from reglament.demo.people import DEMO_USERS
from reglament.demo.periods import StoryPeriod, StoryWithOffice
from reglament.demo.playback import ExampleCasePlaybackRegistry
from reglament.demo.seed_data import (
    create_accounts,
    ensure_commission_or_council_exists,
    ensure_demo_budgets_exist,
    list_provider_codes,
)
from reglament.demo.stories.evaluation.filling import create_evaluation_accounts
from reglament.storage.demonstration_start import get_demo_start_time
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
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


STORIES_THAT_NEED_DEMO_DATA = ("office", "complaint")
"""Their budgets, and one of their commissions, are those of the example cases."""


@dataclass
class DemoSession:
    """State of the demo API: the example cases being played, the jobs that fill it, and which demo data exists.

    `token` returns the operator's access token.
    """

    token: Callable[[], str]
    clock: DemonstrationClock
    jobs: FillingJobs
    filler: OfficeFiller = field(init=False)
    plays: ExampleCasePlaybackRegistry = field(init=False)
    _is_seeded: bool = False
    _accounts_by_story: dict[StoryWithOffice, dict[str, str]] = field(default_factory=dict)
    _tokens_by_iin: dict[str, tuple[str, float]] = field(default_factory=dict)
    _seeding_task: asyncio.Task[None] | None = None
    _seeding_lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    _accounts_lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    def __post_init__(self) -> None:
        self.filler = OfficeFiller(self.clock, self.jobs)
        self.plays = ExampleCasePlaybackRegistry(self.jobs.reservation)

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
    async def operator_client_for_story(
        self, address: str, language: Language, *stories: StoryWithOffice
    ) -> AsyncIterator[Client]:
        """Yield the operator's client once the people of these stories exist, and the demo data that they need."""
        for story in stories:
            await self.create_story_accounts(address, language, story)
        needs_demo_data = any(story in STORIES_THAT_NEED_DEMO_DATA for story in stories)
        open_client = self.operator_client_with_demo_data if needs_demo_data else self.operator_client
        async with open_client(address, language) as operator:
            yield operator

    def operator_client_for_filling(
        self, address: str, language: Language, cases: int
    ) -> AbstractAsyncContextManager[Client]:
        """A filling with many cases fills the example office too, and so needs its people."""
        more: list[StoryWithOffice] = ["complaint"] if choose_sample_cases_and_competitions(cases) else []
        return self.operator_client_for_story(address, language, "office", *more)

    async def create_story_accounts(self, address: str, language: Language, story: StoryWithOffice) -> dict[str, str]:
        """Create the story's people once per process, and return their accounts by username."""
        async with self._accounts_lock:
            if story not in self._accounts_by_story:
                async with self.operator_client(address, language) as operator:
                    accounts = await (
                        create_evaluation_accounts(operator)
                        if story == "evaluation"
                        else create_office_accounts(operator, load_staff_by_story()[story])
                    )
                await StoryPeriod(self.clock, story).add_accounts(accounts.values())
                self._accounts_by_story[story] = accounts
        return self._accounts_by_story[story]

    async def get_applicant_token(self, address: str, language: Language, iin: str) -> str:
        token, until = self._tokens_by_iin.get(iin, ("", 0.0))
        if monotonic() > until:
            async with self.operator_client(address, language) as operator:
                token = (await log_in_with_certificate(operator.http, iin)).token or ""
            self._tokens_by_iin[iin] = token, monotonic() + MAX_CACHED_LOGIN_AGE_SECONDS
        return token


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

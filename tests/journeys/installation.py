"""The driver of end-to-end tests: the running system and its users, over HTTP at one address for all services."""

import asyncio
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import httpx

from reglament.client.client import Answered, Client
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import make_valid_iin_or_bin
from reglament.storage.home import InstallationHome
from services.intake.agencies.feed.projections import FEED_NAME
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.topics import CASE_SERVICES
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import ServiceNode
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.procedure.editions import load_all_editions
from shared.texts.languages import Language
from tests.journeys.links import PartitionableSystem
from tests.support.aggregate_read_models import (
    are_read_models_of_aggregates_current,
    list_read_models_of_integration_events,
)
from tests.support.waiting import TEST_TIMEOUT_SECONDS

RETRYABLE_ERROR_CODES = {
    "unknown-application",
    "step-not-open-yet",
    "not-open-yet",
    "not-told-yet",
    "not-found",
}
"""The error codes that a service returns while the events it needs have not arrived yet."""
SUBJECT_EVENTS_SQL = """select e.id, not exists(
    select from cursors c where c.name = any($2::text[]) and (c.tx, c.position) < (e.tx, e.position)
  ) as seen from events e where e.subject = $1 order by e.id"""
UNPROCESSED_EVENTS_SQL = """select exists(select from cursors c join events e on (e.tx, e.position) > (c.tx, c.position)
  where c.name = any($1::text[]) and e.subject is not null)"""
Json = dict[str, Any]
DRY_RUN_HEADERS = {"Reglament-Trial": "1"}


@dataclass
class Installation:
    """One running installation, shared by the tests of an area. Its legal clock is shared too, so each test sets it."""

    mode: str
    url: str
    home: InstallationHome
    system: PartitionableSystem
    http: httpx.AsyncClient
    stage: DemoEnvironment
    stages: dict[str, DemoEnvironment] = field(default_factory=dict)
    """The demo officials of other procedures, by procedure code."""
    _next_iin_base: int = field(default=70010130000)

    async def set_clock(self, moment: str) -> None:
        """Set the legal clock to this Karaganda time. This bypasses HTTP; the example cases cover the HTTP route."""
        clock = self.system.nodes["intake"].clock
        assert isinstance(clock, DemonstrationClock)
        await clock.set_time(parse_karaganda_time(moment))

    def new_iin(self) -> str:
        """Return an IIN (personal identification number) that has not been used yet."""
        number = make_valid_iin_or_bin(str(self._next_iin_base))
        self._next_iin_base = int(number[:11]) + 1
        return number

    @property
    def transport(self) -> httpx.AsyncBaseTransport:
        """For a client with its own cookies, which must not close it."""
        return self.http._transport

    @property
    def operator(self) -> Client:
        return self.stage.operator

    def get_account_id(self, handle: str) -> str:
        return self.stage.accounts[handle]

    def make_client(
        self,
        account: str | None = None,
        *grants: AccountRoleGrant,
        lifetime_seconds: float = 900,
        language: Language = "en",
    ) -> Client:
        """Return a client with a valid token for these grants. The account is a random id unless one is given."""
        account_id = UUID(account) if account else uuid4()
        token = issue_token(
            self.home.private_key,
            account=account_id,
            grants=grants,
            language=language,
            lifetime=timedelta(seconds=lifetime_seconds),
        )
        return Client(self.http, token, language)

    def make_applicant_client(self, account: str, lifetime_seconds: float = 900) -> Client:
        return self.make_client(account, AccountRoleGrant(role=Role.APPLICANT), lifetime_seconds=lifetime_seconds)

    async def send_ok(self, sender: str | Client, path: str, body: Any = None, **options: Any) -> Json:
        """Send a command that must be accepted, retrying while the events it needs have not arrived."""
        caller = await self.stage.get_client(sender) if isinstance(sender, str) else sender
        deadline = _loop_time() + TEST_TIMEOUT_SECONDS
        while True:
            try:
                return await caller.command(path, body, **options)
            except Answered as answered:
                if answered.problem.get("code") not in RETRYABLE_ERROR_CODES or _loop_time() > deadline:
                    raise
            await asyncio.sleep(0.02)

    async def send_refused(
        self, sender: str | Client, path: str, body: Any = None, *, code: str, status: int, **options: Any
    ) -> Json:
        """Send a request that must be refused with this code and status, and return the problem details.

        Retries while the events it needs have not arrived.
        """
        caller = await self.stage.get_client(sender) if isinstance(sender, str) else sender
        deadline = _loop_time() + TEST_TIMEOUT_SECONDS
        while True:
            answer = await self.send(caller, path, body, **options)
            problem: Json = answer.json()
            if problem.get("code") not in RETRYABLE_ERROR_CODES - {code} or _loop_time() > deadline:
                break
            await asyncio.sleep(0.02)
        assert (answer.status_code, problem.get("code")) == (status, code), problem
        assert answer.headers["content-type"] == "application/problem+json"
        return problem

    async def send(
        self,
        caller: Client,
        path: str,
        body: Any = None,
        *,
        method: str = "POST",
        key: str | None = None,
        headers: dict[str, str] | None = None,
        **options: Any,
    ) -> httpx.Response:
        """Send one request and return the response, whatever its status."""
        all_headers = {
            "Authorization": f"Bearer {caller.token}",
            "Accept-Language": caller.language,
            "Idempotency-Key": key or str(uuid4()),
            **(headers or {}),
        }
        return await self.http.request(method, path, json=body, headers=all_headers, **options)

    async def get(self, sender: str | Client, path: str, **params: Any) -> Any:
        caller = await self.stage.get_client(sender) if isinstance(sender, str) else sender
        return await caller.get(path, **params)

    async def get_stage(self, code: str, day: datetime) -> DemoEnvironment:
        """Return the demo officials of this procedure, setting them up from this day on first use."""
        if code not in self.stages:
            self.stages[code] = await DemoEnvironment(
                self.http, self.operator, load_all_editions()[code]
            ).prepare_demo_data(day)
            for stage in (self.stage, *self.stages.values()):
                stage._clients.clear()  # the same people have new roles, which only a new token has
        return self.stages[code]

    # -- each service's own view of a case

    async def load_case(self, service: str, application: str) -> Case:
        return await load_case(await self.system.nodes[service].begin_unit_of_work(), application)

    async def wait_until_consistent(self, subject: str) -> None:
        """Wait until all case services hold the same events about the subject and have reacted to them."""
        deadline = _loop_time() + TEST_TIMEOUT_SECONDS
        while (
            len({await self._get_processed_event_ids(self.system.nodes[service], subject) for service in CASE_SERVICES})
            > 1
        ):
            assert _loop_time() < deadline, "the events did not reach every service in time"
            await asyncio.sleep(0.005)

    async def wait_for_feed(self) -> None:
        """Wait until intake has reacted to all its events, and the agencies' feed, if it runs, holds what came of them."""
        pool = self.system.nodes["intake"].store.pool
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while await pool.fetchval(UNPROCESSED_EVENTS_SQL, ["intake-reactions", FEED_NAME]):
                await asyncio.sleep(0.005)

    async def _get_processed_event_ids(self, node: ServiceNode, subject: str) -> tuple[UUID, ...]:
        """Return the ids of the service's events about the subject, once its reactions and projections have processed
        them.

        Until then, return a random id, which matches no other service's result.
        """
        subscriptions = [f"{node.service.name}-reactions", *list_read_models_of_integration_events(node)]
        rows = await node.store.pool.fetch(SUBJECT_EVENTS_SQL, subject, subscriptions)
        is_processed = all(r["seen"] for r in rows) and await are_read_models_of_aggregates_current(node)
        return tuple(r["id"] for r in rows) if is_processed else (uuid4(),)


def parse_karaganda_time(moment: str) -> datetime:
    """Parse a local time in Karaganda, which was UTC+6 in 2019 and 2020."""
    return datetime.fromisoformat(f"{moment}+06:00")


def format_karaganda_time(moment: str) -> str:
    return parse_karaganda_time(moment).isoformat()


def _loop_time() -> float:
    return asyncio.get_running_loop().time()

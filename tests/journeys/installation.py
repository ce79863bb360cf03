"""The running system and the people in it, as a journey meets them: over HTTP, one address for all services."""

import asyncio
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import httpx

from reglament.client.client import Answered, Client
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import make_valid_number
from reglament.storage.home import Home
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.topics import READERS
from shared.identity.roles import Grant, Role
from shared.identity.tokens import issue_token
from shared.kernel.node import Node
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.procedure.editions import load_all_editions
from shared.texts.languages import Language
from tests.journeys.links import PartitionableSystem
from tests.support.waiting import TEST_TIMEOUT_SECONDS

RETRYABLE_ERROR_CODES = {"unknown-application", "step-not-open-yet", "not-open-yet", "not-told-yet", "not-found"}
"""Codes that a service gives while facts are on their way to it."""
CASE_SERVICES = ("intake", *READERS["intake"])
"""The services that have to do with cases."""
SUBJECT_EVENTS_SQL = """select e.id, not exists(
    select from cursors c where c.name = any($2::text[]) and (c.tx, c.position) < (e.tx, e.position)
  ) as seen from events e where e.subject = $1 order by e.id"""
Json = dict[str, Any]


@dataclass
class Installation:
    """One installation for all tests of a mode. Its legal clock is shared, so each test sets it for itself."""

    mode: str
    url: str
    home: Home
    system: PartitionableSystem
    http: httpx.AsyncClient
    stage: DemoEnvironment
    granted_pool: list[Any] = field(default_factory=list)
    """Applications whose contracts are open, for tests to take one each."""
    stages: dict[str, DemoEnvironment] = field(default_factory=dict)
    """Those who act for other procedures, by its code."""
    _next_iin_base: int = field(default=70010130000)

    async def set_clock(self, moment: str) -> None:
        """Move legal time to this moment of Karaganda's clocks; past HTTP, which the worked cases do."""
        clock = self.system.nodes["intake"].clock
        assert isinstance(clock, DemonstrationClock)
        await clock.set_to(parse_karaganda_time(moment))

    def new_iin(self) -> str:
        """The number of somebody who never came before."""
        number = make_valid_number(str(self._next_iin_base))
        self._next_iin_base = int(number[:11]) + 1
        return number

    @property
    def operator(self) -> Client:
        return self.stage.operator

    def get_account_id(self, handle: str) -> str:
        return self.stage.accounts[handle]

    def make_client(
        self, account: str | None = None, *grants: Grant, lifetime_seconds: float = 900, language: Language = "en"
    ) -> Client:
        """A caller with a token of the installation; nobody's account unless one is named."""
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
        return self.make_client(account, Grant(role=Role.APPLICANT), lifetime_seconds=lifetime_seconds)

    async def send_ok(self, sender: str | Client, path: str, body: Any = None, **options: Any) -> Json:
        """A command that has to be taken; waits while facts are on their way."""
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
        """A command that has to be refused so; returns the problem. Waits while facts are on their way."""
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
        """One request, whatever comes of it."""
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
        """Those who act for this procedure, who are there from this day on."""
        if code not in self.stages:
            self.stages[code] = await DemoEnvironment(self.http, self.operator, load_all_editions()[code]).prepare(day)
        return self.stages[code]

    # -- what every service that has to do with cases makes of the facts

    async def load_case(self, service: str, application: str) -> Case:
        return await load_case(await self.system.nodes[service].begin_work(), application)

    async def wait_until_consistent(self, subject: str) -> None:
        """Until every service that has to do with cases holds the same facts about the subject and has done by itself what
        follows from them."""
        deadline = _loop_time() + TEST_TIMEOUT_SECONDS
        while (
            len({await self._get_processed_event_ids(self.system.nodes[service], subject) for service in CASE_SERVICES})
            > 1
        ):
            assert _loop_time() < deadline, "facts stay on their way"
            await asyncio.sleep(0.005)

    async def _get_processed_event_ids(self, node: Node, subject: str) -> tuple[UUID, ...]:
        """The facts that this service holds, once it has reacted to them and its views show them."""
        subscriptions = [f"{node.service.name}-reactions", *[view.name for view in node.projections]]
        rows = await node.store.pool.fetch(SUBJECT_EVENTS_SQL, subject, subscriptions)
        return tuple(r["id"] for r in rows) if all(r["seen"] for r in rows) else (uuid4(),)


def parse_karaganda_time(moment: str) -> datetime:
    """A moment of Karaganda's clocks in 2019 and 2020, which were six hours ahead."""
    return datetime.fromisoformat(f"{moment}+06:00")


def format_karaganda_time(moment: str) -> str:
    return parse_karaganda_time(moment).isoformat()


def _loop_time() -> float:
    return asyncio.get_running_loop().time()

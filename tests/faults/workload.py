"""Keep cases, payments, complaints and two agencies busy on a running demonstration, and check them afterwards.

The workload uses only the public API and injects no fault itself:

    async with run_receiver() as receiver, run_workload(url, operator_token, transport, receiver) as workload:
        ...  # kill processes or cut links
        await workload.finish()
        problems_by_area = await workload.find_damage()

The installation must be new, and its intake workers must reach the receiver on their loopback.
"""

import asyncio
import shutil
import tempfile
import time
import traceback
from collections import Counter
from collections.abc import AsyncIterator, Coroutine
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any
from unittest.mock import patch
from uuid import uuid4

import httpx
import yaml

from reglament.client.client import Answered, Client
from reglament.demo.driver import ActionMethod
from reglament.demo.environment import MAX_CACHED_LOGIN_AGE_SECONDS, make_fictional_iban
from reglament.demo.login import log_in_demo_user
from reglament.demo.seed_data import LEGAL_ACTS_API_PATH
from reglament.examples.format import COMMISSION_MEMBER_USERNAMES, ScriptedCaseAction
from services.intake.regulations.act.archive import pack_act_archive
from shared.contracts.payment_orders import build_pay_list_order_path
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.procedure.editions import (
    BUILT_IN_LEGAL_ACTS_DIR,
    PublishedEdition,
    load_all_editions,
    load_editions_from_act_folder,
)
from tests.faults.bank import Bank, read_whole_feed
from tests.faults.in_process import PROCEDURE
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.plans import GRANT_PROCEDURE, HARDSHIP_PROCEDURE, MEMBER_COUNT, Plan, list_plans
from tests.faults.story import CLIENT_PATIENCE_SECONDS, RealTimeDriver, SharedStage
from tests.faults.workload_damage import Observations, ObservedCase, find_workload_damage
from tests.support.agencies import AddedAgency, add_agency
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.webhooks import WebhookReceiver

COMMISSION_API = "/api/commission/v1"
START = datetime.fromisoformat("2026-03-02T23:30+05:00")
"""Each sitting moves the clock by ten minutes, so even a short run passes midnight, as every long one does."""
CLIENT_COUNT = 6
EXECUTOR_COUNT = 2
"""So many requests for a pay list are sent at the same moment, and compete for the same sums."""
BUDGET_TENGE = "900000000.00"
POLL_SECONDS = 0.1
PAY_LIST_INTERVAL_SECONDS = 1.0
FINISH_TIMEOUT_SECONDS = 2 * TEST_TIMEOUT_SECONDS
NOTHING_TO_PAY_CODES = ("nothing-due", "nobody-can-be-paid", "confirmation-already-closed", "confirmation-outdated")


@dataclass
class PlanDriver(RealTimeDriver):
    """Plays one plan. Its action `pay` waits for the executors' pay list and the bank's report."""

    plan: Plan = field(kw_only=True)
    bank: Bank = field(kw_only=True)
    is_waiting_for_money: bool = field(default=False, init=False)
    is_finished: bool = field(default=False, init=False)
    _logged_in_at: float = field(default_factory=time.monotonic, init=False)

    @property
    def applications(self) -> list[str]:
        return [*(state["id"] for state in self.predecessors), self.application]

    @property
    def accounts(self) -> list[str | None]:
        """The account that the application names, and the one that replaces it after a return. A grant names none."""
        if self.plan.procedure == GRANT_PROCEDURE:
            return [None]
        return [make_fictional_iban(number) for number in (self.applicant.number, self.applicant.relative)]

    async def play(self) -> None:
        if self.plan.has_closed_account:
            self.bank.closed_accounts.add(self.accounts[0])
        await self.play_all_actions()
        self.is_finished = True

    def get_action_method(self, kind: str) -> ActionMethod:
        return self.wait_for_payment if kind == "pay" else super().get_action_method(kind)

    async def wait_for_payment(self, act: ScriptedCaseAction) -> str:
        if self.plan.has_closed_account:
            await self._wait_for_bank("payment.returned")
            path = f"{COMMISSION_API}/entitlements/{self.application}/account"
            await self.send_confirmed_command("executor", path, {"iban": self.accounts[1]}, method="PUT")
        await self._wait_for_bank("payment.confirmed")
        return ""

    async def _wait_for_bank(self, event_name: str) -> None:
        self.is_waiting_for_money = True
        while not self.bank.has_read(self.application, event_name):
            await asyncio.sleep(POLL_SECONDS)
        self.is_waiting_for_money = False

    async def get_applicant_client(self) -> Client:
        """Return the applicant's client. Log in again in time, because outages can make a case outlast a token."""
        if self._cabinet and time.monotonic() > self._logged_in_at + MAX_CACHED_LOGIN_AGE_SECONDS:
            self._cabinet = await log_in_demo_user(self.stage.operator, self.applicant.number)
            self._logged_in_at = time.monotonic()
        return await super().get_applicant_client()

    async def observe_cases(self) -> list[ObservedCase]:
        """Read what has become of the application and of its successor."""
        clerk, cases = await self.stage.get_client("clerk"), list[ObservedCase]()
        for application, expected in zip(self.applications, self.plan.cases, strict=True):
            state = await (await self.get_applicant_client()).get(f"/api/cabinet/v1/applications/{application}")
            complaints = (await clerk.get(f"/api/intake/v1/applications/{application}/complaints"))["items"]
            accounts, predecessor = self.accounts[: len(expected.transfers)], cases[-1].application if cases else None
            outcomes = [",".join(decision["outcome"] for decision in c["decisions"]) for c in complaints]
            cases.append(ObservedCase(application, expected, accounts, predecessor, _list_paid_sums(state), outcomes))
        return cases


@dataclass
class Workload:
    """A running workload. `failures` describes each client that ended with an error or did not end in time."""

    stages: dict[str, SharedStage]
    journal: Journal
    bank: Bank
    hook_agency: AddedAgency
    receiver: WebhookReceiver
    plans: list[Plan] = field(default_factory=list_plans)
    drivers: list[PlanDriver] = field(default_factory=list)
    pay_lists: list[str] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)
    _is_finishing: bool = False

    @asynccontextmanager
    async def run(self) -> AsyncIterator[None]:
        self._clients = [self._start(self._play_plans()) for _ in range(CLIENT_COUNT)]
        self._executors = [self._start(self._draw_pay_lists())]
        following = self._start(self.bank.follow_feed())
        try:
            yield
        finally:
            await cancel_and_wait(*self._clients, *self._executors, following)

    async def finish(self) -> None:
        """Play the open cases to their ends, and each plan at least once. The faults must have ended."""
        self._is_finishing = True
        await asyncio.wait(self._clients, timeout=FINISH_TIMEOUT_SECONDS)
        await asyncio.wait(self._executors, timeout=TEST_TIMEOUT_SECONDS if self._has_finished_all() else 0)
        await cancel_and_wait(*self._clients, *self._executors)
        self.failures += [
            f"{driver.plan.name} {driver.application} is stuck at {driver.state.get('status')}"
            + ", waiting for money" * driver.is_waiting_for_money
            for driver in self.drivers
            if not driver.is_finished
        ]

    async def find_damage(self) -> dict[str, list[str]]:
        """Return the problems by area. Events that are still on their way get some time to arrive."""
        deadline = time.monotonic() + TEST_TIMEOUT_SECONDS
        while True:
            async with asyncio.timeout(FINISH_TIMEOUT_SECONDS):
                problems = find_workload_damage(await self._observe())
            if not any(problems.values()) or self.failures or time.monotonic() > deadline:
                return {"clients": self.failures} | problems
            await asyncio.sleep(1)

    def count_work(self) -> dict[str, Any]:
        """Return the amounts of work that were done."""
        finished = [driver.plan for driver in self.drivers if driver.is_finished]
        cases = [case for plan in finished for case in plan.cases]
        return {
            "commands": self.journal.acknowledged_count,
            "commands_resent": self.journal.retry_count,
            "cases": len(cases),
            "hearings": sum("refusal.announced" in case.feed for case in cases),
            "complaints": dict(Counter(outcome for case in cases for outcome in case.complaints)),
            "successors": len(cases) - len(finished),
            "pay_lists": len(self.pay_lists),
            "transfers": dict(Counter(transfer.outcome for transfer in self.bank.transfers)),
            "tenge_paid": str(sum(Decimal(t.sum) for t in self.bank.transfers if t.outcome == "paid")),
            "feed_events": len(self.bank.events),
            "webhook_events": len(set(self.receiver.ids)),
            "webhooks_repeated": len(self.receiver.ids) - len(set(self.receiver.ids)),
        }

    def _start(self, client: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        def record_failure(task: asyncio.Task[None]) -> None:
            if not task.cancelled() and (error := task.exception()):
                traceback.print_exception(error)
                self.failures.append(f"a client is stuck: {type(error).__name__} {error}")

        task = asyncio.create_task(client)
        task.add_done_callback(record_failure)
        return task

    def _has_finished_all(self) -> bool:
        return self._is_finishing and all(driver.is_finished for driver in self.drivers)

    async def _play_plans(self) -> None:
        while not self._is_finishing or len(self.drivers) < len(self.plans):
            plan = self.plans[len(self.drivers) % len(self.plans)]
            self.drivers.append(
                driver := PlanDriver(self.stages[plan.procedure], plan.script, plan=plan, bank=self.bank)
            )
            await driver.play()

    async def _draw_pay_lists(self) -> None:
        """Draw pay lists while somebody waits for money, and once more at the end, when nothing may be due any more."""
        while not self._has_finished_all():
            if any(driver.is_waiting_for_money for driver in self.drivers):
                await asyncio.gather(*(self._draw_pay_list() for _ in range(EXECUTOR_COUNT)))
            await asyncio.sleep(PAY_LIST_INTERVAL_SECONDS)
        await self._draw_pay_list()

    async def _draw_pay_list(self) -> None:
        stage = self.stages[HARDSHIP_PROCEDURE]
        payments = f"{COMMISSION_API}/payments/{stage.provider_code}"
        await self._send_competing_command("executor", f"{payments}/pay-lists")
        for request in (await (await stage.get_client("head")).get(f"{payments}/confirmations"))["waiting"]:
            approval = f"{COMMISSION_API}/confirmations/{request['id']}/approval"
            if request["kind"] == "pay-list" and (number := await self._send_competing_command("head", approval)):
                self.pay_lists.append(build_pay_list_order_path(stage.provider_code, int(number)))

    async def _send_competing_command(self, handle: str, path: str) -> str | None:
        """Return the id in the response, or None if another request has left nothing to do."""
        official, key = await self.stages[HARDSHIP_PROCEDURE].get_client(handle), str(uuid4())
        try:
            return str((await official.command(path, {}, key=key))["id"])
        except Answered as refusal:
            if refusal.problem.get("code") not in NOTHING_TO_PAY_CODES:
                raise
            self.journal.record_expected_refusal(key, refusal.problem["code"])
            return None

    async def _observe(self) -> Observations:
        stage, finished = self.stages[HARDSHIP_PROCEDURE], [driver for driver in self.drivers if driver.is_finished]
        cases = [case for driver in finished for case in await driver.observe_cases()]
        budget = await (await stage.get_client("head")).get(_build_budget_path(stage))
        final_feed, final_hook_feed = await read_whole_feed(self.bank.agency), await read_whole_feed(self.hook_agency)
        return Observations(
            cases=cases,
            unfinished={case for driver in self.drivers if not driver.is_finished for case in driver.applications},
            pay_lists=self.pay_lists,
            transfers=self.bank.transfers,
            reserved=Decimal(budget["reserved"]),
            expected_reserved=Decimal(sum(driver.plan.reserved_tenge for driver in finished)),
            followed_feed=self.bank.events,
            final_feed=final_feed,
            hooks=self.receiver.hooks,
            final_hook_feed=final_hook_feed,
        )


@asynccontextmanager
async def run_workload(
    url: str, operator_token: str, transport: RetryingTransport, receiver: WebhookReceiver
) -> AsyncIterator[Workload]:
    """Prepare the installation, and keep the clients working during the `async with` block."""
    with (
        patch("reglament.client.client.PATIENCE", CLIENT_PATIENCE_SECONDS),
        patch("reglament.demo.scripted_case.PATIENCE", CLIENT_PATIENCE_SECONDS),
    ):
        async with httpx.AsyncClient(base_url=url, transport=transport, timeout=20) as http:
            operator = Client(http, operator_token)
            stages = await _prepare_stages(operator)

            async def fetch_today() -> date:
                return (await stages[HARDSHIP_PROCEDURE].now()).astimezone(START.tzinfo).date()

            payer = await add_agency(operator, "cases", "money", "pay", procedures=list(stages))
            hooked = await add_agency(operator, "cases", "money", "terms", procedures=list(stages), hook=receiver.url)
            workload = Workload(stages, transport.journal, Bank(payer, fetch_today), hooked, receiver)
            async with workload.run():
                yield workload


async def _prepare_stages(operator: Client) -> dict[str, SharedStage]:
    """Create the officials, bodies and budget of both procedures."""
    hardship = SharedStage(operator.http, operator, load_all_editions()[HARDSHIP_PROCEDURE])
    await hardship.begin(START)
    grant = SharedStage(operator.http, operator, await _publish_grant_act(operator), clock_lock=hardship.clock_lock)
    await grant.prepare_demo_data(START)
    await hardship.find_or_create_deciding_body(COMMISSION_MEMBER_USERNAMES[:MEMBER_COUNT], START)
    head = await hardship.get_client("head")
    await head.command(_build_budget_path(hardship), {"amount": BUDGET_TENGE}, method="PUT")
    return {HARDSHIP_PROCEDURE: hardship, GRANT_PROCEDURE: grant}


async def _publish_grant_act(operator: Client) -> PublishedEdition:
    """Publish a copy of the grants' act that is in force in 2026, because all cases share one clock."""
    code = GRANT_PROCEDURE.partition("/")[0]
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch) / code
        shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / PROCEDURE.partition("/")[0], folder)
        shutil.rmtree(folder / "cases")
        act = yaml.safe_load((folder / "act.yaml").read_text())
        act |= {"code": code, "repealed_by": None, "in_force": act["in_force"] | {"until": None}}
        (folder / "act.yaml").write_text(yaml.safe_dump(act, allow_unicode=True))
        editions, archive = load_editions_from_act_folder(folder), pack_act_archive(folder)
    await operator.command(LEGAL_ACTS_API_PATH, files={"file": ("act.zip", archive, "application/zip")})
    return next(published for published in editions if published.edition.code == GRANT_PROCEDURE)


def _build_budget_path(stage: SharedStage) -> str:
    return f"{COMMISSION_API}/budgets/{stage.provider_code}/{START.year}"


def _list_paid_sums(state: dict[str, Any]) -> list[str]:
    """Return the sums that the cabinet shows as paid, under a contract or as a benefit."""
    if contract_payment := state["grant_payment"]:
        return [contract_payment["sum"]] if contract_payment["outcome"] == "paid" else []
    return [payment["sum"] for payment in (state.get("given") or {}).get("payments", ()) if payment["paid_on"]]

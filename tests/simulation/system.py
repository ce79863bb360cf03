"""All services in this process, on their own PostgreSQL server. Nothing runs until a move lets it."""

import logging
import os
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterable
from contextlib import ExitStack, asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random
from types import SimpleNamespace
from unittest.mock import patch

import httpx
from fastapi import Request
from starlette.types import ASGIApp

from reglament.embedded.system import EmbeddedSystem
from reglament.service_apps import build_signature_verifier
from reglament.storage.home import InstallationHome
from services.commission.payments.order import recipient_lists
from services.intake.main import publish_calendars
from services.notification.queues.remind import send_due_reminders
from services.notification.queues.sweep import escalate_overdue_actions
from shared.contracts.topics import SERVICES
from shared.documents.compiler_processes import compile_in_subprocess
from shared.documents.typst_compiler import CompileError, CompileJob
from shared.kernel.commands.cache import clear_cache
from shared.kernel.node import ServiceNode
from shared.kernel.projections.rebuild import ensure_read_model_built
from shared.kernel.store.event_store import EventStorePosition
from shared.refusal import Refused
from shared.texts.languages import Language
from shared.web.available_commands.dry_run import CommandWithDryRunResult, dry_run_candidate_commands
from shared.web.available_commands.offer import CandidateCommand
from tests.journeys.links import build_apps_with_borrowed_routes
from tests.simulation.databases import SavedDatabase
from tests.simulation.loops import Crash, CrashOutsideLoop, SteppedLoop, is_in_stepped_loop, wait_for_turn
from tests.simulation.network import Network
from tests.simulation.shortcuts import build_counting_replacements
from tests.support.in_process_jobs import MODULES_THAT_START_JOBS, run_job_in_thread
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.stores import FAR_FUTURE, FixedClock, run_postgres_without_fsync, set_watermarks
from tests.support.typesetting import append_pages_if_typeset, compile_to_digest

START = datetime(2026, 11, 2, 5, tzinfo=UTC)
TOKEN_LIFETIME = timedelta(days=30)
"""Tokens expire by system time, which must not end a slow history."""
FAILPOINTS = (
    "append: before commit",
    "append: committed",
    "follower: before effect",
    "follower: before cursor",
    "follower: before commit",
    "follower: committed",
)
MAX_LAGGING_STEPS = 12


@dataclass
class SimulatedSystem(EmbeddedSystem):
    """`failpoint` is the place at which the next arrival crashes. `logged_errors` collects the product's error log.

    While `is_command_wanted` is set, a list of commands leaves out the other names, which saves their dry runs.
    Unless it `typesets_documents`, each PDF holds only a digest of its content, which saves a tenth of a history.
    `undelivered_numbers` collects the applications in which a dry run was refused for lack of a delivery.
    `shortcuts` counts how often each shortcut of a pay run was taken.
    """

    clock: FixedClock = field(default_factory=lambda: FixedClock(START))
    ids: Random = field(default_factory=lambda: Random(0))
    failpoint: str | None = None
    is_command_wanted: Callable[[str], bool] | None = None
    typesets_documents: bool = True
    logged_errors: list[str] = field(default_factory=list)
    undelivered_numbers: set[str] = field(default_factory=set)
    shortcuts: Counter[str] = field(default_factory=Counter)
    loops: list[SteppedLoop] = field(default_factory=list)
    network: Network = field(init=False)
    http: httpx.AsyncClient = field(init=False)
    _saved_databases: list[SavedDatabase] = field(default_factory=list)
    _saved_positions: dict[str, EventStorePosition] = field(default_factory=dict)

    async def start(self) -> ASGIApp:
        for service in SERVICES:
            node = self.nodes[service] = await self._build_service_node(service, self.clock)
            with patch.object(ServiceNode, "start_background_loops"):
                await node.start()
            self.loops += [
                SteppedLoop(f"{service} {name}", loop)
                for name, loop in sorted(node.loops.items())
                if name.startswith(("views:", "view:journal", "view:benefit_reviews", "reactions"))
            ]
        self.network = Network({service: node.store for service, node in self.nodes.items()})
        await set_watermarks(self.nodes["intake"].store, FAR_FUTURE)  # A replay must not depend on system time.
        await publish_calendars(self.nodes["intake"])
        app = self._build_gateway(self.clock, build_signature_verifier(self.nodes["intake"], self.home.secret))
        self.http = httpx.AsyncClient(base_url="http://127.0.0.1:8000", transport=httpx.ASGITransport(app))
        return app

    async def stop(self) -> None:
        for loop in self.loops:
            await loop.stop()
        for saved in self._saved_databases:
            await saved.connection.close()
        await super().stop()

    def start_feed(self) -> None:
        """The feed's loop polls until an agency exists, so add it only after one does."""
        for name, model in self.nodes["intake"].sequential_read_models.items():
            self.loops.append(SteppedLoop(f"intake {name}", model.run))

    @property
    def is_settled(self) -> bool:
        return not self.network.queues and not any(loop.has_work for loop in self.loops)

    async def settle(self) -> None:
        """Deliver and process events until none is left."""
        await self.network.collect()
        while not self.is_settled:
            await self.network.deliver_all()
            for loop in self.loops:
                if loop.has_work:
                    await loop.take_turn()
            await self.network.collect()

    async def lag(self, random: Random) -> None:
        """Deliver and process only some of the events, one at a time and in any order."""
        for _ in range(random.randrange(MAX_LAGGING_STEPS)):
            await self.network.collect()
            if self.network.queues:
                await self.network.deliver_one(random)
            if busy := [loop for loop in self.loops if loop.has_work]:
                await random.choice(busy).take_turn()
        await self.network.collect()

    async def dry_run_wanted_commands(
        self, request: Request, offers: Iterable[CandidateCommand], language: Language
    ) -> list[CommandWithDryRunResult]:
        wanted = [offer for offer in offers if self.is_command_wanted is None or self.is_command_wanted(offer.name)]
        results = await dry_run_candidate_commands(request, wanted, language)
        for *_, result in results:
            if isinstance(result, Refused) and result.code() == "notice-not-delivered-yet" and self.is_settled:
                self.undelivered_numbers.update(result.params["numbers"].split(", "))
        return results

    def compile_document(self, job: CompileJob) -> bytes | CompileError:
        return compile_in_subprocess(job) if self.typesets_documents else compile_to_digest(job)

    async def sweep_deadlines(self) -> None:
        await self.network.advance_watermarks("notification")
        await escalate_overdue_actions(self.nodes["notification"])
        await send_due_reminders(self.nodes["notification"])

    async def follow_calendar(self) -> None:
        await self.settle()
        for node in self.nodes.values():
            await node.calendar_follower.catch_up()

    def advance_clock(self, **duration: float) -> None:
        self.clock.at += timedelta(**duration)

    def crash_if_chosen(self, point: str) -> None:
        if point == self.failpoint:
            self.failpoint = None
            if is_in_stepped_loop():
                raise Crash
            clear_cache()
            raise CrashOutsideLoop

    async def save_state(self) -> None:
        await self.settle()
        self._saved_positions = dict(self.network.positions)
        for name in (*SERVICES, "vault"):
            dsn = self.postgres.build_database_dsn(f"reglament_{name}")
            self._saved_databases.append(await SavedDatabase.save(dsn))

    async def restore_state(self) -> None:
        for loop in self.loops:
            await loop.stop()
        for saved in self._saved_databases:
            await saved.restore()
        for node in self.nodes.values():
            await node.calendar_follower.load()
        clear_cache()
        recipient_lists._batch_end_line_numbers_cache.clear()
        self.network = Network(self.network.stores, dict(self._saved_positions))
        self.clock.at, self.failpoint = START, None
        self.ids.seed(1)
        self.logged_errors.clear()
        self.shortcuts.clear()
        self.undelivered_numbers.clear()
        await self.settle()


class _ErrorCollector(logging.Handler):
    def __init__(self, lines: list[str]) -> None:
        super().__init__(logging.ERROR)
        self.lines = lines

    def emit(self, record: logging.LogRecord) -> None:
        fields = getattr(record, "fields", {})
        self.lines.append(f"{record.getMessage()} {fields.get('error', '')} {' < '.join(fields.get('at', ())[:-4:-1])}")


@asynccontextmanager
async def run_simulated_system(folder: Path) -> AsyncIterator[SimulatedSystem]:
    """Another server's open transaction would hide events for a moment, so the system gets a server of its own."""
    await copy_prepared_databases(folder)
    with run_postgres_without_fsync(folder) as postgres, ExitStack() as stack:
        system = SimulatedSystem(InstallationHome.open(postgres.home, demonstration=True), postgres)
        replacements = {
            "uuid.os": SimpleNamespace(urandom=system.ids.randbytes, environ=os.environ),
            "reglament.embedded.system.build_service_apps": build_apps_with_borrowed_routes,
            "shared.kernel.subscriptions.subscription.wait_for_wakeup": wait_for_turn,
            "shared.web.available_commands.dry_run_candidate_commands": system.dry_run_wanted_commands,
            "shared.documents.rendering.compile_in_subprocess": system.compile_document,
            "shared.documents.issuing.append_pdf_pages": append_pages_if_typeset,
            "shared.kernel.commands.chunks.MAX_CASES_IN_MEMORY": 2,
            "shared.kernel.subscriptions.pacing.MAX_PAUSE_SECONDS": 0,
            "shared.kernel.runtime.failpoints.trigger_test_failpoint": system.crash_if_chosen,
            "services.intake.agencies.feed.subscription.PAUSE_BETWEEN_BATCHES_SECONDS": 0,
            "services.commission.decisions.review.subscription.PAUSE_BETWEEN_BATCHES_SECONDS": 0,
            "services.commission.decisions.review.api.MAX_WAIT_SECONDS": 0,
            "services.commission.payments.journal.subscription.PAUSE_BETWEEN_BATCHES_SECONDS": 0,
            "services.intake.agencies.agency.token_api.AGENCY_TOKEN_LIFETIME": TOKEN_LIFETIME,
            "services.notification.mail.deliver.MAX_CONCURRENT_SENDS": 1,
            "services.notification.mail.smtp._open_connection": None,  # Only `MailServer` takes e-mails.
            "services.portal.http_client.PooledTransport.handle_async_request": None,  # There is no socket to call.
            **{f"{module}.run_in_subprocess": run_job_in_thread for module in MODULES_THAT_START_JOBS},
            **build_counting_replacements(system.shortcuts),
        }
        stack.enter_context(patch.dict(os.environ, SMTP_HOST="mail.invalid"))
        for target, replacement in replacements.items():
            stack.enter_context(patch(target, replacement))
        logging.getLogger("reglament").addHandler(collector := _ErrorCollector(system.logged_errors))
        stack.callback(logging.getLogger("reglament").removeHandler, collector)
        try:
            await system.start()
            # The prepared databases lack those for e-mail.
            await ensure_read_model_built(*system.nodes["notification"].read_model_projectors)
            yield system
        finally:
            await system.stop()

"""Benchmark: a whole case over HTTP on a real installation, with nine commands and a read of the updated cabinet."""

import asyncio
import json
from asyncio.subprocess import DEVNULL
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import cycle
from pathlib import Path
from typing import Any
from uuid import UUID

import httpx
import jwt
import yaml

from reglament.client.client import Client
from reglament.demo.people import DEMO_OFFICIALS
from reglament.demo.seed_data import create_accounts
from reglament.storage.home import InstallationHome
from shared.identity.roles import Role
from shared.kernel.subscriptions.pacing import MAX_PAUSE_SECONDS
from shared.kernel.subscriptions.subscription import MAX_IDLE_POLL_SECONDS
from tests.benchmarks import table
from tests.benchmarks.costs import CONCURRENCY_LEVELS, build_cost_metrics, make_cpu_measurer, run_cases
from tests.benchmarks.framework import (
    DEFAULT_BASELINE_NAME,
    Metric,
    Report,
    RoundRunner,
    RunOptions,
    record_values,
    run_alternating_rounds,
)
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import read_cpu_milliseconds, start_process
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.benchmarks.sample_case import BODIES, VOTER_HANDLES, build_registration, next_unused_iin
from tests.benchmarks.town import make_access_token
from tests.benchmarks.usage import track_peak_memory

ACT_CODE = "benchmarks"
PROCEDURE = "new-business-ideas"
PROVIDER = "benchmarks-region"
INTAKE_API = "/api/intake/v1"
COMMISSION_API = "/api/commission/v1"
NOTIFICATION_API = "/api/notification/v1"
REST_METRIC, MEMORY_METRIC = "CPU at rest, all processes", "peak memory, all processes"
SEATS = {"chair": "chair", "deputy": "deputy", "member-1": "member", "secretary": "secretary"}


def minutes_ago(minutes: float) -> str:
    return (datetime.now(UTC) - timedelta(minutes=minutes)).isoformat()


def build_registration_json() -> dict[str, Any]:
    """Return a registration request dated today."""
    # An earlier commit may not know the newer fields.
    payload = build_registration(next_unused_iin()).model_dump(mode="json", exclude_unset=True)
    return payload | {"procedure": f"{ACT_CODE}/{PROCEDURE}", "receipt": minutes_ago(15), "at": minutes_ago(12)}


def write_act(release: Path, folder: Path) -> None:
    """Write a copy of the release's Karaganda act that is in force today, since a real installation requires that."""
    source_folder = release / "shared" / "regulations" / "karaganda-2019"
    act, procedure = (yaml.safe_load((source_folder / f"{name}.yaml").read_text()) for name in ("act", PROCEDURE))
    act |= {"code": ACT_CODE, "in_force": {"since": "2020-01-01", "assumed": True}}
    act["sections"] = [section for section in act["sections"] if section["procedure"] == PROCEDURE]
    del act["repealed_by"]
    procedure["provider"] |= {"code": PROVIDER, "number_prefix": "BEN"}
    folder.mkdir()
    (folder / "act.yaml").write_text(yaml.safe_dump(act, allow_unicode=True))
    (folder / f"{PROCEDURE}.yaml").write_text(yaml.safe_dump(procedure, allow_unicode=True))


class Installation:
    """The officials of a running installation, as clients that process whole cases."""

    def __init__(self, http: httpx.AsyncClient, home: InstallationHome) -> None:
        self.http, self.home = http, home
        self.operator = Client(http, home.issue_operator_token())

    async def prepare(self, bodies: int) -> Installation:
        self.accounts = await create_accounts(self.operator, DEMO_OFFICIALS, [PROVIDER])
        self.bodies = cycle([await self._create_body() for _ in range(bodies)])
        self.clerk, self.executor = (
            self._make_official_client("clerk", Role.CHANCELLERY),
            self._make_official_client("executor", Role.EXECUTOR),
        )
        self.secretary = self._make_official_client("secretary", Role.SECRETARY)
        self.members = [self._make_official_client(handle, Role.MEMBER) for handle in VOTER_HANDLES]
        return self

    async def _create_body(self) -> str:
        path = f"{COMMISSION_API}/bodies"
        body = (await self.operator.command(path, {"kind": "competition-commission", "provider": PROVIDER}))["id"]
        for handle, seat in SEATS.items():
            appointment = {"account": self.accounts[handle], "seat": seat, "since": "2020-01-01", "name": handle}
            await self.operator.command(f"{path}/{body}/appointments", appointment)
        return str(body)

    def _make_official_client(self, handle: str, role: Role) -> Client:
        account = UUID(self.accounts[handle])
        return Client(self.http, make_access_token(self.home.private_key, account, role, provider=PROVIDER))

    async def register_case(self) -> str:
        return str((await self.clerk.command(f"{INTAKE_API}/applications", build_registration_json()))["id"])

    async def admit_case(self) -> str:
        case = await self.register_case()
        await self.executor.command(f"{INTAKE_API}/applications/{case}/admission", {"at": minutes_ago(10)})
        return case

    async def run_case(self) -> str:
        case = await self.admit_case()
        sitting_details = {"starts_at": minutes_ago(5), "place": "3-кабинет", "agenda": [case], "at": minutes_ago(8)}
        sitting = await self.executor.command(
            f"{COMMISSION_API}/sittings", {"body": next(self.bodies), **sitting_details}
        )
        path = f"{COMMISSION_API}/sittings/{sitting['id']}"
        present = [self.accounts[handle] for handle in VOTER_HANDLES]
        await self.secretary.command(f"{path}/roll-call", {"present": present, "at": minutes_ago(5)})
        await self.secretary.command(f"{path}/items/{case}/note", {"note": "Жоба таныстырылды.", "at": minutes_ago(4)})
        for member in self.members:
            await member.command(f"{path}/items/{case}/votes", {"choice": "for"})
        reasons = {"reasons": "Шарттарға сәйкес.", "at": minutes_ago(3)}
        decided = await self.secretary.command(f"{path}/items/{case}/decision", reasons)
        state = await self.executor.get(f"{NOTIFICATION_API}/applications/{case}", after=decided["after"])
        assert any(step["step"] == "draw-protocol" for step in state["open"])
        return case


async def run_baseline_case(http: httpx.AsyncClient) -> str:
    """Run the same case against the conventional baseline app, and return its path."""
    package, officials = build_registration_json(), [f"official {number}" for number in range(len(table.STEPS))]
    headers = [{"Authorization": f"Bearer {jwt.encode({'sub': who}, table.SECRET)}"} for who in officials]
    registered = (await http.post("/cases", json=package, headers=headers[0])).raise_for_status()
    case = f"/cases/{registered.json()['id']}"
    for step, official in list(zip(table.STEPS, headers, strict=True))[1:]:
        step_body = {"at": minutes_ago(5), "reasons": "Шарттарға сәйкес."}
        (await http.post(f"{case}/{step}", json=step_body, headers=official)).raise_for_status()
    state = (await http.get(case, headers=headers[0])).raise_for_status().json()
    assert len(state["steps"]) == len(table.STEPS)
    return case


async def _start_baseline(stack: AsyncExitStack, count: int) -> RoundRunner:
    process = await stack.enter_async_context(start_process("python", "-m", "tests.benchmarks.table", release=CHECKOUT))
    assert process.stdout
    url = f"http://127.0.0.1:{int(await process.stdout.readline())}"
    http = await stack.enter_async_context(httpx.AsyncClient(base_url=url, timeout=60))
    return make_cpu_measurer(process.pid, partial(run_cases, lambda: run_baseline_case(http)), count)


async def start_installation(stack: AsyncExitStack, bodies: int, release: Path) -> tuple[int, Installation]:
    """Run a release until the stack closes. Return the id of its process, and its officials."""
    folder = stack.enter_context(temporary_folder())
    write_act(release, folder / "act")
    environment = {"REGLAMENT_HOME": str(folder / "home"), "REGLAMENT_REGULATIONS": str(folder / "act"), "PORT": "0"}
    process = await stack.enter_async_context(
        start_process("reglament", "run", release=release, stdout=DEVNULL, **environment)
    )
    serving = folder / "home" / "serving.json"
    while not serving.exists():
        assert process.returncode is None
        await asyncio.sleep(0.05)
    url = json.loads(serving.read_text())["url"]
    http = await stack.enter_async_context(httpx.AsyncClient(base_url=url, timeout=60))
    return process.pid, await Installation(http, InstallationHome.open(folder / "home")).prepare(bodies)


async def _start_installation(stack: AsyncExitStack, count: int, bodies: int, release: Path) -> tuple[int, RoundRunner]:
    pid, installation = await start_installation(stack, bodies, release)
    measure_cpu = make_cpu_measurer(pid, partial(_run_cases_and_settle, installation), count)

    async def measure_round() -> dict[str, float]:
        async with track_peak_memory(pid) as peak:
            values = await measure_cpu()
        return {**values, MEMORY_METRIC: peak.total()}

    return pid, measure_round


async def _run_cases_and_settle(installation: Installation, concurrency: int, count: int) -> float:
    """Also wait for the projections' last batch, so that its CPU time is counted."""
    rate = await run_cases(installation.run_case, concurrency, count)
    await asyncio.sleep(1.5 * MAX_PAUSE_SECONDS)
    return rate


async def _compare_releases(scale: RunOptions, lines: list[Metric], earlier: RoundRunner, subject: RoundRunner) -> None:
    """Run both at the same time. A shared machine's speed drifts more between two rounds than two releases differ."""
    compared = [line for line in lines if line.beside == scale.beside]
    await asyncio.gather(earlier(), subject())
    for _ in range(scale.rounds):
        earlier_values, values = await asyncio.gather(earlier(), subject())
        record_values(compared, earlier_values, is_baseline=True)
        record_values(compared, values, is_baseline=False)


async def _measure_rest(scale: RunOptions, line: Metric, pid: int, earlier_pid: int | None) -> None:
    """Measure both releases at the same time, once their polling has slowed down."""
    series = {pid: line.product_values} | ({earlier_pid: line.baseline_values} if earlier_pid else {})
    seconds = scale.pick_float(2 * MAX_IDLE_POLL_SECONDS, 5)
    await asyncio.sleep(seconds)
    for _ in range(2):
        before = {pid: read_cpu_milliseconds(pid) for pid in series}
        await asyncio.sleep(seconds)
        for measured, values in series.items():
            values.append((read_cpu_milliseconds(measured) - before[measured]) / seconds)


def _build_metrics(scale: RunOptions) -> list[Metric]:
    return [
        *(Metric(f"{n} at once", "cases/s") for n in CONCURRENCY_LEVELS),
        *build_cost_metrics(DEFAULT_BASELINE_NAME),
        *(build_cost_metrics(scale.beside) if scale.beside else ()),
        Metric(MEMORY_METRIC, "MB", beside=scale.beside or DEFAULT_BASELINE_NAME),
        Metric(REST_METRIC, "ms/s", beside=scale.beside or DEFAULT_BASELINE_NAME),
    ]


async def measure(scale: RunOptions) -> Report:
    lines, count, bodies = _build_metrics(scale), scale.pick_int(100, 16), scale.pick_int(BODIES, 8)
    async with AsyncExitStack() as stack:
        floor = await _start_baseline(stack, count)
        pid, subject = await _start_installation(stack, count, bodies, CHECKOUT)
        earlier_pid = None
        if scale.beside:
            release = stack.enter_context(extract_release(scale.beside))
            earlier_pid, earlier = await _start_installation(stack, count, bodies, release)
            await _compare_releases(scale, lines, earlier, subject)
        for warm in (floor, subject):
            await warm()
        baseline_lines = [line for line in lines if line.beside == DEFAULT_BASELINE_NAME]
        await run_alternating_rounds(scale.rounds, baseline_lines, floor, subject)
        await _measure_rest(scale, lines[-1], pid, earlier_pid)
    return Report(
        "A whole case over HTTP",
        "A conventional FastAPI and SQLAlchemy application. For each step it checks the token and the body, locks "
        "and updates the case's row, adds a journal row and commits. Finally it reads the case with its journal.",
        "`reglament run` receives the nine commands from registration to decision, with all services, event copies,"
        " reactions and read models running. Finally the client reads the cabinet state that includes the last "
        "command.",
        lines,
        [
            "Each side has its own PostgreSQL, whose CPU time is included. The client's CPU time is not.",
            "Memory is each round's highest proportional set size, sampled four times a second.",
            *(["The two releases are compared in rounds of their own, at the same time."] if scale.beside else []),
        ],
    )

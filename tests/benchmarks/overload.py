"""Benchmark: throughput of an API process under five times its capacity, and what happens to the excess requests."""

import asyncio
import os
import time
from collections import Counter, deque
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from uuid import UUID, uuid4

from reglament.storage.home import InstallationHome
from shared.identity.roles import Role
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, run_alternating_rounds
from tests.benchmarks.http import encode_post_request
from tests.benchmarks.postgres import server
from tests.benchmarks.seeds import derive_clone_id, load_registered_template
from tests.benchmarks.serve import start_server_process
from tests.benchmarks.town import make_access_token, town

OVERLOAD_FACTOR = 5
OPTIMAL_CONNECTIONS = 64
OVERLOAD_CONNECTIONS = 2000
HTTP_OK = 200
HTTP_SERVICE_UNAVAILABLE = 503
COUNT_ADMITTED_SQL = (
    "select count(*) from events where type = 'ApplicationAdmitted' and origin is null and subject = any($1)"
)


@dataclass
class AdmissionLoad:
    """Load generator that admits cases, retrying shed requests later. `acknowledged` lists the admitted cases."""

    port: int
    bearer: str
    cases: deque[UUID]
    acknowledged: list[str] = field(default_factory=list)
    status_counts: Counter[int] = field(default_factory=Counter)

    async def run_closed_loop(self, callers: int, amount: int) -> float:
        """Return successful admissions per second when each caller sends its next request after the previous
        response.
        """
        return await self._send_requests(callers, amount, rate=None)

    async def run_at_rate(self, rate: float, seconds: float) -> float:
        """Return successful admissions per second when requests are sent at a fixed rate."""
        return await self._send_requests(OVERLOAD_CONNECTIONS, int(rate * seconds), rate)

    async def _send_requests(self, connections: int, amount: int, rate: float | None) -> float:
        async with AsyncExitStack() as open_:
            streams = [await open_.enter_async_context(self._open_connection()) for _ in range(connections)]
            turns, started_at, done = iter(range(amount)), time.perf_counter(), self.status_counts[HTTP_OK]

            async def client(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
                for turn in turns:
                    if rate:
                        await asyncio.sleep(max(0.0, started_at + turn / rate - time.perf_counter()))
                    await self._admit(reader, writer)

            await asyncio.gather(*(client(*stream) for stream in streams))
            return (self.status_counts[HTTP_OK] - done) / (time.perf_counter() - started_at)

    @asynccontextmanager
    async def _open_connection(self) -> AsyncIterator[tuple[asyncio.StreamReader, asyncio.StreamWriter]]:
        reader, writer = await asyncio.open_connection("127.0.0.1", self.port)
        yield reader, writer
        writer.close()

    async def _admit(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        case = self.cases.popleft()
        path = f"/api/intake/v1/applications/{case}/admission"
        writer.write(
            encode_post_request(path, {}, f"Authorization: Bearer {self.bearer}", f"Idempotency-Key: {uuid4()}")
        )
        head = (await reader.readuntil(b"\r\n\r\n")).lower()
        await reader.readexactly(int(head.partition(b"content-length: ")[2].partition(b"\r\n")[0]))
        status = int(head.split()[1])
        self.status_counts[status] += 1
        if status == HTTP_OK:
            self.acknowledged.append(str(case))
        elif status == HTTP_SERVICE_UNAVAILABLE and b"\r\nretry-after: " in head:
            self.cases.append(case)
        else:
            raise RuntimeError(head.decode())


async def measure(scale: RunOptions) -> Report:
    callers, requests = (
        Metric(f"{OVERLOAD_FACTOR} times the {dimension}", "requests/s", Goal(0.8, 0.9))
        for dimension in ("callers", "requests")
    )
    amount, seconds, rates = scale.pick_int(1500, 150), scale.pick_float(5, 3), list[float]()
    with server() as postgres:
        async with town(postgres) as system:
            application = await system.run_example_case()
            await system.quiet()
            bearer = make_access_token(system.keys.private_key, UUID(system.stage.accounts["executor"]), Role.EXECUTOR)
            seed, seeded_count = (
                await load_registered_template(system.get_store("intake"), application),
                scale.pick_int(60_000, 10_000),
            )
            await seed.insert_clones(postgres.build_database_dsn("reglament_intake"), 1, seeded_count)
            await seed.vacuum_and_checkpoint(postgres.build_database_dsn("reglament_intake"))
            system.keys.save_to(home := InstallationHome(postgres.home, demonstration=False))
            async with start_server_process("api", service="intake", home=str(home.path)) as port:
                cases = deque(UUID(derive_clone_id(n, "application")) for n in range(1, seeded_count + 1))
                load = AdmissionLoad(port, bearer, cases)
                await load.run_closed_loop(OPTIMAL_CONNECTIONS, amount)
                before = _read_api_memory_megabytes()

                async def run_at_capacity() -> dict[str, float]:
                    rates.append(await load.run_closed_loop(OPTIMAL_CONNECTIONS, amount))
                    return {callers.name: rates[-1], requests.name: rates[-1]}

                async def run_overloaded() -> dict[str, float]:
                    many_callers_rate = await load.run_closed_loop(OVERLOAD_FACTOR * OPTIMAL_CONNECTIONS, amount)
                    rate = OVERLOAD_FACTOR * (sum(rates) / len(rates) if rates else many_callers_rate)
                    return {callers.name: many_callers_rate, requests.name: await load.run_at_rate(rate, seconds)}

                await run_alternating_rounds(scale.rounds, [callers, requests], run_at_capacity, run_overloaded)
                after = _read_api_memory_megabytes()
            stored_count = await system.get_store("intake").pool.fetchval(COUNT_ADMITTED_SQL, load.acknowledged)
    if stored_count != len(load.acknowledged):
        raise RuntimeError(f"{len(load.acknowledged) - stored_count} acknowledged admissions are lost")
    return Report(
        "Overload at five times the capacity",
        f"Reglament admits applications at its best throughput: {OPTIMAL_CONNECTIONS} connections, each sending one request "
        "after another.",
        f"In the first row, {OVERLOAD_FACTOR * OPTIMAL_CONNECTIONS} connections each send one request after another. "
        "In the second row, "
        f"requests arrive at {OVERLOAD_FACTOR} times the baseline rate "
        f"over {OVERLOAD_CONNECTIONS} connections, regardless of the "
        "responses.",
        [callers, requests],
        [
            f"In total, {load.status_counts[HTTP_OK]:,} requests succeeded and "
            f"{load.status_counts[HTTP_SERVICE_UNAVAILABLE]:,} were rejected with "
            f"503 and Retry-After. All {stored_count:,} acknowledged commands are in the event store.",
            f"The process's resident memory was {before:.0f} MB at its best throughput and {after:.0f} MB after the "
            "overload.",
        ],
    )


def _read_api_memory_megabytes() -> float:
    """Return the resident memory of the API process under load."""
    children = Path(f"/proc/self/task/{os.getpid()}/children").read_text().split()
    (api,) = [c for c in children if b"tests.benchmarks.serve" in Path(f"/proc/{c}/cmdline").read_bytes()]
    pages = int(Path(f"/proc/{api}/statm").read_text().split()[1])
    return pages * os.sysconf("SC_PAGESIZE") / 1e6

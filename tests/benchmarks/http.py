"""Benchmark: one step over HTTP, including authentication, validation, idempotency and the audit record."""

import asyncio
import json
import time
from collections.abc import Callable, Iterator
from itertools import count
from uuid import UUID, uuid4

from reglament.storage.home import InstallationHome
from shared.identity.roles import Role
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, run_alternating_rounds
from tests.benchmarks.postgres import baseline_database, server
from tests.benchmarks.seeds import derive_clone_id, load_registered_template
from tests.benchmarks.serve import start_server_process
from tests.benchmarks.steps import TOTAL_EVENT_BYTES_SQL
from tests.benchmarks.town import InProcessSystem, make_access_token, town

RequestFactory = Callable[[], bytes]


def encode_post_request(path: str, body: object, *headers: str) -> bytes:
    content = json.dumps(body).encode()
    lines = [
        f"POST {path} HTTP/1.1",
        "Host: bench",
        "Content-Type: application/json",
        f"Content-Length: {len(content)}",
    ]
    return "\r\n".join([*lines, *headers, "", ""]).encode() + content


async def measure_request_rate(port: int, concurrency: int, amount: int, request: RequestFactory) -> float:
    """Send requests over `concurrency` connections and return requests per second. Every response must be a success."""
    remaining = iter(range(amount))

    async def client() -> None:
        reader, writer = await asyncio.open_connection("127.0.0.1", port)
        for _ in remaining:
            writer.write(request())
            head = await reader.readuntil(b"\r\n\r\n")
            length = int(head.lower().partition(b"content-length: ")[2].partition(b"\r\n")[0])
            body = await reader.readexactly(length)
            if not head.startswith(b"HTTP/1.1 20"):
                raise RuntimeError(body.decode())
        writer.close()

    started_at = time.perf_counter()
    await asyncio.gather(*(client() for _ in range(concurrency)))
    return amount / (time.perf_counter() - started_at)


def make_admission_factory(cases: Iterator[int], bearer: str) -> RequestFactory:
    """Return a function that builds the request to admit the next registered case."""

    def request() -> bytes:
        path = f"/api/intake/v1/applications/{derive_clone_id(next(cases), 'application')}/admission"
        return encode_post_request(path, {}, f"Authorization: Bearer {bearer}", f"Idempotency-Key: {uuid4()}")

    return request


async def get_admission_bytes(system: InProcessSystem) -> int:
    """Return the size in bytes of the events that one admission writes."""
    query = f"{TOTAL_EVENT_BYTES_SQL} where type in ('application.admitted', 'ApplicationAdmitted')"
    return int(await system.get_store("intake").pool.fetchval(query))


async def measure(scale: RunOptions) -> Report:
    lines = [Metric(f"{n} at once", "requests/s", Goal(0.5, 0.8)) for n in (1, 16)]
    amounts = {1: scale.pick_int(500, 50), 16: scale.pick_int(1500, 100)}
    with server() as postgres:
        async with town(postgres) as system:
            application = await system.run_example_case()
            await system.quiet()
            seed, payload = (
                await load_registered_template(system.get_store("intake"), application),
                await get_admission_bytes(system),
            )
            bearer = make_access_token(system.keys.private_key, UUID(system.stage.accounts["executor"]), Role.EXECUTOR)
            await seed.insert_clones(
                postgres.build_database_dsn("reglament_intake"), 1, sum(amounts.values()) * (scale.rounds + 1)
            )
            await seed.vacuum_and_checkpoint(postgres.build_database_dsn("reglament_intake"))
        home = InstallationHome(postgres.home, demonstration=False)
        system.keys.save_to(home)
        async with (
            baseline_database(postgres) as dsn,
            start_server_process("bare_http", dsn=dsn, payload=payload) as bare,
            start_server_process("api", service="intake", home=str(home.path)) as api,
        ):
            admit = make_admission_factory(count(1), bearer)
            await measure_request_rate(api, 4, 20, admit)

            async def run_baseline() -> dict[str, float]:
                return {
                    f"{n} at once": await measure_request_rate(bare, n, a, build_baseline_request)
                    for n, a in amounts.items()
                }

            async def run_product() -> dict[str, float]:
                return {f"{n} at once": await measure_request_rate(api, n, a, admit) for n, a in amounts.items()}

            await run_alternating_rounds(scale.rounds, lines, run_baseline, run_product)
    return Report(
        "One command over HTTP, with authentication, validation and audit data",
        f"A minimal FastAPI route validates one field and inserts {payload} bytes with asyncpg.",
        "Intake's API process handles `POST /api/intake/v1/applications/{id}/admission`. It verifies the token, "
        "looks up and stores the Idempotency-Key, loads the case and the application, checks the step against the "
        "procedure, and writes two events.",
        lines,
        [
            "Each server runs under the same uvicorn in its own process. The client is a third process with persistent "
            "connections."
        ],
    )


def build_baseline_request() -> bytes:
    return encode_post_request("/facts", {"id": str(uuid4())})

"""Benchmark: the agencies' feed with 100,000 cases, and what ten webhooks add to the CPU time of a whole case."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import httpx

from reglament.client.client import Client
from reglament.storage.home import InstallationHome
from services.intake.agencies.feed.cursors import encode_feed_cursor
from tests.benchmarks.case_copies import connect_to_service
from tests.benchmarks.feed_hooks import measure_hook_cost
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.office import TimedCall, time_in_turns
from tests.benchmarks.postgres import server
from tests.benchmarks.processes import list_process_tree
from tests.benchmarks.seeds import load_public_template
from tests.benchmarks.serve import start_server
from tests.benchmarks.town import PROCEDURE, InProcessSystem, town
from tests.support.agencies import AGENCIES_API, add_agency

EVENTS = f"{AGENCIES_API}/events"
RIGHTS = ("cases", "terms", "money", "pay")
RARE_PROCEDURE = "sozak-2015/hardship"
CASES_OPEN_AT_ONCE = 1_000
CATCH_UP_PAGE_SIZE = 1_000
ROUNDS_PER_REPORTED_ROUND = 4
COMPLETE_FEED_SQL = """update cursors set (tx, position) = (
  select tx, position from events order by tx desc, position desc limit 1
) where name = 'feed';
insert into views.feed
  select copy.tx, copy.position, f.time, md5(f.id || copy.subject)::uuid, f.ordinal, copy.subject, copy.subject,
    f.channel, f.type, f.data, f.key_owner, f.encrypted_sum
  from views.feed f join events original using (tx, position)
  join events copy on (copy.type, copy.version) = (original.type, original.version)
  where f.subject = '{application}' and not exists(select from views.feed_subjects s where s.subject = copy.subject)
  order by copy.position"""
"""Gives each case that the feed has not reached the rows of the real case, of which it is a clone."""
MIDDLE_POSITION_SQL = (
    "select tx, position from events where position >= (select max(position) / 2 from events) order by 2 limit 1"
)


@dataclass
class FeedServer:
    """Intake's API and the feed's subscription in a process of their own, on clones of the real case `application`."""

    system: InProcessSystem
    application: str
    pid: int
    operator: Client

    async def add_reader(self, procedure: str) -> Client:
        return await (await add_agency(self.operator, *RIGHTS, procedures=[procedure])).log_in()

    def read_memory_megabytes(self) -> float:
        """Return the resident memory of the server and its worker processes."""
        pages = sum(int(Path(f"/proc/{pid}/statm").read_text().split()[1]) for pid in list_process_tree(self.pid))
        return pages * 4 / 1024

    async def complete_feed_in_sql(self) -> None:
        connection = await connect_to_service(self.system.postgres, "intake")
        try:
            await connection.execute(COMPLETE_FEED_SQL.format(application=self.application))
            await connection.execute("vacuum analyze views.feed")
            await connection.execute("checkpoint")
        finally:
            await connection.close()

    async def list_pages(self) -> dict[str, TimedCall]:
        store = self.system.get_store("intake")
        middle = await encode_feed_cursor(store, (await store.pool.fetch(MIDDLE_POSITION_SQL))[0].global_position)
        common, rare = await self.add_reader(PROCEDURE), await self.add_reader(RARE_PROCEDURE)
        return {
            "the first page of 100 events": partial(common.get, EVENTS),
            "a page in the middle": partial(common.get, EVENTS, after=middle),
            "the whole feed of a procedure without cases": partial(rare.get, EVENTS),
        }


@dataclass
class CatchUp:
    """A reader's way through the feed. `memory_growth` is from the end of its first quarter to the peak, in megabytes."""

    seconds_to_first_event: float
    events_per_second: float
    memory_growth: float


@asynccontextmanager
async def run_feed_server(case_count: int) -> AsyncIterator[FeedServer]:
    async with AsyncExitStack() as stack:
        postgres = stack.enter_context(server())
        system = await stack.enter_async_context(town(postgres))
        application = await system.run_example_case()
        await asyncio.sleep(1)  # the last events are still being copied to intake
        await system.quiet()
        template = await load_public_template(system.get_store("intake"), application)
        dsn = postgres.build_database_dsn("reglament_intake")
        await template.insert_clones(dsn, 1, case_count - 1, CASES_OPEN_AT_ONCE)
        await template.vacuum_and_checkpoint(dsn)
        system.keys.save_to(InstallationHome(postgres.home, demonstration=False))
        pid, port = await stack.enter_async_context(start_server("feed", home=str(postgres.home)))
        http = await stack.enter_async_context(httpx.AsyncClient(base_url=f"http://127.0.0.1:{port}", timeout=60))
        yield FeedServer(system, str(application), pid, Client(http, system.stage.operator.token))


async def catch_up(feed: FeedServer, event_count: int) -> CatchUp:
    """Add an agency, and read from the first event until this many have come or the feed ends."""
    agency = await feed.add_reader(PROCEDURE)
    started_at, page = time.perf_counter(), {"next": "", "more": True}
    received, first_event_seconds, memory = 0, 0.0, list[float]()
    while page["more"] and received < event_count:
        page = answer = await agency.get(EVENTS, after=page["next"], limit=CATCH_UP_PAGE_SIZE)
        received += len(answer["items"])
        if received and not first_event_seconds:
            first_event_seconds = time.perf_counter() - started_at
        if received >= event_count // 4:
            memory.append(feed.read_memory_megabytes())
    rate = received / (time.perf_counter() - started_at)
    return CatchUp(first_event_seconds, rate, max(memory) - memory[0] if memory else 0)


async def compare_pages(small: FeedServer, large: FeedServer, rounds: int, beside: str) -> list[Metric]:
    few, many = await small.list_pages(), await large.list_pages()
    calls = {f"{size} {name}": pages[name] for name in few for size, pages in (("few", few), ("many", many))}
    timings = await time_in_turns(calls, rounds * ROUNDS_PER_REPORTED_ROUND)
    return [Metric(name, "ms", timings[f"few {name}"], timings[f"many {name}"], beside) for name in few]


async def measure_reading(scale: RunOptions, few: int, many: int, event_count: int) -> list[Metric]:
    beside = f"at {few:,} cases"
    async with run_feed_server(few) as small, run_feed_server(many) as large:
        await catch_up(small, event_count)
        building = await catch_up(large, event_count)
        await large.complete_feed_in_sql()
        lines = await compare_pages(small, large, scale.rounds, beside)
        built = await catch_up(large, event_count)
    figures = (
        ("catching up while the feed is first built", "events/s", building.events_per_second),
        ("memory added while the feed is first built", "MB", building.memory_growth),
        ("catching up once the feed is built", "events/s", built.events_per_second),
        ("the first agency's first event", "s", building.seconds_to_first_event),
    )
    return [*lines, *(Metric(name, unit, product_values=[value], beside=beside) for name, unit, value in figures)]


async def measure(scale: RunOptions) -> Report:
    few, many, event_count = scale.pick_int(1_000, 100), scale.pick_int(100_000, 2_000), scale.pick_int(150_000, 15_000)
    lines = await measure_reading(scale, few, many, event_count) + await measure_hook_cost(scale)
    return Report(
        "The agencies' feed",
        f"For a page, the same page with {few:,} cases. "
        "For webhooks, the same cases in an installation without agencies.",
        f"An agency with the rights {', '.join(RIGHTS)} reads over HTTP from an event store with {many:,} granted cases.",
        lines,
        [
            f"Catching up covers the first {event_count:,} events. The rest of the feed's table is then filled in SQL.",
            "Added memory is that of the server and its worker processes, after the first quarter of those events.",
            "The CPU time of the webhooks' receiver is not counted.",
        ],
    )

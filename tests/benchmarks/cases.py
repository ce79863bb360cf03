"""Benchmark worker that repeatedly runs a case of nine commands, using the release in PYTHONPATH.

It first prints the bytes written per command. For each input line `AT-ONCE CASES`, it then prints the cases per second.

It also runs against earlier releases, so the benchmark helpers that it uses must keep their old names.
"""

import asyncio
import gc
import sys
from itertools import cycle

import uvloop

from shared.telemetry.log import configure_logging
from tests.benchmarks.postgres import server
from tests.benchmarks.steps import BODIES, COMMITS, TODAY, cases, written
from tests.benchmarks.town import town


async def main() -> None:
    with server() as postgres:
        async with town(postgres) as system:
            bodies = cycle(await system.bodies(BODIES))
            await system.quiet()
            system.hands.at = TODAY
            before = await written(system)
            await cases(system, bodies, 16, 16)
            print((await written(system) - before) // 16 // COMMITS, flush=True)
            gc.freeze()  # Tune the collector as the product does. That helper's name differs between releases.
            gc.set_threshold(10_000)
            while line := await asyncio.to_thread(sys.stdin.readline):
                print(await cases(system, bodies, *map(int, line.split())), flush=True)


if __name__ == "__main__":
    configure_logging(level=50)
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        runner.run(main())

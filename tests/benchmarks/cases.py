"""A case of nine commands again and again, in a process of its own: `python -m tests.benchmarks.cases`, of the release that
PYTHONPATH names. Says how many bytes a command writes; then, for each line `AT-ONCE CASES`, how many cases a second it did.

It must go on working with earlier releases: it needs no more of them than their own benchmark of the same commands.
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
            gc.freeze()  # as the product's processes do, whatever the release calls it
            gc.set_threshold(10_000)
            while line := await asyncio.to_thread(sys.stdin.readline):
                print(await cases(system, bodies, *map(int, line.split())), flush=True)


if __name__ == "__main__":
    configure_logging(level=50)
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        runner.run(main())

"""Plays seeds in worker processes, each with its own system."""

import multiprocessing
import os
import traceback
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import cycle
from multiprocessing.queues import Queue
from queue import Empty

import uvloop

from reglament.interpreter import tune_interpreter_after_startup
from tests.simulation.history import play_seed
from tests.simulation.moves import format_history
from tests.simulation.office import Office, open_office
from tests.simulation.shortcuts import list_moves_between_pay_lists
from tests.simulation.shrinking import Shrinker
from tests.simulation.system import run_simulated_system
from tests.support.run_files import ensure_run_folder

POLL_SECONDS = 1


@dataclass
class Outcome:
    """`commands` counts the accepted ones by name. `failure` is the broken invariant, with the history as YAML."""

    seed: int
    commands: Counter[str] = field(default_factory=Counter)
    failure: str = ""
    situations: set[str] = field(default_factory=set)
    shortcuts: Counter[str] = field(default_factory=Counter)
    between_pay_lists: set[str] = field(default_factory=set)


async def play(office: Office, seed: int, should_shrink: bool) -> Outcome:
    history = await play_seed(office, seed)
    outcome = Outcome(seed, Counter(sent.move.do for sent in history.player.sent))
    outcome.situations = set(+history.player.notices.situations)
    outcome.shortcuts = +office.system.shortcuts
    if outcome.shortcuts["cabinet"]:
        outcome.between_pay_lists = list_moves_between_pay_lists(move.do for move in history.moves)
    if history.violation:
        if should_shrink:
            history = await Shrinker(office, history).shrink()
        outcome.failure = f"# {history.violation}\n{format_history(history.moves)}"
    return outcome


async def play_seeds(seeds: range, outcomes: Queue, should_shrink: bool) -> None:
    async with run_simulated_system(ensure_run_folder() / f"home-{seeds.start}") as system:
        office = await open_office(system)
        tune_interpreter_after_startup()
        for seed in seeds:
            try:
                outcomes.put(await play(office, seed, should_shrink))
            except Exception:
                outcomes.put(Outcome(seed, failure=traceback.format_exc()))


def run_worker(core: int, seeds: range, outcomes: Queue, should_shrink: bool) -> None:
    os.sched_setaffinity(0, {core})  # Its PostgreSQL inherits this. They take turns, so together they fill one core.
    uvloop.run(play_seeds(seeds, outcomes, should_shrink))


def iter_outcomes(seeds: range, worker_count: int, should_shrink: bool) -> Iterator[Outcome]:
    """Yield the outcomes as they come. Those of a worker that died are missing."""
    context = multiprocessing.get_context("spawn")
    queue = context.Queue()
    workers = [
        context.Process(target=run_worker, args=(core, seeds[n::worker_count], queue, should_shrink))
        for n, core in zip(range(worker_count), cycle(os.sched_getaffinity(0)))
    ]
    for worker in workers:
        worker.start()
    while any(worker.is_alive() for worker in workers) or not queue.empty():
        with suppress(Empty):
            yield queue.get(timeout=POLL_SECONDS)

"""`make simulate`: play histories from fresh seeds on several processes, and shrink those that break an invariant."""

import argparse
import multiprocessing
import os
import sys
import time
import traceback
from collections import Counter
from dataclasses import dataclass, field
from multiprocessing.queues import Queue
from pathlib import Path

import uvloop

from reglament.interpreter import tune_interpreter_after_startup
from shared.progress import show_progress, track_progress
from shared.texts.commands import load_command_texts
from tests.simulation.history import play_seed
from tests.simulation.moves import format_history
from tests.simulation.office import Office, open_office
from tests.simulation.shrinking import Shrinker
from tests.simulation.system import run_simulated_system
from tests.support.run_files import ensure_run_folder

FAILURES_FOLDER = Path("build/simulation")


@dataclass
class Outcome:
    """`commands` counts the accepted ones by name. `failure` is the broken invariant, with the history as YAML."""

    seed: int
    commands: Counter[str] = field(default_factory=Counter)
    failure: str = ""


async def play(office: Office, seed: int, shrunk: set[str]) -> Outcome:
    """Shrink only the first history that breaks each invariant, because that takes a minute or so."""
    history = await play_seed(office, seed)
    outcome = Outcome(seed, Counter(sent.move.do for sent in history.player.sent))
    if history.violation:
        if history.violation.invariant not in shrunk:
            shrunk.add(history.violation.invariant)
            history = await Shrinker(office, history).shrink()
        outcome.failure = f"# {history.violation}\n{format_history(history.moves)}"
    return outcome


async def play_seeds(seeds: range, outcomes: Queue) -> None:
    async with run_simulated_system(ensure_run_folder() / f"home-{seeds.start}") as system:
        office, shrunk = await open_office(system), set()
        tune_interpreter_after_startup()
        for seed in seeds:
            try:
                outcomes.put(await play(office, seed, shrunk))
            except Exception:
                outcomes.put(Outcome(seed, failure=traceback.format_exc()))


def run_worker(seeds: range, outcomes: Queue) -> None:
    try:
        uvloop.run(play_seeds(seeds, outcomes))
    finally:
        outcomes.put(None)


def collect_outcomes(seeds: range, worker_count: int) -> list[Outcome]:
    context = multiprocessing.get_context("spawn")
    queue, outcomes = context.Queue(), []
    workers = [context.Process(target=run_worker, args=(seeds[n::worker_count], queue)) for n in range(worker_count)]
    for worker in workers:
        worker.start()
    with show_progress(), track_progress("Simulating", len(seeds), "histories", is_logged=True) as progress:
        for _ in workers:
            while outcome := queue.get():
                outcomes.append(outcome)
                progress.done += 1
                if outcome.failure:
                    (path := FAILURES_FOLDER / f"{outcome.seed}.yaml").write_text(outcome.failure)
                    print(f"{path}\n{outcome.failure}", flush=True)
    for worker in workers:
        worker.join()
    return outcomes


def print_summary(seeds: range, outcomes: list[Outcome]) -> None:
    ran, known = sum((outcome.commands for outcome in outcomes), Counter()), set(load_command_texts().commands)
    failed = sum(bool(outcome.failure) for outcome in outcomes)
    print(
        f"Seeds {seeds.start} to {seeds.stop - 1}: {len(outcomes)} histories, {ran.total():,} commands, {failed} failed."
    )
    print(
        f"{len(ran)} of the {len(known)} kinds of command ran. These never did: {', '.join(sorted(known - set(ran)))}"
    )


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.simulation", description=__doc__)
    parser.add_argument("--histories", type=int, default=100)
    parser.add_argument("--seed", type=int, default=int(time.time()) * 1000, help="the first seed")
    parser.add_argument("--workers", type=int, default=len(os.sched_getaffinity(0)))
    arguments = parser.parse_args()
    seeds = range(arguments.seed, arguments.seed + arguments.histories)
    ensure_run_folder().chmod(0o755)  # PostgreSQL does not run as root, and must reach its folder.
    FAILURES_FOLDER.mkdir(parents=True, exist_ok=True)
    outcomes = collect_outcomes(seeds, min(arguments.workers, len(seeds)))
    print_summary(seeds, outcomes)
    return 0 if sum(not outcome.failure for outcome in outcomes) == len(seeds) else 1


if __name__ == "__main__":
    sys.exit(main())

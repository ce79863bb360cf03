"""`make simulate`: play histories from fresh seeds on several processes, and print those that break an invariant."""

import argparse
import sys
import time
from collections import Counter
from pathlib import Path

from shared.kernel.runtime.cores import count_usable_cores
from shared.progress import show_progress, track_progress
from shared.texts.commands import load_command_texts
from tests.simulation.workers import Outcome, iter_outcomes
from tests.support.run_files import ensure_run_folder

FAILURES_FOLDER = Path("build/simulation")


def collect_outcomes(seeds: range, worker_count: int, should_shrink: bool) -> list[Outcome]:
    outcomes = []
    with show_progress(), track_progress("Simulating", len(seeds), "histories", is_logged=True) as progress:
        for outcome in iter_outcomes(seeds, worker_count, should_shrink):
            outcomes.append(outcome)
            progress.done += 1
            if outcome.failure:
                (path := FAILURES_FOLDER / f"{outcome.seed}.yaml").write_text(outcome.failure)
                print(f"{path}\n{outcome.failure}", flush=True)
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
    print("Histories that met each situation of a notice:")
    for situation, count in sorted(Counter(one for outcome in outcomes for one in outcome.situations).items()):
        print(f"{count:6} {situation}")
    shortcuts = sum((outcome.shortcuts for outcome in outcomes), Counter())
    print(f"Shortcuts of pay runs: {format_counts(shortcuts)}")
    between = Counter(move for outcome in outcomes for move in outcome.between_pay_lists)
    print(f"Histories with such shortcuts and each move between two pay lists: {format_counts(between)}")


def format_counts(counts: Counter[str]) -> str:
    return ", ".join(f"{name} {count}" for name, count in counts.most_common()) or "none"


def parse_count(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError("must be a whole number of at least 1")
    return int(text)


def main() -> int:
    workers = count_usable_cores()
    parser = argparse.ArgumentParser(prog="python -m tests.simulation", description=__doc__)
    parser.add_argument("--histories", type=parse_count, default=100, help="how many to play")
    parser.add_argument("--seed", type=int, default=int(time.time()) * 1000, help="the first seed")
    parser.add_argument("--workers", type=parse_count, default=workers, help="how many processes")
    parser.add_argument("--shrink", action="store_true", help="shorten each failing history, which takes minutes")
    arguments = parser.parse_args()
    seeds = range(arguments.seed, arguments.seed + arguments.histories)
    ensure_run_folder().chmod(0o755)  # PostgreSQL does not run as root, and must reach its folder.
    FAILURES_FOLDER.mkdir(parents=True, exist_ok=True)
    outcomes = collect_outcomes(seeds, min(arguments.workers, len(seeds)), arguments.shrink)
    print_summary(seeds, outcomes)
    return 0 if sum(not outcome.failure for outcome in outcomes) == len(seeds) else 1


if __name__ == "__main__":
    sys.exit(main())

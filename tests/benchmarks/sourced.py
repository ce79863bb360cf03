"""Baseline: the same nine commands with only the eventsourcing library and its own PostgreSQL recorder.

It is the simplest aggregate that a team would write, and checks only the order of steps. It speaks the same protocol as
`cases.py`.
"""

import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from typing import Any

from eventsourcing.application import Application
from eventsourcing.domain import Aggregate, event

from tests.benchmarks.postgres import server
from tests.benchmarks.steps import build_registration, next_unused_iin

STEPS = ("admission", "sitting", "roll-call", "discussion", "vote-1", "vote-2", "vote-3", "decision")


class Case(Aggregate):
    @event("Registered")
    def __init__(self, package: dict[str, Any], by: str, due: datetime) -> None:
        self.package, self.by, self.due, self.done = package, by, due, list[str]()

    @event("Done")
    def do(self, step: str, by: str, due: datetime) -> None:
        self.done.append(step)
        self.by, self.due = by, due


def run_case(app: Application) -> None:
    """Run one case. Each step loads the aggregate and durably saves one event."""
    case = Case(package=build_registration(next_unused_iin()).model_dump(mode="json"), by="clerk", due=_make_deadline())
    app.save(case)
    for number, step in enumerate(STEPS):
        loaded: Case = app.repository.get(case.id)
        if len(loaded.done) != number:
            raise ValueError("not its turn")
        loaded.do(step=step, by=f"official {number}", due=_make_deadline())
        app.save(loaded)


def _make_deadline() -> datetime:
    return datetime.now(UTC) + timedelta(days=10)


def main() -> None:
    with server() as postgres:
        os.environ |= {
            "PERSISTENCE_MODULE": "eventsourcing.postgres",
            "POSTGRES_DBNAME": "postgres",
            "POSTGRES_HOST": str(postgres.socket),
            "POSTGRES_USER": "postgres",
            "POSTGRES_PASSWORD": "none is asked for",
            "POSTGRES_MAX_OVERFLOW": "16",
        }
        with Application() as app:
            run_case(app)
            print(0, flush=True)
            for line in sys.stdin:
                concurrency, count = map(int, line.split())
                started_at = time.perf_counter()
                with ThreadPoolExecutor(concurrency) as clerks:
                    list(clerks.map(run_case, [app] * count))
                print(count / (time.perf_counter() - started_at), flush=True)


if __name__ == "__main__":
    main()

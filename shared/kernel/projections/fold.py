"""Compute (fold) read model rows from the events about one subject, such as an application.

The computation has no side effects, so it can run in worker processes.
"""

import gc
import multiprocessing
import os
import signal
import threading
from collections import namedtuple
from collections.abc import Callable, Sequence
from concurrent.futures import ProcessPoolExecutor
from typing import Any

from pydantic_core import to_json

from shared.calendar.amendments import Amendment, adopt_amendments, get_amendments
from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.store.event_store import START_POSITION, EventRow, NewEventRow
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.held_events import EventHoldBackRequest
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, EventDependencyMissing
from shared.telemetry.log import log_failure

ESCAPED_NUL = "\\u0000"
WORKER_GC_THRESHOLD = 500_000
"""How many objects a worker process allocates before it collects garbage.

The value is high because all objects for a chunk of events stay in use until the chunk is finished. Earlier collections
freed nothing and took about 14% of the running time.
"""

JsonRows = list[str]
EventsToRowsFunction = Callable[[str, list[EventRow], Any], list[dict[str, Any]]]


class PicklableEventRow(namedtuple("Carried", ("tx", "position", *NewEventRow._fields))):  # type: ignore[misc]
    """An event row in a worker process. It has the same attributes as `EventRow`, which cannot be pickled."""

    __slots__ = ()
    global_position = EventRow.global_position
    source_service = EventRow.source_service


def compute_read_model_rows_from_events(
    read_model: str, fold: EventsToRowsFunction, subject: str, rows: Sequence[EventRow], context: Any
) -> tuple[JsonRows, EventHoldBackRequest | None]:
    """Compute the read model rows of one subject (such as an application) from its events, and return them as JSON.

    If the rows cannot be computed, return an EventHoldBackRequest with the reason instead.
    """
    try:
        return serialize_rows(fold(subject, sorted(rows, key=lambda r: (r.stream, r.version)), context)), None
    except EventDependencyMissing as waiting:
        return [], EventHoldBackRequest(subject, START_POSITION, rows[-1].id, awaits=waiting.awaits)
    except TRANSIENT_ERRORS:
        raise
    except Exception as error:
        log_failure("projection-failed", error, read_model=read_model, event=rows[-1].id)
        return [], EventHoldBackRequest(subject, START_POSITION, rows[-1].id, error=held_events.describe_error(error))


def serialize_rows(rows: Sequence[dict[str, Any]]) -> JsonRows:
    """Serialise rows to JSON. Raises ValueError if a text contains NUL, which PostgreSQL cannot store."""
    json_rows = [to_json(row, fallback=str).decode() for row in rows]
    if any(ESCAPED_NUL in text and ESCAPED_NUL in text.replace("\\\\", "") for text in json_rows):
        raise ValueError("a text with NUL cannot be stored")
    return json_rows


def start_worker_process_pool(count: int) -> ProcessPoolExecutor:
    """Create a pool of worker processes that compute read model rows.

    They have no database connection and write nothing.

    The workers are spawned, not forked, because this process has threads and open connections.
    """
    return ProcessPoolExecutor(
        count, multiprocessing.get_context("spawn"), _initialize_worker, (get_amendments().entries,)
    )


def _initialize_worker(amendments: Sequence[Amendment]) -> None:
    """Set up a worker process.

    The worker ignores Ctrl-C, which is meant for the parent, and exits whenever the parent exits.
    """
    BYPASS_CACHE.set(True)
    adopt_amendments("parent", amendments)
    gc.set_threshold(WORKER_GC_THRESHOLD)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    parent = multiprocessing.parent_process()
    assert parent

    def exit_with_parent() -> None:
        parent.join()
        os._exit(1)

    threading.Thread(target=exit_with_parent, daemon=True).start()

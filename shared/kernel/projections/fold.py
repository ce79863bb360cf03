"""Folding subjects: pure, so that it may be done by several processes."""

import gc
import multiprocessing
import os
import signal
import threading
from collections import namedtuple
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from typing import Any, cast

from pydantic_core import to_json

from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.store.event_store import START_POSITION, EventRow, NewEventRow
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.held_events import HoldRequest
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, DependencyMissing

ESCAPED_NUL = "\\u0000"
WORKER_GC_THRESHOLD = 500_000
"""Objects that a helper makes before it looks for garbage. Those of a chunk live until it is folded: looking earlier finds
nothing, and took a seventh of the time."""

JsonRows = list[str]
FoldFunction = Callable[[str, list[EventRow], Any], list[dict[str, Any]]]


class PicklableEventRow(namedtuple("Carried", ("tx", "position", *NewEventRow._fields))):  # type: ignore[misc]
    """A fact in another process: reads as `Row` does, which can't leave its own."""

    __slots__ = ()
    global_position = EventRow.global_position
    source = EventRow.source


def fold_subject(
    fold: FoldFunction, subject: str, rows: Sequence[EventRow], context: Any
) -> tuple[JsonRows, HoldRequest | None]:
    """The rows of one subject as JSON, or why it can't be folded."""
    try:
        return _serialize_rows(fold(subject, sorted(rows, key=lambda r: (r.stream, r.version)), context)), None
    except DependencyMissing as waiting:
        return [], HoldRequest(subject, START_POSITION, rows[-1].id, awaits=waiting.awaits)
    except TRANSIENT_ERRORS:
        raise
    except Exception as error:
        return [], HoldRequest(subject, START_POSITION, rows[-1].id, error=held_events.describe_error(error))


def _serialize_rows(rows: Sequence[dict[str, Any]]) -> JsonRows:
    """The rows as JSON that the database can keep. ValueError for what it can't."""
    json_rows = [to_json(row, fallback=str).decode() for row in rows]
    if any(ESCAPED_NUL in text and ESCAPED_NUL in text.replace("\\\\", "") for text in json_rows):
        raise ValueError("a text with NUL can't be kept")
    return json_rows


def start_fold_workers(count: int) -> ProcessPoolExecutor:
    """Processes that reckon and do nothing else: they have no connection and write nothing. Begun anew rather than forked,
    since this one has threads and connections."""
    return ProcessPoolExecutor(count, multiprocessing.get_context("spawn"), _initialize_worker)


def to_picklable(events_by_subject: Mapping[str, Sequence[EventRow]]) -> dict[str, list[tuple[Any, ...]]]:
    return {subject: [tuple(row) for row in rows] for subject, rows in events_by_subject.items()}


def fold_in_worker(
    fold: FoldFunction, events_by_subject: Mapping[str, Sequence[tuple[Any, ...]]], context: Any
) -> tuple[JsonRows, list[HoldRequest]]:
    """What a helper does."""
    json_rows: JsonRows = []
    holds: list[HoldRequest] = []
    for subject, rows in events_by_subject.items():
        subject_rows, hold = fold_subject(
            fold, subject, cast("list[EventRow]", [PicklableEventRow(*row) for row in rows]), context
        )
        json_rows += subject_rows
        holds += [hold] if hold else []
    return json_rows, holds


def _initialize_worker() -> None:
    """End with the process that it helps, however that ends; what is typed at the terminal is for that one."""
    BYPASS_CACHE.set(True)
    gc.set_threshold(WORKER_GC_THRESHOLD)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    parent = multiprocessing.parent_process()
    assert parent

    def exit_with_parent() -> None:
        parent.join()
        os._exit(1)

    threading.Thread(target=exit_with_parent, daemon=True).start()

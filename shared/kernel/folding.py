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

from shared.kernel import held
from shared.kernel.follow import TROUBLE, Waiting
from shared.kernel.held import Hold
from shared.kernel.lately import ONCE
from shared.kernel.log import START, NewRow, Row

NUL = "\\u0000"
UNCOLLECTED = 500_000
"""Objects that a helper makes before it looks for garbage. Those of a chunk live until it is folded: looking earlier finds
nothing, and took a seventh of the time."""

Texts = list[str]
Fold = Callable[[str, list[Row], Any], list[dict[str, Any]]]


class Carried(namedtuple("Carried", ("tx", "position", *NewRow._fields))):  # type: ignore[misc]
    """A fact in another process: reads as `Row` does, which can't leave its own."""

    __slots__ = ()
    place, source = Row.place, Row.source


def folded(fold: Fold, subject: str, rows: Sequence[Row], context: Any) -> tuple[Texts, Hold | None]:
    """The rows of one subject as JSON, or why it can't be folded."""
    try:
        return _texts(fold(subject, sorted(rows, key=lambda r: (r.stream, r.version)), context)), None
    except Waiting as waiting:
        return [], Hold(subject, START, rows[-1].id, awaits=waiting.awaits)
    except TROUBLE:
        raise
    except Exception as error:
        return [], Hold(subject, START, rows[-1].id, error=held.why(error))


def _texts(rows: Sequence[dict[str, Any]]) -> Texts:
    """The rows as JSON that the database can keep. ValueError for what it can't."""
    texts = [to_json(row, fallback=str).decode() for row in rows]
    if any(NUL in text and NUL in text.replace("\\\\", "") for text in texts):
        raise ValueError("a text with NUL can't be kept")
    return texts


def helpers(count: int) -> ProcessPoolExecutor:
    """Processes that reckon and do nothing else: they have no connection and write nothing. Begun anew rather than forked,
    since this one has threads and connections."""
    return ProcessPoolExecutor(count, multiprocessing.get_context("spawn"), _attend)


def carried(about: Mapping[str, Sequence[Row]]) -> dict[str, list[tuple[Any, ...]]]:
    return {subject: [tuple(row) for row in rows] for subject, rows in about.items()}


def fold_carried(fold: Fold, about: Mapping[str, Sequence[tuple[Any, ...]]], context: Any) -> tuple[Texts, list[Hold]]:
    """What a helper does."""
    texts: Texts = []
    holds: list[Hold] = []
    for subject, rows in about.items():
        made, hold = folded(fold, subject, cast("list[Row]", [Carried(*row) for row in rows]), context)
        texts += made
        holds += [hold] if hold else []
    return texts, holds


def _attend() -> None:
    """End with the process that it helps, however that ends; what is typed at the terminal is for that one."""
    ONCE.set(True)
    gc.set_threshold(UNCOLLECTED)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    parent = multiprocessing.parent_process()
    assert parent

    def leave() -> None:
        parent.join()
        os._exit(1)

    threading.Thread(target=leave, daemon=True).start()

"""Lets a read model skip the fold for steady events: frequent ones that only continue their subject, such as a payment.

A service's finder recognises them, and each projection declares what they do to its stored rows. The fold remains the
definition of every row: rebuilding and `verify` take no shortcut.

Why: docs/decisions/0050-append-steady-payments.md
"""

import json
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from shared.kernel.projections.fold import JsonRows, serialize_rows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.telemetry.log import log_failure

SELECT_STORED_ROWS_SQL = """select cursors.xmin::text as checkpoint_version, stored.subject, to_json(stored)::text as row
  from cursors left join views.{view} stored on stored.subject = any((select $2::text[])::text[])
  where cursors.name = $1"""

SteadyEventFinder = Callable[[EventStore, KeyVault, Sequence[EventRow]], Awaitable[Mapping[str, Any]]]
"""Describes each subject whose events among these are all steady. Such events need no reaction."""
RowsUpdate = Callable[[list[dict[str, Any]], Any], list[dict[str, Any]] | None]
"""Gets a subject's stored rows as JSON values, with the finder's description. Returns the new rows, or None to fold.

A fold reads all stored events, so the rows may include these events already. Do not modify the given rows.
"""


def keep_rows(rows: list[dict[str, Any]], _: object) -> list[dict[str, Any]]:
    """The `on_steady` of a read model that steady events never change. Its rows are not even read.

    Use `ignores` instead if the event's type alone shows that.
    """
    return rows


@dataclass(slots=True)
class Shortcuts:
    """The `subjects` that need no fold, and the new rows of those that change.

    `checkpoint_version` is that of the checkpoint's row when the stored rows were read. Every writer changes it.
    """

    subjects: set[str] = field(default_factory=set)
    rows_by_subject: dict[str, JsonRows] = field(default_factory=dict)
    checkpoint_version: str | None = None


async def take_shortcuts(store: EventStore, view: str, update: RowsUpdate, steady: Mapping[str, Any]) -> Shortcuts:
    if update is keep_rows or not steady:
        return Shortcuts(set(steady))
    found = await store.pool.fetch(SELECT_STORED_ROWS_SQL.format(view=view), view, list(steady))
    taken = Shortcuts(checkpoint_version=found[0]["checkpoint_version"])
    for subject, events in steady.items():
        stored = [json.loads(one["row"], parse_float=Decimal) for one in found if one["subject"] == subject]
        with leave_to_fold_on_error(view):
            if (updated := update(stored, events)) is not None:
                if updated != stored:
                    taken.rows_by_subject[subject] = serialize_rows(updated)
                taken.subjects.add(subject)
    return taken


@contextmanager
def leave_to_fold_on_error(read_model: str) -> Iterator[None]:
    """A damaged event must delay only its own subject. The fold then fails too, and holds the subject back."""
    try:
        yield
    except TRANSIENT_ERRORS:
        raise
    except Exception as error:
        log_failure("shortcut-failed", error, read_model=read_model)

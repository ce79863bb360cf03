"""Check the agencies' event feed for `reglament verify`: compute its rows again and compare them with the stored rows."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic_core import from_json

from services.intake.agencies.feed import projections
from services.intake.agencies.feed.building import compute_feed_rows_in_this_process, load_feed_row_inputs
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.projections.projection import SELECT_PAGE_OF_SUBJECT_IDS_SQL
from shared.kernel.store.event_store import EventStore, EventStorePosition
from shared.kernel.store.vault import KeyRing, KeyVault

FEED_COLUMNS_TO_VERIFY = ("ordinal", "channel", "id", "type", "about", "data")


async def compare_stored_and_recomputed_feed(
    store: EventStore, vault: KeyVault, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Compare the stored and the recomputed feed rows for one page of subjects, such as cases.

    Return the differences, and the value of `after` for the next page, which is None after the last page.
    """
    subjects = [row["subject"] for row in await store.pool.fetch(SELECT_PAGE_OF_SUBJECT_IDS_SQL, after, limit)]
    return await compare_feed_of_subjects(store, vault, subjects), subjects[-1] if len(subjects) == limit else None


async def compare_feed_of_subjects(
    store: EventStore, vault: KeyVault, subjects: Sequence[str]
) -> list[ConsistencyProblem]:
    checkpoint = await projections.FEED_TABLES.find_checkpoint(store)
    tasks, context = await load_feed_row_inputs(store, vault, subjects, {})
    results = await compute_feed_rows_in_this_process(tasks, context)
    stored_rows = (row["row"] for row in await store.pool.fetch(projections.SELECT_STORED_ROWS_SQL, subjects))
    stored = _group_by_subject(stored_rows, checkpoint, context.keys)
    computed = _group_by_subject((row for result in results for row in result.json_rows), checkpoint, context.keys)
    failures = {r.subject: f"the projection fails: {r.hold.error}" for r in results if r.hold and r.hold.error}
    was_emptied_by_rebuild = await projections.FEED_TABLES.find_checkpoint(store) < checkpoint
    return [
        ConsistencyProblem("view", f"feed/{subject}", failures.get(subject, "the read model does not match its events"))
        for subject in subjects
        if subject in failures or (not was_emptied_by_rebuild and stored.get(subject) != computed.get(subject))
    ]


def _group_by_subject(
    json_rows: Iterable[str], checkpoint: EventStorePosition, keys: KeyRing
) -> Mapping[str, Sequence[tuple[Any, ...]]]:
    """Return the feed rows up to the checkpoint, grouped by subject, as tuples that can be compared.

    Sums are decrypted, because encrypting the same sum twice gives different results.
    """
    rows_by_subject = defaultdict[str, list[tuple[Any, ...]]](list)
    for row in map(from_json, json_rows):
        place = EventStorePosition(int(row["tx"]), row["position"])
        tenge = keys.open(UUID(row["key_owner"]), row["encrypted_sum"]) if row.get("key_owner") else None
        is_computable = not row["derived_with_key"] or keys.has_key(UUID(row["derived_with_key"]))
        if place <= checkpoint and is_computable:
            values = (
                place,
                *(row[name] for name in FEED_COLUMNS_TO_VERIFY),
                datetime.fromisoformat(row["time"]),
                tenge,
            )
            rows_by_subject[row["subject"]].append(values)
    return {subject: sorted(rows, key=lambda values: values[:2]) for subject, rows in rows_by_subject.items()}

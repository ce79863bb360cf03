"""Projections: they compute (fold) read model rows from all events about one subject, such as an application.

A read model can be dropped at any time and rebuilt from the service's own event store.

Why: docs/decisions/0006-keep-read-models-in-a-separate-schema.md
"""

import hashlib
from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from shared.contracts.intake import ApplicantErased
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.projections.fold import EventsToRowsFunction, JsonRows, compute_read_model_rows_from_events
from shared.kernel.projections.shortcut import RowsUpdate
from shared.kernel.projections.totals import Totals
from shared.kernel.runtime.priority import give_way
from shared.kernel.store.event_store import INTEGRATION_EVENTS_FILTER, EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.held_events import EventHoldBackRequest

DOMAIN_EVENTS_SQL_FILTER = "subject is null"
SELECT_VALID_UUIDS_SQL = "select person::uuid from unnest($1::text[]) person where pg_input_is_valid(person, 'uuid')"
SELECT_STREAMS_PAGE_SQL = """with recursive s as (
  (select stream from events where stream > $1 and stream < $3 order by stream limit 1)
  union all
  select (select stream from events where stream > s.stream and stream < $3 order by stream limit 1) from s
  where s.stream is not null
) select stream as subject from s where stream is not null limit $2"""
SELECT_PAGE_OF_SUBJECT_IDS_SQL = """with recursive s as (
  (select subject from events where subject > $1 order by subject limit 1)
  union all
  select (select subject from events where subject > s.subject order by subject limit 1) from s
  where s.subject is not null
) select subject from s where subject is not null limit $2"""
INSERT_ROWS_SQL = "insert into {table} select * from json_populate_recordset(null::{table}, {rows}::json)"

ReadModelRows = list[dict[str, Any]]
EventsBySubjectId = dict[str, list[EventRow]]

ProjectionContextLoader = Callable[[EventStore, KeyVault, Sequence[EventRow]], Awaitable[Any]]


async def load_empty_projection_context(_log: EventStore, _vault: KeyVault, _rows: Sequence[EventRow]) -> None:
    """Load nothing. Use this as the `prepare` function of a projection that needs only events to compute its rows."""


@dataclass(frozen=True, slots=True)
class Projection:
    """The definition of one read model. Its rows are computed per subject, such as an application or an account.

    - `table_ddl`: SQL that creates the table, which needs a `subject` column. Write {table} for the table's name and
      {name} in index names.
    - `is_relevant`: selects the events that belong to this read model's subjects.
    - `prepare`: loads what `fold` needs, such as encryption keys and editions of regulations, once for many subjects.
    - `fold`: a pure function that computes a subject's rows from its events. It may raise EventDependencyMissing.
    - `person_column`: the uuid column that says whose personal data a row holds, if any.
    - `fold_version`: increase it when `fold` starts to write different values. The next start then rebuilds the read
      model.
    - `inputs_version`: returns the version of any other data that the rows depend on. A change also causes a rebuild.
    - `stream_kind`: set it if the subjects are the service's own aggregates, such as `organisation` for streams named
      `organisation:…`.
    - `totals`: counts and sums of the rows that are kept in a second table.
    - `find_dependents`: returns the other subjects whose rows these events change, if `fold` reads several subjects.
    - `ignores`: selects the relevant events that cannot change a row. Only the live subscription skips them.
    - `on_steady`: updates a subject's stored rows after steady events, without a fold. See `shortcut.py`.
    """

    name: str
    table_ddl: str
    is_relevant: Callable[[EventRow], bool]
    prepare: ProjectionContextLoader
    fold: EventsToRowsFunction
    person_column: str | None = None
    fold_version: int = 1
    inputs_version: Callable[[], str] | None = None
    stream_kind: str | None = None
    totals: Totals | None = None
    find_dependents: Callable[[EventStore, Sequence[EventRow]], Awaitable[set[str]]] | None = None
    ignores: Callable[[EventRow], bool] | None = None
    on_steady: RowsUpdate | None = None

    @property
    def event_filter(self) -> str:
        """The SQL condition that selects the events which this projection's subscription reads.

        A projection built from aggregates reads the domain events of all aggregate types. Its checkpoint then keeps
        moving, even while only other aggregates change.
        """
        return DOMAIN_EVENTS_SQL_FILTER if self.stream_kind else INTEGRATION_EVENTS_FILTER

    def get_event_subject_id(self, row: EventRow) -> str:
        """Return the id of the subject (such as an application) whose read model rows this event affects.

        Return an empty string if the event does not belong to this projection.
        """
        if self.stream_kind is None:
            return row.subject or ""
        return row.stream if row.subject is None and row.stream.startswith(f"{self.stream_kind}:") else ""

    def find_subject_to_update(self, row: EventRow) -> str | None:
        """Return the subject whose rows this new event can change, if any."""
        subject = self.get_event_subject_id(row)
        return subject if subject and self.is_relevant(row) and not (self.ignores and self.ignores(row)) else None

    @property
    def definition_fingerprint(self) -> str:
        """A hash of the projection's definition. Rows that were built with another fingerprint are not served."""
        inputs_version = f"\n{self.inputs_version()}" if self.inputs_version else ""
        totals_ddl = self.totals.format_swap_sql(self.name) if self.totals else ""
        return hashlib.sha256(f"{self.fold_version}\n{self.table_ddl}{totals_ddl}{inputs_version}".encode()).hexdigest()


@dataclass(frozen=True, slots=True)
class ProjectionInput:
    """The data from which read model rows are computed: events grouped by subject, and the context loaded by
    `prepare`.
    """

    events_by_subject: EventsBySubjectId
    context: Any


@dataclass(frozen=True, slots=True)
class Projector:
    """Maintains one read model in a service's database: reads the events and computes the rows."""

    projection: Projection
    store: EventStore
    vault: KeyVault

    async def list_event_subject_ids(self, after: str, limit: int) -> list[str]:
        """Return the next page of subject ids (such as application ids) that have events in the event store, in sorted
        order.
        """
        if (kind := self.projection.stream_kind) is None:
            return [r["subject"] for r in await self.store.pool.fetch(SELECT_PAGE_OF_SUBJECT_IDS_SQL, after, limit)]
        rows = await self.store.pool.fetch(SELECT_STREAMS_PAGE_SQL, max(after, f"{kind}:"), limit, f"{kind};")
        return [r["subject"] for r in rows]

    async def load_projection_input(self, subjects: Iterable[str]) -> ProjectionInput:
        events_by_subject = self.keep_event_groups_relevant_to_projection(await self.load_events(subjects))
        return ProjectionInput(
            events_by_subject, await self.load_projection_context(events_by_subject, self.projection.prepare)
        )

    async def load_events(self, subjects: Iterable[str]) -> EventsBySubjectId:
        """Load all events about the given subjects, such as applications or accounts."""
        events_by_subject: EventsBySubjectId = {}
        for row in await (
            self.store.read_streams(subjects)
            if self.projection.stream_kind
            else self.store.read_integration_events_for_subjects(subjects)
        ):
            events_by_subject.setdefault(row.subject or row.stream, []).append(row)
        return events_by_subject

    def keep_event_groups_relevant_to_projection(self, stored_events: EventsBySubjectId) -> EventsBySubjectId:
        """Keep only the subjects (such as applications) that have at least one event that this projection uses."""
        return {
            s: rows
            for s, rows in stored_events.items()
            if any(self.projection.get_event_subject_id(r) and self.projection.is_relevant(r) for r in rows)
        }

    async def load_projection_context(
        self, events_by_subject: EventsBySubjectId, prepare: ProjectionContextLoader
    ) -> Any:
        return await prepare(self.store, self.vault, [r for rows in events_by_subject.values() for r in rows])

    async def compute_read_model_rows(self, fold_input: ProjectionInput) -> tuple[JsonRows, list[EventHoldBackRequest]]:
        json_rows: JsonRows = []
        holds: list[EventHoldBackRequest] = []
        for subject, rows in sorted(fold_input.events_by_subject.items()):
            await give_way(len(fold_input.events_by_subject))
            subject_rows, hold = compute_read_model_rows_from_events(
                self.projection.name, self.projection.fold, subject, rows, fold_input.context
            )
            json_rows += subject_rows
            holds += [hold] if hold else []
        return json_rows, holds

    async def find_subjects_of_erased_persons(self, rows: Iterable[EventRow]) -> set[str]:
        """Find the personal data erasures among these events.

        Return the subjects (such as applications) whose read model rows still hold the erased persons' data.
        """
        erased_ids = [r.subject for r in rows if r.type == ApplicantErased.name() and r.subject]
        if self.projection.person_column is None or not erased_ids:
            return set()
        query = (
            f"select distinct subject from views.{self.projection.name}"
            f" where {self.projection.person_column} in ({SELECT_VALID_UUIDS_SQL})"
        )
        return {r["subject"] for r in await self.store.pool.fetch(query, erased_ids)}


async def load_projection_contexts(
    projectors: Sequence[Projector], events_per_projector: Iterable[EventsBySubjectId]
) -> dict[ProjectionContextLoader, Any]:
    """Load the extra data that projections need besides events, such as encryption keys.

    Projections that share a `prepare` function share one load.
    """
    subjects = dict[ProjectionContextLoader, EventsBySubjectId]()
    for projector, events_by_subject in zip(projectors, events_per_projector, strict=True):
        subjects.setdefault(projector.projection.prepare, {}).update(events_by_subject)
    return {
        prepare: await projectors[0].load_projection_context(events_by_subject, prepare)
        for prepare, events_by_subject in subjects.items()
    }


async def insert_rows(connection: DbConnection, table: str, json_rows: JsonRows) -> None:
    if json_rows:
        await connection.execute(INSERT_ROWS_SQL.format(table=table, rows="$1"), f"[{','.join(json_rows)}]")

"""Helpers for the projections of cases: which events they read, and the data that they load beforehand."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from pydantic_core import from_json

from shared.case.case import Case
from shared.case.loading import build_case, load_regulation_editions_for_events
from shared.contracts.common import CaseFact
from shared.contracts.intake import AnyRegistered
from shared.contracts.topics import BY_TYPE
from shared.kernel.commands.cache import find_person_ids_in_events
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.procedure.editions import PublishedEdition


@dataclass(frozen=True, slots=True)
class ProjectionContext:
    """The decryption keys and editions of regulations that a projection of cases needs.

    It builds each case once for all projections that are updated together. `earlier_events` holds the events of the
    cases' predecessors, by case id.
    """

    keys: KeyRing
    editions: Mapping[str, PublishedEdition]
    earlier_events: Mapping[str, Sequence[EventRow]] = field(default_factory=dict)
    _cases: dict[str, Case] = field(default_factory=dict)

    def get_case(self, service: str, subject: str, rows: Sequence[EventRow]) -> Case:
        """Return the case built from these event rows.

        Raises EventDependencyMissing if its registration event or its edition of the regulation has not arrived yet.
        """
        if subject not in self._cases:
            self._cases[subject] = build_case(service, subject, rows, self.keys, self.editions)
        return self._cases[subject]

    def list_predecessors(self, case: Case) -> list[Case]:
        """Return the same application's earlier cases, whose decisions were cancelled, oldest first. Most cases have none."""
        subjects = (str(earlier.application) for earlier in case.registered.predecessors)
        return [self.get_case(case.service, subject, self.earlier_events[subject]) for subject in subjects]


def is_case_event(row: EventRow) -> bool:
    return issubclass(BY_TYPE[row.source_service, row.type].fact, CaseFact)


async def load_projection_context(store: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> ProjectionContext:
    earlier = await _load_events_of_replaced_cases(store, rows)
    all_rows = [*rows, *(row for case in earlier.values() for row in case)]
    return ProjectionContext(
        await vault.load_keys(find_person_ids_in_events(all_rows)),
        await load_regulation_editions_for_events(store, all_rows),
        earlier,
    )


async def _load_events_of_replaced_cases(store: EventStore, rows: Sequence[EventRow]) -> dict[str, list[EventRow]]:
    """Load the events of the earlier cases that the cases in `rows` replace."""
    registrations = (from_json(row.data) for row in rows if row.type == AnyRegistered.name())
    subjects = {earlier["application"] for data in registrations for earlier in data.get("predecessors", ())}
    events: dict[str, list[EventRow]] = {subject: [] for subject in subjects}
    given = [row for row in rows if row.subject in subjects]
    missing = subjects - {row.subject for row in given}
    loaded = await store.read_integration_events_for_subjects(missing) if missing else []
    for row in sorted((*given, *loaded), key=lambda row: (row.stream, row.version)):
        events[row.subject or ""].append(row)
    return events

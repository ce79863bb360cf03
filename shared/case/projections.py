"""Helpers for the projections of cases: which events they read, and the data that they load beforehand."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from shared.case.case import Case
from shared.case.loading import build_case, load_regulation_editions_for_events
from shared.contracts.common import CaseFact
from shared.contracts.topics import BY_TYPE
from shared.kernel.commands.cache import find_person_ids_in_events
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.procedure.editions import PublishedEdition


@dataclass(frozen=True, slots=True)
class ProjectionContext:
    """The decryption keys and editions of regulations that a projection of cases needs.

    It builds each case once for all projections that are updated together.
    """

    keys: KeyRing
    editions: Mapping[str, PublishedEdition]
    _cases: dict[str, Case] = field(default_factory=dict)

    def get_case(self, service: str, subject: str, rows: Sequence[EventRow]) -> Case:
        """Return the case built from these event rows.

        Raises EventDependencyMissing if its registration event or its edition of the regulation has not arrived yet.
        """
        if subject not in self._cases:
            self._cases[subject] = build_case(service, subject, rows, self.keys, self.editions)
        return self._cases[subject]


def is_case_event(row: EventRow) -> bool:
    return issubclass(BY_TYPE[row.source_service, row.type].fact, CaseFact)


async def load_projection_context(store: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> ProjectionContext:
    return ProjectionContext(
        await vault.load_keys(find_person_ids_in_events(rows)),
        await load_regulation_editions_for_events(store, rows),
    )


async def load_regulation_editions_for_projection(
    store: EventStore, _: KeyVault, rows: Sequence[EventRow]
) -> Mapping[str, PublishedEdition]:
    """Load the editions of regulations but no decryption keys, for a projection whose rows hold no personal data."""
    return await load_regulation_editions_for_events(store, rows)

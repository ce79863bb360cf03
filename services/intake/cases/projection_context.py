"""Loads the extra data that intake's projections need for a case, such as encryption keys and earlier cases.

The projections share this loader, so each case is built from its events only once.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from uuid import UUID

from pydantic_core import from_json

from shared.case.case import Case
from shared.case.money.figures import build_subject_id_for_reference_amounts, collect_reference_amounts_known_at_vote
from shared.case.projections import ProjectionContext, load_projection_context
from shared.contracts.commission import ApplicationDecided
from shared.contracts.people import PeopleGranted, PeopleProposed, part_of
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.procedure.figures import OperatorEnteredReferenceAmounts


@dataclass(frozen=True, slots=True)
class RegisterProjectionContext(ProjectionContext):
    """The data, other than a case's own events, that is needed to build the case's row in the register.

    - `reference_amounts_at_vote`: the amounts that convert a proposed benefit to tenge, by case id and act.
    - `granted_by_last_batch`: the number of people whom a list granted its benefit, by the subject of its last batch.
    """

    reference_amounts_at_vote: Mapping[tuple[str | None, str], OperatorEnteredReferenceAmounts] = field(
        default_factory=dict
    )
    granted_by_last_batch: Mapping[str, int] = field(default_factory=dict)

    def count_people_granted(self, case: Case) -> int:
        """Return how many people an approved list granted. Raises EventDependencyMissing until its last batch is in."""
        listed = case.get_latest_event(PeopleProposed)
        batch = part_of(case.application, listed.parts) if listed else case.subject
        if batch not in self.granted_by_last_batch:
            raise EventDependencyMissing(batch)
        return self.granted_by_last_batch[batch]


async def load_register_projection_context(
    store: EventStore, vault: KeyVault, rows: Sequence[EventRow]
) -> RegisterProjectionContext:
    context = await load_projection_context(store, vault, rows)
    all_rows = [*rows, *(r for case in context.earlier_events.values() for r in case)]
    amounts = await _load_reference_amounts(store, rows, context)
    return RegisterProjectionContext(
        context.keys,
        context.editions,
        reference_amounts_at_vote=amounts,
        earlier_events=context.earlier_events,
        granted_by_last_batch=await _count_people_granted_by_lists(store, all_rows),
    )


async def _count_people_granted_by_lists(store: EventStore, rows: Sequence[EventRow]) -> dict[str, int]:
    batches = [part_of(UUID(r.subject), from_json(r.data)["parts"]) for r in rows if r.type == PeopleProposed.name()]
    events = await store.read_streams(f"commission:{batch}" for batch in batches) if batches else ()
    return {row.subject or "": from_json(row.data)["so_far"] for row in events if row.type == PeopleGranted.name()}


async def _load_reference_amounts(
    store: EventStore, rows: Sequence[EventRow], context: ProjectionContext
) -> dict[tuple[str | None, str], OperatorEnteredReferenceAmounts]:
    """A later entry is left out, because it does not recompute the rows of the cases."""
    acts = {p.edition.act.code for p in context.editions.values() if p.edition.procedure.gives}
    votes = sorted((row for row in rows if row.type == ApplicationDecided.name()), key=lambda row: row.at)
    if not (acts and votes):
        return {}
    subjects = {act: build_subject_id_for_reference_amounts(act) for act in acts}
    entries = await store.read_integration_events_for_subjects(subjects.values())
    return {
        (vote.subject, act): collect_reference_amounts_known_at_vote(
            [e for e in entries if e.subject == subject], [vote]
        )
        for vote in votes
        for act, subject in subjects.items()
    }

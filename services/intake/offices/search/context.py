"""Loads the extra data that intake's projections need for a case, such as encryption keys and earlier cases.

The projections share this loader, so each case is built from its events only once.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import cast

from pydantic_core import from_json

from shared.case.case import Case
from shared.case.money.figures import build_subject_id_for_reference_amounts, collect_reference_amounts
from shared.case.projections import ProjectionContext, load_projection_context
from shared.contracts.commission import ApplicationDecided
from shared.contracts.intake import AnyRegistered
from shared.kernel.projections.fold import PicklableEventRow
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.procedure.figures import OperatorEnteredReferenceAmounts


@dataclass(frozen=True, slots=True)
class RegisterProjectionContext(ProjectionContext):
    """The data, other than a case's own events, that is needed to build the case's row in the register.

    - `reference_amounts_by_act`: the amounts that the operator entered, which convert a proposed benefit to tenge.
    - `earlier_events`: the events of the same application's earlier cases, whose decisions were cancelled, by case id.
    """

    reference_amounts_by_act: Mapping[str, OperatorEnteredReferenceAmounts] = field(default_factory=dict)
    earlier_events: Mapping[str, Sequence[EventRow]] = field(default_factory=dict)

    def list_predecessors(self, case: Case) -> list[Case]:
        """Return the same application's earlier cases, whose decisions were cancelled, oldest first. Most cases have none."""
        subjects = (str(earlier.application) for earlier in case.registered.predecessors)
        return [self.get_case(case.service, subject, self.earlier_events[subject]) for subject in subjects]


async def load_register_projection_context(
    store: EventStore, vault: KeyVault, rows: Sequence[EventRow]
) -> RegisterProjectionContext:
    earlier = await _load_events_of_replaced_cases(store, rows)
    context = await load_projection_context(store, vault, [*rows, *(r for case in earlier.values() for r in case)])
    amounts = await _load_reference_amounts(store, rows, context)
    return RegisterProjectionContext(
        context.keys, context.editions, reference_amounts_by_act=amounts, earlier_events=earlier
    )


async def _load_events_of_replaced_cases(store: EventStore, rows: Sequence[EventRow]) -> dict[str, list[EventRow]]:
    """Load the events of the earlier cases that the cases in `rows` replace.

    The result can be pickled, because a rebuild of the read model sends it to a worker process.
    """
    registrations = (from_json(row.data) for row in rows if row.type == AnyRegistered.name())
    subjects = {earlier["application"] for data in registrations for earlier in data.get("predecessors", ())}
    events: dict[str, list[EventRow]] = {subject: [] for subject in subjects}
    for row in await store.read_integration_events_for_subjects(subjects) if subjects else ():
        events[row.subject or ""].append(cast("EventRow", PicklableEventRow(*row)))
    return events


async def _load_reference_amounts(
    store: EventStore, rows: Sequence[EventRow], context: ProjectionContext
) -> dict[str, OperatorEnteredReferenceAmounts]:
    acts = {p.edition.act.code for p in context.editions.values() if p.edition.procedure.gives}
    if not acts or all(row.type != ApplicationDecided.name() for row in rows):
        return {}
    subjects = {act: build_subject_id_for_reference_amounts(act) for act in acts}
    entries = await store.read_integration_events_for_subjects(subjects.values())
    return {act: collect_reference_amounts(e for e in entries if e.subject == subjects[act]) for act in acts}

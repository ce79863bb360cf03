"""Load the scoring service's aggregates, and map their events to stored names."""

from collections.abc import Sequence
from uuid import UUID

from services.scoring.body import domain as bodies
from services.scoring.body.domain import StateBody
from services.scoring.edition import domain as editions
from services.scoring.evaluation import domain as evaluations
from services.scoring.evaluation.domain import Evaluation
from services.scoring.organisation import domain as organisations
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.refusals import UnknownEvaluation, UnknownOrganisation, UnknownStateBody
from shared.kernel.commands.aggregate import EventRegistry
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault

EVENT_NAMES = EventRegistry(
    bodies.EVENT_CLASSES_BY_STORED_NAME,
    editions.EVENT_CLASSES_BY_STORED_NAME,
    evaluations.EVENT_CLASSES_BY_STORED_NAME,
    organisations.EVENT_CLASSES_BY_STORED_NAME,
)


async def load_state_body(work: UnitOfWork, body: UUID) -> StateBody:
    """Load a state body. Raises UnknownStateBody."""
    aggregate = await work.find_aggregate(StateBody, StateBody.create_id(body))
    if aggregate is None:
        raise UnknownStateBody
    return aggregate


async def load_evaluation(work: UnitOfWork, evaluation: UUID) -> Evaluation:
    """Load an evaluation. Raises UnknownEvaluation."""
    aggregate = await work.find_aggregate(Evaluation, Evaluation.create_id(evaluation))
    if aggregate is None:
        raise UnknownEvaluation
    return aggregate


async def load_organisation(work: UnitOfWork, evaluation: UUID, bin: str) -> ManagedOrganisation:
    """Load an organisation of an evaluation by its BIN. Raises UnknownOrganisation."""
    aggregate = await work.find_aggregate(ManagedOrganisation, ManagedOrganisation.create_id(evaluation, bin))
    if aggregate is None:
        raise UnknownOrganisation(organisation=bin)
    return aggregate


def accept_every_event(_: EventRow) -> bool:
    """Event filter for projections that replay whole aggregates and therefore need every event."""
    return True


async def load_empty_projection_context(_: EventStore, __: KeyVault, ___: Sequence[EventRow]) -> None:
    """Context loader for projections that need nothing except the aggregate's own events."""

"""The aggregates of scoring: the names under which their facts are stored, and how one of them is loaded."""

import json
from collections.abc import Sequence
from typing import TypeVar
from uuid import UUID

from services.scoring.body import domain as bodies
from services.scoring.body.domain import StateBody
from services.scoring.edition import domain as editions
from services.scoring.evaluation import domain as evaluations
from services.scoring.evaluation.domain import Evaluation
from services.scoring.organisation import domain as organisations
from services.scoring.organisation.domain import ManagedOrganisation
from services.scoring.refusals import UnknownBody, UnknownEvaluation, UnknownOrganisation
from shared.kernel.commands.aggregate import Aggregate, EventRegistry, build_envelope, replay_events
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, Vault

EVENT_NAMES = EventRegistry(bodies.STORED, editions.STORED, evaluations.STORED, organisations.STORED)
NO_PERSON_KEYS = KeyRing({})
"""Nothing here is personal."""
A = TypeVar("A", bound=Aggregate)


async def load_body(work: UnitOfWork, body: UUID) -> StateBody:
    """Raises UnknownBody."""
    aggregate = await work.find(StateBody, StateBody.create_id(body))
    if aggregate is None:
        raise UnknownBody
    return aggregate


async def load_evaluation(work: UnitOfWork, evaluation: UUID) -> Evaluation:
    """Raises UnknownEvaluation."""
    aggregate = await work.find(Evaluation, Evaluation.create_id(evaluation))
    if aggregate is None:
        raise UnknownEvaluation
    return aggregate


async def load_organisation(work: UnitOfWork, evaluation: UUID, bin: str) -> ManagedOrganisation:
    """Raises UnknownOrganisation."""
    aggregate = await work.find(ManagedOrganisation, ManagedOrganisation.create_id(evaluation, bin))
    if aggregate is None:
        raise UnknownOrganisation(organisation=bin)
    return aggregate


def accept_every_event(_: EventRow) -> bool:
    """A read model that is folded from aggregates concerns all of their facts."""
    return True


async def load_no_context(_: EventStore, __: Vault, ___: Sequence[EventRow]) -> None:
    """Nor does its fold need anything beside them."""


def replay_aggregate(cls: type[A], rows: list[EventRow]) -> A:
    """The aggregate whose whole stream these rows are, for a read model."""
    events = (
        EVENT_NAMES.load(
            row.type,
            json.loads(row.meta)["class_version"],
            row.data,
            build_envelope(cls, row.stream, row.version, row.at),
            NO_PERSON_KEYS,
        )
        for row in rows
    )
    aggregate = replay_events(cls, events)
    assert aggregate
    return aggregate

"""What a business area adds to its service. Each area declares this in its `wiring.py`."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from fastapi import APIRouter

from shared.contracts.common import PublicFact
from shared.kernel.commands.aggregate import Aggregate, DomainEvent, EventRegistry
from shared.kernel.commands.unit_of_work import EventTranslator, ServiceDefinition, UnitOfWork
from shared.kernel.projections.projection import Projection
from shared.web.documents_by_code import DocumentFinder

SecurityLogWriter = Callable[[DomainEvent, Any, UnitOfWork], None]


@dataclass(frozen=True, slots=True)
class Area:
    """Routes are matched in order, so a router with `/accounts/me` must precede one with `/accounts/{account}`.

    `publishers` and `security_log_writers` are called with each event of their aggregate as it is saved. The events of
    an aggregate without a publisher stay in the service.
    """

    routers: Sequence[APIRouter] = ()
    event_classes: Sequence[Mapping[str, type[Any]]] = ()
    publishers: Mapping[type[Aggregate], EventTranslator] = field(default_factory=dict)
    security_log_writers: Mapping[type[Aggregate], SecurityLogWriter] = field(default_factory=dict)
    projections: Sequence[Projection] = ()
    document_finders: Mapping[str, DocumentFinder] = field(default_factory=dict)


def define_service(name: str, areas: Sequence[Area]) -> ServiceDefinition:
    writers = [entry for area in areas for entry in area.security_log_writers.items()]
    publishers = [entry for area in areas for entry in area.publishers.items()]

    def publish(event: DomainEvent, aggregate: Aggregate, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
        for aggregate_class, write_entry in writers:
            if isinstance(aggregate, aggregate_class):
                write_entry(event, aggregate, work)
        for aggregate_class, translate in publishers:
            if isinstance(aggregate, aggregate_class):
                yield from translate(event, aggregate, work)

    return ServiceDefinition(name, EventRegistry(*(table for area in areas for table in area.event_classes)), publish)

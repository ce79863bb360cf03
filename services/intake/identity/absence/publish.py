"""Publish all of an executor's absences whenever one of them changes."""

from collections.abc import Iterator

from services.intake.identity.absence.domain import ExecutorAbsences
from shared.contracts.common import PublicFact
from shared.contracts.intake import Absence, AbsencesRecorded
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def absence_event_to_integration_events(
    _: DomainEvent, absences: ExecutorAbsences, work: UnitOfWork
) -> Iterator[tuple[str, PublicFact]]:
    periods = tuple(Absence(**period._asdict()) for period in absences.periods)
    yield str(absences.executor), AbsencesRecorded(happened_at=work.now, provider=absences.provider, absences=periods)

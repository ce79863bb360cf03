"""Publishes the whole state of an import or a spending after each of its events."""

from collections.abc import Iterable

from services.intake.cases.takeover.domain import Import, Spending
from shared.case.takeover import get_subject_of_imports
from shared.contracts.common import PublicFact
from shared.contracts.takeover import ImportChanged
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def publish_import(_: DomainEvent, running: Import, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    changed = ImportChanged(
        happened_at=work.now,
        id=running.key,
        state=running.state,
        by=running.by,
        confirmed_at=running.at,
        second_official=running.second_official,
        done=running.done,
        skipped=running.skipped,
        reversals=len(running.reversals),
        waiting_reversals=len(running.proposed_reversals),
        **dict(running.summary),
    )
    return [(get_subject_of_imports(running.summary.provider), changed)]


def publish_spending(_: DomainEvent, spending: Spending, __: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    return [(str(spending.record), spending.spent)]

"""Publishes the integration events of a list: who was granted the benefit, and that the list was paid."""

from collections.abc import Iterable

from services.commission.people.domain import GrantedPart, ListPayment
from services.commission.people.handlers import PAY_STEP
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact
from shared.contracts.people import ListPaid, PeopleGranted, part_of
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def publish(
    event: DomainEvent, aggregate: GrantedPart | ListPayment, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    match event:
        case GrantedPart.Granted(application=application, part=part, at=at):
            fields = {name: getattr(event, name) for name in ("number", "day", "gives", "granted", "doubled", "so_far")}
            yield (
                part_of(application, part),
                PeopleGranted(happened_at=at, application=application, part=part, **fields),
            )
        case ListPayment.Paid(people=people, at=at):
            case = get_loaded_case(work, aggregate.application)
            step = case.build_step_done(case.get_current_step(PAY_STEP).code, at=at)
            yield case.subject, ListPaid(happened_at=at, step=step, people=people, sum=event.sum)

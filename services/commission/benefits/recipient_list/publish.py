"""Publishes the integration events of a list of benefit recipients: who was granted the benefit, and that they were
paid.
"""

from collections.abc import Iterable

from services.commission.benefits.recipient_list.domain import GrantedRecipientBatch, RecipientListPayment
from services.commission.benefits.recipient_list.handlers import PAYMENT_STEP_KIND
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact
from shared.contracts.people import ListPaid, ListRecalculated, PeopleGranted, part_of
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def recipient_list_event_to_integration_events(
    event: DomainEvent, aggregate: GrantedRecipientBatch | RecipientListPayment, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    match event:
        case GrantedRecipientBatch.RecipientBatchGranted(application=application, part=part, at=at):
            fields = {name: getattr(event, name) for name in ("number", "day", "gives", "granted", "doubled", "so_far")}
            yield (
                part_of(application, part),
                PeopleGranted(happened_at=at, application=application, part=part, **fields),
            )
        case RecipientListPayment.RecipientListRecalculated(gives=gives, at=at):
            case = get_loaded_case(work, aggregate.application)
            is_paid = case.get_latest_event(ListPaid) is not None
            yield case.subject, ListRecalculated(happened_at=at, gives=gives, follows_payment=is_paid)
        case RecipientListPayment.RecipientListPaid(people=people, at=at):
            case = get_loaded_case(work, aggregate.application)
            step = case.build_step_completion_data(case.get_current_step(PAYMENT_STEP_KIND).code, at=at)
            totals = {"people": people, "sum": event.sum, "unbanked": event.unbanked, "held": event.held}
            yield case.subject, ListPaid(happened_at=at, step=step, **totals)

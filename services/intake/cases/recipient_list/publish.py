"""Translate the domain events of a list of benefit recipients into integration events.

The total number of people is published for the case. The people themselves are published batch by batch.
"""

from collections.abc import Iterable

from services.intake.cases.recipient_list.domain import BenefitRecipientList, RecipientListBatch
from shared.contracts.common import PublicFact
from shared.contracts.people import ListedPerson, PeopleListed, PeopleProposed, PersonStruck, part_of
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def recipient_event_to_integration_events(
    event: DomainEvent, aggregate: BenefitRecipientList | RecipientListBatch, _: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    application = aggregate.application
    match event:
        case BenefitRecipientList.RecipientListProposed(people=people, parts=parts, at=at):
            yield str(application), PeopleProposed(happened_at=at, people=people, parts=parts)
        case BenefitRecipientList.RecipientExcluded(person=person, ground=ground, at=at):
            yield str(application), PersonStruck(happened_at=at, person=person, ground=ground)
        case RecipientListBatch.RecipientBatchImported(part=part, people=people, at=at):
            listed = tuple(ListedPerson.model_validate(entry, from_attributes=True) for entry in people)
            public_event = PeopleListed(happened_at=at, application=application, part=part, people=listed)
            yield part_of(application, part), public_event

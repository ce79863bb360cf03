"""Publish an account's contact details. `notices.py` publishes the notices to its holder."""

from collections.abc import Iterator

from services.intake.identity.account.domain import Account
from shared.contracts.common import PublicFact
from shared.contracts.intake import ContactGiven
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def account_event_to_integration_events(
    event: DomainEvent, account: Account, work: UnitOfWork
) -> Iterator[tuple[str, PublicFact]]:
    if isinstance(event, Account.ContactDetailsSet):
        contact = ContactGiven(
            happened_at=work.now, email=event.email, language=event.language, counter_scope=event.counter_scope
        )
        yield str(account.account), contact

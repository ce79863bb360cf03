"""Reads the e-mail addresses that were given for an account."""

from collections.abc import Iterable
from typing import NamedTuple

from pydantic_core import from_json

from shared.contracts.intake import AccountChanged, ContactGiven, ContactsLimited
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


class AccountContact(NamedTuple):
    """Contact details of an account. `by_holder` is false if somebody else, such as the operator, entered them."""

    contact: ContactGiven
    by_holder: bool


def list_trusted_contact_details(work: UnitOfWork, rows: Iterable[EventRow]) -> list[AccountContact]:
    """Return the contact details that an account's events record, oldest first.

    A password that was set with a counter clerk's code may be known to that clerk. Once such a password has been
    voided, the details that were entered with it are therefore left out.
    """
    contacts: list[AccountContact] = []
    for row in sorted(rows, key=lambda row: row.version):
        if row.type == ContactGiven.name():
            contact = work.parse_event(ContactGiven, row)
            by_holder = contact.counter_scope is not None or from_json(row.meta).get("account") == row.subject
            contacts.append(AccountContact(contact, by_holder))
        elif row.type == AccountChanged.name() and work.parse_event(AccountChanged, row).change == "password-voided":
            contacts = [entry for entry in contacts if entry.contact.counter_scope is None]
        elif row.type == ContactsLimited.name():
            contacts = _limit_contacts(contacts, work.parse_event(ContactsLimited, row))
    return contacts


def _limit_contacts(contacts: list[AccountContact], event: ContactsLimited) -> list[AccountContact]:
    scopes = iter(event.scopes)
    kept = []
    for contact, by_holder in contacts:
        scope = None if contact.counter_scope else next(scopes, None)
        if scope is None:
            kept.append(AccountContact(contact, by_holder))
        elif scope.offices:
            kept.append(AccountContact(contact.model_copy(update={"counter_scope": scope}), by_holder))
    return kept

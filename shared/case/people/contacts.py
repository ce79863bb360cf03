"""Reads the e-mail addresses that were given for an account."""

from collections.abc import Iterable
from typing import NamedTuple

from pydantic_core import from_json

from shared.contracts.intake import AccountChanged, CabinetAccessChanged, ContactGiven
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
        elif row.type == CabinetAccessChanged.name():
            access = work.parse_event(CabinetAccessChanged, row)
            unlimited = [
                index for index, entry in enumerate(contacts) if entry.by_holder and not entry.contact.counter_scope
            ]
            for index in unlimited[::-1][: access.limited_contacts]:
                limited = contacts[index].contact.model_copy(update={"counter_scope": access.counter_scope})
                contacts[index] = contacts[index]._replace(contact=limited)
    return contacts

"""Finds an account's passwords that were set with a clerk's code before 1.0, and the addresses entered with them.

Their events do not say where a password came from, so that is read from the events around them and from their authors.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from uuid import UUID

from pydantic_core import from_json

from shared.kernel.store.event_store import EventRow


@dataclass
class CounterPassword:
    """`source` is the event of the receipt or of the clerk's code, and `applications` were filed since."""

    source: EventRow
    applications: list[UUID] = field(default_factory=list)
    is_annulled: bool = False


@dataclass
class PasswordHistory:
    """`contacts` has an entry for each address without a scope: the password that entered it, or None if it is trusted."""

    current: CounterPassword | None = None
    contacts: list[CounterPassword | None] = field(default_factory=list)

    def grant_full_access(self) -> None:
        """The holder now sees the address in their account, so it counts as theirs."""
        self.current = None
        self.contacts = [password if password and password.is_annulled else None for password in self.contacts]

    def annul(self) -> None:
        """The receipt went to somebody else, because the application was registered under the wrong number."""
        self.current = None
        for password in filter(None, self.contacts):
            password.is_annulled = True


def read_password_history(rows: Sequence[EventRow]) -> PasswordHistory:
    history = PasswordHistory()
    holder = code = receipt = None
    has_password = False
    for index, row in enumerate(rows):
        data, author = from_json(row.data), from_json(row.meta)
        match row.type:
            case "account.opened" | "account.opened-anew":
                history, holder, has_password = PasswordHistory(), data["account"], False
            case "account.password-voided":
                has_password = False
                if _is_annulment_next(rows[index + 1 :]):
                    history.annul()
                else:
                    history.grant_full_access()
            case "account.password-limited":
                history = PasswordHistory(contacts=[None] * data["contacts"].count(None))
            case "account.password-code-given":
                code = row if data.get("application") or data.get("first") else None
            case "account.password-set":
                has_password = True
                if data.get("counter_scope"):
                    history.current = None
                elif not author.get("account") and (source := receipt or code):
                    history.current = CounterPassword(source)
                elif author.get("account") != holder:
                    history.grant_full_access()
            case "account.contact-given" if not data.get("counter_scope"):
                history.contacts.append(history.current if author.get("account") == holder else None)
            case "account.applied" if history.current:
                history.current.applications.append(UUID(data["application"]))
        receipt = row if row.type == "account.claimed" and data.get("application") and not has_password else None
    return history


def _is_annulment_next(rows: Sequence[EventRow]) -> bool:
    """An annulment voids the password, cancels any open code, and then disowns the application."""
    types = (row.type for row in rows if row.type != "account.password-code-cancelled")
    return next(types, None) == "account.disowned"

"""Entries of the agencies' event feed. Each entry is one event, computed once and shared by all agencies that may read it."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID, uuid5

from shared.contracts.agency_events import AgencyEventData


@dataclass(frozen=True, slots=True)
class FeedEntry:
    """One event for agencies, before it gets its position in the feed.

    - `cause`: the id of the integration event that the entry reports. It is the same in whatever order events arrive.
    - `scope`: usually the procedure's code. Only agencies that have this scope and the permission get the entry.
    - `key_owner`: the person or provider whose key encrypts the entry's sum of money.
    - `derived_with_key`: the person from whose encrypted data the entry was computed. After that person is erased, a
      rebuild leaves the entry out.
    """

    cause: UUID
    subject: str
    time: datetime
    data: AgencyEventData
    scope: str
    key_owner: UUID | None = None
    derived_with_key: UUID | None = None

    @property
    def id(self) -> UUID:
        return uuid5(self.cause, f"{self.data.get_type()} {getattr(self.data, 'action', '')}")


def format_feed_channel_name(data_class: type[AgencyEventData], scope: str) -> str:
    """Return the name of a feed channel: an event type together with a scope, which is usually a procedure.

    The feed's table is indexed by channel, so a query for one agency reads only that agency's rows.
    """
    return f"{data_class.name} {scope}"


def format_feed_scope_for_question(procedure: str, question: str) -> str:
    return f"{procedure} {question}"

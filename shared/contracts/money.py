"""Integration events about a benefit after it was granted. Other such events are in `shared.contracts.commission`."""

from datetime import date
from uuid import UUID

from pydantic import AwareDatetime

from shared.contracts.common import CaseFact, Contract, PublicFact


class Standing(Contract):
    """The payment status of a granted benefit.

    `due` lists the unpaid months, including future ones. `owed` is the overpaid amount that has not been repaid yet. If
    the benefit is stopped, `ground` says why and `since` says from which day.
    """

    due: tuple[date, ...]
    owed: str
    ground: str | None = None
    since: date | None = None


class GrantResumed(CaseFact):
    """A benefit that had been stopped by mistake was resumed. The whole grant is valid again, and nothing is owed."""


class ShareChanged(PublicFact):
    """The benefit of one person on a list of benefit recipients was stopped, or the bank returned its payment.

    From now on, this person's benefit is managed separately from the list, under the id in `entitlement`. If a person
    has several of these events, only the newest applies. The list is published in batches, and the event's `subject`
    identifies the batch that contains the person.
    """

    application: UUID
    part: int
    number: str
    provider: str
    person: UUID
    entitlement: UUID
    sum: str
    goods: bool
    paid_at: AwareDatetime | None
    sent_back: bool
    standing: Standing

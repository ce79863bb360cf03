"""What somebody has by a decision: paid month by month, stopped, and paid back where it was too much."""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

from collections.abc import Collection
from datetime import date, datetime, tzinfo
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID, uuid5

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.commission.entitlement.refusals import (
    GivenBackAlready,
    NeverPaid,
    NothingDue,
    NothingReturned,
    NothingToStop,
    NotStopped,
    ReturnedTooMuch,
    StoppedAlready,
)
from shared.calendar.due import same_day_later
from shared.case.standing import months_of
from shared.contracts.commission import Giving
from shared.contracts.money import Standing
from shared.contracts.people import ListedPerson
from shared.contracts.personal import Personal
from shared.kernel.events import Aggregate
from shared.procedure.gives import EVERY


class Share(BaseModel):
    """Of somebody in this part of a list; `paid_at`: together with all on it."""

    model_config = ConfigDict(frozen=True)

    part: int
    of: ListedPerson
    paid_at: datetime | None


class Stop(NamedTuple):
    """Known by its ground and the day on which that `arose`; `since`: from when on nothing is due."""

    since: date
    ground: str
    arose: date


def key_of(application: UUID, share: Share | None) -> UUID:
    return uuid5(application, str(share.of.person)) if share else application


class Entitlement(Aggregate):
    """What an applicant was granted, or somebody on a list; it outlives the case. A payment is named by its month."""

    class Given(Aggregate.Created):
        """`budget`: the stream of the one that it is reserved in."""

        application: UUID
        gives: Giving
        at: datetime
        budget: str | None = None
        share: Share | None = None

    class Annulled(Aggregate.Event):
        """The determination was a slip, found before anybody was told or paid."""

    class GivenAnew(Aggregate.Event):
        """By the corrected determination; the account and what stops it stay."""

        gives: Giving
        budget: str | None

    class AccountNamed(Aggregate.Event):
        """At the recipient's bank."""

        account: Personal
        by: UUID
        at: datetime

    class Paid(Aggregate.Event):
        months: tuple[date, ...]
        by: UUID
        at: datetime

    class SentBack(Aggregate.Event):
        """By the bank, so that the month is due again."""

        month: date
        reason: Personal
        by: UUID
        at: datetime

    class Stopped(Aggregate.Event):
        stop: Stop
        by: UUID
        at: datetime

    class Resumed(Aggregate.Event):
        """This stop was a mistake."""

        stop: Stop
        reason: Personal
        by: UUID
        at: datetime

    class Returned(Aggregate.Event):
        """Part of what was overpaid came back."""

        sum: str
        by: UUID
        at: datetime

    class ReturnUndone(Aggregate.Event):
        """The last one was entered wrongly."""

        reason: Personal
        by: UUID
        at: datetime

    @staticmethod
    def create_id(application: UUID, share: Share | None = None) -> str:
        return f"entitlement:{key_of(application, share)}"

    @event(Given)
    def __init__(
        self, application: UUID, gives: Giving, at: datetime, budget: str | None = None, share: Share | None = None
    ) -> None:
        self.application, self.gives, self.budget, self.share = application, gives, budget, share
        self.key, self.months = key_of(application, share), months_of(gives)
        self.account = share.of.account if share else None
        self.paid_at = share.paid_at if share else None
        self.paid = tuple(self.months) if self.paid_at else ()
        self.stops: list[Stop] = []
        self.returns: list[Decimal] = []
        self.annulled = False

    # -- reading

    @property
    def stopped(self) -> date | None:
        """By the earliest stop. The others are kept, since that one may turn out a mistake."""
        return min(self.stops).since if self.stops else None

    @property
    def returned(self) -> Decimal:
        return sum(self.returns, Decimal(0))

    def due(self, until: date) -> tuple[date, ...]:
        """What is to be paid up to that day: no month twice, and none from the stop on."""
        open_ = (month for month in self.months if month <= until and month not in self.paid)
        return tuple(month for month in open_ if self.stopped is None or month < self.stopped)

    @property
    def overpaid(self) -> Decimal:
        """Paid for months from the stop on, less what came back."""
        return self.sum_of([month for month in self.paid if self._wrongly(month)]) - self.returned

    def _wrongly(self, month: date) -> bool:
        """Whether nothing was due any more."""
        return self.stopped is not None and month >= self.stopped

    def sum_of(self, months: Collection[date]) -> Decimal:
        return Decimal(self.gives.sum) * len(months)

    @property
    def last(self) -> date:
        """Of a right the last day, of money the month of the last payment."""
        return date.min if self.annulled else self.gives.last or self.months[-1]

    @property
    def covers(self) -> set[date]:
        """The months that its payments are for, made or still to be made: a quarter's is for three."""
        span = range(EVERY[self.gives.every] if self.gives.every else 0)
        return {same_day_later(month, later) for month in self.paid + self.due(date.max) for later in span}

    @property
    def cost(self) -> Decimal:
        """What it takes of the budget: all that went out and didn't come back, and all that is still to be paid."""
        return self.sum_of(self.paid + self.due(date.max)) - self.returned

    @property
    def standing(self) -> Standing:
        ground = min(self.stops).ground if self.stops else None
        return Standing(due=self.due(date.max), owed=f"{self.overpaid:.2f}", ground=ground, since=self.stopped)

    def paid_by(self, day: date, zone: tzinfo) -> bool:
        """Of a single sum."""
        return bool(self.paid and self.paid_at and self.paid_at.astimezone(zone).date() <= day)

    def stops_from(self, arose: date, zone: tzinfo) -> date:
        """A right from that day on, money from its month. Assumed: a single sum that wasn't paid by then, whatever month it is
        of."""
        if self.gives.last:
            return arose
        return min(
            arose.replace(day=1), date.max if self.gives.every or self.paid_by(arose, zone) else self.gives.first
        )

    def stop_for(self, ground: str, arose: date | None = None) -> Stop | None:
        """Of that day, or else the earliest on this ground."""
        return min((one for one in self.stops if one.ground == ground and arose in (None, one.arose)), default=None)

    # -- rules

    def pay(self, until: date, by: UUID, at: datetime) -> None:
        """Raises NothingDue."""
        if not (months := self.due(until)):
            raise NothingDue
        self._paid(months, by, at)

    def send_back(self, month: date, reason: Personal, by: UUID, at: datetime) -> None:
        """Raises NeverPaid, and ReturnedTooMuch where the recipient gave it back before."""
        if month not in self.paid:
            raise NeverPaid
        if self._wrongly(month) and self.sum_of([month]) > self.overpaid:
            raise ReturnedTooMuch(owed=f"{self.overpaid:.2f}")
        self._sent_back(month, reason, by, at)

    def stop(self, ground: str, since: date, by: UUID, at: datetime, zone: tzinfo) -> None:
        """Raises StoppedAlready, for the same ground and day, and NothingToStop."""
        first = self.stops_from(since, zone)
        if same := self.stop_for(ground, since):
            raise StoppedAlready(since=same.since)
        if first > self.last:
            raise NothingToStop
        self._stopped(Stop(first, ground, since), by, at)

    def resume(self, stop: Stop | None, reason: Personal, by: UUID, at: datetime) -> None:
        """Raises NotStopped, and GivenBackAlready where more came back than would be overpaid without this stop."""
        if stop is None:
            raise NotStopped
        other = min((one.since for one in self.stops if one != stop), default=date.max)
        if self.returned > self.sum_of([month for month in self.paid if month >= other]):
            raise GivenBackAlready
        self._resumed(stop, reason, by, at)

    def give_back(self, sum_: Decimal, by: UUID, at: datetime) -> None:
        """Raises ReturnedTooMuch."""
        if sum_ > self.overpaid:
            raise ReturnedTooMuch(owed=f"{self.overpaid:.2f}")
        self._returned(f"{sum_:.2f}", by, at)

    def undo_return(self, reason: Personal, by: UUID, at: datetime) -> None:
        """Raises NothingReturned."""
        if not self.returns:
            raise NothingReturned
        self._return_undone(reason, by, at)

    # -- state

    @event(Annulled)
    def annul(self) -> None:
        self.months, self.annulled = [], True

    @event(GivenAnew)
    def give_anew(self, gives: Giving, budget: str | None) -> None:
        self.gives, self.budget, self.months, self.annulled = gives, budget, months_of(gives), False

    @event(AccountNamed)
    def name_account(self, account: Personal, by: UUID, at: datetime) -> None:
        self.account = account

    @event(Paid)
    def _paid(self, months: tuple[date, ...], by: UUID, at: datetime) -> None:
        self.paid += months
        self.paid_at = at

    @event(SentBack)
    def _sent_back(self, month: date, reason: Personal, by: UUID, at: datetime) -> None:
        self.paid = tuple(paid for paid in self.paid if paid != month)

    @event(Stopped)
    def _stopped(self, stop: Stop, by: UUID, at: datetime) -> None:
        self.stops.append(stop)

    @event(Resumed)
    def _resumed(self, stop: Stop, reason: Personal, by: UUID, at: datetime) -> None:
        self.stops.remove(stop)

    @event(Returned)
    def _returned(self, sum: str, by: UUID, at: datetime) -> None:
        self.returns.append(Decimal(sum))

    @event(ReturnUndone)
    def _return_undone(self, reason: Personal, by: UUID, at: datetime) -> None:
        self.returns.pop()

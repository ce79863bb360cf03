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
from shared.calendar.deadline import add_months
from shared.case.payment_status import list_payment_months
from shared.contracts.commission import Giving
from shared.contracts.money import Standing
from shared.contracts.people import ListedPerson
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS


class ListShare(BaseModel):
    """Of somebody in this part of a list; `paid_at`: together with all on it."""

    model_config = ConfigDict(frozen=True)

    part: int
    of: ListedPerson
    paid_at: datetime | None


class PaymentStop(NamedTuple):
    """Known by its ground and the day on which that `arose`; `since`: from when on nothing is due."""

    since: date
    ground: str
    arose: date


def make_entitlement_key(application: UUID, share: ListShare | None) -> UUID:
    return uuid5(application, str(share.of.person)) if share else application


class Entitlement(Aggregate):
    """What an applicant was granted, or somebody on a list; it outlives the case. A payment is named by its month."""

    class Granted(Aggregate.Created):
        """`budget`: the stream of the one that it is reserved in."""

        application: UUID
        gives: Giving
        at: datetime
        budget: str | None = None
        share: ListShare | None = None

    class Annulled(Aggregate.Event):
        """The determination was a slip, found before anybody was told or paid."""

    class Regranted(Aggregate.Event):
        """By the corrected determination; the account and what stops it stay."""

        gives: Giving
        budget: str | None

    class BankAccountSet(Aggregate.Event):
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
        stop: PaymentStop
        by: UUID
        at: datetime

    class Resumed(Aggregate.Event):
        """This stop was a mistake."""

        stop: PaymentStop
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
    def create_id(application: UUID, share: ListShare | None = None) -> str:
        return f"entitlement:{make_entitlement_key(application, share)}"

    @event(Granted)
    def __init__(
        self, application: UUID, gives: Giving, at: datetime, budget: str | None = None, share: ListShare | None = None
    ) -> None:
        self.application, self.gives, self.budget, self.share = application, gives, budget, share
        self.key, self.months = make_entitlement_key(application, share), list_payment_months(gives)
        self.account = share.of.account if share else None
        self.paid_at = share.paid_at if share else None
        self.paid_months = tuple(self.months) if self.paid_at else ()
        self.stops: list[PaymentStop] = []
        self.repayments: list[Decimal] = []
        self.annulled = False

    # -- reading

    @property
    def stopped_since(self) -> date | None:
        """By the earliest stop. The others are kept, since that one may turn out a mistake."""
        return min(self.stops).since if self.stops else None

    @property
    def repaid_amount(self) -> Decimal:
        return sum(self.repayments, Decimal(0))

    def get_due_months(self, until: date) -> tuple[date, ...]:
        """What is to be paid up to that day: no month twice, and none from the stop on."""
        unpaid = (month for month in self.months if month <= until and month not in self.paid_months)
        return tuple(month for month in unpaid if self.stopped_since is None or month < self.stopped_since)

    @property
    def overpaid(self) -> Decimal:
        """Paid for months from the stop on, less what came back."""
        return (
            self.calculate_sum([month for month in self.paid_months if self._is_after_stop(month)]) - self.repaid_amount
        )

    def _is_after_stop(self, month: date) -> bool:
        """Whether nothing was due any more."""
        return self.stopped_since is not None and month >= self.stopped_since

    def calculate_sum(self, months: Collection[date]) -> Decimal:
        return Decimal(self.gives.sum) * len(months)

    @property
    def last_date(self) -> date:
        """Of a right the last day, of money the month of the last payment."""
        return date.min if self.annulled else self.gives.last or self.months[-1]

    @property
    def covered_months(self) -> set[date]:
        """The months that its payments are for, made or still to be made: a quarter's is for three."""
        span = range(PAYMENT_INTERVAL_MONTHS[self.gives.every] if self.gives.every else 0)
        return {
            add_months(month, later) for month in self.paid_months + self.get_due_months(date.max) for later in span
        }

    @property
    def cost(self) -> Decimal:
        """What it takes of the budget: all that went out and didn't come back, and all that is still to be paid."""
        return self.calculate_sum(self.paid_months + self.get_due_months(date.max)) - self.repaid_amount

    @property
    def payment_status(self) -> Standing:
        ground = min(self.stops).ground if self.stops else None
        return Standing(
            due=self.get_due_months(date.max), owed=f"{self.overpaid:.2f}", ground=ground, since=self.stopped_since
        )

    def was_paid_by(self, day: date, zone: tzinfo) -> bool:
        """Of a single sum."""
        return bool(self.paid_months and self.paid_at and self.paid_at.astimezone(zone).date() <= day)

    def calculate_stop_start(self, arose: date, zone: tzinfo) -> date:
        """A right from that day on, money from its month. Assumed: a single sum that wasn't paid by then, whatever month it is
        of."""
        if self.gives.last:
            return arose
        return min(
            arose.replace(day=1), date.max if self.gives.every or self.was_paid_by(arose, zone) else self.gives.first
        )

    def find_stop(self, ground: str, arose: date | None = None) -> PaymentStop | None:
        """Of that day, or else the earliest on this ground."""
        return min(
            (candidate for candidate in self.stops if candidate.ground == ground and arose in (None, candidate.arose)),
            default=None,
        )

    # -- rules

    def pay(self, until: date, by: UUID, at: datetime) -> None:
        """Raises NothingDue."""
        if not (months := self.get_due_months(until)):
            raise NothingDue
        self._paid(months, by, at)

    def send_back(self, month: date, reason: Personal, by: UUID, at: datetime) -> None:
        """Raises NeverPaid, and ReturnedTooMuch where the recipient gave it back before."""
        if month not in self.paid_months:
            raise NeverPaid
        if self._is_after_stop(month) and self.calculate_sum([month]) > self.overpaid:
            raise ReturnedTooMuch(owed=f"{self.overpaid:.2f}")
        self._sent_back(month, reason, by, at)

    def stop(self, ground: str, since: date, by: UUID, at: datetime, zone: tzinfo) -> None:
        """Raises StoppedAlready, for the same ground and day, and NothingToStop."""
        first = self.calculate_stop_start(since, zone)
        if same := self.find_stop(ground, since):
            raise StoppedAlready(since=same.since)
        if first > self.last_date:
            raise NothingToStop
        self._stopped(PaymentStop(first, ground, since), by, at)

    def resume(self, stop: PaymentStop | None, reason: Personal, by: UUID, at: datetime) -> None:
        """Raises NotStopped, and GivenBackAlready where more came back than would be overpaid without this stop."""
        if stop is None:
            raise NotStopped
        next_stop_start = min((candidate.since for candidate in self.stops if candidate != stop), default=date.max)
        if self.repaid_amount > self.calculate_sum([month for month in self.paid_months if month >= next_stop_start]):
            raise GivenBackAlready
        self._resumed(stop, reason, by, at)

    def record_repayment(self, amount: Decimal, by: UUID, at: datetime) -> None:
        """Raises ReturnedTooMuch."""
        if amount > self.overpaid:
            raise ReturnedTooMuch(owed=f"{self.overpaid:.2f}")
        self._returned(f"{amount:.2f}", by, at)

    def undo_repayment(self, reason: Personal, by: UUID, at: datetime) -> None:
        """Raises NothingReturned."""
        if not self.repayments:
            raise NothingReturned
        self._return_undone(reason, by, at)

    # -- state

    @event(Annulled)
    def annul(self) -> None:
        self.months, self.annulled = [], True

    @event(Regranted)
    def regrant(self, gives: Giving, budget: str | None) -> None:
        self.gives, self.budget, self.months, self.annulled = gives, budget, list_payment_months(gives), False

    @event(BankAccountSet)
    def set_bank_account(self, account: Personal, by: UUID, at: datetime) -> None:
        self.account = account

    @event(Paid)
    def _paid(self, months: tuple[date, ...], by: UUID, at: datetime) -> None:
        self.paid_months += months
        self.paid_at = at

    @event(SentBack)
    def _sent_back(self, month: date, reason: Personal, by: UUID, at: datetime) -> None:
        self.paid_months = tuple(paid for paid in self.paid_months if paid != month)

    @event(Stopped)
    def _stopped(self, stop: PaymentStop, by: UUID, at: datetime) -> None:
        self.stops.append(stop)

    @event(Resumed)
    def _resumed(self, stop: PaymentStop, reason: Personal, by: UUID, at: datetime) -> None:
        self.stops.remove(stop)

    @event(Returned)
    def _returned(self, sum: str, by: UUID, at: datetime) -> None:
        self.repayments.append(Decimal(sum))

    @event(ReturnUndone)
    def _return_undone(self, reason: Personal, by: UUID, at: datetime) -> None:
        self.repayments.pop()

"""The value objects in an entitlement's events and state: its payee, payments and stops."""

from datetime import date, datetime
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID, uuid5

from pydantic import BaseModel, ConfigDict

from shared.contracts.commission import Giving
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.people import ListedPerson
from shared.contracts.personal import Personal


class RecipientListPersonEntry(BaseModel):
    """One person's entry in an approved list of benefit recipients.

    - `part`: the number of the batch that contains the person. Long lists are processed in batches.
    - `of`: the person.
    - `paid_at`: when the whole list was paid, if it was and the payment included this person.
    - `cash`: the list's people without a bank account were paid in cash.
    """

    model_config = ConfigDict(frozen=True)

    part: int
    of: ListedPerson
    paid_at: datetime | None
    cash: bool = False

    @property
    def payment_details(self) -> PaymentDetails | None:
        return PaymentDetails(iban=self.of.account, cash=not self.of.account) if self.of.account or self.cash else None


class PaymentDetailsChange(BaseModel):
    """A change of a recipient's bank account, or a switch to cash. The fields are those of the event
    `PaymentDetailsChanged`.
    """

    model_config = ConfigDict(frozen=True)

    payment: PaymentDetails
    by: UUID
    happened_at: datetime
    confirmed_by: UUID | None = None
    correction: UUID | None = None
    entered_in: UUID | None = None


class SentPayment(NamedTuple):
    """One month's payment as it was sent, even if the bank returned it later.

    `to` holds the payment details used, if they were recorded. `ordinal` numbers the entitlement's payments from 1. It
    is 0 if the payment was made to a whole list of recipients at once. `refund` is the part of `sum` that gives back a
    repayment.
    """

    month: date
    at: datetime
    to: PaymentDetails | None
    sum: Decimal
    ordinal: int = 0
    refund: Decimal = Decimal(0)


class BankReport(BaseModel):
    """The day and the reference of what a bank says about one payment.

    `order` and `line` are set if the treasury reported it. Otherwise an executor copied it from a paper, and may have
    given `sent_on`, the day on which a returned payment was sent.
    """

    model_config = ConfigDict(frozen=True)

    on: date
    reference: Personal | None = None
    order: str | None = None
    line: int | None = None
    sent_on: date | None = None


class Repayment(NamedTuple):
    """Overpaid money that the recipient gave back. `ordinal` counts from 1, and earlier releases recorded no `on`."""

    ordinal: int
    sum: Decimal
    on: date | None
    reference: str | None
    at: datetime
    settles_earliest_months: bool
    surplus: Decimal | None
    by: UUID


class ChangeOfSums(NamedTuple):
    """An official's recalculation, made at this `version` of the entitlement."""

    version: int
    before: dict[date, Decimal]
    after: dict[date, Decimal]
    is_undoing: bool


class WriteOff(NamedTuple):
    """The forgiven debt of each month. `ordinal` counts from 1. It `covers_refund` if one was owed in those months."""

    ordinal: int
    sums: dict[date, Decimal]
    reason: str | None
    at: datetime
    covers_refund: bool


class ReturnedAccount(NamedTuple):
    """The account from which the bank returned a payment (`to`, or None if unknown), and when the return was recorded."""

    to: PaymentDetails | None
    at: datetime


class PaymentStop(NamedTuple):
    """A report that stops a benefit's payments. Its `ground` and `arose` are the same in all cases of a chain.

    - `since`: the first day for which no payment is due.
    - `ground`: the code of the legal reason, such as death.
    - `arose`: the day on which the reason arose, such as the date of death.
    """

    since: date
    ground: str
    arose: date


class StopEntry(NamedTuple):
    """Who entered a `PaymentStop`, and the `id` of the decision that a complaint contests.

    Reports of one ground that stop the benefit from the same day are one decision, because the recipient cannot tell them
    apart. A stop `follows_hand_over` if a successor's benefit had already replaced this one. One that
    `spares_paid` only ends what is unpaid.
    """

    id: UUID
    by: UUID
    at: datetime
    claims_paid_sum: bool
    follows_hand_over: bool
    spares_paid: bool


BLANK_PAYMENT_STOP = PaymentStop(date.min, "", date.min)
BLANK_BENEFIT = Giving(what="", count="", sum="0.00", payments=0, first=date.min, total="0.00")
"""The empty placeholder that replaces a benefit's details after its recipient's data was erased."""


def make_entitlement_key(application: UUID, share: RecipientListPersonEntry | None) -> UUID:
    """Return an entitlement's id: the application id or, for a person on a list, an id derived from both."""
    return uuid5(application, str(share.of.person)) if share else application


def get_payment_outcomes_stream_id(key: UUID) -> str:
    """Return the stream of the treasury's reports on an entitlement or a contract."""
    return f"payment-outcomes:{key}"

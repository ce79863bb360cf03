"""Integration events about a benefit after it was granted. Other such events are in `shared.contracts.commission`."""

from datetime import date
from typing import Annotated, Literal
from uuid import UUID

from pydantic import AwareDatetime, Field

from shared.contracts.common import CaseFact, Contract, PublicFact
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner, Sensitive, SensitiveModel, SensitiveText


class Standing(Contract):
    """The payment status of a granted benefit.

    `due` lists the unpaid months, including future ones. `owed` is the overpaid amount that has not been repaid yet. If
    the benefit is stopped, `ground` says why and `since` says from which day.

    `sums` has the unpaid sum of each month in `due`, and `repaid` is the total of the recipient's repayments. Earlier
    releases published neither, so there `repaid` is null. `withheld` and `written_off` are the other parts of the
    overpayment that are no longer owed. A month in `due` may include a refund of what was repaid in excess.
    `overpaid` leaves that excess out. Where it is null, the overpayment is the sum of its parts.

    `given_back` is the part of `repaid` that was returned voluntarily, if any.
    `other_grounds` are those of further stops that lie behind the one in force, if any.
    `is_revoked` is true while one of the stops carries out the head's revocation of the grant.

    `kept` lists the months that are stopped or no longer granted, but whose money was not all given back. Earlier
    releases left it null.
    """

    due: tuple[date, ...]
    owed: str
    ground: str | None = None
    since: date | None = None
    sums: tuple[str, ...] = ()
    kept: tuple[date, ...] | None = None
    repaid: str | None = None
    is_revoked: bool = False
    withheld: str = "0.00"
    written_off: str = "0.00"
    overpaid: str | None = None
    given_back: str | None = Field(default=None, exclude_if=lambda value: value is None)
    other_grounds: tuple[str, ...] = Field(default=(), exclude_if=lambda value: not value)


class BenefitEvent(CaseFact, SensitiveModel):
    """Base class of the events that change what is due or owed in an applicant's benefit.

    `standing` is the result, so a reader needs only the case's latest such event. Earlier releases left it null.
    """

    standing: Annotated[Standing | None, Sensitive(None)] = None


class StandingChanged(BenefitEvent):
    """What is due or owed changed for a reason that has no event of its own, such as a corrected decision.

    `has_died` is true if the event reports a death that stops nothing, and false if it takes that report back.
    """

    has_died: Annotated[bool | None, Sensitive(None)] = None


class PaymentWithheld(BenefitEvent):
    """`sum` was not sent for these `months`, because it settles the recipient's debt in the case `number`."""

    months: Annotated[tuple[date, ...], Sensitive(())]
    sum: SensitiveText
    number: str


class DebtWrittenOff(BenefitEvent):
    """The office no longer claims this `sum` of an overpayment."""

    sum: SensitiveText


class DebtClaimed(BenefitEvent):
    """The office claims an overpayment that it had written off by mistake, or had overlooked."""

    reason: Personal


class GrantResumed(BenefitEvent):
    """A benefit that had been stopped by mistake was resumed. The whole grant is valid again."""


class RepaymentCancelled(BenefitEvent):
    """The repayment with the number `repayment` was recorded by mistake, so its `sum` is owed again."""

    repayment: int
    sum: SensitiveText


class PaymentReturnCancelled(BenefitEvent):
    """The return of these `months` of the payment with the number `payment` was recorded by mistake.

    They count as paid again. If they were sent a second time meanwhile, the recipient owes that second payment.
    """

    payment: int
    months: Annotated[tuple[date, ...], Sensitive(())]
    sum: SensitiveText


class MoneyMovement(Contract):
    """A payment outside the pay lists, a repayment, or the cancellation of a return or a repayment."""

    kind: Literal["payment-recorded", "return-cancelled", "repayment-recorded", "repayment-cancelled"]
    sum: str


class ShareChanged(PublicFact, SensitiveModel):
    """The benefit of one person on a list of benefit recipients changed: for example, it was stopped or the bank
    returned its payment.

    From now on, this person's benefit is managed separately from the list, under the id in `entitlement`. If a person
    has several of these events, only the newest applies. The list is published in batches, and the event's `subject`
    identifies the batch that contains the person.

    - `payment`: how the person is paid from now on, and `payment_changed_at`: when an official last changed that.
    - `paid_to`: where the payment of `paid_at` was sent.
    - `held`: the sum stays due until an official enters or confirms the payment details.
    - `reports_return`: this very change is the return of the payment. Earlier releases did not say so.
    - `returned_sum`: what came back with this very change. In earlier releases, it was always `sum`.
    - `spared`: what the person keeps although the benefit is stopped, because the stop took only a later raise.
    - `movement`: any other money that this very change moved. Earlier releases did not say so either.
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
    standing: Annotated[Standing, Sensitive(Standing(due=(), owed="0.00", ground=""))]
    payment: PaymentDetails | None = None
    payment_changed_at: AwareDatetime | None = None
    paid_to: PaymentDetails | None = None
    held: bool = False
    reports_return: bool = False
    returned_sum: str | None = Field(default=None, exclude_if=lambda value: value is None)
    spared: Annotated[str | None, Sensitive(None)] = None
    movement: Annotated[MoneyMovement | None, Sensitive(None)] = None

    def get_data_owner(self) -> DataOwner:
        return DataOwner(self.person)

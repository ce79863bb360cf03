"""The domain events of the `Entitlement` aggregate."""

from datetime import date, datetime
from decimal import Decimal
from typing import Annotated
from uuid import UUID

from services.commission.benefits.entitlement.monthly_sums import ZERO
from services.commission.benefits.entitlement.values import (
    BLANK_BENEFIT,
    BLANK_PAYMENT_STOP,
    BankReport,
    PaymentDetailsChange,
    PaymentStop,
    RecipientListPersonEntry,
)
from shared.contracts.commission import Giving
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.personal import Personal
from shared.contracts.sensitive import Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate


class EntitlementEvents:
    """A base class of `Entitlement`. Use these classes through that one, which binds each to its method."""

    class BenefitGranted(Aggregate.Created, SensitiveModel):
        """A benefit was granted. `budget` is the stream id of the budget in which its cost is reserved.

        With `by_payment_year`, the months of a later year are reserved in that year's budget instead.
        """

        application: UUID
        gives: Annotated[Giving, Sensitive(BLANK_BENEFIT)]
        at: datetime
        budget: str | None = None
        share: RecipientListPersonEntry | None = None
        by_payment_year: bool = False

    class GrantAnnulled(Aggregate.Event):
        """The granted benefit was annulled: the official's decision was a mistake, found before any notification or
        payment.
        """

    class BenefitGrantedAgain(Aggregate.Event, SensitiveModel):
        """The benefit was granted again by a corrected decision.

        The bank account and any stops of payments are kept.
        """

        gives: Annotated[Giving, Sensitive(BLANK_BENEFIT)]
        budget: str | None
        by_payment_year: bool = False

    class BenefitRecalculated(Aggregate.Event, SensitiveModel):
        """A calculated benefit got new payments. `by` is None after an indexation. An undoing follows a complaint.

        Earlier releases lack `keeps_earlier_sums`. They moved what a cancelled decision had overpaid to other months,
        and what a later year had overpaid to the grant's budget.
        """

        gives: Annotated[Giving, Sensitive(BLANK_BENEFIT)]
        by: UUID | None
        at: datetime
        keeps_earlier_sums: bool = False
        is_undoing: bool = False

    class EarlierBenefitTakenOver(Aggregate.Event, SensitiveModel):
        """This benefit replaced the benefit of a cancelled decision. `reserved` holds the old reservations, by budget
        stream id.
        """

        reserved: Annotated[dict[str, Decimal], Sensitive({})]
        forfeits: Annotated[dict[UUID, Decimal] | None, Sensitive(None)] = None

    class EarlierPaymentsCounted(Aggregate.Event, SensitiveModel):
        """Payments made under cancelled decisions were counted towards this benefit. `sums` holds the amount for each
        month.
        """

        sums: Annotated[dict[date, Decimal], Sensitive({})]
        at: datetime

    class SuccessorsEntriesPinned(Aggregate.Event):
        """From here on, a change of this benefit leaves the journal entries that its successor already has as they are.

        Earlier releases split those entries over the budget years by this benefit's latest state. For their entries, that
        remains the state at this event.
        """

    class ExcessCredited(Aggregate.Event, SensitiveModel):
        """The excess of reductions counts towards the successor. Only earlier releases wrote this event."""

        sums: Annotated[dict[date, Decimal], Sensitive({})]
        at: datetime

    class DebtShareSet(Aggregate.Event, SensitiveModel):
        """Another case of the chain has changed what is owed in this one. The fields are those of `ChainShare`."""

        allowance: Annotated[dict[date, Decimal], Sensitive({})]
        repaid_elsewhere: Annotated[Decimal, Sensitive(ZERO)]
        at: datetime
        forgiven_elsewhere: Annotated[dict[date, Decimal] | None, Sensitive(None)] = None
        voluntary_elsewhere: Annotated[Decimal, Sensitive(ZERO)] = ZERO

    class BudgetShareSet(Aggregate.Event, SensitiveModel):
        """Sets `earlier_reservations` and `returned_by_budget`. The benefit's cost stays the same."""

        reserved: Annotated[dict[str, Decimal], Sensitive({})]
        returned: Annotated[dict[str, Decimal], Sensitive({})]
        at: datetime

    class DebtsChargedToPayingBudgets(Aggregate.Event):
        """Until this event, the journal replays the rule of earlier releases: a debt is charged to the case's own budget."""

        at: datetime

    class RepaymentsMoved(Aggregate.Event, SensitiveModel):
        """Sets `moved_repayments`, whose sums add up to zero."""

        sums: Annotated[dict[str, Decimal], Sensitive({})]
        at: datetime

    class DebtLeftUnclaimed(Aggregate.Event, SensitiveModel):
        """An earlier release had overlooked this debt, so it is not owed until an official claims it."""

        sums: Annotated[dict[date, Decimal], Sensitive({})]
        at: datetime

    class DebtClaimed(Aggregate.Event):
        reason: Personal
        by: UUID
        at: datetime

    class PaymentWithheld(Aggregate.Event, SensitiveModel):
        """These sums were not sent, and count as paid. They settle a debt of the case with this `number`."""

        sums: Annotated[dict[date, Decimal], Sensitive({})]
        number: str
        by: UUID
        at: datetime

    class DebtRecovered(Aggregate.Event, SensitiveModel):
        """A part of the debt was withheld from a payment of the case with this `number`."""

        sum: Annotated[Decimal, Sensitive(ZERO)]
        number: str
        by: UUID
        at: datetime

    class SumForfeited(Aggregate.Event, SensitiveModel):
        """`forfeit` is the id of a demand, or is derived from a voluntary repayment."""

        forfeit: UUID
        sum: Annotated[Decimal, Sensitive(ZERO)]
        by: UUID
        at: datetime

    class ForfeitLifted(Aggregate.Event):
        forfeit: UUID
        by: UUID
        at: datetime

    class DebtWrittenOff(Aggregate.Event, SensitiveModel):
        sums: Annotated[dict[date, Decimal], Sensitive({})]
        reason: Personal
        by: UUID
        at: datetime

    class WriteOffLapsed(Aggregate.Event, SensitiveModel):
        """These forgiven sums were granted again or came back, so the write-off forgives no later debt in their place."""

        ordinal: int
        sums: Annotated[dict[date, Decimal], Sensitive({})]
        at: datetime

    class WriteOffCancelled(Aggregate.Event):
        ordinal: int
        reason: Personal
        by: UUID
        at: datetime

    class BenefitHandedOver(Aggregate.Event):
        """This benefit was replaced by the benefit of the later case `successor`, whose case number is `number`.

        Nothing more is due under this benefit.
        """

        successor: UUID
        number: str
        at: datetime

    class BenefitReinstated(Aggregate.Event):
        """This benefit is in force again, because the benefit that replaced it was annulled before any notice or payment."""

        at: datetime

    class BankAccountSet(Aggregate.Event):
        """The recipient's bank account was recorded. Only earlier releases wrote this event."""

        account: Personal
        by: UUID
        at: datetime

    class PaymentDetailsSet(Aggregate.Event):
        change: PaymentDetailsChange

    class RecipientToldOfHold(Aggregate.Event):
        """The recipient was told that their money stays due until they give usable payment details."""

        at: datetime

    class BenefitPaid(Aggregate.Event, SensitiveModel):
        """A payment was sent: on the pay list with the path `order`, or outside the pay lists under `reference`.

        `sums` has what was sent for each month, and `refunds` the part of it that gives back a repayment. Earlier
        releases stored neither, and always sent all that a month lacked.
        """

        months: Annotated[tuple[date, ...], Sensitive(())]
        by: UUID
        at: datetime
        to: PaymentDetails | None = None
        order: str | None = None
        reference: Personal | None = None
        sums: Annotated[dict[date, Decimal] | None, Sensitive(None)] = None
        refunds: Annotated[dict[date, Decimal] | None, Sensitive(None)] = None

    class PaymentsBeforeTakeoverCounted(Aggregate.Event, SensitiveModel):
        """These months had been paid by `at`, before the takeover. They count as one payment, which can still come back.

        `part` is set if a one-time sum was not paid in full.
        """

        months: Annotated[tuple[date, ...], Sensitive(())]
        by: UUID
        at: datetime
        part: Annotated[Decimal | None, Sensitive(None)] = None

    class TakeoverReversed(Aggregate.Event):
        """The imported row was wrong, so neither the grant nor its payments count."""

        at: datetime

    class PaymentReturnedByBank(Aggregate.Event):
        """The bank sent a payment back, so that month is due again.

        `details_changed` is true if the recipient's payment details were changed after that payment, so the current
        details are still usable. `ordinal` identifies the payment. Events of earlier releases lack it, and refer to the
        month's latest payment. `was_skipped` is true if the office had asked not to pay it, so it blocks no account.
        """

        month: date
        reason: Personal
        by: UUID
        at: datetime
        details_changed: bool = False
        ordinal: int | None = None
        report: BankReport | None = None
        was_skipped: bool = False

    class ReturnContradicted(Aggregate.Event):
        """The treasury reported as paid a payment whose return is recorded. The chain is not paid until that is settled."""

        ordinal: int
        report: BankReport
        by: UUID
        at: datetime

    class ReturnConfirmed(Aggregate.Event):
        """A recorded return was confirmed: by the treasury, or by an executor after the treasury had contradicted it."""

        ordinal: int
        report: BankReport
        by: UUID
        at: datetime

    class ReturnCancelled(Aggregate.Event, SensitiveModel):
        """The return of these months of a payment was recorded by mistake, so they count as paid again."""

        ordinal: int
        months: Annotated[tuple[date, ...], Sensitive(())]
        reason: Personal
        by: UUID
        at: datetime

    class SparedPaymentClaimed(Aggregate.Event):
        """The stops no longer spare a payment that had come back, because another application was granted the same help."""

        ordinal: int

    class HoldLifted(Aggregate.Event):
        """The account can be used again, because the return that had blocked it was cancelled."""

        at: datetime

    class ArrivalConfirmed(Aggregate.Event):
        """An executor confirmed that the unreturned payments to the recipient's replaced accounts were made."""

        by: UUID
        at: datetime

    class HeldForReturnedAccount(Aggregate.Event):
        """Payments were put on hold, because the bank returned another benefit's payment from the same account."""

        at: datetime

    class BenefitStopped(Aggregate.Event, SensitiveModel):
        """The benefit was stopped, for example because the recipient died.

        `spared` holds the ordinals of the parts of a one-time benefit that were paid before then, and so need not be
        repaid. Earlier releases stored neither `stop_id` nor `claims_paid_sum`.
        """

        stop: Annotated[PaymentStop, Sensitive(BLANK_PAYMENT_STOP)]
        by: UUID
        at: datetime
        spared: tuple[int, ...] = ()
        is_revocation: bool = False
        stop_id: Annotated[UUID | None, Sensitive(None)] = None
        claims_paid_sum: Annotated[bool, Sensitive(False)] = False
        spares_paid: Annotated[bool, Sensitive(False)] = False

    class StopRestated(Aggregate.Event, SensitiveModel):
        """A corrected decision gives another kind of benefit. These values replace those of `BenefitStopped`."""

        stop: Annotated[PaymentStop, Sensitive(BLANK_PAYMENT_STOP)]
        stop_id: Annotated[UUID | None, Sensitive(None)]
        spared: tuple[int, ...]
        at: datetime

    class BenefitResumed(Aggregate.Event, SensitiveModel):
        """The benefit was resumed because it had been stopped by mistake. `quashed` is true after a complaint."""

        stop: Annotated[PaymentStop, Sensitive(BLANK_PAYMENT_STOP)]
        reason: Personal
        by: UUID
        at: datetime
        quashed: bool = False

    class OverpaymentRepaid(Aggregate.Event, SensitiveModel):
        """The recipient repaid some or all of an overpayment on the day `on`."""

        sum: Annotated[str, Sensitive("0.00")]
        by: UUID
        at: datetime
        on: date | None = None
        reference: Personal | None = None
        settles_earliest_months: bool = False
        """Set for a voluntary return. One that was stored without it settles the latest months, like any repayment."""
        surplus: Annotated[Decimal | None, Sensitive(None)] = None
        """What the executor confirmed as due back. The balance does not read it."""

    class RepaymentCancelled(Aggregate.Event):
        """A repayment was entered by mistake. Events of earlier releases have no `ordinal`, and mean the latest one."""

        reason: Personal
        by: UUID
        at: datetime
        ordinal: int | None = None

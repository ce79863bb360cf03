"""Request bodies of the commands on budgets and entitlements."""

from decimal import Decimal
from typing import Annotated
from uuid import UUID

from pydantic import BeforeValidator, Field
from pydantic_core import PydanticKnownError

from shared.contracts.schema_names import published_as
from shared.web.commands import (
    PARSE_QUANTITY,
    PARSE_TENGE,
    Command,
    NonEmptyInputLine,
    NonEmptyInputText,
    PlausibleDate,
)
from shared.web.printed_text import VisibleText


def _reject_boolean(value: object) -> object:
    """Pydantic reads `true` as 1. Its strict mode would also refuse "1", which clients may send."""
    if isinstance(value, bool):
        raise PydanticKnownError("int_type")
    return value


REJECT_BOOLEAN = BeforeValidator(_reject_boolean)
EntryNumber = Annotated[int, Field(ge=1, lt=2**31), REJECT_BOOLEAN]
BenefitQuantity = Annotated[
    Decimal,
    Field(gt=0, max_digits=12, decimal_places=2, examples=["60"]),
    PARSE_QUANTITY,
]
TengeAmount = Annotated[Decimal, Field(ge=0, max_digits=17, decimal_places=2, examples=["4000000.00"]), PARSE_TENGE]
RepaidSum = Annotated[Decimal, Field(gt=0, max_digits=17, decimal_places=2, examples=["4000000.00"]), PARSE_TENGE]
IsVoluntary = Annotated[bool, Field(description="The money was not owed. The grant falls by this sum")]
IsSurplusConfirmed = Annotated[bool, Field(description="Accept more than is owed. The rest is paid back")]
GrantSum = Annotated[Decimal, Field(gt=0, max_digits=17, decimal_places=2, examples=["3000000.00"]), PARSE_TENGE]


class SetBudget(Command):
    """Sets the approved amount that a provider can grant in the year."""

    amount: TengeAmount


PaymentStopReasonCode = Annotated[str, Field(max_length=64, examples=["moved-away"])]
PaymentSentOn = Annotated[
    PlausibleDate | None,
    Field(
        description="The day on which the returned payment was sent, from the bank's document. It is needed if the month"
        " was sent more than once"
    ),
]
PaymentNumber = Annotated[
    int, Field(ge=0, lt=2**31, description="The `number` in the entitlement's `payments`"), REJECT_BOOLEAN
]
BankReference = Annotated[NonEmptyInputLine, Field(description="The number of the bank's document")]
DayMoneyCame = Annotated[PlausibleDate | None, Field(description="The day on which the money came. Defaults to today")]


class RecordPayment(Command):
    """Records that all payments due by today were made."""

    reference: BankReference | None = None
    total: TengeAmount | None = Field(
        None, description="What was sent. If it is not the sum to send, nothing is recorded"
    )


@published_as("RecordSentBack")
class RecordPaymentReturnedByBank(Command):
    """Records that the bank sent back the payment for `month`. `sent_on` or `payment` says which one."""

    month: PlausibleDate
    reason: NonEmptyInputText
    sent_on: PaymentSentOn = None
    payment: PaymentNumber | None = None
    on: DayMoneyCame = None
    reference: BankReference | None = None


class CancelPaymentReturn(Command):
    """Cancels a return that was recorded by mistake: for one `month` of the payment, or by default for all of them."""

    payment: PaymentNumber
    month: PlausibleDate | None = None
    reason: VisibleText


class ConfirmPaymentReturn(Command):
    """Confirms from the bank's document that a payment did come back, although the treasury reported it as paid."""

    payment: PaymentNumber
    reference: BankReference


class StopPayments(Command):
    """Stops the payments of a granted benefit.

    `ground`: the code of a reason to stop payments in the procedure, such as `moved-away`; `since`: the day on which it
    arose.
    """

    ground: PaymentStopReasonCode
    since: PlausibleDate
    claims_paid_sum: bool = Field(
        False,
        description="Claim back a one-time sum that was paid before `since`, because the data were false. Only for a"
        " temporary ground without this key, in an edition in which no ground claims such a sum",
    )


class ResumePayments(Command):
    """Resumes payments that were stopped by mistake. It cancels a stop that has the reason code `ground`."""

    ground: PaymentStopReasonCode
    stop: UUID | None = Field(
        None, description="The stop's id, from the offered command. Defaults to the earliest stop"
    )
    reason: NonEmptyInputText


@published_as("NameAccount")
class SetBankAccount(Command):
    """Sets the bank account into which the recipient is paid."""

    iban: str = Field(max_length=64, examples=["KZ86125KZT5004100100"])


class ChooseCashPayment(Command):
    """Records that the recipient is paid in cash instead of into a bank account."""


class QueuedRepayment(Command):
    """An earlier release may have queued it without a reference."""

    sum: RepaidSum
    on: DayMoneyCame = None
    reference: BankReference | None = None
    voluntary: IsVoluntary = False
    surplus_confirmed: IsSurplusConfirmed = False


@published_as("RecordReturn")
class RecordOverpaymentRepayment(QueuedRepayment):
    """Records that the recipient repaid all or part of an overpayment, or more than that."""

    reference: BankReference


@published_as("UndoReturn")
class CancelLastRepayment(Command):
    """Cancels a repayment as a data-entry error."""

    reason: NonEmptyInputText
    repayment: EntryNumber | None = Field(
        None, description="The `number` in the entitlement's `repayments`. Defaults to the latest"
    )


class WriteOffDebt(Command):
    """Gives up the claim to an overpayment, for example because the recipient has died and left no estate."""

    sum: RepaidSum | None = Field(None, description="Defaults to all that is owed in this case")
    reason: VisibleText


class CancelWriteOff(Command):
    """Claims a debt again that was written off by mistake. The recipient reads the reason."""

    write_off: EntryNumber = Field(description="The `number` in the entitlement's `write_offs`")
    reason: VisibleText


class CorrectBalance(Command):
    """Corrects a balance that an earlier release got wrong, and claims any debt. The recipient reads the reason."""

    reason: VisibleText

"""Integration events about payment orders: what the treasury is asked to pay, and what it reports.

The agencies' feed follows from these events and from some older ones:

- `payment.ordered`: `PayListDrawn`, or the `ContractSigned` or `ListPaid` of a case for which
  `shared.case.money.payment_orders.find_payment_order_of_case` returns an order, or a
  `ContractBalanceChanged` whose `cause` is `ordered`.
- `payment.confirmed`: `PaymentConfirmed`, or `ShareConfirmed` for a person on a list of recipients.
- `payment.returned`: `ContractPaymentReturned`, `PaymentSentBack` (one for each month), or a `ShareChanged` whose
  `reports_return` is true. `PaymentSentBack` and `ShareChanged` do not say whether
  the treasury or an executor recorded the return.

The events behind `payment.confirmed` and `payment.returned` have the field `sum`. A share is one person's payment from a
list of recipients. The events about it are stored under that person's batch of the list, and `application` names the case.
"""

from datetime import date
from typing import Annotated, Literal
from uuid import UUID

from shared.contracts.common import CaseFact, PublicFact
from shared.contracts.money import MoneyMovement
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, FreeText, Sensitive, SensitiveModel, SensitiveText

ORDERS_PATH = "/api/commission/v1/orders"

ContractTask = Literal["conflict", "withheld", "due", "owed"]
"""What officials must do about a contract's money.

- `conflict`: a treasury's report contradicts an official's record.
- `withheld`: an order must no longer be paid, and nobody has said whether it was.
- `due`: money is due, and is ordered once the account is entered again.
- `owed`: the payee must repay money.
"""
ContractBalanceCause = Literal[
    "ordered",
    "paid",
    "returned",
    "repaid",
    "reversed",
    "account",
    "revoked",
    "restored",
    "taken-over",
    "written-off",
    "demanded",
    "lifted",
]


def build_contract_order_path(application: UUID, number: int = 1) -> str:
    return f"{ORDERS_PATH}/contracts/{application}" + (f"/repeats/{number}" if number > 1 else "")


def build_recipient_list_order_path(application: UUID) -> str:
    return f"{ORDERS_PATH}/lists/{application}"


def build_pay_list_order_path(provider: str, number: int) -> str:
    return f"{ORDERS_PATH}/pay-lists/{provider}/{number}"


class PayListDrawn(PublicFact, SensitiveModel):
    """A provider created a pay list: a table of payments for the bank, which belongs to no single case.

    `order` is the URL path at which the list is read as a payment order.

    `lines` and `sums` give the number of lines and their total in tenge, by procedure. The provider's key encrypts the
    totals, because a list may pay a single person. Earlier releases published no such event.
    """

    provider: str
    number: int
    order: str
    lines: dict[str, int]
    sums: Annotated[dict[str, str], Sensitive({})]

    def get_data_owner(self) -> DataOwner:
        return DataOwner(derive_provider_encryption_key_id(self.provider))


class PaymentConfirmed(CaseFact, SensitiveModel):
    """The treasury reported that it paid `sum` to the applicant on the day `on`, as line `line` of the order `order`.

    For a benefit, this confirms the `PaymentMade` with the same `payment` or, if that is null, the latest one with the
    same `months`. A grant by contract has no months.
    `reference` is the treasury's own number of the transfer, if it gave one. If `is_recorded_by_official` is true, an
    official recorded a contract's payment from the bank's document instead.
    """

    order: str
    line: int
    on: date
    sum: SensitiveText
    months: Annotated[tuple[date, ...], Sensitive(())] = ()
    reference: FreeText = ""
    payment: int | None = None
    is_recorded_by_official: bool = False


class ContractPaymentReturned(CaseFact, SensitiveModel):
    """A treasury or an official said that a contract's payment was returned on the day `on`.

    `is_due` is false if the money will not be sent again, as after the grant's revocation.
    """

    order: str
    on: date
    sum: SensitiveText
    reference: FreeText = ""
    reason: FreeText = ""
    is_due: bool = True


class ContractBalanceChanged(CaseFact, SensitiveModel):
    """The money of a contract in force has changed. The event states the whole new balance, in tenge.

    - `sum`: the sum of the new order or write-off, if `cause` is `ordered` or `written-off`. If it is `repaid`, this is
      the part that was not owed and is due back, if any.
    - `movement`: the repayment, or the cancelled repayment or return, that this change records.
    - `order`: the path of the latest payment order.
    - `written_off`: what was overpaid, but is no longer claimed. Earlier releases left it empty.
    - `given_back`: the part of `repaid` that was returned voluntarily. Earlier releases left it empty.
    - `committed`: what the contract takes from the budgets.
    - `withheld_orders`: the numbers of the orders without an outcome that must not be paid.
    - `outcome`, `on`, `reference` and `reason` describe the paid order or, if none is paid, the latest one.
    """

    cause: ContractBalanceCause
    order: str
    sum: SensitiveText = ""
    movement: Annotated[MoneyMovement | None, Sensitive(None)] = None
    paid: SensitiveText
    repaid: SensitiveText
    due: SensitiveText
    owed: SensitiveText
    written_off: SensitiveText = ""
    given_back: SensitiveText = ""
    committed: SensitiveText
    is_revoked: bool
    task: ContractTask | None
    withheld_orders: tuple[int, ...] = ()
    outcome: Literal["paid", "returned"] | None = None
    on: date | None = None
    reference: FreeText = ""
    reason: FreeText = ""


class ShareConfirmed(PublicFact):
    """The treasury reported that it paid `sum` to one person on a list of recipients, on the day `on`.

    The event's `subject` is the person's batch of the list. It is not the case, because a list may have 200,000 people.
    """

    application: UUID
    part: int
    person: UUID
    order: str
    line: int
    on: date
    sum: str

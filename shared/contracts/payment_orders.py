"""Integration events about payment orders: what the treasury is asked to pay, and what it reports.

The agencies' feed follows from these events and from some older ones:

- `payment.ordered`: `PayListDrawn`, or the `ContractSigned` or `ListPaid` of a case for which
  `shared.case.money.payment_orders.find_payment_order_of_case` returns an order.
- `payment.confirmed`: `PaymentConfirmed`, or `ShareConfirmed` for a person on a list of recipients.
- `payment.returned`: `ContractPaymentReturned`, `PaymentSentBack` (one for each month), or a `ShareChanged` whose
  `reports_return` is true. `PaymentSentBack` and `ShareChanged` do not say whether
  the treasury or an executor recorded the return.

The events behind `payment.confirmed` and `payment.returned` have the field `sum`. A share is one person's payment from a
list of recipients. The events about it are stored under that person's batch of the list, and `application` names the case.
"""

from datetime import date
from typing import Annotated
from uuid import UUID

from shared.contracts.common import CaseFact, PublicFact
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, FreeText, Sensitive, SensitiveModel, SensitiveText

ORDERS_PATH = "/api/commission/v1/orders"


def build_contract_order_path(application: UUID) -> str:
    return f"{ORDERS_PATH}/contracts/{application}"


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
    `reference` is the treasury's own number of the transfer, if it gave one.
    """

    order: str
    line: int
    on: date
    sum: SensitiveText
    months: Annotated[tuple[date, ...], Sensitive(())] = ()
    reference: FreeText = ""
    payment: int | None = None


class ContractPaymentReturned(CaseFact, SensitiveModel):
    """The treasury reported that a contract's payment was returned on the day `on`. The payment order stays open."""

    order: str
    on: date
    sum: SensitiveText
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

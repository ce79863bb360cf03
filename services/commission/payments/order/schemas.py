"""Response schemas of a payment order: its lines for the treasury, and their outcomes for officials."""

from typing import Any
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.payments.order.lines import LinesNotToPay, PaymentOrderLine
from services.commission.payments.outcome.commands import PaymentOutcome
from services.commission.payments.outcome.domain import PaymentOutcomes
from services.commission.payments.outcome.schemas import ReportedOutcomeResponse, build_payment_outcome_responses
from shared.pagination import Page


class OrderLineResponse(BaseModel):
    """One payment in a payment order. If the payee's data was erased, the payee's details and the sum are null."""

    line: int = Field(description="The line's number. Lines of other procedures are left out, so there may be gaps")
    application: UUID = Field(description="The case, which is the `subject` of its events in the feed")
    number: str | None = Field(description="The payee's IIN or BIN", examples=["900514400217"])
    name: str | None
    iban: str | None = Field(description="Null if no account is known", examples=["KZ86125KZT5004100100"])
    sum: str | None = Field(description="In tenge", examples=["51532.00"])
    cash: bool = Field(False, description="Present if the payee is to be paid in cash")
    address: str | None = Field(None, description="Present if the payee has an address but no account")
    outcome: PaymentOutcome | None = Field(None, description="Present once an outcome was reported: the latest one")
    sent_back: bool = Field(
        False,
        description="Do not pay it: a return is recorded, the account was replaced, or a contract's order is closed",
    )
    stopped: bool = Field(False, description="Present if the payee must not get it, in whole or in part: do not pay it")


class LineOutcomesResponse(BaseModel):
    """One line of a payment order, with the treasury's reports on it (`outcomes`), oldest first.

    `name` and `sum` are null if the payee's data was erased.
    """

    line: int
    application: UUID
    number: str = Field(description="Of the case")
    name: str | None
    sum: str | None
    outcomes: list[ReportedOutcomeResponse]
    sent_back: bool = Field(description="Its return is recorded, in whole or in part, or it is withheld")
    account_replaced: bool = Field(False, description="It is withheld, because the payee's account was replaced")
    stopped: bool = Field(description="The benefit was stopped or paid otherwise, so the payee must not keep all of it")


class OrderOutcomesResponse(Page[LineOutcomesResponse]):
    """One page of a payment order's lines, with the treasury's reports.

    `lines` is the number of lines in the whole order. `paid` and `returned` count the lines whose latest report says
    so.
    """

    provider: str
    issued_at: AwareDatetime
    lines: int
    paid: int
    returned: int


def build_payment_order_line_response(
    order: str, line: PaymentOrderLine, outcomes: PaymentOutcomes, not_to_pay: LinesNotToPay
) -> OrderLineResponse:
    payee, reported = line.payee, outcomes.list_outcomes(order)
    fields: dict[str, Any] = {"line": line.line, "application": line.case.application}
    fields |= {"outcome": reported[-1].outcome} if reported else {}
    if payee.is_personal_data_erased:
        return OrderLineResponse(number=None, name=None, iban=None, sum=None, **fields)
    fields |= {"sent_back": True} if line.line in not_to_pay.sent_back else {}
    fields |= {"stopped": True} if line.line in not_to_pay.stopped else {}
    fields |= {"cash": True} if payee.cash else {}
    fields |= {"address": payee.address} if payee.address and not payee.account else {}
    return OrderLineResponse(number=payee.number, name=payee.name, iban=payee.account or None, sum=line.sum, **fields)


def build_payment_line_with_outcomes_response(
    order: str, line: PaymentOrderLine, outcomes: PaymentOutcomes, not_to_pay: LinesNotToPay
) -> LineOutcomesResponse:
    is_erased = line.payee.is_personal_data_erased
    return LineOutcomesResponse(
        line=line.line,
        application=line.case.application,
        number=line.case.registered.number,
        name=None if is_erased else line.payee.name,
        sum=None if is_erased else line.sum,
        outcomes=build_payment_outcome_responses(outcomes.list_outcomes(order)),
        sent_back=line.line in not_to_pay.sent_back,
        account_replaced=line.line in not_to_pay.account_replaced,
        stopped=line.line in not_to_pay.stopped,
    )

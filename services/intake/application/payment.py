"""How the applicant is to be paid: validates the answer and publishes it for the commission service."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any
from uuid import UUID

from services.intake.application.commands import PaymentInput
from services.intake.application.refusals import EitherAccountOrCashRequired
from shared.case.case import Case
from shared.case.refusals import InvalidBankAccountNumber
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused
from shared.tables.iban import parse_iban

PAYMENT_FORM_SCHEMA: dict[str, Any] = {
    "type": "object",
    "properties": {"iban": {"type": "string", "maxLength": 64}, "cash": {"type": "boolean"}},
}
"""The `payment` field of a form. Forms require it, although the routes do not."""
EXAMPLE_PAYMENT = {"payment": {"cash": True}}


def check_payment(payment: PaymentInput | None) -> Iterator[Refused]:
    """Yield an error unless the answer is absent, a valid account or the choice of cash."""
    if payment is None:
        return
    if bool(payment.iban) == payment.cash:
        yield EitherAccountOrCashRequired()
    elif payment.iban and not parse_iban(payment.iban):
        yield InvalidBankAccountNumber().attach_to_field("/payment/iban")


def publish_payment_details(
    work: UnitOfWork, case: Case, payment: PaymentInput, at: datetime, corrected_by: UUID | None = None
) -> None:
    """Publish an answer that passed `check_payment`, with the account encrypted."""
    iban = Personal(person=case.person, text=parse_iban(payment.iban)) if payment.iban else None
    details = PaymentDetails(iban=iban, cash=payment.cash)
    work.record_integration_event(
        case.subject, ApplicantDetailsGiven(happened_at=at, payment=details, corrected_by=corrected_by)
    )

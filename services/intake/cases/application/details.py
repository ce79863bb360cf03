"""Validates and publishes an applicant's address and payment details (bank account or cash). They are stored encrypted."""

from collections.abc import Iterator
from datetime import datetime
from uuid import UUID

from services.intake.cases.application.commands import PaymentInput
from services.intake.cases.application.refusals import EitherAccountOrCashRequired
from shared.case.case import Case
from shared.case.refusals import InvalidBankAccountNumber
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused
from shared.tables.iban import parse_iban
from shared.web.available_commands.fields import checkbox_field, group_field, text_field

PAYMENT_FORM_SCHEMA = group_field({"iban": text_field(max_length=64), "cash": checkbox_field()})
"""JSON schema of the form field for a bank account or cash. The field is mandatory in forms but optional in the API."""
EXAMPLE_PAYMENT = {"payment": {"cash": True}}
ADDRESS_FORM_SCHEMA = text_field(min_length=1, max_length=300)
"""JSON schema of the address field. Forms require it if the procedure has a home visit. In the API it is optional."""


def check_payment_details(payment: PaymentInput | None) -> Iterator[Refused]:
    """Yield an error if the payment details are given but are not exactly one of a valid IBAN and the choice of cash."""
    if payment is None:
        return
    if bool(payment.iban) == payment.cash:
        yield EitherAccountOrCashRequired()
    elif payment.iban and not parse_iban(payment.iban):
        yield InvalidBankAccountNumber().attach_to_field("/payment/iban")


def emit_address_and_payment_details_event(
    work: UnitOfWork,
    case: Case,
    address: str | None,
    payment: PaymentInput | None,
    at: datetime,
    corrected_by: UUID | None = None,
) -> None:
    """Emit an event with the applicant's address and payment details. Do nothing if neither was given.

    The caller must have validated `payment` with `check_payment_details`.
    """
    if not (address or payment):
        return
    iban = Personal(person=case.person, text=parse_iban(payment.iban)) if payment and payment.iban else None
    details = ApplicantDetailsGiven(
        happened_at=at,
        payment=PaymentDetails(iban=iban, cash=payment.cash) if payment else None,
        address=Personal(person=case.person, text=address) if address else None,
        corrected_by=corrected_by,
        covers_contract=corrected_by is not None,
    )
    work.record_integration_event(case.subject, details)

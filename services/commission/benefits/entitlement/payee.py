"""The person to whom a granted benefit is paid: the applicant, or a person on a list of recipients that the applicant
filed.
"""

from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from shared.case.case import Case
from shared.case.money.payment_details import PaymentHoldReason, get_payment_details
from shared.case.money.payment_status import is_granted_in_kind
from shared.case.people.address import get_applicant_address
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged
from shared.contracts.personal import Personal
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


class Payee(NamedTuple):
    """The person to whom an entitlement is paid. Fields that are unknown or erased are empty."""

    person: UUID
    number: str
    name: str
    details: PaymentDetails | None
    address: str

    @property
    def account(self) -> str:
        return get_personal_text_or_empty(self.details.iban) if self.details else ""

    @property
    def cash(self) -> bool:
        return bool(self.details and self.details.cash)

    @property
    def is_personal_data_erased(self) -> bool:
        return not self.number

    def as_personal_data(self, text: str) -> Personal:
        return Personal(person=self.person, text=text)


def get_payee(case: Case, entitlement: Entitlement) -> Payee:
    details, applicant = entitlement.payment_details, case.registered.applicant
    if entitlement.share:
        listed_person = entitlement.share.of
        return Payee(
            listed_person.person,
            get_personal_text_or_empty(listed_person.number),
            get_personal_text_or_empty(listed_person.name),
            details,
            get_personal_text_or_empty(listed_person.address),
        )
    return Payee(
        case.person,
        get_personal_text_or_empty(applicant.number),
        get_applicant_name(case),
        details or get_payment_details(case),
        get_applicant_address(case) or "",
    )


def blank_entitlement_if_payee_erased(case: Case, entitlement: Entitlement) -> None:
    if get_payee(case, entitlement).is_personal_data_erased:
        entitlement.blank_sensitive_fields()


def get_applicant_name(case: Case) -> str:
    return case.corrected_fields.get("applicant.name") or get_personal_text_or_empty(case.registered.applicant.name)


def list_payment_details_changes(case: Case, entitlement: Entitlement | None) -> list[PaymentDetailsChange]:
    """Return the changes of a recipient's payment details, oldest first.

    Two sources are merged. Only the case records corrections made before the decision, and only the entitlement records
    changes made by earlier releases.
    """
    own = entitlement.details_changes if entitlement else []
    bodies = (event.body for event in sorted(case.events.values(), key=lambda event: event.version))
    published = (PaymentDetailsChange(**dict(body)) for body in bodies if isinstance(body, PaymentDetailsChanged))
    return [*(change for change in published if change not in own), *own]


def find_reason_payment_cannot_be_sent(case: Case, entitlement: Entitlement) -> PaymentHoldReason | None:
    """Return why no money can be sent to the recipient, or None if it can or if the benefit is given in kind."""
    if is_granted_in_kind(case):
        return None
    if get_payee(case, entitlement).details is None:
        return "no-account"
    return "returned" if entitlement.has_returned_payment else None


def get_personal_text_or_empty(value: Personal | None) -> str:
    return (value.text if value else None) or ""


def get_paid_in_cash_label(language: Language) -> str:
    """Return the text that stands in place of the account of a person who is paid in cash."""
    return get_display_name_for_code("pay-list", "cash", language)


def format_payment_details(details: PaymentDetails | None, language: Language) -> str:
    """Format payment details for display: the full IBAN, the word for cash, or a dash if there is neither."""
    if details and details.cash:
        return get_paid_in_cash_label(language)
    return get_personal_text_or_empty(details.iban if details else None) or UNKNOWN_NAME_PLACEHOLDER

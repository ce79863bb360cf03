"""The person to whom a granted benefit is paid: the applicant, or a person on a list of recipients that the applicant
filed.
"""

from typing import NamedTuple
from uuid import UUID

from services.commission.entitlement.domain import Entitlement
from shared.case.case import Case
from shared.contracts.personal import Personal


class Payee(NamedTuple):
    """The person to whom an entitlement is paid. Fields that are unknown or erased are empty."""

    person: UUID
    number: str
    name: str
    account: str
    address: str

    @property
    def is_personal_data_erased(self) -> bool:
        return not self.number

    def as_personal_data(self, text: str) -> Personal:
        return Personal(person=self.person, text=text)


def get_payee(case: Case, entitlement: Entitlement) -> Payee:
    account, applicant = get_personal_text_or_empty(entitlement.account), case.registered.applicant
    if entitlement.share:
        listed_person = entitlement.share.of
        return Payee(
            listed_person.person,
            get_personal_text_or_empty(listed_person.number),
            get_personal_text_or_empty(listed_person.name),
            account,
            get_personal_text_or_empty(listed_person.address),
        )
    name = case.corrected_fields.get("applicant.name") or get_personal_text_or_empty(applicant.name)
    return Payee(case.person, get_personal_text_or_empty(applicant.number), name, account, "")


def get_personal_text_or_empty(value: Personal | None) -> str:
    return (value.text if value else None) or ""

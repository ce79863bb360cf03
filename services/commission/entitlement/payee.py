"""The payee of an entitlement: the applicant, or a person on the applicant's list."""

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
    def erased(self) -> bool:
        return not self.number

    def as_personal_data(self, text: str) -> Personal:
        return Personal(person=self.person, text=text)


def get_payee(case: Case, entitlement: Entitlement) -> Payee:
    account, applicant = text_or_empty(entitlement.account), case.registered.applicant
    if entitlement.share:
        listed_person = entitlement.share.of
        return Payee(
            listed_person.person,
            text_or_empty(listed_person.number),
            text_or_empty(listed_person.name),
            account,
            text_or_empty(listed_person.address),
        )
    name = case.corrected_fields.get("applicant.name") or text_or_empty(applicant.name)
    return Payee(case.person, text_or_empty(applicant.number), name, account, "")


def text_or_empty(value: Personal | None) -> str:
    return (value.text if value else None) or ""

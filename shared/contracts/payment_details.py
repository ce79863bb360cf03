"""Integration events about where an applicant lives and how they are paid: into a bank account or in cash."""

from uuid import UUID

from shared.contracts.common import CaseFact, Contract
from shared.contracts.personal import Personal

ACCOUNT_ENDING_LENGTH = 4


class PaymentDetails(Contract):
    """How a recipient is paid: into the bank account `iban`, or in cash."""

    iban: Personal | None = None
    cash: bool = False

    @property
    def account_ending(self) -> str | None:
        """The last characters of the account, which let its holder recognise it. None for cash or erased data."""
        return self.iban.text[-ACCOUNT_ENDING_LENGTH:] if self.iban and self.iban.text else None


class ApplicantDetailsGiven(CaseFact):
    """The applicant gave their address or their way of payment, with the application or in a correction of it.

    `corrected_by` is the clerk who entered a correction. A field that is null stays as it was. A corrected address counts
    at once, and a corrected `payment` only once `PaymentDetailsChanged` follows. `covers_contract` is false in the corrections
    of earlier releases, which did not change the account of a contract.
    """

    payment: PaymentDetails | None = None
    corrected_by: UUID | None = None
    address: Personal | None = None
    covers_contract: bool = False


class PaymentDetailsChanged(CaseFact):
    """The applicant's bank account or choice of cash was changed. Later payments use the details in `payment`.

    - `by`: the official who entered the details, or the applicant who entered them for a contract.
    - `confirmed_by`: the second official, if the provider requires one.
    - `correction`: the id of the `ApplicantDetailsGiven` event, if the change is a correction of the registration.
    - `entered_in`: the case in which the change was made. It is published in every case of that application.
    """

    payment: PaymentDetails
    by: UUID
    confirmed_by: UUID | None = None
    correction: UUID | None = None
    entered_in: UUID | None = None


class PaymentHeld(CaseFact):
    """A payment is on hold, because the applicant has no usable bank account on file and did not choose cash.

    The granted money stays due.
    """


class PaymentHoldLifted(CaseFact):
    """The applicant's account can be used again, because the return of a payment from it was recorded by mistake."""

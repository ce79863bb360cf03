"""Integration events and values about work that an office did before it used Reglament, and imported from its tables.

Why: docs/decisions/0046-take-over-old-work-as-ordinary-cases.md
"""

from datetime import date
from typing import Literal
from uuid import UUID

from shared.contracts.commission import ApplicationDetermined, ContractSigned, Giving
from shared.contracts.common import Contract, Digest, Instant, PublicFact
from shared.contracts.money import BenefitEvent
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, FreeText, SensitiveModel, SensitiveText

ImportState = Literal["awaiting-approval", "running", "finished", "rejected"]


class Takeover(Contract):
    """How a case entered Reglament: at the time `at`, from a row of the file with the digest `digest`.

    - `source`: the id of the import, and `by`: the head who confirmed it.
    - `passed`: the outcome of each step that was done before. It is `done` where the table implies no other.
    - `passed_at`: when the last of those steps was done. The days of the others are unknown.
    - `reached`: the step at which the case goes on. It is null if the case had ended with a grant.
    """

    source: UUID
    digest: Digest
    row: int
    by: UUID
    at: Instant
    passed: dict[str, str]
    passed_at: Instant
    reached: str | None = None


class OldGrant(Contract):
    """A benefit (`gives`) or a contract that was granted before the takeover.

    `paid` is the sum in tenge that had been paid by `paid_on`. Of a benefit, it covers `paid_months`.
    """

    decision_number: str | None = None
    gives: Giving | None = None
    paid: str
    paid_months: tuple[date, ...] = ()
    paid_on: date


class OldRecord(Contract):
    """What the office's table says about a case. If it gave no day of receipt, the grant's first day stands in for it."""

    file: str
    number: str | None = None
    is_receipt_stated: bool = True
    grant: OldGrant | None = None


class BenefitTakenOver(ApplicationDetermined, BenefitEvent):
    """A benefit that was granted before the takeover is now paid from here. The case has ended.

    `happened_at` is the day of the old decision, which has no document here. `standing` leaves out what had been paid.
    """


class ContractTakenOver(ContractSigned):
    """A contract that was signed before the takeover is now kept here. The case has ended.

    `happened_at` is the day of its signing. Reglament has neither its text nor its signatures, so `parties` is empty and
    `digest` is that of the imported file.
    """


class ProviderSecret(SensitiveModel):
    """Base class of events whose sensitive fields belong to no person. The provider's key encrypts them."""

    provider: str

    def get_data_owner(self) -> DataOwner:
        return DataOwner(derive_provider_encryption_key_id(self.provider))


class SpendingTakenOver(PublicFact, ProviderSecret):
    """Money that the provider had spent `on` a day before the takeover, without a named recipient, counts in its budget.

    The event's `subject` is the record's id. If the record was wrong, the event is repeated with `is_reversed`.
    """

    source: UUID
    by: UUID
    procedure: str
    edition: Digest
    benefit: SensitiveText
    on: date
    sum: SensitiveText
    reference: FreeText
    is_reversed: bool = False


class ImportChanged(PublicFact, ProviderSecret):
    """An import of a provider's old work was confirmed, approved or rejected, or has done another batch of rows.

    The event's `subject` is `imports:` followed by the provider's code. Each event describes the whole import.

    - `rows`: the number of new rows, of which `done` were handled and `skipped` of those could no longer be taken over.
    - `officials`: the number of rows whose person is an official.
    - `unusual`: the number of rows with an unusual sum, with arrears, or that resemble another.
    - `reversals`: the number of rows that the head has since asked to reverse.
    - `waiting_reversals`: the number of further such requests that wait for a second official.
    - `paid` and `due`: what the rows say was paid, and is still to be paid, in tenge.
    """

    id: UUID
    state: ImportState
    file: FreeText
    digest: Digest
    by: UUID
    confirmed_at: Instant
    second_official: UUID | None = None
    rows: int
    done: int
    skipped: int
    officials: int
    unusual: int
    reversals: int
    waiting_reversals: int = 0
    paid: SensitiveText
    due: SensitiveText

"""The integration event with which an erased applicant's grants stay in the sums of the register's report."""

from datetime import date
from typing import Annotated
from uuid import UUID

from shared.contracts.common import Contract, PublicFact
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, Sensitive, SensitiveModel


class KeptSum(Contract):
    """The tenge granted in cases that were received and ended in these months. A month is given by its first day."""

    procedure: str
    edition: str
    received_in: date
    ended_in: date
    is_revoked: bool
    sum: str


class GrantedSumsKept(PublicFact, SensitiveModel):
    """What one provider granted to a person who is about to be erased, encrypted with the provider's key.

    The sums count from when the key of `person` is deleted. Until then the person's cases still show them.
    """

    provider: str
    person: Annotated[UUID | None, Sensitive(None)]
    sums: Annotated[tuple[KeptSum, ...], Sensitive(())]

    def get_data_owner(self) -> DataOwner:
        return DataOwner(derive_provider_encryption_key_id(self.provider))

"""The `CallBudget` aggregate: the sums that the winners of one call take from its money."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from collections.abc import Container, Mapping
from decimal import Decimal
from uuid import UUID

from eventsourcing.domain import event

from services.commission.award.refusals import CallMoneyExceeded
from services.commission.entitlement.budget import NO_GRANT, GrantShare
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class CallBudget(Aggregate):
    """The grants of one call. They all pass through this stream, so concurrent sittings cannot exceed its money.

    The money itself is stated by the latest edition that has the call. As in the yearly budget, a sum is earmarked
    until its protocol is final, and the provider's key (`key_id`) encrypts it.
    """

    is_cached = True

    class CallBudgetOpened(Aggregate.Created):
        procedure: str
        call: str
        provider: str

    class CallShareSet(Aggregate.Event, SensitiveModel):
        """The sum that an application takes from the call's money was set. It replaces the application's earlier sum."""

        application: UUID
        sum: SensitiveText
        is_final: bool

    @staticmethod
    def create_id(procedure: str, call: str) -> str:
        return f"call-budget:{procedure}:{call}"

    @event(CallBudgetOpened)
    def __init__(self, procedure: str, call: str, provider: str) -> None:
        self.shares: dict[UUID, GrantShare] = {}
        self.key_id = derive_provider_encryption_key_id(provider)

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner:
        return DataOwner(self.key_id)

    def sum_shares(self, *, is_final: bool | None = None, without: Container[UUID] = ()) -> Decimal:
        """Return the total of the reserved (`is_final`) or earmarked shares, or by default of both."""
        shares = (share for application, share in self.shares.items() if application not in without)
        return sum((share.sum for share in shares if is_final in (None, share.is_final)), Decimal(0))

    def set_shares(self, shares: Mapping[UUID, GrantShare], money: Decimal | None, kept: Container[UUID] = ()) -> None:
        """Earmark, reserve or free these applications' sums together. Raises CallMoneyExceeded.

        Reserved sums stand even if a later edition lowers the money below them. Nothing more is then granted.
        The shares of the `kept` applications only carry on a reserved sum, so they stand too.
        """
        changed = {a: share for a, share in shares.items() if share != self.shares.get(a, NO_GRANT)}
        total = self.sum_shares(without=shares) + sum(share.sum for share in shares.values())
        takes_money = any(
            share.sum and a not in kept and (a in changed or not share.is_final) for a, share in shares.items()
        )
        if takes_money and money is not None and total > money:
            raise CallMoneyExceeded(money=f"{money:.2f}", needed=f"{total:.2f}")
        for application, share in changed.items():
            self._record_call_share_set(application, f"{share.sum:.2f}", share.is_final)

    @event(CallShareSet)
    def _record_call_share_set(self, application: UUID, sum: str, is_final: bool) -> None:
        self.shares[application] = GrantShare(Decimal(sum), is_final)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "call-budget.opened": CallBudget.CallBudgetOpened,
    "call-budget.share-set": CallBudget.CallShareSet,
}

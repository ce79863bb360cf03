"""The `CallBudget` aggregate, which records the sum granted to each winner of one call for applications."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from collections.abc import Container, Mapping
from decimal import Decimal
from uuid import UUID

from eventsourcing.domain import event

from services.commission.benefits.entitlement.budget import ZERO_GRANT_SHARE, GrantShare
from services.commission.benefits.grant_budget.refusals import CallMoneyExceeded
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class CallBudget(Aggregate):
    """The sums granted in one call for applications.

    Every grant of the call is written to this one stream, so concurrent sittings cannot together exceed the call's
    money limit. That limit is not stored here: it comes from the latest edition of the regulation that announces the
    call. A sum is only earmarked until the sitting's protocol is final. The provider's key (`key_id`) encrypts the
    sums.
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

    def calculate_total_granted(self, *, is_final: bool | None = None, without: Container[UUID] = ()) -> Decimal:
        """Return the total granted in the call, leaving out the applications in `without`.

        If `is_final` is True, count only reserved sums. If it is False, count only earmarked sums.
        """
        shares = (share for application, share in self.shares.items() if application not in without)
        return sum((share.sum for share in shares if is_final in (None, share.is_final)), Decimal(0))

    def set_granted_sums(
        self, shares: Mapping[UUID, GrantShare], money: Decimal | None, kept: Container[UUID] = ()
    ) -> None:
        """Set the sum that each application takes from the call's budget. Raises CallMoneyExceeded if the total would exceed
        `money`.

        Sums that are already reserved remain valid even if a later edition of the regulation lowers `money` below their
        total. The applications in `kept` hold a sum that a won complaint guarantees, so they are not refused either.
        """
        changed = {a: share for a, share in shares.items() if share != self.shares.get(a, ZERO_GRANT_SHARE)}
        total = self.calculate_total_granted(without=shares) + sum(share.sum for share in shares.values())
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

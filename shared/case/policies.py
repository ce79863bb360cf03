"""Policies: stricter rules of work that the operator switches on for one service provider.

A policy refuses work that earlier releases accepted, so it is off until it is set. It is not part of any edition of a
regulation, and it applies to running cases at once.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

from shared.contracts.intake import PolicySet
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused

SUBJECT_ID_OF_POLICY_EVENTS = "policies"
"""The subject of all `PolicySet` events. There are few, so one stream holds those of every provider."""


class Policy(StrEnum):
    FOUR_EYES = "four-eyes"
    SEPARATE_DUTIES = "separate-duties"
    STRONG_LOGIN = "strong-login"
    COMPLETE_CONTRACTS = "complete-contracts"
    HEARING = "hearing"
    DELIVERY = "delivery"
    BUDGET_BY_PAYMENT_YEAR = "budget-by-payment-year"


RECOMMENDED_POLICIES = tuple(policy for policy in Policy if policy != Policy.BUDGET_BY_PAYMENT_YEAR)
"""The safeguards that every office should have. Which year's budget pays is for its accountant to decide."""


@dataclass(frozen=True, slots=True)
class PolicySettings:
    """Says which policies (optional, stricter rules) are switched on for each service provider.

    It holds the latest `PolicySet` event for each pair of a provider's code and a policy's name.
    """

    latest_events: dict[tuple[str, str], PolicySet]

    @classmethod
    def from_events(cls, events: Iterable[PolicySet]) -> PolicySettings:
        """Build the settings from events in the order in which they were published."""
        return cls({(event.provider, event.policy): event for event in events})

    def is_on(self, policy: Policy, provider: str) -> bool:
        if policy != Policy.STRONG_LOGIN:
            return True
        event = self.latest_events.get((provider, policy))
        return event is not None and event.on

    def is_on_for_any_provider(self, policy: Policy) -> bool:
        """Return whether any provider has the policy on.

        Roles that belong to no provider, such as the operator, follow this result.
        """
        return any(event.on for event in self.latest_events.values() if event.policy == policy)


async def load_policies(work: UnitOfWork) -> PolicySettings:
    """Return the policies of all providers, as this service knows them. Each call costs one query."""
    rows = sorted(await work.load_events(SUBJECT_ID_OF_POLICY_EVENTS), key=lambda row: row.version)
    return PolicySettings.from_events(work.parse_event(PolicySet, row) for row in rows)


class SelfGrantForbidden(Refused, code="self-grant"):
    """The request is rejected, because the user tried to give themselves a role or a seat on a commission.

    This applies only under the policy `separate-duties`.
    """

    status = 422

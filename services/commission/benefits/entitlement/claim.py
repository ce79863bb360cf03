"""The `YearlyBenefitClaim` aggregate, with which earlier releases prevented granting a benefit twice in one year.

No new claims are made, because a claim's stream name reveals the benefit's category. `BenefitRecipient` links a person
to their grants instead. A stored claim still serves as such a link.
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from uuid import UUID

from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate


class YearlyBenefitClaim(Aggregate):
    """Records that a person got a benefit in a given year, so that no second application can get it that year.

    There is one event stream per person, benefit and year. The first application that writes to it holds the claim.
    `mark` is the person's pseudonymous id.
    """

    class BenefitClaimed(Aggregate.Created):
        procedure: str
        what: str
        year: int
        mark: str
        application: UUID
        number: str

    class BenefitClaimReleased(Aggregate.Event):
        """A person's yearly claim on a benefit was released, because the decision to grant it was a mistake."""

    class BenefitClaimedAgain(Aggregate.Event):
        application: UUID
        number: str

    @staticmethod
    def create_id(procedure: str, what: str, year: int, mark: str) -> str:
        return f"claim:{procedure}:{what}:{year}:{mark}"

    @event(BenefitClaimed)
    def __init__(self, procedure: str, what: str, year: int, mark: str, application: UUID, number: str) -> None:
        self.application, self.number, self.is_held = application, number, True

    @event(BenefitClaimReleased)
    def _record_benefit_claim_released(self) -> None:
        self.is_held = False

    @event(BenefitClaimedAgain)
    def _record_benefit_claimed_again(self, application: UUID, number: str) -> None:
        self.application, self.number, self.is_held = application, number, True

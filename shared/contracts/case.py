"""Integration events published by the service that is currently responsible for a case.

Each event has one schema, and a separate topic for each service that can be responsible for a case.
"""

from uuid import UUID

from shared.contracts.common import CaseFact, Decision, ExtendsTerm, Instant, StartsClock, StopsClock
from shared.contracts.personal import Personal


class ApplicationWithdrawn(Decision):
    """The case ended because the applicant asked in time to withdraw the application.

    `request` is the id of the WithdrawalRequested event.
    """

    request: UUID
    asked_at: Instant


class WithdrawalDeclined(CaseFact):
    """The applicant's request to withdraw the application was declined because it came too late.

    `asked_at` is the time of the request. `shut_at` is when withdrawal stopped being possible, and `shut_by` is the
    step that caused this. `contract_can_be_declined` is for an applicant who asked before the commission's vote closed:
    they can still decline the contract.
    """

    request: UUID
    asked_at: Instant
    shut_at: Instant
    shut_by: str
    contract_can_be_declined: bool = False


class CaseSuspended(StopsClock):
    """The service currently responsible for the case suspended it, for the stated reason."""

    reason: Personal


class CaseResumed(StartsClock):
    """The service currently responsible for a suspended case resumed it before the planned end of the suspension."""

    reason: Personal


class TermExtended(ExtendsTerm):
    """The service currently responsible for the case extended the time limit of an action, for the stated reason."""

    reason: Personal

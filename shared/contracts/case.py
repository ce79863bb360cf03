"""Integration events published by the service that currently has custody of a case.

Each event has one schema and a separate topic for each service that can have custody.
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
    step that caused this. `contract_can_be_declined` tells an applicant who asked before the vote closed that they can
    still decline the contract.
    """

    request: UUID
    asked_at: Instant
    shut_at: Instant
    shut_by: str
    contract_can_be_declined: bool = False


class CaseSuspended(StopsClock):
    """The service that has custody of the case suspended it, for the stated reason."""

    reason: Personal


class CaseResumed(StartsClock):
    """The service that has custody of a suspended case resumed it before the planned end of the suspension."""

    reason: Personal


class TermExtended(ExtendsTerm):
    """The service that has custody of the case extended the time limit of an action, for the stated reason."""

    reason: Personal

"""Errors of cancelling a decision."""

from shared.refusal import Refused


class CaseNotEndedYet(Refused):
    """Only an ended case's decision can be cancelled. While a case runs, its decision is corrected within the case."""


class NoDecisionToCancel(Refused):
    """The case was withdrawn or annulled, or it ended without a decision."""


class DecisionAlreadyCancelled(Refused):
    """The decision was already cancelled, and the application is being decided again in the case `number`."""

    param_names = ("number",)


class GrantCancelledOnlyOnComplaint(Refused):
    """The decision is in the applicant's favour, so only their own complaint can cancel it."""

"""Errors of cancelling a decision."""

from shared.refusal import Refused


class CaseNotEndedYet(Refused):
    """The decision cannot be cancelled, because the case has not ended. While a case runs, its decision is corrected instead."""


class NoDecisionToCancel(Refused):
    """There is no decision to cancel, because the case was withdrawn or annulled, or ended without a decision."""


class DecisionAlreadyCancelled(Refused):
    """The decision was already cancelled, and the application is being decided again in the case `number`."""

    param_names = ("number",)


class GrantCancelledOnlyOnComplaint(Refused):
    """The decision is in the applicant's favour, so it is decided again only on their own complaint."""


class RevocationStands(Refused):
    """A complaint about the decision cannot be satisfied while the head's revocation of the grant stands.

    Its successor could not be refused, and would pay the revoked grant. A complaint about the revocation comes first.
    """

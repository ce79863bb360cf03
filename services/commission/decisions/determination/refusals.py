"""Errors for commands with which an official decides an application or corrects that decision."""

from shared.refusal import Refused


class NoDecisionToCorrect(Refused, code="nothing-determined"):
    """No official has granted or refused the application yet, so there is no decision to correct."""


class DecisionNoLongerCorrectable(Refused, code="determination-stands"):
    """The official's decision can no longer be corrected: the applicant was notified, or a later step relies on it."""


class BenefitToRenewNotSpecified(Refused, code="which-right-is-renewed"):
    """The application cannot be granted until the official says which of the applicant's non-cash benefits it renews.

    An applicant may hold several, or may be asking for an additional one.
    """

    status = 422
    field = "/renews"
    param_names = ("numbers",)


class BenefitAmountChanged(Refused, code="sum-changed"):
    """The application cannot be granted, because the benefit's sum has changed since the official saw it in the form."""

    param_names = ("total",)


class SumDiffersFromVote(Refused):
    """The benefit's `total` differs from the sum that the commission `voted` for, as when the MCI or the months changed.

    Send `difference_confirmed: true` to grant it.
    """

    status = 422
    field = "/difference_confirmed"
    param_names = ("voted", "total")


class NoConclusionToSendBack(Refused):
    """The official decides this application without a commission or council, so it cannot be sent back to one."""


class DepartureNeedsReasons(Refused):
    """Another sum than the calculated one needs written reasons."""

    status = 422
    field = "/departure"


class SumNotCalculated(Refused):
    """The head can state a sum only in place of a formula, and this benefit has none."""

    status = 422
    field = "/departure_sum"


class LowerSumNotAnnounced(Refused):
    """A sum below the calculation refuses the rest, so a refusal must be announced first."""

    field = "/departure_sum"

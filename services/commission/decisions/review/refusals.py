"""Errors of the commands that end a review."""

from shared.refusal import Refused


class NothingToReview(Refused):
    """The benefit reflects everything that the office knows, or its review has already ended."""


class ReviewCausesChanged(Refused):
    """The causes of the review are no longer those that the official was shown."""


class NoBenefitToRaise(Refused):
    """No benefit waits only for a corrected figure that raises it."""

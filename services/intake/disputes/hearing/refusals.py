"""Errors of the applicant's commands in a hearing."""

from shared.refusal import Refused


class ObjectionEmpty(Refused):
    """An objection to an announced refusal cannot be filed without a text or a scan."""

    status = 422
    field = "/text"


class HearingScanNeeded(Refused):
    """A clerk cannot enter the applicant's reply to an announced refusal without a scan of what the applicant signed."""

    status = 422
    field = "/scans"


class HearingScanNotUploaded(Refused):
    """The reply to an announced refusal cannot be recorded, because no scan with this digest was uploaded for the applicant."""

    status = 422
    field = "/scans"


class TooManyObjections(Refused):
    """The applicant has already filed the maximum number of objections to the planned refusal.

    Each objection needs an answer, so unlimited ones could block the decision.
    """

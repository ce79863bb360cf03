"""Errors of the applicant's commands in a hearing."""

from shared.refusal import Refused


class ObjectionEmpty(Refused):
    """An objection needs a text or a scan."""

    status = 422
    field = "/text"


class HearingScanNeeded(Refused):
    """A clerk enters the applicant's reply only with a scan of what the applicant signed."""

    status = 422
    field = "/scans"


class HearingScanNotUploaded(Refused):
    """No scan with this digest was uploaded for this applicant."""

    status = 422
    field = "/scans"


class TooManyObjections(Refused):
    """The applicant has reached the limit of objections. Each needs an answer, so unlimited ones could block the decision."""

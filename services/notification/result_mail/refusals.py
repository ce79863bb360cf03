"""Errors raised when a result cannot be sent by e-mail."""

from shared.refusal import Refused


class NoMailServer(Refused):
    """The result cannot be sent by e-mail, because the installation has no mail server."""


class ApplicantHasNoEmail(Refused):
    """The result cannot be sent by e-mail, because the applicant has given no e-mail address."""


class NoResultToMail(Refused):
    """The result cannot be sent by e-mail, because the case has ended without one, or its decision was cancelled."""


class ResultMailedTooOften(Refused):
    """The result cannot be e-mailed again, because it was already sent the maximum number of times (`times`)."""

    param_names = ("times",)
